#pragma once

#include <QString>
#include <QStringList>

namespace retrylab {

/// The folder for the app's files. Normally the system's standard location. In portable mode (portable.txt is beside the program,
/// on a USB drive for example) it is a folder next to the program, if that is writable.
QString dataFolder();
/// For results that can be computed again. Empty if the system has no such folder.
QString cacheFolder();
/// Where recovery copies are kept, in order of preference. A later folder is used when the earlier ones cannot be written.
QStringList recoveryRoots();
/// In portable mode, stores the settings there too. Call after creating the application and before reading any setting.
void keepSettingsWithData();

} // namespace retrylab
