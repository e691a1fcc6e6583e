#pragma once

#include "classroom/gradebook/gradebook.h"
#include "classroom/grading/graderecord.h"

namespace retrylab {

/// A copy of a gradebook with scores, and the names of the students whose cells need attention.
struct FilledGradebook
{
    QByteArray file;
    int filled = 0;
    QStringList toReview = {};
    QStringList notGraded = {};   ///< Grading failed, or has not reached them.
    QStringList withoutRow = {};  ///< They are in the download, but their ID is not in the gradebook.
    QStringList withoutWork = {}; ///< They are in the gradebook, but their ID is not in the download.
    QStringList ambiguous = {};   ///< Several submissions have their ID.
    QStringList exempt = {};      ///< Their cell has text, such as Canvas's EX or N/A.
    QStringList overwritten = {}; ///< Their cell had another score.
};

/// Fails if no student of the download is in the gradebook, which suggests the wrong file.
Result<> checkGradebookMatches(const Gradebook &book, const QList<Submission> &submissions);

/// Matches students by their platform's ID, and scales each publishable score to the column's maximum.
/// `records` may lack some of the submissions.
FilledGradebook fillGradebook(const Gradebook &book, const Gradebook::Column &column, const QList<Submission> &submissions,
                              const QList<GradeRecord> &records);

/// Fails if writing `target` would replace the platform's own file.
Result<> checkGradebookTarget(const QString &source, const QString &target);

/// What was written to `path`, and who was left out. One statement per line.
QStringList gradebookReport(const FilledGradebook &result, const Gradebook::Column &column, const QString &path);

} // namespace retrylab
