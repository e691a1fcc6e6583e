#include "support/files/settingsfile.h"

#include "support/files/atomicwrite.h"
#include "support/files/damagedfile.h"
#include "support/files/filelock.h"
#include "support/files/initext.h"
#include "support/files/writeerror.h"
#include "support/platform/datafolder.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>
#include <QSettings>

#include <utility>

namespace retrylab {

namespace {

struct SettingsFileText
{
    Q_DECLARE_TR_FUNCTIONS(SettingsFile)
};

struct SettingsDamage
{
    RecoveredSettings recovered;
    QString path;
    QString keptAs; ///< Empty if the damaged file is still in place.
};

struct SettingsState
{
    DesignCheck isDesign = nullptr;
    std::optional<SettingsDamage> unreported; ///< Used only by the main thread, as is the next member.
    QByteArray reportedBytes;                 ///< Damage that cannot be repaired is reported once.
};

SettingsState &settingsState()
{
    static SettingsState state;
    return state;
}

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
    return {};
}

std::optional<QByteArray> settingsBytesOf(const QString &path)
{
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return std::nullopt;
    return file.read(maxSettingsBytes);
}

RecoveredSettings recoverSettingsAt(const QString &path, const QByteArray &bytes)
{
    return recoverSettings(bytes, settingsBytesOf(backupPathOf(path)), settingsState().isDesign);
}

/// Never empty, so that an empty file is always a damaged one.
QByteArray settingsToBytes(const QVariantMap &values)
{
    return values.isEmpty() ? QByteArray("[General]\n") : formatIni(values).toUtf8();
}

/// The settings themselves are safe, so a failure is not an error.
void backUpSettings(const QString &path, const QByteArray &bytes)
{
    if (settingsBytesOf(backupPathOf(path)) != bytes)
        static_cast<void>(writeWhole(backupPathOf(path), bytes));
}

bool readSettingsFile(QIODevice &device, QSettings::SettingsMap &values)
{
    const auto *file = qobject_cast<QFileDevice *>(&device);
    values = recoverSettingsAt(file ? file->fileName() : QString(), device.read(maxSettingsBytes)).values;
    return true;
}

/// QSettings passes a QSaveFile and commits it on success. Its commit() misses a partial write, so flush first.
bool writeSettingsFile(QIODevice &device, const QSettings::SettingsMap &values)
{
    auto *file = qobject_cast<QFileDevice *>(&device);
    const QByteArray bytes = settingsToBytes(values);
    if (!file || bytes.size() > maxSettingsBytes || !settingsReadProblem(file->fileName()).isEmpty())
        return false;
    if (const auto old = settingsBytesOf(file->fileName()); old && recoverSettingsAt(file->fileName(), *old).isDamaged)
        return false;
    if (file->write(bytes) != bytes.size() || !file->flush())
        return false;
    backUpSettings(file->fileName(), bytes);
    return true;
}

Error settingsWriteError(const QString &path, const QString &cause)
{
    return {ErrorCode::BadArgument,
            SettingsFileText::tr("Cannot save settings and your own designs to %1. The file is unchanged.")
                .arg(QDir::toNativeSeparators(path)),
            cause};
}

Result<QString> replaceDamagedSettings(const QString &path, const QByteArray &repaired, const QLockFile &lock)
{
    if (!lock.isLocked()) {
        const QString cause = causeOfWriteFailure(path, repaired.size());
        return settingsWriteError(path, cause.isEmpty() ? SettingsFileText::tr("another program is using it") : cause);
    }
    auto kept = keepOriginal(path, u"damaged");
    if (!kept)
        return settingsWriteError(path, kept.error().detail);
    if (const auto written = writeWhole(path, repaired); !written) {
        QFile::remove(*kept);
        return settingsWriteError(path, written.error().text());
    }
    backUpSettings(path, repaired);
    return kept;
}

Result<> repairSettingsFile(const QString &path)
{
    if (const QString problem = settingsReadProblem(path); !problem.isEmpty()) {
        return Error{ErrorCode::BadArgument,
                     SettingsFileText::tr("Cannot read the settings file %1. %2 Settings and your own designs will not be saved "
                                          "until you repair or delete this file.")
                         .arg(QDir::toNativeSeparators(path), problem),
                     {}};
    }
    // The lock that QSettings uses. While another window holds it, the file and its copy may not match.
    // Taking it also removes a stale lock, for which QSettings would wait forever on a file system without file locks.
    constexpr int kLockWaitMs = 1'000;
    QLockFile lock(path + QStringLiteral(".lock"));
    lock.setStaleLockTime(kLockWaitMs);
    tryLockFile(lock, kLockWaitMs);
    const auto bytes = settingsBytesOf(path);
    if (!bytes)
        return Done{};
    const RecoveredSettings recovered = recoverSettingsAt(path, *bytes);
    if (!recovered.isDamaged) {
        if (lock.isLocked())
            backUpSettings(path, *bytes);
        return Done{};
    }
    const auto kept = replaceDamagedSettings(path, settingsToBytes(recovered.values), lock);
    SettingsState &state = settingsState();
    if (kept || std::exchange(state.reportedBytes, path.toUtf8() + *bytes) != path.toUtf8() + *bytes)
        state.unreported = {recovered, path, kept ? *kept : QString()};
    if (!kept)
        return kept.error();
    return Done{};
}

/// The system protects its own store, so only single values can be damaged. The copies are files in the data folder.
Result<> repairNativeSettings()
{
    const QString path = QDir(dataFolder()).filePath(QStringLiteral("retrylab.conf"));
    const QVariantMap stored = currentSettings();
    const QByteArray bytes = settingsToBytes(stored);
    // The extra line keeps a deleted last entry from looking like a file that was cut off.
    const RecoveredSettings recovered = recoverSettingsAt(path, bytes + ";\n");
    QDir().mkpath(dataFolder());
    if (recovered.isDamaged) {
        const QString kept = unusedPathBeside(path, u"damaged");
        if (auto written = writeWhole(kept, bytes); !written)
            return written;
        QSettings settings;
        for (const QString &key : stored.keys())
            recovered.values.contains(key) ? settings.setValue(key, recovered.values[key]) : settings.remove(key);
        settingsState().unreported = {recovered, settings.fileName(), kept};
    }
    backUpSettings(path, settingsToBytes(currentSettings()));
    return Done{};
}

QString settingsNameList(const QStringList &names)
{
    constexpr qsizetype maxListed = 30;
    return names.mid(0, maxListed).join(u", ") + (names.size() > maxListed ? QStringLiteral(", …") : QString());
}

} // namespace

