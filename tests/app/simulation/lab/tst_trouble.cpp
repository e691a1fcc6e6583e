#include "classroom/results/classroom.h"
#include "course/lessons/lessonreader.h"
#include "course/progress/progress.h"
#include "model/design/designfile.h"
#include "narration/headline.h"
#include "narration/why.h"
#include "simulation/worker/workerprocess.h"
#include "storage/labfile/diskstate.h"
#include "support/files/atomicwrite.h"
#include "support/labtest.h"
#include "support/ordinaryuser.h"
#include "support/terminal.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSettings>
#include <QSignalSpy>
#include <QTimer>

#include <csignal>
#include <functional>
#include <sys/resource.h>
#include <sys/stat.h>

using namespace retrylab;

/// What a run says, and leaves alone, when something it needs is missing or fails.
class TestTrouble : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void missingWorkerProgram()
    {
        UnforkedLabTest lab;
        WorkerPool nobody(QStringLiteral("/nowhere/retrylab-worker"), 1, false);
        Run run(LabTest::experiment(), lab.file(), nobody);
        run.start();
        LabTest::settle(run);
        QVERIFY(run.timeline().latest().error());
        QCOMPARE(run.timeline().latest().error()->code, ErrorCode::WorkerMissing);
        run.askAgain(LabTest::experiment().request); // Goes on without harm.
        run.step();
        run.killWorkers();
    }

    /// While somebody writes to it, as an installer does, a program cannot be started.
    void aWorkerThatCannotBeStartedAtOnce()
    {
        QTemporaryDir folder;
        const QString program = folder.filePath(QStringLiteral("retrylab-worker"));
        QVERIFY(QFile::copy(WorkerPool::defaultProgram(), program));
        QFile busy(program);
        QVERIFY(busy.open(QIODevice::Append));
        WorkerProcess worker(program);
        QSignalSpy ready(&worker, &WorkerProcess::ready), failed(&worker, &WorkerProcess::failed);
        worker.start();
        QTimer::singleShot(0, &busy, [&busy] { busy.close(); });
        QTRY_COMPARE(ready.size(), 1);
        QVERIFY(failed.isEmpty());
    }

    /// Whatever the system has no more of, it is said at once, and nobody waits for what cannot come.
    void lowLimits_data()
    {
        QTest::addColumn<int>("resource");
        QTest::addColumn<int>("limit");
        QTest::addColumn<bool>("mayDo");
        for (int files = 8; files <= 32; files += files < 20 ? 1 : 4)
            QTest::addRow("%d open files", files) << int(RLIMIT_NOFILE) << files << (files > 12);
        for (int processes = 1; processes <= 5; ++processes)
            QTest::addRow("%d processes", processes) << int(RLIMIT_NPROC) << processes << (processes > 3);
    }
    void lowLimits()
    {
        QFETCH(int, resource);
        QFETCH(int, limit);
        QFETCH(bool, mayDo);
        QTemporaryDir folder; // Root has no limit of processes, and its folders may be closed to others.
        QVERIFY(chmod(QFile::encodeName(folder.path()).constData(), 0777) == 0);
        for (const char *program : {"retrylab", "retrylab-worker"})
            QVERIFY(QFile::copy(QCoreApplication::applicationDirPath() + '/' + program, folder.filePath(program)));
        // The sanitizers' leak and vptr checks need files and a thread of their own. Their other checks stay on.
        QVERIFY(writeWhole(folder.filePath("ubsan.supp"), "vptr:*\n"));
        QVERIFY(chmod(QFile::encodeName(folder.filePath("ubsan.supp")).constData(), 0644) == 0);
        const QStringList command{"ASAN_OPTIONS=" + qEnvironmentVariable("ASAN_OPTIONS") + ":detect_leaks=0",
                                  "UBSAN_OPTIONS=" + qEnvironmentVariable("UBSAN_OPTIONS") + ":suppressions=" + folder.filePath("ubsan.supp"),
                                  folder.filePath("retrylab"), "run", "kill-points"};
        const OrdinaryUser user;
        const Ended ended = limitedRun(resource, limit, "env", command);
        QVERIFY2(ended.code == 3 || (mayDo && ended.code == 0), qPrintable(QString("%1: %2").arg(ended.code).arg(ended.err)));
        QVERIFY2((ended.code == 0) == ended.err.isEmpty(), qPrintable(ended.err));
        QVERIFY2(!ended.err.contains("QProcess"), qPrintable(ended.err));
        if (ended.err.contains("worker")) // Not a missing program: the message names the limit.
            QVERIFY2(ended.err.contains(resource == RLIMIT_NOFILE ? "ulimit -n" : "ulimit -u"), qPrintable(ended.err));
    }

    /// Else its learner would seem to have handed in nothing.
    void aHandInThatMayNotBeReadIsNamed()
    {
        QTemporaryDir folder;
        QVERIFY(chmod(QFile::encodeName(folder.path()).constData(), 0755) == 0);
        QFile file(folder.filePath("a.md"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.setPermissions({}));
        const OrdinaryUser user;
        const auto classroom = readClassroom(folder.path(), {});
        QVERIFY(classroom);
        QCOMPARE(classroom->notes.size(), 1);
        QCOMPARE(classroom->notes[0].file, "a.md");
    }

    /// A disk with no room leaves what was there, and nothing half beside it.
    void fullDiskLeavesWhatWasThere_data()
    {
        using Writer = std::function<bool(const QString &path)>;
        QTest::addColumn<Writer>("write");
        QTest::newRow("lab file") << Writer([](const QString &path) { return bool(LabFile::create(path + ".new")); });
        QTest::newRow("design") << Writer([](const QString &path) { return bool(saveDesign(*findDesign(u"outbox"), path)); });
        QTest::newRow("figure or table") << Writer([](const QString &path) { return bool(writeWhole(path, QByteArray(100, 'x'))); });
        QTest::newRow("progress") << Writer([](const QString &path) { return bool(Progress().save(path)); });
        QTest::newRow("lesson template") << Writer([](const QString &path) { return bool(makeLesson(path + ".new")); });
        QTest::newRow("after a power cut") << Writer([](const QString &path) {
            DiskState state;
            state[FileRole::Database] = QByteArray(100, 'x');
            return bool(writeState(state, QFileInfo(path).path(), "new"));
        });
        QTest::newRow("settings") << Writer([](const QString &path) {
            QSettings settings(path, QSettings::IniFormat);
            settings.setValue("key", "value");
            settings.sync();
            return settings.status() == QSettings::NoError;
        });
    }
    void fullDiskLeavesWhatWasThere()
    {
        QFETCH(std::function<bool(const QString &path)>, write);
        const QTemporaryDir folder;
        const QString path = folder.filePath("mine");
        QFile before(path);
        QVERIFY(before.open(QIODevice::WriteOnly) && before.write("[mine]\n") == 7);
        before.close();
        std::signal(SIGXFSZ, SIG_IGN); // Then write() fails as it does on a full disk.
        rlimit usual;
        getrlimit(RLIMIT_FSIZE, &usual);
        const rlimit full{0, usual.rlim_max};
        setrlimit(RLIMIT_FSIZE, &full);
        const bool isWritten = write(path);
        setrlimit(RLIMIT_FSIZE, &usual);
        QVERIFY(!isWritten);
        QVERIFY(before.open(QIODevice::ReadOnly));
        QCOMPARE(before.readAll(), "[mine]\n");
        QCOMPARE(QDir(folder.path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot), QStringList("mine"));
    }

    void fileThatVanishes()
    {
        UnforkedLabTest lab;
        Run run(LabTest::experiment(), lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        QVERIFY(QFile::remove(lab.file()));
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        QVERIFY(run.timeline().latest().error());
        QVERIFY(!QFileInfo::exists(lab.file()));
    }

    /// A run file of version 1 can start after a power cut that left nothing to open.
    void powerCutThatLeftNothingToOpen()
    {
        Experiment experiment = LabTest::experiment();
        Timeline timeline;
        timeline.start(experiment);
        for (const EventKind kind : {EventKind::RunStarted, EventKind::Failed}) {
            Event event;
            event.kind = kind;
            event.error = Error{ErrorCode::NotADatabase, "lab.sqlite", {}};
            timeline.append(event);
        }
        const Moment &last = timeline.latest();
        QVERIFY(last.error() && last.damage().jobs && last.damage().records);
        QCOMPARE(last.verdict(), Verdict::Corrupt);
        QCOMPARE(explain(last).verdict, Judgement(Verdict::Corrupt));
    }

    /// Then no table is empty: it is not known what they hold.
    void damagedAtTheStart()
    {
        UnforkedLabTest lab;
        QFile file(lab.file());
        QVERIFY(file.open(QIODevice::ReadWrite) && file.write(QByteArray(4096, 'x')) == 4096);
        file.close();
        const Timeline timeline = lab.run(LabTest::experiment());
        QVERIFY(timeline.latest().error());
        QVERIFY(timeline.latest().damage().jobs && timeline.latest().damage().records);
        QCOMPARE(timeline.latest().verdict(), Verdict::Corrupt);
    }

    void fileIsGoneAtTheStart()
    {
        UnforkedLabTest lab;
        QVERIFY(QFile::remove(lab.file()));
        const Timeline timeline = lab.run(LabTest::experiment());
        QVERIFY(timeline.latest().error());
        QCOMPARE(timeline.latest().error()->code, ErrorCode::FileMissing);
    }

    /// No room for another page: the worker's step fails and is rolled back, and the run stops without a verdict.
    void fullDisk()
    {
        UnforkedLabTest lab;
        std::signal(SIGXFSZ, SIG_IGN); // The worker inherits that, and then gets an error from write().
        rlimit before;
        getrlimit(RLIMIT_FSIZE, &before);
        const rlimit full{rlim_t(QFileInfo(lab.file()).size()), before.rlim_max};
        WorkerPool pool(WorkerPool::defaultProgram(), 0, false);
        Experiment experiment = LabTest::experiment();
        experiment.request.payload = QString(200'000, u'x');
        experiment.policy.tries = 2;
        Run run(experiment, lab.file(), pool);
        run.setPace(Run::Paused);
        run.start();
        setrlimit(RLIMIT_FSIZE, &full);
        run.setPace(Run::Unlimited);
        QTRY_VERIFY(countOf(run.timeline(), EventKind::WorkerStarted) > 0);
        setrlimit(RLIMIT_FSIZE, &before);
        LabTest::settle(run);
        const Moment &end = run.timeline().latest();
        QVERIFY(repliesOf(run.timeline()).isEmpty());
        QVERIFY(!outcomeOf(end).verdict && !explain(end).verdict && !headlineOf(end).verdict);
        QVERIFY2(headlineOf(end).detail.contains(qt_error_string(EFBIG)), qPrintable(headlineOf(end).whole()));
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("0,0"));
    }
};

RETRYLAB_TEST(TestTrouble)
#include "tst_trouble.moc"
