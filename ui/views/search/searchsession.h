#pragma once

#include "session/backgroundtask.h"
#include "simulation/search/searchoutcome.h"

#include <variant>

namespace retrylab {

/// The search modes.
enum class Way {
    Attack, ///< Every kill point, then every interleaving of two workers, then both combined.
    Orders, ///< Every interleaving of several workers.
    Chance, ///< Many random kills.
};

/// The parameters of a search.
struct SearchQuestion
{
    Way way = Way::Attack;
    Experiment experiment = {}; ///< For interleavings, the race. For random kills, it includes the clients and the first seed.
    bool killsToo = false;      ///< For interleavings: ScheduleOptions::kills.
    bool eachByItself = false;  ///< For interleavings: the opposite of ScheduleOptions::merge.
    int kills = 0;              ///< The number of random kills.
    bool operator==(const SearchQuestion &) const = default;
};

using SearchReport = std::variant<AttackReport, ScheduleReport, ChaosReport>;

/// Runs a search with real processes for the window, and holds its parameters and the results so far. No call blocks. The thread
/// starts with the first search. Each search has its own workers and scratch folder.
class SearchSession : public QObject
{
    Q_OBJECT
public:
    explicit SearchSession(const QString &workerProgram, QObject *parent = nullptr);

    /// Discards the previous results. An attack stops after the phase `last`.
    void start(const SearchQuestion &question, AttackKind last = AttackKind::RaceAndKill);
    /// Stops the search, which reports what it has found so far.
    void cancel();
    /// Stops the search without a report, and clears all results.
    void drop();

    /// The values of the search's last progressed() signal.
    struct Progress
    {
        int runs = 0;
        int open = 0;
    };

    /// Empty before start() and after drop().
    const std::optional<SearchQuestion> &question() const { return m_question; }
    bool isRunning() const { return m_isRunning; }
    const Progress &progress() const { return m_progress; }
    /// Empty until the search ends, except that a random search reports its running totals.
    const std::optional<SearchReport> &report() const { return m_report; }
    const QList<SearchOutcome> &endings() const { return m_outcomes; }
    AttackKind last() const { return m_last; }
    /// While an attack runs: its current phase, and the finished phases with every counterexample found so far.
    AttackKind phase() const { return m_phase; }
    const AttackReport &attackSoFar() const { return m_attackSoFar; }

Q_SIGNALS:
    /// Emitted after any change. Progress updates are rate-limited.
    void changed();
    /// Follows changed() if the search ended with an error.
    void failed(const retrylab::Error &error);

private:
    class Searcher;
    void take(const Weakness &weakness);
    void take(const SearchReport &report);
    void startPhase(AttackKind phase, const AttackReport &soFar);
    void end(const std::optional<Error> &error);

    std::optional<SearchQuestion> m_question;
    AttackKind m_last = AttackKind::RaceAndKill;
    bool m_isRunning = false;
    Progress m_progress;
    AttackKind m_phase = AttackKind::Kill;
    AttackReport m_attackSoFar;
    std::optional<SearchReport> m_report;
    QList<SearchOutcome> m_outcomes;
    Searcher *m_searcher; ///< Owned by m_task.
    BackgroundTask m_task;
};

} // namespace retrylab
