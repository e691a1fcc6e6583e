#pragma once

#include <QString>

class QLockFile;

namespace retrylab {

/// QLockFile::tryLock(), which also works on a file system without file locks.
/// There, a lock is stale if its process has ended. If that is unknown, as for another computer's, staleLockTime() decides.
bool tryLockFile(QLockFile &lock, int waitMs);

/// False if SQLite cannot lock a database at this path, because its file system has no file locks. SQLite itself reports that
/// as a busy database or an I/O error. Does not open the database, which would release this process's locks on it.
bool supportsDatabaseLocks(const QString &path);

} // namespace retrylab
