#pragma once

#include "base/error.h"

#include <QByteArray>
#include <QList>
#include <QStringList>

#include <functional>
#include <stop_token>

namespace retrylab {

/// What a program is about to do when it is held. Files are told by their names in the watched folder.
struct InterceptedSyscall
{
    enum class Kind {
        Output, ///< Writes to its standard output, or to anything else that is no file.
        Write,  ///< Into a file of the folder,
        Resize,
        Sync,    ///< or has it written to the disk; without a file: the folder itself.
        SyncAll, ///< The same of all files that there are.
        Lock,    ///< Asks for a lock on a file, gives it back, or looks who has it. This and the next only if asked.
        Waits,   ///< Sleeps, after it was about locks or names: somebody else has what it needs.
        Names,   ///< Makes, empties, renames or removes a file: which one only its path says.
    };
    Kind kind = Kind::Output;
    QString file = {};
    qint64 offset = -1;   ///< Of Write, where it is known,
    qint64 bytes = 0;     ///< with how many.
    qsizetype said = 0;   ///< So many bytes of output have come so far.
    bool takes = false;   ///< Of Lock: it asks for one.
    QString program = {}; ///< The file that is running, where one of the folder is concerned.
};

/// What the lab does with a held call.
enum class SyscallAction {
    Pass,
    Skip,   ///< Says that it was done.
    Refuse, ///< The disk is full.
    End,    ///< Ends the program with all that it has started, before the call.
    Abort,  ///< The same with SIGABRT, at which some interpreters tell where they were. What follows is not asked about.
};

struct TracedCommand
{
    QList<QByteArray> words;         ///< The program's path, and its arguments.
    QString folder;                  ///< Canonical. What the program changes there is asked about.
    QList<QByteArray> settings = {}; ///< "NAME=VALUE", for its environment.
    std::function<SyscallAction(const InterceptedSyscall &)> hold = {}; ///< Pass if there is none; a sync is skipped then.
    bool withLocks = false;                                             ///< Hold it there too.
    std::stop_token stop = {};
    int timeoutMs = 20'000; ///< So long it may give no sign of life.
};

/// How a run came to its end.
struct ProgramEnd
{
    enum class How {
        Exited,
        Signal, ///< It crashed.
        Held,   ///< By Holding::End or Holding::Abort.
        Silent, ///< It neither ended nor did anything that can be seen.
        Endless,
        WroteTooMuch,
        TooMuchOutput,
        TooManyProcesses,
        OtherProcessor, ///< It is made for another one, as a 32-bit program is.
        Stopped,        ///< As the caller asked.
    };
    How how = How::Exited;
    int number = 0;         ///< Exit code or signal.
    QByteArray said;        ///< Standard output,
    QByteArray errorOutput; ///< standard error.
    bool listens = false;   ///< It waited for others to connect, as servers do.
    QStringList otherFiles; ///< Outside the folder, which it changed and left there.
    QStringList logs;       ///< The same, but it only added at their end.
};

/// Runs a program to its end, and then ends whatever it has left behind. Linux only: elsewhere, and where the kernel does
/// not allow it, the error says so. Blocks; call it from any thread.
Result<ProgramEnd> runTraced(const TracedCommand &run);

} // namespace retrylab
