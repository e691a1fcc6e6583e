#include "export/lecture/interventions.h"

#include "export/lecture/manualactions.h"
#include "model/events/event.h"
#include "narration/headline.h"
#include "trace/tracecaptions.h"

#include <QCoreApplication>

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace retrylab {

namespace {

struct InterventionText
{
    Q_DECLARE_TR_FUNCTIONS(InterventionText)
};

/// Faults of messages have lines of their own.
bool decidesResult(UserAction action)
{
    return isRetry(action) || action == UserAction::Kill || action == UserAction::DeleteRecords ||
           action == UserAction::MoveClock || action == UserAction::Reconcile || action == UserAction::ChangeFile;
}

QStringList messageFaultLines(const Recording &run)
{
    const Experiment &experiment = run.experiment;
    QStringList lines;
    const auto add = [&](const QString &text, qsizetype count) {
        if (count > 0)
            lines << text.arg(count);
    };
    const auto countKind = [&](EventKind kind) { return std::ranges::count(run.events, kind, &Event::kind); };
    const auto isLostReply = [&](const Event &event) {
        return event.kind == EventKind::Replied && event.lost && (!experiment.fault.losesReply || event.instead);
    };
    if (!experiment.isTraffic())
        add(experiment.design.isQueue() ? InterventionText::tr("Lost acks: %1") : InterventionText::tr("Lost replies: %1"),
            std::ranges::count_if(run.events, isLostReply));
    add(InterventionText::tr("Lost requests: %1"), countKind(EventKind::RequestLost));
    add(InterventionText::tr("Duplicated messages: %1"), countKind(EventKind::MessageDoubled));
    add(InterventionText::tr("Delayed messages: %1"), countKind(EventKind::MessageHeld));
    return lines;
}

QStringList initialRowLines(const Recording &run)
{
    const std::shared_ptr<const SeenChanges> initial = run.events.value(0).changes;
    if (!initial || initial->rows.counts == Counts())
        return {};
    const Request first = run.experiment.requestOf(0);
    const bool isKnown = std::ranges::any_of(initial->rows.recordsAdded, [&first](const RecordRow &record) {
        return record.scope == first.scope && record.rid == first.rid;
    });
    return {(isKnown ? InterventionText::tr("At the start: %1, including a record of this request ID")
                     : InterventionText::tr("At the start: %1"))
                .arg(rowCountText(initial->rows.counts))};
}

/// What an event contributes to an interleaving. Empty for most.
QString turnText(const Event &event, const Experiment &experiment)
{
    const QString process = processName(experiment, event), client = clientName(experiment, event.client);
    const auto step = [&] {
        return event.relay ? stepName(experiment.design.relay, event.step)
                           : stepName(experiment.designOfTry(event.tryNo), event.step);
    };
    const auto action = [&](const QString &actor, UserAction what) {
        return QStringLiteral("%1: %2").arg(actor, userActionText(what, event, experiment));
    };
    switch (event.kind) {
    case EventKind::StepDone: return InterventionText::tr("%1 until after %2").arg(process, step());
    case EventKind::StepBlocked: return InterventionText::tr("%1 waits at %2").arg(process, step());
    case EventKind::Killed: return action(process, UserAction::Kill);
    case EventKind::ClientTimedOut: return InterventionText::tr("%1 times out").arg(client);
    case EventKind::RequestSent: return event.tryNo > 1 ? action(client, UserAction::Retry) : QString();
    case EventKind::RequestLost: return action(client, UserAction::DropRequest);
    case EventKind::MessageDoubled: return action(client, UserAction::DuplicateMessage);
    case EventKind::Replied:
        if (event.lost)
            return action(client, UserAction::DropReply);
        return event.instead == Choice::Kind::Arrival && event.reply
                   ? InterventionText::tr("%1 arrives").arg(replyCaption(experiment, *event.reply))
                   : QString();
    default: return {};
    }
}

/// The turns up to the last one that a schedule or the user chose. The rest of the run follows from the settings.
QStringList interleavingLines(const Recording &run)
{
    constexpr qsizetype maxTurns = 20;
    const auto isChosen = [&run](const Event &event) { // Other manual actions have lines of their own.
        using enum Choice::Kind;
        return event.instead &&
               (!run.experiment.schedule.isEmpty() || event.instead == Step || event.instead == Client || event.instead == Lock);
    };
    QStringList turns;
    qsizetype chosenCount = 0;
    bool isChoicePending = false;
    int steppingWorker = -1;
    for (const Event &event : run.events) {
        isChoicePending = isChoicePending || isChosen(event);
        const QString text = turnText(event, run.experiment);
        if (text.isEmpty())
            continue;
        const int worker = event.kind == EventKind::StepDone ? event.worker : -1;
        if (worker >= 0 && worker == steppingWorker)
            turns.removeLast();
        steppingWorker = worker;
        turns << text;
        if (std::exchange(isChoicePending, false))
            chosenCount = turns.size();
    }
    turns.resize(chosenCount);
    if (turns.size() > maxTurns)
        turns = turns.first(maxTurns) << QStringLiteral("…");
    return turns.isEmpty() ? turns : QStringList{InterventionText::tr("First, in this order: %1").arg(turns.join(u" → "))};
}

} // namespace

QStringList interventionsIn(const Recording &run)
{
    UserActionTracker tracker;
    QStringList during, after;
    bool hasEnded = false;
    for (const Event &event : run.events) {
        hasEnded = hasEnded || event.kind == EventKind::RunEnded;
        if (const UserAction action = tracker.read(event, run.experiment); decidesResult(action))
            (hasEnded ? after : during) << userActionText(action, event, run.experiment);
    }
    QStringList lines = initialRowLines(run) + messageFaultLines(run);
    if (!run.experiment.isTraffic())
        lines += interleavingLines(run);
    if (!during.isEmpty())
        lines << InterventionText::tr("Manually, during the run: %1").arg(actionSequenceText(during));
    if (!after.isEmpty())
        lines << InterventionText::tr("Manually, after the run: %1").arg(actionSequenceText(after));
    if (std::ranges::count(run.events, EventKind::Refunded, &Event::kind) > 0)
        lines << InterventionText::tr("Refunded charges do not count");
    return lines;
}

Headline interimHeadline(const Headline &verdict)
{
    return {Headline::Kind::Ask, InterventionText::tr("This is not the end of the recording."),
            InterventionText::tr("So far: %1").arg(verdict.whole())};
}

} // namespace retrylab
