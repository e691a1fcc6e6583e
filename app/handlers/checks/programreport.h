#pragma once

#include "course/progress/programwarning.h"
#include "handlers/checks/assignment.h"
#include "handlers/tracing/skippedstatement.h"

namespace retrylab {

/// A counterexample: the shortest history found for one kind of violation.
struct ProgramFailure
{
    ProgramCheck check = ProgramCheck::NewRequest;
    Violation violation;
    QList<ExecutedStep> steps; ///< Never empty. The last one violates the specification.
    int occurrences = 0;       ///< Kill points, failing operations or interleavings that fail this way.
    const Assignment *assignment = &handlerAssignment();
    QStringList code = {};     ///< The lines of the file that the last step was running, if it is known.
    bool needsNoFault = false; ///< Its check injects faults, but shrinking has removed them all.

    /// The last step with a fault, or else the last step.
    const ExecutedStep &cause() const;
    /// Whether a request without any fault was acknowledged, but left no job at all.
    bool isUncommitted() const;
    /// The mistake in Python or SQL that kept the last run from replying. Null if there is none.
    const TraceEntry *codingError() const;
    /// The check for the faults and requests that remain after shrinking, if it is in an earlier stage. Otherwise `check`.
    ProgramCheck fittingCheck() const;
    /// In a race, that of the second process.
    const ProgramRun &lastRun() const { return steps.constLast().result.runs.constFirst(); }
};

struct CheckResult
{
    enum class Status { Passed, Failed, NotRun };
    /// Why a check was not run.
    enum class Reason {
        Unfinished,
        Prerequisite,
        NotRequested,
        NoClock,
        NeedsClockToDecide,
        NoDiskModel,
        NoFaultPoints,
        NotTraced,
        NeedsSoleConnection
    };

    ProgramCheck check = ProgramCheck::NewRequest;
    Status status = Status::NotRun;
    Reason reason = Reason::Unfinished;
    ProgramCheck prerequisite = ProgramCheck::NewRequest; ///< The one that did not pass.
    QString detail =
        {}; ///< NotTraced and NoClock: why the program is not traced. NoDiskModel: the files, if they are the reason.
    QList<ProgramFailure> failures = {};
    int histories = 0;
    qint64 elapsedMs = 0;
    bool mayUndo = false;                        ///< For the power cut; see ProgramPower.
    QList<QList<ExecutedStep>> survived = {};    ///< The histories that passed, if ProgramAttackOptions::keepsHistories.
    bool isStrict = false;                       ///< For the power cut; see ProgramAttackOptions::requiresStrictDurability.
    QList<ProgramCheck> limitedBy = {};          ///< Its histories leave out what these checks test, because they did not pass.
    std::optional<CommitSettings> settings = {}; ///< For the power cut: those of the last commit that was tested.
    QList<ProgramWarning> warnings = {};         ///< Only if it passed, and only those that no check before it has found.
    bool isUndoUndecided = false;                ///< For the power cut; see ProgramPower.

    /// It was requested and could apply, but a limit of the tracer prevents a verdict.
    bool isUndecided() const
    {
        return reason == Reason::NeedsClockToDecide || reason == Reason::NotTraced ||
               (isStrict && (reason == Reason::NoDiskModel || reason == Reason::NeedsSoleConnection));
    }
};

/// Why testing could not start or continue.
struct ProgramError
{
    enum class Kind { Ended, NoAnswer, NeverWrote, OtherFiles, NotFollowed };
    Kind kind = Kind::Ended;
    ProgramEnd end;
    bool usesFile = true;      ///< False if the program never opened the database.
    bool returnsReply = false; ///< The output is what submit() returns.
    QString reason = {};       ///< NotFollowed: a sentence.
};

/// The coverage of the power-cut check.
struct ProgramPower
{
    bool isSupported = false; ///< False if the disk model cannot represent the program's file use; nothing was tested.
    int cutPoints = 0;
    quint64 states = 0;
    /// A history failed in which a deleted journal reappears. Under the lenient rule, that is not a failure of the check.
    bool mayUndo = false;
    bool isUndoUndecided = false; ///< Under the lenient rule, those histories neither passed nor failed.
};

struct ProgramReport
{
    ProgramReport() : ProgramReport(handlerAssignment()) {}
    explicit ProgramReport(const Assignment &tested);

    const Assignment *assignment;
    QList<CheckResult> checks; ///< All of the assignment's, in its order.
    TracerKind tracer = TracerKind::None;
    QString fallbackReason;          ///< Why a Python program was not followed by the runner. Empty if it was.
    bool cutsPower = false;          ///< The check was requested.
    bool callsFunction = false;      ///< The script ignores its arguments, so its submit() was called directly.
    QList<SkippedStatement> skipped; ///< What that call left out.
    int killPoints = 0;              ///< Snapshots that a kill of the first request can leave.
    int states = 0;                  ///< Their equivalence classes after recovery.
    int interleavings = 0;           ///< Races of two copies of the first request.
    int runs = 0;                    ///< Executions of the program.
    bool complete = false;           ///< Testing did not stop early, and no check was left undecided.
    /// The reply and the rows after a retry with the records deleted. Not a failure: no program can detect that duplicate.
    std::optional<Reply> withoutRecords;
    Counts afterRecords;
    std::optional<ProgramPower> power; ///< Set if the check was requested and reached.
    QStringList logs;                  ///< Files that the program only appends to. They were not restored.
    std::optional<AccessRefusal> refusal;
    std::optional<ProgramError> trouble;
    std::optional<Error> error; ///< An error in the checker, not in the program.

    /// A check of another assignment counts as not run.
    const CheckResult &resultOf(ProgramCheck check) const;
    void setResult(const CheckResult &result);
    QList<ProgramFailure> failures() const;
    QList<ProgramWarning> warnings() const;
    int count(CheckResult::Status status) const;
};

} // namespace retrylab
