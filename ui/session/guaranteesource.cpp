#include "session/guaranteesource.h"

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

GuaranteeSource::GuaranteeSource(const QString &workerProgram, QObject *parent)
    : QObject(parent), m_runner(workerProgram, [this](const Error &error) { finish(error); })
{
}

void GuaranteeSource::setTable(const GuaranteeTable &pending)
{
    if (pending.settings == m_table.settings &&
        std::ranges::equal(pending.rows, m_table.rows, {}, &DesignGuarantees::design, &DesignGuarantees::design))
        return;
    m_table = pending;
    m_error.reset();
    advance();
}

void GuaranteeSource::setActive(bool active)
{
    if (std::exchange(m_isActive, active) == active)
        return;
    m_error.reset();
    if (active)
        advance();
    else
        stop();
}

void GuaranteeSource::stop()
{
    m_running.reset();
    m_runner.stop();
}

void GuaranteeSource::advance()
{
    const QList<GuaranteeCheck> missing = sharedGuaranteeCache().fill(m_table);
    if (m_error)
        markUndecidedCells(m_table, *m_error);
    if (missing.isEmpty() || m_error || !m_isActive)
        stop();
    else if (!m_running || !missing.contains(*m_running))
        run(missing.constFirst());
    Q_EMIT changed();
}

void GuaranteeSource::run(const GuaranteeCheck &check)
{
    m_running = check;
    m_runner.start([this, check](const QString &folder, WorkerPool &pool, const BackgroundTask::Context &context) {
        lowerThreadPriority();
        const auto deliver = [this, context](const Result<GuaranteeCheckResult> &result) {
            context.post([this, result] { finish(result); });
        };
        return std::make_shared<GuaranteeCheckRunner>(check, folder, pool, deliver);
    });
}

void GuaranteeSource::finish(const Result<GuaranteeCheckResult> &result)
{
    const std::optional<GuaranteeCheck> check = std::exchange(m_running, std::nullopt);
    if (!result)
        m_error = result.error();
    else if (check)
        sharedGuaranteeCache().insert(*check, *result);
    advance();
}

} // namespace retrylab
