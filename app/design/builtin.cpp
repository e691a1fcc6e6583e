// The built-in designs, with their titles and summaries.
#include "design/design.h"

#include "i18n/contexts.h"

namespace retrylab {

QString Design::title() const
{
    if (!ownTitle.isEmpty())
        return ownTitle;
    if (id == u"one-commit")
        return DesignText::tr("effect and record in one COMMIT");
    if (id == u"deferred-begin")
        return DesignText::tr("one COMMIT, deferred BEGIN");
    if (id == u"claim-first")
        return DesignText::tr("claim the key first, one COMMIT");
    if (id == u"job-with-key")
        return DesignText::tr("key stored on the job");
    if (id == u"effect-only")
        return DesignText::tr("effect only, no record");
    if (id == u"effect-first")
        return DesignText::tr("effect first, record later");
    if (id == u"record-first")
        return DesignText::tr("record first, effect later");
    if (id == u"lookup-outside")
        return DesignText::tr("lookup outside the transaction");
    if (id == u"lookup-outside-no-key")
        return DesignText::tr("lookup outside, no primary key");
    if (id == u"memory-only")
        return DesignText::tr("record in memory only");
    if (id == u"in-progress-key")
        return DesignText::tr("in-progress key");
    if (id == u"in-progress-lease")
        return DesignText::tr("lease on an in-progress key");
    if (id == u"refuse-old")
        return DesignText::tr("one COMMIT, old requests refused");
    if (id == u"queue-done-first")
        return DesignText::tr("queue: ack before COMMIT");
    if (id == u"queue-done-last")
        return DesignText::tr("queue: ack after COMMIT");
    if (id == u"queue-inbox")
        return DesignText::tr("queue with an inbox");
    if (id == u"cache-before-commit")
        return DesignText::tr("key in a cache, before COMMIT");
    if (id == u"cache-after-commit")
        return DesignText::tr("key in a cache, after COMMIT");
    if (id == u"mail-before-commit")
        return DesignText::tr("email before COMMIT");
    if (id == u"mail-after-commit")
        return DesignText::tr("email after COMMIT");
    if (id == u"outbox")
        return DesignText::tr("outbox and relay");
    if (id == u"outbox-mark-first")
        return DesignText::tr("outbox, relay marks first");
    if (id == u"payment-no-key")
        return DesignText::tr("payment without a key");
    if (id == u"payment-with-key")
        return DesignText::tr("payment with an idempotency key");
    if (id == u"payment-after-commit")
        return DesignText::tr("payment after COMMIT");
    if (id == u"payment-phases")
        return DesignText::tr("payment with recovery points");
    if (id == u"set-value")
        return DesignText::tr("set a value");
    if (id == u"set-value-version")
        return DesignText::tr("set a value with a version check");
    return id;
}

QString Design::summary() const
{
    if (!ownTitle.isEmpty()) {
        QStringList names;
        for (Step step : steps)
            names << stepLine(step);
        return names.join(QStringLiteral(" → "));
    }
    if (id == u"one-commit")
        return DesignText::tr(
            "Takes the write lock, looks up the record, and stores the job and the record atomically in one COMMIT.");
    if (id == u"deferred-begin")
        return DesignText::tr("Takes locks only when needed. If a reader tries to write after another worker has started "
                              "writing, it gets BUSY at once, regardless of the lock wait. It rolls back, and the retry starts "
                              "over.");
    if (id == u"claim-first")
        return DesignText::tr("Claims the key with INSERT … ON CONFLICT DO NOTHING, without a lookup first. If the key exists, "
                              "replies from the record. Key, job and result commit atomically; a key committed separately "
                              "would be an in-progress key.");
    if (id == u"job-with-key")
        return DesignText::tr("Stores the scope and request ID in the job row under a unique constraint, with no separate "
                              "record. One INSERT stores both job and key.");
    if (id == u"effect-only")
        return DesignText::tr("Inserts the job but never records the request. Like “add 10 to the balance”, this is not "
                              "idempotent: every retry repeats the effect.");
    if (id == u"effect-first")
        return DesignText::tr("Commits the job, then the record. In between, the job has no record.");
    if (id == u"record-first")
        return DesignText::tr("Commits the record, then the job. In between, the record refers to a job that does not exist.");
    if (id == u"lookup-outside")
        return DesignText::tr("Looks up the record before the transaction begins. The primary key is the last line of defence.");
    if (id == u"lookup-outside-no-key")
        return DesignText::tr(
            "Looks up the record before the transaction begins, with no primary key to reject a duplicate record.");
    if (id == u"memory-only")
        return DesignText::tr("Stores completed requests in an in-memory dictionary, which is lost when the worker crashes.");
    if (id == u"in-progress-key") {
        return DesignText::tr("Commits the key as in progress, then commits the job with the completed record. While the key "
                              "is in progress, other attempts are told to retry later.");
    }
    if (id == u"in-progress-lease") {
        return DesignText::tr("Adds a %1 s lease to the in-progress key. Once it expires, another attempt can take over, and "
                              "the old holder cannot complete the record (fencing).")
            .arg(leaseSeconds);
    }
    if (id == u"refuse-old") {
        return DesignText::tr("If there is no record, checks when the request was first sent. A request so old that its record "
                              "may have expired is rejected rather than processed again.");
    }
    if (id == u"queue-done-first")
        return DesignText::tr("The client is a queue and the reply is the ack. A crash between the ack and COMMIT loses the "
                              "job, because the queue does not redeliver.");
    if (id == u"queue-done-last")
        return DesignText::tr("The client is a queue and the reply is the ack. After a crash between COMMIT and the ack, the "
                              "queue redelivers the message and the duplicate goes undetected.");
    if (id == u"queue-inbox")
        return DesignText::tr("Commits each message ID to an inbox together with its job. A redelivered message is "
                              "acknowledged without being processed again.");
    if (id == u"cache-before-commit")
        return DesignText::tr("Looks up the key in a cache and stores it there before COMMIT. After a crash in between, the "
                              "cache refers to a job that does not exist.");
    if (id == u"cache-after-commit")
        return DesignText::tr("Looks up the key in a cache and stores it there after COMMIT. After a crash in between, or a "
                              "cache restart, the job exists but its key is missing.");
    if (id == u"mail-before-commit")
        return DesignText::tr("Sends the email inside the transaction, before COMMIT. ROLLBACK cannot undo an email.");
    if (id == u"mail-after-commit")
        return DesignText::tr("Commits the job and record, then sends the email. After a crash in between, the retry finds the "
                              "record and sends nothing.");
    if (id == u"outbox") {
        return DesignText::tr(
            "Transactional outbox: commits the message, job and record atomically. A separate relay process sends each "
            "message, then marks it as sent.");
    }
    if (id == u"outbox-mark-first")
        return DesignText::tr("Uses an outbox, but the relay marks each message as sent before sending it. After a crash in "
                              "between, it is never sent.");
    if (id == u"payment-no-key")
        return DesignText::tr("Calls the payment service before COMMIT, with no idempotency key to identify a retry.");
    if (id == u"payment-with-key")
        return DesignText::tr(
            "Passes the request ID to the payment service as an idempotency key, so the service deduplicates retries.");
    if (id == u"payment-after-commit")
        return DesignText::tr(
            "Commits the job and record, then calls the payment service. After a crash in between, no charge is ever made.");
    if (id == u"payment-phases")
        return DesignText::tr(
            "Commits the job with an in-progress record, charges with the request ID as the key, then stores the result. A "
            "retry resumes where the last attempt stopped.");
    if (id == u"set-value")
        return DesignText::tr("Sets one value per client, such as an address. This is idempotent even without a record, but a "
                              "delayed old request can overwrite a newer value.");
    if (id == u"set-value-version")
        return DesignText::tr(
            "Each request names its predecessor, and is rejected if another request has changed the value since.");
    return {};
}

const QList<Design> &builtInDesigns()
{
    using enum Step;
    static const QList<Step> reserving{LookUp, ReserveRecord, BeginImmediate, InsertJob, FinishRecord, Commit, Reply};
    const auto withinCommit = [](Step effect) {
        return QList<Step>{BeginImmediate, LookUp, InsertJob, InsertRecord, effect, Commit, Reply};
    };
    const auto afterCommit = [](Step effect) {
        return QList<Step>{BeginImmediate, LookUp, InsertJob, InsertRecord, Commit, effect, Reply};
    };
    static const QList<Design> designs{
        {QStringLiteral("one-commit"), {BeginImmediate, LookUp, InsertJob, InsertRecord, Commit, Reply}},
        {QStringLiteral("deferred-begin"), {BeginDeferred, LookUp, InsertJob, InsertRecord, Commit, Reply}},
        {QStringLiteral("claim-first"), {BeginDeferred, ReserveRecord, InsertJob, FinishRecord, Commit, Reply}},
        {QStringLiteral("job-with-key"), {InsertKeyedJob, Reply}},
        {QStringLiteral("effect-only"), {InsertJob, Reply}},
        {QStringLiteral("effect-first"), {LookUp, InsertJob, InsertRecord, Reply}},
        {QStringLiteral("record-first"), {LookUp, InsertRecord, InsertJob, Reply}},
        {QStringLiteral("lookup-outside"), {LookUp, BeginImmediate, InsertJob, InsertRecord, Commit, Reply}},
        {QStringLiteral("lookup-outside-no-key"), {LookUp, BeginImmediate, InsertJob, InsertRecord, Commit, Reply}, false},
        {QStringLiteral("memory-only"), {LookUpMemory, InsertJob, Remember, Reply}},
        {QStringLiteral("in-progress-key"), reserving},
        // Longer than a worker may wait for a lock by default, so that waiting alone costs nobody its key.
        {QStringLiteral("in-progress-lease"), reserving, true, 15},
        {QStringLiteral("refuse-old"), {BeginImmediate, LookUp, CheckAge, InsertJob, InsertRecord, Commit, Reply}},
        {.id = QStringLiteral("queue-done-first"),
         .steps = {BeginImmediate, InsertJob, Reply, Commit},
         .vocabulary = Vocabulary::Queue},
        {.id = QStringLiteral("queue-done-last"),
         .steps = {BeginImmediate, InsertJob, Commit, Reply},
         .vocabulary = Vocabulary::Queue},
        {.id = QStringLiteral("queue-inbox"),
         .steps = {BeginImmediate, LookUp, InsertRecord, InsertJob, Commit, Reply},
         .vocabulary = Vocabulary::Queue},
        {QStringLiteral("cache-before-commit"), {BeginImmediate, LookUpCache, InsertJob, KeepInCache, Commit, Reply}},
        {QStringLiteral("cache-after-commit"), {BeginImmediate, LookUpCache, InsertJob, Commit, KeepInCache, Reply}},
        {QStringLiteral("mail-before-commit"), withinCommit(SendMail)},
        {QStringLiteral("mail-after-commit"), afterCommit(SendMail)},
        {.id = QStringLiteral("outbox"), .steps = withinCommit(InsertOutbox), .relay = {PickMessage, SendMessage, MarkSent}},
        {.id = QStringLiteral("outbox-mark-first"),
         .steps = withinCommit(InsertOutbox),
         .relay = {PickMessage, MarkSent, SendMessage}},
        {QStringLiteral("payment-no-key"), withinCommit(Charge)},
        {QStringLiteral("payment-with-key"), withinCommit(ChargeWithKey)},
        {QStringLiteral("payment-after-commit"), afterCommit(ChargeWithKey)},
        {QStringLiteral("payment-phases"),
         {BeginImmediate, LookUp, InsertKeyedJob, ReserveRecord, Commit, ChargeWithKey, FinishRecord, Reply}},
        {QStringLiteral("set-value"), {SetValue, Reply}},
        {QStringLiteral("set-value-version"), {BeginImmediate, CheckVersion, SetValue, Commit, Reply}},
    };
    return designs;
}

const Design *findDesign(QStringView id)
{
    const auto &designs = builtInDesigns();
    const auto found = std::find_if(designs.begin(), designs.end(), [id](const Design &d) { return d.id == id; });
    return found == designs.end() ? nullptr : &*found;
}

QList<DesignGroup> designGroups()
{
    const auto group = [](const QString &title, const QString &use, const char *ids) {
        return DesignGroup{title, use, QString::fromLatin1(ids).split(u' ')};
    };
    return {
        group(DesignText::tr("All in one database"), DesignText::tr("The effect is a row in the same database."),
              "one-commit deferred-begin claim-first job-with-key"),
        group(DesignText::tr("Cutting corners"), DesignText::tr("Each leaves something out. Does it matter?"),
              "effect-only effect-first record-first lookup-outside lookup-outside-no-key memory-only"),
        group(DesignText::tr("Long jobs"), DesignText::tr("Retries see that the job is in progress."),
              "in-progress-key in-progress-lease"),
        group(DesignText::tr("Late retries"), DesignText::tr("A retry may arrive after the record expires."), "refuse-old"),
        group(DesignText::tr("Queues"), DesignText::tr("A message is redelivered until acknowledged."),
              "queue-done-first queue-done-last queue-inbox"),
        group(DesignText::tr("Caches"), DesignText::tr("The key is kept in a separate store."),
              "cache-before-commit cache-after-commit"),
        group(DesignText::tr("Email"), DesignText::tr("ROLLBACK cannot undo an email."),
              "mail-before-commit mail-after-commit outbox outbox-mark-first"),
        group(DesignText::tr("Payment"), DesignText::tr("An external service charges, and may deduplicate."),
              "payment-no-key payment-with-key payment-after-commit payment-phases"),
        group(DesignText::tr("Setting a value"), DesignText::tr("Naturally idempotent."), "set-value set-value-version"),
    };
}

} // namespace retrylab
