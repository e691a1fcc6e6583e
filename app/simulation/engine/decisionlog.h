#pragma once

#include "simulation/engine/footprint.h"
#include "simulation/engine/symmetrypermutation.h"

#include <functional>

namespace retrylab {

/// What a state key keeps about earlier kills.
enum class KillHistory {
    Kept,
    /// Dead processes and the numbers of attempts are left out, so a run that has recovered from a kill can equal one without.
    /// Equal keys then have the same futures only if nothing else makes a client retry or a lock time out.
    Ignored,
};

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
    void enable(qsizetype replayed, Predicate stopAt, KillHistory killHistory)
    {
        m_isEnabled = true;
        m_replayed = replayed;
        m_killHistory = killHistory;
        m_stopAt = std::move(stopAt);
    }
    /// Keeps the decisions so far. The rest of the run has no alternatives to search.
    void close() { m_isEnabled = false; }
    bool isEnabled() const { return m_isEnabled; }
    KillHistory killHistory() const { return m_killHistory; }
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
    KillHistory m_killHistory = KillHistory::Kept;
    bool m_isEnabled = false;
    bool m_isCutShort = false;
};

} // namespace retrylab
