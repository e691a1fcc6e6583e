#include "handlers/tracing/pythonfinder.h"

#include "support/i18n/contexts.h"
#include "support/platform/death.h"

#include <QDir>
#include <QFileInfo>
#include <QOperatingSystemVersion>
#include <QProcess>
#include <QStandardPaths>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr bool kIsWindows = QOperatingSystemVersion::currentType() == QOperatingSystemVersion::Windows;

/// Empty if this installation or environment has none.
QString interpreterIn(const QString &prefix)
{
    const QStringList names = kIsWindows ? QStringList{u"Scripts/python.exe"_s, u"python.exe"_s} : QStringList{u"bin/python3"_s};
    for (const QString &name : prefix.isEmpty() ? QStringList() : names) {
        if (const QFileInfo file(QDir(prefix).filePath(name)); file.isFile() && file.isExecutable())
            return file.absoluteFilePath();
    }
    return {};
}

QStringList usualInstallations()
{
    QStringList prefixes, parents{QDir::homePath(), u"/opt"_s};
    if (kIsWindows) {
        const QString local = qEnvironmentVariable("LOCALAPPDATA");
        parents = {QDir::homePath(), local, qEnvironmentVariable("ProgramData")};
        for (const QString &parent : {QString(local + u"/Programs/Python"_s), qEnvironmentVariable("ProgramFiles")}) {
            for (const QFileInfo &folder : QDir(parent).entryInfoList({u"Python3*"_s}, QDir::Dirs, QDir::Name | QDir::Reversed))
                prefixes << folder.filePath();
        }
    } else if (QOperatingSystemVersion::currentType() == QOperatingSystemVersion::MacOS) { // Finder's PATH lacks these.
        prefixes = {u"/opt/homebrew"_s, u"/usr/local"_s, u"/Library/Frameworks/Python.framework/Versions/Current"_s};
    }
    for (const QString &parent : std::as_const(parents)) {
        for (const char *name : {"miniforge3", "miniconda3", "anaconda3", "conda"})
            prefixes << parent + u'/' + QLatin1StringView(name);
    }
    return prefixes;
}

/// On Windows, conda's Python finds SQLite only through PATH, which activating the environment would have set.
QStringList condaEnvironmentFor(const QString &executable)
{
    const QString libraries = QFileInfo(executable).absolutePath() + u"/Library/bin"_s;
    if (!kIsWindows || !QFileInfo(libraries).isDir())
        return {};
    return {u"PATH="_s + QDir::toNativeSeparators(libraries) + u';' + qEnvironmentVariable("PATH")};
}

QString installationAdvice()
{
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
                          "print('%d.%d.%d' % sys.version_info[:3], sys.executable.encode().hex(), base.encode().hex())"_s;
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString &entry : condaEnvironmentFor(command.constFirst()))
        environment.insert(entry.section(u'=', 0, 0), entry.section(u'=', 1));
    process.setProcessEnvironment(environment);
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
    if (process.exitCode() != 0 || fields.size() != 3 || !QFileInfo(path(1)).isAbsolute())
        return std::nullopt;
    PythonInterpreter python{path(1), QString::fromLatin1(fields[0]), condaEnvironmentFor(path(2))};
    if (kIsWindows && path(1) != path(2)) { // A virtual environment's python.exe would only start a second process.
        python.environment << u"__PYVENV_LAUNCHER__="_s + QDir::toNativeSeparators(path(1));
        python.executable = path(2);
    }
    return python;
}

Result<PythonInterpreter> findPython(const QStringList &preferred)
{
    QList<QStringList> candidates{
        {interpreterIn(qEnvironmentVariable("VIRTUAL_ENV"))},  preferred,
        {interpreterIn(qEnvironmentVariable("CONDA_PREFIX"))}, {QStandardPaths::findExecutable(u"python3"_s)},
        {QStandardPaths::findExecutable(u"python"_s)},         {QStandardPaths::findExecutable(u"py"_s)}};
    for (const QString &prefix : usualInstallations())
        candidates.append(QStringList{interpreterIn(prefix)});
    if (preferred.size() > 1) // As in "py -3.12", which selects a version.
        candidates = {preferred};
    std::optional<PythonInterpreter> old;
    for (qsizetype i = 0; i < candidates.size(); ++i) {
        if (candidates[i].value(0).isEmpty() || candidates.indexOf(candidates[i]) < i)
            continue;
        const auto python = probePython(candidates[i]);
        if (python && python->isAtLeast(8))
            return *python;
        old = old ? old : python;
    }
    if (old)
        return *old;
    return Error{ErrorCode::BadArgument, installationAdvice(), {}};
}

QString virtualEnvironmentIn(const QString &folder)
{
    const QString hidden = interpreterIn(folder + u"/.venv"_s);
    return hidden.isEmpty() ? interpreterIn(folder + u"/venv"_s) : hidden;
}

} // namespace retrylab
