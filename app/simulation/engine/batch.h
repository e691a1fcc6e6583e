#pragma once

#include "simulation/engine/enactment.h"
#include "simulation/engine/runexecutor.h"

namespace retrylab {

/// Runs a list of cases and reports the outcome of each. Their files are kept.
class Batch : public QObject
{
    Q_OBJECT
public:
    /// Files are folder/<case id>.sqlite; the folder must exist, the files must not. The pool must outlive the batch.
    Batch(QList<Case> cases, QString folder, WorkerPool &pool, int atATime, QObject *parent = nullptr);

    void start();

Q_SIGNALS:
    void caseEnded(int index, const retrylab::Recording &recording, const retrylab::Outcome &outcome);
    /// The run was aborted, so it has no outcome.
    void caseFailed(int index, const retrylab::Error &error);
    void finished();

private:
    QList<Case> m_cases;
    RunExecutor m_executor;
};

} // namespace retrylab
