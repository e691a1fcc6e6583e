#pragma once

namespace retrylab {

/// What the lab page is about. The headline, the tables, the step diagram, the status bar and the toolbar all refer to it.
enum class PageSubject {
    LiveRun,   ///< The session's run. It is the only subject that Retry and the other follow-ups can extend.
    Recording, ///< A saved run, the run behind a kill point's marker, or two runs side by side.
    Sweep,     ///< The results at every kill point. One of their recordings is shown as an example.
    Grid,      ///< The results at every kill point and synchronous level. No run is shown.
};

} // namespace retrylab
