#include "export/sheet/story.h"

#include "export/sheet/labsheets.h"
#include "model/history/masked.h"
#include "model/history/moment.h"
#include "model/history/safety.h"
#include "narration/causetext.h"
#include "narration/eventtext.h"
#include "support/i18n/contexts.h"
#include "support/i18n/ordinal.h"

namespace retrylab {

QStringList storyOf(const Recording &told)
{
    const Recording recording = masked(told); // Identify processes by worker number instead of PID.
    const bool isQueue = recording.experiment.design.isQueue();
    QStringList lines;
    for (const Event &e : recording.events) {
        switch (e.kind) {
        case EventKind::RequestReceived:
            if (isQueue)
                lines << describe(e, recording.experiment);
            else if (e.client >= 0) // Otherwise it is a pass of the relay.
                lines << CommandLineText::tr("worker %1: receives client %2's request, attempt %3")
                             .arg(e.worker + 1)
                             .arg(e.client + 1)
                             .arg(ordinal(e.tryNo));
            break;
        case EventKind::RequestQueued:
        case EventKind::RequestLost:
        case EventKind::MessageDoubled:
        case EventKind::MessageHeld:
        case EventKind::StepDone:
        case EventKind::StepBlocked:
        case EventKind::Replied:
        case EventKind::Killed:
        case EventKind::ServiceEnded:
        case EventKind::ClientBacksOff:
        case EventKind::ClientGaveUp:
        case EventKind::Failed:
            lines << (e.kind != EventKind::StepDone ? describe(e, recording.experiment)
                      : e.relay && recording.experiment.relays > 1
                          ? CommandLineText::tr("relay %1: %2").arg(e.worker + 1).arg(describe(e, recording.experiment))
                      : e.relay ? CommandLineText::tr("relay: %1").arg(describe(e, recording.experiment))
                      : isQueue ? CommandLineText::tr("consumer %1: %2").arg(e.worker + 1).arg(describe(e, recording.experiment))
                                : CommandLineText::tr("worker %1: %2").arg(e.worker + 1).arg(describe(e, recording.experiment)));
            break;
        case EventKind::FileRead:
            if (e.cut)
                lines << describe(e, recording.experiment);
            break;
        default: break; // Covered by neighboring events.
        }
    }
    return lines;
}

QString endingOf(const Moment &end)
{
    const auto wordsFor = [](Verdict verdict) -> QString {
        switch (verdict) {
        case Verdict::Once: return CommandLineText::tr("%1 done");
        case Verdict::OnceNoRecord: return CommandLineText::tr("%1 done with no record");
        case Verdict::Nothing: return CommandLineText::tr("%1 not done");
        case Verdict::Half: return CommandLineText::tr("%1 half done");
        case Verdict::Duplicate: return CommandLineText::tr("%1 done more than once");
        case Verdict::Lost: return CommandLineText::tr("%1 lost");
        case Verdict::Corrupt: break;
        }
        return {};
    };
    const Assessment &run = end.assessment();
    auto verdicts = kAllVerdicts;
    std::ranges::sort(verdicts, [](Verdict a, Verdict b) { return worse(a, b) != a; });
    QStringList parts;
    for (const Verdict verdict : verdicts) {
        if (run.count(verdict) > 0)
            parts << wordsFor(verdict).arg(run.count(verdict));
    }
    if (parts.size() < 2 || end.verdict() == Verdict::Corrupt) // All requests have the same verdict.
        parts = {verdictLabel(judgementOf(end))};
    const Count count = decisive(run.worst().evidence);
    if (isBad(end.verdict()) && count.what == Counted::Mails)
        parts << CommandLineText::tr("emails %1").arg(count.number);
    else if (isBad(end.verdict()) && count.what == Counted::Charges)
        parts << CommandLineText::tr("charges %1").arg(count.number);
    QString ending = CommandLineText::tr("(jobs, records) %1: %2")
                         .arg(countsText(end.counts()), parts.join(QStringLiteral(", ")));
    const QList<CauseCount> causes = run.causeCounts(end.verdict());
    if (causes.isEmpty())
        return ending;
    return CommandLineText::tr("Cause: %1.").arg(causeList(causes, end.experiment().design.isQueue())) + u'\n' + ending;
}

} // namespace retrylab
