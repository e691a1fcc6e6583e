#pragma once

#include "model/design/verdict.h"

// The one rule for showing a result in green: the chosen fault happened, nothing is pending, every client has its result, and no
// harm was done.
namespace retrylab {

class Moment;
struct RequestAssessment;

/// The result of a run as people are shown it. It is green only if the rule holds; otherwise its qualifier says what is missing.
Judgement judgementOf(const Moment &moment);
/// The same for one request that has finished. Whether other requests were answered does not matter.
Judgement judgementOf(const Moment &end, const RequestAssessment &request);
/// Applies the rule to the judgement of the run.
Judgement withSafetyRule(Judgement judgement, const Moment &moment, bool hasEnded);
/// A problem with the machine has stopped the run, so it will never have a verdict.
bool isStoppedByMachine(const Moment &moment);
/// The experiment has a kill point, and no attempt that was doing the work has died there. With kills anywhere, every kill
/// point counts, even if a power cut has ended the run.
bool hasMissedKillPoint(const Moment &moment);

enum class MissedFault { None, KillPoint, RandomKill, ScheduledFault, PowerCut, LostReply, FailedCall };
/// The first fault that was set and has not happened.
MissedFault missedFaultOf(const Moment &moment);

} // namespace retrylab
