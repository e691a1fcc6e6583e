#include "support/harm/harmoracle.h"

#include "simulation/engine/servicedispatcher.h"
#include "support/harm/harmfacts.h"

#include <QFileInfo>
#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>

#include <algorithm>

namespace retrylab::harmoracle {

namespace {

/// A read-only connection, so that judging a run does not change its files.
class FileReader
{
public:
    explicit FileReader(const QString &path) : m_name("harm-oracle:" + path)
    {
        QSqlDatabase database = QSqlDatabase::addDatabase("QSQLITE", m_name);
        database.setDatabaseName(path);
        database.setConnectOptions("QSQLITE_OPEN_READONLY");
        if (!database.open())
            m_error = database.lastError();
    }
    Q_DISABLE_COPY_MOVE(FileReader)
    ~FileReader() { QSqlDatabase::removeDatabase(m_name); }

    const QSqlError &error() const { return m_error; }

    template<typename Take>
    void forEachRow(const QString &sql, Take take)
    {
        if (m_error.isValid())
            return;
        QSqlQuery query(QSqlDatabase::database(m_name, false));
        query.setForwardOnly(true);
        for (query.exec(sql); query.next();)
            take(query);
        m_error = query.lastError();
    }

    bool isCorrupt()
    {
        constexpr int kCorrupt = 11, kNotADatabase = 26; // sqlite.org/rescode.html
        bool hasFinding = false;
        forEachRow("PRAGMA integrity_check", [&](const QSqlQuery &row) { hasFinding |= row.value(0).toString() != u"ok"; });
        const int code = m_error.nativeErrorCode().toInt() & 0xff;
        return hasFinding || code == kCorrupt || code == kNotADatabase;
    }

private:
    QString m_name;
    QSqlError m_error;
};

Tables readLabFile(FileReader &file)
{
    const auto text = [](const QSqlQuery &row, int column) {
        return row.isNull(column) ? QString() : row.value(column).toString();
    };
    const auto number = [](const QSqlQuery &row, int column) {
        return row.isNull(column) ? std::nullopt : std::optional(row.value(column).toLongLong());
    };
    QString keyColumns = "NULL, NULL";
    file.forEachRow("SELECT 1 FROM pragma_table_info('jobs') WHERE name='rid'",
                    [&](const QSqlQuery &) { keyColumns = "scope, rid"; });
    Tables tables;
    file.forEachRow("SELECT id, payload, " + keyColumns + " FROM jobs ORDER BY id", [&](const QSqlQuery &row) {
        tables.jobs << JobRow{row.value(0).toLongLong(), text(row, 1), text(row, 2), text(row, 3)};
    });
    file.forEachRow("SELECT rowid, scope, rid, payload, result FROM requests ORDER BY rowid", [&](const QSqlQuery &row) {
        tables.records << RecordRow{row.value(0).toLongLong(), text(row, 1), text(row, 2), text(row, 3), number(row, 4)};
    });
    file.forEachRow("SELECT id, recipient, text, sent_at FROM outbox ORDER BY id", [&](const QSqlQuery &row) {
        tables.outbox << OutboxRow{row.value(0).toLongLong(), text(row, 1), text(row, 2), number(row, 3)};
    });
    return tables;
}

OutsideTables readServicesFile(FileReader &file)
{
    OutsideTables tables;
    file.forEachRow("SELECT id FROM mails ORDER BY id",
                    [&](const QSqlQuery &row) { tables.mails.emplace_back().id = row.value(0).toLongLong(); });
    file.forEachRow("SELECT id, refunded FROM charges ORDER BY id", [&](const QSqlQuery &row) {
        ChargeRow &charge = tables.charges.emplace_back();
        charge.id = row.value(0).toLongLong();
        charge.refunded = row.value(1).toBool();
    });
    file.forEachRow("SELECT key FROM numbers",
                    [&](const QSqlQuery &row) { tables.numbers.emplace_back().key = row.value(0).toString(); });
    return tables;
}

/// What the rules ask about "the design", which can be two designs if retries have their own.
struct Needs
{
    int items = 1;
    bool email = false;
    bool charge = false;
    bool mayStoreNoRecord = false;
    bool freesReservations = false;
    bool checksAgeFirst = false;
};

Needs needsOf(const Experiment &experiment, const OperationFacts &operation)
{
    const auto storesRecord = [](Step step) { return writesTo(step, StepTarget::Records) || writesTo(step, StepTarget::Cache); };
    const auto isEffect = [](Step step) {
        return storesJob(step) || writesTo(step, StepTarget::Email) || writesTo(step, StepTarget::Outbox) ||
               writesTo(step, StepTarget::Payments);
    };
    const Design &retry = experiment.designOfTry(2);
    Needs needs;
    QList<const Design *> used{operation.hasFirstAttempt ? &experiment.design : &retry};
    if (operation.wasWrittenByRetry)
        used << &retry;
    for (const Design *design : std::as_const(used)) {
        needs.items = std::max(needs.items, design->itemCount());
        needs.email |= design->sendsMail();
        needs.charge |= design->charges();
        needs.mayStoreNoRecord |= std::ranges::none_of(design->steps, storesRecord);
    }
    needs.freesReservations = retry.leaseSeconds > 0 || retry.goesOnFromRecord();
    const qsizetype ageCheck = retry.steps.indexOf(Step::CheckAge);
    needs.checksAgeFirst = ageCheck >= 0 && std::ranges::none_of(retry.steps.first(ageCheck), isEffect);
    return needs;
}

struct JobFacts
{
    QList<int> perItem;
    int keyed = 0; ///< How many of them carry their key.
    bool wasReplacedByEarlier = false;
    bool isUnderForeignKey = false;
};

/// Applies the rules for values and for reused IDs. The result has an entry for each operation.
QList<JobFacts> jobsOf(const Facts &facts, int items)
{
    const QList<Write> &writes = facts.jobWrites;
    QList<JobFacts> jobs(facts.operations.size(), JobFacts{QList<int>(items, 0)});
    QList<bool> counts(writes.size(), true), isReplaced(writes.size(), false);
    for (qsizetype i = writes.size() - 1; i >= 0; --i) {
        qsizetype next = i + 1;
        while (next < writes.size() && writes[next].id != writes[i].id)
            ++next;
        if (next == writes.size())
            continue;
        const int owner = writes[i].operation, replacer = writes[next].operation;
        isReplaced[i] = true;
        counts[i] = replacer == owner ? counts[next] : replacer > owner;
        jobs[owner].wasReplacedByEarlier |= replacer < owner;
    }
    QHash<QString, int> ownerOfOldest;
    for (qsizetype i = 0; i < writes.size(); ++i) {
        if (!counts[i])
            continue;
        const Write &write = writes[i];
        JobFacts &own = jobs[write.operation];
        if (!ownerOfOldest.contains(write.key))
            ownerOfOldest.insert(write.key, write.operation);
        own.isUnderForeignKey |= ownerOfOldest[write.key] != write.operation;
        if (!isReplaced[i]) {
            ++own.perItem[write.item];
            own.keyed += !write.content.rid.isNull();
        }
    }
    for (qsizetype i = 0; i < writes.size(); ++i) { // However often a value was set and replaced, it is one job.
        JobFacts &own = jobs[writes[i].operation];
        if (counts[i] && isReplaced[i] && own.keyed == 0) {
            ++own.perItem[writes[i].item];
            own.keyed = 1;
        }
    }
    return jobs;
}

ExpectedOperation judgeOperation(const OperationFacts &facts, const JobFacts &jobs, const Needs &needs)
{
    ExpectedOperation own = facts.counts;
    own.jobs = jobs.perItem.first(needs.items);
    own.isAcknowledged = own.replies.contains(ReplyKind::New) || own.replies.contains(ReplyKind::Replay);

    const int mostCopies = std::max({std::ranges::max(own.jobs), own.emails, own.charges});
    const bool lacksJob = own.jobs.contains(0);
    const bool lacksEffect = lacksJob || (needs.email && own.emails == 0 && own.unsent == 0) ||
                             (needs.charge && own.charges == 0);
    const bool isStuck = lacksJob && own.replies.contains(ReplyKind::InProgress) && own.inProgress > 0 &&
                         !needs.freesReservations;
    const int records = own.records > 0 ? own.records : own.cacheEntries > 0 ? own.cacheEntries : jobs.keyed;
    const bool isGuardedByAge = facts.wasRefusedAsTooOld && needs.checksAgeFirst;
    const bool mayHaveNoRecord = needs.mayStoreNoRecord || facts.wasRecordDeleted || isGuardedByAge;
    const bool isComplete = !lacksEffect && (records == 0 ? mayHaveNoRecord : records == 1 && own.inProgress == 0);

    if (mostCopies > 1)
        own.harms << "duplicate";
    if ((own.isAcknowledged && lacksEffect) || jobs.wasReplacedByEarlier || isStuck)
        own.harms << "lost";
    if (jobs.isUnderForeignKey)
        own.harms << "reused-id";
    if (own.harms.isEmpty() && (records > 0 || mostCopies > 0) && !isComplete)
        own.harms << "half";
    own.verdict = own.harms.value(0, isComplete ? "once" : "nothing");
    own.hasNoRecord = own.verdict == u"once" && records == 0 && !isGuardedByAge;
    own.isCorrectlyRefused = own.verdict == u"nothing" && facts.wasRefusedForReuse;
    return own;
}

QString verdictOfRun(const QList<ExpectedOperation> &operations)
{
    for (const char *verdict : {"lost", "duplicate", "reused-id", "half", "nothing", "once"}) {
        const auto decides = [verdict](const ExpectedOperation &one) {
            return one.verdict == verdict && !one.isCorrectlyRefused;
        };
        if (std::ranges::any_of(operations, decides))
            return verdict;
    }
    return "nothing";
}

ExpectedRun undecided(const QString &reason)
{
    return {{}, {}, reason};
}

ExpectedRun judgeRun(const Recording &run, const QString &labFile)
{
    FileReader file(run.file);
    if (file.isCorrupt())
        return {{}, "corrupt", {}};
    const Tables lab = readLabFile(file);
    if (file.error().isValid())
        return undecided("cannot read the lab file: " + file.error().databaseText());
    OutsideTables outside;
    if (const QString path = outsidePathOf(labFile); QFileInfo::exists(path)) {
        FileReader services(path);
        outside = readServicesFile(services);
        if (services.error().isValid())
            return undecided("cannot read the services' file: " + services.error().databaseText());
    }
    EventReader reader(run.experiment);
    for (const Event &event : run.events)
        reader.read(event);
    const Facts facts = reader.finish(lab, outside);
    if (!facts.skipReason.isEmpty())
        return undecided(facts.skipReason);
    const int mostItems = std::max({1, run.experiment.design.itemCount(), run.experiment.designOfTry(2).itemCount()});
    const QList<JobFacts> jobs = jobsOf(facts, mostItems);
    ExpectedRun expected;
    for (qsizetype i = 0; i < facts.operations.size(); ++i)
        expected.operations << judgeOperation(facts.operations[i], jobs[i], needsOf(run.experiment, facts.operations[i]));
    expected.verdict = verdictOfRun(expected.operations);
    return expected;
}

QString lineOf(const ExpectedOperation &one)
{
    QStringList parts{one.harms.isEmpty() ? one.verdict : one.harms.join(" + ")}, jobs, replies;
    if (one.hasNoRecord)
        parts << "no record";
    if (one.isCorrectlyRefused)
        parts << "correctly refused";
    for (const int count : one.jobs)
        jobs << QString::number(count);
    parts << "jobs " + jobs.join(u'/');
    const QList<std::pair<QString, int>> counts{
        {"records", one.records}, {"in progress", one.inProgress}, {"cache entries", one.cacheEntries},
        {"emails", one.emails},   {"unsent", one.unsent},          {"marked sent", one.markedSent},
        {"charges", one.charges}, {"refunds", one.refunds}};
    for (const auto &[name, count] : counts) {
        if (count > 0)
            parts << name + u' ' + QString::number(count);
    }
    for (const ReplyKind kind : one.replies)
        replies << replyWord(kind);
    parts << (replies.isEmpty() ? "no reply" : "told " + replies.join(u' '));
    return one.request.reference() + u' ' + one.request.payload + " -> " + parts.join(", ");
}

} // namespace

} // namespace retrylab::harmoracle

namespace retrylab {

QString ExpectedRun::summary() const
{
    QStringList lines{skipReason.isEmpty() ? verdict : "undecided: " + skipReason};
    for (const ExpectedOperation &one : operations)
        lines << "  " + harmoracle::lineOf(one);
    return lines.join(u'\n');
}

ExpectedRun expectedResult(const Recording &run, const QString &labFile)
{
    return harmoracle::judgeRun(run, labFile);
}

} // namespace retrylab
