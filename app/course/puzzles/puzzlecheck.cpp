#include "course/puzzles/puzzlecheck.h"

#include "course/puzzles/puzzlerun.h"
#include "storage/labfile/scratchfolder.h"
#include "support/i18n/contexts.h"

#include <QEventLoop>
#include <QRandomGenerator>

#include <functional>
#include <limits>
#include <map>
#include <set>
#include <utility>

namespace retrylab {

namespace {

constexpr qsizetype kMaxPlayLength = 500; ///< A play can be endless: a relay that is killed always restarts.
constexpr quint32 kPlaySeed = 1;

using MoveChooser = std::function<std::optional<PuzzleMove>(const PuzzleState &)>;

/// Plays `opening`, then the moves of `choose` until it returns nothing.
PuzzleState playThrough(PuzzleRun &run, const QList<PuzzleMove> &opening, const MoveChooser &choose = {})
{
    PuzzleState last{Moment()};
    QEventLoop loop;
    QObject::connect(&run, &PuzzleRun::changed, &loop, [&](const PuzzleState &state) {
        const bool continues = choose && !state.isOver() && state.moves.size() < kMaxPlayLength;
        if (const auto move = continues ? choose(state) : std::nullopt)
            return run.play(*move);
        last = state;
        loop.quit();
    });
    run.restart(opening);
    loop.exec();
    return last;
}

/// Whether a state key holds everything that decides the puzzle. It omits the disk's state and past replies, and has the
/// times only of a single client's attempts.
bool canMergeStates(const Puzzle &puzzle)
{
    const Experiment &given = puzzle.given;
    const bool hasPlainAttempts = given.clients == 1 && !puzzle.task.means.contains(FaultKind::Clients) && !given.messages &&
                                  given.design.relay.isEmpty();
    return puzzle.countsEffects() && !puzzle.task.resends && !given.fault.cutsPower() && given.design.leaseSeconds == 0 &&
           (hasPlainAttempts || !puzzle.dependsOnAge());
}

/// Tries the plays with fewer than `limit` decisions, in order of their number of decisions (Dijkstra's algorithm).
class ShortestPlaySearch
{
public:
    ShortestPlaySearch(const Puzzle &puzzle, const QString &folder, WorkerPool &pool, int limit)
        : m_run(puzzle, folder, pool), m_limitedKinds(puzzle.task.limits.keys()), m_limit(limit)
    {
        if (canMergeStates(puzzle))
            m_run.keepStateKeys();
    }

    void run(int maxRuns, PuzzleReport &report)
    {
        for (int runs = 0; !m_openings.empty(); ++runs) {
            report.lowerBound = int(m_openings.begin()->first);
            if (runs == maxRuns)
                return;
            m_previous.reset();
            const QList<PuzzleMove> opening = m_openings.extract(m_openings.begin()).mapped();
            const PuzzleState end = playThrough(m_run, opening, [this](const PuzzleState &state) { return visit(state); });
            if (end.error) {
                report.problems << end.error->text();
                return;
            }
            if (end.isWon) {
                report.shortest = end;
                return;
            }
            expandPrevious(end);
        }
        report.lowerBound = m_limit;
    }

private:
    /// Follows the default moves until it reaches a known state. A state's key is available only after the next move.
    std::optional<PuzzleMove> visit(const PuzzleState &state)
    {
        if (!expandPrevious(state))
            return std::nullopt;
        if (state.defaultMove())
            m_previous = state;
        else
            expand(state);
        return state.defaultMove();
    }

    /// Returns false if the state before the last move has been expanded already.
    bool expandPrevious(const PuzzleState &state)
    {
        const auto previous = std::exchange(m_previous, std::nullopt);
        if (!previous)
            return true;
        QList<qsizetype> used;
        for (const FaultKind kind : std::as_const(m_limitedKinds))
            used << previous->decisions.count(kind);
        if (!state.keyBeforeLastMove.isEmpty() && !m_expanded.emplace(state.keyBeforeLastMove, used).second)
            return false;
        expand(*previous);
        return true;
    }

