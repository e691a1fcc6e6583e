// The wording of a RunReason. A clause starts in lower case and has no full stop, so that conditions can be put around it.
#include "narration/reason.h"

#include "model/history/moment.h"
#include "model/history/safety.h"
#include "narration/causetext.h"
#include "support/i18n/language.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct ReasonText
{
    Q_DECLARE_TR_FUNCTIONS(Reason)
};

/// Enough to tell a request from the others of its run: "request-7 from client 2".
QString nameAmongRequests(const Moment &now, const RequestAssessment &own)
{
    constexpr qsizetype maxCharacters = 24;
    const Experiment &experiment = now.experiment();
    const auto differsOnlyIn = [&](QString Request::*field) {
        return std::ranges::any_of(now.assessment().requests(), [&](const RequestAssessment &other) {
            const bool hasSameSender = other.client == own.client || experiment.sharedRequest;
            return hasSameSender && other.request.rid == own.request.rid && other.request.*field != own.request.*field;
        });
    };
    QString name = inOneLine(own.request.rid, maxCharacters);
    if (differsOnlyIn(&Request::scope))
        name = ReasonText::tr("%1 in the scope %2").arg(name, inOneLine(own.request.scope, maxCharacters));
    if (differsOnlyIn(&Request::payload))
        name = ReasonText::tr("%1 with the payload “%2”").arg(name, inOneLine(own.request.payload, maxCharacters));
    if (!experiment.namesClients() || experiment.sharedRequest || experiment.sendsOrders()) // An order has an ID of its own.
        return name;
    return (experiment.design.isQueue() ? ReasonText::tr("%1 from queue %2") : ReasonText::tr("%1 from client %2"))
        .arg(name, QString::number(own.client + 1));
}

QString safeguardClause(const RunReason &reason, const Moment &now)
{
    const bool isQueue = now.experiment().design.isQueue();
    const QList<Safeguard> safeguards = safeguardsOf(now.assessment(), reason.request);
    const auto safeguard = std::ranges::find(safeguards, reason.safeguard, &Safeguard::kind);
    const RequestHistory::Attempt &attempt = now.assessment().history(reason.request).attempts[safeguard->attempt];
    switch (reason.safeguard) {
    case Safeguard::Kind::NothingStored: return ReasonText::tr("the worker crashed before it had stored anything");
    case Safeguard::Kind::RolledBack:
        if (!attempt.crashed)
            return ReasonText::tr("an error rolled back the uncommitted job, so only one was committed");
        return isQueue ? ReasonText::tr("the crash rolled back the uncommitted job, so another delivery made the only one")
                       : ReasonText::tr("the crash rolled back the uncommitted job, so another attempt made the only one");
    case Safeguard::Kind::KeyTaken:
        return ReasonText::tr("the unique key rejected the second record, so its job was rolled back");
    case Safeguard::Kind::FoundRecord:
        return isQueue ? ReasonText::tr("a later delivery recognised the message ID, so it inserted no job")
                       : ReasonText::tr("a later attempt recognised the request ID, so it inserted no job");
    case Safeguard::Kind::FoundInProgress:
        return ReasonText::tr("another worker found the key in progress, so it did not start the work");
    case Safeguard::Kind::TookOver: return ReasonText::tr("another worker took over the expired lease and finished the work");
    case Safeguard::Kind::Deduplicated:
        return attempt.message ? ReasonText::tr("the relay sent the email again, and the receiver discarded it by its ID")
                               : ReasonText::tr("the second call had the same key, so the payment service did not charge again");
    case Safeguard::Kind::SameValue: return ReasonText::tr("the same value was set again, which is idempotent");
    case Safeguard::Kind::StayedInOutbox: break;
    }
    return ReasonText::tr("the email stayed in the outbox until a later pass of the relay sent it");
}

