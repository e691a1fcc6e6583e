#include "pages/lab/state/settingstracker.h"

#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/playbackmodel.h"

#include <algorithm>
#include <utility>

namespace retrylab {

SettingsTracker::SettingsTracker(const ExperimentModel &settings, const PlaybackModel &playback)
    : m_settings(settings), m_playback(playback)
{
    connect(&settings, &ExperimentModel::edited, this, [this] { setEdited(true); });
    connect(&settings, &ExperimentModel::originChanged, this, [this] { setEdited(false); });
    connect(&playback, &PlaybackModel::timelineReplaced, this, [this] { setEdited(false); });
}

void SettingsTracker::setEdited(bool isEdited)
{
    if (std::exchange(m_isEdited, isEdited) != isEdited)
        Q_EMIT changed();
}

bool SettingsTracker::differFromShownRun() const
{
    if (!m_playback.isOfRun())
        return false;
    const Experiment &run = m_playback.timeline().experiment();
    Experiment next = m_settings.current();
    next.emptyFirst = run.emptyFirst;
    next.madeFor = run.madeFor;
    next.cutOutcome = run.cutOutcome;
    if (!m_playback.isLive())
        return next != run;
    // The user may be typing the request for a retry in the same run, or may have switched on manual delivery during it. In a
    // lecture, such a change is a what-if until it has been used.
    const bool isInLecture = m_playback.driver() != nullptr;
    if (next.request != run.request && (!isInLecture || wasSent(next.request)))
        next.request = run.request;
    if (!isInLecture || run.messages)
        next.messages = run.messages;
    return next != run;
}

bool SettingsTracker::wasSent(const Request &request) const
{
    return std::ranges::any_of(m_playback.timeline().events(), [&request](const Event &event) {
        return event.kind == EventKind::RequestSent && *event.request == request;
    });
}

} // namespace retrylab
