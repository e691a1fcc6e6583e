#include "support/platform/death.h"

#include "support/i18n/contexts.h"

#ifdef Q_OS_WIN
#include <QProcess>

#include <cstdio>
#include <vector>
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

/// Closing its last handle kills its processes. The system does so when this process exits.
HANDLE createKillingJob(int processLimit)
{
    const HANDLE job = CreateJobObjectW(nullptr, nullptr);
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits = {};
    limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
    if (processLimit > 0) {
        limits.BasicLimitInformation.LimitFlags |= JOB_OBJECT_LIMIT_ACTIVE_PROCESS | JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION;
        limits.BasicLimitInformation.ActiveProcessLimit = DWORD(processLimit);
    }
    SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
    return job;
}

/// Joins the job at creation. If it were assigned afterwards, the child could start processes outside it, or be left an orphan.
void startInJob(QProcess &process, HANDLE job)
{
    struct Startup
    {
        HANDLE job = nullptr;
        std::vector<char> attributes;
        STARTUPINFOEXW info = {};
    };
    const auto startup = std::make_shared<Startup>();
    startup->job = job;
    SIZE_T size = 0;
    InitializeProcThreadAttributeList(nullptr, 1, 0, &size);
    startup->attributes.resize(size);
    const auto attributes = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(startup->attributes.data());
    InitializeProcThreadAttributeList(attributes, 1, 0, &size);
    UpdateProcThreadAttribute(attributes, 0, PROC_THREAD_ATTRIBUTE_JOB_LIST, &startup->job, sizeof job, nullptr, nullptr);
    startup->info.lpAttributeList = attributes;
    process.setCreateProcessArgumentsModifier([startup](QProcess::CreateProcessArguments *arguments) {
        startup->info.StartupInfo = *arguments->startupInfo;
        startup->info.StartupInfo.cb = sizeof startup->info;
        arguments->startupInfo = &startup->info.StartupInfo;
        arguments->flags |= EXTENDED_STARTUPINFO_PRESENT;
    });
}

} // namespace

void bindToThisProcess(QProcess &process)
{
    static const HANDLE job = createKillingJob(0);
    startInJob(process, job);
}

std::shared_ptr<void> startInOwnJob(QProcess &process, int processLimit)
{
    std::shared_ptr<void> job(createKillingJob(processLimit), [](HANDLE handle) {
        TerminateJobObject(handle, kQtKillExitCode);
        CloseHandle(handle);
    });
    startInJob(process, job.get());
    return job;
}

int leaveWith(int exitCode)
{
    std::fflush(nullptr);
    TerminateProcess(GetCurrentProcess(), UINT(exitCode)); // Wine 8 hangs while unloading the GUI libraries.
    return exitCode;
}

#else

void bindToThisProcess(QProcess &) {}

std::shared_ptr<void> startInOwnJob(QProcess &, int)
{
    return nullptr;
}

int leaveWith(int exitCode)
{
    return exitCode;
}

#endif

} // namespace retrylab
