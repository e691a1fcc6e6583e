#pragma once

#include "model/history/timeline.h"
#include "support/labtest.h"

#include <QRandomGenerator>

// Seeded generators for property tests.
namespace retrylab {

template<typename T>
T pickOne(QRandomGenerator &random, const QList<T> &from)
{
    return from[random.bounded(int(from.size()))];
}

/// Up to eight edits of a built-in design: few edits give nearly correct designs, many give arbitrary ones.
Design generateDesign(QRandomGenerator &random);
/// With any kind of target.
Fault generateLostReply(QRandomGenerator &random);
/// Draws every field of experimentFields(), a design, a kill point, a cut outcome and a script. Sizes are small, and times are
/// near the limits of leases and retention.
Experiment generateAnyExperiment(QRandomGenerator &random);
/// Interleaves the workers at random, and injects up to three kills, timeouts or message faults.
Scheduler::Director randomFaults(QRandomGenerator &random);
/// Does something that a user can do with a finished run.
void doRandomAction(Run &run, QRandomGenerator &random);
/// Runs a generated experiment. Odd seeds add random faults and actions.
Timeline playRandomRun(int seed);
/// `usual`, or more if RETRYLAB_SEEDS asks for it.
int seedCount(int usual);
/// The design and the settings that differ from the defaults, in one line.
QString settingsSummary(const Experiment &experiment);

} // namespace retrylab
