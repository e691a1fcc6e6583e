#pragma once

#include "export/runfile/runfile.h"

#include <QObject>

namespace retrylab {

class LabLayout;
class LabSession;
class PlaybackModel;
class SideBySide;

/// Shows two runs side by side, and remembers the last two live runs for that. The view is created on first use.
class ComparisonController : public QObject
{
    Q_OBJECT
public:
    ComparisonController(const LabSession &session, PlaybackModel &playback, LabLayout &layout);

    /// The view while it is shown, otherwise nullptr.
    SideBySide *view() const;
    /// Both runs must be traffic, or neither.
    void compare(const SavedRun &first, const SavedRun &second);
    /// The last finished live run other than the one on the page, or null.
    const Recording *previousRun() const;
    void compareWithPrevious();
    /// Shows the comparison that a step of the lecture holds.
    void showStep(const SavedRun &step);
    bool showsStep() const;
    /// The two runs in the view, as one step.
    const SavedRun &shownPair() const { return m_pair; }
    /// Whether the second of them has ended.
    bool hasEnded() const { return m_hasEnded; }
    void end();

Q_SIGNALS:
    void visibilityChanged();
    /// Two traffic runs are shown as one run with a baseline.
    void trafficPairWanted(const retrylab::Recording &pair);

private:
    void showPair(const SavedRun &first, const SavedRun &second, bool isStep);

    const LabSession &m_session;
    PlaybackModel &m_playback;
    LabLayout &m_layout;
    SideBySide *m_view = nullptr;
    SavedRun m_pair;
    bool m_hasEnded = false;
    std::optional<Recording> m_latest;   ///< The live run, once it has ended.
    std::optional<Recording> m_previous; ///< The one that ended before it.
};

} // namespace retrylab
