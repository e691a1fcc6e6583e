// What has become of the requests in the end, and by what.
#include "lab/why.h"

#include <algorithm>

namespace retrylab {

namespace {

QList<Claim> ofOnce(const Moment &moment, const Evidence &e)
{
    if (e.records == 0)
        return {{Says::RefusedByAge}};
    const Experiment &experiment = moment.experiment();
    const bool areMany = experiment.requestsEach > 1 || (experiment.clients > 1 && !experiment.sharedRequest);
    const bool carriesKey = moment.hasKeyedJobs();
    const Claim once = areMany           ? Claim{e.elsewhere > 0 ? Says::EachOnce : Says::EachDoneOnce}
                       : e.elsewhere > 0 ? Claim{carriesKey ? Says::DoneOnceByKey : Says::DoneOnceByCache}
                       : e.items > 1     ? Claim{Says::EachItemOnce, {QString::number(e.items)}}
                                         : Claim{Says::DoneOnce};
    QList<Claim> claims{once};
    if (!areMany && e.wantsMail)
        claims << Claim{e.mails > 0 ? Says::OneMail : Says::MailStillWaits};
    if (!areMany && e.wantsCharge)
        claims << Claim{Says::OneCharge};
    if (isAnsweredFromRecord(moment, e))
        claims << Claim{Says::AddsNothing};
    return claims;
}

std::optional<Says> ofHalf(const Moment &moment, const Evidence &e)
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
    if (e.jobs != e.records)
        return e.jobs > e.records ? Says::JobWithoutRecord : Says::RecordWithoutJob;
    if (!isAnsweredFromRecord(moment, e) || !e.lacksOutside())
        return std::nullopt;
    return e.wantsMail && e.mails == 0 ? Says::MailIsMissing : Says::ChargeIsMissing;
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
        return record.row.scope == request.scope && record.row.rid == request.rid && record.seenAt < last->seenAt;
    });
    if (!wasTold)
        return {again, {Says::NothingTold, {name}}};
    const Says why = moment.experiment().designOfTry(by.tryNo).recordKey ? Says::KeyCameTooLate : Says::NoKeyRefused;
    return {again, {Says::LookedTooEarly, {name}}, {why}};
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
    if (e.jobs == 0)
        return {{Says::ToldButNoJob}};
    if (e.itemsMissing > 0)
        return {{Says::ToldButNotAll, outOfItems(e.itemsMissing, e)}};
    const bool isMail = e.wantsMail && e.mails + e.unsent == 0;
    const Says told = !isMail ? Says::ToldButNoCharge : moment.hasOutbox() ? Says::ToldButOnlyMarked : Says::ToldButNoMail;
    QList<Claim> claims{Claim{told}};
    if (e.calledInVain)
        claims << Claim{Says::CallHadFailed};
    return claims;
}

} // namespace

bool isAnsweredFromRecord(const Moment &moment, const Evidence &evidence)
{
    const Experiment &experiment = moment.experiment();
    const Design &design = experiment.designOfTry(2);
    const QList<Step> &steps = design.steps;
    const int look = design.knowsAgainAt();
    const Request again = experiment.policy.asTry(experiment.request, 0, 2);
    const bool isKnown = again.hasSameKey(experiment.request) && design.isSamePayload(again.payload, experiment.request.payload);
    return look >= 0 && isKnown && evidence.records > 0 && !moment.experiment().keepSeconds &&
           std::none_of(steps.begin(), steps.begin() + look,
                        [](Step step) { return storesJob(step) || step == Step::SendMail || step == Step::Charge; });
}

QList<Claim> whatCameOfIt(const Moment &moment, const Evidence &evidence, const Request &request)
{
    QList<Claim> claims;
    if (moment.interfered())
        claims << Claim{Says::OthersWrote};
    switch (judge(evidence)) {
    case Verdict::Nothing: return claims << Claim{evidence.robbed ? Says::OthersDeleted : Says::SafeToSend};
    case Verdict::Once: return claims << ofOnce(moment, evidence);
    case Verdict::Half:
        if (evidence.itemsMissing > 0)
            claims << Claim{Says::ItemsMissing, outOfItems(evidence.itemsMissing, evidence)};
        if (const auto half = ofHalf(moment, evidence))
            claims << Claim{*half};
        return claims;
    case Verdict::Duplicate: return claims << ofDuplicate(moment, evidence, request);
    case Verdict::Lost: return claims << ofLost(moment, evidence, request);
    case Verdict::Corrupt: break;
    }
    return claims;
}

} // namespace retrylab
