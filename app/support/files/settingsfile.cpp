#include "support/files/settingsfile.h"

#include "support/files/damagedfile.h"
#include "support/files/filelock.h"
#include "support/files/writeerror.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>
#include <QSettings>

namespace retrylab {

namespace {

struct SettingsFileText
{
    Q_DECLARE_TR_FUNCTIONS(SettingsFile)
};

/// On a file system without file locks, QSettings would wait for a stale lock forever.
void removeStaleSettingsLock(const QString &path)
{
    constexpr int kStaleMs = 1'000;
    QLockFile lock(path + QStringLiteral(".lock"));
    lock.setStaleLockTime(kStaleMs);
    if (QFileInfo::exists(lock.fileName()))
        tryLockFile(lock, kStaleMs);
}

/// QSettings would drop the file's damaged lines, and can truncate it on a full disk.
Error suspendSettings(const QString &path, const Error &cause)
{
    if (!QFileInfo(path).isFile())
        return cause;
    QSettings::setPath(QSettings::defaultFormat(), QSettings::UserScope, path); // Nothing can be created below a file.
    const QString text = SettingsFileText::tr("The default settings apply until the next start, and %1 is unchanged.");
    return {ErrorCode::BadArgument, cause.text() + u' ' + text.arg(QDir::toNativeSeparators(path)), {}};
}

} // namespace

bool areSettingsDamaged()
{
    const QSettings settings;
    settings.allKeys(); // Parses every section.
    return settings.status() == QSettings::FormatError;
}

Result<> prepareSettings(bool areDamaged, const std::function<Result<>()> &upgrade)
{
    const QString path = QSettings().fileName();
    removeStaleSettingsLock(path);
    QFile file(path);
    if (QFileInfo(path).isFile() && !file.open(QIODevice::ReadOnly)) {
        const QString text = SettingsFileText::tr("Cannot read the settings: %1.").arg(file.errorString());
        return suspendSettings(path, {ErrorCode::BadArgument, text, {}});
    }
    if (const auto upgraded = upgrade(); !upgraded)
        return suspendSettings(path, upgraded.error());
    if (!areDamaged || !file.exists())
        return Done{};
    const QString kept = unusedPathBeside(path, u"damaged");
    if (!file.rename(kept))
        return suspendSettings(path, writeError(kept, file.errorString()));
    const QString text = SettingsFileText::tr("The settings were damaged and have been reset. The damaged file is kept as %1.");
    return Error{ErrorCode::BadArgument, text.arg(QDir::toNativeSeparators(kept)), {}};
}

} // namespace retrylab
