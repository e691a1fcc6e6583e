#pragma once

#include "narration/headline.h"

#include <QHash>

namespace retrylab {

/// The outcome of killing one design at each of its kill points.
struct KillPointResults
{
    QList<Case> cases;                 ///< In the order of killPointCases(), with the relay's last.
    QHash<int, Outcome> outcomes = {}; ///< By case index. Cases that have not run yet are missing.
    Outcome withoutKill = {};          ///< Of caseWithoutKill(). Empty if it was not run.

    const Design &design() const { return cases.constFirst().experiment.design; }
    bool isWhole() const { return !cases.isEmpty() && outcomes.size() == cases.size(); }
    /// The markers, by kill point.
    QHash<int, Judgement> ofSteps() const { return from(0, design().killPointCount()); }
    QHash<int, Judgement> ofRelay() const { return from(design().killPointCount(), design().relayKillPointCount()); }
    QList<int> fatal() const; ///< Indices of the cases with a bad verdict.
    /// Whether some case did a harm that the run without a kill did too.
    bool harmsWithoutKill() const;

private:
    QHash<int, Judgement> from(int first, int count) const; ///< By kill point.
};

/// What a rare outcome at a kill point means. Empty for "once", "duplicate" and "lost".
QString outcomeExplanation(const Judgement &outcome);
/// The same run without its kill point. It decides whether a harm needs the kill.
Case caseWithoutKill(const Case &killed);
/// What the runs at each kill point leave out of these settings; empty if they test them in full.
QString reductionCaveat(const Experiment &settings);
/// A warning that failures at kill points may come from a race between the clients; empty if they cannot.
QString raceCaveat(const Experiment &experiment);
/// Summarizes the unsafe kill points of one design, or of two that are compared.
Headline headlineOf(const QList<KillPointResults> &designs);

} // namespace retrylab
