#include "storage/durability/syncstate.h"

namespace retrylab {

namespace {
// See sqlite.org/fileformat2.html, sections 3 and 4.1.
constexpr qint64 kJournalHeaderBytes = 28;
constexpr qint64 kWalHeaderBytes = 32;
} // namespace

bool removesJournal(const FileOp &op)
{
    const bool zeroesHeader = op.kind == FileOpKind::Write && op.offset == 0 && op.bytes == kJournalHeaderBytes;
    return op.role == FileRole::Journal && (op.kind == FileOpKind::Delete || op.kind == FileOpKind::Truncate || zeroesHeader);
}

bool writesPages(const FileOp &op)
{
    return op.kind == FileOpKind::Write &&
           (op.role == FileRole::Database || (op.role == FileRole::Wal && op.offset >= kWalHeaderBytes));
}

void SyncState::apply(const FileOp &op, int time)
{
    if (removesJournal(op))
        removeJournal(op.kind, time);
    else if (op.kind == FileOpKind::Write)
        applyWrite(op, time);
    else if (op.kind == FileOpKind::Sync && !op.dropped)
        applySync(op.role);
    else if (op.kind == FileOpKind::SyncDirectory && !op.dropped && m_removal == FileOpKind::Delete)
        m_revocableSince = 0;
}

void SyncState::applyWrite(const FileOp &op, int time)
{
    m_usesWal = m_usesWal || op.role == FileRole::Wal;
    if (op.role == FileRole::Journal) {
        m_journalPlace = JournalPlace::PageCache;
    } else if (op.role == FileRole::Database && m_usesWal) { // A checkpoint copies pages that are already in the WAL.
        m_canCorrupt = m_canCorrupt || m_unsyncedSince > 0;
    } else if (writesPages(op)) {
        m_unsyncedSince = m_unsyncedSince > 0 ? m_unsyncedSince : time;
        m_canCorrupt = m_canCorrupt || (!m_usesWal && m_journalPlace == JournalPlace::PageCache);
    }
}

void SyncState::applySync(FileRole role)
{
    if (role == FileRole::Journal) {
        if (m_journalPlace == JournalPlace::PageCache)
            m_journalPlace = JournalPlace::Disk;
        if (m_removal != FileOpKind::Delete)
            m_revocableSince = 0;
        return;
    }
    if (role == FileRole::Wal || !m_usesWal)
        m_unsyncedSince = 0;
    if (role == FileRole::Database)
        m_canCorrupt = false;
}

void SyncState::removeJournal(FileOpKind how, int time)
{
    m_removal = how;
    m_revocableSince = m_revocableSince > 0 ? m_revocableSince : time;
    m_journalPlace = JournalPlace::Nowhere;
}

} // namespace retrylab
