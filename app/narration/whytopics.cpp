#include "narration/whytopics.h"

#include "model/experiment/experiment.h"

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

QString durabilityRule()
{
    return TopicText::tr("Until its last fsync, a power cut can undo a commit. With synchronous=EXTRA, or FULL in WAL mode, a "
                         "commit is durable when COMMIT returns.");
}

QString atLeastOnceRule(const Cause &cause)
{
    if (cause.effect == Counted::Jobs || cause.harm == Verdict::Half || cause.harm == Verdict::Lost)
        return TopicText::tr("An effect that is permanent before its record happens at least once. A job and its record can be "
                             "committed atomically, in one transaction.");
    return TopicText::tr("An effect that is permanent before its record happens at least once. An email or a charge cannot join "
                         "a transaction, so its receiver must deduplicate by an ID or key.");
}

QString atMostOnceRule(const Cause &cause)
{
    if (cause.effect == Counted::Jobs)
        return TopicText::tr("An effect that comes after its record happens at most once. Commit the job and its record "
                             "atomically, in one transaction.");
    return TopicText::tr("An effect that comes after its record happens at most once. Record only the intent first, and mark it "
                         "as done after the call has succeeded.");
}

QString raceRule(const Cause &cause)
{
    if (cause.byRelay)
        return TopicText::tr(
            "This is a check-then-act race. Let only one relay claim a message, or let the receiver deduplicate by its ID.");
    return TopicText::tr("This is a check-then-act race. Take the write lock before the lookup, or let a unique key reject the "
                         "second attempt before its effect is permanent.");
}

QString leaseRule(const Experiment &experiment)
{
    if (experiment.design.leaseSeconds > 0 || experiment.designOfTry(2).leaseSeconds > 0)
        return TopicText::tr("A lease frees a key only if a retry with the same payload arrives after it has expired.");
    return TopicText::tr(
        "A reserved key keeps other attempts out, even if its holder has ended. A lease would let a later attempt take it over.");
}

WhyTopic topicOfVerdict(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Once:
        return {TopicText::tr("No effect was duplicated or lost"),
                TopicText::tr("One run tests only the faults and the interleaving that occurred in it."),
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
    case Verdict::Half: return {TopicText::tr("Only partly done"), {}};
    case Verdict::ReusedId: return {TopicText::tr("A reused ID was accepted"), {}};
    case Verdict::Duplicate: return {TopicText::tr("An effect was duplicated"), {}};
    case Verdict::Lost: break;
    }
    return {TopicText::tr("An effect was lost"), {}};
}

} // namespace

