#pragma once

#include "session/guaranteesource.h"

namespace retrylab {

class Moment;

/// What to try after a power cut. If it lost rows, that is the same cut at the durable level. If it did no harm, that is a cut
/// that does, from the search behind the design's guarantee.
class CutAdviser : public QObject
{
    Q_OBJECT
public:
    explicit CutAdviser(const QString &workerProgram);

    /// Forgets its advice unless this is the end of a run with a power cut. Without `mayRevealOtherCuts`, it offers no other cut.
    void setMoment(const Moment &moment, bool mayRevealOtherCuts);
    const std::optional<Experiment> &atDurableLevel() const { return m_atDurableLevel; }
    std::optional<Experiment> breakingCut() const;
    bool isSearching() const { return !m_candidates.isEmpty() || m_guarantee.isSearching(); }
    /// See FailedWork::setPageVisible().
    void setPageVisible(bool isVisible) { m_failure.setPageVisible(isVisible); }

Q_SIGNALS:
    void changed();

private:
    void placeCut();
    void tryCandidate();

    std::optional<Experiment> m_harmed, m_atDurableLevel;
    QList<Experiment> m_candidates; ///< For m_atDurableLevel.
    bool m_isHarmless = false;
    GuaranteeSource m_guarantee;
    FailedWork m_failure{[this] { placeCut(); }};
    ScratchRunner m_runner;
};

} // namespace retrylab
