#include "handlers/checks/programstage.h"
#include "handlers/tracing/pythonfinder.h"
#include "support/files/atomicwrite.h"
#include "support/labtest.h"
#include "support/programtest.h"
#include "support/terminal.h"

#include <QDir>
#include <QScopeGuard>

#include <thread>

using namespace retrylab;

/// The Python runner, the fallbacks from it, finding Python, and independence of the host.
class TestProgramTracers : public QObject
{
    Q_OBJECT

    using Status = CheckResult::Status;
    std::unique_ptr<QTemporaryDir> m_folder;

    QString write(const QString &name, const QByteArray &text, bool isExecutable = false) const
    {
        QString path = m_folder->filePath(name);
        if (!QDir().mkpath(QFileInfo(path).path()) || !writeWhole(path, text))
            qFatal("cannot write %s", qPrintable(path));
        if (isExecutable)
            QFile::setPermissions(path, QFile::permissions(path) | QFile::ExeOwner);
        return path;
    }
    static QByteArray contentsOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    /// The correct template, with code before its last line.
    QString correctAfter(const QByteArray &code) const
    {
        return write("mine.py", contentsOf(kProgramTemplates + "submit.py").replace("\nprint(", "\n" + code + "\nprint("));
    }
    static ProgramReport check(const QString &command, const QList<ProgramCheck> &checks = {},
                               const QList<TracerKind> &tracers = ProgramAttackOptions().tracers)
    {
        ProgramAttackOptions options;
        options.cutsPower = true;
        options.checks = QList{ProgramCheck::NewRequest, ProgramCheck::Replay} + checks;
        options.tracers = tracers;
        return testProgram(command, options);
    }

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void traceHasStatementsFileOperationsAndRepliesWithTheirLines()
    {
        const QString source = write("mine.py", "import sqlite3, sys\n"
                                                "db = sqlite3.connect(sys.argv[1])\n"
                                                "db.set_trace_callback(lambda sql: None)\n"
                                                "job = db.execute('INSERT INTO jobs VALUES(NULL, ?)', sys.argv[4:]).lastrowid\n"
                                                "db.commit()\n"
                                                "open(sys.argv[1] + '.log', 'a').write('done')\n"
                                                "print('NEW', job, end='')\n");
        const ProgramReport report = check(source);
        QCOMPARE(report.tracer, TracerKind::Python);
        QCOMPARE(failureIds(report), "replay duplicate");
        QStringList trace;
        for (const TraceEntry &entry : report.failures().constFirst().steps.constFirst().result.runs.constFirst().end.trace)
            trace << QString::number(entry.source.value_or(SourceLine()).line) + u' ' + entry.text;
        trace.removeDuplicates();
        QCOMPARE(trace.join(", "),
                 "2 open lab.sqlite, 4 BEGIN, 4 INSERT INTO jobs VALUES(NULL, 'report'), 4 open lab.sqlite-journal, "
                 "4 write lab.sqlite-journal, 5 COMMIT, 5 write lab.sqlite-journal, 5 fsync lab.sqlite-journal, "
                 "5 fsync ., 5 write lab.sqlite, 5 fsync lab.sqlite, 5 delete lab.sqlite-journal, 5 , "
                 "6 open lab.sqlite.log, 6 write lab.sqlite.log, 7 NEW 1");
    }

