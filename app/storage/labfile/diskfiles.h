#pragma once

#include "support/base/error.h"

#include <array>

namespace retrylab {

/// The file sizes beside a lab file, asked of the file system alone: nothing is opened, so a hot journal stays hot.
struct DiskFiles
{
    static constexpr int count = 4;
    /// In the order of suffix(); -1 where there is no such file.
    std::array<qint64, count> bytes{-1, -1, -1, -1};

    static QString suffix(int index); ///< "", "-journal", "-wal", "-shm"
    static DiskFiles of(const QString &path);

    qint64 journal() const { return bytes[1]; }
    qint64 wal() const { return bytes[2]; }
    bool operator==(const DiskFiles &) const = default;
};

/// Removes the journal, WAL and shared memory file of a database that no longer exists, because SQLite would apply them to a new
/// database of that name. Call it before putting a filled database in place. It removes nothing if the database exists.
Result<> removeOrphanedSideFiles(const QString &path);

} // namespace retrylab
