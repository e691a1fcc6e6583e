#include "handlers/tracing/programlaunch.h"

#include "handlers/sandbox/sandboxlaunch.h"
#include "handlers/sandbox/toolchain.h"
#include "handlers/tracing/shiftedclock.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"
#include "support/platform/boundprocess.h"
#include "support/platform/death.h"
#include "support/platform/startfailure.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

bool isPythonName(const QString &path)
{
    static const QRegularExpression name(uR"(\A(python[\d.]*t?|py)(\.exe)?\z)"_s, QRegularExpression::CaseInsensitiveOption);
    return QFileInfo(path).fileName().contains(name);
}

/// The first line of a script, without "#!" and the line feed. Null if there is none.
QString shebangOf(const QString &path)
{
    QFile file(path);
    const bool isScript = file.open(QIODevice::ReadOnly) && file.read(2) == "#!";
    return isScript ? QString::fromUtf8(file.readLine(1000)).remove(u'\n') : QString();
}

/// Names the interpreter of a Python script that is started by itself.
QStringList withPythonNamed(const QStringList &argv)
{
    QStringList words = shebangOf(argv.constFirst()).simplified().split(u' ');
    if (words.constFirst().endsWith(u"/env"))
        words = words.mid(words.value(1) == u"-S" ? 2 : 1);
    const bool isNamed = isPythonName(words.value(0));
    if (isNamed && (!words.constFirst().contains(u'/') || QFileInfo::exists(words.constFirst())))
        return words + argv;
    const bool hasNoOtherInterpreter = words.value(0).isEmpty() && argv.constFirst().endsWith(u".py", Qt::CaseInsensitive);
    return isNamed || hasNoOtherInterpreter ? QStringList{u"python3"_s} + argv : argv;
}

/// The user's own interpreter is trusted, but not one that came with the program.
ProgramSandbox sandboxForInterpreter(const QString &path, const ProgramSandbox &sandbox)
{
    const QStringList writable = sandbox.writablePaths();
    if (isWithin(QDir::cleanPath(path), writable) || isWithin(QFileInfo(path).canonicalFilePath(), writable))
        return sandbox;
    return {.trust = ProgramSandbox::Trust::Full};
}

/// The standard output of a short helper command. It is empty if the command fails, unless the machine is at fault.
Result<QByteArray> helperOutput(const QStringList &argv, const ProgramSandbox &sandbox)
{
    BoundProcess process;
    if (const auto launched = launchIn(sandbox, process, argv); !launched)
        return blamesMachine(launched.error().detail) ? Result<QByteArray>(launched.error()) : QByteArray();
    if (process.waitForFinished() && process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0)
        return process.readAllStandardOutput();
    if (const QString cause = machineFailureIn(QString::fromLocal8Bit(process.readAllStandardError())); !cause.isEmpty())
        return Error{ErrorCode::CannotStart, argv.constFirst(), cause};
    return QByteArray();
}

Result<QString> nodeBehindShim(const QString &program, const ProgramSandbox &sandbox)
{
    if (!program.endsWith(u"/node") || shebangOf(program).isNull())
        return program;
    const Result<QByteArray> output = helperOutput({program, u"-p"_s, u"process.execPath"_s}, sandbox);
    if (!output)
        return output.error();
    const QFileInfo real(QFile::decodeName(output->trimmed()));
    return real.isAbsolute() && real.isExecutable() ? real.filePath() : program;
}

/// The position of the script or of "-m" among Python's arguments; -1 if the program is given in another way.
qsizetype pythonTargetIn(const QStringList &argv)
{
    static const QRegularExpression simpleOption(uR"(\A-([bBdEIOPqRsSuv]+|[XW].+)\z)"_s);
    for (qsizetype i = 1; i < argv.size(); ++i) {
        if (argv[i] == u"-X" || argv[i] == u"-W")
            ++i;
        else if (!argv[i].contains(simpleOption))
            return (argv[i] == u"-m" ? i + 1 < argv.size() : QFileInfo(argv[i]).isFile() && !argv[i].endsWith(u".pyz")) ? i : -1;
    }
    return -1;
}

