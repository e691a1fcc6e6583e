#include "handlers/tracing/pythonfinder.h"

#include "handlers/sandbox/sandboxlaunch.h"
#include "handlers/tracing/pythonlocations.h"
#include "support/base/logging.h"
#include "support/i18n/contexts.h"
#include "support/platform/boundprocess.h"
#include "support/platform/death.h"
#include "support/platform/startfailure.h"

#include <QDir>
#include <QFileInfo>
#include <QOperatingSystemVersion>

#ifdef Q_OS_WIN
#include <qt_windows.h>
#endif

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr bool kIsWindows = QOperatingSystemVersion::currentType() == QOperatingSystemVersion::Windows;
const QString kNoPythonHome = u"PYTHONHOME="_s; // Python ignores an empty variable.

/// On Windows, conda's Python finds SQLite only through PATH, which activating the environment would have set.
QStringList condaEnvironmentFor(const QString &executable)
{
    const QString libraries = QFileInfo(executable).absolutePath() + u"/Library/bin"_s;
    if (!kIsWindows || !QFileInfo(libraries).isDir())
        return {};
    return {u"PATH="_s + QDir::toNativeSeparators(libraries) + u';' + qEnvironmentVariable("PATH")};
}

/// A child process inherits this mode. It then fails with an exit code if a DLL is missing, without a message box.
void suppressLoaderDialogs()
{
#ifdef Q_OS_WIN
    SetErrorMode(GetErrorMode() | SEM_FAILCRITICALERRORS);
#endif
}

QString installationAdvice()
{
    if (!includedPython().isEmpty()) {
        return ProgramText::tr("The included Python does not start. Extract the whole zip file again, or install Python "
                               "from python.org, then try again.");
    }
    switch (QOperatingSystemVersion::currentType()) {
    case QOperatingSystemVersion::Windows:
    case QOperatingSystemVersion::MacOS:
        return ProgramText::tr("Python 3 was not found. Download it from python.org and install it, then try again.");
    default:
        return ProgramText::tr("Python 3 was not found. Install it with your package manager, for example “sudo apt install "
                               "python3”, then try again.");
    }
}

/// The most telling line of what a failed interpreter printed.
QString causeOfPythonFailure(QProcess &python)
{
    const QString printed = QString::fromLocal8Bit(python.readAllStandardError()).trimmed();
    if (QString cause = machineFailureIn(printed); !cause.isEmpty())
        return cause;
    const QStringList lines = printed.split(u'\n'), errors = lines.filter(u"error"_s, Qt::CaseInsensitive);
    if (!printed.isEmpty())
        return (errors.isEmpty() ? lines.constFirst() : errors.constLast()).trimmed();
    if (python.exitStatus() == QProcess::CrashExit)
        return deathText(python.exitCode());
    return ProgramText::tr("exit code %1").arg(python.exitCode());
}

/// Returns what the interpreter prints about itself, which is nothing for Python 2. `overrides` are "NAME=VALUE".
Result<QByteArray> queryPython(const QStringList &command, const ProgramSandbox &sandbox, const QStringList &overrides)
{
    // The current directory is taken off the module path, so that no file in it is imported.
    const QString query = u"import sys; sys.version_info[0] < 3 and sys.exit(); "
                          "sys.path[:] = filter(None, sys.path); import sqlite3; "
                          "base = getattr(sys, '_base_executable', sys.executable); "
                          "print('%d.%d.%d' % sys.version_info[:3], sys.executable.encode().hex(), base.encode().hex(), "
                          "sqlite3.sqlite_version)"_s;
    // Otherwise the launchers for Windows install a Python when they find none.
    const QStringList noInstall{u"PYTHON_MANAGER_AUTOMATIC_INSTALL=false"_s, u"PYLAUNCHER_ALLOW_INSTALL"_s,
                                u"PYLAUNCHER_ALWAYS_INSTALL"_s};
    const QStringList environment = condaEnvironmentFor(command.constFirst()) + overrides + noInstall;
    BoundProcess process;
    suppressLoaderDialogs();
    if (const auto launched = launchIn(sandbox, process, command + QStringList{u"-c"_s, query}, environment); !launched)
        return launched.error();
    process.closeWriteChannel();
    if (!process.waitForFinished())
        return Error{ErrorCode::CannotStart, command.constFirst(), ProgramText::tr("it did not respond")};
    if (process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0)
        return Error{ErrorCode::CannotStart, command.constFirst(), causeOfPythonFailure(process)};
    return process.readAllStandardOutput();
}

