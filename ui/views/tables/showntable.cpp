#include "views/tables/showntable.h"

#include "model/design/request.h"
#include "support/i18n/ordinal.h"
#include "model/history/recordcopies.h"
#include "views/tables/rowsmodel.h"

#include <algorithm>

namespace retrylab {

namespace {

ShownTable::Column idColumn()
{
    return {QStringLiteral("id"), RowsModel::tr("INTEGER PRIMARY KEY, assigned by SQLite")};
}

ShownTable::Column workerColumn()
{
    return {RowsModel::tr("(written by)"), RowsModel::tr("Not a column in the file: the attempt that inserted the row")};
}

QString workerText(const ShownTable::Row &row)
{
    if (row.damaged || (row.gone != ShownTable::Row::Gone::No && row.origin.worker < 0))
        return {};
    if (row.origin.worker < 0)
        return row.seenAt > 1 ? RowsModel::tr("another program") : RowsModel::tr("earlier");
    if (row.namesClient)
        return (row.isQueue ? RowsModel::tr("queue %1, delivery %2") : RowsModel::tr("client %1, attempt %2"))
            .arg(row.origin.client + 1)
            .arg(ordinal(row.origin.tryNo));
    return (row.isQueue ? RowsModel::tr("delivery %1") : RowsModel::tr("attempt %1")).arg(ordinal(row.origin.tryNo));
}

ShownTable::Note noSuchJob(qint64 job)
{
    return {RowsModel::tr("no such job"), RowsModel::tr("Refers to job %1, which does not exist").arg(job)};
}

template<typename Entry>
ShownTable::Row rowOf(const Entry &entry, qint64 key, qint64 copies, bool fresh)
{
    return {entry.row, key, -1, entry.origin, entry.seenAt, int(std::max<qint64>(1, copies)), 0, fresh};
}

/// Finds the first copy of a duplicate. It is unknown if an earlier run made one of them.
void findOriginal(ShownTable::Row &row, Counted what, const Assessment &run)
{
    const int request = row.copies > 1 ? run.indexOf(row.origin) : -1;
    if (request < 0 || run.history(request).hasEarlierEffects)
        return;
    for (const RequestHistory::Effect &effect : run.history(request).effects) {
        if (effect.what == what && (what != Counted::Jobs || effect.item == row.origin.item))
            row.original = row.original == 0 ? effect.id : std::min(row.original, effect.id);
    }
}

/// The rows that have just disappeared, and those that workers have inserted but not committed.
template<typename Fact>
void addGhosts(QList<ShownTable::Row> &rows, const Moment &moment, QList<Fact> WorkerStatus::*ghosts)
{
    for (const LostRow &lost : moment.lostRows()) {
        if (const Fact *fact = std::get_if<Fact>(&lost.row)) {
            rows.append({*fact, keyOf(*fact), lost.wasCommitted ? 0 : std::max(0, lost.origin.worker), lost.origin});
            rows.last().gone = lost.wasCommitted ? ShownTable::Row::Gone::Lost : ShownTable::Row::Gone::RolledBack;
        }
    }
    for (int i = 0; i < moment.workers().size(); ++i) {
        const WorkerStatus &worker = moment.workers()[i];
        for (const Fact &fact : worker.*ghosts)
            rows.append({fact, keyOf(fact), i, worker.origin(i)});
    }
}

template<typename Entry>
bool cameLast(const Entry &entry, const Moment &moment)
{
    return entry.seenAt == moment.lastChange() && entry.seenAt > 1;
}

/// When the newest row appeared. Rows that existed at the start do not count as new.
template<typename Entry>
int newestOf(const QList<Entry> &entries)
{
    int newest = 2;
    for (const Entry &entry : entries)
        newest = std::max(newest, entry.seenAt);
    return newest;
}

class JobsTable : public ShownTable
{
    QList<Column> columns() const override
    {
        return {idColumn(),
                {QStringLiteral("payload"), RowsModel::tr("The content of the job")},
                {QStringLiteral("rid"), RowsModel::tr("The request ID stored on the job")},
                workerColumn()};
    }
    QList<Row> rowsAt(const Moment &moment, qsizetype from) const override
    {
        QList<Row> rows;
        rows.reserve(moment.jobs().size() - from);
        for (qsizetype i = from; i < moment.jobs().size(); ++i) {
            const Moment::Job &job = moment.jobs()[i];
            rows.append(rowOf(job, job.row.id, moment.assessment().copiesOf(Counted::Jobs, job.origin), cameLast(job, moment)));
            findOriginal(rows.last(), Counted::Jobs, moment.assessment());
            rows.last().isUndecided = moment.experiment().isTraffic() && moment.assessment().isUnrecorded(job.origin);
        }
        addGhosts(rows, moment, &WorkerStatus::ghostJobs);
        return rows;
    }
    QString value(const Row &row, int column) const override
    {
        const auto &job = std::get<JobRow>(row.facts);
        return column == 0 ? QString::number(job.id) : column == 1 ? job.payload : column == 2 ? job.rid : workerText(row);
    }

