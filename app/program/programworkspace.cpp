#include "program/programworkspace.h"

#include "program/programrace.h"

#include <QDir>

#include <algorithm>
#include <utility>

namespace retrylab {

ProgramWorkspace::ProgramWorkspace(const QString &folder, ProgramCommand command, std::stop_token stop, int timeoutMs)
    : m_command(std::move(command)), m_stop(std::move(stop)), m_timeoutMs(timeoutMs)
{
    QDir().mkpath(folder);
    m_folder = QDir(folder).canonicalPath();
    m_file = m_folder + u'/' + requestfile::name;
}

TracedCommand ProgramWorkspace::runOf(const Request &request) const
{
    return {.words = m_command.with(m_file, request), .folder = m_folder, .stop = m_stop, .timeoutMs = m_timeoutMs};
}

Result<ProgramResult> ProgramWorkspace::take(const Result<ProgramEnd> &end) const
{
    if (!end)
        return end.error();
    return ProgramResult{*end, ProgramAnswer::in(end->said), requestfile::look(m_file)};
}

Result<ProgramResult> ProgramWorkspace::askAt(const FolderState &files, const Request &request) const
{
    const auto written = files.write(m_folder);
    return written ? ask(request) : written.error();
}

Result<RaceResult> ProgramWorkspace::runRace(const FolderState &files, const Request &request, int lock) const
{
    if (const auto written = files.write(m_folder); !written)
        return written.error();
    const ProgramRace raced = race(runOf(request), runOf(request), lock);
    RaceResult together;
    together.runs = 2;
    for (std::size_t i = 0; i < raced.ends.size(); ++i) {
        const auto asked = take(raced.ends[i]);
        if (!asked)
            return asked.error();
        together.both[i] = *asked;
    }
    const auto areOver = [&together] {
        return std::all_of(together.both.begin(), together.both.end(), [](const ProgramResult &one) { return one.isOver(); });
    };
    together.isRetried = !together.both[0].answer;
    for (ProgramResult &one : together.both) {
        if (!areOver() || one.answer || !together.both[0].contents.intact)
            continue;
        const auto again = ask(request);
        if (!again)
            return again.error();
        one = *again;
        ++together.runs;
    }
    together.end = requestfile::look(m_file);
    return together;
}

} // namespace retrylab
