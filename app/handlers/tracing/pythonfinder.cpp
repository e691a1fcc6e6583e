#include "handlers/tracing/pythonfinder.h"

#include "handlers/tracing/pythonlocations.h"
#include "support/base/logging.h"
#include "support/i18n/contexts.h"
#include "support/platform/death.h"

#include <QDir>
#include <QFileInfo>
#include <QOperatingSystemVersion>
#include <QProcess>

#ifdef Q_OS_WIN
#include <qt_windows.h>
#endif

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr bool kIsWindows = QOperatingSystemVersion::currentType() == QOperatingSystemVersion::Windows;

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

} // namespace

std::optional<PythonInterpreter> probePython(const QStringList &command)
{
    // The current directory is taken off the module path, so that no file in it is imported.
    const QString query = u"import sys; sys.path[:] = filter(None, sys.path); import sqlite3; "
                          "base = getattr(sys, '_base_executable', sys.executable); "
                          "print('%d.%d.%d' % sys.version_info[:3], sys.executable.encode().hex(), base.encode().hex(), "
                          "sqlite3.sqlite_version)"_s;
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    // PYTHONHOME would point the included Python to the library of another one.
    const QStringList ownHome = command.constFirst() == includedPython() ? QStringList{u"PYTHONHOME="_s} : QStringList();
    for (const QString &entry : condaEnvironmentFor(command.constFirst()) + ownHome)
        environment.insert(entry.section(u'=', 0, 0), entry.section(u'=', 1));
    // Otherwise the launchers for Windows install a Python when they find none.
    environment.insert(u"PYTHON_MANAGER_AUTOMATIC_INSTALL"_s, u"false"_s);
    environment.remove(u"PYLAUNCHER_ALLOW_INSTALL"_s);
    environment.remove(u"PYLAUNCHER_ALWAYS_INSTALL"_s);
    process.setProcessEnvironment(environment);
    suppressLoaderDialogs();
    bindToThisProcess(process);
    process.start(command.constFirst(), command.mid(1) << u"-c"_s << query);
    process.closeWriteChannel();
    if (!process.waitForFinished()) {
        process.kill();
        process.waitForFinished();
        return std::nullopt;
    }
    const QList<QByteArray> fields = process.readAllStandardOutput().trimmed().split('\n').constLast().split(' ');
    const auto path = [&fields](int index) {
        return QDir::fromNativeSeparators(QString::fromUtf8(QByteArray::fromHex(fields[index])));
    };
    if (process.exitCode() != 0 || fields.size() != 4 || !QFileInfo(path(1)).isAbsolute())
        return std::nullopt;
    PythonInterpreter python{path(1), QString::fromLatin1(fields[0]), condaEnvironmentFor(path(2)) + ownHome,
                             QString::fromLatin1(fields[3])};
    if (kIsWindows && path(1) != path(2)) { // A virtual environment's python.exe would only start a second process.
        python.environment << u"__PYVENV_LAUNCHER__="_s + QDir::toNativeSeparators(path(1));
        python.executable = path(2);
    }
    return python;
}

Result<PythonInterpreter> findPython(const QStringList &preferred)
{
    const QStringList selector = preferred.mid(1); // As in "py -3.12".
    std::optional<PythonInterpreter> fallback;
    for (const QString &program : selector.isEmpty() ? pythonLocations(preferred.value(0)) : preferred.first(1)) {
        const auto python = probePython(QStringList{program} + selector);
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
    return Error{ErrorCode::BadArgument, installationAdvice(), {}};
}

QString virtualEnvironmentIn(const QString &folder)
{
    const QString hidden = pythonIn(folder + u"/.venv"_s);
    return hidden.isEmpty() ? pythonIn(folder + u"/venv"_s) : hidden;
}

} // namespace retrylab
