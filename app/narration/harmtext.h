#pragma once

#include "model/history/assessment.h"

#include <QStringList>

// Lists of harms, in the current language.
namespace retrylab {

/// How many acknowledged requests have no effect left, because another program deleted their rows.
int deletedByOtherProgram(const Assessment &run);
/// How many requests had each outcome other than "done once", the worst first: "1 lost", "10 duplicated". A request with two
/// harms is counted for both. Empty if the file is corrupt.
QStringList outcomeCounts(const Assessment &run);
/// "2 jobs, 2 charges".
QString repeatedEffectsText(const Evidence &evidence);
/// For a request with several harms: "email duplicated, charge lost".
QString harmedEffectsText(const RequestAssessment &request);

} // namespace retrylab
