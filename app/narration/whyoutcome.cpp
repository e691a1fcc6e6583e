// What has become of the requests in the end, and by what.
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
        claims << Claim{Says::Refunded, {QString::number(corrections.refunds)}};
    if (corrections.addedCharges > 0)
        claims << Claim{Says::ChargedLater, {QString::number(corrections.addedCharges)}};
    return claims;
}

QList<Claim> ofOnce(const Moment &moment, const Evidence &e)
{
    if (e.records == 0)
        return {{Says::RefusedByAge}};
    const Experiment &experiment = moment.experiment();
    const bool areMany = experiment.requestsEach > 1 || (experiment.clients > 1 && !experiment.sharedRequest);
    const bool carriesKey = moment.hasKeyedJobs();
    const bool lacksRecord = areMany && std::ranges::any_of(moment.allEvidence(),
                                                            [](const Evidence &one) { return one.records == one.elsewhere; });
    const Claim once = areMany           ? Claim{lacksRecord ? Says::EachOnce : Says::EachDoneOnce}
                       : e.elsewhere > 0 ? Claim{carriesKey ? Says::DoneOnceByKey : Says::DoneOnceByCache}
                       : e.items > 1     ? Claim{Says::EachItemOnce, {QString::number(e.items)}}
                                         : Claim{Says::DoneOnce};
    const bool wasRepaired = correctionsOf(moment).any();
    QList<Claim> claims;
    if (!wasRepaired)
        claims << once;
    if (!areMany && e.wantsMail)
        claims << Claim{e.mails > 0 ? Says::OneMail : Says::MailStillWaits};
    if (!areMany && e.wantsCharge && !wasRepaired)
        claims << Claim{Says::OneCharge};
    if (retryAddsNothing(moment))
        claims << Claim{Says::AddsNothing};
    if (!hadFault(moment))
        claims << Claim{Says::NoFault};
    return claims;
}

std::optional<Says> ofHalf(const Moment &moment, const Evidence &e, const Request &request)
{
    if (e.abandoned && e.jobs > 0 && moment.experiment().designOfTry(2).goesOnFromRecord())
        return Says::RetryGoesOn;
    if (e.abandoned && e.jobs > 0)
        return e.leased ? Says::LeaseFreesWithJob : Says::StuckWithJob;
    if (e.abandoned)
        return e.leased ? Says::LeaseFrees : Says::StuckWithoutJob;
    if (e.jobs == 0 && e.mails > 0)
        return Says::MailWithoutJob;
    if (e.records == 0 && e.charges > 0)
        return Says::ChargeWithoutRecord;
    if ((e.jobs == 0) != (e.records == 0))
        return e.jobs > e.records ? Says::JobWithoutRecord : Says::RecordWithoutJob;
    if (!retryAddsNothing(moment, request) || !e.lacksOutside() || correctionsOf(moment).refunds > 0)
        return std::nullopt;
    return e.wantsMail && e.mails + e.unsent == 0 ? Says::MailIsMissing : Says::ChargeIsMissing;
}

/// So many of its items.
QStringList outOfItems(int items, const Evidence &e)
{
    return {QString::number(items), QString::number(e.items)};
}

/// Its client had asked for the same by another number before.
bool cameAsAnother(const Moment &moment, const Moment::Job &last)
{
    const auto &jobs = moment.jobs();
    return std::any_of(jobs.begin(), jobs.end(), [&](const Moment::Job &job) {
        const Request key{job.origin.scope, job.origin.rid, {}};
        return job.origin.client == last.origin.client && !key.hasSameKey({last.origin.scope, last.origin.rid, {}}) &&
               moment.lastJobOf(key) == &last;
    });
}

