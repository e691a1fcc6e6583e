#include "killpage/settingstracker.h"

#include "killpage/experimentmodel.h"
#include "killpage/playbackmodel.h"

namespace retrylab {

SettingsTracker::SettingsTracker(const ExperimentModel &settings, const PlaybackModel &playback)
    : m_settings(settings), m_playback(playback)
{
    connect(&settings, &ExperimentModel::edited, this, [this] { m_isEdited = true; });
    connect(&settings, &ExperimentModel::originChanged, this, [this] { m_isEdited = false; });
    connect(&playback, &PlaybackModel::timelineReplaced, this, [this] {
        m_whenShown = m_settings.current();
        m_isEdited = false;
    });
}

bool SettingsTracker::differFromShownRun() const
{
    using Source = PlaybackModel::Source;
    const Source source = m_playback.source();
    const auto relevant = [source](Experiment e) {
        e.emptyFirst = false;
        e.madeFor.clear();
        e.cutOutcome = 0;
        e.countedClock = false;
        if (source == Source::Live) {
            e.request = {};                  // The user may be typing the request for a retry in the same run.
            e.messages = false;              // Manual delivery may have been switched on during the run.
        } else if (source == Source::Case) { // Its heading names its own kill point.
            e.fault.place = {};
            e.schedule.clear();
        }
        return e;
    };
    // A case is derived from the settings, and may use the design that is being compared.
    const Experiment &used = source == Source::Case ? m_whenShown : m_playback.timeline().experiment();
    return relevant(m_settings.current()) != relevant(used);
}

} // namespace retrylab
