#include "cli/workfolder.h"

#include "cli/output.h"
#include "cli/replacing.h"
#include "simulation/engine/runexecutor.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFileInfo>

#include <utility>

namespace retrylab {

Result<std::shared_ptr<WorkFolder>> WorkFolder::make(const QString &keep)
{
    auto folder = std::make_shared<WorkFolder>();
    if (keep.isEmpty()) {
        folder->m_temporary = std::make_unique<ScratchFolder>();
        folder->m_path = folder->m_temporary->path();
        if (!folder->m_temporary->isValid())
            return folder->m_temporary->error();
    } else {
        folder->m_path = keep;
        const bool isNew = !QFileInfo::exists(keep);
        if (const auto created = createFolder(keep); !created)
            return created.error();
        if (isNew) // It may be misspelt.
            complain(CommandLineText::tr("created the folder %1").arg(QDir::toNativeSeparators(keep)));
    }
    return folder;
}

Result<std::shared_ptr<WorkFolder>> WorkFolder::make(const QString &keep, const QStringList &labNames, bool force)
{
    if (keep.isEmpty())
        return make(keep);
    QStringList taken;
    for (const QString &name : labNames) {
        if (const QString path = QDir(keep).filePath(name + QStringLiteral(".sqlite")); QFileInfo::exists(path))
            taken << path;
    }
    if (const auto allowed = checkLabFileNames(taken, force); !allowed)
        return allowed.error();
    for (const QString &path : std::as_const(taken))
        removeLabFiles(path);
    return make(keep);
}

} // namespace retrylab
