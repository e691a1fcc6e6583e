#include "simulation/search/commitanalyser.h"

#include "storage/durability/workload.h"
#include "storage/labfile/scratchfolder.h"

#include <QEventLoop>
#include <QFileInfo>

#include <algorithm>

namespace retrylab {

namespace {

/// Besides the simple states, which StateSpace always visits.
constexpr quint64 kRandomStatesPerCommitCut = 300;

std::optional<Counts> recoveredRows(const PowerCutOutcome &outcome)
{
    return outcome.kind == OutcomeKind::Corrupt ? std::nullopt : std::optional(outcome.counts);
}

bool comesFirst(const CommitOutcome &one, const CommitOutcome &other)
{
    if (one.verdict != other.verdict)
        return worse(one.verdict, other.verdict) == one.verdict;
    const Counts own = one.rows.value_or(Counts()), others = other.rows.value_or(Counts());
    return std::pair(own.jobs, own.records) < std::pair(others.jobs, others.records);
}

std::optional<Error> problemOfScratchRun(const RunResult &result)
{
    return result.end.hasEnded() ? result.error : result.error.value_or(Error{ErrorCode::Protocol, {}, {}});
}

} // namespace

CommitAnalyser::CommitAnalyser(const FileSettings &settings, const QString &folder, WorkerPool &pool, const std::stop_token &stop,
                               Finished finished)
    : m_analysis{settings}, m_finished(std::move(finished)), m_executor(folder, pool, 1)
{
    const auto commit = recordCommit(settings.journal, settings.synchronous);
    if (!commit) {
        finish(commit.error());
        return;
    }
    m_analysis.steps = commit->steps;
    addCuts(commit->trace, stop);
    if (stop.stop_requested())
        return;
    for (const auto &[rows, state] : std::as_const(m_toRetry))
        retry(rows, state);
    Experiment probe = commitExperiment(settings);
    probe.file.checkpointsEachCommit = settings.journal == Journal::Wal;
    m_executor.submit({probe, [this](const RunResult &result) {
                           if (const auto problem = problemOfScratchRun(result))
                               return finish(*problem);
                           findLabPlaces(result.end);
                           for (AnalysedCut &cut : m_analysis.cuts)
                               std::ranges::stable_sort(cut.outcomes, comesFirst);
                           finish(m_analysis);
                       }});
}

void CommitAnalyser::addCuts(const Trace &trace, const std::stop_token &stop)
{
    const TileReader reader(trace);
    m_analysis.tiles = reader.tiles();
    Cut moment;
    const auto add = [&](int step, int operations) {
        AnalysedCut &cut = m_analysis.cuts.emplaceBack(AnalysedCut{step, operations, moment.acknowledged > 0});
        m_operationsBefore << moment.afterOps;
        if (!stop.stop_requested())
            examine(cut, moment, trace, reader, stop);
    };
    add(-1, 0);
    for (int step = 0; step < m_analysis.steps.size(); ++step) {
        const CommitStep &own = m_analysis.steps[step];
        if (own.action == CommitAction::Reply) {
            moment.acknowledged = 1;
            add(step, 0);
        }
        for (int done = 1; done <= own.ops.size() && !own.neededLevel; ++done) {
            ++moment.afterOps;
            add(step, done < own.ops.size() ? done : 0);
        }
    }
}

void CommitAnalyser::examine(AnalysedCut &cut, Cut moment, const Trace &trace, const TileReader &reader,
                             const std::stop_token &stop)
{
    cut.cache = reader.inCacheAt(moment);
    cut.disk = reader.onDiskAt(moment);
    Exploration found = explore(trace, {moment}, {.statesPerCut = kRandomStatesPerCommitCut, .stop = stop, .progress = {}});
    cut.isSampled = !found.exhaustive();
    std::ranges::stable_sort(found.classes, {}, [](const OutcomeClass &one) { return one.story.surprise; });
    for (const OutcomeClass &one : std::as_const(found.classes)) {
        const std::optional<Counts> rows = recoveredRows(one.outcome);
        if (std::ranges::find(cut.outcomes, rows, &CommitOutcome::rows) != cut.outcomes.end())
            continue;
        cut.outcomes.append(
            {.rows = rows, .verdict = verdictOfRows(rows, cut.isAcknowledged), .example = reader.read(one.example)});
        const auto isSame = [&rows](const auto &known) { return known.first == rows; };
        if (rows && !cut.isAcknowledged && std::ranges::none_of(m_toRetry, isSame))
            m_toRetry.append({*rows, one.example});
    }
}

/// A retry sees only the recovered rows, so one run stands for every state that has them.
void CommitAnalyser::retry(const Counts &rows, const DiskState &state)
{
    Experiment experiment = commitExperiment(m_analysis.settings);
    experiment.fault = {};
    const auto [scope, rid, payload] = workloadRequest(1);
    experiment.request = {scope, rid, payload};
    if (rows.jobs > rows.records)
        experiment.madeFor.insert(1, experiment.request);
    const auto restore = [this, state](Run &run) {
        const QFileInfo file(run.file());
        if (const auto written = writeState(state, file.path(), file.fileName()); !written)
            m_writeError = written.error();
    };
    const auto apply = [this, rows](const RunResult &result) {
        if (const auto problem = m_writeError ? m_writeError : problemOfScratchRun(result))
            return finish(*problem);
        for (AnalysedCut &cut : m_analysis.cuts) {
            const auto outcome = std::ranges::find(cut.outcomes, std::optional(rows), &CommitOutcome::rows);
            if (!cut.isAcknowledged && outcome != cut.outcomes.end())
                *outcome = {rows, result.end.verdict(), result.end.counts(), result.end.clients().value(0).reply,
                            outcome->example};
        }
    };
    m_executor.submit({experiment, apply, restore});
}

/// The worker has the same operations, after those that start a WAL. Its checkpoint comes before the reply, and it cannot stop
/// before the fsync of a directory.
void CommitAnalyser::findLabPlaces(const Moment &probe)
{
    struct Place
    {
        int step = 0, operation = 0;
        bool canStop = false;
    };
    QList<Place> places;
    for (int step = 0; step < probe.stepOps().size(); ++step) {
        for (int op = 0; op < probe.stepOps()[step].size(); ++op)
            places.append({step, op, probe.stepOps()[step][op].isOwnCall()});
    }
    places.remove(0, std::max<qsizetype>(0, places.size() - m_operationsBefore.constLast()));
    const int reply = m_analysis.indexOf({.after = CommitAction::Reply});
    const int afterReply = probe.experiment().design.killPointCount() - 1;
    for (int index = 0; index < m_analysis.cuts.size(); ++index) {
        AnalysedCut &cut = m_analysis.cuts[index];
        const qsizetype end = std::min<qsizetype>(places.size(), index <= reply ? m_operationsBefore[reply] : places.size());
        qsizetype next = m_operationsBefore[index];
        while (next < end && !places[next].canStop)
            ++next;
        if (next < end)
            std::tie(cut.labStep, cut.labOperation) = std::pair(places[next].step, places[next].operation);
        else
            cut.labStep = cut.isAcknowledged ? afterReply : afterReply - 1;
    }
}

void CommitAnalyser::finish(const Result<CommitAnalysis> &result)
{
    QMetaObject::invokeMethod(
        &m_executor, [finished = m_finished, result] { finished(result); }, Qt::QueuedConnection);
    m_executor.cancel();
}

Result<CommitAnalysis> analyseCommit(const FileSettings &settings)
{
    const ScratchFolder folder;
    if (!folder.isValid())
        return folder.error();
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    Result<CommitAnalysis> result = CommitAnalysis();
    QEventLoop loop;
    const CommitAnalyser analyser(settings, folder.path(), pool, {}, [&](const Result<CommitAnalysis> &own) {
        result = own;
        loop.quit();
    });
    loop.exec();
    return result;
}

} // namespace retrylab
