#include "support/platform/death.h"

#include "support/i18n/contexts.h"

#ifdef Q_OS_WIN
#include <QProcess>

#include <cstdio>
#include <cstdlib>
#include <memory>
#include <windows.h>
#endif

namespace retrylab {

namespace {
constexpr int kQtKillExitCode = 0xf291; ///< The exit code that QProcess::kill() hands to TerminateProcess.
}

QString killWord()
{
#ifdef Q_OS_WIN
    return QStringLiteral("TerminateProcess");
#else
    return QStringLiteral("SIGKILL");
#endif
}

int killNumber()
{
#ifdef Q_OS_WIN
    return kQtKillExitCode;
#else
    return 9;
#endif
}

QString deathText(int number)
{
    return number == kQtKillExitCode ? PlatformText::tr("ended by TerminateProcess") : PlatformText::tr("signal %1").arg(number);
}

#ifdef Q_OS_WIN

namespace {

/// Process attributes that start a child in a job object, which kills it when this process exits.
LPPROC_THREAD_ATTRIBUTE_LIST killOnExitAttributes()
{
    // Never closed explicitly: the system closes this last handle when the process exits, which terminates the job.
    static HANDLE job = CreateJobObjectW(nullptr, nullptr);
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits = {};
    limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
    SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
    SIZE_T size = 0;
    InitializeProcThreadAttributeList(nullptr, 1, 0, &size);
    const auto attributes = static_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(std::malloc(size));
    InitializeProcThreadAttributeList(attributes, 1, 0, &size);
    UpdateProcThreadAttribute(attributes, 0, PROC_THREAD_ATTRIBUTE_JOB_LIST, &job, sizeof job, nullptr, nullptr);
    return attributes;
}

} // namespace

void bindToThisProcess(QProcess &process)
{
    // Join the job at creation. If it were assigned afterwards, a parent killed in between would leave an orphan.
    const auto info = std::make_shared<STARTUPINFOEXW>();
    process.setCreateProcessArgumentsModifier([info](QProcess::CreateProcessArguments *arguments) {
        static const LPPROC_THREAD_ATTRIBUTE_LIST attributes = killOnExitAttributes();
        info->StartupInfo = *arguments->startupInfo;
        info->StartupInfo.cb = sizeof *info;
        info->lpAttributeList = attributes;
        arguments->startupInfo = &info->StartupInfo;
        arguments->flags |= EXTENDED_STARTUPINFO_PRESENT;
    });
}

int leaveWith(int exitCode)
{
    std::fflush(nullptr);
    TerminateProcess(GetCurrentProcess(), UINT(exitCode)); // Wine 8 hangs while unloading the GUI libraries.
    return exitCode;
}

#else

void bindToThisProcess(QProcess &) {}

int leaveWith(int exitCode)
{
    return exitCode;
}

#endif

} // namespace retrylab
