#pragma once

#include "model/events/event.h"

namespace retrylab {

class Moment;

/// The outcomes of a run's power cut. They cover the cut and the clients' own retries, and never change once they are known.
/// A later retry by hand, a deletion of records, reconciliation or another program's edit extends the run but not these results.
class CutResults
{
public:
    /// Call before and after `moment` applies the event.
    void before(const Event &event, const Moment &moment);
    void after(const Event &event, const Moment &moment);

    /// Worst first. Empty until the clients have finished. Also empty if the cut has a single outcome and someone intervened
    /// before then, because nothing has tested that outcome.
    const QList<CutOutcome> &outcomes() const { return m_outcomes; }
    /// Something other than the clients' own retries has happened since the cut.
    bool isRunExtended() const { return m_isRunExtended; }

private:
    void publish(const Moment &moment);

    QList<CutOutcome> m_outcomes;
    bool m_isPending = false;
    bool m_isRunExtended = false;
};

} // namespace retrylab