    Note noteOn(const Row &row) const override
    {
        return row.isUndecided ? Note{RowsModel::tr("no record"),
                                      RowsModel::tr("Its worker died before storing the record, so a retry can repeat this job")}
                               : Note();
    }
    QString copiesText(int copies) const override { return RowsModel::tr("The same request was processed %1 times").arg(copies); }
};

class RequestsTable : public ShownTable
{
    QList<Column> columns() const override
    {
        return {
            {QStringLiteral("scope"), RowsModel::tr("The caller; scope and rid together form the key")},
            {QStringLiteral("rid"), RowsModel::tr("The request ID (idempotency key)")},
            {QStringLiteral("payload"),
             RowsModel::tr("The request body, stored to detect a request ID reused with a different payload")},
            {QStringLiteral("result"), RowsModel::tr("The job ID returned with REPLAY; NULL while the request is in progress")},
            workerColumn()};
    }
    QList<Row> rowsAt(const Moment &moment, qsizetype from) const override
    {
        // If the moment holds only some of the rows, a job that it lacks may still exist.
        const bool knowsAllJobs = moment.counts().jobs == moment.jobs().size();
        QList<Row> rows;
        rows.reserve(moment.records().size() - from);
        for (qsizetype i = from; i < moment.records().size(); ++i) {
            const Moment::Record &record = moment.records()[i];
            const RecordRow &r = record.row;
            rows.append(rowOf(record, r.rowid, copiesOfRecord(r, moment), cameLast(record, moment)));
            rows.last().orphan = r.result && knowsAllJobs && !moment.hasJob(*r.result);
            rows.last().stuck = !r.result && moment.assessment().isAbandoned(r);
            rows.last().isUndecided = (rows.last().orphan || rows.last().stuck) && moment.experiment().isTraffic() &&
                                      moment.assessment().of({r.scope, r.rid, r.payload}).verdict() == Verdict::Half;
        }
        addGhosts(rows, moment, &WorkerStatus::ghostRecords);
        return rows;
    }
    QString value(const Row &row, int column) const override
    {
        const auto &record = std::get<RecordRow>(row.facts);
        switch (column) {
        case 0: return record.scope;
        case 1: return record.rid;
        case 2: return record.payload;
        case 3: return record.result ? QString::number(*record.result) : QStringLiteral("NULL");
        default: return workerText(row);
        }
    }
    Note noteOn(const Row &row) const override
    {
        const auto &result = std::get<RecordRow>(row.facts).result;
        if (row.stuck)
            return {RowsModel::tr("abandoned"),
                    RowsModel::tr("result is NULL: the key is reserved, but no worker is handling the request")};
        if (!result)
            return {RowsModel::tr("in progress"),
                    RowsModel::tr("result is NULL: the key is reserved, but the request has not completed")};
        return row.orphan ? noSuchJob(*result) : Note();
    }
    QString copiesText(int copies) const override { return RowsModel::tr("%1 records with the same key").arg(copies); }
};

class OutboxTable : public ShownTable
{
    QList<Column> columns() const override
    {
        return {idColumn(),
                {QStringLiteral("text"), RowsModel::tr("The message to send")},
                {QStringLiteral("sent_at"), RowsModel::tr("Whether the relay has marked the message as sent")}};
    }
    QList<Row> rowsAt(const Moment &moment, qsizetype) const override
    {
        const int newest = newestOf(moment.outbox());
        QList<Row> rows;
        for (const Moment::Message &message : moment.outbox())
            rows.append(rowOf(message, message.row.id, 1, message.seenAt == newest));
        addGhosts(rows, moment, &WorkerStatus::ghostMessages);
        return rows;
    }
    QString value(const Row &row, int column) const override
    {
        const auto &message = std::get<OutboxRow>(row.facts);
        return column == 0      ? QString::number(message.id)
               : column == 1    ? message.text
               : message.sentAt ? RowsModel::tr("sent")
                                : RowsModel::tr("pending");
    }
    QString copiesText(int) const override { return {}; }
};

class MailsTable : public ShownTable
{
    QList<Column> columns() const override
    {
        return {idColumn(),
                {RowsModel::tr("to"), RowsModel::tr("The recipient of the email")},
                {RowsModel::tr("text"), RowsModel::tr("The body of the email")}};
    }
    QList<Row> rowsAt(const Moment &moment, qsizetype) const override
    {
        const int newest = newestOf(moment.mails());
        QList<Row> rows;
        for (const Moment::Mail &mail : moment.mails()) {
            rows.append(
                rowOf(mail, mail.row.id, moment.assessment().copiesOf(Counted::Mails, mail.origin), mail.seenAt == newest));
            findOriginal(rows.last(), Counted::Mails, moment.assessment());
        }
        return rows;
    }
    QString value(const Row &row, int column) const override
    {
        const auto &mail = std::get<MailRow>(row.facts);
        return column == 0 ? QString::number(mail.id) : column == 1 ? mail.recipient : mail.text;
    }
    QString copiesText(int copies) const override { return RowsModel::tr("%1 emails for the same request").arg(copies); }
};

class ChargesTable : public ShownTable
{
    QList<Column> columns() const override
    {
        return {idColumn(),
                {RowsModel::tr("for"), RowsModel::tr("The payment reference supplied by the caller")},
                {RowsModel::tr("key"), RowsModel::tr("The idempotency key that the service uses to deduplicate retries")},
                {RowsModel::tr("status"), RowsModel::tr("Whether the charge has been refunded")}};
    }
    QList<Row> rowsAt(const Moment &moment, qsizetype) const override
    {
        const int newest = newestOf(moment.charges());
        QList<Row> rows;
        for (const Moment::Charge &charge : moment.charges()) {
            rows.append(rowOf(charge, charge.row.id,
                              charge.row.refunded ? 1 : moment.assessment().copiesOf(Counted::Charges, charge.origin),
                              charge.seenAt == newest && !charge.row.refunded));
            findOriginal(rows.last(), Counted::Charges, moment.assessment());
        }
        return rows;
    }
    QString value(const Row &row, int column) const override
    {
        const auto &charge = std::get<ChargeRow>(row.facts);
        if (column == 1 && !charge.key.isEmpty() && charge.reference == charge.key) // Two copies would both be cut off.
            return RowsModel::tr("= key");
        return column == 0            ? QString::number(charge.id)
               : column == 1          ? charge.reference
               : column == 3          ? (charge.refunded ? RowsModel::tr("refunded") : RowsModel::tr("paid"))
               : charge.key.isEmpty() ? RowsModel::tr("none")
                                      : charge.key;
    }
    Note noteOn(const Row &row) const override
    {
        return std::get<ChargeRow>(row.facts).refunded ? Note{{}, RowsModel::tr("Refunded")} : Note();
    }
    QString copiesText(int copies) const override { return RowsModel::tr("%1 charges for the same request").arg(copies); }
};

class NumbersTable : public ShownTable
{
    QList<Column> columns() const override
    {
        return {idColumn(),
                {RowsModel::tr("key"), RowsModel::tr("The scope and request ID")},
                {QStringLiteral("result"), RowsModel::tr("The job ID returned with REPLAY")}};
    }
    QList<Row> rowsAt(const Moment &moment, qsizetype) const override
    {
        const int newest = newestOf(moment.numbers());
        QList<Row> rows;
        for (const Moment::Number &number : moment.numbers()) {
            rows.append(rowOf(number, number.row.id, 1, number.seenAt == newest));
            rows.last().orphan = moment.counts().jobs == moment.jobs().size() && !moment.hasJob(number.row.result);
        }
        return rows;
    }
    QString value(const Row &row, int column) const override
    {
        const auto &number = std::get<NumberRow>(row.facts);
        return column == 1 ? number.key : QString::number(column == 0 ? number.id : number.result);
    }
    Note noteOn(const Row &row) const override { return row.orphan ? noSuchJob(std::get<NumberRow>(row.facts).result) : Note(); }
    QString copiesText(int) const override { return {}; }
};

class CustomTable : public ShownTable
{
public:
    explicit CustomTable(const QStringList &names)
    {
        for (const QString &name : names)
            m_columns.append({inOneLine(name), {}});
    }

private:
    QList<Column> columns() const override { return m_columns; }
    QList<Row> rowsAt(const Moment &, qsizetype) const override { return {}; }
    QString value(const Row &row, int column) const override { return std::get<QStringList>(row.facts).value(column); }
    QString copiesText(int copies) const override { return RowsModel::tr("The same request was processed %1 times").arg(copies); }

