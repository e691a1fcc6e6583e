#pragma once

#include "simulation/engine/footprint.h"
#include "simulation/engine/symmetrypermutation.h"

#include <functional>

namespace retrylab {

/// A point in a run at which the scheduler made a choice.
struct Decision
{
    QList<Choice> choices;
    QList<Choice> free; ///< The choices that can be made at any time; a search branches on these.
    Choice chosen;
    QByteArray state; ///< See stateKey().
    SymmetryPermutation permutation;
    qsizetype events = 0;     ///< The number of earlier events.
    Footprint footprint = {}; ///< Of the chosen transition, once it has been executed.
};

/// The decisions of a run, kept for a search. It is disabled by default, because computing state keys takes time.
class DecisionLog
{
public:
    using Predicate = std::function<bool(const Decision &)>;

    /// stopAt is asked about each decision after the first replayed ones.
    void enable(qsizetype replayed, Predicate stopAt)
    {
        m_isEnabled = true;
        m_replayed = replayed;
        m_stopAt = std::move(stopAt);
    }
    /// Keeps the decisions so far. The rest of the run has no alternatives to search.
    void close() { m_isEnabled = false; }
    bool isEnabled() const { return m_isEnabled; }
    const QList<Decision> &decisions() const { return m_decisions; }
    /// The last decision matched stopAt and must not be executed.
    bool isCutShort() const { return m_isCutShort; }

    void append(const Decision &decision)
    {
        m_decisions.append(decision);
        m_isCutShort = m_stopAt && m_decisions.size() > m_replayed && m_stopAt(decision);
    }
    void setLastFootprint(const Footprint &footprint)
    {
        if (m_isEnabled && !m_decisions.isEmpty())
            m_decisions.last().footprint = footprint;
    }

private:
    QList<Decision> m_decisions;
    Predicate m_stopAt;
    qsizetype m_replayed = 0;
    bool m_isEnabled = false;
    bool m_isCutShort = false;
};

} // namespace retrylab
