#include "support/platform/datafolder.h"

#include <QCoreApplication>
#include <QDir>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryFile>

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

} // namespace

QString dataFolder()
{
    const QString portable = portableFolder();
    return portable.isEmpty() ? QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation) : portable;
}

QString cacheFolder()
{
    const QString portable = portableFolder();
    return portable.isEmpty() ? QStandardPaths::writableLocation(QStandardPaths::CacheLocation)
                              : portable + QStringLiteral("/cache");
}

QStringList recoveryRoots()
{
    QStringList roots{dataFolder()};
    if (portableFolder().isEmpty()) // Portable mode leaves nothing on the computer.
        roots << QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation);
    roots.removeDuplicates();
    for (QString &root : roots)
        root = QDir(root).filePath(QStringLiteral("recovery"));
    return roots;
}

void keepSettingsWithData()
{
    const QString portable = portableFolder();
    if (portable.isEmpty())
        return;
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, portable);
}

} // namespace retrylab
