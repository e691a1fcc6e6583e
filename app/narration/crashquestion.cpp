// The prediction question that follows a crash.
#include "model/history/moment.h"
#include "narration/headlineparts.h"
#include "support/i18n/duration.h"

#include <algorithm>

namespace retrylab {

bool offersCorruption(const Experiment &experiment)
{
    return experiment.fault.cutsPower() || experiment.cutAfterRequests > 0;
}

std::optional<CrashQuestion> questionNow(const Moment &now, const Event &last)
{
    const auto &kill = now.kill();
    if (!kill || now.experiment().isTraffic() || last.kind != (kill->powerCut ? EventKind::FilesSeen : EventKind::FileRead))
        return std::nullopt;
    if (kill->powerCut && now.experiment().cutOutcome > 0)
        return std::nullopt; // The user has chosen the outcome.
    const auto isBusy = [](const WorkerStatus &worker) {
        return worker.phase == WorkerStatus::Phase::AtStep || worker.phase == WorkerStatus::Phase::Blocked;
    };
    if (std::any_of(now.workers().begin(), now.workers().end(), isBusy))
        return std::nullopt;                                            // A running worker would give the answer away.
    const auto unlessAnswered = [&now](const CrashQuestion &question) { // Only a power cut can remove a duplicate.
        // The run continues from the worst outcome among all requests, which need not be the worst for this one.
        if (const Experiment &e = now.experiment(); question.powerCut && e.plannedRequests() > (e.sharedRequest ? e.clients : 1))
            return std::optional(CrashQuestion{.request = question.request,
                                               .powerCut = true,
                                               .topic = CrashQuestion::Topic::Outcome,
                                               .mayCorrupt = question.mayCorrupt});
        return question.powerCut || answerTo(question, now) < 2 ? std::optional(question) : std::nullopt;
    };
    const Design &design = now.experiment().design;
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
    if (design.itemCount() > 1 && !design.sendsMail() && !design.charges())
        return std::nullopt; // Each item has its own count.
    const Counted of = design.sendsMail() ? Counted::Mails : design.charges() ? Counted::Charges : Counted::Jobs;
    const bool hasResult = kill->replied && now.clients()[kill->client].state == Moment::Client::State::Answered;
    CrashQuestion question{of, now.workers()[kill->worker].request, false, {}, kill->powerCut, hasResult};
    question.isQueue = design.isQueue();
    question.mayCorrupt = offersCorruption(now.experiment());
    question.client = now.clients().size() > 1 ? kill->client : -1;
    if (const Experiment &e = now.experiment(); e.retryAfterSeconds && e.keepSeconds && kill->tryNo == 1)
        question.late = {*e.retryAfterSeconds, *e.keepSeconds};
    return unlessAnswered(question);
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
            return question.relay ? HeadlineText::tr("The relay crashed. How many emails in total for this request?")
                                  : HeadlineText::tr("The server crashed. How many emails in total for this request?");
        case Counted::Charges: return HeadlineText::tr("The server crashed. How many charges in total for this request?");
        case Counted::Jobs: break;
        }
        return question.isQueue ? HeadlineText::tr("The consumer crashed. How many jobs in total for this message?")
                                : HeadlineText::tr("The server crashed. How many jobs in total for this request?");
    };
    const auto text = [&] {
        if (question.client < 0)
            return aboutOne();
        return (question.isQueue ? HeadlineText::tr("Queue %1: %2") : HeadlineText::tr("Client %1: %2"))
            .arg(QString::number(question.client + 1), aboutOne());
    };
    if (question.isQueue && question.wasReplied)
        return {text(), HeadlineText::tr("The queue has its ack and will not redeliver.")};
    if (question.isQueue && question.late) {
        return {text(), HeadlineText::tr("The queue will redeliver after %1. Records are kept for %2.")
                            .arg(durationText(question.late->first * 1000), durationText(question.late->second * 1000))};
    }
    if (question.isQueue)
        return {text(), HeadlineText::tr("The queue got no ack and will redeliver.")};
    if (question.wasReplied)
        return {text(), HeadlineText::tr("The client has its reply and will not retry.")};
    if (question.late) {
        return {text(), HeadlineText::tr("The client will retry after %1. Records are kept for %2.")
                            .arg(durationText(question.late->first * 1000), durationText(question.late->second * 1000))};
    }
    return {text(), question.relay ? HeadlineText::tr("Another relay will take over.")
                                   : HeadlineText::tr("The client got no reply and will retry.")};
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