QString gaveUpClause(const Moment &now)
{
    const Experiment &experiment = now.experiment();
    const bool isQueue = experiment.design.isQueue();
    const QList<RequestAssessment> &requests = now.assessment().requests();
    if (const auto abandoned = std::ranges::count(requests, true, &RequestAssessment::hasGivenUp);
        requests.size() > 1 && abandoned > 0) {
        return (isQueue ? ReasonText::tr("%L1 of %L2 messages reached the delivery limit (%3) without an ack")
                        : ReasonText::tr("clients gave up on %L1 of %L2 requests at the attempt limit (%3)"))
            .arg(abandoned)
            .arg(requests.size())
            .arg(experiment.policy.tries);
    }
    return (isQueue ? ReasonText::tr("a queue gave up at the delivery limit (%1) without an ack")
                    : ReasonText::tr("a client gave up at the attempt limit (%1) without a result"))
        .arg(experiment.policy.tries);
}

QString missedFaultClause(const Moment &now)
{
    switch (missedFaultOf(now)) {
    case MissedFault::RandomKill: return ReasonText::tr("no random kill happened");
    case MissedFault::ScheduledFault: return ReasonText::tr("the run left its recorded schedule");
    case MissedFault::PowerCut: return ReasonText::tr("the traffic ended before the power cut");
    case MissedFault::LostReply: return ReasonText::tr("no reply was lost");
    case MissedFault::FailedCall: return ReasonText::tr("no call to the service failed");
    case MissedFault::KillPoint:
    case MissedFault::None: break;
    }
    const std::optional<Moment::Kill> &kill = now.kill();
    const FaultPlace::Index planned = now.experiment().fault.place.step();
    const bool wasKilledFirst = kill && kill->byHand && !kill->relay && kill->tryNo == 1 && planned && kill->step <= *planned;
    if (wasKilledFirst && now.experiment().clients == 1)
        return ReasonText::tr("your kill came first; to test it alone, choose None as the fault");
    return now.totals().killsAfterSkipping > 0 ? ReasonText::tr("the worker at the kill point had skipped the work")
                                               : ReasonText::tr("nothing crashed at the kill point");
}

QString clauseOf(const RunReason &reason, const Moment &now)
{
    using enum RunReason::Kind;
    const Design &design = now.experiment().design;
    switch (reason.kind) {
    case EarlierRows: return ReasonText::tr("they have no request ID and may be duplicates, so empty the tables and run again");
    case AlreadyDone: return ReasonText::tr("an earlier run already did this request, so use another ID or empty the tables");
    case FaultMissed: return missedFaultClause(now);
    case NoFault: return ReasonText::tr("nothing failed, so this run does not test a retry");
    case PartlyTested:
        return ReasonText::tr("the kills hit only %1 of %2 kill points")
            .arg(now.totals().killPointsHit.size())
            .arg(design.killPointCount() + design.relayKillPointCount());
    case MessageDelayed: return ReasonText::tr("a message is still delayed, so deliver it to see its effect");
    case OutboxNotEmpty: return ReasonText::tr("the relay gave up before the outbox was empty");
    case Causes: return causeClause(reason.causes, now);
    case Reconciled: return ReasonText::tr("reconciliation had to correct the charges");
    case Restored: return ReasonText::tr("an effect was missing until a later action restored it");
    case Expired: return ReasonText::tr("the request had no record and was too old, so the server rejected it with EXPIRED");
    case PayloadConflict:
        return ReasonText::tr("the ID had been stored with another payload, so the request was not taken for a retry");
    case RetryRejected: return ReasonText::tr("the retry wrote the same JSON differently, and got PAYLOAD_CONFLICT");
    case OtherScope: return ReasonText::tr("another scope makes it another request");
    case GaveUp: return gaveUpClause(now);
    case NothingAtStake: return ReasonText::tr("nothing had been committed yet, so durability was not tested");
    case CommitRepeated:
        return design.isQueue() ? ReasonText::tr("the cut undid a commit, and a redelivery did the work again")
                                : ReasonText::tr("the cut undid a commit, and a retry did the work again");
    case Prevented: return safeguardClause(reason, now);
    case AtRisk: return ReasonText::tr("the work and its record disagree, so a retry may repeat the work or skip it");
    case RetriesWithoutCrash: return ReasonText::tr("no worker crashed, but retries were sent: %L1").arg(now.totals().retries);
    default: return {};
    }
}

