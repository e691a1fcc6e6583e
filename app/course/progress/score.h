#pragma once

#include "course/progress/handin.h"

namespace retrylab {

/// A learner's totals.
/// A prediction counts once a run has graded it, even if it was left blank. A task counts once it is solved.
/// Written answers, drafts and practice after starting over do not count.
struct Score
{
    int predictions = 0;
    int rightPredictions = 0;
    int solvedTasks = 0;

    int right() const { return rightPredictions + solvedTasks; }
    int answered() const { return predictions + solvedTasks; }
    /// Describes a coreScore(), in the current language.
    QString text() const;
    bool operator==(const Score &) const = default;
};

/// Counts every lesson in `progress`. `lessons` only distinguishes tasks from predictions, so right() and answered()
/// are the same on a computer that lacks some of them.
Score totalScore(const QList<Lesson> &lessons, const Progress &progress);
/// The IDs of the lessons that are optional practice for this learner. An update changes no total: a lesson that has joined the
/// core path stays optional in an older hand-in, and one that has left it still counts if it was answered before its successor.
QStringList optionalLessonsOf(const HandIn &handIn);
/// Leaves out the optional practice, so that trying it never lowers what the learner sees.
Score coreScore(const QList<Lesson> &lessons, const HandIn &handIn);

/// "Coding stages passed: 3 of 9"
QString passedStagesText(const Progress &progress);

} // namespace retrylab
