#include "export/lecture/interventions.h"

#include "export/lecture/manualactions.h"
#include "model/events/event.h"
#include "narration/headline.h"

#include <QCoreApplication>

#include <algorithm>
#include <cstdlib>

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
           action == UserAction::MoveClock;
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
    QStringList lines = messageFaultLines(run);
    if (!during.isEmpty())
        lines << InterventionText::tr("Manually, during the run: %1").arg(actionSequenceText(during));
    if (!after.isEmpty())
        lines << InterventionText::tr("Manually, after the run: %1").arg(actionSequenceText(after));
    return lines;
}

Headline interimHeadline(const Headline &verdict)
{
    return {Headline::Kind::Ask, InterventionText::tr("This is not the end of the recording."),
            InterventionText::tr("So far: %1").arg(verdict.whole())};
}

} // namespace retrylab
