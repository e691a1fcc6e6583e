#include "course/puzzles/puzzlestatus.h"

#include "course/lessons/grading.h"
#include "course/lessons/tasks.h"
#include "narration/headlineparts.h"
#include "support/base/errorhistory.h"
#include "support/i18n/contexts.h"
#include "trace/runtracebuilder.h"

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

QString lastMoveText(const PuzzleState &state, const Recording &recording)
{
    if (state.moves.isEmpty())
        return LessonText::tr(
            "Any solution passes. Injecting a fault or interrupting a worker counts as a decision. Other moves are free.");
    QStringList rows;
    for (const TraceRow &row : rowsSince(recording, recording.events.size() - state.lastEvents.size()))
        rows << row.text(0);
    return rows.isEmpty() ? QString() : LessonText::tr("Last move: %1.").arg(rows.join(u" · "));
}

/// The most decisions that earn the star. Nothing if the puzzle has no star.
std::optional<int> decisionsForStar(const Question &question)
{
    const int fewest = question.task.fewest;
    return fewest > 0 ? std::optional(fewest) : std::nullopt;
}

QString decisionsText(const Question &question, const PuzzleState &state)
{
    const QString count = LessonText::tr("Decisions: %1").arg(state.decisions.size());
    const auto most = decisionsForStar(question);
    return most ? count + u' ' + LessonText::tr("(★ for at most %1)").arg(*most) : count;
}

Headline headlineOfWin(const Question &question, const PuzzleState &state, bool followsSolution)
{
    QString result = headlineOf(state.moment).whole();
    if (followsSolution)
        return {Headline::Kind::Verdict, LessonText::tr("That was one solution. Restart to solve it yourself."), result};
    const QString text = matchesBestKnown(question, int(state.decisions.size()))
                             ? u"★ "_s + LessonText::tr("Solved with the fewest decisions!")
                             : LessonText::tr("Solved!");
    if (const auto most = decisionsForStar(question); most && state.decisions.size() > *most)
        result = joinedSentences(
            {result, LessonText::tr("For the star, restart and reach the goal with fewer decisions: %1 instead of %2.")
                         .arg(*most)
                         .arg(state.decisions.size())});
    return {Headline::Kind::Verdict, text, result, Judgement{Verdict::Once}}; // The tick is for the player, not for the server.
}

} // namespace

Headline puzzleHeadline(const Question &question, const PuzzleState &state, const Recording &recording, bool followsSolution)
{
    if (state.error)
        return {Headline::Kind::Verdict, LessonText::tr("An error stopped the run."), recordError(*state.error)};
    if (recording.events.isEmpty())
        return {Headline::Kind::Ask, LessonText::tr("Starting the workers…"), {}};
    if (state.isWon)
        return headlineOfWin(question, state, followsSolution);
    Headline headline = headlineOf(state.moment);
    if (state.isOver())
        return {Headline::Kind::Verdict, LessonText::tr("The run ended without reaching the goal."), headline.whole()};
    QStringList sentences{headline.detail, lastMoveText(state, recording)};
    if (state.wasLastMoveDecision)
        sentences << LessonText::tr("That counted as a decision.");
    if (factKind(question.wanted.fact.fact) == FactKind::Number && isReached(question.wanted, state.moment))
        sentences << LessonText::tr("Now play the run to its end.");
    headline.detail = joinedSentences(sentences);
    return headline;
}

QStringList puzzleProgress(const Question &question, const PuzzleState &state)
{
    const FactName &fact = question.wanted.fact;
    const QString effort = decisionsText(question, state);
    if (factKind(fact.fact) != FactKind::Number && (!state.isOver() || state.moves.isEmpty()))
        return {LessonText::tr("The result is judged when the run has ended"), effort};
    return {LessonText::tr("%1: %2 (goal: %3)")
                .arg(factText(fact), valueText(fact, state.moment), valueText(fact, question.wanted.value, nullptr)),
            effort};
}

} // namespace retrylab
