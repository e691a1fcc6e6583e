#include "pages/coding/testrunner.h"

#include <utility>

namespace retrylab {

void TestRunner::begin(const Assignment &assignment, const QList<ProgramCheck> &checks)
{
    m_checks = assignment.checksInRunOrder();
    m_checks.removeIf([&checks](ProgramCheck check) { return !checks.contains(check); });
    m_done = 0;
    setRunning(true);
}

std::function<void()> TestRunner::unlessStopped(std::function<void()> step) const
{
    return [this, generation = m_generation, step = std::move(step)] {
        if (generation == m_generation)
            step();
    };
}

void TestRunner::run(std::function<HandlerTest(const TestObserver &)> test)
{
    m_task.restart([this, test = std::move(test)](const BackgroundTask::Context &context) {
        const auto report = [this, context](const CheckResult &result) {
            context.post([this, result] {
                m_done = int(m_checks.indexOf(result.check)) + 1;
                Q_EMIT checked(result);
            });
        };
        context.post([this, outcome = test({context.stopToken(), report})] {
            setRunning(false);
            Q_EMIT finished(outcome);
        });
    });
}

void TestRunner::stop()
{
    ++m_generation;
    m_task.discard();
    setRunning(false);
}

QString TestRunner::currentTitle() const
{
    return m_done < m_checks.size() ? programCheckTitle(m_checks[m_done]) : QString();
}

void TestRunner::setRunning(bool isRunning)
{
    if (std::exchange(m_isRunning, isRunning) != isRunning)
        Q_EMIT runningChanged(isRunning);
}

} // namespace retrylab
