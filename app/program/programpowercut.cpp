#include "program/programpowercut.h"

#include "durability/exploration.h"
#include "program/disktrace.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace retrylab {

namespace {

using requestfile::Contents;

/// The simplest disk states come first and show nearly every outcome. Exploring the rest would take seconds.
constexpr quint64 kStatesPerCut = 2000;

/// Whether the program stores other files beside the database. Recovery might need them, and the model omits them.
bool usesExtraFiles(const ObservedRun &run)
{
    return std::any_of(run.snapshots().begin(), run.snapshots().end(), [](const FolderSnapshot &one) {
        return !one.files.without({requestfile::name, requestfile::journalName, requestfile::walName}).files().isEmpty();
    });
}

QList<Cut> cutsOf(const Trace &trace, int acknowledged)
{
    QList<Cut> cuts = everyCut(trace);
    cuts.removeIf([acknowledged](const Cut &one) { return one.acknowledged != acknowledged; });
    return cuts;
}

} // namespace

PowerCuts simulatePowerCuts(const ProgramPowerCutInput &input)
{
    PowerCuts result;
    const Trace trace = diskTraceOf(input.run, input.replyEnd, input.end.counts);
    const Recovered atEnd = Recovery().recover(replay(trace));
    result.isSupported = !usesExtraFiles(input.run) && atEnd.intact && Contents{true, atEnd.counts} == input.end;
    if (!result.isSupported)
        return result;
    const auto exploreCuts = [&](const Trace &operations, int acknowledged) {
        Exploration found = explore(operations, cutsOf(operations, acknowledged),
                                    {.statesPerCut = kStatesPerCut, .stop = input.stop, .progress = {}});
        result.cutPoints += int(found.cuts.size());
        result.states += found.states;
        result.stopped = result.stopped || found.cancelled;
        return found;
    };
    // Test cuts after the reply first: an acknowledged client never retries, so they can lose the most.
    for (const bool afterReply : {true, false}) {
        if (afterReply && !input.replyEnd)
            continue;
        const QList<Counts> &known = afterReply ? input.killCountsAfterReply : input.killCounts;
        QList<OutcomeClass> classes = exploreCuts(trace, afterReply).classes;
        // Report missing rows before corruption, because they are easier to understand.
        std::stable_sort(classes.begin(), classes.end(), [](const OutcomeClass &a, const OutcomeClass &b) {
            const auto rank = [](const PowerCutOutcome &one) {
                return std::tuple(one.kind == OutcomeKind::Corrupt, one.counts.jobs, one.counts.records);
            };
            return rank(a.outcome) < rank(b.outcome);
        });
        for (const OutcomeClass &one : std::as_const(classes)) {
            // A job and record that disagree indicate corruption only if they agree without a power cut.
            const bool isCorrupt = one.outcome.kind == OutcomeKind::Corrupt &&
                                   (!one.outcome.silent || (afterReply && !atEnd.altered));
            const Contents contents = isCorrupt ? Contents() : Contents{true, one.outcome.counts};
            const bool isListed = std::any_of(result.findings.begin(), result.findings.end(),
                                              [&](const PowerCutFinding &other) { return other.contents == contents; });
            if (!isListed && (isCorrupt || !known.contains(contents.counts)))
                result.findings.append({afterReply, contents, {trace, one.story}, one.example});
        }
    }
    if (input.replyEnd && result.findings.isEmpty()) {
        const Trace unsafe = withUnsafeDeletions(trace);
        result.mayUndo = exploreCuts(unsafe, 1).anyLost();
    }
    return result;
}

} // namespace retrylab
