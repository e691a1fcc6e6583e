#pragma once

#include "durability/exploration.h"
#include "durability/workload.h"
#include "run/backgroundtask.h"

#include <QObject>

namespace retrylab {

/// The window's end of the power-cut laboratory. Every call is queued to a thread of its own and returns at once; the
/// answers come back as signals in the caller's thread. The thread starts with the first call.
class PowerCutSession : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;

    /// Recording and exploring: a later request cancels the one before it, which then gives no answer any more.
    void record(const Workload &workload);
    void explore(const Trace &trace, const QList<Cut> &cuts);
    /// Ends an exploration, which answers with what it has found so far.
    void cancel() { m_task.requestStop(); }
    /// Ends what is under way without an answer.
    void drop() { m_task.discard(); }
    /// Makes real files of a state in this folder, under a name that nothing there has. Is never cancelled.
    void save(const DiskState &state, const QString &folder);

    /// No more than one progressed() in so many milliseconds.
    static constexpr int reportEveryMs = 50;

Q_SIGNALS:
    void recorded(const retrylab::Trace &trace);
    void recordingFailed(const retrylab::Error &error);
    /// Cuts done, of how many; distinct disk states tried.
    void progressed(int done, int total, quint64 states);
    void explored(const retrylab::Exploration &exploration);
    void saved(const QString &path);
    void savingFailed(const retrylab::Error &error);

private:
    BackgroundTask m_task{QStringLiteral("powercut")};
};

} // namespace retrylab
