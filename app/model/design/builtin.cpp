#include "model/design/builtin.h"

#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

enum class Group { OneDatabase, CuttingCorners, LongJobs, LateRetries, Queues, Caches, Email, Payment, Values };

struct GroupRow
{
    Group group;
    const char *title;
    const char *use;
};

constexpr GroupRow kGroupRows[] = {
    {Group::OneDatabase, QT_TRANSLATE_NOOP("Design", "All in one database"),
     QT_TRANSLATE_NOOP("Design", "The effect is a row in the same database.")},
    {Group::CuttingCorners, QT_TRANSLATE_NOOP("Design", "Cutting corners"),
     QT_TRANSLATE_NOOP("Design", "Each leaves something out. Does it matter?")},
    {Group::LongJobs, QT_TRANSLATE_NOOP("Design", "Long jobs"),
     QT_TRANSLATE_NOOP("Design", "Retries see that the job is in progress.")},
    {Group::LateRetries, QT_TRANSLATE_NOOP("Design", "Late retries"),
     QT_TRANSLATE_NOOP("Design", "A retry may arrive after the record expires.")},
    {Group::Queues, QT_TRANSLATE_NOOP("Design", "Queues"),
     QT_TRANSLATE_NOOP("Design", "A message is redelivered until acknowledged.")},
    {Group::Caches, QT_TRANSLATE_NOOP("Design", "Caches"), QT_TRANSLATE_NOOP("Design", "The key is kept in a separate store.")},
    {Group::Email, QT_TRANSLATE_NOOP("Design", "Email"), QT_TRANSLATE_NOOP("Design", "ROLLBACK cannot undo an email.")},
    {Group::Payment, QT_TRANSLATE_NOOP("Design", "Payment"),
     QT_TRANSLATE_NOOP("Design", "An external service charges, and may deduplicate.")},
    {Group::Values, QT_TRANSLATE_NOOP("Design", "Setting a value"), QT_TRANSLATE_NOOP("Design", "Naturally idempotent.")},
};

struct DesignRow
{
    Group group;
    Design design;
    const char *title;
    const char *summary;  ///< %1 is the lease in seconds.
    QStringView fix = {}; ///< The ID of the design that corrects it; see correctedDesign().
};

