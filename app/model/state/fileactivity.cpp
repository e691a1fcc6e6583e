#include "model/state/fileactivity.h"

namespace retrylab {

void FileActivity::apply(const Event &event, int time, const Experiment &experiment, const WorkerStatus &worker)
{
    if (event.files)
        m_files = *event.files;
    switch (event.kind) {
    case EventKind::StepDone: rememberStep(event, experiment, worker); [[fallthrough]];
    case EventKind::FileOpReached: recordCommit(event.facts->ops, worker.opsDone.size(), time); break;
    case EventKind::RecordsDeleted:
    case EventKind::RecordsPurged: recordCommit(event.ops, 0, time); break;
    case EventKind::FileRead:
        if (event.cut) { // Whatever survived is on disk.
            m_sync = {};
            m_lastCommitOps.clear();
        }
        record(event.ops, 0, time);
        break;
    default: break;
    }
}

void FileActivity::record(const QList<FileOp> &ops, qsizetype from, int time)
{
    for (qsizetype i = from; i < ops.size(); ++i) {
        m_sync.apply(ops[i], time);
        m_fsyncs += ops[i].isSync() ? 1 : 0;
    }
}

void FileActivity::recordCommit(const QList<FileOp> &ops, qsizetype from, int time)
{
    record(ops, from, time);
    if (std::ranges::any_of(ops, [](const FileOp &op) { return writesPages(op) || op.isSync(); }))
        m_lastCommitOps = ops;
}

void FileActivity::rememberStep(const Event &event, const Experiment &experiment, const WorkerStatus &worker)
{
    m_stepOps.resize(experiment.design.steps.size());
    if (worker.relay || event.facts->ops.isEmpty() || event.step < 0 || event.step >= m_stepOps.size())
        return;
    if (worker.tryNo == 1 || (m_stepOps[event.step].isEmpty() && experiment.designOfTry(worker.tryNo) == experiment.design))
        m_stepOps[event.step] = event.facts->ops;
}

} // namespace retrylab