    void followedPrograms_data()
    {
        QTest::addColumn<QByteArray>("code");
        Sample sample = Sample::everyNth(4);
        const auto row = [&sample](const char *name, const QByteArray &code) { sample.newRow(name) << code; };
        row("rewraps its output", "import io; sys.stdout = io.TextIOWrapper(sys.stdout.detach(), encoding='utf-8')");
        row("reopens its output", "sys.stdout = open(1, 'w', closefd=False)");
        row("logs",
            "import logging; logging.basicConfig(filename=sys.argv[1] + '.log', format='%(asctime)s'); logging.error('')");
        row("replaces a file",
            "import os, tempfile\n"
            "with tempfile.NamedTemporaryFile(dir=os.path.dirname(sys.argv[1]), delete=False) as f: f.write(b'x')\n"
            "os.replace(f.name, sys.argv[1] + '.last')");
        row("uses asyncio", "import asyncio; asyncio.run(asyncio.sleep(0.001))");
        row("describes the system", "import platform, uuid; platform.platform(); uuid.uuid1()");
        row("runs in a thread",
            "import threading; threading.Thread(target=lambda: print(submit(*sys.argv[1:]))).start(); sys.exit()");
        row("replies at exit", "import atexit; atexit.register(print, submit(*sys.argv[1:])); sys.exit()");
        row("exits at once", "import os; os.write(1, submit(*sys.argv[1:]).encode()); os._exit(0)");
        row("is the main module", "assert __name__ == '__main__' and sys.argv[0] == __file__ and sys.stdin.read() == ''");
        row("sleeps in simulated time",
            "import datetime, time; start = datetime.datetime.now(); time.sleep(100)\n"
            "assert type(start) is datetime.datetime and (datetime.datetime.now() - start).seconds >= 100");
        row("finds the VFS without symbols",
            "from retrylab_runner import vfs; import ctypes\n"
            "vfs.sqlite3 = sys.modules['_sqlite3']\n"
            "assert ctypes.string_at(vfs._Vfs.from_address(vfs.default_vfs_by_pointers()).zName) == b'unix'");
    }
    SAMPLED void followedPrograms()
    {
        QFETCH(QByteArray, code);
        const ProgramReport report = check(testPython() + u' ' + correctAfter(code));
        QVERIFY2(report.tracer == TracerKind::Python, qPrintable(report.fallbackReason));
        QVERIFY2(report.count(Status::Passed) == 2, qPrintable(problemsOf(report)));
    }

    void unfollowedPrograms_data()
    {
        QTest::addColumn<QByteArray>("code");
        QTest::addColumn<QString>("reason");
        Sample sample = Sample::everyNth(7);
        const auto row = [&sample](const char *name, const QByteArray &code, const QString &reason) {
            sample.newRow(name) << code << reason;
        };
        row("process", "import os; os.system('true')", "starts another process (os.system, mine.py:25)");
        row("process on a retry",
            "import os\nif sqlite3.connect(sys.argv[1]).execute('SELECT * FROM jobs').fetchall(): os.system('true')",
            "starts another process");
        row("socket", "import os, socket; socket.socket(socket.AF_UNIX).bind(sys.argv[1] + '.s'); os.remove(sys.argv[1] + '.s')",
            "uses a socket");
        row("library", "import ctypes; ctypes.CDLL('libm.so.6')", "loads native code");
        row("raw file", "import io; io.FileIO(sys.argv[1] + '.raw', 'w').write(b'x')", "cannot follow (lab.sqlite.raw");
        row("unannounced write", "import os; os.pwrite(os.open(sys.argv[1] + '.p', os.O_CREAT | os.O_RDWR), b'x', 0)",
            "cannot follow (lab.sqlite.p)");
        row("unannounced output", "import os; os.writev(1, [b'hello\\n'])", "cannot follow (stdout");
    }
    SAMPLED void unfollowedPrograms()
    {
        QFETCH(QByteArray, code);
        QFETCH(QString, reason);
        const QString command = testPython() + u' ' + correctAfter(code);
        const ProgramReport onLinux = check(command);
        QCOMPARE(onLinux.tracer, TracerKind::Seccomp);
        QVERIFY2(onLinux.count(Status::Passed) == 2, qPrintable(problemsOf(onLinux)));
        QVERIFY2(programSummary(onLinux).join(u' ').contains(reason), qPrintable(onLinux.fallbackReason));

        const ProgramReport elsewhere = check(command, {ProgramCheck::Kill}, {TracerKind::Python, TracerKind::None});
        QCOMPARE(elsewhere.count(Status::Passed), 2);
        QCOMPARE(elsewhere.resultOf(ProgramCheck::Kill).status, Status::NotRun);
        QVERIFY(checkDetails(elsewhere.resultOf(ProgramCheck::Kill)).constFirst().contains(reason));
        QVERIFY(!elsewhere.complete);
    }

