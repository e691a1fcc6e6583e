#include "simulation/engine/powercutsimulator.h"

#include "model/history/timeline.h"
#include "storage/durability/syncstate.h"

#include <algorithm>
#include <numeric>
#include <tuple>

namespace retrylab {

namespace {

/// Calls check with every text value, until it returns false.
bool allTexts(const QList<JobRow> &jobs, const QList<RecordRow> &records, const QList<OutboxRow> &outbox, const auto &check)
{
    return std::ranges::all_of(jobs, [&](const JobRow &r) { return check(r.payload) && check(r.scope) && check(r.rid); }) &&
           std::ranges::all_of(records, [&](const RecordRow &r) { return check(r.payload) && check(r.scope) && check(r.rid); }) &&
           std::ranges::all_of(outbox, [&](const OutboxRow &r) { return check(r.recipient) && check(r.text); });
}

/// Every text that the file has held or that a worker could have stored.
QSet<QString> storableTexts(const Timeline &timeline)
{
    QSet<QString> texts{QString()};
    const auto add = [&texts](const QString &text) {
        texts.insert(text);
        return true;
    };
    for (const Event &event : timeline.events()) {
        if (event.changes)
            allTexts(event.changes->rows.jobsAdded, event.changes->rows.recordsAdded, event.changes->rows.outboxAdded, add);
        if (event.kind != EventKind::RequestSent)
            continue;
        texts << event.request->scope << event.request->rid << event.request->payload;
        const Design &design = timeline.experiment().designOfTry(event.tryNo);
        for (int item = 0; item < design.itemCount(); ++item)
            texts << design.jobPayload(event.request->payload, item);
    }
    return texts;
}

template<typename Entry, typename Row>
bool containsAll(const QList<Row> &rows, const QList<Entry> &entries)
{
    return std::ranges::all_of(entries, [&rows](const Entry &entry) {
        const auto found = std::ranges::lower_bound(rows, keyOf(entry.row), {}, [](const Row &row) { return keyOf(row); });
        return found != rows.end() && *found == entry.row;
    });
}

/// Why rows are missing from this state.
CutEffect causeOfLoss(const Trace &trace, const Story &story)
{
    bool isAnyWritten = false, isAnyMissing = false;
    for (const Story::Line &line : story.lines) {
        if (!writesPages(trace.ops[line.op]))
            continue;
        isAnyWritten = isAnyWritten || line.fate == Fate::OnDisk || line.fate == Fate::Torn;
        isAnyMissing = isAnyMissing || line.fate == Fate::NotOnDisk || line.fate == Fate::Torn;
    }
    if (!isAnyMissing)
        return CutEffect::RolledBack;
    return isAnyWritten ? CutEffect::PartlyWritten : CutEffect::NotWritten;
}

CutEffect effectOf(const CrashState &state, const Trace &trace, const Moment &before)
{
    if (!state.rows)
        return CutEffect::Corrupt;
    const Tables &rows = *state.rows;
    // A commit in progress can also replace a row. That is a loss only if older commits were at risk.
    const bool keepsAll = containsAll(rows.jobs, before.jobs()) && containsAll(rows.records, before.records()) &&
                          containsAll(rows.outbox, before.outbox());
    const bool isCommitting = std::ranges::any_of(before.workers(), [](const WorkerStatus &worker) { return worker.op >= 0; });
    const bool undoesDeletion = !isCommitting && rows.counts.records > before.counts().records;
    if ((!keepsAll || undoesDeletion) && !before.syncState().isDurable(before.lastChange()))
        return state.story                                          ? causeOfLoss(trace, *state.story)
               : before.syncState().isUnsynced(before.lastChange()) ? CutEffect::NotWritten
                                                                    : CutEffect::RolledBack;
    const bool isSame = keepsAll && rows.counts == before.counts() && rows.outbox.size() == before.outbox().size();
    return isSame ? CutEffect::Durable : CutEffect::CommitSurvived;
}

/// Smaller is worse. Ties are broken by the facts, so that an index selects the same outcome in every run.
auto outcomeRank(const CutOutcome &one)
{
    const Verdict verdict = one.result.verdict.value_or(Verdict::Once);
    const Counts left = one.result.afterKill.value_or(Counts());
    const int severity = verdict == Verdict::Once ? -2 : verdict == Verdict::OnceNoRecord ? -1 : int(verdict);
    return std::tuple(-severity, -one.result.detail.copies, !losesRows(one.effect), left.jobs + left.records, left.jobs,
                      one.effect);
}

/// Traffic has an outcome for every unsynced commit. This keeps those with the fewest, the median and the most rows, and the
/// corrupt one. Returns whether it dropped any.
bool keepRepresentatives(QList<CrashState> &groups)
{
    constexpr qsizetype maxGroups = 3;
    const auto rowCount = [](const CrashState &one) { return one.rows ? one.rows->counts.jobs + one.rows->counts.records : -1; };
    std::ranges::stable_sort(groups, {}, rowCount);
    const qsizetype first = groups.constFirst().rows ? 0 : 1, intact = groups.size() - first;
    if (intact <= maxGroups)
        return false;
    groups = groups.first(first + 1) << groups[first + intact / 2] << groups.constLast();
    return true;
}

} // namespace

PowerCutSimulator::PowerCutSimulator(const Run &run, const QString &folder, WorkerPool &pool, Finished finished)
    : m_run(run), m_finished(std::move(finished)), m_executor(folder, pool)
{
}

void PowerCutSimulator::start(const TraceBuilder &trace)
{
    const QSet<QString> texts = storableTexts(m_run.timeline());
    const auto isAuthentic = [&texts](const Tables &rows) {
        return allTexts(rows.jobs, rows.records, rows.outbox, [&texts](const QString &text) { return texts.contains(text); });
    };
    CrashStates found = findCrashStates(trace.trace(), isAuthentic, trace.syncedState());
    const bool isThinned = m_run.timeline().experiment().isTraffic() && keepRepresentatives(found.groups);
    m_report.statesExamined = found.examined;
    m_report.isSampled = !found.isExhaustive || trace.isTruncated() || isThinned;
    for (const CrashState &state : std::as_const(found.groups)) {
        m_states.append(state.files);
        m_report.outcomes.append({effectOf(state, trace.trace(), m_run.timeline().latest()), {}});
    }
    if (m_states.size() == 1)
        return finish();
    const bool canLose = !m_run.timeline().latest().syncState().isDurable(m_run.timeline().latest().lastChange());
    for (CutOutcome &one : m_report.outcomes) {
        if (one.effect == CutEffect::Durable && canLose)
            one.effect = CutEffect::WrittenBack;
    }
    for (qsizetype group = 0; group < m_states.size(); ++group) {
        const Restart restart{m_states[group], {.outcomes = {m_report.outcomes[group]}}};
        m_executor.submit({.experiment = m_run.timeline().experiment(),
                           .finished = [this, group](const RunResult &result) { onContinued(group, result); },
                           .continues = RunOptions::Continuation{&m_run, restart}});
    }
}

void PowerCutSimulator::onContinued(qsizetype group, const RunResult &result)
{
    if (const QList<CutOutcome> own = cutOutcomesOf(result.end); !own.isEmpty()) {
        m_report.outcomes[group].result = own.constFirst().result;
        m_report.outcomes[group].causes = own.constFirst().causes;
    }
    if (result.isAborted() || !m_report.outcomes[group].result.verdict) {
        m_executor.cancel();
        m_finished(result.error.value_or(Error{ErrorCode::Protocol, {}, {}}));
    } else if (m_executor.isIdle()) {
        finish();
    }
}

void PowerCutSimulator::finish()
{
    QList<qsizetype> order(m_states.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, {}, [this](qsizetype group) { return outcomeRank(m_report.outcomes[group]); });
    PowerCutReport sorted = m_report;
    for (qsizetype i = 0; i < order.size(); ++i)
        sorted.outcomes[i] = m_report.outcomes[order[i]];
    const int wanted = m_run.timeline().experiment().cutOutcome;
    sorted.shown = wanted < order.size() ? wanted : 0;
    m_finished(Restart{m_states[order[sorted.shown]], sorted});
}

} // namespace retrylab
