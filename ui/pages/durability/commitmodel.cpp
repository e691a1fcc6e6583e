#include "pages/durability/commitmodel.h"

#include "simulation/engine/runexecutor.h"

namespace retrylab {

CommitModel::CommitModel(const QString &workerProgram)
    : m_runner(workerProgram, [this](const Error &error) { Q_EMIT failed(error); })
{
    m_base.design = *findDesign(u"one-commit");
    m_base.fault.kind = Fault::Kind::PowerCut;
}

void CommitModel::runAll(const QList<Experiment> &experiments,
                         const std::function<void(qsizetype, const Recording &)> &onFinished)
{
    const auto deliver = [this, onFinished](qsizetype index, const Recording &run, const std::optional<Error> &error) {
        if (!error)
            return onFinished(index, run);
        m_runner.stop();
        m_waiting.clear();
        Q_EMIT failed(*error);
    };
    m_runner.start([experiments, deliver](const QString &folder, WorkerPool &pool, const BackgroundTask::Context &context) {
        auto executor = std::make_shared<RunExecutor>(folder, pool, 1); // The first result matters most.
        for (qsizetype index = 0; index < experiments.size(); ++index) {
            executor->submit({experiments[index], [=](const RunResult &result) {
                                  context.post([=, run = result.recording, error = result.error] { deliver(index, run, error); });
                              }});
        }
        return executor;
    });
}

void CommitModel::record(const FileSettings &settings)
{
    m_base.file.journal = settings.journal;
    m_base.file.synchronous = settings.synchronous;
    m_phases.clear();
    m_runs.clear();
    m_waiting.clear();
    runAll({m_base}, [this](qsizetype, const Recording &run) {
        m_stepOps = endOf(run).stepOps();
        m_phases = commitPhasesOf(m_stepOps);
        for (const CommitPhase &phase : std::as_const(m_phases))
            m_waiting << cutAfter(phase, phase.ops.size());
        request({cutAfterReply()});
        Q_EMIT phasesChanged();
    });
}

CommitModel::CutPoint CommitModel::cutAfter(const CommitPhase &phase, qsizetype count) const
{
    const QList<FileOp> &ops = m_stepOps[phase.step];
    qsizetype next = phase.firstOp + count;
    while (next < ops.size() && !ops[next].isOwnCall())
        ++next;
    return next < ops.size() ? CutPoint{phase.step, int(next)} : CutPoint{phase.step + 1};
}

Experiment CommitModel::experimentAt(CutPoint cut) const
{
    Experiment experiment = killedWhere(m_base, cut.step, cut.op, false);
    experiment.cutOutcome = cut.outcome;
    return experiment;
}

const Recording *CommitModel::runAt(CutPoint cut) const
{
    const auto found = m_runs.constFind(cut);
    return found == m_runs.cend() ? nullptr : &*found;
}

void CommitModel::request(const QList<CutPoint> &cuts)
{
    QList<CutPoint> order;
    for (const CutPoint cut : cuts + m_waiting) {
        if (!m_runs.contains(cut) && !order.contains(cut))
            order << cut;
    }
    if (std::exchange(m_waiting, order) == order)
        return;
    QList<Experiment> experiments;
    for (const CutPoint cut : std::as_const(order))
        experiments << experimentAt(cut);
    runAll(experiments, [this, order](qsizetype index, const Recording &run) {
        m_runs.insert(order[index], run);
        m_waiting.removeOne(order[index]);
        if (m_waiting.isEmpty())
            m_runner.stop();
        Q_EMIT runAdded();
    });
}

} // namespace retrylab
