#include "classroom/grading/graderecord.h"

#include "classroom/grading/gradestatus.h"
#include "classroom/grading/mainfile.h"
#include "classroom/grading/rulecredit.h"
#include "classroom/grading/safenames.h"
#include "handlers/report/failurereport.h"
#include "handlers/report/programtext.h"
#include "support/i18n/contexts.h"

#include <QDir>

#include <algorithm>
#include <numeric>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

QList<int> failureLinesOf(const Grade &grade)
{
    QList<std::optional<SourceLine>> places;
    if (const auto &trouble = grade.report.trouble)
        places << exceptionLine(trouble->end.errorOutput);
    for (const CheckResult &result : grade.report.checks) {
        if (!result.failures.isEmpty())
            places << FailureReport::of(result.failures.constFirst()).lineAtFault;
    }
    QList<int> lines;
    const QString mainFile = u'/' + safeRelativePath(runnablePath(grade.mainFile, true));
    for (const auto &place : std::as_const(places)) {
        if (place && QString(u'/' + QDir::fromNativeSeparators(place->file)).endsWith(mainFile) && !lines.contains(place->line))
            lines << place->line;
    }
    return lines;
}

QList<int> warningCountsOf(const ProgramReport &report)
{
    const Assignment &assignment = *report.assignment;
    const bool hasRules = !assignment.rules.isEmpty();
    QList<int> counts(hasRules ? assignment.rules.size() : assignment.stageList.size());
    for (const CheckResult &result : report.checks) {
        const qsizetype row = hasRules ? assignment.ruleOf(result.check)
                                       : assignment.stages().indexOf(assignment.stageOf(result.check));
        counts[row] += int(result.warnings.size());
    }
    return counts;
}

} // namespace

void GradeRecord::setReview(const Review &review)
{
    edit = review.edit;
    hasOutdatedEdit = !review.outdatedEdit.isEmpty();
    hasConflictingEdit = !review.conflicts.isEmpty();
    hasDamagedEdit = review.damage.has_value();
}

int GradeRecord::warningsIn(ProgramStage stage) const
{
    if (statusOf(stage) != CheckResult::Status::Passed)
        return 0;
    return rules.isEmpty() ? warningCounts.value(assignment->stages().indexOf(stage))
                           : std::accumulate(warningCounts.begin(), warningCounts.end(), 0);
}

double GradeRecord::testScore() const
{
    return givesPartialCredit ? creditedRules(*assignment, rules) / double(assignment->rules.size())
                              : double(stages.count(CheckResult::Status::Passed));
}

Grade::Status GradeRecord::status() const
{
    if (isReviewed())
        return Grade::Status::Graded;
    return testStatus == Grade::Status::Graded && (hasConflictingEdit || hasDamagedEdit) ? Grade::Status::Review : testStatus;
}

CheckResult::Status GradeRecord::statusOf(ProgramStage stage) const
{
    return stages.value(assignment->stages().indexOf(stage), CheckResult::Status::NotRun);
}

GradeRecord emptyRecord(const Submission &submission, const Assignment &assignment)
{
    return {.student = submission.student,
            .id = submission.id,
            .moodleFolder = submission.moodleFolder,
            .platform = submission.platform,
            .assignment = &assignment};
}

GradeRecord recordOf(const Submission &submission, const Grade &grade, bool isStrict)
{
    GradeRecord record = emptyRecord(submission, *grade.report.assignment);
    record.testStatus = grade.status;
    for (const ProgramStage stage : record.assignment->stages())
        record.stages << stageStatus(grade.report, stage);
    record.rules = ruleStatuses(grade.report);
    record.warningCounts = warningCountsOf(grade.report);
    record.givesPartialCredit = grade.givesPartialCredit;
    record.isStrict = isStrict;
    record.isAtRisk = isAtRisk(grade.report);
    record.isRiskUndecided = grade.report.resultOf(ProgramCheck::PowerCut).isUndoUndecided;
    record.note = gradeNote(grade);
    record.sections = gradeDetails(grade);
    record.mainFile = grade.mainFile;
    record.code = grade.code;
    record.failureLines = failureLinesOf(grade);
    return record;
}