Error cannotFollow(const QString &reason)
{
    return {ErrorCode::CannotHold, {}, reason};
}

/// Compares what the runner's self-test announced with what it does. Empty if all hooks work.
QString brokenHookIn(const ProgramEnd &end)
{
    const auto has = [&end](TraceEntry::Kind kind, const QString &text) {
        return std::ranges::any_of(end.trace,
                                   [&](const TraceEntry &one) { return one.kind == kind && one.text.startsWith(text); });
    };
    if (end.reason != ProgramEnd::Reason::Exited || end.code != 0 || end.output != "done\n") {
        const QString error = QString::fromUtf8(end.errorOutput.trimmed().split('\n').constLast());
        return error.isEmpty() ? u"self-test"_s : error;
    }
    for (const QString &operation : {u"open test.txt"_s, u"write test.txt"_s, u"delete test.txt"_s, u"open test-journal"_s,
                                     u"write test-journal"_s, u"fsync test-journal"_s, u"delete test-journal"_s}) {
        if (!has(TraceEntry::Kind::FileOperation, operation))
            return operation;
    }
    return !has(TraceEntry::Kind::Unlock, {})               ? u"xLock"_s
           : !has(TraceEntry::Kind::Statement, u"CREATE"_s) ? u"SQL"_s
                                                            : QString();
}

/// Fails if the machine, and not the build of Python, has made the self-test fail.
Result<> ruleOutMachine(const TracedCommand &selfTest, const ProgramEnd &end)
{
    constexpr qsizetype kProbeBytes = 64 << 10; // More than the self-test writes.
    const QString python = selfTest.argv.constFirst();
    if (const QString cause = causeOfWriteFailure(selfTest.folder + u"/probe"_s, kProbeBytes); !cause.isEmpty())
        return Error{ErrorCode::CannotCreate, selfTest.folder, cause};
    if (const QString cause = machineFailureIn(QString::fromUtf8(end.errorOutput)); !cause.isEmpty())
        return Error{ErrorCode::CannotStart, python, cause};
    if (!end.mayBeHostsFault())
        return Done{};
    const bool wasKilled = end.reason == ProgramEnd::Reason::Signal;
    return Error{ErrorCode::CannotStart, python, wasKilled ? deathText(end.code) : ProgramText::tr("it did not respond")};
}

} // namespace

