#include "simulation/lab/lab.h"
#include "support/labtest.h"
#include "support/ordinaryuser.h"
#include "support/terminal.h"

#include <QDir>
#include <QFileInfo>
#include <QRandomGenerator>
#include <QSqlQuery>

#include <csignal>
#include <functional>
#include <sys/stat.h>

using namespace retrylab;

namespace {

using FileFault = std::function<void(const QString &file)>;

/// A program that is started instead of a worker.
QString programOf(const QTemporaryDir &folder, const QString &script)
{
    const QString path = folder.filePath("program");
    QFile file(path);
    const bool written = file.open(QIODevice::WriteOnly) && file.write("#!/bin/sh\n" + script.toUtf8() + '\n') > 0;
    return written && file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner) ? path : QString();
}

void write(const QString &path, const QByteArray &bytes)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadWrite) && file.write(bytes) == bytes.size());
}

/// As editors and copying programs do it: a file of its own, moved over the old one.
void replace(const QString &path, const FileFault &make)
{
    const QString other = path + ".other";
    make(other);
    QCOMPARE(::rename(QFile::encodeName(other).constData(), QFile::encodeName(path).constData()), 0);
}

/// Calls what it is given once, when this has happened. The run goes step by step, so that the worker waits meanwhile.
void when(Run &run, const std::function<bool(const Event &)> &isIt, const std::function<void()> &then)
{
    run.setPace(1);
    QObject::connect(&run, &Run::happened, &run, [isIt, then, done = false](const Event &event) mutable {
        if (!done && isIt(event)) {
            done = true;
            then();
        }
    });
}

int errorsOf(const Timeline &timeline, ErrorCode code)
{
    int n = 0;
    for (const Event &event : timeline.events())
        n += event.error && event.error->code == code;
    return n;
}

} // namespace