/// %1 stands for the journal mode, and %2 for the level.
QString lostCommitSentence(const Moment &now)
{
    switch (now.cut()->effect()) {
    case CutEffect::RolledBack:
        return now.experiment().file.journal == Journal::Delete
                   ? ReasonText::tr("In %1 mode, %2 does not fsync the journal’s deletion, so the journal came back after the "
                                    "simulated cut and undid the commit.")
                   : ReasonText::tr("In %1 mode at %2, the journal was still valid after the simulated cut, so SQLite undid "
                                    "the commit.");
    case CutEffect::NotWritten:
        return ReasonText::tr("In %1 mode, %2 lets COMMIT return without an fsync, so the simulated cut lost rows that were only "
                              "in the page cache.");
    default:
        return ReasonText::tr("In %1 mode at %2, only some unsynced pages had reached the disk, so the simulated cut lost rows.");
    }
}

/// The same placeholders. Empty unless the level is the reason.
QString levelSentence(const RunReason &reason, const Moment &now)
{
    switch (reason.kind) {
    case RunReason::Kind::Causes:
        return std::ranges::count(reason.causes, CauseKind::CommitLost, &Cause::kind) == reason.causes.size()
                   ? lostCommitSentence(now)
                   : QString();
    case RunReason::Kind::TornJournal:
        return ReasonText::tr("In %1 mode at %2, the simulated cut tore the unsynced journal, and recovery copied its damaged "
                              "pages into the database.");
    case RunReason::Kind::TornWrites:
        return ReasonText::tr("In %1 mode at %2, only some unsynced writes reached the disk before the simulated cut.");
    case RunReason::Kind::WrittenBack:
        return ReasonText::tr(
            "In %1 mode at %2, a commit survived the simulated cut only because the OS had already written it.");
    case RunReason::Kind::Durable:
        return ReasonText::tr("In %1 mode, %2 makes a commit durable before COMMIT returns, so the simulated cut undid none.");
    default: return {};
    }
}

/// Says which request the clause is about, and that another interleaving may differ.
QString withScope(const QString &clause, const RunReason &reason, const Moment &now)
{
    if (reason.request >= 0 && now.assessment().requestCount() > 1)
        return ReasonText::tr("for %1, %2").arg(nameAmongRequests(now, now.assessment().at(reason.request)), clause);
    const bool isRace = now.experiment().sharedRequest && now.clients().size() > 1;
    return isRace && reason.kind == RunReason::Kind::Prevented ? ReasonText::tr("in this order, %1").arg(clause) : clause;
}

} // namespace

QString reasonText(const RunReason &reason, const Moment &now)
{
    const FileSettings &file = now.experiment().file;
    const QString journal = journalWord(file.journal), level = synchronousWord(file.synchronous);
    if (const QString sentence = now.cut() ? levelSentence(reason, now) : QString(); !sentence.isEmpty())
        return sentence.arg(journal, level);
    QString clause = clauseOf(reason, now);
    if (clause.isEmpty())
        return {}; // The conditions of a power cut alone would seem to be the reason.
    clause = withScope(clause, reason, now);
    //: Makes a sentence of a clause.
    const QString sentence = now.cut() ? ReasonText::tr("%1 (simulated cut; %2, %3).").arg(clause, journal, level)
                                       : ReasonText::tr("%1.").arg(clause);
    return Language::current() == u"en" ? sentence.first(1).toUpper() + sentence.sliced(1) : sentence;
}

} // namespace retrylab
