// The explanation of the final outcome.
#include "narration/why.h"

#include "model/history/runfacts.h"
#include "model/history/safety.h"
#include "narration/causetext.h"

#include <algorithm>

namespace retrylab {

namespace {

/// Whose outcome is explained: one request, or all of them if none has failed.
struct OutcomeSubject
{
    const Moment &moment;
    const RequestAssessment &request;
    bool isWholeRun;

    const Assessment &run() const { return moment.assessment(); }
    Judgement judgement() const { return isWholeRun ? run().judgement() : request.judgement; }
    bool isPlural() const { return isWholeRun && run().judgedCount() > 1; }
    bool isQueue() const { return moment.experiment().design.isQueue(); }
    int refunds() const { return isWholeRun ? run().refunds() : request.refunds; }
    int addedCharges() const { return isWholeRun ? run().addedCharges() : request.addedCharges; }
};

QList<Claim> ofCorrections(const OutcomeSubject &subject)
{
    QList<Claim> claims;
    if (subject.refunds() > 0)
        claims << Claim{SentenceId::Refunded, {QString::number(subject.refunds())}};
    if (subject.addedCharges() > 0)
        claims << Claim{SentenceId::ChargedLater, {QString::number(subject.addedCharges())}};
    return claims;
}

Claim onceClaim(const OutcomeSubject &subject)
{
    const Evidence &e = subject.request.evidence;
    if (subject.isPlural()) {
        if (const int unrecorded = subject.run().count(Verdict::OnceNoRecord); unrecorded > 0)
            return {SentenceId::EachOnceWithoutRecord, {QString::number(unrecorded)}};
        if (std::ranges::any_of(subject.run().requests(), [](const RequestAssessment &one) { return one.rows != Counts{1, 1}; }))
            return {SentenceId::EachOnce};
        return {SentenceId::EachDoneOnce};
    }
    if (subject.request.verdict() == Verdict::OnceNoRecord)
        return {SentenceId::DoneOnceWithoutRecord};
    if (subject.moment.experiment().design.steps.contains(Step::SetValue))
        return {SentenceId::ValueIsSet};
    if (e.records == 0)
        return {SentenceId::RefusedByAge};
    if (e.elsewhere > 0)
        return {subject.moment.hasKeyedJobs() ? SentenceId::DoneOnceByKey : SentenceId::DoneOnceByCache};
    return e.items > 1 ? Claim{SentenceId::EachItemOnce, {QString::number(e.items)}} : Claim{SentenceId::DoneOnce};
}

QList<Claim> ofOnce(const OutcomeSubject &subject)
{
    const Evidence &e = subject.request.evidence;
    const bool wasRepaired = subject.judgement().qualifier == Qualifier::Repaired;
    QList<Claim> claims;
    const bool isPending = judgementOf(subject.moment).qualifier == Qualifier::Pending && subject.moment.hasEnded();
    if (!wasRepaired && !isPending)
        claims << onceClaim(subject);
    else if (wasRepaired && subject.refunds() + subject.addedCharges() == 0)
        claims << Claim{SentenceId::RecoveredByResending};
    if (!subject.isPlural() && e.wantsMail)
        claims << Claim{e.mails > 0 ? SentenceId::OneMail : SentenceId::MailStillWaits};
    if (!subject.isPlural() && e.wantsCharge && !wasRepaired)
        claims << Claim{SentenceId::OneCharge};
    if (!hadFault(subject.moment))
        claims << Claim{SentenceId::NoFault};
    return claims;
}

std::optional<SentenceId> ofHalf(const Moment &moment, const RequestAssessment &request)
{
    const Evidence &e = request.evidence;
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
    if (!e.lacksOutside() || request.refunds > 0)
        return std::nullopt;
    return e.wantsMail && e.mails + e.unsent == 0 ? SentenceId::MailIsMissing : SentenceId::ChargeIsMissing;
}

/// The arguments for "N of M items".
QStringList outOfItems(int items, const Evidence &e)
{
    return {QString::number(items), QString::number(e.items)};
}

/// The sentence that already names this cause, if there is one.
std::optional<SentenceId> sentenceNaming(CauseKind cause)
{
    switch (cause) {
    case CauseKind::NewRequestId: return SentenceId::CameAsAnother;
    case CauseKind::RecordDeleted: return SentenceId::RecordWasDeleted;
    case CauseKind::Race: return SentenceId::LookedTooEarly;
    case CauseKind::CommitLost: return SentenceId::LostForGood;
    case CauseKind::Overwritten: return SentenceId::UndoneByOlder;
    case CauseKind::Refunded: return SentenceId::ToldButPaidBack;
    case CauseKind::RepliedEarly: return SentenceId::ToldTooEarly;
    default: return std::nullopt;
    }
}

/// Names the causes of one harm, unless a sentence already does.
void addCauses(QList<Claim> &claims, const OutcomeSubject &subject, Verdict harm)
{
    const QList<CauseCount> counts = countCauses(subject.request.causesOf(harm));
    if (counts.isEmpty())
        return;
    const SentenceId says = counts.size() == 1        ? SentenceId::CauseIs
                            : areAlternatives(counts) ? SentenceId::CausesEachSuffice
                                                      : SentenceId::CausesAre;
    const auto sentence = counts.size() == 1 ? sentenceNaming(counts.constFirst().kind) : std::nullopt;
    if (std::ranges::none_of(claims, [&sentence](const Claim &said) { return said.says == sentence; }))
        claims << Claim{says, {causeList(counts, subject.isQueue())}};
}

/// The sentences for the cause of a duplicate job, if there are more specific ones than its label.
QList<Claim> ofRepeatedJob(const OutcomeSubject &subject, const Cause &cause)
{
    const QString name = attemptName(cause.tryNo, subject.moment.clients().size() > 1 ? cause.client : -1, subject.isQueue());
    switch (cause.kind) {
    case CauseKind::NewRequestId: return {{SentenceId::CameAsAnother, {name}}};
    case CauseKind::RecordDeleted: return {{SentenceId::RecordWasDeleted}};
    case CauseKind::Race: break;
    default: return {};
    }
    const Design &design = subject.moment.experiment().designOfTry(cause.tryNo);
    QList<Claim> claims{{SentenceId::LookedTooEarly, {name}}};
    if (design.recordKey && design.steps.indexOf(Step::InsertRecord) > design.firstJob() && subject.request.rows.records == 1)
        claims << Claim{SentenceId::KeyCameTooLate};
    else if (!design.recordKey && subject.request.rows.records > 1)
        claims << Claim{SentenceId::NoKeyRefused};
    return claims;
}

QList<Claim> ofRepeatedEffect(const OutcomeSubject &subject, Counted what)
{
    const Evidence &e = subject.request.evidence;
    const Experiment &experiment = subject.moment.experiment();
    switch (what) {
    case Counted::Jobs: break;
    case Counted::Mails:
        if (std::ranges::any_of(subject.request.causesOf(Verdict::Duplicate), &Cause::byRelay))
            return {{SentenceId::MessageTwice, {QString::number(e.mails)}}};
        if (subject.moment.hasOutbox())
            return {{SentenceId::MailedTwice, {QString::number(e.mails)}}};
        return {{SentenceId::MailedTwice, {QString::number(e.mails)}}, {SentenceId::MailHadNoNumber}};
    case Counted::Charges:
        if (experiment.design.steps.contains(Step::ChargeWithKey) ||
            experiment.designOfTry(2).steps.contains(Step::ChargeWithKey))
            return {{SentenceId::ChargedTwice, {QString::number(e.charges)}}};
        return {{SentenceId::ChargedTwice, {QString::number(e.charges)}}, {SentenceId::ServiceHadNoKey}};
    }
    return {e.items > 1 ? Claim{SentenceId::ItemsDoneAgain, outOfItems(e.itemsRepeated, e)}
                        : Claim{SentenceId::DoneAgain, {QString::number(e.jobs)}}};
}

QList<Claim> ofDuplicate(const OutcomeSubject &subject)
{
    QList<Claim> claims;
    for (const Count &count : repeatedEffects(subject.request.evidence))
        claims << ofRepeatedEffect(subject, count.what);
    const QList<Cause> causes = subject.request.causesOf(Verdict::Duplicate);
    if (countCauses(causes).size() != 1)
        return claims;
    const auto job = std::ranges::find(causes.crbegin(), causes.crend(), Counted::Jobs, &Cause::effect);
    if (job != causes.crend())
        claims << ofRepeatedJob(subject, *job);
    else if (causes.constLast().byRelay && causes.constLast().kind == CauseKind::Race)
        claims << Claim{SentenceId::RelaysPickedSame};
    return claims;
}

QList<Claim> ofLost(const RequestAssessment &request)
{
    const Evidence &e = request.evidence;
    const Cause cause = request.causesOf(Verdict::Lost).value(0);
    const bool wasReplayed = cause.check >= 0 && cause.kind != CauseKind::SkippedByDesign;
    if (cause.kind == CauseKind::CommitLost && e.acknowledged && cause.observed < cause.fault)
        return {{SentenceId::LostForGood}};
    if (cause.kind == CauseKind::Overwritten)
        return {{SentenceId::UndoneByOlder}};
    if (!e.acknowledged)
        return {{SentenceId::StuckWithoutJob}};
    if (cause.kind == CauseKind::PayloadNotCompared)
        return {{SentenceId::ReusedId}, {SentenceId::ToldOtherResult}};
    if (cause.kind == CauseKind::Refunded)
        return {{SentenceId::ToldButPaidBack}};
    if (cause.kind == CauseKind::RepliedEarly)
        return {{SentenceId::ToldTooEarly}};
    if (e.itemsMissing > 0)
        return {{SentenceId::ToldButNotAll, outOfItems(e.itemsMissing, e)}};
    if (cause.byRelay || cause.kind == CauseKind::MessageIdReused)
        return {{SentenceId::ToldButOnlyMarked}};
    if (!wasReplayed)
        return {{SentenceId::ToldButIncomplete}};
    if (e.jobs == 0)
        return {{SentenceId::ToldButNoJob}};
    QList<Claim> claims{{cause.effect == Counted::Mails ? SentenceId::ToldButNoMail : SentenceId::ToldButNoCharge}};
    if (cause.kind == CauseKind::FailureAfterRecord && e.calledInVain)
        claims << Claim{SentenceId::CallHadFailed};
    return claims;
}

QList<Claim> ofHalfDone(const OutcomeSubject &subject)
{
    const Evidence &evidence = subject.request.evidence;
    QList<Claim> claims;
    if (evidence.itemsMissing > 0)
        claims << Claim{SentenceId::ItemsMissing, outOfItems(evidence.itemsMissing, evidence)};
    if (evidence.jobs > 0 && evidence.records > 1)
        claims << Claim{SentenceId::ExtraRecords, {QString::number(evidence.records)}};
    if (const auto half = ofHalf(subject.moment, subject.request))
        claims << Claim{*half};
    return claims << ofCorrections(subject);
}

QList<Claim> ofHarm(const OutcomeSubject &subject, Verdict harm)
{
    QList<Claim> claims = harm == Verdict::Duplicate  ? ofDuplicate(subject)
                          : harm == Verdict::Lost     ? ofLost(subject.request)
                          : harm == Verdict::ReusedId ? QList<Claim>{{SentenceId::ReuseAccepted}}
                          : harm == Verdict::Half     ? ofHalfDone(subject)
                                                      : QList<Claim>();
    addCauses(claims, subject, harm);
    return claims;
}

QList<Claim> ofVerdict(const OutcomeSubject &subject)
{
    const RequestAssessment &request = subject.request;
    QList<Claim> claims;
    if (subject.judgement().qualifier == Qualifier::Uncertain)
        return ofCorrections(subject);
    if (request.verdict() == Verdict::Nothing)
        return claims << Claim{request.evidence.robbed ? SentenceId::OthersDeleted : SentenceId::NothingLeft}
                      << ofCorrections(subject);
    if (tookEffectOnce(request.verdict()))
        return claims << ofCorrections(subject) << ofOnce(subject);
    for (const Verdict harm : request.harms())
        claims << ofHarm(subject, harm);
    return claims;
}

} // namespace

QList<Claim> whatCameOfIt(const Moment &moment, const RequestAssessment &request, bool isWholeRun)
{
    QList<Claim> claims = ofVerdict({moment, request, isWholeRun});
    if (moment.interfered())
        claims << Claim{SentenceId::OthersWrote};
    return claims;
}

} // namespace retrylab
