#pragma once

#include "classroom/grading/grader.h"

#include <QList>
#include <QString>

// The texts of a grade, in the current language. They are plain text and contain no temporary paths.
namespace retrylab {

/// What the teacher must agree to where canConfine() is false.
QString unconfinedGradingText();

/// One line: the first failure or the reason why the program was not tested, and what the stages alone do not show.
QString gradeNote(const Grade &grade);

struct GradeSection
{
    QString heading;
    QString text;
};
/// The summary, each failed check, and the stages without a verdict.
QList<GradeSection> gradeDetails(const Grade &grade);

} // namespace retrylab
