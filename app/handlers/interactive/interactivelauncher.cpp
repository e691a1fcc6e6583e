#include "handlers/interactive/interactivelauncher.h"

#include "support/files/atomicwrite.h"

#include <QDir>

namespace retrylab {

using namespace Qt::StringLiterals;

Result<> InteractiveLauncher::install(const ProgramCommand &command)
{
    m_argv.clear();
    auto launch = ProgramLaunch::prepare(command);
    if (!launch)
        return launch.error();
    if (auto installed = launch->installRunner(m_folder.filePath(u"runner"_s), {}); !installed)
        return installed;
    m_script = *launch;
    m_argv = command.argv;
    return Done{};
}

Result<ProgramLaunch> InteractiveLauncher::launchFor(const InteractiveProgram &program, const Assignment &assignment)
{
    if (!m_folder.isValid())
        return m_folder.error();
    const QString folder = m_folder.filePath(u"source"_s), copy = folder + u'/' + assignment.fileName;
    const ProgramCommand command = program.command.value_or(ProgramCommand{{u"python3"_s, copy}, folder});
    if (command.argv == m_argv && program.code == m_code)
        return m_current;
    m_code.reset();
    QDir().mkpath(folder); // The write reports a failure.
    if (const auto written = program.command ? Done{} : writeWhole(copy, program.code.toUtf8()); !written)
        return written.error();
    if (const auto installed = command.argv == m_argv ? Done{} : install(command); !installed)
        return installed.error();

    m_current = m_script;
    const QString functionRunner = m_folder.filePath(u"function"_s);
    assignment.adapt(m_current);
    const auto callsFunction = assignment.service ? Result<bool>(false) : m_current.callSubmitFunction(functionRunner);
    if (!callsFunction)
        return callsFunction.error();
    if (const auto installed = *callsFunction ? m_current.installRunner(functionRunner, {}) : Done{}; !installed)
        return installed.error();
    m_code = program.code;
    return m_current;
}

} // namespace retrylab
