#include "storage/durability/recordedcommit.h"

#include "storage/durability/syncstate.h"
#include "storage/durability/workload.h"

#include <algorithm>

namespace retrylab {

namespace {

/// Makes the creation of the WAL and its header part of the initial files.
void skipWalHeader(Trace &trace)
{
    const int count = int(std::ranges::find_if(trace.ops, writesPages) - trace.ops.begin());
    const int wal = trace.ops.constFirst().file;
    const QByteArray header = replay(trace, count)[FileRole::Wal].value_or(QByteArray());
    trace.initial.removeIf([](const FileImage &image) { return image.role == FileRole::Wal; });
    trace.initial.append({wal, FileRole::Wal, header});
    trace.ops.remove(0, count);
    trace.commits.first().end -= count;
}

Result<Trace> recordOneCommit(Journal journal, Synchronous level)
{
    const bool usesWal = journal == Journal::Wal;
    auto trace = record({.settings = {journal, level},
                         .transactions = 1,
                         .checkpointAfter = usesWal ? 1 : 0,
                         .beforeClose = {},
                         .skipsSyncs = true});
    if (trace && usesWal)
        skipWalHeader(*trace);
    return trace;
}

CommitAction actionWithWal(const FileOp &op, bool isInCheckpoint)
{
    using enum CommitAction;
    if (!isInCheckpoint)
        return op.isSync() ? SyncWal : AppendToWal;
    if (op.role == FileRole::Wal)
        return SyncWalForCheckpoint;
    return op.isSync() ? SyncCheckpoint : Checkpoint;
}

CommitAction actionWithJournal(const QList<FileOp> &ops, qsizetype index)
{
    using enum CommitAction;
    const FileOp &op = ops[index];
    if (removesJournal(op))
        return RemoveJournal;
    if (std::any_of(ops.begin(), ops.begin() + index, removesJournal))
        return SyncRemoval;
    if (op.kind == FileOpKind::SyncDirectory)
        return SyncJournalCreation;
    if (op.role == FileRole::Database)
        return op.isSync() ? SyncDatabase : WriteDatabase;
    if (op.isSync())
        return std::any_of(ops.begin() + index, ops.end(), marksJournal) ? SyncJournalPages : SyncJournal;
    return marksJournal(op) ? MarkJournal : CopyToJournal;
}

/// The reply comes after `commitEnd` operations, and a checkpoint has the others.
QList<CommitStep> commitStepsOf(const QList<FileOp> &ops, Journal journal, qsizetype commitEnd)
{
    QList<CommitStep> steps;
    for (int index = 0; index < ops.size(); ++index) {
        FileOp op = ops[index];
        op.data.clear();
        const CommitAction action = journal == Journal::Wal ? actionWithWal(op, index >= commitEnd)
                                                            : actionWithJournal(ops, index);
        if (steps.isEmpty() || steps.constLast().action != action)
            steps.append({action});
        steps.last().ops << op;
        if (index + 1 == commitEnd)
            steps.append({CommitAction::Reply});
    }
    return steps;
}

QList<CommitStep> commitStepsOf(const Trace &trace)
{
    return commitStepsOf(trace.ops, trace.settings.journal, trace.commits.constFirst().end);
}

/// Each fsync goes after the nearest earlier step that both levels have.
void insertOmittedSyncs(QList<CommitStep> &steps, const QList<CommitStep> &higher, Synchronous level)
{
    qsizetype next = 0;
    for (const CommitStep &step : higher) {
        if (const auto own = std::ranges::find(steps, step.action, &CommitStep::action); own != steps.end())
            next = own - steps.begin() + 1;
        else if (step.isSync())
            steps.insert(next++, {step.action, step.ops, level});
    }
}

} // namespace

bool writesWholePage(const FileOp &op)
{
    constexpr qint64 journalHeaderBytes = 512;
    return op.kind == FileOpKind::Write && op.bytes > journalHeaderBytes;
}

bool marksJournal(const FileOp &op)
{
    constexpr qint64 markBytes = 12; // See sqlite.org/fileformat2.html, section 3.
    return op.kind == FileOpKind::Write && op.role == FileRole::Journal && op.offset == 0 && op.bytes == markBytes;
}

QList<CommitStep> groupIntoSteps(const QList<FileOp> &ops, Journal journal)
{
    const qsizetype checkpoint = std::ranges::find(ops, FileRole::Database, &FileOp::role) - ops.begin();
    QList<CommitStep> steps = commitStepsOf(ops, journal, checkpoint);
    steps.removeIf([](const CommitStep &step) { return step.action == CommitAction::Reply; });
    return steps;
}

Result<RecordedCommit> recordCommit(Journal journal, Synchronous level)
{
    const auto trace = recordOneCommit(journal, level);
    if (!trace)
        return trace.error();
    RecordedCommit commit{*trace, commitStepsOf(*trace)};
    for (const Synchronous higher : allSynchronous()) {
        if (higher <= level)
            continue;
        const auto other = recordOneCommit(journal, higher);
        if (!other)
            return other.error();
        insertOmittedSyncs(commit.steps, commitStepsOf(*other), higher);
    }
    return commit;
}

} // namespace retrylab
