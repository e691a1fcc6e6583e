#include "export/sheet/searchsheets.h"

#include "export/sheet/labsheets.h"
#include "model/history/moment.h"
#include "storage/labfile/labfile.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

using For = Sheet::For;

QString kindWord(AttackKind kind)
{
    switch (kind) {
    case AttackKind::Kill: return QStringLiteral("kill");
    case AttackKind::Race: return QStringLiteral("race");
    case AttackKind::RaceAndKill: return QStringLiteral("race-and-kill");
    case AttackKind::Messages: return QStringLiteral("messages");
    case AttackKind::PowerCut: return QStringLiteral("power-cut");
    }
    return {};
}

/// The verdict with the other harms of the shortest example.
Judgement judgementOfExample(const Weakness &weakness)
{
    Judgement judgement(weakness.verdict);
    judgement.otherHarms = endOf(weakness.shortest.recording).assessment().judgement().otherHarms;
    return judgement;
}

} // namespace

Sheet attackSheet(const AttackReport &report, const Experiment &base)
{
    Sheet sheet;
    sheet.name = QStringLiteral("attack");
    sheet.columns = {{QStringLiteral("attack"), {}, For::Machines},
                     {QStringLiteral("label"), CommandLineText::tr("fault"), For::People},
                     {QStringLiteral("kill_point"), {}, For::Machines},
                     {QStringLiteral("schedule"), {}, For::Machines},
                     {QStringLiteral("attacks"), CommandLineText::tr("cases"), For::All},
                     {QStringLiteral("turns"), CommandLineText::tr("turns"), For::All},
                     {QStringLiteral("verdict_text"), CommandLineText::tr("verdict"), For::People},
                     {QStringLiteral("verdict"), {}, For::Machines}};
    for (const Weakness &one : report.weaknesses) {
        const Experiment &how = one.shortest.recording.experiment;
        sheet.rows.append({kindWord(one.kind), attackLabel(one), one.killPoint.isEmpty() ? QVariant() : QVariant(one.killPoint),
                           scheduleText(how.schedule), qint64(one.attacks), int(one.shortest.turns.size()),
                           verdictLabel(judgementOfExample(one)), verdictId(one.verdict)});
    }
    QVariantList parts;
    for (const AttackPart &part : report.parts) {
        parts << QVariantMap{{QStringLiteral("attack"), kindWord(part.kind)}, {QStringLiteral("attacks"), qint64(part.attacks)},
                             {QStringLiteral("broken"), qint64(part.broken)}, {QStringLiteral("runs"), part.runs},
                             {QStringLiteral("complete"), part.complete}};
    }
    QVariantList unanswered;
    for (const Unanswered &one : report.unanswered)
        unanswered << QVariantMap{{QStringLiteral("kill_point"), one.killPoint.id}, {QStringLiteral("reply"), replyWord(one.lastReply)}};
    sheet.notes << attackSummary(report);
    sheet.facts = {{QStringLiteral("design"), base.design.id},
                   {QStringLiteral("runs"), report.runs()},
                   {QStringLiteral("unanswered"), unanswered},
                   {QStringLiteral("title"), base.design.title()},
                   {QStringLiteral("attacks"), qint64(report.attacks())},
                   {QStringLiteral("complete"), report.isComplete()},
                   {QStringLiteral("tried"), parts},
                   {QStringLiteral("journal"), journalWord(base.file.journal)},
                   {QStringLiteral("synchronous"), synchronousWord(base.file.synchronous)},
                   {QStringLiteral("sqlite"), sqliteVersion()}};
    appendFactColumn(sheet, QStringLiteral("complete"));
    if (report.cutLevel)
        sheet.facts.insert(QStringLiteral("sampled"), report.isCutSampled);
    return sheet;
}

