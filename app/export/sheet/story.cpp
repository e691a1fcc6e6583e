#include "export/sheet/story.h"

#include "export/sheet/labsheets.h"
#include "model/history/masked.h"
#include "model/history/moment.h"
#include "model/history/safety.h"
#include "model/history/testedcauses.h"
#include "narration/causetext.h"
#include "narration/eventtext.h"
#include "narration/harmtext.h"
#include "support/i18n/contexts.h"
#include "support/i18n/ordinal.h"

namespace retrylab {

static QString receiptOf(const Event &e, const Experiment &experiment)
{
    const QString worker = QString::number(e.worker + 1), client = QString::number(e.client + 1);
    if (experiment.requestsEach == 1)
        return CommandLineText::tr("worker %1: receives client %2's request, attempt %3").arg(worker, client, ordinal(e.tryNo));
    return CommandLineText::tr("worker %1: receives %4 “%5” from client %2, attempt %3")
        .arg(worker, client, ordinal(e.tryNo), inOneLine(e.request->rid), inOneLine(e.request->payload));
}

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
                lines << receiptOf(e, recording.experiment);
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
    const Assessment &run = end.assessment();
    QStringList parts;
    if (const int done = run.count(Verdict::Once) + run.count(Verdict::OnceNoRecord) - run.awaitingRelay(); done > 0)
        parts << CommandLineText::tr("%1 done").arg(done);
    parts += outcomeCounts(run);
    if (parts.size() < 2 || run.judgedCount() < 2) // All requests have the same verdict.
        parts = {verdictLabel(judgementOf(end))};
    const RequestAssessment worst = run.worst();
    QList<Count> counts = repeatedEffects(worst.evidence);
    if (const auto missing = missingEffects(worst.evidence); !missing.isEmpty() && (counts.isEmpty() || worst.harms().size() > 1))
        counts.append({missing.constFirst(), 0});
    for (const Count &count : isBad(end.verdict()) ? counts : QList<Count>()) {
        if (count.what == Counted::Mails)
            parts << CommandLineText::tr("emails %1").arg(count.number);
        else if (count.what == Counted::Charges)
            parts << CommandLineText::tr("charges %1").arg(count.number);
    }
    const QString ending = CommandLineText::tr("(jobs, records) %1: %2")
                               .arg(countsText(end.counts()), parts.join(QStringLiteral(", ")));
    const QString causes = causeSentence(testedCauseCounts(end), end.experiment().design.isQueue());
    return causes.isEmpty() ? ending : causes + u'\n' + ending;
}

} // namespace retrylab
