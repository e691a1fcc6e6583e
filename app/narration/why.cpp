#include "narration/why.h"

#include "history/runfacts.h"

#include <algorithm>

namespace retrylab {

namespace {

/// What a client was told last, by the steps that the try took which was answered so.
QList<Claim> whatTheAnswerSaid(const Moment &moment, int index)
{
    const Moment::Client &client = moment.clients()[index];
    if (!client.reply)
        return {{client.wasAnsweredLate ? Says::AnsweredLate : Says::NoAnswer}};
    const Reply &reply = *client.reply;
    const Moment::Worker &by = client.by;
    const Design &design = moment.experiment().designOfTry(by.tryNo);
    const auto did = [&](Step step) { return by.done.value(design.steps.indexOf(step)); };
    const QString name = nameOfTry(by.tryNo, moment.clients().size() > 1 ? index : -1);
    const QString result = QString::number(reply.result.value_or(0));
    const bool hasLooked = by.look >= 0;
    const Step look = design.steps.value(by.look); // If it has.
    const auto said = [&](Says says, const QString &value = {}) { return QList<Claim>{{says, value.isNull() ? QStringList{name} : QStringList{name, value}}}; };
    const bool looksForRecord = look == Step::LookUp || look == Step::LookUpMemory || look == Step::LookUpCache;
    if (hasLooked && looksForRecord && reply.kind != ReplyKind::Failed && did(Step::InsertJob) && by.look > design.steps.indexOf(Step::InsertJob))
        return said(Says::LookedTooLate, replyWord(reply.kind));
    switch (reply.kind) {
    case ReplyKind::New:
        if (design.promisesFirst())
            return {{Says::AnsweredFirst, {name}}};
        if (by.tookOver)
            return said(Says::TookOver, result);
        if (by.found == true)
            return said(Says::WentOn, result);
        if (design.steps.contains(Step::SetValue))
            return said(Says::ValueWasSet, result);
        if (look == Step::LookUpCache)
            return said(Says::CacheKnewNone, result);
        if (!hasLooked && did(Step::InsertKeyedJob))
            return said(Says::NumberWasFree, result);
        if (!hasLooked && !did(Step::ReserveRecord))
            return said(Says::NeverLooked, result);
        return said(look == Step::LookUpMemory ? Says::RememberedNone : Says::FoundNone, result);
    case ReplyKind::Replay:
        if (look == Step::LookUpCache)
            return said(Says::ReplayedFromCache, result);
        if (look == Step::InsertKeyedJob || look == Step::CheckVersion)
            return said(Says::ReplayedFromJob, result);
        if (look == Step::FinishRecord)
            return said(Says::FinishedMeanwhile, result);
        return said(look == Step::LookUpMemory ? Says::ReplayedFromMemory : Says::Replayed, result);
    case ReplyKind::PayloadConflict: {
        Design asJson = design;
        asJson.payloadAsJson = true;
        const Moment::Record *record = moment.recordOf(client.request);
        const bool isSame = record && asJson.isSamePayload(record->row.payload, client.request.payload);
        return said(Says::OtherPayload) << (isSame ? Claim{Says::SameAsJson} : Claim{Says::AsHttp, {httpStatus(reply.kind)}});
    }
    case ReplyKind::Busy:
        return said(Says::FileWasLocked);
    case ReplyKind::InProgress: {
        const bool knowsWhen = reply.retryAfterSeconds > 0;
        auto claims = look == Step::ReserveRecord ? said(Says::KeyJustReserved)
            : knowsWhen                           ? said(Says::KeyInProgressFor, QString::number(reply.retryAfterSeconds))
                                                  : said(Says::KeyInProgress);
        return claims << Claim{Says::AsHttp, {httpStatus(reply.kind)}};
    }
    case ReplyKind::KeyTaken: {
        auto claims = said(design.steps.value(by.failed) == Step::FinishRecord ? Says::LeaseWasLost : Says::KeyRefused);
        const auto groups = design.commitGroups();
        const int job = design.firstJob();
        if (std::any_of(groups.begin(), groups.end(), [&](const CommitGroup &one) {
                return one.first <= job && job < by.failed && by.failed <= one.last;
            }))
            claims << Claim{Says::JobRolledBack};
        return claims;
    }
    case ReplyKind::Expired:
        return {{look == Step::CheckVersion ? Says::NewerStands : Says::TooOld}};
    case ReplyKind::Failed:
        return {{Says::StepFailed, {reply.detail}}};
    }
    return {};
}

QList<Claim> whatTheServiceSaid(const Moment &moment, int index)
{
    const Moment::Client &client = moment.clients()[index];
    if (!client.reply || !client.by.chargedAgain)
        return {};
    return {{Says::ServiceKnewKey, {nameOfTry(client.by.tryNo, moment.clients().size() > 1 ? index : -1)}}};
}

QList<Claim> whatBefellMessages(const Moment &moment)
{
    const Moment::Befallen &all = moment.befallen();
    QList<Claim> claims;
    if (all.requestsLost + all.repliesLost > 0)
        claims << Claim{Says::MessagesLost, {QString::number(all.requestsLost), QString::number(all.repliesLost)}};
    if (all.requestsDoubled + all.repliesDoubled > 0)
        claims << Claim{Says::MessagesDoubled, {QString::number(all.requestsDoubled), QString::number(all.repliesDoubled)}};
    const auto &onTheWay = moment.onTheWay();
    if (const auto held = std::count_if(onTheWay.begin(), onTheWay.end(), [](const Moment::OnItsWay &one) { return one.isHeld; }))
        claims << Claim{Says::MessagesHeld, {QString::number(held)}};
    return claims;
}

Says titleOfEnd(const Moment &moment, const Evidence &evidence)
{
    if (evidence.jobs == 0 && evidence.abandoned)
        return evidence.leased ? Says::LeaseRuns : Says::KeyIsStuck;
    if (moment.interfered() && isBad(judge(evidence)))
        return Says::OthersToo;
    switch (judge(evidence)) {
    case Verdict::Nothing: return evidence.robbed ? Says::OthersToo : Says::IsUndone;
    case Verdict::Once: break;
    case Verdict::Half: return evidence.hasEveryJob() && evidence.records == 0 && !evidence.lacksOutside() ? Says::IsUnrecorded : Says::IsHalf;
    case Verdict::Duplicate: return Says::IsTwice;
    case Verdict::Lost: return Says::IsLost;
    case Verdict::Corrupt: return Says::IsCorrupt;
    }
    if (correctionsOf(moment).any())
        return Says::IsRepaired;
    if (moment.experiment().sharedRequest && moment.clients().size() > 1)
        return Says::IsOnceInThisOrder; // One of many.
    const bool recovered = hadFault(moment) && hadRetry(moment) && allClientsHaveResult(moment) && !hasDelayedMessage(moment);
    return recovered && retryAddsNothing(moment) ? Says::IsSafe : Says::IsOnce;
}

Says titleOf(const Moment &moment, const Evidence &evidence)
{
    if (moment.damage().any() && (moment.hasEnded() || moment.error()))
        return Says::IsCorrupt;
    if (moment.clients().isEmpty())
        return Says::NotRunYet;
    if (moment.hasEnded())
        return titleOfEnd(moment, evidence);
    const auto &kill = moment.kill();
    if (!kill)
        return Says::OnItsWay;
    if (kill->relay)
        return Says::RelayIsDead;
    if (moment.retriedAfterKill())
        return Says::AsksAgain;
    switch (moment.clients().value(kill->client).state) {
    case Moment::Client::State::BackingOff:
        return moment.clients()[kill->client].tryNo < moment.experiment().policy.tries ? Says::WillAskAgain : Says::WorkerIsDead;
    case Moment::Client::State::Waiting: return Says::StillWaits;
    default: return Says::WorkerIsDead;
    }
}

/// Whose request the verdict is about: the first that has come to it.
int clientInQuestion(const Moment &moment, Verdict verdict)
{
    const auto &clients = moment.clients();
    const auto found = std::find_if(clients.begin(), clients.end(), [&](const Moment::Client &one) {
        return judge(moment.evidence(one.request)) == verdict;
    });
    return found == clients.end() ? 0 : int(found - clients.begin());
}

} // namespace

Why explain(const Moment &moment)
{
    Why why;
    const auto say = [&why](const QList<Claim> &claims) {
        QStringList sentences;
        for (const Claim &claim : claims)
            sentences << claim.text();
        why.claims << claims;
        return sentences.join(u' ');
    };
    const Evidence evidence = moment.worstEvidence();
    const Says title = titleOf(moment, evidence);
    why.title = say({{title}});
    if (title == Says::NotRunYet) {
        why.paragraphs << say({{Says::HowToBegin}});
        return why;
    }
    if (moment.start() && moment.experiment().powerCut)
        why.paragraphs << say({{Says::CutBefore, {describePowerCut(*moment.start(), moment.experiment())}}});
    if (const auto &kill = moment.kill())
        why.paragraphs << say(whatTheKillMet(moment, *kill));
    if (const auto befallen = whatBefellMessages(moment); !befallen.isEmpty())
        why.paragraphs << say(befallen);
    if (moment.hasEnded() && !moment.clients().isEmpty()) { // A corrupt file that was only opened has no clients.
        const int client = clientInQuestion(moment, judge(evidence));
        why.paragraphs << say(whatTheAnswerSaid(moment, client) + whatTheServiceSaid(moment, client));
        if (const QString outcome = say(whatCameOfIt(moment, evidence, moment.clients()[client].request)); !outcome.isEmpty())
            why.paragraphs << outcome;
        if (moment.kill() && moment.experiment().file.synchronous != FileSettings().synchronous) // Who has changed it wants to know.
            why.note = say({{Says::SameAtEveryLevel}});
    }
    if (moment.error())
        why.paragraphs << moment.error()->text();
    return why;
}

} // namespace retrylab
