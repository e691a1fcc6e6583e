#pragma once

#include "model/state/workerstatus.h"
#include "storage/durability/syncstate.h"

namespace retrylab {

/// The sizes of the lab's files, the operations on them, and which of those are durable.
class FileActivity
{
public:
    /// `time` is the event count, including this event. `worker` is the event's worker before the event.
    void apply(const Event &event, int time, const Experiment &experiment, const WorkerStatus &worker);

    const DiskFiles &files() const { return m_files; }
    /// Its times are event counts.
    const SyncState &syncState() const { return m_sync; }
    /// Of the lab file, its journal or WAL, and its directory.
    qint64 fsyncs() const { return m_fsyncs; }
    /// The operations of the latest step that wrote pages, or of the step in progress.
    const QList<FileOp> &lastCommitOps() const { return m_lastCommitOps; }
    /// The operations seen so far for each step of the design. Those of a first attempt are preferred.
    const QList<QList<FileOp>> &stepOps() const { return m_stepOps; }

private:
    void record(const QList<FileOp> &ops, qsizetype from, int time);
    void recordCommit(const QList<FileOp> &ops, qsizetype from, int time);
    void rememberStep(const Event &event, const Experiment &experiment, const WorkerStatus &worker);

    DiskFiles m_files;
    SyncState m_sync;
    qint64 m_fsyncs = 0;
    QList<FileOp> m_lastCommitOps;
    QList<QList<FileOp>> m_stepOps;
};

} // namespace retrylab
