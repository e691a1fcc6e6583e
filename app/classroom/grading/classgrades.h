#pragma once

#include "classroom/grading/gradestore.h"
#include "classroom/results/nameencoding.h"

#include <stop_token>

namespace retrylab {

/// The submissions of a class for one assignment, with the grades and edits that are stored for them.
struct ClassGrades
{
    struct Row
    {
        Submission submission;
        std::optional<GradeRecord> result = {}; ///< Without the review.
        Review review = {};
        QString key = {}; ///< See GradeStore::keyOf().

        /// The result with the review.
        std::optional<GradeRecord> record() const;
    };

    const Assignment *assignment = &handlerAssignment();
    QList<Row> rows = {};
    GradingSettings settings = {};     ///< All results were made with these.
    std::optional<Error> problem = {}; ///< The download cannot be read, or grading cannot start.

    QDateTime downloadTime = {}; ///< When the download was last modified. Invalid for a folder, which also gets other files.
    NameEncoding nameEncoding = NameEncoding::Cp437;

    /// Takes over the reviews of unchanged submissions, and their results if these lack them. The store may not have them all.
    void carryOver(const ClassGrades &earlier);
    QList<Submission> submissions() const;
    /// Of the rows that have a result.
    QList<GradeRecord> records() const;
    /// How many results an earlier version of the checker made. Testing them again may change their scores.
    qsizetype outdatedResults() const;
    QList<qsizetype> allRows() const;
    /// The rows that lack a result for these settings, or have an error. If there are none, all rows.
    QList<qsizetype> rowsToGrade(const GradingSettings &wanted) const;
};

/// The settings of the class's latest stored result, or the defaults for a new class. The window and the terminal both start
/// from these, so that they give the same scores. Blocks.
GradingSettings settingsOfClass(const QList<Submission> &submissions, const Assignment &assignment);

/// Only the results that were made with settingsOfClass() count. Runs nothing. Blocks.
ClassGrades readClassGrades(const QString &download, const Assignment &assignment, NameEncoding encoding,
                            const std::stop_token &stop = {});

/// Fails if the file has been replaced since ClassGrades::downloadTime. Blocks.
Result<> checkDownloadUnchanged(const QString &download, const QDateTime &time);

/// The assignment that most of the students' files seem to be for.
const Assignment &likelyAssignmentOf(const QList<Submission> &submissions);

} // namespace retrylab
