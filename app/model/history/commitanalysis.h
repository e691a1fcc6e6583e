#pragma once

#include "model/design/verdict.h"
#include "model/experiment/experiment.h"
#include "storage/durability/leveltable.h"
#include "storage/durability/pagetiles.h"
#include "storage/durability/recordedcommit.h"

namespace retrylab {

/// A power cut during a commit, as a slide or a lesson stores it.
struct CommitCut
{
    Journal journal = Journal::Delete;
    Synchronous synchronous = Synchronous::Full;
    CommitAction after = CommitAction::Reply;
    int operations = 0; ///< Of that step, if the cut is inside it.

    FileSettings settings() const { return {journal, synchronous}; }
    bool operator==(const CommitCut &) const = default;
};

/// The disk states from which SQLite recovers the same rows, and what the client's retry makes of them.
struct CommitOutcome
{
    std::optional<Counts> rows = {}; ///< After the restart. Nothing if the database is corrupt.
    Verdict verdict = Verdict::Corrupt;
    std::optional<Counts> rowsAfterRetry = {}; ///< Nothing if there is no retry.
    std::optional<Reply> reply = {};           ///< To the retry.
    DiskTiles example = {};                    ///< The simplest of these states.
    bool operator==(const CommitOutcome &) const = default;
};

/// A moment between two file operations, and what a power cut there can leave.
struct AnalysedCut
{
    int step = -1;      ///< The last one that has begun, as an index into CommitAnalysis::steps.
    int operations = 0; ///< Of that step, if it has not finished.
    bool isAcknowledged = false;
    CacheTiles cache = {};
    DiskTiles disk = {};
    QList<CommitOutcome> outcomes = {}; ///< Worst first, and never empty.
    bool isSampled = false;
    /// The nearest place at which the Lab can cut the power: a step of the design, and a file operation or -1.
    int labStep = 0, labOperation = -1;

    Verdict worst() const { return outcomes.constFirst().verdict; }
    bool operator==(const AnalysedCut &) const = default;
};

/// Every power cut during one commit of the design "one-commit", at one journal mode and synchronous level.
struct CommitAnalysis
{
    FileSettings settings;
    QList<CommitStep> steps = {};
    QList<PageTile> tiles = {};
    QList<AnalysedCut> cuts = {}; ///< In order. The first is before the commit.

    /// The cut after the reply, if the commit has no such step.
    int indexOf(const CommitCut &cut) const;
    CommitCut storedCut(int cut) const;
    /// The cut after the reply if no other is worse, and otherwise the first of the worst. It is never inside a step.
    int worstCut() const;
    PowerCutRisk risk() const;
    /// On files and the directory, without those of the checkpoint.
    int syncCount() const;
    Experiment labExperiment(int cut) const;
    bool operator==(const CommitAnalysis &) const = default;
};

/// What the rows of one request amount to if nobody retries. Without rows, the database is corrupt.
Verdict verdictOfRows(const std::optional<Counts> &rows, bool isAcknowledged);
/// The design and the settings of the analysis, with a power cut that has no place yet.
Experiment commitExperiment(const FileSettings &settings);

} // namespace retrylab
