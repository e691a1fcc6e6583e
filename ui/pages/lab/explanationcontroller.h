#pragma once

#include <QObject>

namespace retrylab {

class PanelToggles;
class PlaybackModel;
class SettingsTracker;
class TimelineView;

/// Puts the explanation of the traced request under its trace, once that has a result. In a presentation, it waits for the
/// presenter's key.
class ExplanationController : public QObject
{
    Q_OBJECT
public:
    /// All arguments must outlive it.
    ExplanationController(PlaybackModel &playback, const SettingsTracker &tracker, const PanelToggles &toggles,
                          TimelineView &view);

    /// Call when the run, the settings or the open question may have changed.
    void update();

private:
    void openTraceOnRequest(bool isWanted);

    PlaybackModel &m_playback;
    const SettingsTracker &m_tracker;
    const PanelToggles &m_toggles;
    TimelineView &m_view;
    bool m_hasOpenedTrace = false; ///< For the presenter, in place of the cells of traffic.
};

} // namespace retrylab
