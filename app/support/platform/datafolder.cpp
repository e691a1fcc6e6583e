#include "support/platform/datafolder.h"

#include "support/platform/fileoperations.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryFile>

#include <mutex>
#include <utility>

namespace retrylab {

namespace {

/// The data folder in portable mode. Empty if that mode is off or the folder is read-only, as a class's network share may be.
QString portableFolder()
{
    static const QString portable = [] {
        const QDir programs(QCoreApplication::applicationDirPath());
        const QString folder = programs.filePath(QStringLiteral("data"));
        // Explorer hides extensions, so a text file named "portable.txt" there is really portable.txt.txt.
        const bool isPortable = programs.exists(QStringLiteral("portable.txt")) ||
                                programs.exists(QStringLiteral("portable.txt.txt"));
        return isPortable && QDir().mkpath(folder) &&
                       QTemporaryFile(folder + QStringLiteral("/XXXXXX"))
                           .open() // Windows reports permissions reliably only for files, so try a write.
                   ? folder
                   : QString();
    }();
    return portable;
}

QString dataFolderPath()
{
    const QString portable = portableFolder();
    return portable.isEmpty() ? QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation) : portable;
}

/// A failure is reported by the first write to the folder.
void createPrivateFolder(const QString &path)
{
    if (!path.isEmpty() && QDir().mkpath(path))
        makePrivate(path);
}

} // namespace

QString dataFolder()
{
    static std::mutex mutex;
    static QString prepared;
    QString path = dataFolderPath();
    const std::lock_guard lock(mutex);
    if (std::exchange(prepared, path) != path)
        createPrivateFolder(path);
    return path;
}

QString designsFolder()
{
    return QDir(dataFolder()).filePath(QStringLiteral("designs"));
}

QString cacheFolder()
{
    const QString portable = portableFolder();
    return portable.isEmpty() ? QStandardPaths::writableLocation(QStandardPaths::CacheLocation)
                              : portable + QStringLiteral("/cache");
}

QStringList recoveryRoots()
{
    QStringList roots{dataFolderPath()};
    if (portableFolder().isEmpty()) // Portable mode leaves nothing on the computer.
        roots << QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation);
    roots.removeDuplicates();
    for (QString &root : roots)
        root = QDir(root).filePath(QStringLiteral("recovery"));
    return roots;
}

QStringList appFolders()
{
    return QStringList{dataFolderPath(), cacheFolder()} + recoveryRoots();
}

void keepSettingsWithData()
{
    const QString portable = portableFolder();
    if (portable.isEmpty())
        return;
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, portable);
}

void makeUserFoldersPrivate()
{
    dataFolder();
#ifdef Q_OS_UNIX // The folder of the settings also holds the second recovery root.
    if (portableFolder().isEmpty())
        createPrivateFolder(QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation) +
                            QStringLiteral("/retrylab"));
#endif
}

void ignoreMissingTemporaryFolder()
{
    if (!QFileInfo(qEnvironmentVariable("TMPDIR")).isDir())
        qunsetenv("TMPDIR");
}

} // namespace retrylab
