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

/// The ways to attack a program of the user's own.
enum class ProgramAttempt {
    First,        ///< A new request, and nothing happens to it.
    Kill,         ///< It is killed before one of its changes, or when it has ended; and the client asks again.
    OtherPayload, ///< The same number comes with another payload,
    OtherScope,   ///< or from another scope.
    FullDisk,     ///< Nothing can be written.
    Race,         ///< Two clients send the same request at the same time.
    PowerCut,     ///< The whole machine stops, under a stated model.
};

struct ProgramFailure
{
    ProgramAttempt kind = ProgramAttempt::Kill;
    ProgramFault fault = ProgramFault::Half;
    int moments = 0;                          ///< Of Kill and Race: at so many it ends so; what follows is about the first.
    ProgramPhase phase = ProgramPhase::Ended; ///< Of Kill.
    /// What it was about to do when it was killed; none: it had ended, or it works on another file.
    std::optional<FileOp> before = {};
    std::optional<SourceLine> source = {};
    std::optional<Reply> told =
        {};           ///< The client had this answer already, and does not ask again. Of Race: what the other was told.
    Counts left = {}; ///< When it was killed, or asked once more.
    std::optional<Reply> reply = {}; ///< To the last request.
    bool isRetried = false;          ///< Of Race: the first had no answer, and asked again.
    Counts end = {};
    std::optional<PowerLoss> power = {}; ///< Of PowerCut: what was on the disk.
};

/// Why a program cannot be attacked, or not any further.
struct ProgramError
{
    enum class What { Ended, NoAnswer, NeverWrote, OtherFiles };
    What what = What::Ended;
    ProgramEnd end;
    bool isRetry = false;
};

/// What was tried of power cuts.
struct ProgramPower
{
    bool fits = false; ///< The model knows what the program did to its files; else nothing was tried.
    int moments = 0;
    quint64 states = 0;
    /// It is right, and yet its last answer can be undone, whole: SQLite leaves that open unless it is asked for more.
    bool mayUndo = false;
};

struct ProgramReport
{
    QList<ProgramFailure> weaknesses; ///< In the order in which they were found.
    int moments = 0;                  ///< States in which a kill could leave the files,
    int states = 0;                   ///< and what SQLite makes of them.
    int orders = 0;                   ///< Of two at the same time.
    int runs = 0;                     ///< Of the program.
    bool complete = false;
    /// What it answers when its records are gone, and what is there then: no program can know better.
    std::optional<Reply> withoutRecords;
    Counts afterRecords;
    std::optional<ProgramPower> power; ///< If it was asked for, and came to that.
    QStringList logs;                  ///< Files to which it adds, and which were left alone.
    std::optional<ProgramError> trouble;
    std::optional<Error> error; ///< Of the lab's own.
};

struct ProgramAttackOptions
{
    ProgramCommand command;
    Request request;
    Journal journal = Journal::Delete; ///< Wal: the file is in that mode from the beginning.
    QString folder;                    ///< Empty, and for this attack alone.
    bool withOrders = true;            ///< Two at the same time, too.
    bool cutsPower = false;
    int timeoutMs = TracedCommand().timeoutMs;
    std::stop_token stop = {};
    std::function<void(const ProgramFailure &)> found = {}; ///< As soon as it is; from the thread of the attack.
    std::function<void(int runs)> progressed = {};
};

/// One run is held before each change of its files, and what a kill would leave there is copied. Each copy that SQLite
/// tells from the others is asked again. Blocks; call it from any thread.
ProgramReport attackProgram(const ProgramAttackOptions &options);

} // namespace retrylab
