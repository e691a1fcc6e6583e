#include "narration/why.h"

#include "model/history/requeststate.h"
#include "model/history/safety.h"
#include "model/history/testedcauses.h"
#include "narration/headlineparts.h"
#include "narration/powercuttext.h"
#include "narration/requestaccount.h"
#include "narration/whytopics.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct WhyText
{
    Q_DECLARE_TR_FUNCTIONS(Why)
};

WhyTopic topicWithoutResult(const Moment &moment)
{
    if (moment.assessment().requestCount() == 0) {
        return {WhyText::tr("Nothing has been run yet"), WhyText::tr("Choose a design and a kill point, and press Run. A real "
                                                                     "worker process is killed there, and the client retries.")};
    }
    if (moment.hasLostPower()) {
        return {WhyText::tr("What survives a power cut"),
                WhyText::tr("A power cut ends every process and empties the page cache. Only writes that have reached the disk "
                            "survive, and only fsync guarantees that they have. Emails and charges are not undone.")};
    }
    if (moment.kill() && !moment.experiment().isTraffic()) {
        return {
            WhyText::tr("What survives a crash"),
            WhyText::tr("When a process is killed, its committed writes survive and its open transaction is rolled back. Emails "
                        "and charges are not undone. A client that gets no reply cannot tell how far its request got.")};
    }
    return {WhyText::tr("The run is in progress"),
            WhyText::tr("A client that gets no reply cannot tell how far its request got, so it retries. The server must then "
                        "recognise the work that it has already done.")};
}

/// One for each kind of tested cause, or else one for the outcome.
QList<WhyTopic> topicsOfResult(const Moment &moment, int index, const Judgement &judgement)
{
    const RequestAssessment request = moment.assessment().at(index);
    QList<WhyTopic> topics;
    QList<CauseKind> kinds;
    for (const Cause &cause : testedCauses(moment, index)) {
        if (!kinds.contains(cause.kind))
            topics << topicOfCause(cause, moment.experiment());
        kinds << cause.kind;
    }
    if (!topics.isEmpty())
        return topics;
    if (request.isCorrectlyRefused()) {
        return {{WhyText::tr("A reused ID was rejected"),
                 WhyText::tr("A request ID that comes with a different payload is another request, not a retry. Rejecting it "
                             "with PAYLOAD_CONFLICT is correct, and corresponds to HTTP status 422."),
                 u"02-other-payload"_s}};
    }
    if (request.isRetryRefused() && !isBad(judgement.verdict)) {
        return {{WhyText::tr("A retry was rejected"),
                 WhyText::tr("Two payloads can be equal as JSON but differ as text. A server that compares the text rejects such "
                             "a retry with PAYLOAD_CONFLICT, so the client never gets its result."),
                 u"02-other-payload"_s}};
    }
    if (request.evidence.robbed && request.verdict() == Verdict::Nothing) {
        return {{WhyText::tr("Deleted by another program"),
                 WhyText::tr("Rows that another program deletes after the success reply do not count against the design.")}};
    }
    WhyTopic topic = topicOfOutcome(judgement);
    if (judgement.qualifier == Qualifier::FaultMissed)
        topic.title = untestedText(moment).chopped(1);
    if (judgement.verdict == Verdict::Corrupt && moment.hasLostPower())
        topic.title = WhyText::tr("The simulated copy is corrupt");
    if (tookEffectOnce(judgement.verdict) && judgement.qualifier == Qualifier::None && moment.assessment().judgedCount() > 1)
        topic.title = WhyText::tr("This request took effect once");
    if (request.harms().isEmpty() || request.verdict() == Verdict::Corrupt || judgement.qualifier != Qualifier::None)
        return {topic};
    const bool hasForeignRows = moment.interfered() || moment.assessment().history(index).hasEarlierEffects;
    topic.paragraph = hasForeignRows
                          ? WhyText::tr("Rows from elsewhere are involved, so no cause is named. Empty the tables and run again.")
                          : WhyText::tr("This run does not isolate one cause, so none is named.");
    return {topic};
}

/// What happened to the request. May be empty.
QString accountOf(const Moment &moment, int request)
{
    if (request < 0 || moment.verdict() == Verdict::Corrupt)
        return {};
    if (const QList<Cause> causes = testedCauses(moment, request); !causes.isEmpty())
        return harmAccount(moment, request, causes);
    return joinedSentences({effectAccount(moment, request), safeguardAccount(moment, request)});
}

/// In running traffic, a request has its result long before the run ends.
bool hasFinalResult(const Moment &moment, int request, bool isChosen)
{
    if (moment.verdict() == Verdict::Corrupt)
        return moment.hasEnded() || moment.error();
    if (request < 0 || moment.hasEnded())
        return request >= 0;
    const bool isPowerOff = moment.hasLostPower() && !moment.cut();
    return isChosen && moment.experiment().isTraffic() && !isPowerOff && !pendingRequests(moment).contains(request);
}

} // namespace

int keyRequest(const Moment &moment)
{
    const QList<RequestCell> cells = requestCells(moment);
    if (cells.isEmpty())
        return -1;
    const auto notable = std::ranges::max_element(cells, {}, &RequestCell::state);
    for (int index = 0; index < cells.size(); ++index) { // As defaultRequest() while the run is under way.
        if (cells[index].state == notable->state && moment.assessment().requests()[index].wasKilled)
            return index;
    }
    const int hit = moment.kill() ? moment.assessment().indexOfWorker(moment.kill()->worker) : -1;
    return hit >= 0 && cells[hit].state == notable->state ? hit : int(notable - cells.begin());
}

Why explain(const Moment &moment, int request)
{
    const Assessment &run = moment.assessment();
    const bool isChosen = request >= 0 && request < run.requestCount();
    Why why;
    why.request = isChosen ? request : keyRequest(moment);
    QList<WhyTopic> topics;
    if (hasFinalResult(moment, why.request, isChosen)) {
        why.verdict = isChosen ? judgementOf(moment, run.at(request)) : judgementOf(moment);
        topics = topicsOfResult(moment, why.request, *why.verdict);
        why.verdict = withLuckOfCut(*why.verdict, moment);
        why.note = moment.cut() ? cutCoverageText(*moment.cut()) : QString();
        why.paragraphs << accountOf(moment, why.request);
    } else {
        topics << topicWithoutResult(moment);
    }
    why.title = topics.size() == 1 ? topics.constFirst().title : WhyText::tr("More than one cause");
    why.lesson = topics.constFirst().lesson;
    if (moment.error())
        why.paragraphs.prepend(moment.error()->text());
    for (const WhyTopic &topic : std::as_const(topics))
        why.paragraphs << topic.paragraph;
    why.paragraphs.removeAll(QString());
    why.paragraphs.removeDuplicates();
    if (moment.interfered())
        why.paragraphs << WhyText::tr(
            "Another program changed the file. Its changes are counted too, so the result reflects both.");
    return why;
}

} // namespace retrylab
