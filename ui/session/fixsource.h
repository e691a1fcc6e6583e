#pragma once

#include "advice/fixes.h"
#include "session/failedwork.h"
#include "session/scratchrunner.h"

namespace retrylab {

/// Runs a FixSearch in the background. It has no process or file while it is idle.
class FixSource : public QObject
{
    Q_OBJECT
public:
    explicit FixSource(const QString &workerProgram);

    /// Starts a search, unless these are the fixes of the last call. It emits no signal.
    void setCandidates(const QList<Fix> &fixes);
    const std::optional<Fix> &fix() const { return m_fix; }
    bool isSearching() const { return m_isSearching; }
    /// See FailedWork::setPageVisible().
    void setPageVisible(bool isVisible) { m_failure.setPageVisible(isVisible); }

Q_SIGNALS:
    void finished();

private:
    void restart();
    void finish(const Result<std::optional<Fix>> &result);

    QList<Fix> m_candidates;
    std::optional<Fix> m_fix;
    bool m_isSearching = false;
    FailedWork m_failure{[this] { restart(); }};
    ScratchRunner m_runner;
};

} // namespace retrylab