/// Whatever happens to the files and processes of a run: it ends, it says what is wrong, and the next one works.
class TestFaults : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void fileFaults_data()
    {
        QTest::addColumn<FileFault>("fault");
        QTest::addColumn<int>("said"); // While the file is open; Corrupt may also be the verdict, and not be noticed at once.
        QTest::addColumn<int>("next"); // By the next run; -1: it works.
        const auto row = [](const char *name, ErrorCode said, int next, const FileFault &fault) {
            QTest::newRow(name) << fault << int(said) << next;
        };
        row("deleted", ErrorCode::FileMissing, int(ErrorCode::FileMissing), [](const QString &file) { QVERIFY(QFile::remove(file)); });
        row("its folder moved away", ErrorCode::FileMissing, int(ErrorCode::FileMissing), [](const QString &file) {
            const QString folder = QFileInfo(file).path();
            QVERIFY(QDir().rename(folder, folder + "-elsewhere"));
        });
        row("replaced by a text", ErrorCode::FileReplaced, int(ErrorCode::NotADatabase), [](const QString &file) {
            replace(file, [](const QString &path) { write(path, "Dear diary"); });
        });
        row("replaced by another lab file", ErrorCode::FileReplaced, -1, [](const QString &file) {
            replace(file, [](const QString &path) { QVERIFY(LabFile::create(path, true, LabFile::Care::Scratch)); });
        });
        row("emptied", ErrorCode::Corrupt, int(ErrorCode::NotADatabase), [](const QString &file) { QVERIFY(QFile::resize(file, 0)); });
        row("cut in half", ErrorCode::Corrupt, int(ErrorCode::Corrupt), [](const QString &file) {
            QVERIFY(QFile::resize(file, QFileInfo(file).size() / 2));
        });
        row("overwritten", ErrorCode::Corrupt, int(ErrorCode::NotADatabase), [](const QString &file) {
            QByteArray noise(QFileInfo(file).size(), '\0');
            QRandomGenerator(1).generate(noise.begin(), noise.end());
            write(file, noise);
        });
    }
    void fileFaults()
    {
        QFETCH(FileFault, fault);
        QFETCH(int, said);
        QFETCH(int, next);
        for (const auto &[journal, atWork] : {std::pair(Journal::Delete, true), {Journal::Delete, false}, {Journal::Wal, true}, {Journal::Wal, false}}) {
            UnforkedLabTest lab;
            QVERIFY(QDir().mkdir(lab.folder() + "/in"));
            const QString file = lab.folder() + "/in/lab.sqlite";
            QVERIFY(LabFile::create(file, true, LabFile::Care::Scratch));
            Experiment experiment = LabTest::experiment();
            experiment.file = {journal, Synchronous::Off};
            const auto end = [&](Run &run) {
                run.start();
                LabTest::settle(run);
            };
            {
                Run run(experiment, file, lab.pool());
                if (atWork) // Inside the transaction, before COMMIT.
                    when(run, [](const Event &e) { return e.kind == EventKind::StepReached && e.step == 4; }, [&] { fault(file); });
                end(run);
                if (!atWork) {
                    fault(file);
                    run.askAgain(experiment.request);
                    LabTest::settle(run);
                }
                const Moment &last = run.timeline().latest();
                const auto &error = last.error();
                if (said == int(ErrorCode::Corrupt)) {
                    // In a database only SQLite can see what is wrong. With a WAL it goes by that, and rightly.
                    QVERIFY(last.verdict() == Verdict::Corrupt || journal == Journal::Wal);
                    QVERIFY(!error || error->code == ErrorCode::Corrupt || error->code == ErrorCode::NotADatabase);
                } else {
                    QVERIFY(error);
                    QCOMPARE(int(error->code), said);
                    // Whoever works in a file that nobody can find any more has no answer to give.
                    QCOMPARE(repliesOf(run.timeline()).size(), atWork ? 0 : 1);
                }
                QVERIFY(!error || error->text().contains(file));
                QVERIFY(!error || describedEvents(run.timeline()).contains("error"));
            }
            {
                Run run(experiment, file, lab.pool());
                end(run);
                const auto &error = run.timeline().latest().error();
                if (next < 0)
                    QVERIFY(!error);
                else if (said == int(ErrorCode::Corrupt)) // Which of them depends on what was still written.
                    QVERIFY(error ? error->code == ErrorCode::Corrupt || error->code == ErrorCode::NotADatabase : journal == Journal::Wal);
                else
                    QCOMPARE(int(error->code), next);
            }
            QFile::remove(file);
            for (int i = 1; i < DiskFiles::count; ++i)
                QFile::remove(file + DiskFiles::suffix(i));
            QVERIFY(QDir().mkpath(QFileInfo(file).path()));
            QVERIFY(LabFile::create(file, true, LabFile::Care::Scratch)); // A new file, and all is well.
            Run run(experiment, file, lab.pool());
            end(run);
            QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
        }
    }

    void pausedFileGoes_data()
    {
        QTest::addColumn<Journal>("journal");
        QTest::addColumn<QString>("way"); ///< Up to the pause; empty: to the question after a death.
        for (const Journal journal : {Journal::Delete, Journal::Wal}) {
            QTest::addRow("%s, before INSERT", qPrintable(journalWord(journal))) << journal << "1 1";
            QTest::addRow("%s, before COMMIT", qPrintable(journalWord(journal))) << journal << "1 1 1 1";
            QTest::addRow("%s, inside COMMIT", qPrintable(journalWord(journal))) << journal << "1 1 1 1 1.2";
            QTest::addRow("%s, at the question", qPrintable(journalWord(journal))) << journal << "";
        }
    }
    /// While a run is paused, its file is replaced, moved or deleted: it ends and says so, and whatever is there now keeps every
    /// byte, also when it is read next, since no journal of ours lies beside it.
    void pausedFileGoes()
    {
        QFETCH(Journal, journal);
        QFETCH(QString, way);
        for (const char *fate : {"replaced", "moved", "deleted"}) {
            UnforkedLabTest lab;
            const QString file = lab.file(), moved = lab.folder() + "/elsewhere.sqlite";
            Experiment experiment = LabTest::experiment(u"one-commit", way.isEmpty() ? std::optional<QString>("before-commit") : std::nullopt);
            experiment.file = {journal, Synchronous::Off};
            experiment.schedule = *scheduleFromText(way);
            Run run(experiment, file, lab.pool());
            bool isAsked = false;
            connect(&run, &Run::questionRaised, this, [&isAsked] { isAsked = true; });
            run.pauseAfterCrash(way.isEmpty() ? raisesQuestion : Run::PausePredicate());
            run.setPace(way.isEmpty() ? 1 : int(Run::Paused));
            run.start();
            if (!way.isEmpty())
                run.step(); // The request is sent.
            for (qsizetype turn = 0; turn < experiment.schedule.size(); ++turn) {
                QTRY_VERIFY(!run.choices().isEmpty());
                run.step();
            }
            QTRY_VERIFY(way.isEmpty() ? isAsked : !run.choices().isEmpty());
            QByteArray theirs;
            if (fate == QByteArray("replaced")) {
                replace(file, [&](const QString &path) {
                    QVERIFY(LabFile::create(path, true, LabFile::Care::Scratch));
                    QCOMPARE(sqliteShell(path, "INSERT INTO jobs VALUES(77, 'theirs')").code, 0);
                    QFile other(path);
                    QVERIFY(other.open(QIODevice::ReadOnly));
                    theirs = other.readAll();
                });
            } else if (fate == QByteArray("moved")) {
                QVERIFY(QFile::rename(file, moved));
            } else {
                QVERIFY(QFile::remove(file));
            }
            run.setPace(Run::Unlimited);
            LabTest::settle(run);
            const auto &error = run.timeline().latest().error();
            QVERIFY(error);
            QCOMPARE(error->code, theirs.isEmpty() ? ErrorCode::FileMissing : ErrorCode::FileReplaced);
            QCOMPARE(countOf(run.timeline(), EventKind::Failed), 1);
            QCOMPARE(repliesOf(run.timeline()).size(), 0);
            QCOMPARE(QFile::exists(file), !theirs.isEmpty());
            if (!theirs.isEmpty()) {
                QCOMPARE(sqliteShell(file, "SELECT id, payload FROM jobs; SELECT count(*) FROM requests; PRAGMA integrity_check").out,
                         "77|theirs\n0\nok\n");
                QFile now(file);
                QVERIFY(now.open(QIODevice::ReadOnly));
                QCOMPARE(now.readAll(), theirs);
            }
            if (QFile::exists(moved))
                QCOMPARE(sqliteShell(moved, "PRAGMA integrity_check").out, "ok\n");
        }
    }

    /// A worker that cannot open the file says why, and nothing else.
    void fileIsGoneWhenTheWorkerComes()
    {
        for (const QStringView design : {u"one-commit", u"outbox"}) {
            UnforkedLabTest lab;
            Run run(LabTest::experiment(design), lab.file(), lab.pool());
            when(run, [](const Event &e) { return e.kind == EventKind::RequestSent; }, [&] { QVERIFY(QFile::resize(lab.file(), 0)); });
            run.start();
            LabTest::settle(run);
            QVERIFY(errorsOf(run.timeline(), ErrorCode::NotADatabase) > 0);
            QCOMPARE(errorsOf(run.timeline(), ErrorCode::Protocol), 0);
        }
    }

    /// The services have a file of their own. What is wrong with it is no fault of the lab file.
    void servicesFileIsNoDatabase()
    {
        UnforkedLabTest lab;
        QCOMPARE(lab.run(LabTest::experiment()).latest().counts(), (Counts{1, 1}));
        write(outsidePathOf(lab.file()), "Dear diary");
        Experiment look;
        look.clients = 0;
        look.emptyFirst = false;
        for (const auto &[experiment, counts] : {std::pair(look, Counts{1, 1}), {LabTest::experiment(u"payment-with-key"), Counts()},
                                                 {LabTest::experiment(), Counts{1, 1}}}) {
            const Timeline timeline = lab.run(experiment);
            const Moment &last = timeline.latest();
            QCOMPARE(last.counts(), counts);
            QVERIFY(!last.damage().any() && last.verdict() != Verdict::Corrupt);
            QCOMPARE(last.error().has_value(), experiment.clients == 0 || last.wantsCharge());
            QVERIFY(!last.error() || last.error()->text().contains(outsidePathOf(lab.file())));
        }
    }

    /// Each call hears at once that the services cannot open it, and not only the first.
    void servicesCannotOpenTheirFile()
    {
        UnforkedLabTest lab;
        Run run(LabTest::experiment(u"payment-with-key"), lab.file(), lab.pool());
        const QString file = outsidePathOf(lab.file());
        when(run, [](const Event &e) { return e.kind == EventKind::ServiceStarted; }, [&] {
            replace(file, [](const QString &path) { write(path, "Dear diary"); });
        });
        run.start();
        LabTest::settle(run);
        QVERIFY(countOf(run.timeline(), EventKind::CallSent) > 1);
        QCOMPARE(countOf(run.timeline(), EventKind::CallAnswered), countOf(run.timeline(), EventKind::CallSent));
        QCOMPARE(errorsOf(run.timeline(), ErrorCode::WorkerSilent), 0);
        QVERIFY(errorsOf(run.timeline(), ErrorCode::NotADatabase) > 0);
    }

    /// A folder that becomes read-only while the file in it is open: no journal can be made beside it.
    void folderBecomesReadOnly()
    {
        QTemporaryDir folder;
        const QByteArray name = QFile::encodeName(folder.path());
        chmod(name.constData(), 0777);
        const QString file = folder.filePath("lab.sqlite");
        const QString worker = folder.filePath("worker"); // The build may be in a folder that only root can enter, such as /root.
        QVERIFY(QFile::copy(WorkerPool::defaultProgram(), worker));
        auto user = std::make_unique<OrdinaryUser>();
        QVERIFY(LabFile::create(file));
        WorkerPool pool(worker, 0, false);
        const auto end = [&](Run &run) {
            run.start();
            LabTest::settle(run);
        };
        {
            Run run(LabTest::experiment(), file, pool);
            when(run, [](const Event &e) { return e.kind == EventKind::StepReached && e.step == 2; }, [&] {
                user.reset();
                chmod(name.constData(), 0555);
                user = std::make_unique<OrdinaryUser>();
            });
            end(run);
            QVERIFY(repliesOf(run.timeline()).isEmpty());
            QVERIFY(!outcomeOf(run.timeline().latest()).verdict);
            QCOMPARE(run.timeline().latest().error().value_or(Error()).code, ErrorCode::FileNotWritable);
        }
        {
            Run run(LabTest::experiment(), file, pool);
            end(run);
            QVERIFY(run.timeline().latest().error());
            QCOMPARE(run.timeline().latest().error()->code, ErrorCode::FileNotWritable);
        }
        user.reset();
        chmod(name.constData(), 0777);
        user = std::make_unique<OrdinaryUser>();
        Run run(LabTest::experiment(), file, pool);
        end(run);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
    }

    /// Programs that stand where the worker should.
    void strangers_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<int>("said");
        const QString hello = R"(echo '{"say":"hello","pid":"1","sqlite":"3","version":"%1"}'; )";
        const QString good = hello.arg(RETRYLAB_VERSION);
        const auto row = [](const char *name, const QString &script, ErrorCode said) { QTest::newRow(name) << script << int(said); };
        row("garbage", "while :; do echo garbage; done", ErrorCode::Protocol);
        row("garbage after a good beginning", good + "exec cat /dev/zero", ErrorCode::Protocol);
        row("a flood of good messages", good + R"(exec yes '{"say":"opened"}')", ErrorCode::Protocol);
        row("answers before it introduced itself", R"(echo '{"say":"opened"}'; exec sleep 60)", ErrorCode::Protocol);
        row("introduces itself again and again", good + good + "exec sleep 60", ErrorCode::Protocol);
        row("another version", hello.arg("0.0.0-other") + "exec sleep 60", ErrorCode::WorkerVersion);
        row("cannot begin", "exit 127", ErrorCode::WorkerMissing);
        row("says nothing", "exec sleep 60", ErrorCode::WorkerSilent);
        row("never answers", good + "exec sleep 60", ErrorCode::WorkerSilent);
    }
    void strangers()
    {
        QFETCH(QString, script);
        QFETCH(int, said);
        UnforkedLabTest lab;
        const QTemporaryDir folder;
        {
            WorkerPool pool(programOf(folder, script), 0, false);
            Run run(LabTest::experiment(), lab.file(), pool);
            if (said == int(ErrorCode::WorkerSilent))
                run.setLongestSilence(20);
            run.start();
            LabTest::settle(run);
            QVERIFY(errorsOf(run.timeline(), ErrorCode(said)) > 0);
            QCOMPARE(int(run.timeline().latest().error()->code), said);
            QCOMPARE(run.timeline().latest().verdict(), Verdict::Nothing);
        }
        QCOMPARE(lab.run(LabTest::experiment()).latest().verdict(), Verdict::Once);
    }

    /// Any of the processes dies at any moment, by a hand that is not ours, or stops for ever: the clients get their answer.
    void processFaults_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<bool>("ofService");
        QTest::addColumn<int>("number");
        for (const auto &[name, number] : {std::pair("killed", SIGKILL), {"stopped", SIGSTOP}}) {
            QTest::addRow("worker %s", name) << "one-commit" << false << number;
            QTest::addRow("worker or relay %s", name) << "outbox" << false << number;
            QTest::addRow("service %s", name) << "payment-with-key" << true << number;
        }
    }
    SLOW void processFaults()
    {
        QFETCH(QString, design);
        QFETCH(bool, ofService);
        QFETCH(int, number);
        int met = 0;
        UnforkedLabTest lab;
        WorkerPool pool(WorkerPool::defaultProgram(), 0, false); // One that was stopped is not to come back.
        Experiment experiment = LabTest::experiment(design);
        experiment.file.synchronous = Synchronous::Off;
        for (int after = 3; after < 60; after += number == SIGKILL ? 2 : 5) {
            Run run(experiment, lab.file(), pool);
            qint64 pid = 0;
            int events = 0;
            run.setPace(1);
            connect(&run, &Run::happened, &run, [&](const Event &event) {
                if (event.kind == (ofService ? EventKind::ServiceStarted : EventKind::WorkerStarted))
                    pid = event.pid;
                if (++events != after || pid == 0)
                    return;
                ++met;
                ::kill(pid_t(pid), number);
                run.setLongestSilence(number == SIGSTOP ? 30 : 30'000);
            });
            connect(&run, &Run::happened, &run, [&](const Event &event) {
                if (event.kind == EventKind::WorkerEnded || event.kind == EventKind::ServiceEnded)
                    run.setLongestSilence(30'000);
            });
            run.start();
            LabTest::settle(run);
            const Moment &last = run.timeline().latest();
            const bool mayRepeat = design == "outbox"; // A relay that died between sending and marking sends again.
            QVERIFY2(last.verdict() == Verdict::Once || (mayRepeat && last.verdict() == Verdict::Duplicate),
                     qPrintable(QString("%1: %2").arg(after).arg(verdictWord(last.verdict()))));
            QCOMPARE(countsByShell(lab.file()), "1,1");
            if (events < after)
                break;
        }
        QVERIFY(met > 1);
    }

    /// A relay that always dies is not started for ever.
    void relayThatNeverLives()
    {
        UnforkedLabTest lab;
        Run run(LabTest::experiment(u"outbox"), lab.file(), lab.pool());
        connect(&run, &Run::happened, &run, [](const Event &event) {
            if (event.kind == EventKind::WorkerStarted && event.relay)
                ::kill(pid_t(event.pid), SIGKILL);
        });
        run.start();
        LabTest::settle(run);
        QCOMPARE(countsByShell(lab.file()), "1,1");
        QCOMPARE(run.timeline().latest().unsent().size(), 1); // It waits for a relay that lives.
    }
};

RETRYLAB_TEST(TestFaults)
#include "tst_faults.moc"
