#include "narration/whytopics.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct TopicText
{
    Q_DECLARE_TR_FUNCTIONS(Why)
};

/// A gap between an effect and its record has other remedies if the effect is outside the database.
QString lessonOfGap(const Cause &cause, const QString &forJobs)
{
    return cause.byRelay ? u"14-outbox"_s : cause.effect == Counted::Jobs ? forJobs : u"13-mail-and-payment"_s;
}

WhyTopic topicOfVerdict(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Once:
        return {
            TopicText::tr("No effect was duplicated or lost"),
            TopicText::tr("A request may be delivered several times and still take effect exactly once. One run tests only the "
                          "faults and the interleaving that occurred in it, so try other kill points and interleavings too."),
            u"80-where-did-it-crash"_s};
    case Verdict::OnceNoRecord:
        return {
            TopicText::tr("Done once, with no record"),
            TopicText::tr(
                "Without a durable record, the server cannot reliably detect a retry. A request is then done once only as long "
                "as no further attempt is processed."),
            u"80-where-did-it-crash"_s};
    case Verdict::Nothing:
        return {TopicText::tr("Not done"),
                TopicText::tr("A request that leaves no effect and gets no success reply is not done, but it is not lost either: "
                              "nothing was promised, and the client can send it again."),
                u"80-where-did-it-crash"_s};
    case Verdict::Corrupt:
        return {
            TopicText::tr("The database is corrupt"),
            TopicText::tr("A database that fails SQLite’s integrity check cannot be trusted, so no request is judged. This can "
                          "happen if only some of a commit’s writes reach the disk, or if another program damages the file."),
            u"10-power-cut"_s};
    case Verdict::Half:
        return {TopicText::tr("Only partly done"),
                TopicText::tr("A request is half done if some of its effects and its record exist without the others.")};
    case Verdict::ReusedId:
        return {TopicText::tr("A reused ID was accepted"),
                TopicText::tr("A request ID that comes with a different payload is another request, not a retry. The server "
                              "should reject it.")};
    case Verdict::Duplicate:
        return {
            TopicText::tr("An effect was duplicated"),
            TopicText::tr("A request is duplicated if it has one of its effects more than once: a job, an email or a charge.")};
    case Verdict::Lost: break;
    }
    return {TopicText::tr("An effect was lost"),
            TopicText::tr("A request is lost if an effect is missing although the client received a success reply, if an older "
                          "write replaced its value, or if its key is blocked for good.")};
}

} // namespace

