#pragma once

#include "model/experiment/experiment.h"

namespace retrylab {

/// The most instructive kill point: just before the first COMMIT, or just after the first write in autocommit mode.
inline int tellingGap(const Design &design)
{
    const QList<CommitGroup> groups = design.commitGroups();
    if (groups.isEmpty())
        return 0;
    const CommitGroup &first = groups.constFirst();
    return first.first == first.last ? first.last + 1 : first.last;
}

/// The kill point to use after switching designs: the same step if the new design has it, otherwise the default from
/// tellingGap(). The default maps to the default, because the user may not have chosen its step.
inline int gapInOther(const Design &before, int gap, const Design &after)
{
    const QString id = killPointId(before, gap);
    const bool isByNumber = id.front().isDigit(); // The step occurs twice, and its index means nothing in another design.
    if (gap == tellingGap(before) || isByNumber)
        return tellingGap(after);
    return killPointFromId(after, id).value_or(tellingGap(after));
}

/// Switches the design and moves the kill point to the corresponding position.
inline void changeDesign(Experiment &experiment, const Design &design)
{
    FaultPlace::Index step = experiment.fault.place.step();
    FaultPlace::Index relayStep = experiment.fault.place.relayStep();
    if (step) // The old index may be out of range.
        step = gapInOther(experiment.design, *step, design);
    if (relayStep && design.relay.isEmpty()) { // Kill the worker instead, so that the run still has a fault.
        relayStep.reset();
        step = step.value_or(tellingGap(design));
    }
    if (!experiment.fault.place.isAnywhere())
        experiment.fault.place = FaultPlace::beforeStep(step).withRelayStep(relayStep);
    experiment.design = design;
}

/// Replaces the experiment's designs with the current versions in own, matched by ID.
inline void updateDesigns(Experiment &experiment, const QList<Design> &own)
{
    for (const Design &design : own) {
        if (design.id == experiment.design.id && design != experiment.design)
            changeDesign(experiment, design);
        if (experiment.retryDesign && design.id == experiment.retryDesign->id)
            experiment.retryDesign = design;
    }
}

} // namespace retrylab
