#include "program/programpowercut.h"

#include "durability/exploration.h"
#include "program/disktrace.h"
#include "program/programcommand.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace retrylab {

namespace {

/// The simplest disk states come first and show nearly every outcome. Exploring the rest would take seconds.
constexpr quint64 kStatesPerCut = 2000;

/// Whether the program stores data beside the database. Recovery might need it, and the model omits it. Empty files, such as
/// locks, do not count.
bool usesExtraFiles(const ObservedRun &run)
{
    return std::ranges::any_of(run.snapshots(), [](const FolderSnapshot &one) {
        return one.files.without({requestfile::name, requestfile::journalName, requestfile::walName}).bytes() > 0;
    });
}

QList<Cut> cutsOf(const Trace &trace, int acknowledged)
{
    QList<Cut> cuts = everyCut(trace);
    cuts.removeIf([acknowledged](const Cut &one) { return one.acknowledged != acknowledged; });
    return cuts;
}

/// The row counts that a kill can leave once this much has been printed.
QList<Counts> countsAfterKills(const ObservedRun &run, const std::vector<CrashStateClass> &classes, qsizetype outputSize)
{
    QList<Counts> all;
    for (const CrashStateClass &one : classes) {
        if (one.contents.intact && run.snapshots()[one.snapshots.back()].outputSize >= outputSize)
            all << one.contents.counts();
    }
    return all;
}

} // namespace

PowerCuts simulatePowerCuts(const ObservedRun &run, const QByteArray &output, const std::vector<CrashStateClass> &classes,
                            const std::stop_token &stop)
{
    PowerCuts result;
    const auto answer = ProgramAnswer::parse(output);
    const auto last = std::ranges::max_element(classes, {}, [](const CrashStateClass &one) { return one.snapshots.back(); });
    if (!answer || last == classes.end())
        return result;
    const Trace trace = diskTraceOf(run, answer->end, last->contents.counts());
    const Recovered atEnd = Recovery().recover(replay(trace));
    result.isSupported = !usesExtraFiles(run) && atEnd.intact && atEnd.counts == last->contents.counts();
    if (!result.isSupported)
        return result;
    const auto exploreCuts = [&](const Trace &operations, int acknowledged) {
        Exploration found = explore(operations, cutsOf(operations, acknowledged),
                                    {.statesPerCut = kStatesPerCut, .stop = stop, .progress = {}});
        result.cutPoints += int(found.cuts.size());
        result.states += found.states;
        return found;
    };
    // Test cuts after the reply first: an acknowledged client never retries, so they can lose the most.
    for (const bool afterReply : {true, false}) {
        const QList<Counts> known = countsAfterKills(run, classes, afterReply ? answer->end : 0);
        QList<OutcomeClass> outcomes = exploreCuts(trace, afterReply).classes;
        // Report missing rows before corruption, because they are easier to understand.
        std::stable_sort(outcomes.begin(), outcomes.end(), [](const OutcomeClass &a, const OutcomeClass &b) {
            const auto rank = [](const PowerCutOutcome &one) {
                return std::tuple(one.kind == OutcomeKind::Corrupt, one.counts.jobs, one.counts.records);
            };
            return rank(a.outcome) < rank(b.outcome);
        });
        for (const OutcomeClass &one : std::as_const(outcomes)) {
            // A job and record that disagree indicate corruption only if they agree without a power cut.
            const bool isCorrupt = one.outcome.kind == OutcomeKind::Corrupt &&
                                   (!one.outcome.silent || (afterReply && !atEnd.altered));
            const auto counts = isCorrupt ? std::nullopt : std::optional(one.outcome.counts);
            const bool isListed = std::ranges::any_of(result.findings, [&](const auto &other) { return other.counts == counts; });
            if (!isListed && (!counts || !known.contains(*counts)))
                result.findings.append(
                    {afterReply ? std::optional(answer->reply) : std::nullopt, counts, {trace, one.story}, one.example});
        }
    }
    if (result.findings.isEmpty()) {
        const Trace unsafe = withUnsafeDeletions(trace);
        result.mayUndo = exploreCuts(unsafe, 1).anyLost();
    }
    return result;
}

} // namespace retrylab
