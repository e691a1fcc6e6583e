// A test oracle: the condition under which each sentence of an explanation is true.
#include "support/history.h"

#include "model/design/design.h"
#include "narration/eventtext.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>
#include <QSet>

#include <algorithm>

namespace retrylab {

namespace {

using SeenAttempt = History::Attempt;
using Totals = History::Totals;
using Kept = History::Kept;

template<typename Is>
bool any(const History &h, Is is)
{
    const auto totals = h.totals();
    return std::any_of(totals.begin(), totals.end(), is);
}

template<typename Is>
bool anyAttempt(const History &h, Is is)
{
    return std::any_of(h.attempts.begin(), h.attempts.end(), is);
}

bool isTwice(const Totals &s)
{
    return s.jobs > 1 || s.mails > 1 || s.charges > 1;
}
bool isOnce(const Totals &s)
{
    return s.jobs == 1 && s.itemsMissing == 0 && s.records <= 1 && s.inProgress == 0 && !isTwice(s);
}
bool isEmpty(const Totals &s)
{
    return s.jobs + s.records + s.mails + s.charges == 0 && !s.acked;
}

bool looked(const SeenAttempt *by, bool found, std::initializer_list<Step> where)
{
    return by && by->lookup() && std::find(where.begin(), where.end(), *by->lookup()) != where.end() &&
           std::any_of(by->did.begin(), by->did.end(), [found](const auto &did) { return did.found == found; });
}

/// Whether the attempt looked up the record before inserting the job.
bool hasLookedFirst(const SeenAttempt &by)
{
    for (const auto &one : by.did) {
        if (one.found)
            return true;
        if (by.steps.value(one.step) == Step::InsertJob)
            return false;
    }
    return false;
}

bool replied(const SeenAttempt *by, ReplyKind kind, const QString &result = {})
{
    if (!by || !by->replied || by->replied->reply->kind != kind)
        return false;
    return result.isNull() || by->replied->reply->result == result.toLongLong();
}

/// Whether the attempt's job was stored and a request has duplicate jobs.
bool isDuplicateJob(const History &h, const SeenAttempt *by)
{
    const int which = int(by - h.attempts.constData());
    return by && h.isKeptJobOf(which) && any(h, [](const Totals &s) { return s.jobs > 1; });
}

/// Whether the claim's values, "n of total", count the items of some request whose number of jobs satisfies `is`.
template<typename Is>
bool matchesItemCount(const History &h, const Claim &claim, Is is)
{
    return any(h, [&](const Totals &s) {
        const auto are = std::count_if(s.items.begin(), s.items.end(), [&](int jobs) { return is(jobs); });
        return claim.values ==
               QStringList{QString::number(is(0) ? s.itemsMissing : are), QString::number(s.items.size() + s.itemsMissing)};
    });
}

bool hadCommittedBeforeItsReply(const SeenAttempt &one)
{
    bool hasJob = false;
    for (const protocol::StepDone &done : one.did) {
        if (one.steps.value(done.step) == Step::Reply)
            return false;
        hasJob = hasJob || done.job;
        if (hasJob && !done.inTransaction)
            return true;
    }
    return false;
}

bool removesRows(const Event &event)
{
    const TableChanges &rows = event.changes->rows;
    return !(rows.jobsRemoved.isEmpty() && rows.recordsRemoved.isEmpty() && rows.outboxRemoved.isEmpty());
}

bool isSameJson(const QString &one, const QString &other)
{
    const auto json = QJsonDocument::fromJson(one.toUtf8());
    return one != other && json.isObject() && json.object() == QJsonDocument::fromJson(other.toUtf8()).object();
}

/// The event count when this attempt's job was stored; 0 if it was not.
int storedAt(const History &h, const SeenAttempt *by)
{
    const int which = int(by - h.attempts.constData());
    const auto job = std::find_if(h.jobs.begin(), h.jobs.end(), [which](const History::Job &one) { return one.by == which; });
    return job == h.jobs.end() ? 0 : job->at;
}

bool hasOthersRecordBefore(const History &h, const SeenAttempt *by)
{
    return std::any_of(h.records.begin(), h.records.end(), [&](const History::Record &one) {
        return one.row.rid == by->request.rid && one.row.scope == by->request.scope && one.at < storedAt(h, by);
    });
}

bool areFromDifferentAttempts(const QList<Origin> &origins)
{
    QSet<std::pair<int, int>> attempts;
    for (const Origin &origin : origins)
        attempts.insert({origin.client, origin.tryNo});
    return attempts.size() == origins.size();
}

} // namespace

bool isTrue(const Claim &claim, const History &h)
{
    const QString value = claim.values.value(0);
    const QString second = claim.values.value(1);
    const SeenAttempt *by = h.named(value);
    const SeenAttempt *dead = h.dead < 0 ? nullptr : &h.attempts[h.dead];
    const Design &design = h.experiment.designOfTry(2);
    const bool isInside = h.killed && h.killed->op >= 0;
    const bool hasChanged = h.read && h.read->changes && !h.read->changes->rows.isEmpty();
    const bool isWal = h.experiment.file.journal == Journal::Wal;
    const bool isStuck = any(h, [](const Totals &s) { return s.inProgress > 0; });
    const auto isWhole = [&](const Totals &s) {
        return isOnce(s) && (!(h.experiment.design.sendsMail() || design.sendsMail()) || s.mails + s.waiting > 0) &&
               (!(h.experiment.design.charges() || design.charges()) || s.charges > 0);
    };
    const auto noClientWaits = [&h] {
        return h.hasEnded && std::none_of(h.lastEventOf.begin(), h.lastEventOf.end(),
                                          [](EventKind last) { return last == EventKind::RequestSent; });
    };
    const auto hasCount = [&](qint64 Totals::*what) {
        const auto totals = h.totals();
        return value.toInt() > 1 &&
               std::any_of(totals.begin(), totals.end(), [&](const Totals &s) { return s.*what == value.toInt(); });
    };
    const auto relayDid = [&](Step step) { return dead && dead->has(step); };
    const auto chargedLater = std::count_if(h.charges.begin(), h.charges.end(), [](const Origin &one) { return one.worker < 0; });
    switch (claim.says) {
    case SentenceId::NotRunYet:
    case SentenceId::HowToBegin: return h.count == 0;
    case SentenceId::CopyIsCorrupt: return h.read && h.read->cut && !h.read->intact;
    case SentenceId::IsCorrupt: return h.isDamaged || (h.read && !h.read->intact);
    case SentenceId::RelayIsDead: return h.killed && h.killed->relay && !h.hasEnded;
    case SentenceId::WillAskAgain:
        return h.killed && dead->no < h.experiment.policy.tries && h.lastEventOf[dead->client] != EventKind::RequestSent;
    case SentenceId::StillWaits: return h.killed && h.lastEventOf[dead->client] == EventKind::RequestSent;
    case SentenceId::WorkerIsDead: return h.killed && !h.killed->relay;
    case SentenceId::AsksAgain: return h.killed && !h.hasEnded;
    case SentenceId::OnItsWay: return !h.killed && !h.hasEnded;
    case SentenceId::LeaseRuns: return isStuck && design.leaseSeconds > 0 && noClientWaits();
    case SentenceId::KeyIsStuck: return isStuck && design.leaseSeconds == 0;
    case SentenceId::IsUndone:
    case SentenceId::NothingLeft: return any(h, isEmpty) && !any(h, isTwice) && !isStuck;
    case SentenceId::IsRepaired: return h.hasRefund || chargedLater > 0;
    case SentenceId::Refunded: return h.hasRefund;
    case SentenceId::ChargedLater: return chargedLater == value.toInt();
    case SentenceId::NoFault: return !h.killed && h.requestsLost + h.repliesLost + h.requestsDoubled + h.repliesDoubled == 0;
    case SentenceId::ExtraRecords: return hasCount(&Totals::records);
    case SentenceId::ToldButIncomplete: return any(h, [&](const Totals &s) { return s.acked && !isWhole(s); });
    case SentenceId::IsSafe:
    case SentenceId::IsOnceInThisOrder:
    case SentenceId::IsOnce:
    case SentenceId::EachOnce:
    case SentenceId::DoneOnce:
    case SentenceId::EachDoneOnce: return !any(h, [&](const Totals &s) { return !isWhole(s); });
    case SentenceId::IsUnrecorded:
        return any(h, [](const Totals &s) { return s.jobs == 1 && s.records == 0; }) && !any(h, isTwice);
    case SentenceId::IsHalf: return any(h, [&](const Totals &s) { return !isWhole(s) && !isEmpty(s); }) && !any(h, isTwice);
    case SentenceId::IsTwice: return any(h, isTwice);
    case SentenceId::IsLost:
        return any(h, [](const Totals &s) { return (s.acked || s.gotInProgress) && (s.jobs == 0 || s.mails + s.charges == 0); });
    case SentenceId::KilledClient: return h.experiment.clients > 1 && dead && dead->client + 1 == value.toInt();
    case SentenceId::TitleOfClient:
    case SentenceId::OutcomeClient: return h.experiment.clients > 1 && h.lastEventOf.contains(value.toInt() - 1);
    case SentenceId::PowerWasCut: return h.killed && h.killed->powerCut;
    case SentenceId::CutCorrupted: return h.read && !h.read->intact;
    case SentenceId::CutLostRows: return h.read && h.read->intact && removesRows(*h.read);
    case SentenceId::CutKeptRows: return h.read && h.read->intact && (isInside || !removesRows(*h.read));
    case SentenceId::LostForGood:
        return h.read && removesRows(*h.read) && any(h, [&](const Totals &s) { return s.acked && !isWhole(s); });
    case SentenceId::CutCoverage: return h.read && h.read->cut && value.contains("sample") == h.read->cut->isSampled;

    case SentenceId::Killed:
        return QString::number(h.killed->worker + 1) == value && !isInside &&
               killPointLabel(h.experiment.designOfTry(dead->no), h.killed->step) == second;
    case SentenceId::KilledInside:
        return QString::number(h.killed->worker + 1) == value && QString::number(h.killed->op + 1) == claim.values[2];
    case SentenceId::RelayKilled: // The same words as the kill point's label, which adds "(relay)".
        return h.killed->relay && value + QStringLiteral(" (relay)") == relayKillPointLabel(h.experiment.design, h.killed->step);
    case SentenceId::CommitWasWhole: return isInside && hasChanged;
    case SentenceId::CommitWasNotWhole: return isInside && !hasChanged;
    case SentenceId::CommitWasOverlooked: return isInside && !hasChanged && isWal;
    case SentenceId::NeverCommitted: return dead->hasInserted() && h.kept == Kept{};
    case SentenceId::NothingStored: return !dead->hasInserted() && h.kept == Kept{};
    case SentenceId::JobAndRecordKept: return h.kept == Kept{true, true};
    case SentenceId::JobKept: return h.kept == Kept{true};
    case SentenceId::JobKeptWithKey: return h.kept == Kept{true} && h.experiment.designOfTry(dead->no).hasKeyedJobs();
    case SentenceId::JobKeptInCache: return h.kept == Kept{true} && dead->has(Step::KeepInCache);
    case SentenceId::ItemsKept: {
        const auto kept = std::count_if(h.jobs.begin(), h.jobs.end(), [&h](const History::Job &job) { return job.by == h.dead; });
        return h.kept == Kept{true} && claim.values == QStringList{QString::number(kept), QString::number(design.itemCount())};
    }
    case SentenceId::RecordKept: return h.kept == Kept{false, true};
    case SentenceId::KeyReserved: return h.kept == Kept{false, true, true};
    case SentenceId::JobKeptInProgress: return h.kept == Kept{true, true, true};
    case SentenceId::HotJournal: return h.isHot && !isWal && !hasChanged;
    case SentenceId::ColdJournal: return !h.isHot && !isWal && !hasChanged && h.read->ops.isEmpty();
    case SentenceId::Repairs:
        return std::any_of(h.read->ops.begin(), h.read->ops.end(), [](const FileOp &op) { return op.role == FileRole::Journal; });
    case SentenceId::MailIsOut: return dead->has(Step::SendMail) && !h.mails.isEmpty();
    case SentenceId::ChargeIsOut: return (dead->has(Step::Charge) || dead->has(Step::ChargeWithKey)) && !h.charges.isEmpty();
    case SentenceId::NumberIsOut: return dead->has(Step::KeepInCache) && !h.numbers.isEmpty();
    case SentenceId::ReplyWasLost: return dead->replied && dead->replied->lost;
    case SentenceId::ReplyHadCome: return dead->replied && !dead->replied->lost;
    case SentenceId::MessageWaits: return !relayDid(Step::SendMessage) && !relayDid(Step::MarkSent);
    case SentenceId::MessageSent: return relayDid(Step::SendMessage) && !relayDid(Step::MarkSent);
    case SentenceId::MessageMarked: return !relayDid(Step::SendMessage) && relayDid(Step::MarkSent);
    case SentenceId::MessageDone: return relayDid(Step::SendMessage) && relayDid(Step::MarkSent);
    case SentenceId::LeftInFile: return h.read->changes && value == rowsLeftText(h.read->changes->rows.counts);

    case SentenceId::MessagesLost:
        return claim.values == QStringList{QString::number(h.requestsLost), QString::number(h.repliesLost)};
    case SentenceId::MessagesHeld: return value.toInt() == h.held;
    case SentenceId::MessagesDoubled:
        return claim.values == QStringList{QString::number(h.requestsDoubled), QString::number(h.repliesDoubled)};
    case SentenceId::NoAnswer: {
        const auto hasNone = [&h](int client) {
            return !anyAttempt(h, [client](const SeenAttempt &one) {
                return one.client == client && one.replied && !one.replied->lost && !one.replied->late;
            });
        };
        return std::any_of(h.lastEventOf.keyBegin(), h.lastEventOf.keyEnd(), hasNone);
    }
    case SentenceId::AnsweredLate: return anyAttempt(h, [](const SeenAttempt &one) { return one.replied && one.replied->late; });
    case SentenceId::TookOver:
        return replied(by, ReplyKind::New, second) && by->has(Step::ReserveRecord) && by->resultOf(Step::ReserveRecord)->tookOver;
    case SentenceId::FoundNone:
        return replied(by, ReplyKind::New, second) && (by->has(Step::InsertJob) || by->has(Step::InsertKeyedJob)) &&
               (looked(by, false, {Step::LookUp}) || (!by->lookup() && by->has(Step::ReserveRecord)));
    case SentenceId::RememberedNone: return replied(by, ReplyKind::New, second) && looked(by, false, {Step::LookUpMemory});
    case SentenceId::WentOn:
        return replied(by, ReplyKind::New, second) && looked(by, true, {Step::LookUp}) && !by->has(Step::InsertKeyedJob) &&
               h.jobs.contains(second.toLongLong());
    case SentenceId::ServiceKnewKey:
        return by && by->has(Step::ChargeWithKey) && by->resultOf(Step::ChargeWithKey)->called->known;
    case SentenceId::NumberWasFree: return replied(by, ReplyKind::New, second) && by->has(Step::InsertKeyedJob) && !by->lookup();
    case SentenceId::ValueWasSet: return replied(by, ReplyKind::New, second) && by->has(Step::SetValue);
    case SentenceId::CacheKnewNone:
        return replied(by, ReplyKind::New, second) && looked(by, false, {Step::LookUpCache}) && by->has(Step::InsertJob);
    case SentenceId::NeverLooked: return replied(by, ReplyKind::New, second) && !by->lookup() && by->has(Step::InsertJob);
    case SentenceId::AnsweredFirst: return replied(by, ReplyKind::New) && !hadCommittedBeforeItsReply(*by);
    case SentenceId::LookedTooLate:
        return by && by->replied && replyWord(by->replied->reply->kind) == second && by->lookup() && !hasLookedFirst(*by);
    case SentenceId::Replayed:
        return replied(by, ReplyKind::Replay, second) && looked(by, true, {Step::LookUp, Step::ReserveRecord}) &&
               !by->has(Step::InsertJob);
    case SentenceId::ReplayedFromMemory:
        return replied(by, ReplyKind::Replay, second) && looked(by, true, {Step::LookUpMemory}) && !by->has(Step::InsertJob);
    case SentenceId::ReplayedFromJob:
        return replied(by, ReplyKind::Replay, second) && looked(by, true, {Step::InsertKeyedJob, Step::CheckVersion}) &&
               h.jobs.contains(second.toLongLong());
    case SentenceId::ReplayedFromCache:
        return replied(by, ReplyKind::Replay, second) && looked(by, true, {Step::LookUpCache}) && !by->has(Step::InsertJob);
    case SentenceId::FinishedMeanwhile: return replied(by, ReplyKind::Replay, second) && looked(by, true, {Step::FinishRecord});
    case SentenceId::OtherPayload: return replied(by, ReplyKind::PayloadConflict) && by->lookup() && !by->has(Step::InsertJob);
    case SentenceId::SameAsJson:
        return anyAttempt(h, [&h](const SeenAttempt &one) {
            return replied(&one, ReplyKind::PayloadConflict) &&
                   std::any_of(h.records.begin(), h.records.end(), [&one](const auto &record) {
                       return record.row.rid == one.request.rid && isSameJson(record.row.payload, one.request.payload);
                   });
        });
    case SentenceId::FileWasLocked: return replied(by, ReplyKind::Busy);
    case SentenceId::KeyInProgress:
    case SentenceId::KeyInProgressFor:
        return replied(by, ReplyKind::InProgress) && looked(by, true, {Step::LookUp}) && !by->has(Step::InsertJob) &&
               (claim.says == SentenceId::KeyInProgress || by->replied->reply->retryAfterSeconds == second.toInt());
    case SentenceId::KeyJustReserved: return replied(by, ReplyKind::InProgress) && looked(by, true, {Step::ReserveRecord});
    case SentenceId::KeyRefused: return replied(by, ReplyKind::KeyTaken) && by->hasFailedAt(Step::InsertRecord);
    case SentenceId::LeaseWasLost: return replied(by, ReplyKind::KeyTaken) && by->hasFailedAt(Step::FinishRecord);
    case SentenceId::JobRolledBack:
        return anyAttempt(h, [&h](const SeenAttempt &one) {
            return replied(&one, ReplyKind::KeyTaken) && one.has(Step::InsertJob) && one.did.constLast().rolledBack &&
                   !h.isKeptJobOf(int(&one - h.attempts.constData()));
        });
    case SentenceId::TooOld: return anyAttempt(h, [](const SeenAttempt &one) { return replied(&one, ReplyKind::Expired); });
    case SentenceId::NewerStands:
        return anyAttempt(h, [](const SeenAttempt &one) {
            return replied(&one, ReplyKind::Expired) && one.has(Step::CheckVersion) && !one.has(Step::SetValue);
        });
    case SentenceId::AsHttp:
        return anyAttempt(h, [&value](const SeenAttempt &one) {
            return replied(&one, value == u"422" ? ReplyKind::PayloadConflict : ReplyKind::InProgress);
        });
    case SentenceId::StepFailed:
        return anyAttempt(
            h, [&](const SeenAttempt &one) { return replied(&one, ReplyKind::Failed) && one.did.constLast().error == value; });

    case SentenceId::OthersToo:
    case SentenceId::OthersWrote: return h.haveOthersWritten;
    case SentenceId::EarlierRowsNotCounted:
        return std::ranges::any_of(h.jobs, [](const History::Job &job) { return job.at == 1; }) ||
               std::ranges::count(h.mails, -1, &Origin::worker) > 0;
    case SentenceId::OthersDeleted:
        return h.haveOthersWritten &&
               any(h, [](const Totals &s) { return s.jobs + s.records + s.mails + s.charges == 0 && s.acked; });
    case SentenceId::DoneOnceByKey: return design.hasKeyedJobs() && !any(h, [&](const Totals &s) { return !isWhole(s); });
    case SentenceId::DoneOnceByCache: return !h.numbers.isEmpty() && !any(h, [&](const Totals &s) { return !isWhole(s); });
    case SentenceId::EachItemOnce:
        return !any(h, [&](const Totals &s) { return !isWhole(s) || s.items.size() != value.toInt(); });
    case SentenceId::ItemsMissing: return matchesItemCount(h, claim, [](int jobs) { return jobs == 0; });
    case SentenceId::ItemsDoneAgain: return matchesItemCount(h, claim, [](int jobs) { return jobs > 1; });
    case SentenceId::ToldButNotAll:
        return any(h, [](const Totals &s) { return s.acked; }) && matchesItemCount(h, claim, [](int jobs) { return jobs == 0; });
    case SentenceId::OneMail: return any(h, [](const Totals &s) { return s.mails == 1; });
    case SentenceId::OneCharge: return any(h, [](const Totals &s) { return s.charges == 1; });
    case SentenceId::MailStillWaits: return any(h, [](const Totals &s) { return s.mails == 0 && s.waiting > 0; });
    case SentenceId::RefusedByAge:
        return any(h, [](const Totals &s) { return s.jobs == 1 && s.records == 0; }) && h.deletedAt > 0;
    case SentenceId::IsOnceWithoutRecord:
    case SentenceId::DoneOnceWithoutRecord:
        return !any(h, [&](const Totals &s) { return !isWhole(s); }) && any(h, [](const Totals &s) { return s.records == 0; });
    case SentenceId::EachOnceWithoutRecord:
        return !any(h, [&](const Totals &s) { return !isWhole(s); }) &&
               std::ranges::count(h.totals(), 0, &Totals::records) == value.toInt();
    case SentenceId::ReusedId:
        return h.jobs.size() == 1 &&
               anyAttempt(h, [&h](const SeenAttempt &one) { return one.request.payload != h.attempts[0].request.payload; });
    case SentenceId::IsRepairedByResending:
    case SentenceId::RecoveredByResending: // The client had its result, and sent the request again.
        return h.killed && !any(h, [&](const Totals &s) { return !isWhole(s); }) && anyAttempt(h, [&h](const SeenAttempt &one) {
                   return one.replied && !one.replied->lost && one.no < h.attempts.constLast().no;
               });
    // tst_assessment checks which cause is named.
    case SentenceId::CauseIs:
        return any(h, [&](const Totals &s) { return !isWhole(s) || s.records != 1; }) && !value.contains(u"not identified");
    case SentenceId::CausesAre: return any(h, [](const Totals &s) { return std::max({s.jobs, s.mails, s.charges}) > 2; });
    case SentenceId::JobWithoutRecord: return any(h, [](const Totals &s) { return s.jobs == 1 && s.records == 0; });
    case SentenceId::RecordWithoutJob: return any(h, [](const Totals &s) { return s.jobs == 0 && s.records == 1; });
    case SentenceId::StuckWithJob:
        return design.leaseSeconds == 0 && any(h, [](const Totals &s) { return s.jobs == 1 && s.inProgress == 1; });
    case SentenceId::StuckWithoutJob:
        return design.leaseSeconds == 0 && any(h, [](const Totals &s) { return s.jobs == 0 && s.inProgress == 1; });
    case SentenceId::LeaseFreesWithJob:
        return noClientWaits() && design.leaseSeconds > 0 &&
               any(h, [](const Totals &s) { return s.jobs == 1 && s.inProgress == 1; });
    case SentenceId::LeaseFrees:
        return noClientWaits() && design.leaseSeconds > 0 &&
               any(h, [](const Totals &s) { return s.jobs == 0 && s.inProgress == 1; });
    case SentenceId::RetryGoesOn:
        return noClientWaits() && design.goesOnFromRecord() &&
               any(h, [](const Totals &s) { return s.jobs == 1 && s.inProgress == 1; });
    case SentenceId::MailWithoutJob: return any(h, [](const Totals &s) { return s.jobs == 0 && s.mails > 0; });
    case SentenceId::ChargeWithoutRecord: return any(h, [](const Totals &s) { return s.records == 0 && s.charges > 0; });
    case SentenceId::MailIsMissing:
        return any(h, [](const Totals &s) { return s.jobs == 1 && s.records == 1 && s.mails + s.waiting == 0; });
    case SentenceId::ChargeIsMissing:
        return any(h, [](const Totals &s) { return s.jobs == 1 && s.records == 1 && s.charges == 0; });
    case SentenceId::DoneAgain: return hasCount(&Totals::jobs);
    case SentenceId::CameAsAnother:
        return isDuplicateJob(h, by) && anyAttempt(h, [by](const SeenAttempt &one) {
                   return one.client == by->client && !one.request.hasSameKey(by->request);
               });
    case SentenceId::NeverLookedAgain: return isDuplicateJob(h, by) && !hasLookedFirst(*by);
    case SentenceId::NothingTold: return isDuplicateJob(h, by) && by->lookup() && !hasOthersRecordBefore(h, by);
    case SentenceId::RecordWasDeleted: return any(h, isTwice) && h.deletedAt > 0;
    case SentenceId::LookedTooEarly: // Another worker stored the other job.
        return isDuplicateJob(h, by) && looked(by, false, {Step::LookUp, Step::LookUpMemory, Step::LookUpCache}) &&
               std::ranges::any_of(h.jobs, [&](const History::Job &job) {
                   return job.by >= 0 && &h.attempts[job.by] != by && h.attempts[job.by].worker != by->worker;
               });
    case SentenceId::NoKeyRefused:
        return !design.recordKey && any(h, [](const Totals &s) { return s.jobs > 1 && s.records > 1; });
    case SentenceId::KeyCameTooLate:
        return anyAttempt(h, [&h](const SeenAttempt &one) {
            return one.hasFailedAt(Step::InsertRecord) && !one.did.constLast().rolledBack &&
                   h.isKeptJobOf(int(&one - h.attempts.constData()));
        });
    case SentenceId::MessageTwice: return !h.experiment.receiverRecognises && hasCount(&Totals::mails);
    case SentenceId::RelaysPickedSame: {
        QSet<int> relays;
        for (const SeenAttempt &one : h.attempts) {
            if (one.client < 0 && one.has(Step::PickMessage) && one.has(Step::SendMessage))
                relays << one.worker;
        }
        return relays.size() > 1 && h.outbox.size() == 1;
    }
    case SentenceId::MailedTwice: return hasCount(&Totals::mails) && areFromDifferentAttempts(h.mails);
    case SentenceId::MailHadNoNumber:
        return !h.mails.isEmpty() && !anyAttempt(h, [](const SeenAttempt &one) { return one.has(Step::SendMessage); });
    case SentenceId::ChargedTwice: return hasCount(&Totals::charges) && areFromDifferentAttempts(h.charges.values());
    case SentenceId::ServiceHadNoKey: return !anyAttempt(h, [](const SeenAttempt &one) { return one.has(Step::ChargeWithKey); });
    case SentenceId::ToldTooEarly:
        return h.hasEnded && any(h, [&](const Totals &s) { return s.acked && !isWhole(s); }) &&
               anyAttempt(h, [](const SeenAttempt &one) { return one.has(Step::Reply) && !one.has(one.steps.constLast()); });
    case SentenceId::UndoneByOlder: {
        // The last request to set the value is older than another request that was acked.
        const auto last = std::find_if(h.attempts.crbegin(), h.attempts.crend(),
                                       [](const SeenAttempt &one) { return one.has(Step::SetValue); });
        return last != h.attempts.crend() && anyAttempt(h, [&](const SeenAttempt &one) {
                   return one.replied && one.replied->reply->acknowledges() && !one.request.hasSameKey(last->request) &&
                          one.request.rid.size() > last->request.rid.size(); // "request-7/2"
               });
    }
    case SentenceId::ToldButNoJob:
        return any(h, [&h](const Totals &s) { return s.acked && s.jobs == 0 && (s.records > 0 || !h.numbers.isEmpty()); });
    case SentenceId::ToldButOnlyMarked:
    case SentenceId::ToldButNoMail: return any(h, [](const Totals &s) { return s.acked && s.mails + s.waiting == 0; });
    case SentenceId::ToldButPaidBack: return h.hasRefund && any(h, [](const Totals &s) { return s.acked && s.charges == 0; });
    case SentenceId::ToldButNoCharge: return !h.hasRefund && any(h, [](const Totals &s) { return s.acked && s.charges == 0; });
    case SentenceId::CallHadFailed:
        return anyAttempt(h, [](const SeenAttempt &one) {
            return !one.did.isEmpty() && one.did.constLast().called && !one.did.constLast().error.isEmpty() &&
                   (one.has(Step::InsertRecord) || one.has(Step::FinishRecord));
        });
    case SentenceId::SameAtEveryLevel: return h.killed.has_value();
    }
    return false;
}

} // namespace retrylab