WhyTopic topicOfCause(const Cause &cause)
{
    switch (cause.kind) {
    case CauseKind::NoDeduplication:
        return {
            TopicText::tr("No deduplication"),
            TopicText::tr("A server that does not look up the request ID before it acts treats every attempt as new work, "
                          "whatever the reason for the retry. To make the request idempotent, look up its ID first, and commit "
                          "the effect and its record in one transaction."),
            u"80-where-did-it-crash"_s};
    case CauseKind::NoRecordStored:
        return {TopicText::tr("Work without a record"),
                TopicText::tr("A lookup can find only the requests that left a record. Work that was committed without one, "
                              "for example by an older version of the server, looks as if it had never been done. Every version "
                              "that handles requests must store the record together with the effect."),
                u"80-where-did-it-crash"_s};
    case CauseKind::RecordElsewhere:
        return {TopicText::tr("The key is stored in another place"),
                TopicText::tr("Deduplication works only if every attempt looks for the idempotency key where the others store "
                              "it. If one version of a server keeps its keys in memory or in a cache and another reads a table, "
                              "neither sees the other’s work."),
                u"17-keys-in-a-cache"_s};
    case CauseKind::NewRequestId:
        return {TopicText::tr("A retry with a new request ID"),
                TopicText::tr("The request ID is the idempotency key: it is how the server tells a retry from a new request. A "
                              "retry with another ID, even one that differs only in case, is processed again. The client must "
                              "create the ID once and send it unchanged with every attempt."),
                u"01-first-request"_s};
    case CauseKind::RecordDeleted:
        return {TopicText::tr("The record was deleted"),
                TopicText::tr("A request is idempotent only while its record is retained. Once the record has been deleted or "
                              "has expired, the server treats the same request ID as new. Keep records for longer than any "
                              "client may retry, or reject requests that are older than the retention period."),
                u"12-retention"_s};
    case CauseKind::RecordLostInPowerCut:
        return {
            TopicText::tr("A record that was not durable"),
            TopicText::tr("Until its last fsync, a power cut can undo a commit. An earlier commit or an external effect is not "
                          "undone with it, so the work can remain while its record is gone, and a retry would repeat it. With "
                          "synchronous=EXTRA, or FULL in WAL mode, a commit is durable when COMMIT returns."),
            u"10-power-cut"_s};
    case CauseKind::RecordLostInCache:
        return {TopicText::tr("The cache lost its keys"),
                TopicText::tr("A cache keeps its keys in memory and loses them when it restarts. The effects remain in the "
                              "database, but nothing shows which requests made them. Store the idempotency key in the same "
                              "database and transaction as the effect."),
                u"17-keys-in-a-cache"_s};
    case CauseKind::RecordInMemory:
        return {TopicText::tr("Deduplication in memory"),
                TopicText::tr("Each process has its own memory, and loses it when it ends. A retry that reaches another worker, "
                              "or the same worker after a restart, finds no key. Store the idempotency key in the database, in "
                              "the same transaction as the effect."),
                u"23-forgetful-server"_s};
    case CauseKind::Race:
        return {TopicText::tr("A race condition"),
                TopicText::tr("This is a check-then-act race: two processes both check whether the work is done before either "
                              "has recorded it, so both do it. The check and the write must be atomic. Take the write lock "
                              "before the lookup, or let a unique key reject the second write before its effect is committed."),
                u"25-look-up-too-early"_s};
    case CauseKind::LeaseExpired:
        return {TopicText::tr("A lease expired too early"),
                TopicText::tr("A lease lets a retry take over a key whose holder seems to have crashed. If the holder is only "
                              "slow, both attempts do the work. Fencing rejects the old holder’s commit, but it cannot undo an "
                              "email or a charge, so those need an idempotency key of their own."),
                u"28-reserved-for-ever"_s};
    case CauseKind::CrashBeforeRecord:
        return {TopicText::tr("A crash between an effect and its record"),
                TopicText::tr(
                    "If an effect becomes permanent before its record, a crash between them leaves work that nothing remembers, "
                    "and a retry repeats it: at-least-once. Two rows of one database can be committed atomically in one "
                    "transaction. An email or a charge cannot join that transaction, so its receiver must deduplicate."),
                lessonOfGap(cause, u"80-where-did-it-crash"_s)};
    case CauseKind::FailureBeforeRecord:
        return {TopicText::tr("An error between an effect and its record"),
                TopicText::tr("An error does not mean that nothing happened. A service can act and then fail to answer, and a "
                              "statement can fail after an earlier one was committed. The effect then has no record, and a retry "
                              "repeats it. Commit both in one transaction, and send an idempotency key with each external call."),
                lessonOfGap(cause, u"80-where-did-it-crash"_s)};
    case CauseKind::CrashAfterRecord:
        return {TopicText::tr("A crash between the record and its effect"),
                TopicText::tr(
                    "If the record becomes permanent before its effect, a crash between them leaves a record of work that was "
                    "never done. A retry finds the record and skips the work: at-most-once. Commit both in one transaction. For "
                    "an external effect, record only the intent, as an outbox does, and mark it as done after the call."),
                lessonOfGap(cause, u"08-record-first"_s)};
    case CauseKind::FailureAfterRecord:
        return {TopicText::tr("An error between the record and its effect"),
                TopicText::tr(
                    "If the record is committed before its effect, an error in between leaves a record of work that was never "
                    "done. A retry finds the record and skips the work. Mark work as done only after it has succeeded."),
                lessonOfGap(cause, u"08-record-first"_s)};
    case CauseKind::RepliedEarly:
        return {TopicText::tr("Success reported too early"),
                TopicText::tr(
                    "A success reply or an ack is a promise: whoever receives it stops retrying. If it is sent before the work "
                    "is committed, anything that stops the worker afterwards loses the work. Commit first, then reply."),
                u"16-queues"_s};
    case CauseKind::KeyStuck:
        return {TopicText::tr("A key that is stuck in progress"),
                TopicText::tr("Reserving the key keeps other attempts out while one does the work. If that attempt ends early, "
                              "the record stays in progress, and retries get IN_PROGRESS. A lease lets a later attempt take over "
                              "the key, provided that the client is still retrying when the lease expires."),
                u"28-reserved-for-ever"_s};
    case CauseKind::CommitLost:
        return {TopicText::tr("A commit that was not durable"),
                TopicText::tr("Until its last fsync, part of a commit is only in the page cache. It survives a killed process,  "
                              "but a power cut can undo it, and a client that has its success reply does not retry. With "
                              "synchronous=EXTRA, or FULL in WAL mode, a commit is durable when COMMIT returns."),
                u"10-power-cut"_s};
    case CauseKind::Overwritten:
        return {TopicText::tr("An older write arrived late"),
                TopicText::tr("Setting a value is idempotent, but the order of writes still matters. A delayed or repeated older "
                              "request can arrive after a newer one and overwrite its value. A version check rejects a write "
                              "that is not based on the current value."),
                u"20-setting-a-value"_s};
    case CauseKind::PayloadNotCompared:
        return {TopicText::tr("The payload was not compared"),
                TopicText::tr("A request ID that comes with a different payload is another request, not a retry. A lookup that "
                              "compares only the ID replays the old result, so the new request is acknowledged but never carried "
                              "out. Store the payload with the key, and reject a mismatch."),
                u"02-other-payload"_s};
    case CauseKind::Refunded:
        return {TopicText::tr("A refund by reconciliation"),
                TopicText::tr("Reconciliation compares the payment service’s charges with the records, and refunds each charge "
                              "that has no record. If the record of a valid charge was deleted or never stored, that charge is "
                              "refunded too. Keep records until their charges have been reconciled."),
                u"15-reconciliation"_s};
    case CauseKind::MessageIdReused:
        return {TopicText::tr("A message ID was reused"),
                TopicText::tr("A power cut can undo an outbox row whose email has already been sent. The next message then gets "
                              "the same row ID, and a receiver that deduplicates by ID discards it. Make the commit durable "
                              "before the relay sends the message."),
                u"14-outbox"_s};
    case CauseKind::SkippedByDesign:
        return {
            TopicText::tr("The steps skip an effect"),
            TopicText::tr(
                "A design can lose work without any fault. It may have no step for the effect, or a lookup may find the record "
                "that the same attempt has just stored and skip the rest. Look up the request ID before writing anything."),
            u"01-first-request"_s};
    case CauseKind::ServiceDown:
        return {TopicText::tr("Recorded before the call succeeded"),
                TopicText::tr("If work is recorded as done before the external call, nothing repeats a call that fails or is "
                              "never made. While the service is down, every such effect is lost, with or without a crash. Mark "
                              "work as done only after the service has confirmed it."),
                lessonOfGap(cause, u"13-mail-and-payment"_s)};
    case CauseKind::EarlierRun:
    case CauseKind::OtherProgram:
    case CauseKind::Unknown: break;
    }
    return {};
}

