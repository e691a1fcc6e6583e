#pragma once

#include "model/history/moment.h"
#include "views/timeline/tone.h"

namespace retrylab {

class TimelineModel;

/// What the process at one place is doing.
struct ProcessStatus
{
    int worker = -1; ///< -1 until one has started there.
    bool isDead = false;
    int request = -1; ///< By its number in the assessment. -1 while it has none.
    int attempt = 0;  ///< 0 for a relay.
    Tone tone = Tone::Dim;
    QString name = {};
    QString activity = {}; ///< Its latest step, as in the trace, or that it waits, is idle or was killed.
    QString result = {};   ///< Of that step: "job 3". May be empty.
};

/// The processes, the write lock and the kills at one position of a run, in the current language. The picture of traffic and the
/// strip above a trace both draw it.
class ServerStatus
{
public:
    /// `now` is the state after the first `position` events. The arguments must outlive the object.
    ServerStatus(const TimelineModel &model, const Moment &now, qsizetype position);

    ProcessStatus process(bool isRelay, int place) const;
    /// The process that has the write lock, or that it is free.
    QString lockHolder() const;
    bool isLocked() const { return lockingWorker() >= 0; }
    /// The index of the latest Killed event, or -1.
    int lastKill() const;
    /// Descriptions of that kill, from the longest to the shortest.
    QStringList lastKillTexts() const;
    QString nameOf(int worker) const;

private:
    int lockingWorker() const;
    const Event *latestStepOf(int worker, bool isWorking) const;

    const TimelineModel &m_model;
    const Moment &m_now;
    int m_position;
};

/// How many places the workers of a run need. A client that times out can keep two of them busy.
int workerPlaces(const TimelineModel &model);

} // namespace retrylab
