#include "cli/workfolder.h"

#include "cli/output.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFileInfo>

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

} // namespace retrylab