Result<ProgramLaunch> ProgramLaunch::prepare(const ProgramCommand &command)
{
    // Otherwise a script would be taken for a program without a #! line.
    if (QFile file(command.argv.constFirst()); !file.open(QIODevice::ReadOnly) && !machineFailureIn(file.errorString()).isEmpty())
        return Error{ErrorCode::CannotStart, file.fileName(), file.errorString()};
    ProgramLaunch launch;
    launch.startClockAt(QDateTime::currentDateTimeUtc()); // Files are stamped with the real time.
    const QDir directory(command.directory.isEmpty() ? QDir::currentPath() : command.directory);
    launch.m_sourceFolders << directory.absolutePath();
    QStringList &argv = launch.m_argv = withPythonNamed(command.argv);
    launch.m_sandbox = command.sandbox;
    launch.m_interpreterSandbox = sandboxForInterpreter(argv.constFirst(), command.sandbox);
    for (qsizetype i = 1; i < argv.size(); ++i) {
        const QFileInfo file(directory, argv[i]);
        const bool isScript = file.isFile() && (argv[i].contains(u'.') || argv[i].contains(u'/') || isPythonName(argv[0]));
        if (isScript || (argv[i].startsWith(u"..") && file.exists()))
            argv[i] = QDir::cleanPath(file.absoluteFilePath());
        if (isScript && launch.m_sourceFolders.size() == 1)
            launch.m_sourceFolders << file.absolutePath();
    }
    if (!isPythonName(argv.constFirst())) {
        if (shebangOf(argv.constFirst()).endsWith(u'\r')) {
            const QString text = ProgramText::tr(
                "“%1” has Windows line endings (CRLF), which break its #! line. Save it with LF.");
            return Error{ErrorCode::BadArgument, text.arg(QFileInfo(argv.constFirst()).fileName()), {}};
        }
        const Result<QString> program = nodeBehindShim(argv.constFirst(), launch.m_interpreterSandbox);
        if (!program)
            return program.error();
        launch.useInterpreter(*program);
        return launch;
    }
    const QString name = QFileInfo(argv.constFirst()).fileName(), onPath = QStandardPaths::findExecutable(name);
    const bool isBareName = name == argv.constFirst() || onPath == argv.constFirst();
    QStringList interpreter{name == argv.constFirst() ? onPath : argv.constFirst()};
    if (argv.value(1).startsWith(u"-3") || argv.value(1).startsWith(u"-V:")) // For the py launcher.
        interpreter << argv.takeAt(1);
    if (isBareName && isAnyPython(name)) {
        const auto found = findPython(interpreter.constFirst().isEmpty() ? QStringList() : interpreter);
        if (!found && found.error().code == ErrorCode::CannotStart)
            return found.error();
        static const QRegularExpression minorVersion(QStringLiteral(R"(\d+\.\d+)"));
        const QString wanted = minorVersion.match(interpreter.value(1)).captured();
        if (!wanted.isEmpty() && (!found || (interpreter.constFirst().isEmpty() && !found->version.startsWith(wanted + u'.')))) {
            const QString text = ProgramText::tr(
                "The py launcher is missing or has no Python %1. Use the path of that Python, or remove “%2”.");
            return Error{ErrorCode::BadArgument, text.arg(wanted, interpreter.value(1)), {}};
        }
        if (!found)
            return found.error();
        launch.m_python = *found;
    } else {
        const auto probed = probePython(interpreter, launch.m_interpreterSandbox);
        if (!probed)
            return probed.error();
        launch.m_python = *probed;
    }
    launch.useInterpreter(launch.m_python ? launch.m_python->executable : interpreter.constFirst());
    return launch;
}

void ProgramLaunch::useInterpreter(const QString &executable)
{
    m_argv.first() = executable;
    if (m_sandbox.trust == ProgramSandbox::Trust::Class && m_interpreterSandbox.trust == ProgramSandbox::Trust::Full)
        m_sandbox.readable += installationOf(executable);
    m_sandbox.readable.removeDuplicates();
}

ProgramSandbox ProgramLaunch::sandboxIn(const QString &privateFolder) const
{
    ProgramSandbox sandbox = m_sandbox;
    sandbox.privateFolder = privateFolder;
    return sandbox;
}

Result<> ProgramLaunch::writeRunner(const QString &folder)
{
    if (auto created = createFolder(folder); !created)
        return created;
    m_sandbox.readable += canonicalPaths({folder});
    return FolderState::read(u":/runner"_s).write(folder);
}

Result<> ProgramLaunch::installRunner(const QString &folder, const std::stop_token &stop)
{
    if (!m_python || !m_python->isAtLeast(8))
        return cannotFollow(ProgramText::tr("Following a Python program requires Python 3.8 or later."));
    const qsizetype target = pythonTargetIn(m_argv);
    if (target < 0)
        return cannotFollow(ProgramText::tr("The command names neither a Python file nor a module."));
    const QString scratch = folder + u"/scratch"_s;
    if (const auto written = writeRunner(folder); !written)
        return written.error();
    if (auto created = createFolder(scratch); !created)
        return created;
    m_runnerArgv = m_argv.first(target) << u"-X"_s << u"utf8"_s << folder + u"/start.py"_s << folder;
    m_runnerRequest = QStringList{u"selftest"_s, {}};
    ShiftedClock clock;
    TracedCommand selfTest = commandFor(TracerKind::Python, {scratch + u"/test"_s});
    selfTest.folder = scratch;
    selfTest.sandbox = m_interpreterSandbox;
    selfTest.sandbox.readable << folder;
    selfTest.sandbox.privateFolder = folder + u"/private"_s;
    selfTest.clock = &clock;
    selfTest.stop = stop;
    auto end = runTraced(selfTest);
    if (end && !brokenHookIn(*end).isEmpty() && !stop.stop_requested()) { // The cause may have been temporary.
        if (auto emptied = FolderState().write(scratch); !emptied)
            return emptied;
        end = runTraced(selfTest);
    }
    if (!end)
        return end.error();
    if (const QString broken = brokenHookIn(*end); !broken.isEmpty() && !stop.stop_requested()) {
        if (auto ruledOut = ruleOutMachine(selfTest, *end); !ruledOut)
            return ruledOut;
        return cannotFollow(
            ProgramText::tr("Retry Lab’s hooks do not work with this build of Python (%1).").arg(broken) +
            (m_python->isFromStore()
                 ? u' ' + ProgramText::tr("It is from the Microsoft Store. Install Python from python.org instead.")
                 : QString()));
    }
    const bool isModule = m_argv[target] == u"-m";
    m_runnerRequest = QStringList{isModule ? u"module"_s : u"script"_s} + m_argv.mid(target + isModule);
    return Done{};
}

