#pragma once

#include "simulation/engine/enactment.h"
#include "simulation/engine/runexecutor.h"

#include <QHash>
#include <QMap>

namespace retrylab {

/// Which schedules to try.
struct ScheduleOptions
{
    /// Also with a kill of one worker, at each place where one can be killed; these come last.
    bool kills = false;
    /// Continue a state only once: schedules that have come to the same rows, the same open transactions and the same
    /// place in every step go on in the same way. What is counted and found stays the same; runs are saved.
    bool merge = true;
    /// With merge: where two do something that neither can tell from the other (Footprint), run one order of the two.
    /// What is counted and found stays the same here too.
    bool swap = true;
    bool duplicates = true; ///< Where there are message faults, these include duplication.
    bool usualFirst = false; ///< Those first that differ least from the usual one: where not all can be tried, the plainest are.
    bool tellsShortest = false; ///< Runs the shortest schedule of each class again, for ScheduleClass::story.
    /// The caller needs only runEnded(), so the report has no classes. That allows KillHistory::Ignored, which saves most of the
    /// runs after a kill. If a client turns out to retry without a kill, the search starts again with exact states.
    /// With kills, a run that reaches a known state also goes on to a choice that nobody has tried.
    bool onlyEnds = false;
    int maxRuns = 10'000; ///< Then it stops, and says so. Every built-in design needs fewer with two workers.
};

/// Schedules that end alike.
struct ScheduleClass
{
    Verdict verdict = Verdict::Nothing;
    bool busy = false;     ///< Some client was told BUSY on the way.
    bool deadlock = false; ///< At some place every worker waited for another's lock.
    double schedules = 0;  ///< How many; exact up to 2^53.
    QList<Counts> left;    ///< What the tables can hold at their ends, each once.
    Schedule shortest;     ///< Fewest choices; of these, the fewest changes from one worker to another.
    Enactment story = {};  ///< Of the shortest, if that was asked for.
};

/// What was found.
struct ScheduleReport
{
    QList<ScheduleClass> classes; ///< Worst first.
    double schedules = 0;
    int runs = 0;       ///< Really run, each with its own processes' steps on its own file.
    int states = 0;     ///< Different places where something could go next.
    bool complete = false; ///< False when cancelled, failed, or out of runs.
    bool outOfRuns = false; ///< There was more to try than ScheduleOptions::maxRuns.
    std::optional<Error> error;

    /// The shortest that ends badly; nullptr if none does.
    const ScheduleClass *breaking() const;
    /// If it is out of runs: what would need fewer, in the user's language; otherwise empty.
    QString advice() const;
};

/// The experiment that the search runs: clients that all send the same request, each to a worker of its own.
Experiment raceOf(const Experiment &base, int workers);
/// The same with messages that get lost, doubled and late: one client, which asks twice at most.
Experiment lossyOf(const Experiment &base);

/// Tries every schedule of an experiment with real processes, each on a new lab file. The order in which workers go is
/// forced, a blocked step is told by SQLite's busy handler, and the lab clock moves only when one rings: the same list comes
/// out every time. Same thread as its pool; needs an event loop.
class ScheduleSearch : public QObject
{
    Q_OBJECT
public:
    /// Files are made in folder, which must exist, and removed again. The pool must outlive the search.
    ScheduleSearch(const Experiment &experiment, const ScheduleOptions &options, QString folder, WorkerPool &pool,
                   int atATime, QObject *parent = nullptr);

    void start();
    /// finished() follows with what has been found so far.
    void cancel();

Q_SIGNALS:
    /// open: places known and not yet tried; more may be found.
    void progressed(int runs, int open);
    /// A run has reached its end. Every possible end is reported at least once. The receiver may call cancel().
    void runEnded(const retrylab::RunResult &run);
    /// Where kills are asked for: all that there is without one.
    void triedWithoutKills(const retrylab::ScheduleReport &report);
    void finished(const retrylab::ScheduleReport &report);

private:
    /// What a choice at a state leads to: another state, or the end of the run. Workers and clients are named by their
    /// places in the state (SymmetryPermutation).
    struct Edge
    {
        int state = -1; ///< -1: the end.
        SymmetryPermutation naming;  ///< Of the places there by those here.
        Verdict verdict = Verdict::Nothing;
        bool busy = false;
        Footprint footprint;
        Counts left; ///< At the end.
    };
    struct State
    {
        QList<Choice> choices; ///< To try.
        bool deadlock = false;
        QList<std::pair<Choice, Edge>> to; ///< Those that are known.

        const Edge *edge(const Choice &by) const;
    };
    /// A choice that could also have been made before the one that led here: both orders may lead to the same place.
    struct Detour
    {
        int before = -1; ///< The state where both could be chosen.
        Choice by;
        Choice other;    ///< As it is named there,
        int state = -1;  ///< and where the first led.
        Choice choice;
        Schedule path;   ///< To its end, if it must be run.
    };

    /// A choice that is still to be run.
    struct Branch
    {
        Schedule path; ///< Ends with the choice.
        int state = -1;
        Choice choice;
    };

    void startNext();
    std::optional<Choice> untriedChoice(const QByteArray &key) const;
    void takeWave();
    void restartWithExactStates();
    void take(const RunResult &run);
    int stateOf(const QByteArray &key, bool &isNew);
    void note(int from, const Choice &by, const Edge &edge);
    void branch(int index, const Decision &decision, const Decision *before, int from, const Schedule &path, bool killed);
    void takeDetours();
    void openMore();
    void tell(const ScheduleReport &report);
    void stop(const std::optional<Error> &error);
    ScheduleReport report() const;

    Experiment m_experiment;
    ScheduleOptions m_options;
    KillHistory m_killHistory;
    RunExecutor m_executor;
    QList<RunResult> m_wave; ///< Results are processed when all concurrent runs have ended, which keeps the search deterministic.
    QList<Branch> m_open;
    QList<Branch> m_kills; ///< Those that are kills, until there is nothing else to try.
    QList<Detour> m_detours; ///< Not taken yet: what they lead to may still come out by itself.
    bool m_isKilling = false; ///< All without a kill has been tried.
    QHash<QByteArray, int> m_stateOfKey;
    QList<State> m_states;
    SymmetryPermutation m_naming; ///< Of the first.
    int m_runs = 0;
    bool m_stopped = false;
    std::optional<Error> m_error;
};

} // namespace retrylab
