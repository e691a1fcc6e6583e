#include "export/sheet/labsheets.h"

#include "model/history/moment.h"
#include "storage/labfile/labfile.h"
#include "support/i18n/contexts.h"
#include "support/platform/death.h"

#include <algorithm>

namespace retrylab {

namespace {

using For = Sheet::For;

QVariant number(const std::optional<Counts> &counts, qint64 Counts::*part)
{
    return counts ? QVariant((*counts).*part) : QVariant();
}

QVariant number(const std::optional<qint64> &value)
{
    return value ? QVariant(*value) : QVariant();
}

QVariant verdictCell(const std::optional<Verdict> &verdict)
{
    return verdict ? QVariant(verdictId(*verdict)) : QVariant();
}

QString replyText(const std::optional<Reply> &reply)
{
    if (!reply)
        return CommandLineText::tr("no reply");
    return reply->result ? replyWord(reply->kind) + u' ' + QString::number(*reply->result) : replyWord(reply->kind);
}

/// A table with its own columns, named as in SQL. Behind them is where each row comes from.
Sheet tableSheet(const char *name, std::initializer_list<const char *> columns)
{
    Sheet sheet;
    sheet.name = QString::fromLatin1(name);
    for (const char *column : columns)
        sheet.columns.append({QString::fromLatin1(column), QString::fromLatin1(column), For::All});
    sheet.columns.append({{QStringLiteral("worker"), CommandLineText::tr("worker"), For::All},
                          {QStringLiteral("try"), CommandLineText::tr("attempt"), For::All}});
    return sheet;
}

QVariantList originCells(const Origin &origin)
{
    if (origin.worker < 0)
        return {{}, {}}; // Older than the run, or another program's.
    return {origin.pid, origin.tryNo};
}

/// A table of the lab file: its rows can be uncommitted.
Sheet fileSheet(const char *name, std::initializer_list<const char *> columns)
{
    Sheet sheet = tableSheet(name, columns);
    const auto origin = sheet.columns.size() - 2;
    sheet.columns.insert(origin, {QStringLiteral("committed_text"), CommandLineText::tr("committed"), For::People});
    sheet.columns.insert(origin, {QStringLiteral("committed"), {}, For::Machines});
    return sheet;
}

QVariantList fileCells(const Origin &origin, bool isCommitted)
{
    return QVariantList{isCommitted, isCommitted ? CommandLineText::tr("yes") : CommandLineText::tr("no")} + originCells(origin);
}

QString faultId(const Fault &fault)
{
    if (fault.losesReply)
        return QStringLiteral("lost-reply");
    return fault.cutsPower() ? QStringLiteral("simulated-power-cut") : killWord();
}

/// %1 stands for the journal mode, %2 for the level and %3 for SQLite's version.
QString faultNote(const Fault &fault)
{
    if (fault.losesReply)
        return CommandLineText::tr("(jobs, records); journal %1, synchronous %2, SQLite %3. Nothing crashed.");
    if (fault.cutsPower())
        return CommandLineText::tr("(jobs, records); journal %1, synchronous %2, SQLite %3. The power cut is simulated with a "
                                   "disk model. These are possible outcomes, not probabilities. A client that got its reply "
                                   "before the cut does not retry.");
    return CommandLineText::tr("(jobs, records); journal %1, synchronous %2, SQLite %3. Only the worker process was "
                               "killed, not the machine, so the outcome is the same at every synchronous level.");
}

} // namespace

QVariant qualifierCell(const std::optional<Judgement> &judgement)
{
    const QString id = judgement ? qualifierId(*judgement) : QString();
    return id.isEmpty() ? QVariant() : QVariant(id);
}

QVariant harmsCell(const std::optional<Judgement> &judgement)
{
    const QString ids = judgement ? harmIds(*judgement) : QString();
    return ids.isEmpty() ? QVariant() : QVariant(ids);
}

QString countsText(const std::optional<Counts> &counts)
{
    return counts ? QStringLiteral("(%1, %2)").arg(counts->jobs).arg(counts->records) : QStringLiteral("–");
}

QList<Sheet> tableSheets(const Moment &moment, const RowFilter &filter)
{
    const auto accepted = [&](const auto &entries) { return filter.entriesOf(moment, entries); };
    const bool haveKeys = moment.hasKeyedJobs();
    Sheet jobs = haveKeys ? fileSheet("jobs", {"id", "payload", "scope", "rid"}) : fileSheet("jobs", {"id", "payload"});
    Sheet requests = fileSheet("requests", {"scope", "rid", "payload", "result"});
    Sheet outbox = fileSheet("outbox", {"id", "recipient", "text", "sent_at"});
    const auto addJob = [&](const JobRow &row, const Origin &origin, bool isCommitted) {
        jobs.rows.append(QVariantList{row.id, row.payload} + (haveKeys ? QVariantList{row.scope, row.rid} : QVariantList())
                         + fileCells(origin, isCommitted));
    };
    const auto addRecord = [&](const RecordRow &row, const Origin &origin, bool isCommitted) {
        requests.rows.append(QVariantList{row.scope, row.rid, row.payload, number(row.result)} + fileCells(origin, isCommitted));
    };
    const auto addMessage = [&](const OutboxRow &row, const Origin &origin, bool isCommitted) {
        outbox.rows.append(QVariantList{row.id, row.recipient, row.text, number(row.sentAt)} + fileCells(origin, isCommitted));
    };
    for (const Moment::Job &job : accepted(moment.jobs()))
        addJob(job.row, job.origin, true);
    for (const Moment::Record &record : accepted(moment.records()))
        addRecord(record.row, record.origin, true);
    for (const Moment::Message &message : accepted(moment.outbox()))
        addMessage(message.row, message.origin, true);
    for (const int i : filter.workersOf(moment)) {
        const WorkerStatus &worker = moment.workers()[i];
        for (const JobRow &row : worker.ghostJobs)
            addJob(row, worker.origin(i), false);
        for (const RecordRow &row : worker.ghostRecords)
            addRecord(row, worker.origin(i), false);
        for (const OutboxRow &row : worker.ghostMessages)
            addMessage(row, worker.origin(i), false);
    }

    QList<Sheet> sheets{jobs, requests};
    if (moment.hasOutbox())
        sheets << outbox;
    if (moment.wantsMail()) {
        sheets << tableSheet("mails", {"id", "number", "recipient", "text"});
        for (const Moment::Mail &mail : accepted(moment.mails())) {
            sheets.last().rows.append(QVariantList{mail.row.id, mail.row.number, mail.row.recipient, mail.row.text}
                                      + originCells(mail.origin));
        }
    }
    if (moment.wantsCharge()) {
        sheets << tableSheet("charges", {"id", "key", "reference", "refunded"});
        for (const Moment::Charge &charge : accepted(moment.charges())) {
            sheets.last().rows.append(QVariantList{charge.row.id, charge.row.key, charge.row.reference, int(charge.row.refunded)}
                                      + originCells(charge.origin));
        }
    }
    if (moment.usesCache()) {
        sheets << tableSheet("numbers", {"id", "key", "result"});
        for (const Moment::Number &number : accepted(moment.numbers()))
            sheets.last().rows.append(QVariantList{number.row.id, number.row.key, number.row.result} + originCells(number.origin));
    }
    return sheets;
}

Sheet casesSheet(const QString &name, const QList<Case> &cases, const QHash<int, Outcome> &outcomes, const FileSettings &file)
{
    const auto any = [&outcomes](std::optional<qint64> Outcome::Outside::*what) {
        return std::any_of(outcomes.begin(), outcomes.end(), [what](const Outcome &one) { return (one.outside.*what).has_value(); });
    };
    const bool mails = any(&Outcome::Outside::mails);
    const bool charges = any(&Outcome::Outside::charges);
    const Fault fault = cases.isEmpty() ? Fault() : cases.constFirst().experiment.fault;
    const QString afterCrash = fault.cutsPower() ? CommandLineText::tr("after the restart") : CommandLineText::tr("just after the kill");
    Sheet sheet;
    sheet.name = name;
    sheet.columns = {
        {QStringLiteral("case"), CommandLineText::tr("case"), For::Machines},
        {QStringLiteral("design"), CommandLineText::tr("design"), For::Machines},
        {QStringLiteral("label"), CommandLineText::tr("case"), For::People},
        {QStringLiteral("after_kill"), afterCrash, For::People},
        {QStringLiteral("jobs_after_kill"), {}, For::Machines},
        {QStringLiteral("records_after_kill"), {}, For::Machines},
        {QStringLiteral("verdict_after_kill"), {}, For::Machines},
        {QStringLiteral("after_retry"), CommandLineText::tr("after the retry"), For::People},
        {QStringLiteral("jobs_after_retry"), {}, For::Machines},
        {QStringLiteral("records_after_retry"), {}, For::Machines},
        {QStringLiteral("mails"), CommandLineText::tr("emails"), mails ? For::All : For::Machines},
        {QStringLiteral("charges"), CommandLineText::tr("charges"), charges ? For::All : For::Machines},
        {QStringLiteral("reply"), CommandLineText::tr("reply"), For::All},
        {QStringLiteral("verdict_text"), CommandLineText::tr("verdict"), For::People},
        {QStringLiteral("verdict"), {}, For::Machines},
        {QStringLiteral("qualifier"), {}, For::Machines},
    };
    for (int i = 0; i < cases.size(); ++i) {
        const Outcome o = outcomes.value(i);
        sheet.rows.append({cases[i].id, cases[i].experiment.design.id, cases[i].label(), countsText(o.afterKill),
                           number(o.afterKill, &Counts::jobs), number(o.afterKill, &Counts::records),
                           verdictCell(o.verdictAfterKill), countsText(o.afterRetry),
                           number(o.afterRetry, &Counts::jobs), number(o.afterRetry, &Counts::records),
                           number(o.outside.mails), number(o.outside.charges),
                           outcomes.contains(i) ? replyText(o.lastReply) : QString(),
                           o.verdict ? QVariant(verdictLabel(*o.judgement())) : QVariant(), verdictCell(o.verdict),
                           qualifierCell(o.judgement())});
    }
    sheet.facts = {{QStringLiteral("journal"), journalWord(file.journal)},
                   {QStringLiteral("synchronous"), synchronousWord(file.synchronous)},
                   {QStringLiteral("sqlite"), sqliteVersion()},
                   {QStringLiteral("fault"), faultId(fault)}};
    // CSV has no facts, and its other column names suggest a kill.
    for (const QString &key : {QStringLiteral("fault"), QStringLiteral("journal"), QStringLiteral("synchronous")}) {
        sheet.columns.append({key, {}, For::Machines});
        for (QVariantList &row : sheet.rows)
            row << sheet.facts.value(key).toString();
    }
    sheet.columns.append({QStringLiteral("harms"), {}, For::Machines});
    for (int i = 0; i < cases.size(); ++i)
        sheet.rows[i] << harmsCell(outcomes.value(i).judgement());
    sheet.notes << faultNote(fault).arg(journalWord(file.journal), synchronousWord(file.synchronous), sqliteVersion());
    if ((mails || charges) && cases.constFirst().experiment.service == ServiceFate::Down) {
        sheet.facts.insert(QStringLiteral("service"), QStringLiteral("down"));
        sheet.notes << CommandLineText::tr("The external service was down in every run, so delivery was not tested.");
        if (cases.constFirst().experiment.design.hasOutbox())
            sheet.notes.last() += u' ' + CommandLineText::tr("Here “once” only means that the email is waiting in the outbox.");
    }
    QStringList unreached;
    for (int i = 0; i < cases.size(); ++i) {
        const Experiment &experiment = cases[i].experiment;
        if (experiment.fault.place && outcomes.value(i).verdict && !outcomes.value(i).verdictAfterKill)
            unreached << cases[i].label();
    }
    if (!unreached.isEmpty())
        sheet.notes << CommandLineText::tr("These kill points were not reached, so nothing was killed: %1.").arg(unreached.join(QStringLiteral(", ")));
    for (int i = 0; i < cases.size(); ++i) {
        const Experiment &experiment = cases[i].experiment;
        if (!experiment.receiverRecognises || experiment.design.hasOutbox() || outcomes.value(i).outside.mails.value_or(0) < 2)
            continue;
        sheet.notes << CommandLineText::tr("The email had no message ID, so the receiver could not deduplicate it.");
        break;
    }
    return sheet;
}

} // namespace retrylab
