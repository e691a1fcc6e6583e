#include "handlers/checks/repeatedcalls.h"

#include <utility>

namespace retrylab {

QList<StepResult> splitRepeatedCalls(const StepResult &whole, FolderState files, qsizetype effects)
{
    const ProgramRun &run = whole.runs.constFirst();
    QList<StepResult> parts;
    QList<TraceEntry> trace;
    const auto finishPart = [&](ProgramEnd end) {
        end.trace = std::exchange(trace, {});
        StepResult part{
            {{Exchange::of(run.exchange.entry, run.exchange.request, end.output, end.trace), end}}, files, whole.contents};
        part.contents.effects = whole.contents.effects.mid(0, effects);
        parts << part;
    };
    for (const TraceEntry &entry : run.end.trace) {
        trace << entry;
        if (entry.service && entry.service->outcome == ServiceCall::Outcome::New) {
            files = entry.files;
            effects = entry.service->id;
        }
        if (entry.kind == TraceEntry::Kind::Output)
            finishPart({.output = entry.text.toUtf8(), .lastReadingUs = run.end.lastReadingUs});
    }
    if (run.end.reason != ProgramEnd::Reason::Exited || run.end.code != 0 || parts.isEmpty()) {
        ProgramEnd end = run.end;
        end.output.clear();
        finishPart(end);
    }
    return parts;
}

} // namespace retrylab
