#include "platform/datafolder.h"

#include <QCoreApplication>
#include <QDir>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryFile>

namespace retrylab {

namespace {

/// Empty if the app is not to carry its files along, or cannot: the folder may be one that a class shares and only reads.
QString carriedFolder()
{
    static const QString carried = [] {
        const QDir programs(QCoreApplication::applicationDirPath());
        const QString folder = programs.filePath(QStringLiteral("data"));
        // Explorer hides extensions, so a text file named "portable.txt" there is really portable.txt.txt.
        const bool isPortable = programs.exists(QStringLiteral("portable.txt")) ||
                                programs.exists(QStringLiteral("portable.txt.txt"));
        return isPortable && QDir().mkpath(folder) &&
                       QTemporaryFile(folder + QStringLiteral("/XXXXXX"))
                           .open() // What Windows says of rights holds for files alone.
                   ? folder
                   : QString();
    }();
    return carried;
}

} // namespace

QString dataFolder()
{
    const QString carried = carriedFolder();
    return carried.isEmpty() ? QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation) : carried;
}

void keepSettingsWithData()
{
    const QString carried = carriedFolder();
    if (carried.isEmpty())
        return;
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, carried);
}

} // namespace retrylab
