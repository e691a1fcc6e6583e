#include "export/sheet/powercutsheets.h"

#include "storage/durability/modeltext.h"
#include "storage/labfile/labfile.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QLocale>

namespace retrylab {

namespace {

using For = Sheet::For;

QVariantMap factsOf(const Workload &workload)
{
    return {{QStringLiteral("journal"), journalWord(workload.settings.journal)},
            {QStringLiteral("synchronous"), synchronousWord(workload.settings.synchronous)},
            {QStringLiteral("transactions"), workload.transactions},
            {QStringLiteral("checkpoint_after"), workload.checkpointAfter},
            {QStringLiteral("sqlite"), sqliteVersion()},
            {QStringLiteral("fault"), QStringLiteral("simulated power cut")}};
}

} // namespace

Sheet operationsSheet(const Trace &trace, const Workload &workload)
{
    Sheet sheet;
    sheet.name = QStringLiteral("powercut operations");
    sheet.columns = {{QStringLiteral("operation"), CommandLineText::tr("no."), For::All},
                     {QStringLiteral("label"), CommandLineText::tr("operation"), For::People},
                     {QStringLiteral("kind"), {}, For::Machines},
                     {QStringLiteral("file_role"), {}, For::Machines},
                     {QStringLiteral("file"), CommandLineText::tr("file"), For::All},
                     {QStringLiteral("offset"), {}, For::Machines},
                     {QStringLiteral("bytes"), {}, For::Machines},
                     {QStringLiteral("acknowledged"), CommandLineText::tr("then acknowledged"), For::All}};
    for (int i = 0; i < trace.ops.size(); ++i) {
        const FileOp &op = trace.ops[i];
        sheet.rows.append({i + 1, fileOpLabel(op), fileOpId(op.kind), fileRoleId(op.role), op.file, op.offset, op.bytes,
                           cutAfter(trace, i + 1).acknowledged});
    }
    sheet.facts = factsOf(workload);
    return sheet;
}

Sheet outcomesSheet(const Trace &trace, const Exploration &found, const Workload &workload)
{
    Sheet sheet;
    sheet.name = QStringLiteral("powercut");
    sheet.columns = {{QStringLiteral("number"), CommandLineText::tr("no."), For::All},
                     {QStringLiteral("label"), CommandLineText::tr("outcome"), For::People},
                     {QStringLiteral("outcome"), {}, For::Machines},
                     {QStringLiteral("counts"), CommandLineText::tr("(jobs, records)"), For::People},
                     {QStringLiteral("jobs"), {}, For::Machines},
                     {QStringLiteral("records"), {}, For::Machines},
                     {QStringLiteral("lost_label"), CommandLineText::tr("acknowledged request lost"), For::People},
                     {QStringLiteral("acknowledged_lost"), {}, For::Machines},
                     {QStringLiteral("silent"), {}, For::Machines},
                     {QStringLiteral("states"), CommandLineText::tr("disk states"), For::All},
                     {QStringLiteral("cut_after"), CommandLineText::tr("example: cut after"), For::All},
                     {QStringLiteral("story"), CommandLineText::tr("what was on disk"), For::All}};
    for (int i = 0; i < found.classes.size(); ++i) {
        const OutcomeClass &one = found.classes[i];
        const PowerCutOutcome &outcome = one.outcome;
        const bool readable = outcome.kind != OutcomeKind::Corrupt || outcome.silent;
        QString label = outcomeLabel(outcome.kind);
        if (outcome.silent)
            label = CommandLineText::tr("%1, undetected by SQLite").arg(label);
        sheet.rows.append({i + 1, label, outcomeId(outcome.kind),
                           readable ? QStringLiteral("(%1, %2)").arg(outcome.counts.jobs).arg(outcome.counts.records)
                                    : QStringLiteral("–"),
                           readable ? QVariant(outcome.counts.jobs) : QVariant(),
                           readable ? QVariant(outcome.counts.records) : QVariant(),
                           outcome.lost ? CommandLineText::tr("lost") : CommandLineText::tr("no"), outcome.lost, outcome.silent, one.states,
                           one.story.cut.afterOps, storyOf(trace, one)});
    }
    sheet.facts = factsOf(workload);
    sheet.facts[QStringLiteral("operations")] = trace.ops.size();
    sheet.facts[QStringLiteral("exhaustive")] = found.exhaustive();
    sheet.facts[QStringLiteral("states")] = found.states;
    sheet.facts[QStringLiteral("possible_at_most")] = found.possible();
    sheet.facts[QStringLiteral("seed")] = found.seed;
    sheet.notes << CommandLineText::tr("Journal %1, synchronous %2, SQLite %3, transactions: %4; %5. %6")
                       .arg(journalWord(workload.settings.journal),
                            synchronousWord(workload.settings.synchronous), sqliteVersion(),
                            QString::number(workload.transactions), coverageText(found), powerCutDisclaimer());
    return sheet;
}

Sheet levelsSheet(const QList<LevelCell> &cells, const QString &folder)
{
    Sheet sheet;
    sheet.name = QStringLiteral("powercut levels");
    sheet.columns = {{QStringLiteral("journal"), CommandLineText::tr("journal"), For::All},
                     {QStringLiteral("synchronous"), CommandLineText::tr("synchronous"), For::All},
                     {QStringLiteral("syncs_per_commit"), CommandLineText::tr("fsyncs per commit"), For::All},
                     {QStringLiteral("directory_syncs_per_commit"), CommandLineText::tr("directory fsyncs"), For::All},
                     {QStringLiteral("commit_label"), CommandLineText::tr("commit (ms)"), For::People},
                     {QStringLiteral("commit_us"), {}, For::Machines},
                     {QStringLiteral("risk_label"), CommandLineText::tr("power cut"), For::People},
                     {QStringLiteral("risk"), {}, For::Machines},
                     {QStringLiteral("checkpoint_label"), CommandLineText::tr("across a checkpoint"), For::People},
                     {QStringLiteral("risk_across_checkpoint"), {}, For::Machines},
                     {QStringLiteral("half"), {}, For::Machines},
                     {QStringLiteral("corrupt"), {}, For::Machines},
                     {QStringLiteral("states"), CommandLineText::tr("disk states tested"), For::All},
                     {QStringLiteral("exhaustive"), {}, For::Machines},
                     {QStringLiteral("possible_at_most"), CommandLineText::tr("upper bound"), For::All}};
    for (const LevelCell &cell : cells) {
        const auto across = cell.acrossCheckpoint;
        sheet.rows.append({journalWord(cell.settings.journal), synchronousWord(cell.settings.synchronous),
                           cell.syncsPerCommit, cell.directorySyncsPerCommit,
                           QLocale().toString(double(cell.commitMicroseconds) / 1000, 'f', 2),
                           cell.commitMicroseconds, powerCutRiskLabel(cell.risk), powerCutRiskId(cell.risk),
                           across ? QVariant(powerCutRiskLabel(*across)) : QVariant(),
                           across ? QVariant(powerCutRiskId(*across)) : QVariant(), cell.half, cell.corrupt,
                           cell.states, cell.exhaustive, QString::number(cell.possible, 'g', 3)});
    }
    sheet.facts = {{QStringLiteral("sqlite"), sqliteVersion()},
                   {QStringLiteral("fault"), QStringLiteral("simulated power cut")}};
    sheet.notes << CommandLineText::tr("SQLite %1; two transactions, with a power cut at any point. Commit times were just "
                                       "measured on the disk that holds %2. %3")
                       .arg(sqliteVersion(), QDir::toNativeSeparators(folder), powerCutDisclaimer());
    const QString warning = timingNoiseWarning(cells);
    if (!warning.isEmpty())
        sheet.notes << warning;
    sheet.facts.insert(QStringLiteral("timing_noisy"), !warning.isEmpty());
    appendFactColumn(sheet, QStringLiteral("timing_noisy"));
    return sheet;
}

} // namespace retrylab