    QList<Column> m_columns;
};

} // namespace

std::unique_ptr<const ShownTable> ShownTable::make(Which which, const QStringList &columns)
{
    switch (which) {
    case Which::Jobs: return std::make_unique<JobsTable>();
    case Which::Requests: return std::make_unique<RequestsTable>();
    case Which::Outbox: return std::make_unique<OutboxTable>();
    case Which::Mails: return std::make_unique<MailsTable>();
    case Which::Charges: return std::make_unique<ChargesTable>();
    case Which::Numbers: return std::make_unique<NumbersTable>();
    case Which::Custom: return std::make_unique<CustomTable>(columns);
    }
    return {};
}

QList<ShownTable::Which> ShownTable::outsideOf(const Moment &moment)
{
    QList<Which> tables;
    if (moment.hasOutbox())
        tables << Which::Outbox;
    if (moment.wantsMail())
        tables << Which::Mails;
    if (moment.wantsCharge())
        tables << Which::Charges;
    if (moment.usesCache())
        tables << Which::Numbers;
    return tables;
}

QList<ShownTable::Which> ShownTable::askedAbout(Counted counted, const Moment &moment)
{
    if (counted == Counted::Mails && moment.wantsMail())
        return {moment.hasOutbox() ? Which::Outbox : Which::Jobs, Which::Mails};
    if (counted == Counted::Charges && moment.wantsCharge())
        return {Which::Jobs, Which::Charges};
    return QList{Which::Jobs, Which::Requests} + outsideOf(moment);
}

ShownTable::Note ShownTable::noteOn(const Row &) const
{
    return {};
}

} // namespace retrylab
