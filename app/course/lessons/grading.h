#pragma once

#include "course/lessons/finding.h"

namespace retrylab {

/// An answer is text, the same in every language: the value of a fact; the name of a kill point; the names of runs with
/// commas between them; or what the learner wrote.

/// The run that tells whether a kill point is right, under the question's name; the others are graded by the lesson's.
std::optional<LessonRun> runForAnswer(const Lesson &lesson, const Question &question, const QString &answer);

/// One run for each kill point that the question offers. Empty for other kinds of question.
QList<LessonRun> killPointRuns(const Lesson &lesson, const Question &question);
QString killPointRunId(const Question &question, const QString &killPoint);
/// The IDs of the correct answers, as far as `findings` has the results of killPointRuns().
QStringList correctKillPoints(const Lesson &lesson, const Question &question, const Findings &findings);

/// What the runs showed, in the form of an answer; for a kill point, what came of it. Nothing while they have not shown it.
std::optional<QString> foundFor(const Question &question, const Findings &findings);
bool isRight(const Question &question, const QString &answer, const QString &found);

/// Whether this wrong answer is that mistake. found: as of foundFor().
bool isMistake(const Question &question, const Mistake &mistake, const QString &answer, const QString &found);
/// The mistake that it tells of, if it is a known one and these runs contradict it as its text says.
const Mistake *mistakeIn(const Question &question, const QString &answer, const Findings &findings);

/// An answer, and what was found, for people.
QString answerText(const Lesson &lesson, const Question &question, const QString &answer);
QString foundText(const Lesson &lesson, const Question &question, const QString &found);

/// Why it came out so, from what happened.
Why explainFor(const Lesson &lesson, const Question &question, const Findings &findings);

/// The first claim of the lesson's prose that these runs do not bear out.
std::optional<Condition> brokenClaim(const Lesson &lesson, const Findings &findings);

/// Fills a placeholder of the prose; "…" before the run.
QString fillPlaceholder(const QString &name, const Findings &findings);

} // namespace retrylab