/// The py launcher and the Microsoft Store's stub also exist if no Python is installed, and then fail.
bool isPythonLauncher(const QString &program)
{
    return QFileInfo(program).baseName().toLower() == u"py" || PythonInterpreter{program, {}}.isFromStore();
}

Result<std::optional<PythonInterpreter>> diagnoseFailedProbe(const QStringList &command, const ProgramSandbox &sandbox,
                                                             const Error &failure)
{
    if (isMachineStartFailure(failure))
        return failure;
    if (const QString home = qEnvironmentVariable("PYTHONHOME");
        !home.isEmpty() && queryPython(command, sandbox, {kNoPythonHome})) {
        const QString cause = ProgramText::tr("The environment variable PYTHONHOME is set to “%1”, which does not contain the "
                                              "library of this Python. Unset it, then start Retry Lab again.");
        return Error{ErrorCode::CannotStart, command.constFirst(), cause.arg(home)};
    }
    if (isPythonLauncher(command.constFirst()) || !QFileInfo::exists(command.constFirst()))
        return std::optional<PythonInterpreter>();
    return failure;
}

} // namespace

Result<std::optional<PythonInterpreter>> probePython(const QStringList &command, const ProgramSandbox &sandbox)
{
    // PYTHONHOME would point the included Python to the library of another one.
    const QStringList ownHome = command.constFirst() == includedPython() ? QStringList{kNoPythonHome} : QStringList();
    const Result<QByteArray> output = queryPython(command, sandbox, ownHome);
    if (!output)
        return diagnoseFailedProbe(command, sandbox, output.error());
    const QList<QByteArray> fields = output->trimmed().split('\n').constLast().split(' ');
    const auto path = [&fields](int index) {
        return QDir::fromNativeSeparators(QString::fromUtf8(QByteArray::fromHex(fields[index])));
    };
    if (fields.size() != 4 || !QFileInfo(path(1)).isAbsolute())
        return std::optional<PythonInterpreter>();
    PythonInterpreter python{path(1), QString::fromLatin1(fields[0]), condaEnvironmentFor(path(2)) + ownHome,
                             QString::fromLatin1(fields[3])};
    if (kIsWindows && path(1) != path(2)) { // A virtual environment's python.exe would only start a second process.
        python.environment << u"__PYVENV_LAUNCHER__="_s + QDir::toNativeSeparators(path(1));
        python.executable = path(2);
    }
    return std::optional(python);
}

Result<PythonInterpreter> findPython(const QStringList &preferred)
{
    const QStringList selector = preferred.mid(1); // As in "py -3.12".
    std::optional<PythonInterpreter> fallback;
    std::optional<Error> firstFailure;
    for (const QString &program : selector.isEmpty() ? pythonLocations(preferred.value(0)) : preferred.first(1)) {
        const auto probed = probePython(QStringList{program} + selector, {.trust = ProgramSandbox::Trust::Full});
        if (!probed && isMachineStartFailure(probed.error())) // Going on could select another Python than the next attempt does.
            return probed.error();
        if (!probed && !firstFailure)
            firstFailure = probed.error();
        const std::optional<PythonInterpreter> python = probed ? *probed : std::nullopt;
        qCDebug(checkerLog) << "Python at" << program << (python ? python->version : u"does not run"_s);
        if (!python)
            continue;
        if (python->isAtLeast(8) && !python->isFromStore())
            return *python;
        if (!fallback || (python->isAtLeast(8) && !fallback->isAtLeast(8)))
            fallback = python;
    }
    if (fallback)
        return *fallback;
    if (firstFailure && firstFailure->subject != includedPython())
        return *firstFailure;
    return Error{ErrorCode::BadArgument, installationAdvice(), firstFailure ? firstFailure->detail : QString()};
}

QString virtualEnvironmentIn(const QString &folder)
{
    const QString hidden = pythonIn(folder + u"/.venv"_s);
    return hidden.isEmpty() ? pythonIn(folder + u"/venv"_s) : hidden;
}

} // namespace retrylab
