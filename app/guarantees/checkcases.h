#pragma once

#include "guarantees/guaranteecheck.h"
#include "simulation/search/faultplan.h"

// What each check runs, and what counts as its failure.
namespace retrylab {

FaultPlan planOfCheck(const GuaranteeCheck &check);

/// How a finished run of this kind of check has failed, if it has.
std::optional<Judgement> failureOfRun(CheckKind kind, const Moment &end);

} // namespace retrylab
