#include "handlers/report/programsheet.h"

#include "handlers/report/failurereport.h"
#include "handlers/report/programtext.h"
#include "storage/labfile/sqlitefile.h"
#include "support/i18n/contexts.h"

#include <algorithm>
#include <utility>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

QVariantList failureRow(const ProgramFailure &failure)
{
    const ExecutedStep &cause = failure.cause(), &last = failure.steps.constLast();
    // What the fault left, or what the last request found.
    const bool isAfterCause = cause.step.isFault() && !cause.step.isRace();
    const requestfile::Contents left = isAfterCause               ? cause.result.contents
                                       : failure.steps.size() > 1 ? failure.steps[failure.steps.size() - 2].result.contents
                                                                  : requestfile::Contents{true};
    const requestfile::Contents &end = last.result.contents;
    const auto count = [&failure](const requestfile::Contents &contents, qint64 rows) {
        return contents.intact || failure.check != ProgramCheck::PowerCut ? QVariant(rows) : QVariant();
    };
    const auto &op = cause.result.op;
    const auto &reply = last.result.runs.constLast().exchange.reply;
    const auto &source = cause.source ? cause.source : last.source;
    return {programCheckId(failure.check),
            op ? QVariant(fileOpId(op->kind) + u'-' + fileRoleId(op->role)) : QVariant(),
            failure.occurrences > 0 ? QVariant(failure.occurrences) : QVariant(),
            source ? QVariant(source->file) : QVariant(),
            source ? QVariant(source->line) : QVariant(),
            count(left, left.jobs.size()),
            count(left, left.records),
            reply ? QVariant(replyWord(reply->kind)) : QVariant(),
            count(end, end.jobs.size()),
            count(end, end.records),
            programFaultId(failure.violation.fault)};
}

/// What each process of a failure did, in order.
QVariantList traceFacts(const ProgramFailure &failure)
{
    static const QStringList kinds = u"sql file unlock lock-wait sleep output service uncommitted exception caught"_s.split(
        u' '); // As TraceEntry::Kind.
    QMap<quint64, QVariant> byOrder;
    QVariantList all;
    for (qsizetype step = 0; step < failure.steps.size(); ++step) {
        const QList<ProgramRun> &runs = failure.steps[step].result.runs;
        for (qsizetype run = 0; run < runs.size(); ++run) {
            for (const TraceEntry &entry : runs[run].end.trace) {
                byOrder[entry.order] = QVariantMap{{u"step"_s, step + 1},
                                                   {u"process"_s, runs.size() - run},
                                                   {u"kind"_s, kinds[int(entry.kind)]},
                                                   {u"text"_s, entry.text},
                                                   {u"file"_s, entry.source ? QVariant(entry.source->file) : QVariant()},
                                                   {u"line"_s, entry.source ? QVariant(entry.source->line) : QVariant()}};
            }
        }
        all += std::exchange(byOrder, {}).values();
    }
    return all;
}

QVariantList checkFacts(const ProgramReport &report)
{
    QVariantList all;
    for (const CheckResult &result : report.checks) {
        QVariantMap facts{{u"id"_s, programCheckId(result.check)},
                          {u"status"_s, checkStatusId(result.status)},
                          {u"histories"_s, result.histories},
                          {u"details"_s, checkDetails(result).join(u'\n')}};
        if (!result.failures.isEmpty()) {
            facts.insert(u"lesson"_s, FailureReport::of(result.failures.constFirst()).diagnosis.lesson);
            facts.insert(u"trace"_s, traceFacts(result.failures.constFirst()));
        }
        all << facts;
    }
    return all;
}

} // namespace