    void expand(const PuzzleState &state)
    {
        for (const PuzzleOffer &offer : state.offers) {
            const qsizetype decisions = state.decisions.size() + (offer.decision ? 1 : 0);
            if (offer.move != state.defaultMove() && decisions < m_limit)
                m_openings.emplace(decisions, state.moves + QList{offer.move});
        }
    }

    PuzzleRun m_run;
    QList<FaultKind> m_limitedKinds;
    int m_limit;
    std::multimap<qsizetype, QList<PuzzleMove>> m_openings{{0, {}}}; ///< By their number of decisions.
    std::set<std::pair<QByteArray, QList<qsizetype>>> m_expanded;    ///< State keys, with the use of each limited fault.
    std::optional<PuzzleState> m_previous;                           ///< Visited, but not expanded yet.
};

QString problemOfSolution(const Question &question, const PuzzleState &end)
{
    const QList<PuzzleMove> &play = question.task.play;
    if (end.moves != play) {
        return LessonText::tr("the solution to task “%1” contains a move that is not allowed; the moves played were: %2")
            .arg(question.id, puzzleMovesText(end.moves));
    }
    if (!end.isWon)
        return LessonText::tr("the solution to task “%1” does not reach the goal: %2").arg(question.id, puzzleMovesText(play));
    if (end.decisions.size() != question.task.fewest) {
        return LessonText::tr("the solution to task “%1” has the wrong number of actions: expected %2, got %3")
            .arg(question.id)
            .arg(question.task.fewest)
            .arg(end.decisions.size());
    }
    return {};
}

} // namespace

PuzzleReport checkPuzzle(const Lesson &lesson, const Question &question, WorkerPool &pool, const PuzzleCheckOptions &options)
{
    const ScratchFolder folder;
    if (!folder.isValid())
        return {{folder.error().text()}};
    const Puzzle puzzle = Puzzle::of(lesson, question);
    PuzzleRun run(puzzle, folder.path(), pool);
    const PuzzleState byDefault = playThrough(run, {}, &PuzzleState::defaultMove);
    if (byDefault.error)
        return {{byDefault.error->text()}};
    if (byDefault.isWon)
        return {{LessonText::tr("task “%1” is already solved at the start").arg(question.id)}};

    const Task &task = question.task;
    const bool hasSolution = !task.play.isEmpty();
    if (const QString problem = hasSolution ? problemOfSolution(question, playThrough(run, task.play)) : QString();
        !problem.isEmpty())
        return {{problem}};

    PuzzleReport report;
    QRandomGenerator random(kPlaySeed);
    const auto anyMove = [&random](const PuzzleState &state) {
        return state.offers[random.bounded(int(state.offers.size()))].move;
    };
    for (int i = 0; i < options.randomPlays; ++i)
        report.randomWins += playThrough(run, {}, anyMove).isWon ? 1 : 0;

    const int limit = hasSolution ? task.fewest : std::numeric_limits<int>::max();
    const int maxRuns = canMergeStates(puzzle) ? options.maxSearchRuns : options.maxSearchRuns / 10;
    ShortestPlaySearch(puzzle, folder.path(), pool, limit).run(maxRuns, report);
    // A search that stopped at its run limit does not refute a solution run, which problemsFound() verifies.
    const bool isSolvable = hasSolution || report.shortest || (!task.solution.id.isEmpty() && report.lowerBound < limit);
    if (hasSolution && report.shortest) {
        report.problems
            << LessonText::tr("task “%1” can be solved with fewer actions: %2").arg(question.id).arg(report.lowerBound);
    } else if (!isSolvable && report.problems.isEmpty()) {
        report.problems << LessonText::tr("no solution found for task “%1”; add one in the field “play”").arg(question.id);
    }
    return report;
}

} // namespace retrylab
