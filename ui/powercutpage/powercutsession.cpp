#include "powercutpage/powercutsession.h"

#include <QElapsedTimer>

namespace retrylab {

void PowerCutSession::record(const Workload &workload)
{
    m_task.restart([this, workload](const BackgroundTask::Context &context) {
        context.post([this, trace = retrylab::record(workload)] {
            if (trace)
                Q_EMIT recorded(*trace);
            else
                Q_EMIT recordingFailed(trace.error());
        });
    });
}

void PowerCutSession::explore(const Trace &trace, const QList<Cut> &cuts)
{
    m_task.restart([this, trace, cuts](const BackgroundTask::Context &context) {
        QElapsedTimer last;
        last.start();
        ExploreOptions options;
        options.stop = context.stopToken();
        options.progress = [&](int done, int total, quint64 states) {
            if (last.elapsed() < reportEveryMs)
                return;
            last.restart();
            context.post([this, done, total, states] { Q_EMIT progressed(done, total, states); });
        };
        context.post([this, found = retrylab::explore(trace, cuts, options)] { Q_EMIT explored(found); });
    });
}

void PowerCutSession::save(const DiskState &state, const QString &folder)
{
    m_task.queueAlways([this, state, folder](const BackgroundTask::Context &context) {
        context.post([this, path = writeState(state, folder, freeName(folder, QStringLiteral("lab")))] {
            if (path)
                Q_EMIT saved(*path);
            else
                Q_EMIT savingFailed(path.error());
        });
    });
}

} // namespace retrylab
