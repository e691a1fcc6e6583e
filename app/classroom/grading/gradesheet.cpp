#include "classroom/grading/gradesheet.h"

#include "handlers/checks/programstage.h"
#include "handlers/report/programtext.h"
#include "support/i18n/contexts.h"

namespace retrylab {

using namespace Qt::StringLiterals;

Sheet gradeSheet(const QList<GradeRecord> &records, const Assignment &assignment)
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
    for (const QString &key : u"status student_id at_risk durability test_score comment"_s.split(u' '))
        sheet.columns.append({key, {}, Sheet::For::Machines});
    if (!assignment.rules.isEmpty())
        sheet.columns.append({u"partial_credit"_s, {}, Sheet::For::Machines});
    for (const TaskRule &rule : assignment.rules)
        sheet.columns.append({u"rule_"_s + QLatin1StringView(rule.id), {}, Sheet::For::Machines});
    for (const GradeRecord &record : records) {
        QVariantList row{record.student};
        for (const ProgramStage stage : assignment.stages())
            row << checkStatusId(record.statusOf(stage)) << stageResultText(record, stage);
        const bool hasPassedCut = record.statusOf(ProgramStage::PowerCut) == CheckResult::Status::Passed;
        sheet.rows.append(row << record.score() << gradeStatusText(record) << noteText(record) << gradeStatusId(record.status())
                              << record.id << (hasPassedCut && !record.isRiskUndecided ? QVariant(record.isAtRisk) : QVariant())
                              << (testsDurability(assignment) ? QVariant(durabilityRuleId(record.isStrict)) : QVariant())
                              << record.testScore() << record.edit.comment);
        if (!assignment.rules.isEmpty())
            sheet.rows.last() << record.givesPartialCredit;
        for (qsizetype rule = 0; rule < assignment.rules.size(); ++rule)
            sheet.rows.last() << (rule < record.rules.size() ? QVariant(checkStatusId(record.rules[rule])) : QVariant());
    }
    if (testsDurability(assignment) && !records.isEmpty())
        sheet.notes << durabilityRuleText(records.constFirst().isStrict);
    return sheet;
}

} // namespace retrylab