Sheet chaosSheet(const ChaosReport &report, const Experiment &base)
{
    Sheet sheet;
    sheet.name = QStringLiteral("chaos ") + base.design.id;
    sheet.columns = {{QStringLiteral("verdict_text"), CommandLineText::tr("verdict"), For::People},
                     {QStringLiteral("verdict"), {}, For::Machines},
                     {QStringLiteral("requests"), CommandLineText::tr("requests"), For::All},
                     {QStringLiteral("first_after_kills"), CommandLineText::tr("first seen (kills)"), For::All},
                     {QStringLiteral("seed"), CommandLineText::tr("seed"), For::All},
                     {QStringLiteral("schedule"), CommandLineText::tr("shortest schedule"), For::All},
                     {QStringLiteral("once_no_record"), {}, For::Machines}};
    for (const Verdict verdict : kAllVerdicts) {
        if (releasedVerdict(verdict) != verdict || verdict == Verdict::ReusedId) // Its clients never reuse an ID.
            continue;
        // There is one row for each ID, so "once, no record" is in that of "half".
        const qint64 own = report.totals.of(verdict);
        const qint64 unrecorded = verdict == Verdict::Half ? report.totals.of(Verdict::OnceNoRecord) : 0;
        const QString label = unrecorded == 0 ? verdictLabel(verdict)
            : own == 0                        ? verdictLabel(Verdict::OnceNoRecord)
                                              : QStringLiteral("%1 (%2), %3 (%4)").arg(verdictLabel(verdict)).arg(own)
                                                    .arg(verdictLabel(Verdict::OnceNoRecord)).arg(unrecorded);
        const auto found = std::find_if(report.findings.begin(), report.findings.end(),
                                        [verdict](const ChaosFinding &one) { return one.verdict == verdict; });
        const bool has = found != report.findings.end();
        sheet.rows.append({label, verdictId(verdict), own + unrecorded,
                           has ? QVariant(found->kills) : QVariant(), has ? QVariant(found->seed) : QVariant(),
                           has ? QVariant(scheduleText(found->story.recording.experiment.schedule)) : QVariant(),
                           unrecorded});
    }
    const ChaosTotals &totals = report.totals;
    sheet.facts = {{QStringLiteral("design"), base.design.id},
                   {QStringLiteral("clients"), base.clients},
                   {QStringLiteral("seed"), base.policy.seed},
                   {QStringLiteral("rounds"), totals.rounds},
                   {QStringLiteral("requests"), totals.requests},
                   {QStringLiteral("retries"), totals.retries},
                   {QStringLiteral("kills"), totals.kills},
                   {QStringLiteral("kills_inside_steps"), totals.killsInside},
                   {QStringLiteral("service_deaths"), totals.serviceDeaths},
                   {QStringLiteral("journal"), journalWord(base.file.journal)},
                   {QStringLiteral("synchronous"), synchronousWord(base.file.synchronous)},
                   {QStringLiteral("sqlite"), sqliteVersion()}};
    return sheet;
}

QVariantMap factsOf(const Experiment &race)
{
    return {{QStringLiteral("design"), race.design.id},
            {QStringLiteral("workers"), race.workers},
            {QStringLiteral("journal"), journalWord(race.file.journal)},
            {QStringLiteral("synchronous"), synchronousWord(race.file.synchronous)},
            {QStringLiteral("sqlite"), sqliteVersion()}};
}

Sheet schedulesSheet(const ScheduleReport &report, const Experiment &race)
{
    Sheet sheet;
    sheet.name = QStringLiteral("schedules ") + race.design.id;
    sheet.columns = {{QStringLiteral("verdict_text"), CommandLineText::tr("verdict"), For::People},
                     {QStringLiteral("verdict"), {}, For::Machines},
                     {QStringLiteral("left"), CommandLineText::tr("(jobs, records)"), For::All},
                     {QStringLiteral("busy_text"), CommandLineText::tr("got BUSY"), For::People},
                     {QStringLiteral("busy"), {}, For::Machines},
                     {QStringLiteral("deadlock_text"), CommandLineText::tr("deadlock"), For::People},
                     {QStringLiteral("deadlock"), {}, For::Machines},
                     {QStringLiteral("schedules"), CommandLineText::tr("interleavings"), For::All},
                     {QStringLiteral("shortest"), CommandLineText::tr("shortest"), For::All},
                     {QStringLiteral("qualifier"), {}, For::Machines}};
    const auto flag = [](bool set) { return set ? CommandLineText::tr("yes") : QStringLiteral("–"); };
    for (const ScheduleClass &one : report.classes) {
        QStringList left;
        for (const Counts &counts : one.left)
            left << countsText(counts);
        sheet.rows.append({verdictLabel(one.verdict), verdictId(one.verdict),
                           left.join(u' '), flag(one.busy), one.busy, flag(one.deadlock), one.deadlock, qint64(one.schedules), scheduleText(one.shortest),
                           qualifierCell(one.verdict)});
    }
    sheet.facts = factsOf(race);
    sheet.facts[QStringLiteral("schedules")] = qint64(report.schedules);
    sheet.facts[QStringLiteral("runs")] = report.runs;
    sheet.facts[QStringLiteral("states")] = report.states;
    sheet.facts[QStringLiteral("complete")] = report.complete;
    appendFactColumn(sheet, QStringLiteral("complete"));
    if (!report.complete)
        sheet.notes << incompleteSearchText();
    return sheet;
}

void printSearch(Sheet sheet, Format format, QTextStream &out)
{
    const bool isProse = format == Format::Table || format == Format::Markdown;
    if (isProse && !sheet.facts.value(QStringLiteral("complete")).toBool() && !sheet.notes.isEmpty())
        out << sheet.notes.takeFirst() << "\n\n";
    print(sheet, format, out);
}

} // namespace retrylab
