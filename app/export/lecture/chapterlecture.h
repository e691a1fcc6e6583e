#pragma once

#include "export/runfile/runfile.h"
#include "simulation/engine/runexecutor.h"

namespace retrylab {

/// Builds the supplied lecture by running each scenario of the chapter. `done` is called once, unless the returned executor is
/// destroyed first. The recordings are masked, so they are the same every time.
std::unique_ptr<RunExecutor> recordChapterLecture(const QString &folder, WorkerPool &pool,
                                                  const std::function<void(const Result<QList<SavedRun>> &)> &done);

/// Fills in SavedRun::guarantees for each slide that shows them. The search takes seconds, in a local event loop.
Result<QList<SavedRun>> withComputedSlides(QList<SavedRun> runs);
/// Fills in only the pictures of commits.
Result<QList<SavedRun>> withCommitPictures(QList<SavedRun> runs);

} // namespace retrylab
