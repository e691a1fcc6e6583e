#pragma once

#include "model/history/commitanalysis.h"
#include "session/failedwork.h"
#include "session/scratchrunner.h"

namespace retrylab {

/// Analyses commits in the background, one setting at a time, unless the user's cache folder has them. It has no process or file
/// while it is idle. All sources share their results, so they must live in the GUI thread.
class CommitSource : public QObject
{
    Q_OBJECT
public:
    explicit CommitSource(const QString &workerProgram);

    /// The most urgent comes first.
    void setWanted(const QList<FileSettings> &settings);
    /// Null until it is ready.
    std::shared_ptr<const CommitAnalysis> find(const FileSettings &settings) const;
    bool isBusy() const { return m_running.has_value(); }
    const std::optional<Error> &error() const { return m_failure.error(); }
    /// See FailedWork::setPageVisible().
    void setPageVisible(bool isVisible) { m_failure.setPageVisible(isVisible); }

Q_SIGNALS:
    /// An analysis or an error has arrived.
    void changed();

private:
    void advance();
    void finish(const Result<CommitAnalysis> &result);

    QString m_workerProgram;
    QList<FileSettings> m_wanted;
    std::optional<FileSettings> m_running;
    FailedWork m_failure{[this] { advance(); }};
    ScratchRunner m_runner;
};

} // namespace retrylab
