#include "narration/why.h"

#include "model/history/runfacts.h"
#include "model/history/safety.h"
#include "model/history/trafficscore.h"
#include "narration/eventtext.h"
#include "narration/headlineparts.h"
#include "narration/powercuttext.h"
#include "narration/queuetext.h"
#include "narration/requeststatetext.h"

#include <algorithm>

namespace retrylab {

namespace {

/// What the last reply to a client means, if it was a rejection.
QList<Claim> rejectionClaims(const Moment &moment, int index)
{
    const Moment::Client &client = moment.clients()[index];
    if (!client.reply)
        return {};
    const Reply &reply = *client.reply;
    const WorkerStatus &by = client.by;
    const Design &design = moment.experiment().designOfTry(by.tryNo);
    const QString name = attemptName(by.tryNo, moment.clients().size() > 1 ? index : -1, moment.experiment().design.isQueue());
    const auto said = [&](SentenceId says, const QString &value = {}) { return QList<Claim>{{says, value.isNull() ? QStringList{name} : QStringList{name, value}}}; };
    switch (reply.kind) {
    case ReplyKind::New:
    case ReplyKind::Replay:
    case ReplyKind::Failed:
        break;
    case ReplyKind::PayloadConflict:
        if (moment.assessment().of(by.request).isRetryRefused())
            return said(SentenceId::RetryRefused) << Claim{SentenceId::SameAsJson};
        return said(design.steps.value(by.failed) == Step::ChargeWithKey ? SentenceId::ChargeKeyReused : SentenceId::OtherPayload)
               << Claim{SentenceId::AsHttp, {httpStatus(reply.kind)}};
    case ReplyKind::Busy:
        return said(SentenceId::FileWasLocked);
    case ReplyKind::InProgress: {
        const bool knowsWhen = reply.retryAfterSeconds > 0;
        auto claims = knowsWhen ? said(SentenceId::KeyInProgressFor, QString::number(reply.retryAfterSeconds)) : said(SentenceId::KeyInProgress);
        return claims << Claim{SentenceId::AsHttp, {httpStatus(reply.kind)}};
    }
    case ReplyKind::KeyTaken: {
        auto claims = said(design.steps.value(by.failed) == Step::FinishRecord ? SentenceId::LeaseWasLost : SentenceId::KeyRefused);
        const auto groups = design.commitGroups();
        const int job = design.firstJob();
        if (std::any_of(groups.begin(), groups.end(), [&](const CommitGroup &one) {
                return one.first <= job && job < by.failed && by.failed <= one.last;
            }))
            claims << Claim{SentenceId::JobRolledBack};
        return claims;
    }
    case ReplyKind::Expired: // The check that failed is the last one that ran.
        for (auto step = design.steps.size() - 1; step >= 0; --step) {
            if (by.done.value(step) && (design.steps[step] == Step::CheckVersion || design.steps[step] == Step::CheckAge))
                return {{design.steps[step] == Step::CheckVersion ? SentenceId::NewerStands : SentenceId::TooOld}};
        }
    }
    return {};
}

SentenceId titleOfEnd(const Moment &moment, const RequestAssessment &request, const Judgement &judgement, bool isWholeRun)
{
    const Evidence &evidence = request.evidence;
    if (judgement.qualifier == Qualifier::Uncertain)
        return SentenceId::EarlierRowsNotCounted;
    if (judgement.qualifier == Qualifier::Pending)
        return moment.hasEnded() ? SentenceId::IsPending : SentenceId::OnItsWay;
    if (judgement.qualifier == Qualifier::FaultMissed)
        return SentenceId::IsNotTested;
    if (judgement.qualifier == Qualifier::Unanswered)
        return SentenceId::IsUnanswered;
    if (judgement.qualifier == Qualifier::Repaired)
        return (isWholeRun ? moment.assessment().refunds() + moment.assessment().addedCharges() : request.refunds + request.addedCharges) > 0
            ? SentenceId::IsRepaired
            : SentenceId::IsRepairedByResending;
    if (!judgement.otherHarms.isEmpty())
        return SentenceId::HasSeveralHarms;
    if (evidence.jobs == 0 && evidence.abandoned)
        return evidence.leased ? SentenceId::LeaseRuns : SentenceId::KeyIsStuck;
    if (moment.interfered() && isBad(judgement.verdict))
        return SentenceId::OthersToo;
    switch (judgement.verdict) {
    case Verdict::Nothing: return evidence.robbed ? SentenceId::OthersToo : SentenceId::IsUndone;
    case Verdict::Once: break;
    case Verdict::OnceNoRecord: return SentenceId::IsOnceWithoutRecord;
    case Verdict::Half: return evidence.hasEveryJob() && evidence.records == 0 && !evidence.lacksOutside() ? SentenceId::IsUnrecorded : SentenceId::IsHalf;
    case Verdict::ReusedId: return SentenceId::IsReused;
    case Verdict::Duplicate: return SentenceId::IsTwice;
    case Verdict::Lost: return SentenceId::IsLost;
    case Verdict::Corrupt: return SentenceId::IsCorrupt;
    }
    const bool isRace = moment.experiment().sharedRequest && moment.clients().size() > 1;
    return isRace ? SentenceId::IsOnceInThisOrder : SentenceId::IsOnce;
}

SentenceId titleOf(const Moment &moment, const RequestAssessment &request, const Judgement &judgement, bool isWholeRun)
{
    if (moment.cut() && moment.cut()->effect() == CutEffect::Corrupt)
        return SentenceId::CopyIsCorrupt;
    if (moment.damage().any() && (moment.hasEnded() || moment.error()))
        return SentenceId::IsCorrupt;
    if (moment.clients().isEmpty())
        return SentenceId::NotRunYet;
    if (moment.hasEnded())
        return titleOfEnd(moment, request, judgement, isWholeRun);
    const auto &kill = moment.kill();
    if (!kill)
        return SentenceId::OnItsWay;
    if (kill->powerCut)
        return moment.retriedAfterKill() ? SentenceId::AsksAgain : SentenceId::PowerWasCut;
    if (kill->relay)
        return SentenceId::RelayIsDead;
    if (moment.retriedAfterKill())
        return SentenceId::AsksAgain;
    switch (moment.clients().value(kill->client).state) {
    case Moment::Client::State::BackingOff:
        return moment.clients()[kill->client].tryNo < moment.experiment().policy.tries ? SentenceId::WillAskAgain : SentenceId::WorkerIsDead;
    case Moment::Client::State::Waiting: return SentenceId::StillWaits;
    default: return SentenceId::WorkerIsDead;
    }
}

/// The request of a client that has the worst verdict; the latest if several have it. A correct refusal comes last.
RequestAssessment worstRequestOf(const Moment &moment, int client)
{
    RequestAssessment worst = moment.assessment().of(moment.clients()[client].request);
    if (worst.verdict() == Verdict::Corrupt)
        return worst;
    for (const RequestAssessment &one : moment.assessment().requests()) {
        const bool isOwn = one.client == client || moment.experiment().sharedRequest;
        if (isOwn && !one.isCorrectlyRefused() &&
            (worst.isCorrectlyRefused() || worse(worst.verdict(), one.verdict()) != worst.verdict()))
            worst = one;
    }
    return worst;
}

/// Whose request the run's verdict is about: the one that the last kill hit if it has this verdict, otherwise the first.
int clientInQuestion(const Moment &moment)
{
    const auto hasVerdict = [&moment](int client) { return worstRequestOf(moment, client).verdict() == moment.verdict(); };
    if (const auto &kill = moment.kill(); kill && kill->client >= 0 && hasVerdict(kill->client))
        return kill->client;
    for (int client = 0; client < moment.clients().size(); ++client) {
        if (hasVerdict(client))
            return client;
    }
    return 0;
}

/// The sentences that say which request the following ones are about, if there are several.
QList<Claim> namingRequest(const Moment &moment, int client, const RequestAssessment &request)
{
    QList<Claim> claims;
    if (moment.clients().size() > 1 && moment.assessment().requestCount() > 1)
        claims << Claim{SentenceId::OutcomeClient, {QString::number(client + 1)}};
    const auto isOwn = [&request](const RequestAssessment &one) { return one.client == request.client; };
    if (std::ranges::count_if(moment.assessment().requests(), isOwn) > 1) {
        constexpr qsizetype maxCharacters = 40;
        const Request &own = request.request;
        const bool isInUsualScope = own.scope == moment.experiment().requestOf(request.client).scope;
        claims << Claim{SentenceId::OutcomeRequest, {inOneLine(isInUsualScope ? own.rid : own.reference(), maxCharacters),
                                                     inOneLine(own.payload, maxCharacters)}};
    }
    return claims;
}

QList<Claim> replyParagraph(const Moment &moment, int client, const RequestAssessment &request)
{
    // Only the reply to a client's latest request is known.
    const Assessment &run = moment.assessment();
    const Request &latest = moment.clients()[client].request;
    return run.indexOf(latest) == run.indexOf(request.request) || run.of(latest).isCorrectlyRefused() ? rejectionClaims(moment, client)
                                                                                                     : QList<Claim>();
}

/// One request for each harm of the run that `explained` does not have.
QList<RequestAssessment> examplesOfOtherHarms(const Assessment &run, const RequestAssessment &explained)
{
    QList<RequestAssessment> examples;
    QList<Verdict> shown = explained.harms();
    for (const Verdict harm : run.judgement().otherHarms.values()) {
        const auto hasHarm = [harm](const RequestAssessment &one) { return one.harms().contains(harm); };
        if (!shown.contains(harm))
            shown += examples.emplaceBack(*std::ranges::find_if(run.requests(), hasHarm)).harms();
    }
    return examples;
}

bool isAboutEveryRequest(const Claim &claim)
{
    return claim.says == SentenceId::EachOnce || claim.says == SentenceId::EachDoneOnce || claim.says == SentenceId::EachOnceWithoutRecord;
}

/// With several requests, the cut may have hit only others than the one that is explained.
Claim cutClaim(const Moment &moment)
{
    const CutEffect effect = moment.cut()->effect();
    const QString sentence = cutEffectSentence(effect);
    const SentenceId says = effect == CutEffect::Corrupt ? SentenceId::CutCorrupted
                            : losesRows(effect)          ? SentenceId::CutLostRows
                                                         : SentenceId::CutKeptRows;
    return {says, {moment.assessment().requestCount() > 1 ? HeadlineText::tr("The power cut, over all requests: %1").arg(sentence) : sentence}};
}

/// The request whose events are listed: the one that failed, or else the one that the last crash hit.
int exampleRequest(const Moment &moment, const RequestAssessment &worst)
{
    const int hit = moment.kill() ? moment.assessment().indexOfWorker(moment.kill()->worker) : -1;
    return hit >= 0 && (!moment.hasEnded() || tookEffectOnce(worst.verdict())) ? hit : moment.assessment().indexOf(worst.request);
}

/// Returns their text.
QString addClaims(Why &why, const QList<Claim> &claims, const Moment &moment)
{
    QStringList sentences;
    for (const Claim &claim : claims)
        sentences << (moment.experiment().design.isQueue() ? textInQueueTerms(claim) : claim.text());
    why.claims << claims;
    return sentences.join(u' ');
}

} // namespace

QStringList Why::lines() const
{
    QStringList all = paragraphs;
    for (qsizetype i = 0; i < events.size(); ++i) {
        if (events[i].followsOmission)
            all << omittedEventsText();
        all << QString::number(i + 1) + QStringLiteral(". ") + events[i].text;
    }
    if (!events.isEmpty() && events.constLast().precedesOmission)
        all << omittedEventsText();
    return all;
}

Why withEvents(Why why, const Moment &moment, const QList<Event> &events)
{
    why.events = citeEvents(moment, events, why.request);
    return why;
}

Why explainTraffic(const Moment &moment, int chosenRequest)
{
    Why why;
    const auto say = [&](const QList<Claim> &claims) { return addClaims(why, claims, moment); };
    const Assessment &run = moment.assessment();
    const bool isChosen = chosenRequest >= 0 && chosenRequest < run.requestCount();
    if (moment.error())
        why.paragraphs << moment.error()->text();
    if (isChosen ? pendingRequests(moment).contains(chosenRequest) : !moment.hasEnded() || run.requestCount() == 0) {
        why.title = say({{moment.hasEnded() ? SentenceId::IsUndone : SentenceId::OnItsWay}});
        if (isChosen)
            why.paragraphs << inOneLine(run.at(chosenRequest).request.rid) + QStringLiteral(": ") + stateName(requestCells(moment).at(chosenRequest).state);
        else if (run.requestCount() > 0)
            why.paragraphs << headlineOfTraffic(moment).whole();
        if (!moment.hasEnded())
            why.paragraphs << HeadlineText::tr("A client that gets no reply cannot know how far its request got, so it retries. The server must then recognise the work that it has already finished.");
        return why;
    }
    if (const Qualifier qualifier = judgementOf(moment).qualifier; !isChosen && (qualifier == Qualifier::GaveUp || qualifier == Qualifier::PartlyTested)) {
        const Headline headline = headlineOfTraffic(moment);
        why.verdict = headline.verdict;
        why.title = headline.text;
        why.paragraphs << headline.detail
                       << (qualifier == Qualifier::GaveUp ? HeadlineText::tr("A client that gave up received no success reply, so nothing was promised to it.")
                                                          : HeadlineText::tr("Let the traffic run for longer to test the remaining kill points."));
        return why;
    }
    const RequestAssessment request = isChosen ? run.at(chosenRequest) : run.worst();
    why.verdict = isChosen ? judgementOf(moment, request) : judgementOf(moment);
    why.request = isChosen ? chosenRequest : exampleRequest(moment, request);
    why.title = say({{moment.verdict() == Verdict::Corrupt ? titleOf(moment, request, *why.verdict, true)
                                                          : titleOfEnd(moment, request, *why.verdict, !isChosen)}});
    const QString name = inOneLine(request.request.rid) + QStringLiteral(": ");
    if (!isChosen && why.claims.constLast().says == SentenceId::IsUndone && run.judgedCount() > 1) // Others may have been done.
        why.title = headlineOfVerdict(moment).text;
    if (isChosen)
        why.title.prepend(name);
    else if (const QString scope = headlineOfTraffic(moment).detail; tookEffectOnce(request.verdict()) && !moment.cut() && !scope.isEmpty())
        why.paragraphs << scope;
    if (const QList<Claim> claims = whatCameOfIt(moment, request, !isChosen); !claims.isEmpty())
        why.paragraphs << (isChosen || tookEffectOnce(request.verdict()) ? QString() : name) + say(claims);
    for (const RequestAssessment &other : isChosen ? QList<RequestAssessment>() : examplesOfOtherHarms(run, request))
        why.paragraphs << inOneLine(other.request.rid) + QStringLiteral(": ") + say(whatCameOfIt(moment, other, false));
    if (moment.cut()) {
        why.paragraphs << say({cutClaim(moment)});
        why.note = say({{SentenceId::CutCoverage, {cutCoverageText(*moment.cut())}}});
    }
    return why;
}

int keyRequest(const Moment &moment)
{
    const QList<RequestCell> cells = requestCells(moment);
    if (cells.isEmpty())
        return -1;
    const auto notable = std::ranges::max_element(cells, {}, &RequestCell::state);
    const int explained = explain(moment).request;
    return explained >= 0 && cells[explained].state == notable->state ? explained : int(notable - cells.begin());
}

Why explain(const Moment &moment)
{
    if (moment.experiment().isTraffic() && !moment.clients().isEmpty())
        return explainTraffic(moment, -1);
    Why why;
    const auto say = [&](const QList<Claim> &claims) { return addClaims(why, claims, moment); };
    const bool hasResult = moment.hasEnded() && !moment.clients().isEmpty(); // A corrupt file that was only opened has no clients.
    const int client = hasResult ? clientInQuestion(moment) : -1;
    const RequestAssessment request = client >= 0 ? worstRequestOf(moment, client) : moment.assessment().worst();
    const Judgement judgement = judgementOf(moment);
    const SentenceId title = titleOf(moment, request, judgement, true);
    why.title = title == SentenceId::IsUndone && moment.assessment().judgedCount() > 1 ? headlineOfVerdict(moment).text : say({{title}});
    if (hasResult || title == SentenceId::IsCorrupt || (moment.kill() && moment.kill()->counts))
        why.verdict = judgement;
    if (title == SentenceId::NotRunYet) {
        why.paragraphs << say({{SentenceId::HowToBegin}});
        return why;
    }
    why.request = exampleRequest(moment, request);
    QList<Claim> conclusion, rejection;
    if (hasResult) {
        rejection = replyParagraph(moment, client, request);
        conclusion = whatCameOfIt(moment, request, true);
        if (!conclusion.isEmpty() && !isAboutEveryRequest(conclusion.constFirst()))
            conclusion = namingRequest(moment, client, request) + conclusion;
    }
    if (moment.cut())
        conclusion << cutClaim(moment);
    if (const auto delayed = std::ranges::count(moment.onTheWay(), true, &Moment::OnItsWay::isHeld))
        conclusion << Claim{SentenceId::MessagesHeld, {QString::number(delayed)}};
    if (moment.error())
        why.paragraphs << moment.error()->text();
    QList<QList<Claim>> paragraphs{conclusion, rejection};
    for (const RequestAssessment &other : hasResult ? examplesOfOtherHarms(moment.assessment(), request) : QList<RequestAssessment>())
        paragraphs << namingRequest(moment, other.client, other) + whatCameOfIt(moment, other, false);
    for (const QList<Claim> &paragraph : std::as_const(paragraphs)) {
        if (!paragraph.isEmpty())
            why.paragraphs << say(paragraph);
    }
    if (hasResult) {
        if (moment.cut())
            why.note = say({{SentenceId::CutCoverage, {cutCoverageText(*moment.cut())}}});
        else if (moment.kill() && moment.experiment().file.synchronous != FileSettings().synchronous) // Who has changed it wants to know.
            why.note = say({{SentenceId::SameAtEveryLevel}});
    }
    return why;
}

} // namespace retrylab