bool testsDurability(const Assignment &assignment)
{
    return assignment.stages().contains(ProgramStage::PowerCut);
}

QString noteText(const GradeRecord &record)
{
    const QString aboutReview = record.hasConflictingEdit ? ProgramText::tr("Conflicting reviews were saved.")
                                : record.hasDamagedEdit   ? ProgramText::tr("Your review cannot be read.")
                                : record.hasOutdatedEdit && record.edit.isEmpty()
                                    ? ProgramText::tr("The submission has changed since your review.")
                                    : QString();
    return aboutReview.isEmpty() ? record.note : QString(aboutReview + u' ' + record.note).trimmed();
}

QString rulesMetText(qsizetype met, qsizetype all)
{
    return ProgramText::tr("%1 of %2 rules").arg(met).arg(all);
}

QString stageResultText(const GradeRecord &record, ProgramStage stage)
{
    if (record.givesPartialCredit && record.statusOf(stage) == CheckResult::Status::Failed)
        return rulesMetText(record.rules.count(CheckResult::Status::Passed), record.rules.size());
    return record.isAtRiskIn(stage)       ? ProgramText::tr("△ at risk")
           : record.warningsIn(stage) > 0 ? QStringLiteral("△ ") + passedText(0) // The column is narrow.
                                          : checkStatusText(record.statusOf(stage));
}

QString gradeStatusId(Grade::Status status)
{
    return status == Grade::Status::Graded ? u"graded"_s : status == Grade::Status::Review ? u"review"_s : u"error"_s;
}

QString gradeStatusText(const GradeRecord &record)
{
    return record.isReviewed()                        ? ProgramText::tr("reviewed")
           : record.status() == Grade::Status::Graded ? ProgramText::tr("graded")
           : record.status() == Grade::Status::Review ? ProgramText::tr("review")
                                                      : ProgramText::tr("error");
}

QString testScoreText(const GradeRecord &record)
{
    if (!record.givesPartialCredit)
        return ProgramText::tr("Stages passed: %1 of %2").arg(record.testScore()).arg(record.maxScore());
    const qsizetype met = record.rules.count(CheckResult::Status::Passed);
    return (met > 0 && record.testScore() == 0
                ? ProgramText::tr("Rules met: %1 of %2, none of which earns credit by itself. Score: %3 of 1")
                : ProgramText::tr("Rules met: %1 of %2. Score: %3 of 1"))
        .arg(met)
        .arg(record.rules.size())
        .arg(record.testScore());
}

QString scoreText(const GradeRecord &record)
{
    if (record.isReviewed())
        return ProgramText::tr("Score: %1 of %2, set by the teacher").arg(record.score()).arg(record.maxScore());
    QString score = testScoreText(record);
    if (record.isAtRisk)
        score = ProgramText::tr("%1, but Power cut is at risk: it fails the strict rule, which the course uses").arg(score);
    return record.testStatus == Grade::Status::Error ? ProgramText::tr("Not graded")
           : record.status() == Grade::Status::Review
               ? ProgramText::tr("%1 (provisional: the teacher sets the final score)").arg(score)
               : score;
}

QString gradingTotalsText(const QList<GradeRecord> &records, qsizetype students)
{
    const auto count = [&records](Grade::Status status) { return std::ranges::count(records, status, &GradeRecord::status); };
    QStringList parts{ProgramText::tr("Graded: %1 of %2").arg(count(Grade::Status::Graded)).arg(students)};
    if (count(Grade::Status::Review) > 0)
        parts << ProgramText::tr("to review: %1").arg(count(Grade::Status::Review));
    if (const auto atRisk = std::ranges::count_if(records, &GradeRecord::isAtRisk); atRisk > 0)
        parts << ProgramText::tr("at risk: %1").arg(atRisk);
    if (count(Grade::Status::Error) > 0)
        parts << ProgramText::tr("errors on this computer: %1").arg(count(Grade::Status::Error));
    if (records.size() < students)
        parts << ProgramText::tr("remaining: %1").arg(students - records.size());
    return parts.join(u", "_s);
}

} // namespace retrylab
