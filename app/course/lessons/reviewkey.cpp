#include "course/lessons/reviewkey.h"

#include "course/lessons/reviews.h"
#include "guarantees/checkcases.h"
#include "model/history/timeline.h"

namespace retrylab {

namespace {

QList<Case> casesOfCheck(CheckKind kind, const Experiment &handler)
{
    return planOfCheck({kind, handler.design, GuaranteeSettings::of(handler)}).cases;
}

/// A crash happens just before the reply, where the client must retry a request that may be complete.
Experiment exampleOfFault(FaultClass fault, const Experiment &handler)
{
    const qsizetype reply = handler.design.steps.indexOf(Step::Reply);
    switch (fault) {
    case FaultClass::Kill: return casesOfCheck(CheckKind::Kills, handler).at(reply).experiment;
    case FaultClass::PowerCut: return casesOfCheck(CheckKind::PowerCuts, handler).at(reply).experiment;
    case FaultClass::Race: return withFinalRetries(raceOf(handler, 2));
    case FaultClass::ReusedId: return casesOfCheck(CheckKind::Reuse, handler).constFirst().experiment;
    case FaultClass::Expiry: break;
    }
    return casesOfCheck(CheckKind::Expiry, handler).constFirst().experiment;
}

} // namespace

FaultPlan planOfReview(const Experiment &handler, const DesignGuarantees &guarantees)
{
    FaultPlan plan{casesOfCheck(CheckKind::Kills, handler)};
    for (const FaultClass fault : kFaultClasses) {
        const std::optional<Counterexample> &failure = guarantees.under(fault).failure;
        plan.cases << Case{faultClassId(fault), failure ? failure->experiment : exampleOfFault(fault, handler)};
    }
    return plan;
}

QStringList ReviewKey::harmfulKillPoints() const
{
    Experiment handler;
    handler.design = guarantees.design;
    QStringList ids;
    for (const Case &kill : killPointCases(handler)) {
        if (runs.contains(kill.id) && failureOfRun(CheckKind::Kills, endOf(runs[kill.id])))
            ids << kill.id;
    }
    return ids;
}

AnswerRecord ReviewKey::mark(FaultClass fault, const QString &answer) const
{
    QStringList correct{guarantees.under(fault).failure ? kReviewFails : kReviewSurvives};
    if (fault == FaultClass::Kill && guarantees.under(fault).failure)
        correct = harmfulKillPoints();
    return {answer, correct.join(u','), correct.contains(answer), 0, QDateTime::currentDateTimeUtc()};
}

Recording ReviewKey::runFor(FaultClass fault, const QString &answer) const
{
    const bool isOwnKillTelling = !guarantees.under(fault).failure || mark(fault, answer).right;
    return runs.value(isOwnKillTelling && runs.contains(answer) ? answer : faultClassId(fault));
}

} // namespace retrylab
