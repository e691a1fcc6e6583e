#pragma once

#include "storage/durability/trace.h"
#include "support/base/enumnames.h"

namespace retrylab {

/// The purpose of some consecutive file operations.
enum class CommitAction {
    Start, ///< Nothing has happened yet.
    CopyToJournal,
    SyncJournalPages, ///< Before the journal is marked as valid.
    MarkJournal,
    SyncJournal,
    SyncJournalCreation,
    WriteDatabase,
    SyncDatabase,
    RemoveJournal,
    SyncRemoval,
    AppendToWal,
    SyncWal,
    Reply,
    SyncWalForCheckpoint,
    Checkpoint,
    SyncCheckpoint,
};

template<>
inline constexpr auto enumNames<CommitAction> = nameTable<CommitAction>({
    {CommitAction::Start, u"start"},
    {CommitAction::CopyToJournal, u"copy-to-journal"},
    {CommitAction::SyncJournalPages, u"sync-journal-pages"},
    {CommitAction::MarkJournal, u"mark-journal"},
    {CommitAction::SyncJournal, u"sync-journal"},
    {CommitAction::SyncJournalCreation, u"sync-journal-creation"},
    {CommitAction::WriteDatabase, u"write-database"},
    {CommitAction::SyncDatabase, u"sync-database"},
    {CommitAction::RemoveJournal, u"remove-journal"},
    {CommitAction::SyncRemoval, u"sync-removal"},
    {CommitAction::AppendToWal, u"append-to-wal"},
    {CommitAction::SyncWal, u"sync-wal"},
    {CommitAction::Reply, u"reply"},
    {CommitAction::SyncWalForCheckpoint, u"sync-wal-for-checkpoint"},
    {CommitAction::Checkpoint, u"checkpoint"},
    {CommitAction::SyncCheckpoint, u"sync-checkpoint"},
});

struct CommitStep
{
    CommitAction action = CommitAction::Start;
    QList<FileOp> ops = {}; ///< Without their data. The reply has none.
    /// Set for an fsync that the recorded level omits: the lowest level that has it.
    std::optional<Synchronous> neededLevel = {};

    bool isSync() const { return !ops.isEmpty() && ops.constFirst().isSync(); }
    bool isInCheckpoint() const { return action > CommitAction::Reply; }
    bool operator==(const CommitStep &) const = default;
};

/// The file operations of one commit on an empty lab file, and of a later checkpoint in WAL mode. The WAL and its header are
/// part of the initial files, so these are the operations of any commit but the first.
struct RecordedCommit
{
    Trace trace;
    QList<CommitStep> steps; ///< Including the reply, and the fsyncs that only a higher level has.
};

/// Also records the higher levels, for their fsyncs. It uses temporary files, and does not sync them.
Result<RecordedCommit> recordCommit(Journal journal, Synchronous level);

/// The steps of any statement, without a reply.
QList<CommitStep> groupIntoSteps(const QList<FileOp> &ops, Journal journal);
/// Whether the operation writes a whole page. Page numbers, checksums and headers are separate, smaller writes.
bool writesWholePage(const FileOp &op);
/// Whether it writes the magic number and page count, without which SQLite ignores a journal.
bool marksJournal(const FileOp &op);

} // namespace retrylab
