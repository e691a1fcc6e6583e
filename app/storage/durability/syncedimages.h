#pragma once

#include "storage/labfile/diskstate.h"

#include <QList>

#include <map>

namespace retrylab {

/// Each file as it is now and as it was at its last sync. The memory does not grow with the number of operations.
class SyncedImages
{
public:
    /// Adds a file that is durable.
    void addFile(int file, FileRole role, const QByteArray &bytes);
    /// The operation must have its file number, and a write its data.
    void apply(const FileOp &op);

    DiskState current() const { return stateOf(m_names, &Image::current); }
    /// What a power cut leaves if nothing unsynced survives.
    DiskState synced() const { return stateOf(m_syncedNames, &Image::synced); }

private:
    struct Image
    {
        QByteArray current, synced;
        std::map<qint64, qint64> unsynced; ///< The length of each changed range, by offset.
    };
    using Names = std::array<int, kFileRoles>; ///< The file under each name, or -1.

    DiskState stateOf(const Names &names, QByteArray Image::*bytes) const;
    void forgetUnreachableFiles();

    std::map<int, Image> m_files;
    Names m_names{-1, -1, -1}, m_syncedNames{-1, -1, -1};
};

} // namespace retrylab
