#pragma once

#include "narration/commitphases.h"
#include "session/scratchrunner.h"

#include <QMap>
#include <QObject>

namespace retrylab {

/// The file operations of one transaction, and a real run for each power cut between them. There are no widgets here.
class CommitModel : public QObject
{
    Q_OBJECT
public:
    /// A kill point of the design, and the outcome with which its run continues.
    struct CutPoint
    {
        int step = 0;
        int op = -1; ///< Inside the step, before this file operation.
        int outcome = 0;
        auto operator<=>(const CutPoint &) const = default;
    };

    explicit CommitModel(const QString &workerProgram);

    /// Discards the results, records the transaction, and then cuts the power after each phase.
    void record(const FileSettings &settings);
    const FileSettings &settings() const { return m_base.file; }
    const Design &design() const { return m_base.design; }
    /// Empty until the transaction has been recorded.
    const QList<CommitPhase> &phases() const { return m_phases; }

    /// Just after the first count operations of the phase.
    CutPoint cutAfter(const CommitPhase &phase, qsizetype count) const;
    CutPoint cutAfterReply() const { return {m_base.design.killPointCount() - 1}; }
    Experiment experimentAt(CutPoint cut) const;
    /// Null until that cut has run.
    const Recording *runAt(CutPoint cut) const;
    /// Runs these cuts before any others that are waiting.
    void request(const QList<CutPoint> &cuts);
    /// Drops a result, so that request() runs it again.
    void forget(CutPoint cut) { m_runs.remove(cut); }

Q_SIGNALS:
    void phasesChanged();
    void runAdded();
    void failed(const retrylab::Error &error);

private:
    void runAll(const QList<Experiment> &experiments, const std::function<void(qsizetype, const Recording &)> &onFinished);

    Experiment m_base;
    QList<QList<FileOp>> m_stepOps;
    QList<CommitPhase> m_phases;
    QMap<CutPoint, Recording> m_runs;
    QList<CutPoint> m_waiting;
    ScratchRunner m_runner;
};

} // namespace retrylab
