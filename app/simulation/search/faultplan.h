#pragma once

#include "simulation/search/schedules.h"

// Which runs test a design under which faults. A FaultRunner executes them.
namespace retrylab {

/// A search of a long design's interleavings stops after this many runs, and is incomplete.
constexpr int kMaxInterleavingRuns = 6000;

enum class CommitScope {
    FirstAttempts, ///< The places in the workers' first attempts, each once. The probe's own fault target applies.
    EveryCommit,   ///< Each commit of a single client's requests and of the relay.
};

/// Either cases and probes, or the interleavings of one experiment.
struct FaultPlan
{
    QList<Case> cases = {};
    /// Runs without a fault. Each is followed by its crashesInsideCommits().
    QList<Experiment> probes = {};
    CommitScope scope = CommitScope::EveryCommit;
    std::optional<Experiment> interleaved = {};
    ScheduleOptions options = {};
};

/// Running out of attempts is not a failure of the design, so this lets such a client retry again when the faults are over.
Experiment withFinalRetries(Experiment experiment);
/// The recording without those retries, unless a client has used them. It then replays as an ordinary run.
Recording withoutUnusedRetries(Recording run);

/// The experiment's kind of crash at each kill point. Its script is kept.
FaultPlan killPointPlan(const Experiment &base);
/// A power cut at each kill point and inside each commit.
FaultPlan powerCutPlan(Experiment base);
/// The experiment's kind of crash inside the commits of its first attempts. A WAL is tested with and without checkpoints.
FaultPlan firstCommitsPlan(const Experiment &base);
/// The experiment itself, then each kill point, then one race of two workers.
FaultPlan quickPlan(const Experiment &base);

/// `run` is the result of the probe. For CommitScope::EveryCommit, it must have kept its decisions.
QList<Case> crashesInsideCommits(const Experiment &probe, const RunResult &run, CommitScope scope);
/// A power cut continues with its worst outcome, and ranks the others before their final retries. This has a case for each of
/// those that is not clearly harmless by then.
QList<Case> doubtfulOutcomes(const Case &cut, const Moment &end);

} // namespace retrylab
