#pragma once

#include "base/error.h"

namespace retrylab {

inline constexpr qint64 maxSettingsBytes = qint64(1024) * 1024;

/// Replaces the reader and writer behind QSettings; the file's name and format stay the same. Qt's own writer truncates the
/// file when the disk fills up, and its reader accepts any size but only UTF-8. A file that cannot be read is never
/// overwritten. Call once, after the location is set. Has no effect where settings are in the Windows registry.
void useCheckedSettingsFile();

/// Fails if the settings file exists but cannot be read completely.
Result<> checkSettingsFile();
/// Writes pending changes. After a failure they stay pending for as long as a QSettings object exists.
Result<> flushSettings();

} // namespace retrylab
