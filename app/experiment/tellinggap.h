#pragma once

#include "experiment/experiment.h"

namespace retrylab {

/// Where a worker most tellingly dies: inside the first transaction just before COMMIT, or behind the first change
/// that commits alone.
inline int tellingGap(const Design &design)
{
    const QList<CommitGroup> groups = design.commitGroups();
    if (groups.isEmpty())
        return 0;
    const CommitGroup &first = groups.constFirst();
    return first.first == first.last ? first.last + 1 : first.last;
}

/// The kill point to keep when another design is chosen: the same step where it is there too, else the telling one.
/// A telling gap leads to a telling gap, since nobody may have meant its step.
inline int gapInOther(const Design &before, int gap, const Design &after)
{
    const QString id = killPointId(before, gap);
    const bool isByNumber = id.front().isDigit(); // Of a step that stands twice: a number says nothing elsewhere.
    if (gap == tellingGap(before) || isByNumber)
        return tellingGap(after);
    return killPointFromId(after, id).value_or(tellingGap(after));
}

/// Handled by another design, and killed at the place that answers to the one before.
inline void changeDesign(Experiment &experiment, const Design &design)
{
    if (experiment.killGap) // The old one may lie beyond the new design.
        experiment.killGap = gapInOther(experiment.design, *experiment.killGap, design);
    experiment.killOp.reset();
    if (experiment.relayKillGap && design.relay.isEmpty()) { // Kill the worker instead, so that the run still has a fault.
        experiment.relayKillGap.reset();
        experiment.killGap = experiment.killGap.value_or(tellingGap(design));
    }
    experiment.design = design;
}

/// Where one of these is chosen and has changed since, it is that of now.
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
