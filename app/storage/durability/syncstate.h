#pragma once

#include "storage/labfile/fileop.h"

namespace retrylab {

/// Tracks which commits a power cut could undo, from SQLite's file operations alone. It follows the disk model of StateSpace
/// without enumerating states, so it takes constant time and space.
///
/// The caller gives each operation a positive, non-decreasing time, and asks about commits by their time.
class SyncState
{
public:
    /// Where the rollback journal of the latest transaction is.
    enum class JournalPlace { Nowhere, PageCache, Disk };

    void apply(const FileOp &op, int time);

    /// The pages written at this time have not been synced.
    bool isUnsynced(int time) const { return m_unsyncedSince > 0 && time >= m_unsyncedSince; }
    /// The journal's removal, which is the commit point, has not been synced, so the journal can return and roll this commit
    /// back.
    bool isRevocable(int time) const { return m_revocableSince > 0 && time >= m_revocableSince; }
    bool isDurable(int time) const { return !isUnsynced(time) && !isRevocable(time); }
    /// The database file was modified without a synced journal or WAL, so a power cut can corrupt even older rows.
    bool canCorrupt() const { return m_canCorrupt; }

    JournalPlace journalPlace() const { return m_journalPlace; }
    /// How the journal was removed (Delete, Truncate, or a Write that zeroes its header), while that is unsynced.
    std::optional<FileOpKind> pendingRemoval() const { return m_revocableSince > 0 ? std::optional(m_removal) : std::nullopt; }

private:
    void applyWrite(const FileOp &op, int time);
    void applySync(FileRole role);
    void removeJournal(FileOpKind how, int time);

    int m_unsyncedSince = 0;
    int m_revocableSince = 0;
    FileOpKind m_removal = FileOpKind::Delete;
    JournalPlace m_journalPlace = JournalPlace::Nowhere;
    bool m_usesWal = false;
    bool m_canCorrupt = false;
};

/// The operation ends a rollback-journal transaction by deleting, truncating or invalidating the journal.
bool removesJournal(const FileOp &op);
/// The operation writes table or index pages to the database or the WAL.
bool writesPages(const FileOp &op);

} // namespace retrylab
