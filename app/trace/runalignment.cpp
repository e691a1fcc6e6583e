#include "trace/runalignment.h"

#include "model/events/eventkinds.h"
#include "support/i18n/contexts.h"
#include "trace/runtracebuilder.h"
#include "trace/tracecaptions.h"

#include <algorithm>
#include <tuple>

namespace retrylab {

namespace {

struct RunAlignmentText
{
    Q_DECLARE_TR_FUNCTIONS(RunAlignment)
};

const QList<Step> &stepsOf(const Event &event, const Experiment &experiment)
{
    return event.relay ? experiment.design.relay : experiment.designOfTry(event.tryNo).steps;
}

/// The row counts to compare. After a step that reports its own writes, whether the file was read depends on the pace.
std::optional<Counts> rowsOf(const Event &event)
{
    return event.changes && event.kind != EventKind::StepDone ? std::optional(event.changes->rows.counts) : std::nullopt;
}

/// How far a COMMIT was synced. Empty for any other event.
QString syncStateOf(const Event &event, const Experiment &run)
{
    const bool isCommit = event.kind == EventKind::StepDone && stepsOf(event, run).value(event.step, Step::Reply) == Step::Commit;
    return isCommit ? syncResult(event.facts->ops) : QString();
}

/// True if the same process did the same thing with the same result.
bool isSame(const Event &a, const Experiment &runA, const Event &b, const Experiment &runB)
{
    const auto who = [](const Event &e) {
        return std::tuple(e.kind, e.client, e.worker, e.tryNo, e.relay, e.late, e.lost, e.powerCut);
    };
    const auto where = [](const Event &e, const Experiment &run) {
        const bool isKill = e.kind == EventKind::Killed; // A kill inside a step differs from one before it.
        return std::tuple(stepsOf(e, run).value(e.step, Step::Reply), isKill ? e.op : -1,
                          isKill && e.step >= stepsOf(e, run).size());
    };
    const auto did = [](const Event &e) {
        const protocol::StepDone &facts = *e.facts;
        return std::tuple(facts.inTransaction, facts.job, facts.record, facts.recordResult, facts.tookOver, facts.found,
                          facts.foundResult, facts.message, facts.rolledBack, facts.error);
    };
    const auto said = [](const Event &e) { return std::tuple(e.reply->kind, e.reply->result, e.error->code); };
    const auto called = [](const Event &e) {
        return std::tuple(e.callAnswer->id, e.callAnswer->known, e.callAnswer->error, e.callAnswer->mayBeDone);
    };
    const auto plansCut = [](const Experiment &run) { return run.fault.cutsPower() && run.fault.place; };
    if (plansCut(runA) && plansCut(runB) && syncStateOf(a, runA) != syncStateOf(b, runB))
        return false;
    return who(a) == who(b) && where(a, runA) == where(b, runB) && *a.request == *b.request && did(a) == did(b) &&
           said(a) == said(b) && called(a) == called(b) && rowsOf(a) == rowsOf(b);
}

/// `opposite` is the other run's event, or null.
QString wordsOf(const Timeline &run, qsizetype index, const Event *opposite)
{
    const Event &event = run.events()[index];
    if (event.kind == EventKind::RequestSent && opposite && opposite->kind == event.kind && *opposite->request != *event.request)
        return requestCaption(run.experiment(), event, *opposite->request);
    if (event.kind == EventKind::Killed)
        return (event.powerCut ? RunAlignmentText::tr("simulated power cut %1") : RunAlignmentText::tr("killed %1"))
            .arg(killLabel(killedWhere(run.experiment(), event.step, event.op, event.relay)));
    if (const auto rows = rowsOf(event))
        return event.changes->rows.damage.any() ? verdictWord(Verdict::Corrupt) : rowCountText(*rows);
    const QList<TraceRow> rows = rowsSince({run.experiment(), {}, run.events().first(index + 1)}, index);
    if (rows.isEmpty())
        return event.kind == EventKind::RunEnded ? RunAlignmentText::tr("no more events") : QStringLiteral("…");
    const TraceRow &row = rows.constFirst();
    return row.change.isEmpty() ? row.summary() : row.summary() + QStringLiteral(" → ") + row.change;
}

} // namespace

RunAlignment::RunAlignment(const Recording &a, const Recording &b)
{
    for (int number : {0, 1}) {
        const Recording &run = number == 0 ? a : b;
        Side &side = m_sides[std::size_t(number)];
        side.run.start(run.experiment);
        for (const Event &event : run.events) {
            if (isShownInDiagram(event.kind))
                side.eventIndices.append(int(side.run.events().size()));
            side.run.append(event);
        }
    }
    const QList<int> &eventIndices = m_sides[0].eventIndices, &others = m_sides[1].eventIndices;
    const auto difference = std::mismatch(
        eventIndices.cbegin(), eventIndices.cend(), others.cbegin(), others.cend(),
        [&](int one, int other) { return isSame(a.events[one], a.experiment, b.events[other], b.experiment); });
    const int same = int(difference.first - eventIndices.cbegin());
    assignColumns(same);
    if (same < m_columnCount)
        m_divergence = same;
}

/// Assigns the columns. same is the length of the common prefix.
void RunAlignment::assignColumns(int same)
{
    for (Side &side : m_sides) {
        for (int column = 0; column < same; ++column)
            side.columns.append(column);
    }
    m_columnCount = same;
    const auto isOver = [](const Side &side) { return side.columns.size() == side.eventIndices.size(); };
    const auto timeOfNext = [same](const Side &side) {
        const auto at = [&side](qsizetype place) { return side.run.events()[side.eventIndices[place]].labMs; };
        return at(side.columns.size()) - (same > 0 ? at(same - 1) : 0);
    };
    auto &[a, b] = m_sides;
    for (; !isOver(a) || !isOver(b); ++m_columnCount) {
        const bool both = !isOver(a) && !isOver(b);
        const qint64 lead = both ? timeOfNext(b) - timeOfNext(a) : 0; // How much earlier a's next event is.
        const bool isTurnOfA = both ? lead >= -atOnce : !isOver(a), isTurnOfB = both ? lead <= atOnce : !isOver(b);
        if (isTurnOfA)
            a.columns.append(m_columnCount);
        if (isTurnOfB)
            b.columns.append(m_columnCount);
    }
}

const Event *RunAlignment::eventAt(int run, int column) const
{
    const Side &side = m_sides[std::size_t(run)];
    const auto at = std::lower_bound(side.columns.cbegin(), side.columns.cend(), column);
    return at == side.columns.cend() || *at != column ? nullptr
                                                      : &side.run.events()[side.eventIndices[at - side.columns.cbegin()]];
}

qsizetype RunAlignment::eventsIn(int run, int columns) const
{
    const Side &side = m_sides[std::size_t(run)];
    const auto next = std::lower_bound(side.columns.cbegin(), side.columns.cend(), columns) - side.columns.cbegin();
    return next == 0 ? 0 : next < side.eventIndices.size() ? side.eventIndices[next] : side.run.events().size();
}

QString RunAlignment::divergenceLabel(int run) const
{
    if (!m_divergence)
        return {};
    const auto eventOf = [this](const Side &side) {
        return *m_divergence < side.eventIndices.size() ? &side.run.events()[side.eventIndices[*m_divergence]] : nullptr;
    };
    const Side &side = m_sides[std::size_t(run)], &other = m_sides[std::size_t(1 - run)];
    const Event *event = eventOf(side), *opposite = eventOf(other);
    if (!event)
        return RunAlignmentText::tr("no more events");
    const Experiment &experiment = side.run.experiment();
    const auto stepOf = [](const Event &e, const Experiment &ran) { return stepName(stepsOf(e, ran), e.step); };
    const bool isStep = event->kind == EventKind::StepDone && event->facts->error.isEmpty();
    // The step alone says enough where the other run does something else.
    const QString words = isStep && (!opposite || opposite->kind != EventKind::StepDone ||
                                     stepOf(*opposite, other.run.experiment()) != stepOf(*event, experiment))
                              ? stepOf(*event, experiment)
                              : wordsOf(side.run, side.eventIndices[*m_divergence], opposite);
    const bool isAnothers = opposite && event->worker >= 0 && opposite->worker >= 0 && event->worker != opposite->worker;
    return isAnothers ? TimelineText::tr("worker %1").arg(event->worker + 1) + QStringLiteral(": ") + words : words;
}

QString RunAlignment::sentenceIn(int columns) const
{
    if (!m_divergence && columns >= m_columnCount)
        return RunAlignmentText::tr("Identical at every step");
    if (!m_divergence || columns <= *m_divergence)
        return RunAlignmentText::tr("Identical so far");
    const auto words = [&](int run) { // One run may still be waiting.
        return m_sides[std::size_t(run)].columns.value(*m_divergence, -1) < columns ? divergenceLabel(run) : QStringLiteral("…");
    };
    return RunAlignmentText::tr("First difference. A: %1 · B: %2").arg(words(0), words(1));
}

} // namespace retrylab
