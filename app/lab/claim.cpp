#include "lab/claim.h"

#include "i18n/ordinal.h"

#include <QCoreApplication>

namespace retrylab {

namespace {

struct WhyText
{
    Q_DECLARE_TR_FUNCTIONS(Why)
};

QString sentence(Says says)
{
    switch (says) {
    case Says::NotRunYet: return WhyText::tr("Nothing has been run yet");
    case Says::IsCorrupt: return WhyText::tr("The lab file is corrupt");
    case Says::RelayIsDead: return WhyText::tr("The relay was killed");
    case Says::WillAskAgain: return WhyText::tr("A worker was killed; the client will try again");
    case Says::StillWaits: return WhyText::tr("A worker was killed; the client is still waiting");
    case Says::WorkerIsDead: return WhyText::tr("A worker was killed");
    case Says::AsksAgain: return WhyText::tr("The client tries again");
    case Says::OnItsWay: return WhyText::tr("The run is under way");
    case Says::LeaseRuns: return WhyText::tr("Not done: nobody came back after the lease");
    case Says::KeyIsStuck: return WhyText::tr("The key is wedged");
    case Says::OthersToo: return WhyText::tr("Another program changed the file too");
    case Says::IsUndone: return WhyText::tr("Nothing was done");
    case Says::IsSafe: return WhyText::tr("Asking again is safe here");
    case Says::IsOnceInThisOrder: return WhyText::tr("Done once in this interleaving");
    case Says::IsRepaired: return WhyText::tr("Not safe here: reconciliation had to repair it");
    case Says::IsOnce: return WhyText::tr("It was done once");
    case Says::IsUnrecorded: return WhyText::tr("It was done, and no record of it is stored");
    case Says::IsHalf: return WhyText::tr("Only a part of it was done");
    case Says::IsTwice: return WhyText::tr("Not safe here: something was done more than once");
    case Says::IsLost: return WhyText::tr("Not safe here: something was lost");
    case Says::HowToBegin:
        return WhyText::tr("Choose a design, click a kill point on its rail, and run. The worker process is really killed "
                           "there, and the client tries again.");
    case Says::CutBefore: return QStringLiteral("%1");
    case Says::Killed: return WhyText::tr("Worker %1 was killed %2.");
    case Says::KilledInside: return WhyText::tr("Worker %1 was killed inside %2, before its file operation %3: %4.");
    case Says::RelayKilled: return WhyText::tr("Process %1 was killed (%2).");
    case Says::CommitWasWhole: return WhyText::tr("What it had written by then was a whole commit, and it stayed.");
    case Says::CommitWasNotWhole:
        return WhyText::tr("What it had written by then was no whole commit, and nothing of it stayed.");
    case Says::CommitWasOverlooked:
        return WhyText::tr("By then the WAL held the whole commit, but the index in shared memory did not tell of it yet. "
                           "Another connection was open, so SQLite went by this index instead of reading the WAL anew, and "
                           "overlooked the commit.");
    case Says::NeverCommitted: return WhyText::tr("What it had inserted was never committed, so it never became valid.");
    case Says::NothingStored: return WhyText::tr("It had not stored anything.");
    case Says::JobAndRecordKept: return WhyText::tr("Job and record had both been committed.");
    case Says::JobKept: return WhyText::tr("The job had been committed; no record of it had been stored.");
    case Says::JobKeptWithKey: return WhyText::tr("The job had been committed, and carries the number of its request.");
    case Says::JobKeptInCache: return WhyText::tr("The job had been committed, and the cache had its number.");
    case Says::ItemsKept:
        return WhyText::tr("Jobs that had been committed: %1 of %2, one for each item; no record of them had been stored.");
    case Says::RecordKept: return WhyText::tr("The record had been committed, its job had not.");
    case Says::KeyReserved:
        return WhyText::tr("It had reserved the key: a record in progress had been committed, its job had not.");
    case Says::JobKeptInProgress: return WhyText::tr("The job had been committed; its record was still in progress.");
    case Says::HotJournal:
        return WhyText::tr("It left a hot journal of %1 bytes beside the file, by which the next reader undid the "
                           "transaction.");
    case Says::ColdJournal:
        return WhyText::tr("The header of the journal beside the file (%1 bytes) was still zeros: nothing had been written "
                           "into the database yet, and SQLite left the journal alone.");
    case Says::Repairs: return QStringLiteral("%1");
    case Says::MailIsOut: return WhyText::tr("The mail had been sent: it is outside, and no rollback takes it back.");
    case Says::ChargeIsOut: return WhyText::tr("The payment had been made: it is outside, and no rollback takes it back.");
    case Says::NumberIsOut: return WhyText::tr("The cache had its number: that is outside, and no rollback takes it back.");
    case Says::ReplyWasLost: return WhyText::tr("Its reply was lost on the way.");
    case Says::ReplyHadCome: return WhyText::tr("The client had its reply already.");
    case Says::MessageWaits: return WhyText::tr("The message was still waiting in the outbox.");
    case Says::MessageSent:
        return WhyText::tr("The message had been sent, but not marked as sent. The next relay cannot know that.");
    case Says::MessageMarked:
        return WhyText::tr("The message had been marked as sent, and was not. The next relay passes it over.");
    case Says::MessageDone: return WhyText::tr("The message had been sent and marked: nothing was left to do.");
    case Says::LeftInFile: return WhyText::tr("Left in the file: %1.");
    case Says::MessagesLost: return WhyText::tr("Lost on their way: requests %1, replies %2.");
    case Says::MessagesDoubled: return WhyText::tr("Doubled on their way: requests %1, replies %2.");
    case Says::MessagesHeld: return WhyText::tr("Held back, and still to come: %1.");
    case Says::NoAnswer: return WhyText::tr("The client has no answer.");
    case Says::AnsweredLate: return WhyText::tr("An answer came when the client did not wait for it any more.");
    case Says::TookOver:
        return WhyText::tr(
            "%1 took the reserved key over, since its lease had run out, did the job, and answered NEW with its number, %2.");
    case Says::FoundNone:
        return WhyText::tr("%1 found no record of the request, so it did the job, and answered NEW with its number, %2.");
    case Says::RememberedNone:
        return WhyText::tr(
            "%1 met a worker with nothing about the request in its memory, so the job was done: NEW, with its number, %2.");
    case Says::NeverLooked:
        return WhyText::tr("%1 did not look for a record. It did the job, and answered NEW with its number, %2.");
    case Says::WentOn:
        return WhyText::tr(
            "%1 found the record in progress, and its job. It went on where the last try had stopped, and answered NEW "
            "with the job's number, %2.");
    case Says::ServiceKnewKey:
        return WhyText::tr("%1 called the payment service again. The service knew the key, and did not charge a second time.");
    case Says::NumberWasFree:
        return WhyText::tr(
            "%1 stored the job with the request's key. None had that key, so it answered NEW with the job's number, %2.");
    case Says::ValueWasSet: return WhyText::tr("%1 set the value, and answered NEW with the number of its row, %2.");
    case Says::CacheKnewNone:
        return WhyText::tr(
            "%1 asked a cache that did not know the number, so it did the job, and answered NEW with its number, %2.");
    case Says::AnsweredFirst: return WhyText::tr("%1 answered NEW before its job was committed.");
    case Says::LookedTooLate:
        return WhyText::tr("%1 did the job before it looked whether that had been done. Then it answered %2.");
    case Says::Replayed:
        return WhyText::tr("%1 found the record, so it did no job, and answered REPLAY with the job number stored there, %2.");
    case Says::ReplayedFromMemory:
        return WhyText::tr("%1 met a worker that had the result in its memory, so no job was done: REPLAY, with the number of "
                           "the first one, %2.");
    case Says::ReplayedFromJob:
        return WhyText::tr("%1 found the job that carries this key, so it did none, and answered REPLAY with its number, %2.");
    case Says::ReplayedFromCache:
        return WhyText::tr(
            "%1 asked a cache that knew the number, so it did no job, and answered REPLAY with what the cache had, %2.");
    case Says::FinishedMeanwhile:
        return WhyText::tr("When %1 came to finish the record, another try had done so: REPLAY, with the number of the job, %2.");
    case Says::OtherPayload:
        return WhyText::tr("%1 found the request number used for another payload: PAYLOAD_CONFLICT. It did no job, and gave "
                           "no result away.");
    case Says::SameAsJson:
        return WhyText::tr("As JSON both payloads say the same. This design compares them as text, and there every letter "
                           "counts.");
    case Says::FileWasLocked: return WhyText::tr("%1 found the file locked: BUSY. Nothing was done; the client may ask again.");
    case Says::KeyInProgress:
        return WhyText::tr("%1 found the key reserved and not finished: IN_PROGRESS. It did no job; the client is to come "
                           "back later.");
    case Says::KeyInProgressFor:
        return WhyText::tr("%1 found the key reserved and not finished: IN_PROGRESS. It did no job; the lease had %2 s "
                           "left, and the client is to come back after that.");
    case Says::KeyJustReserved:
        return WhyText::tr("%1 came too late to reserve the key: another had it. IN_PROGRESS: it did no job; the client is "
                           "to come back later.");
    case Says::KeyRefused:
        return WhyText::tr("%1 came to store its record when there was one with this key. The primary key refused a second "
                           "one: KEY_TAKEN. SQLite undid only that INSERT.");
    case Says::LeaseWasLost:
        return WhyText::tr("%1 had lost the key: its lease had run out, and another had taken the key over: KEY_TAKEN.");
    case Says::JobRolledBack: return WhyText::tr("The server's ROLLBACK removed the job that it had inserted.");
    case Says::TooOld:
        return WhyText::tr("The request was first sent so long ago that its record may be gone: EXPIRED. It was refused, "
                           "and nothing was done; the client must find out by other means whether it was done before.");
    case Says::NewerStands:
        return WhyText::tr(
            "Another request has changed the value since the one that this request follows: EXPIRED. It was refused, "
            "and the newer value stands.");
    case Says::AsHttp:
        return WhyText::tr("Over HTTP that is status %1, as the IETF draft “The Idempotency-Key HTTP Header Field” has it.");
    case Says::StepFailed: return WhyText::tr("A step failed; what was not committed was rolled back: %1");
    case Says::OthersWrote:
        return WhyText::tr(
            "Another program has changed the file meanwhile. Its rows count too, so that this is the work of both.");
    case Says::OthersDeleted:
        return WhyText::tr("The client was told that all is done. Nothing of it is left: another program has deleted it.");
    case Says::NothingLeft: return WhyText::tr("No job or record is stored, and no client received a success reply.");
    case Says::DoneOnce: return WhyText::tr("The request was done once: one job and its record.");
    case Says::DoneOnceByKey:
        return WhyText::tr("The request took effect once: there is one job, and a retry finds or replaces that same row.");
    case Says::DoneOnceByCache: return WhyText::tr("The request was done once: one job, and the cache has its number.");
    case Says::EachOnce: return WhyText::tr("Each request was done once.");
    case Says::EachDoneOnce: return WhyText::tr("Each request was done once: one job and its record.");
    case Says::EachItemOnce: return WhyText::tr("Each of its %1 items was done once: a job for each, and one record for all.");
    case Says::OneMail: return WhyText::tr("One mail was sent for it.");
    case Says::OneCharge: return WhyText::tr("One charge was made for it.");
    case Says::MailStillWaits: return WhyText::tr("Its message still waits in the outbox.");
    case Says::AddsNothing: return WhyText::tr("Asking again adds nothing.");
    case Says::NoFault:
        return WhyText::tr(
            "No process was killed and no message was dropped or duplicated, so this run does not test those faults.");
    case Says::Refunded:
        return WhyText::tr(
            "Charges refunded by reconciliation: %1. A refund compensates for a wrong charge; it does not prevent one.");
    case Says::ChargedLater: return WhyText::tr("Missing charges made by reconciliation: %1.");
    case Says::ExtraRecords: return WhyText::tr("The request has one job but %1 records.");
    case Says::ToldButIncomplete:
        return WhyText::tr(
            "The client received a success reply, but a job, email or charge is missing. The client has no reason to retry.");
    case Says::RefusedByAge:
        return WhyText::tr("The job stands once. Its record is gone, but whoever comes so late is refused, not served again.");
    case Says::ItemsMissing: return WhyText::tr("Items without a job: %1 of %2.");
    case Says::JobWithoutRecord:
        return WhyText::tr("A job stands without a stored record. A server that looks for the record will do the job again.");
    case Says::RecordWithoutJob:
        return WhyText::tr("A record stands without its job. A server that finds the record will never do the job.");
    case Says::StuckWithJob:
        return WhyText::tr("The job stands, and its record is in progress for ever: every retry will be told to come back "
                           "later, and nobody will be told the result.");
    case Says::StuckWithoutJob:
        return WhyText::tr("The record says that the request is in progress. Nobody is at work on it, and no lease frees "
                           "the key: every retry is told to come back later.");
    case Says::LeaseFreesWithJob:
        return WhyText::tr("The job stands, its record is in progress, and no client asks any more. A retry after the "
                           "end of the lease would take the key over and do the job again.");
    case Says::LeaseFrees:
        return WhyText::tr("The key is in progress, nobody is at work on it, and no client asks any more. A retry after the end "
                           "of the lease would take the key over and do the job.");
    case Says::RetryGoesOn:
        return WhyText::tr(
            "The job stands, its record is in progress, and no client asks any more. A retry would go on where the last "
            "try stopped.");
    case Says::MailWithoutJob: return WhyText::tr("A mail tells of a job that does not exist.");
    case Says::ChargeWithoutRecord:
        return WhyText::tr("The payment was made, and nothing here tells of it. To compare the service's list with the "
                           "records would show it.");
    case Says::MailIsMissing:
        return WhyText::tr("Job and record stand, and no mail was sent. Whoever asks again is answered from the record, and "
                           "no mail is sent then either.");
    case Says::ChargeIsMissing:
        return WhyText::tr("Job and record stand, and nothing was charged. Whoever asks again is answered from the record, "
                           "and nothing is charged then either.");
    case Says::DoneAgain: return WhyText::tr("The same request was done %1 times.");
    case Says::ItemsDoneAgain: return WhyText::tr("Items of the request that were done more than once: %1 of %2.");
    case Says::CameAsAnother: return WhyText::tr("%1 came with another request number, so the server took it for a new request.");
    case Says::NeverLookedAgain: return WhyText::tr("%1 did the job again without first looking for a record.");
    case Says::NothingTold: return WhyText::tr("%1 did the job again, since no record told of the first.");
    case Says::RecordWasDeleted:
        return WhyText::tr("Its record had been deleted in between, and without it nobody can know that the job was done "
                           "before. The guarantee lasts for as long as the record is kept.");
    case Says::LookedTooEarly: return WhyText::tr("%1 had looked for a record before the other one was stored.");
    case Says::NoKeyRefused: return WhyText::tr("No primary key refused its own record, and both jobs stayed.");
    case Says::KeyCameTooLate:
        return WhyText::tr("Its job had been committed before its record, so the primary key came too late.");
    case Says::MessageTwice:
        return WhyText::tr("The same message was sent %1 times: the outbox loses none, but the receiver did not know its "
                           "number again.");
    case Says::RelaysPickedSame:
        return WhyText::tr("Two relays had picked it from the outbox before either had marked it as sent.");
    case Says::MailedTwice: return WhyText::tr("Its mail was sent %1 times, each time by another try.");
    case Says::MailHadNoNumber: return WhyText::tr("The mail carried no number by which the receiver could know it again.");
    case Says::ChargedTwice: return WhyText::tr("It was charged %1 times, each time by another try.");
    case Says::ServiceHadNoKey:
        return WhyText::tr("The payment service was given no key by which to know the same request again.");
    case Says::ToldTooEarly:
        return WhyText::tr("The client was told that all is done when it was not yet, and the rest was never done. Who has an "
                           "answer does not ask again.");
    case Says::UndoneByOlder:
        return WhyText::tr(
            "The client was told that its value is set. An older request came after that, and put its own in that place.");
    case Says::ToldButNoJob:
        return WhyText::tr("The client was told that its job is done, and no such job is in the file. No further retry will "
                           "mend that while the request's number is remembered.");
    case Says::ToldButNotAll:
        return WhyText::tr("The client was told that all is done. Items without a job: %1 of %2. No further retry will mend that "
                           "while the record stands.");
    case Says::ToldButOnlyMarked:
        return WhyText::tr("The client was told that all is done. The message is marked as sent, no mail was sent, and "
                           "nobody will send it any more.");
    case Says::ToldButNoMail:
        return WhyText::tr("The client was told that all is done, and no mail was sent. The record answers every further "
                           "retry, so that nobody will send it any more.");
    case Says::ToldButNoCharge:
        return WhyText::tr("The client was told that all is done, and nothing was charged. The record answers every further "
                           "retry; only a comparison with the service's list shows what is missing.");
    case Says::ToldButPaidBack:
        return WhyText::tr(
            "The client was told that all is done, but the reconciliation found no record for its charge, and paid "
            "it back.");
    case Says::CallHadFailed:
        return WhyText::tr("The call to the service had failed, but by then the record said that all was done.");
    case Says::SameAtEveryLevel:
        return WhyText::tr("A killed process shows no difference between the synchronous levels: what it had written is in "
                           "the operating system's hands. They differ only when the machine stops.");
    }
    return {};
}

} // namespace

QString Claim::text() const
{
    QString text = sentence(says);
    switch (values.size()) { // At once: a value may hold "%2" itself.
    case 0: return text;
    case 1: return text.arg(values[0]);
    case 2: return text.arg(values[0], values[1]);
    case 3: return text.arg(values[0], values[1], values[2]);
    default: return text.arg(values[0], values[1], values[2], values[3]);
    }
}

QString nameOfTry(int tryNo, int client)
{
    return client < 0 ? WhyText::tr("Try %1").arg(ordinal(tryNo))
                      : WhyText::tr("Try %1 of client %2").arg(ordinal(tryNo)).arg(client + 1);
}

} // namespace retrylab
