#pragma once

namespace retrylab {

/// What the lab page is about. The headline, the status bar and the run controls refer to it.
enum class PageSubject {
    LiveRun,   ///< The session's run. It is the only subject that Retry and the other follow-ups can extend.
    Recording, ///< A saved run, or two runs side by side.
    Grid,      ///< The results at every kill point and synchronous level. The tables keep the last run.
};

} // namespace retrylab
