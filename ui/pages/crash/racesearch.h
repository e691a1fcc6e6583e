#pragma once

#include "narration/headline.h"
#include "session/scratchrunner.h"
#include "simulation/search/schedules.h"

namespace retrylab {

/// "Try a race": searches the interleavings of two workers in the background, and picks the one to show.
class RaceSearch : public QObject
{
    Q_OBJECT
public:
    explicit RaceSearch(const QString &workerProgram, QObject *parent);

    void start(const Experiment &settings);
    void stop();
    bool isRunning() const { return m_isRunning; }
    /// If this is the end of the run that a search without a failure picked, the headline says what the search covered.
    void addCoverage(Headline &headline, const Moment &moment) const;

Q_SIGNALS:
    void runningChanged();
    /// The shortest interleaving with the worst verdict. If none fails, the workers take turns.
    void found(const retrylab::Experiment &race);
    void failed(const retrylab::Error &error);

private:
    void finish(const ScheduleReport &report);
    void fail(const Error &error);

    Experiment m_race;
    std::optional<ScheduleReport> m_report;
    bool m_isRunning = false;
    ScratchRunner m_runner;
};

} // namespace retrylab
