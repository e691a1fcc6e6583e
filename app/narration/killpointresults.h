#pragma once

#include "narration/headline.h"

#include <QHash>

namespace retrylab {

/// A design whose worker died in every gap between its steps, and what became of the request each time.
struct KillPointResults
{
    QList<Case> cases;                 ///< As killPointCases() has them: those of the relay last.
    QHash<int, Outcome> outcomes = {}; ///< By number of the case; what has not been run is not there.

    const Design &design() const { return cases.constFirst().experiment.design; }
    bool isWhole() const { return !cases.isEmpty() && outcomes.size() == cases.size(); }
    QHash<int, Verdict> ofSteps() const { return from(0, design().killPointCount()); }
    QHash<int, Verdict> ofRelay() const { return from(design().killPointCount(), design().relayKillPointCount()); }
    QList<int> fatal() const; ///< Numbers of the cases that ended badly.

private:
    QHash<int, Verdict> from(int first, int count) const; ///< By gap.
};

/// Which gaps are fatal, of one design or of two that stand one above the other.
Headline headlineOf(const QList<KillPointResults> &designs);

} // namespace retrylab