Sheet checkSheet(const ProgramReport &report)
{
    Sheet sheet;
    sheet.name = u"attack program"_s;
    sheet.columns = {
        {u"status"_s, ProgramText::tr("result")}, {u"id"_s, ProgramText::tr("check")}, {u"title"_s, ProgramText::tr("property")}};
    if (!report.assignment->rules.isEmpty())
        sheet.columns.append({u"rule"_s, ProgramText::tr("rule")});
    QStringList reasons;
    QHash<QString, QStringList> checksByReason;
    for (const CheckResult &result : report.checks) {
        const QString id = programCheckId(result.check), title = checkResultTitle(result);
        sheet.rows.append({checkStatusText(result), id, title});
        if (const qsizetype rule = report.assignment->ruleOf(result.check); rule >= 0)
            sheet.rows.last() << rule + 1;
        const QString details = checkDetails(result).join(u'\n');
        if (result.status == CheckResult::Status::Failed)
            sheet.notes << u"✗ %1: %2\n%3"_s.arg(id, title, details);
        if (result.status == CheckResult::Status::NotRun) {
            reasons << details;
            checksByReason[details] << id;
        }
    }
    reasons.removeDuplicates();
    for (const QString &reason : std::as_const(reasons))
        sheet.notes << ProgramText::tr("Not run: %1. %2").arg(checksByReason[reason].join(u", "_s), reason);
    sheet.notes << warningLines(report.warnings()) << programSummary(report);
    return sheet;
}

Sheet failureSheet(const ProgramReport &report, const ProgramCommand &command)
{
    Sheet sheet;
    sheet.name = u"attack program"_s;
    for (const QString &key : u"attack before moments file line jobs_left records_left answer jobs records verdict"_s.split(u' '))
        sheet.columns.append({key, {}, Sheet::For::Machines});
    for (const ProgramFailure &failure : report.failures())
        sheet.rows.append(failureRow(failure));
    sheet.facts = {{u"program"_s, command.text()},      {u"moments"_s, report.killPoints}, {u"states"_s, report.states},
                   {u"orders"_s, report.interleavings}, {u"runs"_s, report.runs},          {u"complete"_s, report.complete},
                   {u"sqlite"_s, sqliteVersion()},      {u"checks"_s, checkFacts(report)}};
    sheet.facts[u"tracer"_s] = report.tracer == TracerKind::Python    ? u"python"_s
                               : report.tracer == TracerKind::Seccomp ? u"seccomp"_s
                                                                      : u"none"_s;
    if (const auto isStrict = usesStrictDurability(report))
        sheet.facts[u"durability"_s] = durabilityRuleId(*isStrict);
    QVariantList warnings, appended; // A warning that 1.2 lacked must not move the others.
    for (const CheckResult &result : report.checks) {
        for (const ProgramWarning one : result.warnings)
            (one >= ProgramWarning::WallClockDeadline ? appended : warnings) << QVariantMap{
                {u"id"_s, warningId(one)}, {u"check"_s, programCheckId(result.check)}, {u"text"_s, warningText(one)}};
    }
    sheet.facts[u"warnings"_s] = warnings + appended;
    if (!report.skipped.isEmpty())
        sheet.facts[u"skipped"_s] = skippedStatementsText(report);
    if (report.refusal)
        sheet.facts[u"refused"_s] = report.refusal->text();
    if (report.trouble)
        sheet.facts[u"error"_s] = programErrorText(*report.trouble);
    if (report.withoutRecords) {
        sheet.facts[u"without_records"_s] = QVariantMap{{u"answer"_s, replyWord(report.withoutRecords->kind)},
                                                        {u"jobs"_s, report.afterRecords.jobs},
                                                        {u"records"_s, report.afterRecords.records}};
    }
    if (report.power) {
        const QVariant mayUndo = report.power->isUndoUndecided ? QVariant() : report.power->mayUndo;
        sheet.facts[u"power_cut"_s] = QVariantMap{{u"tried"_s, report.power->isSupported},
                                                  {u"moments"_s, report.power->cutPoints},
                                                  {u"disk_states"_s, report.power->states},
                                                  {u"may_undo_last"_s, mayUndo}};
    }
    return sheet;
}

Sheet withUndecidedChecks(Sheet sheet, const ProgramReport &report)
{
    const auto source = report.trouble ? exceptionLine(report.trouble->end.errorOutput) : std::nullopt;
    for (const CheckResult &result : report.checks) {
        if (!result.isUndecided() && !(report.trouble && result.status == CheckResult::Status::NotRun))
            continue;
        QVariantList row{programCheckId(result.check),
                         {},
                         {},
                         source ? QVariant(source->file) : QVariant(),
                         source ? QVariant(source->line) : QVariant()};
        row.resize(sheet.columns.size() - 1);
        sheet.rows.append(row << checkStatusId(result.status));
        if (report.trouble)
            break;
    }
    appendFactColumn(sheet, u"durability"_s);
    return sheet;
}

} // namespace retrylab
