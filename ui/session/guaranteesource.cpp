#include "session/guaranteesource.h"

#include "export/runfile/guaranteestore.h"
#include "guarantees/checkrunner.h"
#include "support/platform/priority.h"

#include <utility>

namespace retrylab {

namespace {

GuaranteeCache &sharedGuaranteeCache()
{
    static GuaranteeCache cache;
    return cache;
}

QList<GuaranteeSource *> &allGuaranteeSources()
{
    static QList<GuaranteeSource *> sources;
    return sources;
}

void markUndecidedCells(GuaranteeTable &table, const Error &error)
{
    for (DesignGuarantees &row : table.rows) {
        for (Guarantee &cell : row.cells) {
            if (cell.state == Guarantee::State::Pending)
                cell = {.state = Guarantee::State::Incomplete, .problem = error.text()};
        }
    }
}

} // namespace

GuaranteeSource::GuaranteeSource(const QString &workerProgram, int checksAtATime)
    : m_workerProgram(workerProgram), m_failure([this] { advance(); }), m_slots(checksAtATime)
{
    for (Slot &slot : m_slots)
        slot.runner = std::make_unique<ScratchRunner>(workerProgram, [this, &slot](const Error &error) { finish(slot, error); });
    allGuaranteeSources() << this;
}

GuaranteeSource::~GuaranteeSource()
{
    allGuaranteeSources().removeOne(this);
    for (Slot &slot : m_slots)
        releaseCheck(slot);
}

void GuaranteeSource::setTable(const GuaranteeTable &pending)
{
    if (pending.settings == m_table.settings && pending.hasSameRows(m_table))
        return;
    m_table = pending;
    m_failure.clear();
    m_needsLoading = true;
    advance();
}

void GuaranteeSource::setActive(bool active)
{
    if (std::exchange(m_isActive, active) == active)
        return;
    m_failure.clear();
    m_needsLoading = true;
    if (active)
        return advance();
    m_isSearching = false;
    for (Slot &slot : m_slots)
        stop(slot);
}

void GuaranteeSource::stop(Slot &slot)
{
    releaseCheck(slot);
    slot.runner->stop();
}

/// The other sources may be waiting for its result, or else have to run it themselves.
void GuaranteeSource::releaseCheck(Slot &slot)
{
    if (!std::exchange(slot.running, std::nullopt))
        return;
    for (GuaranteeSource *other : std::as_const(allGuaranteeSources())) {
        if (other != this && other->m_isSearching)
            QMetaObject::invokeMethod(other, &GuaranteeSource::advance, Qt::QueuedConnection);
    }
}

void GuaranteeSource::advance()
{
    QList<GuaranteeCheck> missing = sharedGuaranteeCache().fill(m_table);
    GuaranteeTable urgent{m_table.settings, m_table.rows};
    urgent.rows.removeIf([this](const DesignGuarantees &row) { return row.design.id != m_urgentDesign; });
    if (const QList<GuaranteeCheck> first = sharedGuaranteeCache().fill(urgent); !first.isEmpty())
        missing = first;
    if (const auto &error = m_failure.error())
        markUndecidedCells(m_table, *error);
    m_isSearching = !missing.isEmpty() && !m_failure.error() && m_isActive;
    if (m_isSearching && m_needsLoading && !m_isLoading)
        load();
    for (Slot &slot : m_slots) {
        if (!m_isSearching || (slot.running && !missing.contains(*slot.running)))
            stop(slot);
        if (m_isSearching && !m_isLoading && !slot.running)
            runNext(slot, missing);
    }
    Q_EMIT changed();
}

void GuaranteeSource::load()
{
    m_needsLoading = false;
    m_isLoading = true;
    const auto read = [program = m_workerProgram, table = m_table, known = sharedGuaranteeCache()] {
        GuaranteeCache cache = known;
        GuaranteeStore::ofUser(program).loadInto(cache, table);
        return cache;
    };
    BackgroundTask::run(*this, read, [this](const GuaranteeCache &loaded) {
        sharedGuaranteeCache().insert(loaded);
        m_isLoading = false;
        advance();
    });
}

bool GuaranteeSource::isRunning(const GuaranteeCheck &check) const
{
    return std::ranges::any_of(m_slots, [&check](const Slot &slot) { return slot.running == check; });
}

/// If other slots are running all of them, it waits for their results.
void GuaranteeSource::runNext(Slot &slot, const QList<GuaranteeCheck> &missing)
{
    const auto free = std::ranges::find_if(missing, [](const GuaranteeCheck &check) {
        return std::ranges::none_of(allGuaranteeSources(),
                                    [&check](const GuaranteeSource *source) { return source->isRunning(check); });
    });
    if (free != missing.end())
        run(slot, *free);
}

void GuaranteeSource::run(Slot &slot, const GuaranteeCheck &check)
{
    slot.running = check;
    slot.runner->start([this, &slot, check, program = m_workerProgram](const QString &folder, WorkerPool &pool,
                                                                       const BackgroundTask::Context &context) {
        lowerThreadPriority();
        const auto deliver = [this, &slot, context, check, program](const Result<GuaranteeCheckResult> &result) {
            if (result)
                GuaranteeStore::ofUser(program).save(check, *result);
            context.post([this, &slot, result] { finish(slot, result); });
        };
        return std::make_shared<GuaranteeCheckRunner>(check, folder, pool, deliver);
    });
}

void GuaranteeSource::finish(Slot &slot, const Result<GuaranteeCheckResult> &result)
{
    if (!result)
        m_failure.report(result.error());
    else if (slot.running)
        sharedGuaranteeCache().insert(*slot.running, *result);
    releaseCheck(slot);
    m_needsLoading = true; // The result may call for further checks that are stored already.
    advance();
}

} // namespace retrylab
