#pragma once

#include "guarantees/guaranteecheck.h"
#include "simulation/engine/runexecutor.h"

// What each check runs, and what counts as its failure.
namespace retrylab {

/// The experiment whose interleavings the check searches. Nothing if it runs a list of cases instead.
std::optional<Experiment> interleavedExperiment(const GuaranteeCheck &check);
/// For a power cut, these are only the cuts between steps.
QList<Experiment> checkCases(const GuaranteeCheck &check);

/// A run without faults, from whose decisions and file operations cutsInsideCommits() is derived.
Experiment commitProbe(const GuaranteeCheck &check);
QList<Experiment> cutsInsideCommits(const RunResult &probe);

/// How a finished run of this kind of check has failed, if it has.
std::optional<Judgement> failureOfRun(CheckKind kind, const Moment &end);

} // namespace retrylab
