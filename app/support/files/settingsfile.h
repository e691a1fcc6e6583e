#pragma once

#include "support/base/error.h"
#include "support/files/settingsrecovery.h"

#include <optional>

namespace retrylab {

inline constexpr qint64 maxSettingsBytes = qint64(1024) * 1024;

/// Replaces the reader and writer behind QSettings; the file's name and format stay the same. Qt's own writer truncates the
/// file when the disk fills up, and its reader accepts any size but only UTF-8. This reader recovers what it can from a damaged
/// file. The writer keeps a last good copy, and never overwrites a file that is damaged or cannot be read.
/// Call once, after the location is set. Settings in the Windows registry keep Qt's reader and writer.
void useCheckedSettingsFile(DesignCheck isDesign);

/// If the settings are damaged, keeps the original and replaces it with what can be recovered. Otherwise updates the last good
/// copy. Fails if the settings cannot be read or repaired.
Result<> repairSettings();
/// Describes the damage that repairSettings() has found since the last call, if any.
std::optional<Error> takeSettingsDamage();
/// Says what was restored and what was lost.
QString settingsDamageText(const RecoveredSettings &recovered, const QString &path);
/// Calls repairSettings() and writes pending changes. After a failure they stay pending for as long as a QSettings object exists.
Result<> flushSettings();
/// Every setting, including pending changes.
QVariantMap currentSettings();

} // namespace retrylab
