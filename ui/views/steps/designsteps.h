#pragma once

#include "model/design/verdict.h"
#include "views/steps/steplist.h"

// Step lists of a design. Its relay's steps are a second section, and kill points are numbered as in killPointCases().
namespace retrylab {

struct Design;
struct Experiment;
struct Fault;
struct KillPointResults;

/// The steps, with a box around each commit.
StepList stepListOf(const Design &design);
/// With a cut point at every kill point, and the fault's place marked.
StepList stepListWithKillPoints(const Design &design, const Fault &fault);
/// Without cut points. The reply is marked as lost.
StepList stepListWithLostReply(const Design &design);
/// For a picture: only the fault's place has a cut point, and its note names the fault. A lost reply is marked on its step.
StepList stepListWithFault(const Experiment &experiment);
/// For a picture: every kill point has its outcome as a note.
StepList stepListWithOutcomes(const KillPointResults &results);

/// The word for an outcome, in its colour.
StepList::Note outcomeNote(const Judgement &outcome);

} // namespace retrylab
