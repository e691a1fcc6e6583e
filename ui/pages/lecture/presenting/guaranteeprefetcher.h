#pragma once

#include "export/runfile/runfile.h"
#include "session/commitsource.h"
#include "session/guaranteesource.h"

namespace retrylab {

/// Searches in the background for the guarantees and commits that a lecture can show, so that they are ready for their step.
class GuaranteePrefetcher
{
public:
    explicit GuaranteePrefetcher(const QString &workerProgram);

    /// The table's slide comes first, and then the design of each run. No steps end the search.
    void setSteps(const QList<SavedRun> &steps);

private:
    void continueWithNext();

    GuaranteeSource m_source;
    CommitSource m_commits;
    QList<GuaranteeTable> m_tables; ///< Those that are still waiting.
};

} // namespace retrylab
