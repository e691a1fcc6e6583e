#include "handlers/sandbox/programsandbox.h"

#include "handlers/sandbox/confinement.h"
#include "support/files/writeerror.h"

#include <QFileInfo>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

QString subfolderOf(const QString &folder, const QString &name)
{
    return folder.isEmpty() ? QString() : folder + u'/' + name;
}

QStringList privateAndWritableFolders(const ProgramSandbox &sandbox)
{
    QStringList folders = sandbox.writable;
    if (!sandbox.privateFolder.isEmpty())
        folders << sandbox.workingDirectory() << sandbox.temporaryFolder() << sandbox.homeFolder();
    return folders;
}

QString resolvedPath(const QString &path)
{
    const QFileInfo file(path);
    if (file.exists())
        return file.canonicalFilePath();
    return subfolderOf(QFileInfo(file.path()).canonicalFilePath(), file.fileName());
}

} // namespace

QString ProgramSandbox::workingDirectory() const
{
    return subfolderOf(privateFolder, u"work"_s);
}

QString ProgramSandbox::temporaryFolder() const
{
    return subfolderOf(privateFolder, u"tmp"_s);
}

QString ProgramSandbox::homeFolder() const
{
    return subfolderOf(privateFolder, u"home"_s);
}

Result<> ProgramSandbox::createFolders() const
{
    if (privateFolder.isEmpty())
        return Done{};
    for (const QString &folder : privateAndWritableFolders(*this)) {
        if (auto created = createFolder(folder); !created)
            return created;
    }
    return Done{};
}

bool ProgramSandbox::isConfined() const
{
    return trust == Trust::Class || (trust == Trust::Own && canConfine());
}

QStringList ProgramSandbox::writablePaths() const
{
    return privateAndWritableFolders(*this) << u"/dev/null"_s << u"/dev/zero"_s;
}

QStringList ProgramSandbox::readablePaths() const
{
    static const QStringList system = canonicalPaths(
        u"/usr /bin /sbin /lib /lib32 /lib64 /etc /sys /snap /nix/store /gnu/store /dev/random /dev/urandom"_s.split(u' '));
    return system + readable + writablePaths();
}

bool ProgramSandbox::mayWrite(const QString &path) const
{
    return !isConfined() || isWithin(resolvedPath(path), writablePaths());
}

bool ProgramSandbox::mayRead(const QString &path) const
{
    return trust != Trust::Class || isWithin(resolvedPath(path), readablePaths());
}

bool isWithin(const QString &path, const QStringList &folders)
{
    return std::ranges::any_of(folders, [&path](const QString &folder) {
        const QString prefix = folder.endsWith(u'/') ? folder : folder + u'/';
        return !folder.isEmpty() && (path == folder || path.startsWith(prefix));
    });
}

QStringList canonicalPaths(const QStringList &paths)
{
    QStringList canonical;
    for (const QString &path : paths)
        canonical << QFileInfo(path).canonicalFilePath();
    canonical.removeAll(QString());
    canonical.removeDuplicates();
    return canonical;
}

} // namespace retrylab
