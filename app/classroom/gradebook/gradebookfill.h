#pragma once

#include "classroom/gradebook/gradebook.h"
#include "classroom/grading/graderecord.h"

namespace retrylab {

/// A copy of a gradebook with only the rows that get a new score, and the names of the students who need attention. Both
/// importers leave an absent student alone, whereas an old or empty cell would replace a grade entered since the download.
struct FilledGradebook
{
    QByteArray file;
    int filled = 0;
    int filledByGroup = 0;
    int alreadyEntered = 0; ///< The sheet has their score.
    bool hasZero = false;
    QStringList toReview = {};
    QStringList notGraded = {};   ///< Grading failed, or has not reached them.
    QStringList withoutRow = {};  ///< They are in the download, but match nobody in the gradebook.
    QStringList withoutWork = {}; ///< They are in the gradebook, but match nothing in the download.
    QStringList misnamed = {};    ///< The download has their number with another name.
    QStringList onlyMember = {};  ///< Canvas's download has their ID with another name, probably their group's.
    QStringList ambiguous = {};   ///< See StudentMatch.
    QStringList exempt = {};      ///< Their cell has text, such as Canvas's EX or N/A.
    QStringList locked = {};      ///< Moodle would not import their score.
    QStringList overwritten = {}; ///< Their cell had another score.
};

/// Scales each publishable score to the column's maximum. `records` may lack some of the submissions.
FilledGradebook fillGradebook(const Gradebook &book, const Gradebook::Column &column, const QList<Submission> &submissions,
                              const QList<GradeRecord> &records);

/// Fails if writing `target` would replace the platform's own file.
Result<> checkGradebookTarget(const QString &source, const QString &target);

/// What was written to `path`, and who was left out. One statement per line.
QStringList gradebookReport(const FilledGradebook &result, const Gradebook &book, const Gradebook::Column &column,
                            const QString &path);

} // namespace retrylab
