#pragma once

#include "model/events/event.h"

#include <QHash>

// Code that displays or resumes a run relies on what the engine guarantees. A run from a file is checked for the same.
namespace retrylab {

bool isValid(const Experiment &experiment);
bool isValid(const TrafficSummary &baseline);
/// Names the limit on clients or workers that is exceeded. Empty if none is.
QString exceededLimit(const Experiment &experiment);
QString exceededLimit(const Event &event);

/// Checks the events of one run, in order: required fields, ranges, and references to workers, clients and steps.
class EventChecker
{
public:
    /// The experiment must outlive the checker.
    explicit EventChecker(const Experiment &experiment) : m_experiment(experiment) {}

    bool accept(const Event &event);

private:
    bool followsEarlierEvents(const Event &event);

    struct Worker
    {
        bool isRelay = false;
        std::optional<int> attempt = {}; ///< Of the last request it received.
    };
    const Experiment &m_experiment;
    QHash<int, Worker> m_workers;
    qint64 m_eventCount = 0;
    bool m_hasStarted = false;
};

} // namespace retrylab
