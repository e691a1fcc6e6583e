#include "trace/tracechanges.h"

#include "support/i18n/contexts.h"
#include "trace/tracecaptions.h"

#include <algorithm>
#include <tuple>

namespace retrylab {

int TraceChanges::addDatabaseLane(const QString &title)
{
    return m_database = m_writer.lane({.kind = TraceLane::Kind::Database, .title = title});
}

int TraceChanges::serviceLane(StepTarget service)
{
    return m_writer.lane({.kind = TraceLane::Kind::Service, .owner = int(service), .title = serviceName(service)});
}

TraceChanges::Stored TraceChanges::storedAt(qsizetype position) const
{
    Stored sum;
    for (const int request : m_requests) {
        const Stored one = m_index.storedAt(request, position);
        sum = {.rows = {sum.rows.jobs + one.rows.jobs, sum.rows.records + one.rows.records},
               .isInProgress = sum.isInProgress || one.isInProgress,
               .hasExtraJob = sum.hasExtraJob || one.hasExtraJob,
               .unsent = sum.unsent + one.unsent,
               .emails = sum.emails + one.emails,
               .charges = sum.charges + one.charges};
    }
    return sum;
}

void TraceChanges::show(TraceRow &row, int lane, const QString &text, TraceRow::Change kind)
{
    std::tie(row.target, row.change, row.changeKind) = std::tie(lane, text, kind);
}

void TraceChanges::showRows(TraceRow &row, int at)
{
    const Event &event = m_events[at];
    m_shown = storedAt(at + 1);
    if (!event.intact || (event.changes && event.changes->rows.damage.any())) {
        m_hasShownCorruption = true;
        row.proof = TimelineText::tr("fails the integrity check");
        row.provenAt = at + 1;
        return show(row, m_database, TimelineText::tr("corrupt"), TraceRow::Change::Harmful);
    }
    const bool countsWholeFile = m_requests.isEmpty() && event.changes; // The file is only being watched.
    const JobRow *value = newValue(at);
    const Counts &counts = countsWholeFile ? event.changes->rows.counts : m_shown.rows;
    show(row, m_database, value ? valueText(value->payload) : rowCountText(counts, m_shown.isInProgress),
         m_shown.hasExtraJob ? TraceRow::Change::Harmful : TraceRow::Change::Stored);
}

const JobRow *TraceChanges::newValue(int at) const
{
    const Event &event = m_events[at];
    const auto setsValue = [this](int attempt) { return m_now.experiment().designOfTry(attempt).steps.contains(Step::SetValue); };
    if (!event.changes || m_requests.isEmpty() || !(setsValue(1) || setsValue(2)))
        return nullptr;
    const QString &scope = m_now.assessment().requests()[m_requests.constFirst()].request.scope;
    const QList<JobRow> &jobs = event.changes->rows.jobsAdded;
    const auto own = std::ranges::find_if(jobs, [&scope](const JobRow &job) { return job.hasKey() && job.scope == scope; });
    return own == jobs.end() ? nullptr : &*own;
}

void TraceChanges::showEffects(TraceRow &row, int at, bool areCharges)
{
    const auto count = areCharges ? &Stored::charges : &Stored::emails;
    const auto isRepeated = [&](int request) { return m_index.storedAt(request, at + 1).*count > 1; };
    show(row, serviceLane(areCharges ? StepTarget::Payments : StepTarget::Email),
         (areCharges ? chargeCountText : emailCountText)(storedAt(at + 1).*count),
         std::ranges::any_of(m_requests, isRepeated) ? TraceRow::Change::Harmful : TraceRow::Change::Stored);
}

/// In a narrow trace, the box stands right below the count of emails or charges, which no rollback undoes.
void TraceChanges::showRollback(TraceRow &row, int at) const
{
    const Stored stored = storedAt(at + 1);
    const bool hasEffects = stored.emails > 0 || stored.charges > 0;
    show(row, m_database, hasEffects ? TimelineText::tr("DB rollback") : TimelineText::tr("rolled back"),
         TraceRow::Change::Unchanged);
}

} // namespace retrylab
