#pragma once

#include "lessons/finding.h"
#include "lessons/progress.h"

namespace retrylab {

/// How a task is answered and judged. The answer to Break is the acts, as faultKindIds(), and what was found is their number; the
/// answer to Mend is the steps, with commas between them, and what was found is repairResultId().

/// What the learner is given: nothing was done to it yet.
Experiment givenFor(const Lesson &lesson, const Question &question);

/// Break: whether a run has ended as it should. Of a number, more is enough too.
bool isReached(const Condition &wanted, const Moment &end);
/// Break: why this run does not solve it, in the present language; empty: it does.
QString whyNotBroken(const Lesson &lesson, const Question &question, const Recording &run, const Moment &end);
/// Break: the record of a run that solves it.
AnswerRecord recordOfBreak(const Lesson &lesson, const Question &question, const Recording &run);

/// Mend: the attack on a server with these steps. Nothing if it cannot run, or takes too many moves.
std::optional<LessonRun> repairedRun(const LessonRun &given, const Question &question, const QList<Step> &steps);
QString stepsText(const QList<Step> &steps);
QList<Step> stepsFromText(const QString &text);

/// So many acts or moves it took; nothing if it does not solve the task.
std::optional<int> effortOf(const Lesson &lesson, const Question &question, const AnswerRecord &record);
/// Solved where it was not, or by less.
bool isBetter(const Lesson &lesson, const Question &question, const AnswerRecord &now, const AnswerRecord &before);
/// "Acts: 2 (fewest known: 1)"
QString effortText(const Question &question, int effort);

} // namespace retrylab
