#pragma once

#include <QJsonObject>
#include <QJsonValue>

namespace retrylab {

/// Brings one run of a run file or web page to the current version. Events are converted one at a time, because the JSON of a
/// large file is never parsed as a whole. Invalid values are left for the reader to reject.
class RunUpgrade
{
public:
    struct Totals
    {
        qint64 earlierJobs = 0; ///< In the lab file when the run started.
        qint64 requests = 0;    ///< In traffic, those sent so far.
    };

    /// `run` is an entry of "runs" in a file of this version.
    RunUpgrade(QJsonObject run, int version);

    const QJsonObject &run() const { return m_run; }
    /// Call it for each event, in order.
    QJsonValue event(const QJsonValue &stored);

private:
    QJsonObject m_run;
    bool m_isCurrent;
    bool m_isTraffic = false;
    Totals m_totals;
};

} // namespace retrylab
