#pragma once

#include "course/lessons/answerrecord.h"
#include "course/lessons/finding.h"

namespace retrylab {

/// Grading of tasks. A break task's AnswerRecord holds the injected faults (faultKindIds()) in `answer` and their count in
/// `found`. A repair task's holds repairAnswer() in `answer` and repairResultId() in `found`.

/// The experiment that the learner starts from.
Experiment givenFor(const Lesson &lesson, const Question &question);

/// Break: whether the final state meets the goal. For a numeric goal, a larger value also counts.
bool isReached(const Condition &wanted, const Moment &end);

/// Repair: the ID of originalRun(). That of repairedRun() is the question's.
QString originalRunId(const QString &questionId);
/// Repair: the run that finds the failure of the unchanged design.
LessonRun originalRun(const LessonRun &given, const Question &question);
/// Repair: the run that attacks a design with these steps, and with this lease unless it is 0. Nothing if the design is invalid
/// or unchanged.
std::optional<LessonRun> repairedRun(const LessonRun &given, const Question &question, const QList<Step> &steps,
                                     int leaseSeconds = 0);
/// Repair: `repaired` under the fault that broke the original design in `failure`. That is a race of two workers, or a kill
/// after the last step that the original's worker completed and the repaired design still has.
Experiment underSameFault(Experiment repaired, const Experiment &failure);
QString stepsText(const QList<Step> &steps);
QList<Step> stepsFromText(const QString &text);

/// The number of faults (break) or the edit distance from the given design (repair); nothing if the task is not solved.
std::optional<int> effortOf(const Lesson &lesson, const Question &question, const AnswerRecord &record);
/// Whether `before` is not a solution, or `now` is a better one: first by its use of the lock, then by its effort.
bool isBetter(const Lesson &lesson, const Question &question, const AnswerRecord &now, const AnswerRecord &before);
/// "Moves: 2 (best known: 1)"
QString effortText(const Question &question, int effort);
/// "easy", "medium" or "hard", for a best known solution of one, two or more decisions or moves. Empty if there is none.
QString difficultyText(const Question &question);
/// Whether this many decisions or moves match the best known solution.
bool matchesBestKnown(const Question &question, int effort);
/// The bonus for a solution that matches the best known one and has no LockMisuse.
bool earnsStar(const Lesson &lesson, const Question &question, const AnswerRecord &record);

} // namespace retrylab
