// The prediction question that follows a crash or a lost reply.
#include "model/history/moment.h"
#include "narration/headlineparts.h"
#include "support/i18n/duration.h"

#include <algorithm>

namespace retrylab {

namespace {

/// The client of the first killed request, which the trace follows, if its retry is still to come. Otherwise that of the last
/// kill.
int clientInQuestion(const Moment &now, const Moment::Kill &kill)
{
    const QList<RequestAssessment> &requests = now.assessment().requests();
    const auto first = std::ranges::find_if(requests, &RequestAssessment::wasKilled);
    if (kill.powerCut || now.experiment().sharedRequest || kill.tryNo > 1 || first == requests.end() || first->wasRetried)
        return kill.client;
    const Moment::Client client = now.clients().value(first->client);
    const bool willRetry = client.state == Moment::Client::State::Waiting || client.state == Moment::Client::State::BackingOff;
    return willRetry && client.request == first->request ? first->client : kill.client;
}

/// None if the request has several items, because each has its own count.
std::optional<Counted> effectInQuestion(const Design &design)
{
    if (design.sendsMail())
        return Counted::Mails;
    if (design.charges())
        return Counted::Charges;
    return design.itemCount() > 1 ? std::nullopt : std::optional(Counted::Jobs);
}

/// A running worker would give the answer away.
bool hasBusyWorker(const Moment &now)
{
    return std::ranges::any_of(now.workers(), [](const WorkerStatus &worker) {
        return worker.phase == WorkerStatus::Phase::AtStep || worker.phase == WorkerStatus::Phase::Blocked;
    });
}

std::optional<CrashQuestion> questionAboutRetry(const Moment &now, int client, const Request &request, int tryNo)
{
    const Experiment &experiment = now.experiment();
    const std::optional<Counted> effect = effectInQuestion(experiment.design);
    if (!effect)
        return std::nullopt;
    CrashQuestion question{*effect, request};
    question.isQueue = experiment.design.isQueue();
    question.mayCorrupt = offersCorruption(experiment);
    question.client = now.clients().size() > 1 ? client : -1;
    if (experiment.retryAfterSeconds && experiment.keepSeconds && tryNo == 1)
        question.late = {*experiment.retryAfterSeconds, *experiment.keepSeconds};
    return question;
}

std::optional<CrashQuestion> questionAfterLostReply(const Moment &now, const Event &backoff)
{
    const auto &lost = now.firstLostReply();
    if (!lost || now.kill() || now.experiment().isTraffic() || hasBusyWorker(now))
        return std::nullopt;
    if (backoff.client != lost->client || backoff.tryNo != lost->tryNo || now.clients()[lost->client].request != lost->request)
        return std::nullopt;
    std::optional<CrashQuestion> question = questionAboutRetry(now, lost->client, lost->request, lost->tryNo);
    if (!question || answerTo(*question, now) >= 2)
        return std::nullopt;
    question->lostReply = true;
    return question;
}

/// The question about a power cut names that itself.
QString crashSentence(const CrashQuestion &question)
{
    if (question.powerCut)
        return {};
    if (question.lostReply)
        return question.isQueue ? HeadlineText::tr("The network lost the ack.") : HeadlineText::tr("The network lost the reply.");
    if (question.relay)
        return HeadlineText::tr("The relay crashed.");
    return question.isQueue ? HeadlineText::tr("The consumer crashed.") : HeadlineText::tr("The server crashed.");
}

QString nextMoveSentence(const CrashQuestion &question)
{
    if (question.wasReplied) {
        return question.isQueue ? HeadlineText::tr("The queue has its ack and will not redeliver.")
                                : HeadlineText::tr("The client has its reply and will not retry.");
    }
    if (question.late) {
        return (question.isQueue ? HeadlineText::tr("The queue will redeliver after %1. Records are kept for %2.")
                                 : HeadlineText::tr("The client will retry after %1. Records are kept for %2."))
            .arg(durationText(question.late->first * 1000), durationText(question.late->second * 1000));
    }
    if (question.isQueue)
        return HeadlineText::tr("The queue got no ack and will redeliver.");
    return question.relay ? HeadlineText::tr("Another relay will take over.")
                          : HeadlineText::tr("The client got no reply and will retry.");
}

} // namespace

bool offersCorruption(const Experiment &experiment)
{
    return experiment.fault.cutsPower() || experiment.cutAfterRequests > 0;
}

std::optional<CrashQuestion> questionNow(const Moment &now, const Event &last)
{
    if (last.kind == EventKind::ClientBacksOff)
        return questionAfterLostReply(now, last);
    const auto &kill = now.kill();
    if (!kill || now.experiment().isTraffic() || last.kind != (kill->powerCut ? EventKind::FilesSeen : EventKind::FileRead))
        return std::nullopt;
    if (kill->powerCut && now.experiment().cutOutcome > 0)
        return std::nullopt; // The user has chosen the outcome.
    if (hasBusyWorker(now))
        return std::nullopt;
    const auto unlessAnswered = [&now](const CrashQuestion &question) { // Only a power cut can remove a duplicate.
        // The run continues from the worst outcome among all requests, which need not be the worst for this one.
        if (const Experiment &e = now.experiment(); question.powerCut && e.plannedRequests() > (e.sharedRequest ? e.clients : 1))
            return std::optional(CrashQuestion{.request = question.request,
                                               .powerCut = true,
                                               .topic = CrashQuestion::Topic::Outcome,
                                               .mayCorrupt = question.mayCorrupt});
        return question.powerCut || answerTo(question, now) < 2 ? std::optional(question) : std::nullopt;
    };
    if (kill->relay) {
        const bool isOne = now.outbox().size() == 1;
        const Origin origin = now.outbox().value(0).origin;
        const int index = now.assessment().indexOf(origin);
        CrashQuestion question{Counted::Mails, now.assessment().at(std::max(0, index)).request, true, {}, kill->powerCut};
        question.client = now.clients().size() > 1 ? origin.client : -1;
        question.mayCorrupt = offersCorruption(now.experiment());
        return isOne ? unlessAnswered(question) : std::nullopt;
    }
    if (kill->client < 0 || now.clients()[kill->client].tryNo >= now.experiment().policy.tries)
        return std::nullopt;
    if (kill->replied && !kill->powerCut)
        return std::nullopt; // The client will not retry.
    const int client = clientInQuestion(now, *kill);
    const Request &request = client == kill->client ? now.workers()[kill->worker].request : now.clients()[client].request;
    std::optional<CrashQuestion> question = questionAboutRetry(now, client, request, kill->tryNo);
    if (!question)
        return std::nullopt;
    question->powerCut = kill->powerCut;
    question->wasReplied = kill->replied && now.clients()[kill->client].state == Moment::Client::State::Answered;
    return unlessAnswered(*question);
}

std::pair<QString, QString> wordsOf(const CrashQuestion &question)
{
    if (question.isBeforeRun) {
        const auto standardText = [&question] {
            switch (question.topic) {
            case CrashQuestion::Topic::RowsAfterCrash: return HeadlineText::tr("How many (jobs, records) right after the crash?");
            case CrashQuestion::Topic::LastReply: return HeadlineText::tr("Which reply will the client get last?");
            case CrashQuestion::Topic::Outcome: // A power cut with a chosen outcome could have ended worse.
                return question.mayCorrupt && !question.powerCut ? HeadlineText::tr("What happens to the requests in this run?")
                                                                 : HeadlineText::tr("What is the worst outcome for a request?");
            case CrashQuestion::Topic::Retry: return HeadlineText::tr("Should the client retry?");
            case CrashQuestion::Topic::Count: break;
            }
            return question.of == Counted::Mails     ? HeadlineText::tr("How many emails will be delivered?")
                   : question.of == Counted::Charges ? HeadlineText::tr("How many charges will there be?")
                                                     : HeadlineText::tr("How many jobs will there be in the end?");
        };
        QStringList details;
        if (question.client >= 0)
            details << HeadlineText::tr("Count only the first request of client %1.").arg(question.client + 1);
        if (question.powerCut)
            details << HeadlineText::tr("Assume the worst outcome of the power cut.");
        else if (question.mayCorrupt && question.topic == CrashQuestion::Topic::Outcome)
            details << HeadlineText::tr("If their results differ, choose the most serious.");
        return {question.wording.isEmpty() ? standardText() : question.wording, details.join(u' ')};
    }
    if (question.topic == CrashQuestion::Topic::Outcome) {
        return {HeadlineText::tr("Simulated power cut. What is the worst outcome for any request?"),
                HeadlineText::tr("A loss counts as worse than a duplicate.")};
    }
    const auto aboutOne = [&question] {
        if (question.powerCut) {
            return question.of == Counted::Mails
                       ? HeadlineText::tr("Simulated power cut. At worst, how many emails for this request?")
                   : question.of == Counted::Charges
                       ? HeadlineText::tr("Simulated power cut. At worst, how many charges for this request?")
                       : HeadlineText::tr("Simulated power cut. At worst, how many jobs for this request?");
        }
        switch (question.of) {
        case Counted::Mails:
            return question.relay ? HeadlineText::tr("In the end, how many emails for this request?")
                                  : HeadlineText::tr("After the retry, how many emails for this request?");
        case Counted::Charges: return HeadlineText::tr("After the retry, how many charges for this request?");
        case Counted::Jobs: break;
        }
        return question.isQueue ? HeadlineText::tr("After the redelivery, how many jobs for this message?")
                                : HeadlineText::tr("After the retry, how many jobs for this request?");
    };
    const auto text = [&] {
        if (question.client < 0)
            return aboutOne();
        return (question.isQueue ? HeadlineText::tr("Queue %1: %2") : HeadlineText::tr("Client %1: %2"))
            .arg(QString::number(question.client + 1), aboutOne());
    };
    return {text(), joinedSentences({crashSentence(question), nextMoveSentence(question)})};
}

qint64 answerTo(const CrashQuestion &question, const Moment &now)
{
    const Evidence evidence = now.assessment().of(question.request).evidence;
    switch (question.of) {
    case Counted::Jobs: return evidence.jobs;
    case Counted::Mails: return evidence.mails;
    case Counted::Charges: return evidence.charges;
    }
    return 0;
}

} // namespace retrylab
