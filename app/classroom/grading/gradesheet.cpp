#include "classroom/grading/gradesheet.h"

#include "classroom/grading/gradestatus.h"
#include "classroom/grading/gradetext.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/programtext.h"
#include "support/i18n/contexts.h"

namespace retrylab {

using namespace Qt::StringLiterals;

Sheet gradeSheet(const QList<Grade> &grades, bool showsNotes, const Assignment &assignment)
{
    Sheet sheet;
    sheet.name = u"grades"_s;
    sheet.columns.append({u"student"_s, ProgramText::tr("Student")});
    for (const ProgramStage stage : assignment.stages()) {
        sheet.columns.append({programStageId(stage), {}, Sheet::For::Machines});
        sheet.columns.append({{}, programStageTitle(stage), Sheet::For::People});
    }
    sheet.columns.append({u"score"_s, ProgramText::tr("Score")});
    sheet.columns.append({{}, ProgramText::tr("Status"), Sheet::For::People});
    sheet.columns.append({u"note"_s, ProgramText::tr("Note")});
    sheet.columns.append({u"status"_s, {}, Sheet::For::Machines});
    sheet.columns.append({u"student_id"_s, {}, Sheet::For::Machines});
    sheet.columns.append({u"at_risk"_s, {}, Sheet::For::Machines});
    for (const Grade &grade : grades) {
        QVariantList row{grade.student};
        for (const ProgramStage stage : assignment.stages()) {
            const CheckResult::Status status = stageStatus(grade.report, stage);
            row << checkStatusId(status) << stageResultText(grade.report, stage);
        }
        const bool hasPassedCut = assignment.stages().contains(ProgramStage::PowerCut) &&
                                  stageStatus(grade.report, ProgramStage::PowerCut) == CheckResult::Status::Passed;
        sheet.rows.append(row << stagesPassed(grade.report) << gradeStatusText(grade.status)
                              << (showsNotes ? gradeNote(grade) : QString()) << gradeStatusId(grade.status) << grade.id
                              << (hasPassedCut ? QVariant(passesWithRisk(grade.report, ProgramStage::PowerCut)) : QVariant()));
    }
    return sheet;
}

} // namespace retrylab
