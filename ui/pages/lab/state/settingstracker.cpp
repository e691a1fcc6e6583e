#include "pages/lab/state/settingstracker.h"

#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/playbackmodel.h"

namespace retrylab {

SettingsTracker::SettingsTracker(const ExperimentModel &settings, const PlaybackModel &playback)
    : m_settings(settings), m_playback(playback)
{
    connect(&settings, &ExperimentModel::edited, this, [this] { m_isEdited = true; });
    connect(&settings, &ExperimentModel::originChanged, this, [this] { m_isEdited = false; });
    connect(&playback, &PlaybackModel::timelineReplaced, this, [this] { m_isEdited = false; });
}

bool SettingsTracker::differFromShownRun() const
{
    using Source = PlaybackModel::Source;
    const Source source = m_playback.source();
    const auto relevant = [source](Experiment e) {
        e.emptyFirst = false;
        e.madeFor.clear();
        e.cutOutcome = 0;
        if (source == Source::Live) {
            e.request = {};     // The user may be typing the request for a retry in the same run.
            e.messages = false; // Manual delivery may have been switched on during the run.
        }
        return e;
    };
    const Experiment &run = m_playback.timeline().experiment();
    return m_playback.isOfRun() && relevant(m_settings.current()) != relevant(run);
}

} // namespace retrylab
