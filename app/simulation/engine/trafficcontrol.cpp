#include "simulation/engine/trafficcontrol.h"

#include "model/history/trafficscore.h"

#include <sqlite3.h>

#include <utility>

namespace retrylab {

namespace {

/// In file operations, with an event counting as two. That is at most 350,000 events, and about 7 million JSON values.
constexpr qint64 kMaxRecordingSize = 700'000;

/// A step reports SQLite's message, which is never translated.
std::optional<Error> diskErrorOf(const QString &message, const QString &file)
{
    const auto has = [&message](int code) { return message.contains(QLatin1StringView(sqlite3_errstr(code))); };
    if (has(SQLITE_FULL))
        return Error{ErrorCode::DiskFull, file, message};
    if (has(SQLITE_IOERR) || has(SQLITE_CANTOPEN) || has(SQLITE_READONLY))
        return Error{ErrorCode::FileNotWritable, file, message};
    return std::nullopt;
}

} // namespace

void TrafficControl::observe(const Event &event, const Moment &now, const QString &file)
{
    const Experiment &experiment = now.experiment();
    if (!experiment.isTraffic() || now.hasLostPower())
        return;
    if (isAcknowledgement(event) && ++m_acknowledged == experiment.cutAfterRequests)
        request({Action::Kind::CutPower, false});
    if (event.kind == EventKind::Failed && !now.hasEnded())
        stop();
    if (const auto error = event.facts->error.isEmpty() ? std::nullopt : diskErrorOf(event.facts->error, file))
        stop(error);
    m_recordingSize += 2 + event.ops.size() + event.facts->ops.size();
    const int processesPerAttempt = experiment.design.relay.isEmpty() ? 1 : 2;
    const int workersToFinish = processesPerAttempt * experiment.clients * experiment.policy.tries;
    if (m_keepsSavable && (m_recordingSize > kMaxRecordingSize || now.workers().size() + workersToFinish > maxRecordedWorkers))
        stop();
}

void TrafficControl::stop(const std::optional<Error> &reason)
{
    if (!std::exchange(m_hasStopped, true))
        request({.kind = Action::Kind::Stop, .byUser = false, .reason = reason});
}

} // namespace retrylab