/// Append a new row, whatever its group: commands print the rows in this order, which releases have fixed.
const QList<DesignRow> &designRows()
{
    using enum Step;
    static const QList<DesignRow> rows{
        {Group::OneDatabase,
         {.id = QStringLiteral("one-commit"), .steps = {BeginImmediate, LookUp, InsertJob, InsertRecord, Commit, Reply}},
         QT_TRANSLATE_NOOP("Design", "effect and record in one COMMIT"),
         QT_TRANSLATE_NOOP(
             "Design", "Takes the write lock, looks up the record, and stores the job and the record atomically in one COMMIT."),
         u"refuse-old"},
        {Group::OneDatabase,
         {.id = QStringLiteral("deferred-begin"), .steps = {BeginDeferred, LookUp, InsertJob, InsertRecord, Commit, Reply}},
         QT_TRANSLATE_NOOP("Design", "one COMMIT, deferred BEGIN"),
         QT_TRANSLATE_NOOP("Design",
                           "Takes locks only when needed. If a reader tries to write after another worker has started writing, "
                           "it gets BUSY at once, regardless of the lock wait. It rolls back, and the retry starts over."),
         u"refuse-old"},
        {Group::OneDatabase,
         {.id = QStringLiteral("claim-first"), .steps = {BeginDeferred, ReserveRecord, InsertJob, FinishRecord, Commit, Reply}},
         QT_TRANSLATE_NOOP("Design", "claim the key first, one COMMIT"),
         QT_TRANSLATE_NOOP(
             "Design",
             "Claims the key with INSERT … ON CONFLICT DO NOTHING, without a lookup first. If the key exists, replies from the "
             "record. Key, job and result commit atomically; a key committed separately would be an in-progress key."),
         u"refuse-old"},
        {Group::OneDatabase,
         {.id = QStringLiteral("job-with-key"), .steps = {InsertKeyedJob, Reply}},
         QT_TRANSLATE_NOOP("Design", "key stored on the job"),
         QT_TRANSLATE_NOOP("Design", "Stores the scope and request ID in the job row under a unique constraint, with no separate "
                                     "record. One INSERT stores both job and key.")},
        {Group::CuttingCorners,
         {.id = QStringLiteral("effect-only"), .steps = {InsertJob, Reply}},
         QT_TRANSLATE_NOOP("Design", "effect only, no record"),
         QT_TRANSLATE_NOOP("Design", "Inserts the job but never records the request. Like “add 10 to the balance”, this is not "
                                     "idempotent: every retry repeats the effect."),
         u"one-commit"},
        {Group::CuttingCorners,
         {.id = QStringLiteral("effect-first"), .steps = {LookUp, InsertJob, InsertRecord, Reply}},
         QT_TRANSLATE_NOOP("Design", "effect first, record later"),
         QT_TRANSLATE_NOOP("Design", "Commits the job, then the record. In between, the job has no record."),
         u"one-commit"},
        {Group::CuttingCorners,
         {.id = QStringLiteral("record-first"), .steps = {LookUp, InsertRecord, InsertJob, Reply}},
         QT_TRANSLATE_NOOP("Design", "record first, effect later"),
         QT_TRANSLATE_NOOP("Design",
                           "Commits the record, then the job. In between, the record refers to a job that does not exist."),
         u"one-commit"},
        {Group::CuttingCorners,
         {.id = QStringLiteral("lookup-outside"), .steps = {LookUp, BeginImmediate, InsertJob, InsertRecord, Commit, Reply}},
         QT_TRANSLATE_NOOP("Design", "lookup outside the transaction"),
         QT_TRANSLATE_NOOP("Design",
                           "Looks up the record before the transaction begins. The primary key is the last line of defence."),
         u"one-commit"},
        {Group::CuttingCorners,
         {.id = QStringLiteral("lookup-outside-no-key"),
          .steps = {LookUp, BeginImmediate, InsertJob, InsertRecord, Commit, Reply},
          .recordKey = false},
         QT_TRANSLATE_NOOP("Design", "lookup outside, no primary key"),
         QT_TRANSLATE_NOOP(
             "Design", "Looks up the record before the transaction begins, with no primary key to reject a duplicate record."),
         u"one-commit"},
        {Group::CuttingCorners,
         {.id = QStringLiteral("memory-only"), .steps = {LookUpMemory, InsertJob, Remember, Reply}},
         QT_TRANSLATE_NOOP("Design", "record in memory only"),
         QT_TRANSLATE_NOOP("Design",
                           "Stores completed requests in an in-memory dictionary, which is lost when the worker crashes."),
         u"one-commit"},
        {Group::LongJobs,
         {.id = QStringLiteral("in-progress-key"),
          .steps = {LookUp, ReserveRecord, BeginImmediate, InsertJob, FinishRecord, Commit, Reply}},
         QT_TRANSLATE_NOOP("Design", "in-progress key"),
         QT_TRANSLATE_NOOP("Design", "Commits the key as in progress, then commits the job with the completed record. While the "
                                     "key is in progress, other attempts are told to retry later."),
         u"in-progress-lease"},
        // The lease is longer than the default lock wait, so that waiting alone never costs a worker its key.
        {Group::LongJobs,
         {.id = QStringLiteral("in-progress-lease"),
          .steps = {LookUp, ReserveRecord, BeginImmediate, InsertJob, FinishRecord, Commit, Reply},
          .leaseSeconds = 15},
         QT_TRANSLATE_NOOP("Design", "lease on an in-progress key"),
         QT_TRANSLATE_NOOP("Design", "Adds a %1 s lease to the in-progress key. Once it expires, another attempt can take over, "
                                     "and the old holder cannot complete the record (fencing).")},
        {Group::LateRetries,
         {.id = QStringLiteral("refuse-old"),
          .steps = {BeginImmediate, LookUp, CheckAge, InsertJob, InsertRecord, Commit, Reply}},
         QT_TRANSLATE_NOOP("Design", "one COMMIT, old requests refused"),
         QT_TRANSLATE_NOOP("Design", "If there is no record, checks when the request was first sent. A request so old that its "
                                     "record may have expired is rejected rather than processed again."),
         u"job-with-key"},
        {Group::Queues,
         {.id = QStringLiteral("queue-done-first"),
          .steps = {BeginImmediate, InsertJob, Reply, Commit},
          .vocabulary = Vocabulary::Queue},
         QT_TRANSLATE_NOOP("Design", "queue: ack before COMMIT"),
         QT_TRANSLATE_NOOP("Design", "The client is a queue and the reply is the ack. A crash between the ack and COMMIT loses "
                                     "the job, because the queue does not redeliver."),
         u"queue-inbox"},
        {Group::Queues,
         {.id = QStringLiteral("queue-done-last"),
          .steps = {BeginImmediate, InsertJob, Commit, Reply},
          .vocabulary = Vocabulary::Queue},
         QT_TRANSLATE_NOOP("Design", "queue: ack after COMMIT"),
         QT_TRANSLATE_NOOP("Design", "The client is a queue and the reply is the ack. After a crash between COMMIT and the ack, "
                                     "the queue redelivers the message and the duplicate goes undetected."),
         u"queue-inbox"},
        {Group::Queues,
         {.id = QStringLiteral("queue-inbox"),
          .steps = {BeginImmediate, LookUp, InsertRecord, InsertJob, Commit, Reply},
          .vocabulary = Vocabulary::Queue},
         QT_TRANSLATE_NOOP("Design", "queue with an inbox"),
         QT_TRANSLATE_NOOP("Design", "Commits each message ID to an inbox together with its job. A redelivered message is "
                                     "acknowledged without being processed again.")},
        {Group::Caches,
         {.id = QStringLiteral("cache-before-commit"),
          .steps = {BeginImmediate, LookUpCache, InsertJob, KeepInCache, Commit, Reply}},
         QT_TRANSLATE_NOOP("Design", "key in a cache, before COMMIT"),
         QT_TRANSLATE_NOOP("Design", "Looks up the key in a cache and stores it there before COMMIT. After a crash in between, "
                                     "the cache refers to a job that does not exist."),
         u"one-commit"},
        {Group::Caches,
         {.id = QStringLiteral("cache-after-commit"),
          .steps = {BeginImmediate, LookUpCache, InsertJob, Commit, KeepInCache, Reply}},
         QT_TRANSLATE_NOOP("Design", "key in a cache, after COMMIT"),
         QT_TRANSLATE_NOOP("Design", "Looks up the key in a cache and stores it there after COMMIT. After a crash in between, or "
                                     "a cache restart, the job exists but its key is missing."),
         u"one-commit"},
        {Group::Email,
         {.id = QStringLiteral("mail-before-commit"),
          .steps = {BeginImmediate, LookUp, InsertJob, InsertRecord, SendMail, Commit, Reply}},
         QT_TRANSLATE_NOOP("Design", "email before COMMIT"),
         QT_TRANSLATE_NOOP("Design", "Sends the email inside the transaction, before COMMIT. ROLLBACK cannot undo an email."),
         u"outbox"},
        {Group::Email,
         {.id = QStringLiteral("mail-after-commit"),
          .steps = {BeginImmediate, LookUp, InsertJob, InsertRecord, Commit, SendMail, Reply}},
         QT_TRANSLATE_NOOP("Design", "email after COMMIT"),
         QT_TRANSLATE_NOOP("Design", "Commits the job and record, then sends the email. After a crash in between, the retry "
                                     "finds the record and sends nothing."),
         u"outbox"},
        {Group::Email,
         {.id = QStringLiteral("outbox"),
          .steps = {BeginImmediate, LookUp, InsertJob, InsertRecord, InsertOutbox, Commit, Reply},
          .relay = {PickMessage, SendMessage, MarkSent}},
         QT_TRANSLATE_NOOP("Design", "outbox and relay"),
         QT_TRANSLATE_NOOP("Design", "Transactional outbox: commits the message, job and record atomically. A separate relay "
                                     "process sends each message, then marks it as sent.")},
        {Group::Email,
         {.id = QStringLiteral("outbox-mark-first"),
          .steps = {BeginImmediate, LookUp, InsertJob, InsertRecord, InsertOutbox, Commit, Reply},
          .relay = {PickMessage, MarkSent, SendMessage}},
         QT_TRANSLATE_NOOP("Design", "outbox, relay marks first"),
         QT_TRANSLATE_NOOP("Design", "Uses an outbox, but the relay marks each message as sent before sending it. After a crash "
                                     "in between, it is never sent."),
         u"outbox"},
        {Group::Payment,
         {.id = QStringLiteral("payment-no-key"),
          .steps = {BeginImmediate, LookUp, InsertJob, InsertRecord, Charge, Commit, Reply}},
         QT_TRANSLATE_NOOP("Design", "payment without a key"),
         QT_TRANSLATE_NOOP("Design", "Calls the payment service before COMMIT, with no idempotency key to identify a retry."),
         u"payment-with-key"},
        {Group::Payment,
         {.id = QStringLiteral("payment-with-key"),
          .steps = {BeginImmediate, LookUp, InsertJob, InsertRecord, ChargeWithKey, Commit, Reply}},
         QT_TRANSLATE_NOOP("Design", "payment with an idempotency key"),
         QT_TRANSLATE_NOOP(
             "Design",
             "Passes the scope and request ID to the payment service as an idempotency key, so the service deduplicates "
             "retries."),
         u"payment-phases"},
        {Group::Payment,
         {.id = QStringLiteral("payment-after-commit"),
          .steps = {BeginImmediate, LookUp, InsertJob, InsertRecord, Commit, ChargeWithKey, Reply}},
         QT_TRANSLATE_NOOP("Design", "payment after COMMIT"),
         QT_TRANSLATE_NOOP(
             "Design",
             "Commits the job and record, then calls the payment service. After a crash in between, no charge is ever made."),
         u"payment-with-key"},
        {Group::Payment,
         {.id = QStringLiteral("payment-phases"),
          .steps = {BeginImmediate, LookUp, InsertKeyedJob, ReserveRecord, Commit, ChargeWithKey, FinishRecord, Reply}},
         QT_TRANSLATE_NOOP("Design", "payment with recovery points"),
         QT_TRANSLATE_NOOP("Design", "Commits the job with an in-progress record, charges with the scope and request ID as the "
                                     "key, then stores the result. A retry resumes where the last attempt stopped.")},
        {Group::Values,
         {.id = QStringLiteral("set-value"), .steps = {SetValue, Reply}},
         QT_TRANSLATE_NOOP("Design", "set a value"),
         QT_TRANSLATE_NOOP("Design", "Sets one value per client, such as an address. This is idempotent even without a record, "
                                     "but a delayed old request can overwrite a newer value."),
         u"set-value-version"},
        {Group::Values,
         {.id = QStringLiteral("set-value-version"), .steps = {BeginImmediate, CheckVersion, SetValue, Commit, Reply}},
         QT_TRANSLATE_NOOP("Design", "set a value with a version check"),
         QT_TRANSLATE_NOOP(
             "Design", "Each request names its predecessor, and is rejected if another request has changed the value since.")},
    };
    return rows;
}

