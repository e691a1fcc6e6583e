#include "export/sheet/story.h"

#include "export/sheet/labsheets.h"
#include "model/history/moment.h"
#include "model/history/safety.h"
#include "narration/reason.h"
#include "narration/harmtext.h"
#include "support/i18n/contexts.h"
#include "trace/runtracebuilder.h"

namespace retrylab {

QStringList storyOf(const Recording &recording)
{
    QStringList lines;
    for (const TraceRow &row : rowsSince(recording))
        lines << row.text();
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
    const RunReason reason = isBad(end.verdict()) ? reasonOf(end) : RunReason();
    return reason.kind == RunReason::Kind::None ? ending : reasonText(reason, end) + u'\n' + ending;
}

} // namespace retrylab
