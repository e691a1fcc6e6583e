#include "program/programworkspace.h"

#include "program/programrace.h"

#include <QDir>

#include <utility>

namespace retrylab {

ProgramWorkspace::ProgramWorkspace(const QString &folder, ProgramCommand command, std::stop_token stop, int timeoutMs)
    : m_command(std::move(command)), m_stop(std::move(stop)), m_timeoutMs(timeoutMs)
{
    QDir().mkpath(folder);
    m_folder = QDir(folder).canonicalPath();
    m_file = m_folder + u'/' + requestfile::name;
}

TracedCommand ProgramWorkspace::commandFor(const Request &request) const
{
    return {.argv = m_command.argumentsFor(m_file, request), .folder = m_folder, .stop = m_stop, .timeoutMs = m_timeoutMs};
}

Result<ProgramResult> ProgramWorkspace::resultOf(const Result<ProgramEnd> &end) const
{
    if (!end)
        return end.error();
    return ProgramResult{*end, ProgramAnswer::parse(end->output), requestfile::inspect(m_file)};
}

Result<ProgramResult> ProgramWorkspace::restoreAndSend(const FolderState &files, const Request &request) const
{
    const auto written = files.write(m_folder);
    return written ? send(request) : written.error();
}

Result<RaceResult> ProgramWorkspace::runRace(const FolderState &files, const Request &request, int lock) const
{
    if (const auto written = files.write(m_folder); !written)
        return written.error();
    const ProgramRace raced = race(commandFor(request), commandFor(request), lock);
    RaceResult outcome;
    outcome.runs = 2;
    for (std::size_t i = 0; i < raced.ends.size(); ++i) {
        const auto result = resultOf(raced.ends[i]);
        if (!result)
            return result.error();
        outcome.both[i] = *result;
    }
    const auto bothEnded = [&outcome] { return outcome.both[0].endedByItself() && outcome.both[1].endedByItself(); };
    outcome.isRetried = !outcome.both[0].answer;
    for (ProgramResult &one : outcome.both) {
        if (!bothEnded() || one.answer || !outcome.both[0].contents.intact)
            continue;
        const auto retry = send(request);
        if (!retry)
            return retry.error();
        one = *retry;
        ++outcome.runs;
    }
    outcome.end = requestfile::inspect(m_file);
    return outcome;
}

} // namespace retrylab
