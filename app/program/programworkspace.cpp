#include "program/programworkspace.h"

#include "program/programrace.h"

#include <QDir>

#include <algorithm>
#include <utility>

namespace retrylab {

ProgramGround::ProgramGround(const QString &folder, ProgramCommand command, std::stop_token stop, int patienceMs)
    : m_command(std::move(command)), m_stop(std::move(stop)), m_patienceMs(patienceMs)
{
    QDir().mkpath(folder);
    m_folder = QDir(folder).canonicalPath();
    m_file = m_folder + u'/' + requestfile::name;
}

HeldRun ProgramGround::runOf(const Request &request) const
{
    return {.words = m_command.with(m_file, request), .folder = m_folder, .stop = m_stop, .patienceMs = m_patienceMs};
}

Result<AskedProgram> ProgramGround::take(const Result<ProgramEnd> &end) const
{
    if (!end)
        return end.error();
    return AskedProgram{*end, ProgramAnswer::in(end->said), requestfile::look(m_file)};
}

Result<AskedProgram> ProgramGround::askAt(const FolderState &files, const Request &request) const
{
    const auto written = files.write(m_folder);
    return written ? ask(request) : written.error();
}

Result<AskedTogether> ProgramGround::askTogether(const FolderState &files, const Request &request, int lock) const
{
    if (const auto written = files.write(m_folder); !written)
        return written.error();
    const ProgramRace raced = race(runOf(request), runOf(request), lock);
    AskedTogether together;
    together.runs = 2;
    for (std::size_t i = 0; i < raced.ends.size(); ++i) {
        const auto asked = take(raced.ends[i]);
        if (!asked)
            return asked.error();
        together.both[i] = *asked;
    }
    const auto areOver = [&together] {
        return std::all_of(together.both.begin(), together.both.end(), [](const AskedProgram &one) { return one.isOver(); });
    };
    together.isRetried = !together.both[0].answer;
    for (AskedProgram &one : together.both) {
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