    SLOW void untracedProgramPassesNoFaultStage()
    {
        const Ended ended = retrylabRun(
            {"attack", "--program", "sh " + kProgramTemplates + "submit.sh", "--tracer", "portable", "--format", "csv"});
        QCOMPARE(ended.code, 3);
        QVERIFY2(ended.out.contains("\nkill,,,,,,,,,,not-run") && !ended.out.contains("\nreplay"), qPrintable(ended.out));
    }

    void brokenHookIsNoticed()
    {
        write("site/sitecustomize.py", "import sys\nsys.addaudithook = lambda hook: None\n");
        const auto variables = withVariables({{"PYTHONPATH", m_folder->filePath("site")}});
        const ProgramReport report = check(testPython() + u' ' + correctAfter({}));
        QCOMPARE(report.tracer, TracerKind::Seccomp);
        QVERIFY2(report.fallbackReason.contains("hooks do not work"), qPrintable(report.fallbackReason));
    }

    void commandForms_data()
    {
        QTest::addColumn<QString>("command");
        Sample sample = Sample::everyNth(4);
        for (const char *command : {"mine.py", "python mine.py", "py -u -X dev mine.py", "py -3 mine.py", "py -V:3 mine.py",
                                    "python3 -m mine", "./crlf"})
            sample.newRow(command) << command;
    }
    /// The program also imports a module beside it, and reads a file by a relative path.
    SAMPLED void commandForms()
    {
        QFETCH(QString, command);
        const QByteArray source = contentsOf(correctAfter("import helper; assert open('notes.txt').read() == helper.text"));
        write("notes.txt", "text");
        write("helper.py", "text = 'text'");
        write("crlf", QByteArray("#!/usr/bin/env python3\n" + source).replace("\n", "\r\n"), true);
        const QTemporaryDir scratch;
        const auto variables = withVariables({{"PATH", QFileInfo(testPython()).path()}});
        const ProgramReport report = attackProgram({.command = *ProgramCommand::fromText(command, m_folder->path()),
                                                    .request = {"scope", "id", "payload"},
                                                    .folder = scratch.path(),
                                                    .checks = {ProgramCheck::NewRequest}});
        QVERIFY2(report.count(Status::Passed) == 1, qPrintable(problemsOf(report)));
        QCOMPARE(report.tracer, TracerKind::Python);
    }

    void shellScriptWithCrlfIsExplained()
    {
        QVERIFY(problemsOf(check(write("mine.sh", "#!/bin/sh\r\necho NEW 1\r\n", true))).contains("Windows line endings"));
    }

    void findsPython()
    {
        const QString real = QFileInfo(testPython()).canonicalFilePath();
        const auto variables = withVariables(
            {{"PATH", m_folder->filePath("path")}, {"HOME", m_folder->path()}, {"VIRTUAL_ENV", ""}, {"CONDA_PREFIX", ""}});
        const auto install = [&](const QString &name) {
            const QString path = m_folder->filePath(name);
            QVERIFY(QDir().mkpath(QFileInfo(path).path()) && QFile::link(real, path));
            const auto python = findPython();
            QVERIFY(python && python->isAtLeast(8));
            QCOMPARE(python->executable, path);
        };
        write("path/python3", "#!/bin/sh\nexit 49\n", true); // Like the Microsoft Store's stub.
        // Each takes precedence over those before it.
        install("miniconda3/bin/python3");
        install("path/py");
        install("path/python");
        qputenv("CONDA_PREFIX", m_folder->filePath("conda").toUtf8());
        install("conda/bin/python3");
        qputenv("VIRTUAL_ENV", m_folder->filePath(".venv").toUtf8());
        install(".venv/bin/python3");
        QCOMPARE(ProgramCommand::fromFile(correctAfter({}))->argv.constFirst(), m_folder->filePath(".venv/bin/python3"));
    }

