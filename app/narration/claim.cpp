#include "narration/claim.h"

#include "support/i18n/ordinal.h"

#include <QCoreApplication>

namespace retrylab {

namespace {

struct WhyText
{
    Q_DECLARE_TR_FUNCTIONS(Why)
};

QString sentence(SentenceId says)
{
    switch (says) {
    case SentenceId::NotRunYet: return WhyText::tr("Nothing has been run yet");
    case SentenceId::IsCorrupt: return WhyText::tr("The lab file is corrupt");
    case SentenceId::CopyIsCorrupt: return WhyText::tr("The simulated copy is corrupt");
    case SentenceId::PowerWasCut: return WhyText::tr("The power was cut (simulated)");
    case SentenceId::RelayIsDead: return WhyText::tr("The relay crashed");
    case SentenceId::WillAskAgain: return WhyText::tr("A worker crashed; the client will retry");
    case SentenceId::StillWaits: return WhyText::tr("A worker crashed; the client is still waiting");
    case SentenceId::WorkerIsDead: return WhyText::tr("A worker crashed");
    case SentenceId::AsksAgain: return WhyText::tr("The client retries");
    case SentenceId::OnItsWay: return WhyText::tr("The run is in progress");
    case SentenceId::LeaseRuns: return WhyText::tr("Not done: no retry after the lease expired");
    case SentenceId::KeyIsStuck: return WhyText::tr("The key is stuck in progress");
    case SentenceId::OthersToo: return WhyText::tr("Another program also changed the file");
    case SentenceId::IsUndone: return WhyText::tr("Nothing was done");
    case SentenceId::IsPending: return WhyText::tr("Not finished: a message is still pending");
    case SentenceId::IsNotTested: return WhyText::tr("Not tested: the chosen fault did not happen as planned");
    case SentenceId::IsUnanswered: return WhyText::tr("No duplicate, but the sender never got the result");
    case SentenceId::IsOnceInThisOrder: return WhyText::tr("Done once in this interleaving");
    case SentenceId::IsRepaired: return WhyText::tr("Reconciliation had to repair it");
    case SentenceId::IsRepairedByResending: return WhyText::tr("A later intervention had to repair it");
    case SentenceId::IsOnce: return WhyText::tr("No effect was duplicated or lost");
    case SentenceId::IsOnceWithoutRecord: return WhyText::tr("Processed once, with no record");
    case SentenceId::IsUnrecorded: return WhyText::tr("Processed, but there is no record");
    case SentenceId::IsHalf: return WhyText::tr("Only partly processed");
    case SentenceId::IsTwice: return WhyText::tr("An effect was duplicated");
    case SentenceId::IsLost: return WhyText::tr("An effect was lost");
    case SentenceId::IsReused: return WhyText::tr("A reused ID was accepted");
    case SentenceId::HasSeveralHarms: return WhyText::tr("More than one kind of harm was done");
    case SentenceId::HowToBegin:
        return WhyText::tr("Choose a design, click a kill point in the step diagram, and press Run. A real worker process is "
                           "killed there, and the client retries.");
    case SentenceId::OutcomeClient: return WhyText::tr("For client %1's request:");
    case SentenceId::OutcomeRequest: return WhyText::tr("For %1 with the payload “%2”:");
    case SentenceId::CutLostRows:
    case SentenceId::CutKeptRows:
    case SentenceId::CutCorrupted:
    case SentenceId::CutCoverage: return QStringLiteral("%1");
    case SentenceId::LostForGood:
        return WhyText::tr("The client received a success reply, but the power cut undid the commit. A client that got a "
                           "reply does not retry, so nothing repairs the loss.");
    case SentenceId::MessagesHeld: return WhyText::tr("Delayed messages still in flight: %1.");
    case SentenceId::OtherPayload:
        return WhyText::tr(
            "%1 reused a request ID with a different payload: PAYLOAD_CONFLICT. The reply did not reveal the stored result.");
    case SentenceId::ChargeKeyReused:
        return WhyText::tr("%1 got PAYLOAD_CONFLICT: the payment service had already seen its key with a different payload.");
    case SentenceId::RetryRefused: return WhyText::tr("%1 was a retry of the same request, but got PAYLOAD_CONFLICT.");
    case SentenceId::SameAsJson:
        return WhyText::tr(
            "The two payloads are equivalent as JSON, but this design compares them as text, character by character.");
    case SentenceId::FileWasLocked: return WhyText::tr("%1 found the database locked and stopped: BUSY.");
    case SentenceId::KeyInProgress:
        return WhyText::tr("%1 found the key reserved: IN_PROGRESS. That does not show whether its holder is still running.");
    case SentenceId::KeyInProgressFor: return WhyText::tr("%1 found the key reserved: IN_PROGRESS. The lease had %2 s left.");
    case SentenceId::KeyRefused:
        return WhyText::tr("%1 tried to insert a record whose key already existed. The primary key rejected it: KEY_TAKEN. "
                           "SQLite undid only that INSERT.");
    case SentenceId::LeaseWasLost:
        return WhyText::tr("%1 no longer held the key: KEY_TAKEN. Its lease had expired and another attempt had taken over.");
    case SentenceId::JobRolledBack: return WhyText::tr("The server's ROLLBACK removed this attempt's uncommitted job.");
    case SentenceId::TooOld:
        return WhyText::tr("The request is so old that its record may have been deleted: EXPIRED. The client must check some "
                           "other way whether it took effect.");
    case SentenceId::NewerStands:
        return WhyText::tr("The version check failed because another request had changed the value: EXPIRED.");
    case SentenceId::AsHttp:
        return WhyText::tr("This corresponds to HTTP status %1 in the IETF draft “The Idempotency-Key HTTP Header Field”.");
    case SentenceId::OthersWrote:
        return WhyText::tr("Another program changed the file. Its changes are counted too, so the result reflects both.");
    case SentenceId::EarlierRowsNotCounted:
        return WhyText::tr("Possible duplicate: an earlier run left matching rows without a request ID");
    case SentenceId::OthersDeleted:
        return WhyText::tr("The client received a success reply, but another program has since deleted the request's rows.");
    case SentenceId::NothingLeft: return WhyText::tr("No job or record is stored, and no client received a success reply.");
    case SentenceId::DoneOnce: return WhyText::tr("The request took effect exactly once: one job and one record.");
    case SentenceId::DoneOnceByKey:
        return WhyText::tr("The request took effect exactly once: one job exists, and it has the request ID.");
    case SentenceId::ValueIsSet:
        return WhyText::tr(
            "One row holds the last value written. Repeating a write with the same value leaves the same row: it is idempotent.");
    case SentenceId::DoneOnceByCache:
        return WhyText::tr("The request took effect exactly once: one job exists, and its key is in the cache.");
    case SentenceId::EachOnce: return WhyText::tr("No request has a duplicate or lost effect.");
    case SentenceId::EachDoneOnce: return WhyText::tr("Each request took effect exactly once, with one job and one record.");
    case SentenceId::EachItemOnce:
        return WhyText::tr("Each of the %1 items was processed once: one job per item and one record for "
                           "the request.");
    case SentenceId::OneMail: return WhyText::tr("One email was sent.");
    case SentenceId::OneCharge: return WhyText::tr("One charge was made.");
    case SentenceId::MailStillWaits: return WhyText::tr("Its message is still waiting in the outbox.");
    case SentenceId::DoneOnceWithoutRecord:
        return WhyText::tr("The request took effect exactly once. The database has no record of it.");
    case SentenceId::EachOnceWithoutRecord:
        return WhyText::tr("Each request took effect exactly once. Requests without a record: %1.");
    case SentenceId::ReusedId:
        return WhyText::tr("The client reused the request ID with a different payload. That is another request, not a retry.");
    case SentenceId::RecoveredByResending:
        return WhyText::tr("An effect had been lost, and nothing would have restored it automatically. It exists now only "
                           "because of a later intervention.");
    case SentenceId::CauseIs: return WhyText::tr("Cause: %1.");
    case SentenceId::CausesAre: return WhyText::tr("Causes: %1.");
    case SentenceId::CausesEachSuffice: return WhyText::tr("Causes, each enough to do harm: %1.");
    case SentenceId::NoFault:
        return WhyText::tr(
            "No process was killed and no message was dropped or duplicated, so this run does not test those faults.");
    case SentenceId::Refunded:
        return WhyText::tr(
            "Charges refunded by reconciliation: %1. A refund compensates for a wrong charge; it does not prevent one.");
    case SentenceId::ChargedLater: return WhyText::tr("Missing charges made by reconciliation: %1.");
    case SentenceId::ExtraRecords: return WhyText::tr("The request has one job but %1 records.");
    case SentenceId::ToldButIncomplete:
        return WhyText::tr(
            "The client received a success reply, but a job, email or charge is missing. The client has no reason to retry.");
    case SentenceId::RefusedByAge:
        return WhyText::tr(
            "Exactly one job exists. It has no record, but the late retry was rejected rather than processed again.");
    case SentenceId::ItemsMissing: return WhyText::tr("Items without a job: %1 of %2.");
    case SentenceId::JobWithoutRecord: return WhyText::tr("The job exists but has no record.");
    case SentenceId::RecordWithoutJob: return WhyText::tr("The key is stored, but its job is missing.");
    case SentenceId::StuckWithJob:
        return WhyText::tr("The job exists, but its record is stuck in progress, so a retry cannot get the result.");
    case SentenceId::StuckWithoutJob:
        return WhyText::tr("The record is in progress, but no worker is handling the request and there is no lease to release "
                           "the key. Every retry gets IN_PROGRESS.");
    case SentenceId::LeaseFreesWithJob:
        return WhyText::tr("The job exists, but a record is still in progress, and no worker is handling it.");
    case SentenceId::LeaseFrees:
        return WhyText::tr("The key is in progress, but no worker is handling it. The client stopped retrying before any attempt "
                           "could take over the lease and finish.");
    case SentenceId::RetryGoesOn:
        return WhyText::tr("The job exists and its record is in progress. The client stopped retrying before any attempt had "
                           "finished the remaining steps.");
    case SentenceId::MailWithoutJob: return WhyText::tr("An email was sent for a job that does not exist.");
    case SentenceId::ChargeWithoutRecord:
        return WhyText::tr("The charge was made, but the database has no record of it. Reconciling the service's charges with "
                           "the records would reveal it.");
    case SentenceId::MailIsMissing: return WhyText::tr("The job exists, but no email was sent.");
    case SentenceId::ChargeIsMissing: return WhyText::tr("The job exists, but no charge was made.");
    case SentenceId::ReuseAccepted:
        return WhyText::tr("This ID already had a job for another payload. The new payload was carried out instead of rejected.");
    case SentenceId::ToldOtherResult:
        return WhyText::tr("The success reply was the stored result of another payload with the same ID. This payload was never "
                           "carried out.");
    case SentenceId::DoneAgain: return WhyText::tr("The same request was processed %1 times.");
    case SentenceId::ItemsDoneAgain: return WhyText::tr("Items processed more than once: %1 of %2.");
    case SentenceId::CameAsAnother:
        return WhyText::tr("%1 used a different request ID, so the server treated it as a new request.");
    case SentenceId::RecordWasDeleted:
        return WhyText::tr("The record had been deleted in the meantime, so the server could not detect the duplicate. A "
                           "request is idempotent only while its record is retained.");
    case SentenceId::LookedTooEarly:
        return WhyText::tr("%1 checked for a record before the other attempt had stored one: a "
                           "check-then-act race condition.");
    case SentenceId::NoKeyRefused:
        return WhyText::tr("There was no primary key to reject a second record, so every job remained.");
    case SentenceId::KeyCameTooLate:
        return WhyText::tr("It committed its job before its record, so the primary key could not prevent the duplicate.");
    case SentenceId::MessageTwice:
        return WhyText::tr(
            "The same message was sent %1 times. An outbox can deliver a message again, and the receiver did not deduplicate.");
    case SentenceId::RelaysPickedSame:
        return WhyText::tr("Two relays read it from the outbox before either had marked it as sent.");
    case SentenceId::MailedTwice: return WhyText::tr("The email was sent %1 times, each time by a different attempt.");
    case SentenceId::MailHadNoNumber:
        return WhyText::tr("The email had no message ID, so the receiver could not deduplicate it.");
    case SentenceId::ChargedTwice: return WhyText::tr("The charge was made %1 times, each time by a different attempt.");
    case SentenceId::ServiceHadNoKey:
        return WhyText::tr("The payment service received no idempotency key, so it could not detect the duplicate.");
    case SentenceId::ToldTooEarly:
        return WhyText::tr("The server reported success before it had finished, and the remaining work was never done. A "
                           "client that got a reply does not retry.");
    case SentenceId::UndoneByOlder: return WhyText::tr("The value was set, but an older request arrived later and overwrote it.");
    case SentenceId::ToldButNoJob:
        return WhyText::tr("The client received a success reply, but the job does not exist. The lookup found the request ID, so "
                           "the job was skipped.");
    case SentenceId::ToldButNotAll:
        return WhyText::tr("The client received a success reply, but the job is missing for %1 of %2 items.");
    case SentenceId::ToldButOnlyMarked:
        return WhyText::tr("The client received a success reply, but no email was sent. The message is marked as sent, so no "
                           "relay will send it.");
    case SentenceId::ToldButNoMail:
        return WhyText::tr("The client received a success reply, but no email was sent. The retry replayed the stored result "
                           "without sending it.");
    case SentenceId::ToldButNoCharge:
        return WhyText::tr("The client received a success reply, but no charge was made. The retry replayed the stored result; "
                           "only reconciliation with the payment service reveals the missing charge.");
    case SentenceId::ToldButPaidBack:
        return WhyText::tr(
            "The client received a success reply, but reconciliation found no record for the charge and refunded it.");
    case SentenceId::CallHadFailed:
        return WhyText::tr("The service call failed after the request had already been recorded as complete.");
    case SentenceId::SameAtEveryLevel:
        return WhyText::tr("When a process is killed, the outcome is the same at every synchronous level: the writes survive "
                           "in the operating system's page cache. The level affects the outcome only in an OS crash or power "
                           "cut.");
    }
    return {};
}

} // namespace

QString Claim::text() const
{
    return fill(sentence(says));
}

QString Claim::fill(const QString &text) const
{
    switch (values.size()) { // Substitute in one pass, because a value may contain "%2".
    case 0: return text;
    case 1: return text.arg(values[0]);
    default: return text.arg(values[0], values[1]);
    }
}

QString attemptName(int tryNo, int client, bool isQueue)
{
    if (isQueue)
        return client < 0 ? WhyText::tr("Delivery %1").arg(ordinal(tryNo))
                          : WhyText::tr("Queue %2's delivery %1").arg(ordinal(tryNo)).arg(client + 1);
    return client < 0 ? WhyText::tr("Attempt %1").arg(ordinal(tryNo))
                      : WhyText::tr("Client %2's attempt %1").arg(ordinal(tryNo)).arg(client + 1);
}

} // namespace retrylab
