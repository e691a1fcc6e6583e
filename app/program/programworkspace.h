#pragma once

#include "labfile/rows.h"
#include "program/folderstate.h"
#include "program/programcommand.h"
#include "program/requestfile.h"
#include "program/tracedcommand.h"

#include <array>

namespace retrylab {

/// What came of one request.
struct ProgramResult
{
    ProgramEnd end;
    std::optional<ProgramAnswer> answer;
    requestfile::Contents contents;

    std::optional<Reply> reply() const { return answer ? std::optional(answer->reply) : std::nullopt; }
    bool acknowledges() const { return answer && answer->reply.acknowledges(); }
    /// A program that had to be ended says nothing about its retries: on a busy machine it may just have been slow.
    bool isOver() const { return end.how == ProgramEnd::How::Exited || end.how == ProgramEnd::How::Signal; }
};

/// Two that came at the same time.
struct RaceResult
{
    std::array<ProgramResult, 2> both;
    bool isRetried = false; ///< The first had no answer, and asked again.
    requestfile::Contents end;
    int runs = 0;
};

/// A folder with the SQLite file in which a program is asked. One at a time may use it; several work side by side.
class ProgramWorkspace
{
public:
    ProgramWorkspace() = default;
    /// Makes the folder.
    ProgramWorkspace(const QString &folder, ProgramCommand command, std::stop_token stop, int timeoutMs);

    const QString &folder() const { return m_folder; }
    const QString &file() const { return m_file; }
    TracedCommand runOf(const Request &request) const;
    Result<ProgramResult> take(const Result<ProgramEnd> &end) const;
    Result<ProgramResult> ask(const Request &request) const { return take(runTraced(runOf(request))); }
    /// On these files, and on nothing else.
    Result<ProgramResult> askAt(const FolderState &files, const Request &request) const;
    /// The same twice; the first is held before its n-th lock while the second runs on. Who has no answer asks again, as
    /// clients do.
    Result<RaceResult> runRace(const FolderState &files, const Request &request, int lock) const;

private:
    QString m_folder, m_file;
    ProgramCommand m_command;
    std::stop_token m_stop;
    int m_timeoutMs = 0;
};

} // namespace retrylab