    void saysHowToInstallPython()
    {
        const auto variables = withVariables(
            {{"PATH", m_folder->path()}, {"HOME", m_folder->path()}, {"VIRTUAL_ENV", ""}, {"CONDA_PREFIX", ""}});
        const Ended ended = retrylabRun({"attack", "--program", "python3 " + correctAfter({})});
        QCOMPARE(ended.code, 2);
        QVERIFY2(ended.err.contains("apt install python3"), qPrintable(ended.err));
    }

    void hostSettingsChangeNothing()
    {
        const auto variables = withVariables({{"PYTHONHASHSEED", "1"}, {"TZ", "EST5"}, {"LC_ALL", "C"}, {"PYTHONOPTIMIZE", "1"}});
        QCOMPARE(failureIds(testProgram(kTestPrograms + "samples/wrong-python-hash.py")), "replay wrong-answer");
        const QString needsUtc = correctAfter("import time\nif time.timezone or not __debug__: sys.exit()");
        QCOMPARE(check(needsUtc).count(Status::Passed), 2);
    }

    void hardCodedDatabaseStaysOutOfTheUsersFolder()
    {
        const QString source = write("mine.py",
                                     "import sqlite3\nsqlite3.connect('lab.db').execute('CREATE TABLE t(a)')\nprint('NEW 1')");
        const QString current = QDir::currentPath();
        const auto restore = qScopeGuard([&current] { QDir::setCurrent(current); });
        QDir::setCurrent(m_folder->path());
        for (const TracerKind tracer : {TracerKind::Python, TracerKind::Seccomp}) {
            const QString problem = problemsOf(check(source, {}, {tracer}));
            QVERIFY2(problem.contains("never modified") && problem.contains("It wrote to lab.db instead"), qPrintable(problem));
            QCOMPARE(QDir().entryList(QDir::Files), QStringList{"mine.py"});
        }
    }

    void reportsShowTheCause_data()
    {
        QTest::addColumn<QString>("stages");
        QTest::addColumn<QStringList>("parts");
        QTest::addColumn<QString>("failing");
        const auto row = [](const char *file, const QString &stages, const QString &failing, const QStringList &parts) {
            QTest::newRow(file) << stages << parts << failing;
        };
        row("wrong-forgot-commit.py", "F----", "first", {"Execute COMMIT"});
        row("wrong-retry-loop-no-rollback.py", "PPFFP", "full-disk lock-timeout",
            {"COMMIT times out", "rollback.py:13: COMMIT", "Reply: REPLAY 1", "committed after an error"});
        row("wrong-local-time-expiry.py", "PFPPP", "late-retry", {"time zone is UTC−10", "in UTC"});
        row("wrong-slip-conflict-word.py", "PFPPP", "other-payload", {"“CONFLICT” is not a valid reply"});
        row("wrong-deletes-journal.py", "PPFP-", "kill", {"leaves: lab.sqlite-journal", "deletes the -journal or -wal file"});
        row("wrong-print-before-commit.py", "PPFF-", "kill lock-timeout", {"Reply: NEW 1", "Line 15 prints the reply while"});
    }
    /// One bug fails at most one check in a stage.
    SLOW EXHAUSTIVE void reportsShowTheCause()
    {
        QFETCH(const QStringList, parts);
        QFETCH(const QString, failing);
        const HistorySample histories(checksNamed(failing));
        const ProgramReport report = check(kTestPrograms + "samples/" + QTest::currentDataTag(), handlerAssignment().checks());
        QTEST(stageLetters(report), "stages");
        QCOMPARE(report.count(Status::Failed), stageLetters(report).count('F'));
        for (const QString &part : parts)
            QVERIFY2(problemsOf(report).contains(part), qPrintable(problemsOf(report)));
    }

