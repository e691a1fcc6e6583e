#pragma once

#include "classroom/grading/grader.h"

#include <QList>
#include <QString>

// The texts of a grade, in the current language. They are plain text and contain no temporary paths.
namespace retrylab {

/// To be shown before any student's code runs.
QString gradingWarning();

/// One line: the first failure or the reason why the program was not tested, and what the stages alone do not show.
QString gradeNote(const Grade &grade);

/// For example "Stages passed: 3 of 5".
QString scoreText(const Grade &grade);

struct GradeSection
{
    QString heading;
    QString text;
};
/// The summary, then each failed check, then the checks that were not run.
QList<GradeSection> gradeDetails(const Grade &grade);

} // namespace retrylab
