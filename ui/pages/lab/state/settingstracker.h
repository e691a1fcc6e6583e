#pragma once

#include "model/experiment/experiment.h"

#include <QObject>

namespace retrylab {

class ExperimentModel;
class PlaybackModel;

/// Compares the current settings with those of the run on the page.
class SettingsTracker : public QObject
{
    Q_OBJECT
public:
    SettingsTracker(const ExperimentModel &settings, const PlaybackModel &playback);

    /// If so, the difference is pending until the next run. False if there is no run.
    bool differFromShownRun() const;
    /// Whether they differ because the user has edited them since that run appeared.
    bool hasUntriedEdit() const { return m_isEdited && differFromShownRun(); }

Q_SIGNALS:
    /// hasUntriedEdit() may have changed.
    void changed();

private:
    void setEdited(bool isEdited);
    bool wasSent(const Request &request) const;

    const ExperimentModel &m_settings;
    const PlaybackModel &m_playback;
    bool m_isEdited = false;
};

} // namespace retrylab
