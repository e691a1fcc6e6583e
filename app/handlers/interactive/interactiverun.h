#pragma once

#include "handlers/checks/programreport.h"
#include "handlers/interactive/steppedprocess.h"
#include "handlers/report/playback.h"

namespace retrylab {

/// How the service treats the next call in Try it.
enum class ServiceMode { Works, LosesNextReply, Down };

/// The requests that a user has sent to a handler since its tables were last empty.
struct InteractiveRun
{
    static constexpr int maxProcesses = 2; ///< At a time.

    struct Attempt
    {
        Exchange exchange;
        QString code;
        int process = 0; ///< The lowest slot, from 0, that no other process had when it started.
        int killLine = 0;
        bool isConcurrent = false; ///< It started while another process existed.
        SteppedProcess::Status status = {};
        qint64 addedJobs = 0, addedRecords = 0; ///< The rows that it committed.
        int steppedLine = 0;                    ///< Where it was paused before its latest step.
        int number = 0;                         ///< What the user sees. It counts all processes, from 1.
        requestfile::Contents contents = {};    ///< After its latest commit.

        bool hasEnded() const { return status.state == SteppedProcess::State::Ended; }
        bool wasKilled() const;
        /// How it ended without a reply, as a sentence.
        QString endDescription() const;
        int line() const { return status.progress.line ? status.progress.line->line : 0; }
    };
    struct LogEntry
    {
        enum class Kind { Request, Trace, End, Tables };
        Kind kind = Kind::Request;
        qsizetype attempt = 0;
        quint64 order = 0; ///< Trace: TraceEntry::order.
        int tables = 0;    ///< The index of the committed rows afterwards.
    };
    /// The first violation of the specification. Later requests are not checked.
    struct Failure
    {
        Violation violation;
        requestfile::Contents contents;
        qsizetype firstAttempt = 0, lastAttempt = 0; ///< The attempts that overlapped at the time.
    };

    const Assignment *assignment = &handlerAssignment();
    QList<Attempt> attempts;
    QList<LogEntry> log;
    QList<TableSnapshot> tables; ///< The first is the empty database. There is none until the file exists.
    qsizetype firstCurrent = 0;  ///< The attempts from this one on overlap the latest, directly or through others.
    qsizetype active = -1;       ///< The attempt that the user last sent, stepped or killed.
    std::optional<Failure> failure;
    std::optional<Error> error; ///< Why the last command failed.

    /// The latest of the current attempts in this slot. Null if there is none.
    const Attempt *attemptOf(int process) const;
    /// The attempt before the latest, if it was killed and the latest is its retry. Otherwise null.
    const Attempt *killedBeforeRetry() const;
    int liveProcesses() const;
    /// Those of the first `count` attempts.
    QList<Exchange> exchanges(qsizetype count) const;
    bool isRace() const { return attempts.size() - firstCurrent > 1; }
    bool hasCurrentFailure() const { return failure && failure->firstAttempt == firstCurrent; }
    /// The attempts so far as a counterexample. Requires hasCurrentFailure().
    ProgramFailure counterexample() const;
    /// Texts are in the current language.
    Playback playback() const;
};

/// Unlike Error::text(), it says nothing about tests or Linux.
QString interactiveErrorText(const Error &error);

} // namespace retrylab
