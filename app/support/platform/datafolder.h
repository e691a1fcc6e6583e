#pragma once

#include <QString>
#include <QStringList>

namespace retrylab {

/// The folder for the app's files. Normally the system's standard location. In portable mode (portable.txt is beside the program,
/// on a USB drive for example) it is a folder next to the program, if that is writable.
/// The first call creates the folder and makes it private, also if an earlier version has left it readable.
QString dataFolder();
/// For the user's designs. It may not exist yet.
QString designsFolder();
/// For results that can be computed again. Empty if the system has no such folder.
QString cacheFolder();
/// Where recovery copies are kept, in order of preference. A later folder is used when the earlier ones cannot be written.
QStringList recoveryRoots();
/// The data folder, the cache folder and the recovery roots, whose contents all belong to the app. Creates none of them.
QStringList appFolders();
/// In portable mode, stores the settings there too. Call after creating the application and before reading any setting.
void keepSettingsWithData();
/// Makes the folders of the data and the settings private. Call before writing any setting.
void makeUserFoldersPrivate();
/// Unsets TMPDIR if it names no folder, for which Qt would use the current directory. Call before starting a thread.
void ignoreMissingTemporaryFolder();

} // namespace retrylab
