#pragma once

#include "checker/outcomeclass.h"
#include "run/backgroundtask.h"

#include <variant>

namespace retrylab {

/// The ways to try to break a design.
enum class Way {
    Attack, ///< Every kill point, then every order of two workers' steps, then the same with every kill.
    Orders, ///< Every order of the steps of some workers.
    Chance, ///< Kills by chance, many of them.
};

/// What a search is asked.
struct SearchQuestion
{
    Way way = Way::Attack;
    Experiment experiment = {}; ///< Orders: the race. Chance: with clients and the first seed.
    bool killsToo = false;      ///< Orders: as ScheduleOptions::kills.
    bool eachByItself = false;  ///< Orders: not ScheduleOptions::merge.
    int kills = 0;              ///< Chance.
    bool operator==(const SearchQuestion &) const = default;
};

using SearchReport = std::variant<AttackReport, ScheduleReport, ChaosReport>;

/// A search with real processes, for the window: what it was asked, and what is known of the answer. It runs in a thread of
/// its own, with its own workers and folder, and every call returns at once. The thread starts with the first search, the
/// workers with each, and they end with it.
class SearchSession : public QObject
{
    Q_OBJECT
public:
    explicit SearchSession(const QString &workerProgram, QObject *parent = nullptr);

    /// The answer to the question before it goes. last: after these an attack is over.
    void start(const SearchQuestion &question, AttackKind last = AttackKind::RaceAndKill);
    /// Ends the search, which answers with what it has found so far.
    void cancel();
    /// Ends it without an answer, and forgets what there was.
    void drop();

    /// How far a search has come: as the signals progressed() of the core say.
    struct Progress
    {
        int runs = 0;
        int open = 0;
        AttackKind kind = AttackKind::Kill;
    };

    /// None: nothing has been asked.
    const std::optional<SearchQuestion> &question() const { return m_question; }
    bool isRunning() const { return m_isRunning; }
    const Progress &progress() const { return m_progress; }
    /// Nothing before the end, but for kills by chance, which are counted as they come.
    const std::optional<SearchReport> &report() const { return m_report; }
    const QList<SearchOutcome> &endings() const { return m_outcomes; }
    AttackKind last() const { return m_last; }

Q_SIGNALS:
    /// Any of this. While it runs, not more often than one can see.
    void changed();
    /// After changed(): it has ended, and not because it was done.
    void failed(const retrylab::Error &error);

private:
    class Searcher;
    void take(const Weakness &weakness);
    void take(const SearchReport &report);
    void end(const std::optional<Error> &error);

    std::optional<SearchQuestion> m_question;
    AttackKind m_last = AttackKind::RaceAndKill;
    bool m_isRunning = false;
    Progress m_progress;
    std::optional<SearchReport> m_report;
    QList<SearchOutcome> m_outcomes;
    Searcher *m_searcher; ///< Owned by m_task.
    BackgroundTask m_task;
};

} // namespace retrylab