WhyTopic topicOfOutcome(const Judgement &judgement)
{
    switch (judgement.qualifier) {
    case Qualifier::Repaired:
        return {TopicText::tr("Repaired afterwards"),
                TopicText::tr("An effect was missing or duplicated until reconciliation or a manual retry corrected it. A "
                              "correction compensates for the harm; it does not prevent it."),
                u"15-reconciliation"_s};
    case Qualifier::Uncertain:
        return {TopicText::tr("Rows from an earlier run"),
                TopicText::tr("A job or email without a request ID cannot be traced to its request, so a matching one from an "
                              "earlier run may be a duplicate. Empty the tables and run again.")};
    case Qualifier::Pending:
    case Qualifier::AtRisk:
        return {
            TopicText::tr("Not finished"),
            TopicText::tr(
                "A delayed message or an email in the outbox can still change the outcome, so there is no final verdict yet.")};
    case Qualifier::FaultMissed:
    case Qualifier::OtherFault:
        return {
            TopicText::tr("The fault was not tested"),
            TopicText::tr("A run tests a fault only if that fault hits an attempt that is doing the work. An attempt passes "
                          "the kill point unharmed if it is not targeted: retries usually are not, and with a percentage, "
                          "chance decides. One that finds its record, or fails earlier, may skip the work or the kill point.")};
    case Qualifier::PartlyTested:
        return {TopicText::tr("Some kill points are untested"),
                TopicText::tr(
                    "Random kills test only the kill points that they hit. Let the traffic run for longer to test the others.")};
    case Qualifier::Unanswered:
    case Qualifier::GaveUp:
        return {TopicText::tr("No result for the client"),
                TopicText::tr("A client that gives up or is rejected has no result that it can use, even if a reply arrives "
                              "later. It cannot tell whether its request took effect, and must find out in another way."),
                u"20b-backoff-and-jitter"_s};
    case Qualifier::NoFault:
        return {TopicText::tr("No fault was tested"),
                TopicText::tr("Without a crash, a retry or a race, even an unsafe design does the work once. Choose a kill point "
                              "and run again."),
                u"80-where-did-it-crash"_s};
    case Qualifier::Lucky:
    case Qualifier::None: break;
    }
    return topicOfVerdict(judgement.verdict);
}

} // namespace retrylab
