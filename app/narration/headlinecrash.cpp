// The headline for a crash, from the analysis in Moment::Kill, and the question that follows it.
#include "model/history/moment.h"
#include "narration/headlineparts.h"
#include "narration/powercuttext.h"
#include "support/i18n/duration.h"

#include <algorithm>

namespace retrylab {

namespace {

using Kind = Headline::Kind;

/// The worker had more to do than close a transaction in which it had found the record.
bool isWorkLeft(const WorkerStatus &worker, const Moment::Kill &kill)
{
    return worker.found != true && (kill.inTransaction || kill.commitsAhead || kill.externalEffectAhead);
}

Headline headlineOfWorkerCrash(const Moment &now, const Moment::Kill &kill)
{
    if (kill.replyLost)
        return {Kind::ReplyLost, HeadlineText::tr("The server crashed and its reply was lost."), {}};
    if (kill.replied && isWorkLeft(now.workers()[kill.worker], kill))
        return {Kind::DiedAtWork, HeadlineText::tr("The server replied, then crashed before finishing."), {}};
    if (kill.replied)
        return {Kind::ReplyArrived, HeadlineText::tr("The server crashed after the client got its reply."), {}};
    const Step step = now.stepsOf(now.workers()[kill.worker]).value(kill.step);
    if (kill.op >= 0)
        return {Kind::DiedInside, HeadlineText::tr("The server crashed during %1.").arg(stepLine(step)), {}};
    if (!kill.hadWritten)
        return {Kind::DiedUnwritten, HeadlineText::tr("The server crashed before writing anything."), {}};
    if (kill.inTransaction && kill.hadCommitted && (kill.mailSent || kill.charged || kill.numberKept))
        return {Kind::DiedInTransaction, HeadlineText::tr("The server crashed in a transaction, after an earlier commit."), {}};
    if (kill.inTransaction && kill.mailSent)
        return {Kind::DiedOutsideFirst, HeadlineText::tr("The server crashed after the email, before COMMIT."), {}};
    if (kill.inTransaction && kill.charged)
        return {Kind::DiedOutsideFirst, HeadlineText::tr("The server crashed after the charge, before COMMIT."), {}};
    if (kill.inTransaction && kill.numberKept)
        return {Kind::DiedOutsideFirst, HeadlineText::tr("The server crashed after caching the key, before COMMIT."), {}};
    if (kill.inTransaction)
        return {Kind::DiedInTransaction, HeadlineText::tr("The server crashed before COMMIT."), {}};
    if (kill.hadCommitted && kill.commitsAhead)
        return {Kind::DiedBetween, HeadlineText::tr("The server crashed between two commits."), {}};
    if (kill.hadCommitted && kill.externalEffectAhead) {
        const StepTarget ahead = targetOf(*kill.externalEffectAhead);
        return {Kind::DiedBeforeOutside,
                ahead == StepTarget::Email   ? HeadlineText::tr("The server crashed before sending the email.")
                : ahead == StepTarget::Cache ? HeadlineText::tr("The server crashed before caching the key.")
                                             : HeadlineText::tr("The server crashed before charging."),
                {}};
    }
    if (kill.hadCommitted && now.workers()[kill.worker].failed >= 0) // It may have sent an error reply that was lost.
        return {Kind::DiedAfterCommit, HeadlineText::tr("The server committed and crashed. No reply arrived."), {}};
    if (kill.hadCommitted)
        return {Kind::DiedAfterCommit, HeadlineText::tr("The server committed, then crashed before replying."), {}};
    return {Kind::Died, HeadlineText::tr("The server crashed."), {}};
}

Headline headlineOfPowerCut(const Moment &now, const Moment::Kill &kill)
{
    const QString text = kill.relay     ? HeadlineText::tr("Simulated power cut while the relay was working.")
                         : kill.replied ? HeadlineText::tr("Simulated power cut after the client got its reply.")
                                        : HeadlineText::tr("Simulated power cut before the reply arrived.");
    return {Kind::PowerCut, text,
            now.cut() ? cutEffectSentence(now.cut()->effect())
                      : HeadlineText::tr("Memory and the page cache are gone. The rows shown are from before the cut.")};
}

} // namespace

std::optional<Headline> headlineOfCrash(const Event &event, const Moment &now)
{
    const auto &kill = now.kill();
    if (!kill || event.kind != EventKind::Killed || kill->worker != event.worker) {
        if (event.kind == EventKind::WorkerEnded && event.tryNo > 0)
            return Headline{Kind::Died, HeadlineText::tr("The server crashed."), {}};
        return std::nullopt;
    }
    if (kill->powerCut)
        return headlineOfPowerCut(now, *kill);
    if (event.relay)
        return Headline{Kind::RelayDied, HeadlineText::tr("The relay crashed."), {}};
    if (event.tryNo == 0)
        return std::nullopt; // The worker was idle.
    Headline headline = headlineOfWorkerCrash(now, *kill);
    if (kill->counts && headline.kind != Kind::ReplyArrived) {
        const Committed left = committedOf(now.workers()[kill->worker].request, now);
        headline.detail = left.jobs == 0 && left.records == 0 ? HeadlineText::tr("Nothing is committed for this request.")
                                                              : stateInFile(left).text;
    }
    return headline;
}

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
            case CrashQuestion::Topic::Outcome: return HeadlineText::tr("What is the worst outcome for a request?");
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
        return {question.wording.isEmpty() ? standardText() : question.wording, details.join(u' ')};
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
        return Headline{.text = aboutOne(), .detail = {}, .client = question.client, .isQueue = question.isQueue}.said();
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