void useCheckedSettingsFile(DesignCheck isDesign)
{
    settingsState().isDesign = isDesign;
    const bool isNative = QSettings::defaultFormat() == QSettings::NativeFormat;
#if defined(Q_OS_WIN) || defined(Q_OS_DARWIN)
    if (isNative)
        return;
#endif
    const QString extension = isNative ? QStringLiteral("conf") : QStringLiteral("ini");
    QSettings::setDefaultFormat(QSettings::registerFormat(extension, readSettingsFile, writeSettingsFile));
}

Result<> repairSettings()
{
    if (!settingsState().isDesign)
        return Done{};
    return QSettings::defaultFormat() == QSettings::NativeFormat ? repairNativeSettings()
                                                                 : repairSettingsFile(QSettings().fileName());
}

QString settingsDamageText(const RecoveredSettings &recovered, const QString &path)
{
    QStringList text{SettingsFileText::tr("The settings in %1 were damaged.").arg(QDir::toNativeSeparators(path))};
    if (recovered.usedBackup)
        text << SettingsFileText::tr("Damaged entries were restored from the last good copy.");
    if (!recovered.lostDesigns.isEmpty())
        text << SettingsFileText::tr("Lost designs: %1.").arg(settingsNameList(recovered.lostDesigns));
    if (!recovered.lostKeys.isEmpty())
        text << SettingsFileText::tr("Settings reset to their defaults: %1.").arg(settingsNameList(recovered.lostKeys));
    if (recovered.mayHaveLostMore)
        text << SettingsFileText::tr("Any settings and designs in the unreadable part are lost.");
    else if (recovered.lostDesigns.isEmpty() && recovered.lostKeys.isEmpty())
        text << SettingsFileText::tr("Nothing was lost.");
    return text.join(u' ');
}

std::optional<Error> takeSettingsDamage()
{
    const auto damage = std::exchange(settingsState().unreported, std::nullopt);
    if (!damage)
        return std::nullopt;
    QStringList text{settingsDamageText(damage->recovered, damage->path)};
    if (!damage->keptAs.isEmpty())
        text << SettingsFileText::tr("The damaged original is kept as %1.").arg(QDir::toNativeSeparators(damage->keptAs));
    return Error{ErrorCode::BadArgument, text.join(u' '), {}};
}

Result<> flushSettings()
{
    if (auto repaired = repairSettings(); !repaired)
        return repaired;
    QSettings settings;
    settings.sync();
    if (settings.status() == QSettings::NoError) {
        syncFolderOf(settings.fileName());
        return Done{};
    }
    if (QSettings::defaultFormat() == QSettings::NativeFormat)
        return settingsWriteError(settings.fileName(), SettingsFileText::tr("access was denied"));
    const qsizetype size = settingsToBytes(currentSettings()).size();
    return settingsWriteError(settings.fileName(),
                              size > maxSettingsBytes
                                  ? SettingsFileText::tr("it would exceed the limit of %1 MiB").arg(maxSettingsBytes >> 20)
                                  : causeOfWriteFailure(settings.fileName(), size));
}

QVariantMap currentSettings()
{
    QSettings settings;
    settings.setFallbacksEnabled(false);
    QVariantMap values;
    for (const QString &key : settings.allKeys())
        values.insert(key, settings.value(key));
    return values;
}

} // namespace retrylab
