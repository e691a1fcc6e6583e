#pragma once

#include "labfile/fileop.h"
#include "program/folderstate.h"
#include "program/programpowercut.h"
#include "program/requestfile.h"
#include "program/sourceline.h"
#include "program/specification.h"
#include "program/tracedcommand.h"

#include <memory>

namespace retrylab {

/// One operation in a test of a user's program.
struct ProgramStep
{
    enum class Kind {
        Send,       ///< If an earlier fault excuses a missing reply, the client waits an hour and retries.
        Wait,       ///< `point` hours pass.
        Kill,       ///< In snapshot number `point`.
        WriteError, ///< File operation number `point` fails.
        FullDisk,   ///< Every write fails.
        Race,       ///< The process is paused before preemption point number `point` while `rival` is handled.
        SlowRace,   ///< Like Race, and an hour passes during the pause.
        PowerCut,   ///< The files are replaced by those in `cut`.
    };
    Kind kind = Kind::Send;
    Request request = {};
    int point = 0;
    Request rival = {};
    bool isReplyLost = false; ///< Kill: even a reply that was already printed does not reach the client.
    std::shared_ptr<const PowerCutFinding> cut = {};

    bool isRace() const { return kind == Kind::Race || kind == Kind::SlowRace; }
    bool isFault() const { return kind != Kind::Send && kind != Kind::Wait; }
};

/// Steps that run in order, starting with an empty database.
using ProgramHistory = QList<ProgramStep>;

/// Everything that a step depends on.
struct ProgramState
{
    FolderState files;
    int hours = 0; ///< The clock's offset.
};

/// One execution of the program.
struct ProgramRun
{
    Exchange exchange;
    ProgramEnd end = {};

    /// False if the checker had to stop it.
    bool endedByItself() const { return end.reason == ProgramEnd::Reason::Exited || end.reason == ProgramEnd::Reason::Signal; }
};

struct StepResult
{
    QList<ProgramRun> runs; ///< In a race, the paused process is last.
    FolderState files = {};
    requestfile::Contents contents = {};
    std::optional<FileOp> op =
        {};                       ///< The operation that was prevented, failed or delayed, if it concerned one of SQLite's files.
    std::optional<int> call = {}; ///< The index of the intercepted call at which the fault was injected.
};

struct ExecutedStep
{
    ProgramStep step;
    ProgramState before;
    StepResult result;
    std::optional<SourceLine> source = {}; ///< Where the fault was injected, or else what the program was doing.
};

/// A history as it ran, up to the first violation. It includes the waits and retries that clients added.
struct HistoryResult
{
    QList<ExecutedStep> steps;
    std::optional<Violation> violation = {};
    bool isHang = false;     ///< The violation is a run that did not end.
    bool needsClock = false; ///< Inconclusive: time had to pass, and the program's clock cannot be moved.
};

} // namespace retrylab
