#include "files/settingsfile.h"

#include "files/initext.h"
#include "files/textfile.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSettings>

namespace retrylab {

namespace {

struct SettingsFileText
{
    Q_DECLARE_TR_FUNCTIONS(SettingsFile)
};

/// Empty if the file is readable or does not exist.
QString settingsReadProblem(const QString &path)
{
    if (!QFileInfo(path).isFile())
        return {};
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return file.errorString() + u'.';
    if (file.size() > maxSettingsBytes)
        return SettingsFileText::tr("It is larger than the limit of %1 MiB.").arg(maxSettingsBytes >> 20);
    const auto text = textOf(file.read(maxSettingsBytes));
    return text ? QString() : text.error().text();
}

bool readSettingsFile(QIODevice &file, QSettings::SettingsMap &values)
{
    if (file.size() > maxSettingsBytes)
        return false;
    const QByteArray bytes = file.read(maxSettingsBytes);
    const auto text = textOf(bytes);
    values = parseIni(text ? *text : QString::fromUtf8(bytes).remove(u'\r')); // One bad byte must not hide every setting.
    return true;
}

/// QSettings passes a QSaveFile and commits it on success. Its commit() misses a partial write, so flush first.
bool writeSettingsFile(QIODevice &device, const QSettings::SettingsMap &values)
{
    auto *file = qobject_cast<QFileDevice *>(&device);
    const QByteArray bytes = formatIni(values).toUtf8();
    return file && bytes.size() <= maxSettingsBytes && settingsReadProblem(file->fileName()).isEmpty() &&
           file->write(bytes) == bytes.size() && file->flush();
}

} // namespace

void useCheckedSettingsFile()
{
    const bool isNative = QSettings::defaultFormat() == QSettings::NativeFormat;
#if defined(Q_OS_WIN) || defined(Q_OS_DARWIN)
    if (isNative)
        return;
#endif
    const QString extension = isNative ? QStringLiteral("conf") : QStringLiteral("ini");
    QSettings::setDefaultFormat(QSettings::registerFormat(extension, readSettingsFile, writeSettingsFile));
}

Result<> checkSettingsFile()
{
    if (QSettings::defaultFormat() == QSettings::NativeFormat)
        return Done{};
    const QString path = QSettings().fileName(), problem = settingsReadProblem(path);
    if (problem.isEmpty())
        return Done{};
    return Error{ErrorCode::BadArgument,
                 SettingsFileText::tr("Cannot read the settings file %1. %2 Settings and your own designs will not be saved "
                                      "until you repair or delete this file.")
                     .arg(QDir::toNativeSeparators(path), problem),
                 {}};
}

Result<> flushSettings()
{
    QSettings settings;
    settings.sync();
    if (settings.status() == QSettings::NoError)
        return Done{};
    if (auto readable = checkSettingsFile(); !readable)
        return readable;
    return Error{ErrorCode::BadArgument,
                 SettingsFileText::tr("Cannot save settings and your own designs to %1. The file is unchanged. Check that the "
                                      "disk has free space, the folder is writable and the file is not near its %2 MiB limit.")
                     .arg(QDir::toNativeSeparators(settings.fileName()), QString::number(maxSettingsBytes >> 20)),
                 {}};
}

} // namespace retrylab
