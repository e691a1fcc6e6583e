#pragma once

#include "classroom/gradebook/gradebook.h"
#include "classroom/grading/submission.h"

namespace retrylab {

/// What the download has for one student of a gradebook.
struct StudentMatch
{
    QList<qsizetype> submissions = {}; ///< Their indexes.
    bool isAmbiguous = false;          ///< Several submissions fit, or the submission may be another group's.
    bool isByGroup = false;
    /// The download has this name with the student's ID. If it is still a match, the name is probably that of a Canvas group.
    QString otherName = {};
};

/// One for each of the book's students. An ID from another platform is never a match, even if the numbers are equal.
QList<StudentMatch> matchStudents(const Gradebook &book, const QList<Submission> &submissions);

/// Fails if no student matches, which suggests the wrong file.
Result<> checkGradebookMatches(const Gradebook &book, const QList<Submission> &submissions);

} // namespace retrylab