    void rawOutputIsShown()
    {
        const QString source = write("mine.py", contentsOf(kProgramTemplates + "starter.py") + "print('<b>bye</b>')");
        QVERIFY(problemsOf(check(source)).contains("Output:\n      NEW 2\n      <b>bye</b>"));
    }

    /// Its journals contain the super-journal's random, absolute path.
    SLOW void commitAcrossAttachedDatabasesNeedsFewStates()
    {
        const QString source = write(
            "mine.py",
            contentsOf(kTestPrograms + "samples/wrong-attach-wal.py").replace("journal_mode=WAL", "journal_mode=DELETE"));
        const ProgramReport report = check(source, {ProgramCheck::OtherId, ProgramCheck::Kill, ProgramCheck::KillSequences});
        QVERIFY2(report.count(Status::Passed) == 5, qPrintable(problemsOf(report)));
        QVERIFY2(report.states <= 6 && report.killPoints > 30, qPrintable(QString::number(report.states)));
    }

    /// With the clock a day ahead, a deadline that is not moved back would block for that long.
    void preloadedClockCoversC11AndTimedWaits()
    {
        const QByteArray
            expiry = "struct timespec now; timespec_get(&now, TIME_UTC);"
                     "sem_t never; sem_init(&never, 0, 0); sem_timedwait(&never, &now);"
                     "pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER; pthread_cond_t signal = PTHREAD_COND_INITIALIZER;"
                     "pthread_mutex_lock(&mutex); pthread_cond_timedwait(&signal, &mutex, &now);"
                     "clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &now, NULL);"
                     "run(\"CREATE TABLE IF NOT EXISTS used(at)\");"
                     "run(sqlite3_mprintf(\"DELETE FROM requests WHERE (SELECT max(at) FROM used) < %ld - 600\", now.tv_sec));"
                     "run(sqlite3_mprintf(\"INSERT INTO used VALUES(%ld)\", now.tv_sec));"
                     "run(\"BEGIN IMMEDIATE\")";
        const QString source = write("mine.c",
                                     "#include <pthread.h>\n#include <semaphore.h>\n#include <time.h>\n" +
                                         contentsOf(kProgramTemplates + "submit.c").replace("run(\"BEGIN IMMEDIATE\")", expiry));
        compileWithSqlite(source, source + ".out", {"-pthread"});
        using enum ProgramCheck;
        QCOMPARE(failureIds(check(source + ".out", {OtherId, OtherPayload, LateRetry})),
                 "late-retry duplicate, late-retry reused-id");
    }

    void openFileDescriptionLocks_data()
    {
        QTest::addColumn<int>("tracer");
        QTest::newRow("Python") << int(TracerKind::Python);
        QTest::newRow("seccomp") << int(TracerKind::Seccomp);
    }
    SLOW void openFileDescriptionLocks()
    {
        QFETCH(int, tracer);
        const QString source = correctAfter(
            "import fcntl, struct; lock = open(sys.argv[1] + '.lock', 'w')\n"
            "fcntl.fcntl(lock, fcntl.F_OFD_SETLKW, struct.pack('hhqqi4x', fcntl.F_WRLCK, 0, 0, 0, 0))");
        const ProgramReport report = check(testPython() + u' ' + source, {ProgramCheck::Race}, {TracerKind(tracer)});
        QVERIFY2(report.count(Status::Passed) == 3, qPrintable(problemsOf(report)));
    }

    /// A lock that another thread holds during fork() stays locked in the child. Sanitizers lock when a thread starts.
    void programsStartWhileOtherThreadsStartAndEnd()
    {
        const std::jthread churn([](const std::stop_token &stop) {
            while (!stop.stop_requested())
                std::thread([] {}).join();
        });
        for (int start = 0; start < 200; ++start) {
            const auto end = runTraced({.argv = {"/bin/echo", "hello"}, .folder = m_folder->path()});
            QVERIFY(end);
            QCOMPARE(end->output, "hello\n");
        }
    }
};

RETRYLAB_TEST(TestProgramTracers)
#include "tst_programtracers.moc"
