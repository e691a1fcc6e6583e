#pragma once

#include "model/events/event.h"
#include "session/scratchrunner.h"

#include <QObject>

namespace retrylab {

class PlaybackModel;

/// Finds out how a presented run will go, so that the panels can reserve its room. A recording tells that, and so does the
/// lecture's step. Any other live run is executed once more, on a temporary file.
class Rehearsal : public QObject
{
    Q_OBJECT
public:
    Rehearsal(const QString &workerProgram, const PlaybackModel &playback);

    /// Call when a presentation starts or ends.
    void update();
    bool isRunning() const { return m_isRunning; }

Q_SIGNALS:
    /// `run` has no events if nothing is expected, or if it is too long. `requests` is 0 unless the run has many, and their
    /// number is known.
    void expected(const retrylab::Recording &run, qsizetype requests);

private:
    void rehearse(const Experiment &experiment);
    void expect(const Recording &run);

    const PlaybackModel &m_playback;
    ScratchRunner m_runner;
    bool m_isRunning = false, m_hasExpectation = false;
};

} // namespace retrylab
