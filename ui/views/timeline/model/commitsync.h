#pragma once

#include "storage/labfile/fileop.h"

#include <QList>

namespace retrylab {

/// How far a commit got towards the disk.
enum class CommitSync {
    Unknown,         ///< No file operations were recorded.
    Synced,          ///< Durable.
    LastSyncMissing, ///< The data was synced, but the journal's removal was not.
    NotSynced,       ///< No sync followed the last write.
};

/// `ops` are the file operations of the step that committed.
inline CommitSync commitSyncOf(const QList<FileOp> &ops)
{
    for (auto op = ops.crbegin(); op != ops.crend(); ++op) {
        if (op->isSync() && !op->dropped)
            return op == ops.crbegin() ? CommitSync::Synced : CommitSync::LastSyncMissing;
        if (op->kind == FileOpKind::Write)
            break;
    }
    return ops.isEmpty() ? CommitSync::Unknown : CommitSync::NotSynced;
}

} // namespace retrylab