/// Why the last job was done although there was one.
QList<Claim> ofDoneAgain(const Moment &moment, const Evidence &e, const Request &request)
{
    const Claim again = e.items > 1 ? Claim{Says::ItemsDoneAgain, outOfItems(e.itemsRepeated, e)}
                                    : Claim{Says::DoneAgain, {QString::number(e.jobs)}};
    const Moment::Job *last = moment.lastJobOf(request);
    if (!last || last->origin.worker < 0)
        return {again};
    const Origin &by = last->origin;
    const QString name = nameOfTry(by.tryNo, moment.clients().size() > 1 ? by.client : -1);
    if (cameAsAnother(moment, *last))
        return {again, {Says::CameAsAnother, {name}}};
    if (!by.found)
        return {again, {Says::NeverLookedAgain, {name}}};
    if (const int deleted = moment.forgottenAt(request); deleted > 0 && deleted < last->seenAt)
        return {again, {Says::RecordWasDeleted}};
    const auto &records = moment.records();
    const bool wasTold = std::any_of(records.begin(), records.end(), [&](const Moment::Record &record) {
        const bool isOwn = record.origin.worker == by.worker && record.origin.client == by.client &&
                           record.origin.tryNo == by.tryNo;
        return !isOwn && record.row.scope == request.scope && record.row.rid == request.rid && record.seenAt < last->seenAt;
    });
    if (!wasTold)
        return {again, {Says::NothingTold, {name}}};
    const Design &design = moment.experiment().designOfTry(by.tryNo);
    if (!design.steps.mid(0, design.firstJob()).contains(Step::LookUp)) // It only checked its memory or the cache.
        return {again};
    QList<Claim> claims{again, {Says::LookedTooEarly, {name}}};
    if (design.recordKey && design.steps.indexOf(Step::InsertRecord) > design.firstJob())
        claims << Claim{Says::KeyCameTooLate};
    else if (!design.recordKey && e.records > 1)
        claims << Claim{Says::NoKeyRefused};
    return claims;
}

QList<Claim> ofDuplicate(const Moment &moment, const Evidence &e, const Request &request)
{
    if (e.jobs > 1)
        return ofDoneAgain(moment, e, request);
    const QString mails = QString::number(e.mails);
    if (e.mails > 1 && moment.hasOutbox()) {
        QList<Claim> claims{{Says::MessageTwice, {mails}}};
        const bool hasRelayDied = moment.kill() && moment.kill()->relay;
        if (moment.experiment().relays > 1 && moment.experiment().service == ServiceFate::Up && !hasRelayDied)
            claims << Claim{Says::RelaysPickedSame};
        return claims;
    }
    if (e.mails > 1)
        return {{Says::MailedTwice, {mails}}, {Says::MailHadNoNumber}};
    QList<Claim> claims{{Says::ChargedTwice, {QString::number(e.charges)}}};
    if (!moment.experiment().design.steps.contains(Step::ChargeWithKey) &&
        !moment.experiment().designOfTry(2).steps.contains(Step::ChargeWithKey))
        claims << Claim{Says::ServiceHadNoKey};
    return claims;
}

QList<Claim> ofLost(const Moment &moment, const Evidence &e, const Request &request)
{
    if (e.undone)
        return {{Says::UndoneByOlder}};
    if (e.isWedged() && !e.acknowledged)
        return {{Says::StuckWithoutJob}};
    const auto wasPaidBack = [&request](const Moment::Charge &charge) {
        return charge.row.refunded && charge.row.reference == request.reference();
    };
    if (e.jobs > 0 && e.charges == 0 && std::ranges::any_of(moment.charges(), wasPaidBack))
        return {{Says::ToldButPaidBack}};
    if (e.records == 0)
        return {{Says::ToldTooEarly}};
    if (!retryAddsNothing(moment, request)) // The sentences below all say that a retry would not help.
        return {{Says::ToldButIncomplete}};
    if (e.jobs == 0)
        return {{Says::ToldButNoJob}};
    if (e.itemsMissing > 0)
        return {{Says::ToldButNotAll, outOfItems(e.itemsMissing, e)}};
    const bool isMail = e.wantsMail && e.mails + e.unsent == 0;
    const bool wasMarked = std::ranges::any_of(moment.outbox(), [&request](const Moment::Message &message) {
        return message.row.sentAt && message.row.recipient == request.scope;
    });
    const Says told = !isMail ? Says::ToldButNoCharge : wasMarked ? Says::ToldButOnlyMarked : Says::ToldButNoMail;
    QList<Claim> claims{Claim{told}};
    if (e.calledInVain)
        claims << Claim{Says::CallHadFailed};
    return claims;
}

} // namespace

QList<Claim> whatCameOfIt(const Moment &moment, const Evidence &evidence, const Request &request)
{
    QList<Claim> claims;
    if (moment.interfered())
        claims << Claim{Says::OthersWrote};
    switch (judge(evidence)) {
    case Verdict::Nothing:
        return claims << Claim{evidence.robbed ? Says::OthersDeleted : Says::NothingLeft} << ofCorrections(moment);
    case Verdict::Once: return claims << ofCorrections(moment) << ofOnce(moment, evidence);
    case Verdict::Half:
        if (evidence.itemsMissing > 0)
            claims << Claim{Says::ItemsMissing, outOfItems(evidence.itemsMissing, evidence)};
        if (evidence.jobs > 0 && evidence.records > 1)
            claims << Claim{Says::ExtraRecords, {QString::number(evidence.records)}};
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
