#include "handlers/checks/programpowercut.h"

#include "handlers/files/disktrace.h"
#include "handlers/tracing/tracerecorder.h"
#include "storage/durability/exploration.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace retrylab {

namespace {

/// The simplest disk states come first and show nearly every outcome. Exploring the rest would take seconds.
constexpr quint64 kStatesPerCut = 2000;

/// The files beside the database that contain data. The model omits them. Empty files, such as locks, do not count.
QStringList extraFilesIn(const FolderState &files)
{
    const FolderState extra = files.without({requestfile::name, requestfile::journalName, requestfile::walName});
    QStringList names = extra.files().keys();
    names.removeIf([&extra](const QString &name) { return extra.file(name).isEmpty(); });
    return names;
}

/// Recovery might need these files. Any other may be lost entirely, so the model can leave it out.
QStringList syncedExtraFiles(const ObservedRun &run)
{
    QStringList names;
    for (const auto &[call, snapshot] : run.calls()) {
        const QStringList extra = extraFilesIn(run.snapshots()[snapshot].files);
        if (call.kind == InterceptedSyscall::Kind::SyncAll)
            names += extra;
        else if (call.kind == InterceptedSyscall::Kind::Sync && extra.contains(call.file))
            names << call.file;
    }
    // Name what the program's author knows, not a journal or a temporary file.
    const QStringList atEnd = extraFilesIn(run.snapshots().back().files);
    names.removeDuplicates();
    return names.isEmpty() || atEnd.isEmpty() ? names : atEnd;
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

PowerCuts simulatePowerCuts(const ObservedRun &run, const QList<TraceEntry> &entries, const ProgramAnswer &answer,
                            const std::vector<CrashStateClass> &classes, bool isStrict, const std::stop_token &stop)
{
    PowerCuts result;
    const auto last = std::ranges::max_element(classes, {}, [](const CrashStateClass &one) { return one.snapshots.back(); });
    if (last == classes.end())
        return result;
    QList<int> callOfOperation;
    const Trace trace = diskTraceOf(run, answer.end, last->contents.counts(), &callOfOperation);
    const Recovered atEnd = Recovery().recover(replay(trace));
    result.unsupportedFiles = syncedExtraFiles(run);
    result.isSupported = result.unsupportedFiles.isEmpty() && atEnd.intact && atEnd.counts == last->contents.counts();
    if (!result.isSupported)
        return result;
    const auto exploreCuts = [&](const Trace &operations, int acknowledged) {
        Exploration found = explore(operations, cutsOf(operations, acknowledged),
                                    {.statesPerCut = kStatesPerCut, .stop = stop, .progress = {}});
        result.cutPoints += int(found.cuts.size());
        result.states += found.states;
        return found;
    };
    const auto addFindings = [&](const Trace &operations, bool afterReply) {
        const QList<Counts> known = countsAfterKills(run, classes, afterReply ? answer.end : 0);
        QList<OutcomeClass> outcomes = exploreCuts(operations, afterReply).classes;
        // Report missing rows before corruption, because they are easier to understand.
        std::ranges::stable_sort(outcomes, [](const OutcomeClass &a, const OutcomeClass &b) {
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
            const bool isListed = std::ranges::any_of(result.findings, [&](const PowerCutFinding &other) {
                return other.counts == counts && (isStrict || !other.restoresJournal);
            });
            const bool isLikeKill = counts && known.contains(*counts);
            const int cutCall = callOfOperation.value(one.story.cut.afterOps, int(run.calls().size()));
            const PowerCutFinding finding{afterReply ? std::optional(answer.reply) : std::nullopt,
                                          counts,
                                          {operations, one.story},
                                          one.example,
                                          traceBefore(entries, cutCall),
                                          {},
                                          isLikeKill};
            if (!isListed && !isLikeKill)
                result.findings << finding;
            if (isLikeKill && afterReply)
                result.harmless = finding;
        }
    };
    // Test cuts after the reply first: an acknowledged client never retries, so they can lose the most.
    addFindings(trace, true);
    // The program may recover from any other finding, so only a lost job makes the journal's deletion irrelevant.
    const bool losesJob = std::ranges::any_of(
        result.findings, [&atEnd](const PowerCutFinding &one) { return one.counts && one.counts->jobs < atEnd.counts.jobs; });
    if (!losesJob) {
        const qsizetype first = result.findings.size();
        addFindings(withUnsafeDeletions(trace), true);
        for (qsizetype i = first; i < result.findings.size(); ++i)
            result.findings[i].restoresJournal = true;
    }
    addFindings(trace, false);
    result.settings = settingsOfLastCommit(run);
    for (PowerCutFinding &finding : result.findings)
        finding.settings = result.settings;
    if (const QStringList extra = extraFilesIn(run.snapshots().back().files); !extra.isEmpty())
        result.findings.append({answer.reply, atEnd.counts, {trace, {}}, replay(trace), entries, extra});
    return result;
}

} // namespace retrylab