Result<bool> ProgramLaunch::callSubmitFunction(const QString &folder)
{
    static const QRegularExpression commentOrDocstring(uR"(#[^\n]*|("""|''').*?\1)"_s,
                                                       QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression definition(uR"((?:\A|\n)(?:async\s+)?def\s+submit\s*\()"_s),
        readsArguments(uR"(\b(?:argv|parse_args)\b)"_s);
    constexpr qint64 kLargestScript = 1 << 20;
    const qsizetype target = m_python && m_python->isAtLeast(8) ? pythonTargetIn(m_argv) : -1;
    QFile script(m_argv.value(target));
    if (target + 1 != m_argv.size() || !script.open(QIODevice::ReadOnly))
        return false;
    const QString code = QString::fromUtf8(script.read(kLargestScript)).remove(commentOrDocstring);
    if (!code.contains(definition) || code.contains(readsArguments))
        return false;
    if (const auto written = writeRunner(folder); !written)
        return written.error();
    m_argv.insert(target, folder + u"/call_submit.py"_s);
    return true;
}

Result<QList<SkippedStatement>> ProgramLaunch::skippedStatements() const
{
    const Result<QByteArray> output = helperOutput(m_argv, m_sandbox);
    if (!output)
        return output.error();
    QList<SkippedStatement> all;
    for (const QByteArray &line : output->split('\n')) {
        if (const QList<QByteArray> fields = line.trimmed().split(' '); fields.size() == 3)
            all.append({fields[0].toInt(), fields[1].toInt(), fields[2] == "1"});
    }
    return all;
}

void ProgramLaunch::callFunctionsWith(const QString &service)
{
    m_runnerRequest = QStringList{u"assignment"_s, m_runnerRequest.value(1), service};
}

void ProgramLaunch::startClockAt(const QDateTime &time)
{
    m_epochUs = time.toSecsSinceEpoch() / 60 * 60'000'000 + 123'456;
}

TracedCommand ProgramLaunch::commandFor(TracerKind tracer, const QStringList &arguments) const
{
    // A result must not depend on the host's settings. Python ignores empty variables.
    static const QStringList fixed = u"NO_COLOR=1 LC_ALL=C.UTF-8 PYTHONUTF8=1 PYTHONIOENCODING= PYTHONHASHSEED=random "
                                     "PYTHONUNBUFFERED= PYTHONOPTIMIZE= PYTHONINSPECT= PYTHONWARNINGS= PYTHONDEVMODE= "
                                     "PYTHONSAFEPATH= PYTHON_COLORS=0"_s.split(u' ');
    const bool usesRunner = tracer == TracerKind::Python;
    return {.tracer = tracer,
            .argv = usesRunner ? m_runnerArgv : m_argv + arguments,
            .runnerRequest = usesRunner ? QStringList{QString::number(m_epochUs)} + m_runnerRequest + arguments : QStringList(),
            .folder = {},
            .sandbox = m_sandbox,
            .environment = m_python ? fixed + m_python->environment : fixed};
}

} // namespace retrylab
