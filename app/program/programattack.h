#pragma once

#include "labfile/fileop.h"
#include "labfile/rows.h"
#include "labfile/settings.h"
#include "program/crashstateclass.h"
#include "program/programcommand.h"
#include "program/programfault.h"
#include "program/programpowercut.h"
#include "program/sourceline.h"
#include "program/tracedcommand.h"

#include <functional>
#include <optional>

namespace retrylab {

/// The tests that are run on a user's program.
enum class ProgramAttempt {
    First,        ///< A new request, without faults.
    Kill,         ///< A kill before a file change or at the exit, followed by a retry.
    OtherPayload, ///< The same request ID with a different payload.
    OtherScope,   ///< The same request ID in a different scope.
    FullDisk,     ///< Every write fails.
    Race,         ///< Two clients send the same request concurrently.
    PowerCut,     ///< A power cut, simulated with the disk model.
};

struct ProgramFailure
{
    ProgramAttempt kind = ProgramAttempt::Kill;
    ProgramFault fault = ProgramFault::Half;
    int occurrences = 0; ///< Kill, Race: kill points or interleavings that fail this way. The first is described.
    ProgramPhase phase = ProgramPhase::Ended; ///< Kill only.
    /// The operation that the kill prevented. None if the program had exited or was changing another file.
    std::optional<FileOp> nextOp = {};
    std::optional<SourceLine> source = {};
    std::optional<Reply> earlierReply = {}; ///< Received before the fault, so the client does not retry. Race: the other's reply.
    Counts left = {};                       ///< Rows after the fault, before the last request.
    std::optional<Reply> reply = {};        ///< The reply to the last request.
    bool isRetried = false;                 ///< Race: the first client got no reply and retried.
    Counts end = {};
    std::optional<PowerLoss> power = {}; ///< PowerCut: what reached the disk.
};

/// Why testing could not start or continue.
struct ProgramError
{
    enum class Kind { Ended, NoAnswer, NeverWrote, OtherFiles };
    Kind kind = Kind::Ended;
    ProgramEnd end;
    bool isRetry = false;
};

/// The coverage of the power-cut test.
struct ProgramPower
{
    bool isSupported = false; ///< False if the disk model cannot represent the program's file use; nothing was tested.
    int cutPoints = 0;
    quint64 states = 0;
    /// The program is correct, but its last acknowledged commit can be rolled back: SQLite needs synchronous=EXTRA to prevent it.
    bool mayUndo = false;
};

struct ProgramReport
{
    QList<ProgramFailure> weaknesses; ///< In the order found.
    int killPoints = 0;               ///< Snapshots that a kill can leave.
    int states = 0;                   ///< Their equivalence classes after recovery.
    int interleavings = 0;            ///< Races of two concurrent requests.
    int runs = 0;                     ///< Executions of the program.
    bool complete = false;
    /// The reply and the rows after a retry with the records deleted. Not a failure: no program can detect that duplicate.
    std::optional<Reply> withoutRecords;
    Counts afterRecords;
    std::optional<ProgramPower> power; ///< Set if the test was requested and reached.
    QStringList logs;                  ///< Files that the program only appends to. They were not restored.
    std::optional<ProgramError> trouble;
    std::optional<Error> error; ///< An error in the checker, not in the program.
};

struct ProgramAttackOptions
{
    ProgramCommand command;
    Request request;
    Journal journal = Journal::Delete; ///< With Wal, the file is created in WAL mode.
    QString folder;                    ///< Must be empty and used by nothing else.
    bool withRaces = true;             ///< Also test two concurrent requests.
    bool cutsPower = false;
    int timeoutMs = TracedCommand().timeoutMs;
    std::stop_token stop = {};
    std::function<void(const ProgramFailure &)> found = {}; ///< Called on the attack's thread for each new failure.
    std::function<void(int runs)> progressed = {};
};

/// Crash-consistency testing. Traces one run and snapshots the files before each change, then retries the request from each
/// equivalence class of snapshots and runs the other tests in ProgramAttempt. Blocks; callable from any thread.
ProgramReport attackProgram(const ProgramAttackOptions &options);

} // namespace retrylab
