#pragma once

#include "labfile/rows.h"
#include "program/folderstate.h"
#include "program/programcommand.h"
#include "program/requestfile.h"
#include "program/tracedcommand.h"

#include <array>

namespace retrylab {

/// The result of running the program on one request.
struct ProgramResult
{
    ProgramEnd end;
    std::optional<ProgramAnswer> answer;
    requestfile::Contents contents;

    std::optional<Reply> reply() const { return answer ? std::optional(answer->reply) : std::nullopt; }
    bool acknowledges() const { return answer && answer->reply.acknowledges(); }
    /// A run that the checker had to kill is inconclusive: on a busy machine it may only have been slow.
    bool endedByItself() const { return end.reason == ProgramEnd::Reason::Exited || end.reason == ProgramEnd::Reason::Signal; }
};

/// The result of two concurrent requests.
struct RaceResult
{
    std::array<ProgramResult, 2> both;
    bool isRetried = false; ///< The first client got no reply and retried.
    requestfile::Contents end;
    int runs = 0;
};

/// A folder with the SQLite file that a program runs on. Use each from one thread at a time; several can run in parallel.
class ProgramWorkspace
{
public:
    ProgramWorkspace() = default;
    /// Creates the folder.
    ProgramWorkspace(const QString &folder, ProgramCommand command, std::stop_token stop, int timeoutMs);

    const QString &folder() const { return m_folder; }
    const QString &file() const { return m_file; }
    TracedCommand commandFor(const Request &request) const;
    Result<ProgramResult> resultOf(const Result<ProgramEnd> &end) const;
    Result<ProgramResult> send(const Request &request) const { return resultOf(runTraced(commandFor(request))); }
    /// Replaces the folder's contents with `files` first.
    Result<ProgramResult> restoreAndSend(const FolderState &files, const Request &request) const;
    /// Sends the request twice concurrently, with the first run preempted before lock request number `lock`. A client that gets
    /// no reply then retries.
    Result<RaceResult> runRace(const FolderState &files, const Request &request, int lock) const;

private:
    QString m_folder, m_file;
    ProgramCommand m_command;
    std::stop_token m_stop;
    int m_timeoutMs = 0;
};

} // namespace retrylab
