// The explanation of the final outcome.
#include "narration/why.h"

#include "history/runfacts.h"

#include <algorithm>

namespace retrylab {

namespace {

QList<Claim> ofCorrections(const Moment &moment)
{
    const Corrections corrections = correctionsOf(moment);
    QList<Claim> claims;
    if (corrections.refunds > 0)
        claims << Claim{SentenceId::Refunded, {QString::number(corrections.refunds)}};
    if (corrections.addedCharges > 0)
        claims << Claim{SentenceId::ChargedLater, {QString::number(corrections.addedCharges)}};
    return claims;
}

QList<Claim> ofOnce(const Moment &moment, const Evidence &e)
{
    if (e.records == 0)
        return {{SentenceId::RefusedByAge}};
    const Experiment &experiment = moment.experiment();
    const bool areMany = experiment.requestsEach > 1 || (experiment.clients > 1 && !experiment.sharedRequest);
    const bool carriesKey = moment.hasKeyedJobs();
    const bool lacksRecord = areMany && std::ranges::any_of(moment.allEvidence(),
                                                            [](const Evidence &one) { return one.records == one.elsewhere; });
    const Claim once = areMany           ? Claim{lacksRecord ? SentenceId::EachOnce : SentenceId::EachDoneOnce}
                       : e.elsewhere > 0 ? Claim{carriesKey ? SentenceId::DoneOnceByKey : SentenceId::DoneOnceByCache}
                       : e.items > 1     ? Claim{SentenceId::EachItemOnce, {QString::number(e.items)}}
                                         : Claim{SentenceId::DoneOnce};
    const bool wasRepaired = correctionsOf(moment).any();
    QList<Claim> claims;
    if (!wasRepaired)
        claims << once;
    if (!areMany && e.wantsMail)
        claims << Claim{e.mails > 0 ? SentenceId::OneMail : SentenceId::MailStillWaits};
    if (!areMany && e.wantsCharge && !wasRepaired)
        claims << Claim{SentenceId::OneCharge};
    if (retryAddsNothing(moment))
        claims << Claim{SentenceId::AddsNothing};
    if (!hadFault(moment))
        claims << Claim{SentenceId::NoFault};
    return claims;
}

std::optional<SentenceId> ofHalf(const Moment &moment, const Evidence &e, const Request &request)
{
    if (e.abandoned && e.jobs > 0 && moment.experiment().designOfTry(2).goesOnFromRecord())
        return SentenceId::RetryGoesOn;
    if (e.abandoned && e.jobs > 0)
        return e.leased ? SentenceId::LeaseFreesWithJob : SentenceId::StuckWithJob;
    if (e.abandoned)
        return e.leased ? SentenceId::LeaseFrees : SentenceId::StuckWithoutJob;
    if (e.jobs == 0 && e.mails > 0)
        return SentenceId::MailWithoutJob;
    if (e.records == 0 && e.charges > 0)
        return SentenceId::ChargeWithoutRecord;
    if ((e.jobs == 0) != (e.records == 0))
        return e.jobs > e.records ? SentenceId::JobWithoutRecord : SentenceId::RecordWithoutJob;
    if (!retryAddsNothing(moment, request) || !e.lacksOutside() || correctionsOf(moment).refunds > 0)
        return std::nullopt;
    return e.wantsMail && e.mails + e.unsent == 0 ? SentenceId::MailIsMissing : SentenceId::ChargeIsMissing;
}

/// The arguments for "N of M items".
QStringList outOfItems(int items, const Evidence &e)
{
    return {QString::number(items), QString::number(e.items)};
}

/// The client had sent the same request before with another request ID.
bool wasRetriedWithNewId(const Moment &moment, const Moment::Job &last)
{
    const auto &jobs = moment.jobs();
    return std::any_of(jobs.begin(), jobs.end(), [&](const Moment::Job &job) {
        const Request key{job.origin.scope, job.origin.rid, {}};
        return job.origin.client == last.origin.client && !key.hasSameKey({last.origin.scope, last.origin.rid, {}}) &&
               moment.lastJobOf(key) == &last;
    });
}

/// Explains the duplicate job.
QList<Claim> duplicateClaims(const Moment &moment, const Evidence &e, const Request &request)
{
    const Claim again = e.items > 1 ? Claim{SentenceId::ItemsDoneAgain, outOfItems(e.itemsRepeated, e)}
                                    : Claim{SentenceId::DoneAgain, {QString::number(e.jobs)}};
    const Moment::Job *last = moment.lastJobOf(request);
    if (!last || last->origin.worker < 0)
        return {again};
    const Origin &by = last->origin;
    const QString name = attemptName(by.tryNo, moment.clients().size() > 1 ? by.client : -1,
                                     moment.experiment().design.isQueue());
    if (wasRetriedWithNewId(moment, *last))
        return {again, {SentenceId::CameAsAnother, {name}}};
    if (!by.found)
        return {again, {SentenceId::NeverLookedAgain, {name}}};
    if (const int deleted = moment.forgottenAt(request); deleted > 0 && deleted < last->seenAt)
        return {again, {SentenceId::RecordWasDeleted}};
    const auto &records = moment.records();
    const bool wasTold = std::any_of(records.begin(), records.end(), [&](const Moment::Record &record) {
        const bool isOwn = record.origin.worker == by.worker && record.origin.client == by.client &&
                           record.origin.tryNo == by.tryNo;
        return !isOwn && record.row.scope == request.scope && record.row.rid == request.rid && record.seenAt < last->seenAt;
    });
    if (!wasTold)
        return {again, {SentenceId::NothingTold, {name}}};
    const Design &design = moment.experiment().designOfTry(by.tryNo);
    if (!design.steps.mid(0, design.firstJob()).contains(Step::LookUp)) // It only checked its memory or the cache.
        return {again};
    QList<Claim> claims{again, {SentenceId::LookedTooEarly, {name}}};
    if (design.recordKey && design.steps.indexOf(Step::InsertRecord) > design.firstJob())
        claims << Claim{SentenceId::KeyCameTooLate};
    else if (!design.recordKey && e.records > 1)
        claims << Claim{SentenceId::NoKeyRefused};
    return claims;
}

QList<Claim> ofDuplicate(const Moment &moment, const Evidence &e, const Request &request)
{
    if (e.jobs > 1)
        return duplicateClaims(moment, e, request);
    const QString mails = QString::number(e.mails);
    if (e.mails > 1 && moment.hasOutbox()) {
        QList<Claim> claims{{SentenceId::MessageTwice, {mails}}};
        const bool hasRelayDied = moment.kill() && moment.kill()->relay;
        if (moment.experiment().relays > 1 && moment.experiment().service == ServiceFate::Up && !hasRelayDied)
            claims << Claim{SentenceId::RelaysPickedSame};
        return claims;
    }
    if (e.mails > 1)
        return {{SentenceId::MailedTwice, {mails}}, {SentenceId::MailHadNoNumber}};
    QList<Claim> claims{{SentenceId::ChargedTwice, {QString::number(e.charges)}}};
    if (!moment.experiment().design.steps.contains(Step::ChargeWithKey) &&
        !moment.experiment().designOfTry(2).steps.contains(Step::ChargeWithKey))
        claims << Claim{SentenceId::ServiceHadNoKey};
    return claims;
}

QList<Claim> ofLost(const Moment &moment, const Evidence &e, const Request &request)
{
    const auto isLostInCut = [&request](const LostRow &lost) {
        return lost.wasCommitted && lost.origin.scope == request.scope && lost.origin.rid == request.rid;
    };
    if (e.acknowledged && std::ranges::any_of(moment.lostRows(), isLostInCut))
        return {{SentenceId::LostForGood}};
    if (e.undone)
        return {{SentenceId::UndoneByOlder}};
    if (e.isWedged() && !e.acknowledged)
        return {{SentenceId::StuckWithoutJob}};
    const auto wasPaidBack = [&request](const Moment::Charge &charge) {
        return charge.row.refunded && charge.row.reference == request.reference();
    };
    if (e.jobs > 0 && e.charges == 0 && std::ranges::any_of(moment.charges(), wasPaidBack))
        return {{SentenceId::ToldButPaidBack}};
    if (e.records == 0)
        return {{SentenceId::ToldTooEarly}};
    if (!retryAddsNothing(moment, request)) // The sentences below all say that a retry would not help.
        return {{SentenceId::ToldButIncomplete}};
    if (e.jobs == 0)
        return {{SentenceId::ToldButNoJob}};
    if (e.itemsMissing > 0)
        return {{SentenceId::ToldButNotAll, outOfItems(e.itemsMissing, e)}};
    const bool isMail = e.wantsMail && e.mails + e.unsent == 0;
    const bool wasMarked = std::ranges::any_of(moment.outbox(), [&request](const Moment::Message &message) {
        return message.row.sentAt && message.row.recipient == request.scope;
    });
    const SentenceId told = !isMail     ? SentenceId::ToldButNoCharge
                            : wasMarked ? SentenceId::ToldButOnlyMarked
                                        : SentenceId::ToldButNoMail;
    QList<Claim> claims{Claim{told}};
    if (e.calledInVain)
        claims << Claim{SentenceId::CallHadFailed};
    return claims;
}

} // namespace

QList<Claim> whatCameOfIt(const Moment &moment, const Evidence &evidence, const Request &request)
{
    QList<Claim> claims;
    if (moment.interfered())
        claims << Claim{SentenceId::OthersWrote};
    if (isVerdictUncertain(moment))
        return claims << ofCorrections(moment);
    switch (judge(evidence)) {
    case Verdict::Nothing:
        return claims << Claim{evidence.robbed ? SentenceId::OthersDeleted : SentenceId::NothingLeft} << ofCorrections(moment);
    case Verdict::Once: return claims << ofCorrections(moment) << ofOnce(moment, evidence);
    case Verdict::Half:
        if (evidence.itemsMissing > 0)
            claims << Claim{SentenceId::ItemsMissing, outOfItems(evidence.itemsMissing, evidence)};
        if (evidence.jobs > 0 && evidence.records > 1)
            claims << Claim{SentenceId::ExtraRecords, {QString::number(evidence.records)}};
        if (const auto half = ofHalf(moment, evidence, request))
            claims << Claim{*half};
        return claims << ofCorrections(moment);
    case Verdict::Duplicate: return claims << ofDuplicate(moment, evidence, request);
    case Verdict::Lost: return claims << ofLost(moment, evidence, request);
    case Verdict::Corrupt: break;
    }
    return claims;
}

} // namespace retrylab