WhyTopic topicOfCause(const Cause &cause, const Experiment &experiment)
{
    switch (cause.kind) {
    case CauseKind::NoDeduplication:
        return {
            TopicText::tr("No deduplication"),
            TopicText::tr("To make a request idempotent, look up its ID before the effect, and store a record with the effect."),
            u"80-where-did-it-crash"_s};
    case CauseKind::NoRecordStored:
        return {TopicText::tr("Work without a record"),
                TopicText::tr("Every version of a server must store the record together with the effect."),
                u"80-where-did-it-crash"_s};
    case CauseKind::RecordElsewhere:
        return {
            TopicText::tr("The key is stored in another place"),
            TopicText::tr("Deduplication works only if every attempt looks for the idempotency key where the others store it."),
            u"17-keys-in-a-cache"_s};
    case CauseKind::NewRequestId:
        return {
            TopicText::tr("A retry with a new request ID"),
            TopicText::tr(
                "The request ID is the idempotency key. A client must create it once, and send it unchanged with every attempt."),
            u"01-first-request"_s};
    case CauseKind::RecordDeleted:
        return {TopicText::tr("The record was deleted"),
                TopicText::tr("A request is idempotent only while its key is retained. Keep keys for longer than any client may "
                              "retry, or reject older requests."),
                u"12-retention"_s};
    case CauseKind::RecordLostInPowerCut:
        return {TopicText::tr("A record that was not durable"), durabilityRule(), u"10-power-cut"_s};
    case CauseKind::RecordLostInCache:
        return {TopicText::tr("The cache lost its keys"),
                TopicText::tr("A cache loses its keys when it restarts. Store the idempotency key in the same database and "
                              "transaction as the effect, and look it up there."),
                u"17-keys-in-a-cache"_s};
    case CauseKind::RecordInMemory:
        return {TopicText::tr("Deduplication in memory"),
                TopicText::tr("Memory ends with its process, and other processes cannot read it. Store the idempotency key in "
                              "the database, in the same transaction as the effect, and look it up there."),
                u"23-forgetful-server"_s};
    case CauseKind::Race: return {TopicText::tr("A race condition"), raceRule(cause), u"25-look-up-too-early"_s};
    case CauseKind::LeaseExpired:
        return {TopicText::tr("A lease expired too early"),
                TopicText::tr("If the holder of an expired lease is only slow, two attempts do the work. Fencing rejects its "
                              "commit, but cannot undo an email or a charge."),
                u"28-reserved-for-ever"_s};
    case CauseKind::CrashBeforeRecord:
        return {TopicText::tr("A crash between an effect and its record"), atLeastOnceRule(cause),
                lessonOfGap(cause, u"80-where-did-it-crash"_s)};
    case CauseKind::FailureBeforeRecord:
        return {TopicText::tr("An error between an effect and its record"),
                TopicText::tr("An error does not mean that nothing happened.") + u' ' + atLeastOnceRule(cause),
                lessonOfGap(cause, u"80-where-did-it-crash"_s)};
    case CauseKind::CrashAfterRecord:
        return {TopicText::tr("A crash between the record and its effect"), atMostOnceRule(cause),
                lessonOfGap(cause, u"08-record-first"_s)};
    case CauseKind::FailureAfterRecord:
        return {TopicText::tr("An error between the record and its effect"), atMostOnceRule(cause),
                lessonOfGap(cause, u"08-record-first"_s)};
    case CauseKind::RepliedEarly:
        return {TopicText::tr("Success reported too early"),
                TopicText::tr("A success reply or an ack is a promise: whoever receives it stops retrying. Finish the work "
                              "first, and then reply."),
                u"16-queues"_s};
    case CauseKind::KeyStuck:
        return {TopicText::tr("A key that is stuck in progress"), leaseRule(experiment), u"28-reserved-for-ever"_s};
    case CauseKind::CommitLost: return {TopicText::tr("A commit that was not durable"), durabilityRule(), u"10-power-cut"_s};
    case CauseKind::Overwritten:
        return {TopicText::tr("An older write arrived late"),
                TopicText::tr("Setting a value is idempotent, but the order of writes still matters. A version check rejects a "
                              "write that is not based on the current value."),
                u"20-setting-a-value"_s};
    case CauseKind::PayloadNotCompared:
        return {TopicText::tr("The payload was not compared"),
                TopicText::tr("The same ID with a different payload is another request, not a retry. Store the payload with the "
                              "key, and reject a mismatch."),
                u"02-other-payload"_s};
    case CauseKind::Refunded:
        return {TopicText::tr("A refund by reconciliation"),
                TopicText::tr("Reconciliation refunds each charge that has no record, even a valid one. Keep records until their "
                              "charges have been reconciled."),
                u"15-reconciliation"_s};
    case CauseKind::MessageIdReused:
        return {TopicText::tr("A message ID was reused"),
                TopicText::tr("A power cut can undo an outbox row whose email was sent, and the next message then gets its ID. "
                              "Make the commit durable before the relay sends."),
                u"14-outbox"_s};
    case CauseKind::SkippedByDesign:
        return {TopicText::tr("The steps skip an effect"),
                TopicText::tr("A design loses work without any fault if it has no step for the effect, or if a lookup finds the "
                              "record that the same attempt has just stored."),
                u"01-first-request"_s};
    case CauseKind::ServiceDown:
        return {
            TopicText::tr("Recorded before the call succeeded"),
            TopicText::tr(
                "Nothing repeats a call once the work is recorded as done. Record it only after the service has confirmed it."),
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
        return {TopicText::tr("A fault that was set did not act"),
                TopicText::tr("A run tests a fault only if that fault hits an attempt that is doing the work.")};
    case Qualifier::PartlyTested:
        return {TopicText::tr("Some kill points are untested"),
                TopicText::tr(
                    "Random kills test only the kill points that they hit. Let the traffic run for longer to test the others.")};
    case Qualifier::Unanswered:
    case Qualifier::GaveUp:
        return {TopicText::tr("No result for the client"),
                TopicText::tr("A client that gives up or is rejected cannot tell from that whether its request took effect."),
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
