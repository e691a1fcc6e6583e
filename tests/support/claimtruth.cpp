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
    const auto chargedLater = std::count_if(h.charges.begin(), h.charges.end(), [](const Origin &one) { return one.worker < 0; });
    switch (claim.says) {
    case SentenceId::NotRunYet:
    case SentenceId::HowToBegin: return h.count == 0;
    case SentenceId::CopyIsCorrupt: return h.read && h.read->cut && !h.read->intact;
    case SentenceId::IsCorrupt: return h.isDamaged || (h.read && !h.read->intact);
    case SentenceId::PowerWasCut: return h.killed && h.killed->powerCut && !h.hasEnded;
    case SentenceId::RelayIsDead: return h.killed && !h.killed->powerCut && h.killed->relay && !h.hasEnded;
    case SentenceId::WillAskAgain:
        return h.killed && !h.killed->powerCut && dead->no < h.experiment.policy.tries &&
               h.lastEventOf[dead->client] != EventKind::RequestSent;
    case SentenceId::StillWaits: return h.killed && !h.killed->powerCut && h.lastEventOf[dead->client] == EventKind::RequestSent;
    case SentenceId::WorkerIsDead: return h.killed && !h.killed->powerCut && !h.killed->relay;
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
    case SentenceId::IsPending: return h.held > 0 || any(h, [](const Totals &s) { return s.waiting > 0; });
    case SentenceId::IsNotTested: {
        const FaultPlace &place = h.experiment.fault.place;
        return place ? !h.killed || h.experiment.fault.stepFor(h.killed->relay) != h.killed->step
                     : h.experiment.service != ServiceFate::Up;
    }
    case SentenceId::IsUnanswered: return !any(h, isTwice) && (h.hasGivenUp || any(h, [](const Totals &s) { return !s.acked; }));
    case SentenceId::IsReused:
    case SentenceId::ReuseAccepted:
        return std::ranges::any_of(h.jobs, [&h](const History::Job &job) {
            return std::ranges::any_of(h.jobs, [&](const History::Job &other) {
                return job.payload != other.payload && h.attempts[job.by].request.hasSameKey(h.attempts[other.by].request);
            });
        });
    case SentenceId::HasSeveralHarms:
        return any(h, isTwice) &&
               any(h, [](const Totals &s) { return s.acked && (s.jobs == 0 || s.mails == 0 || s.charges == 0); });
    case SentenceId::ToldOtherResult:
        return anyAttempt(h, [&h](const SeenAttempt &one) {
            return replied(&one, ReplyKind::Replay) && h.jobs.value(*one.replied->reply->result).payload != one.request.payload;
        });
    case SentenceId::OutcomeRequest:
        return anyAttempt(
            h, [&](const SeenAttempt &one) { return value.endsWith(one.request.rid) && one.request.payload == second; });
    case SentenceId::RetryRefused:
        return replied(by, ReplyKind::PayloadConflict) && isSameJson(by->request.payload, h.attempts[0].request.payload);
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
    case SentenceId::OutcomeClient: return h.experiment.clients > 1 && h.lastEventOf.contains(value.toInt() - 1);
    case SentenceId::CutCorrupted: return h.read && !h.read->intact;
    case SentenceId::CutLostRows: return h.read && h.read->intact && removesRows(*h.read);
    case SentenceId::CutKeptRows: return h.read && h.read->intact && (isInside || !removesRows(*h.read));
    case SentenceId::LostForGood:
        return h.read && removesRows(*h.read) && any(h, [&](const Totals &s) { return s.acked && !isWhole(s); });
    case SentenceId::CutCoverage: return h.read && h.read->cut && value.contains("sample") == h.read->cut->isSampled;

    case SentenceId::MessagesHeld: return value.toInt() == h.held;
    case SentenceId::OtherPayload: return replied(by, ReplyKind::PayloadConflict) && by->lookup() && !by->has(Step::InsertJob);
    case SentenceId::ChargeKeyReused: return replied(by, ReplyKind::PayloadConflict) && by->hasFailedAt(Step::ChargeWithKey);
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
        return replied(by, ReplyKind::InProgress) && looked(by, true, {Step::LookUp, Step::ReserveRecord}) &&
               (claim.says == SentenceId::KeyInProgress || by->replied->reply->retryAfterSeconds == second.toInt());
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

    case SentenceId::OthersToo:
    case SentenceId::OthersWrote: return h.haveOthersWritten;
    case SentenceId::EarlierRowsNotCounted:
        return std::ranges::any_of(h.jobs, [](const History::Job &job) { return job.at == 1; }) ||
               std::ranges::count(h.mails, -1, &Origin::worker) > 0;
    case SentenceId::OthersDeleted:
        return h.haveOthersWritten &&
               any(h, [](const Totals &s) { return s.jobs + s.records + s.mails + s.charges == 0 && s.acked; });
    case SentenceId::ValueIsSet:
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
    case SentenceId::CausesEachSuffice:
    case SentenceId::CauseIs:
        return (any(h, [&](const Totals &s) { return !isWhole(s) || s.records != 1; }) || isTrue({SentenceId::IsReused}, h)) &&
               !value.contains(u"not identified");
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