const DesignRow *designRowOf(QStringView id)
{
    const QList<DesignRow> &rows = designRows();
    const auto found = std::ranges::find_if(rows, [id](const DesignRow &row) { return row.design.id == id; });
    return found == rows.end() ? nullptr : &*found;
}

QList<Design> designsOfRows(const QList<DesignRow> &rows)
{
    QList<Design> designs;
    for (const DesignRow &row : rows)
        designs << row.design;
    return designs;
}

} // namespace

QString Design::title() const
{
    if (!ownTitle.isEmpty())
        return ownTitle;
    const DesignRow *row = designRowOf(id);
    return row ? DesignText::tr(row->title) : id;
}

QString Design::summary() const
{
    if (!ownTitle.isEmpty()) {
        QStringList names;
        for (Step step : steps)
            names << stepLine(*this, step);
        return names.join(QStringLiteral(" → "));
    }
    const DesignRow *row = designRowOf(id);
    return row ? DesignText::tr(row->summary).replace(QStringLiteral("%1"), QString::number(leaseSeconds)) : QString();
}

const QList<Design> &builtInDesigns()
{
    static const QList<Design> designs = [] {
        QList<DesignRow> rows = designRows();
        std::ranges::stable_sort(rows, {}, &DesignRow::group);
        return designsOfRows(rows);
    }();
    return designs;
}

QList<Design> designsInReleaseOrder()
{
    return designsOfRows(designRows());
}

const Design *correctedDesign(const Design &design)
{
    const DesignRow *row = designRowOf(design.id);
    const Design *fix = row ? findDesign(row->fix) : nullptr;
    Q_ASSERT(fix || !row || row->fix.isEmpty());
    return fix;
}

const Design *findDesign(QStringView id)
{
    const QList<Design> &designs = builtInDesigns();
    const auto found = std::ranges::find_if(designs, [id](const Design &design) { return design.id == id; });
    return found == designs.end() ? nullptr : &*found;
}

QList<DesignGroup> designGroups()
{
    QList<DesignGroup> groups;
    for (const GroupRow &group : kGroupRows) {
        QStringList ids;
        for (const DesignRow &row : designRows()) {
            if (row.group == group.group)
                ids << row.design.id;
        }
        groups.append({DesignText::tr(group.title), DesignText::tr(group.use), ids});
    }
    return groups;
}

} // namespace retrylab
