#include "model/design/builtin.h"
#include "narration/reason.h"
#include "simulation/search/attack.h"
#include "storage/labfile/labfile.h"
#include "support/labtest.h"
#include "support/limitedeventloop.h"
#include "support/theory.h"

#include <QSqlQuery>

#include <algorithm>

using namespace retrylab;

/// The designs of real services, beside the chapter's: by what nobody sees from their kill points alone.
class TestFieldDesigns : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyDesignStandsInOneGroup()
    {
        QStringList grouped, all;
        for (const DesignGroup &group : designGroups()) {
            QVERIFY(!group.title.isEmpty() && !group.use.isEmpty());
            grouped << group.ids;
        }
        for (const Design &design : builtInDesigns())
            all << design.id;
        QCOMPARE(grouped, all);
    }

    /// A new row is appended whatever its group, so the two orders need not agree.
    void commandsAndMenusHaveTheSameDesigns() { QVERIFY(std::ranges::is_permutation(designsInReleaseOrder(), builtInDesigns())); }

    void everyDesignThatAKillHarmsHasAFix()
    {
        const auto isHarmedByKill = [](const Design &design) {
            return std::ranges::any_of(theory().value(design.id).mid(0, design.killPointCount()), isBad, &Expected::verdict);
        };
        for (const Design &design : builtInDesigns()) {
            QVERIFY2(theory().contains(design.id), qPrintable(design.id));
            const Design *fix = correctedDesign(design);
            QVERIFY2(fix ? !isHarmedByKill(*fix) : !isHarmedByKill(design), qPrintable(design.id));
        }
    }

    void noneDiffersInNameAlone()
    {
        const QList<Design> &all = builtInDesigns();
        for (const Design &one : all) {
            for (const Design &other : all) {
                Design renamed = other;
                renamed.id = one.id;
                QVERIFY2(one.id == other.id || renamed != one, qPrintable(one.id + u' ' + other.id));
            }
        }
    }

    /// Two at the same time, in every order of their steps, with nobody killed.
    void races_data()
    {
        QTest::addColumn<Verdict>("worst");
        using enum Verdict;
        QTest::newRow("claim-first") << Once;
        QTest::newRow("job-with-key") << Once;
        QTest::newRow("queue-done-first") << Duplicate;
        QTest::newRow("queue-done-last") << Duplicate;
        QTest::newRow("queue-inbox") << Once;
        QTest::newRow("cache-before-commit") << Once;
        QTest::newRow("cache-after-commit") << Duplicate;
        QTest::newRow("payment-phases") << Once;
        QTest::newRow("set-value") << Once;
        QTest::newRow("set-value-version") << Once;
    }
    void races()
    {
        QTemporaryDir folder;
        WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
        pool.forkWorkers();
        const Experiment base = LabTest::experiment(QString::fromLatin1(QTest::currentDataTag()));
        ScheduleSearch search(raceOf(base, 2), {}, folder.path(), pool, runsAtATime);
        std::optional<ScheduleReport> report;
        LimitedEventLoop loop;
        connect(&search, &ScheduleSearch::finished, &loop, [&](const ScheduleReport &found) {
            report = found;
            QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
        });
        search.start();
        loop.exec();
        QVERIFY2(!report->error, report->error ? qPrintable(report->error->text()) : "");
        QVERIFY(report->complete);
        Verdict worst = Verdict::Once;
        for (const ScheduleClass &one : report->classes)
            worst = worse(worst, one.verdict);
        // Without a record nobody knows that it was done; that is no matter of the race.
        if (worst == Verdict::OnceNoRecord)
            worst = Verdict::Once;
        QTEST(worst, "worst");
    }

    /// An old request comes when a newer one has been answered.
    void anOldRequestComesLate_data()
    {
        QTest::addColumn<Verdict>("verdict");
        QTest::addColumn<QString>("left");
        QTest::newRow("set-value") << Verdict::Lost << "report";
        QTest::newRow("set-value-version") << Verdict::Once << "report/2";
    }
    void anOldRequestComesLate()
    {
        QFETCH(QString, left);
        Experiment experiment = LabTest::experiment(QString::fromLatin1(QTest::currentDataTag()));
        experiment.requestsEach = 2;
        experiment.firstTryDelayMs = 5000;
        LabTest lab;
        const Timeline run = lab.run(experiment);
        const Moment &end = run.latest();
        QTEST(end.verdict(), "verdict");
        QCOMPARE(end.jobs().size(), 1);
        QCOMPARE(end.jobs().constFirst().row.payload, left);
        QVERIFY(!end.interfered());
        QCOMPARE(reasonOf(end).causes.value(0).kind == CauseKind::Overwritten, end.verdict() == Verdict::Lost);
    }

    /// A cache that is restarted has lost its numbers, and so it has when somebody deletes them.
    void theNumbersAreGoneWithTheCache()
    {
        for (const char *design : {"cache-before-commit", "cache-after-commit"}) {
            LabTest lab;
            Experiment experiment = LabTest::experiment(QString::fromLatin1(design));
            Run run(experiment, lab.file(), lab.pool());
            run.start();
            LabTest::settle(run);
            QCOMPARE(run.timeline().latest().numbers().size(), 1);
            run.askAgain(experiment.request);
            LabTest::settle(run);
            QCOMPARE(run.timeline().latest().counts().jobs, 1);
            run.deleteRecords();
            QVERIFY(run.timeline().latest().numbers().isEmpty());
            run.askAgain(experiment.request);
            LabTest::settle(run);
            QCOMPARE(run.timeline().latest().verdict(), Verdict::Duplicate);
        }
        Experiment restarted = LabTest::experiment(u"cache-after-commit");
        restarted.service = ServiceFate::DiesBeforeAnswering;
        LabTest lab;
        QCOMPARE(lab.run(restarted).latest().verdict(), Verdict::Duplicate);
    }

    /// A retry goes on where the last try stopped: what is done is left out.
    void goesOnFromTheRecord()
    {
        LabTest lab;
        const Timeline run = lab.run(LabTest::experiment(u"payment-phases", QStringLiteral("before-finish-record")));
        const QList<bool> done = run.latest().clients().constFirst().by.done;
        QCOMPARE(done, (QList<bool>{true, true, false, false, true, true, true, true}));
        QVERIFY(describedEvents(run).contains(", in progress"));
        QVERIFY(describedEvents(run).contains("deduplicated"));
        QCOMPARE(run.latest().charges().size(), 1);
    }

    /// What becomes of another payload under a known number is the design's choice.
    void anotherPayload_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<bool>("any");
        QTest::addColumn<ReplyKind>("reply");
        for (const char *design : {"job-with-key", "claim-first", "set-value-version", "one-commit"}) {
            QTest::addRow("%s refuses", design) << design << false << ReplyKind::PayloadConflict;
            QTest::addRow("%s answers", design) << design << true << ReplyKind::Replay;
        }
    }
    void anotherPayload()
    {
        QFETCH(QString, design);
        QFETCH(bool, any);
        LabTest lab;
        Experiment experiment = LabTest::experiment(design);
        experiment.design.anyPayload = any;
        const auto kept = Design::fromJson(experiment.design.toJson());
        QVERIFY(kept && *kept == experiment.design);
        Run run(experiment, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        Request other = experiment.request;
        other.payload = QStringLiteral("another");
        run.askAgain(other);
        LabTest::settle(run);
        QTEST(run.timeline().latest().clients().constFirst().reply->kind, "reply");
        QCOMPARE(run.timeline().latest().counts().jobs, 1);
        QCOMPARE(reasonOf(run.timeline().latest()).kind == RunReason::Kind::PayloadConflict, !any);
    }

    void statusCodes()
    {
        QCOMPARE(httpStatus(ReplyKind::PayloadConflict), QStringLiteral("422"));
        QCOMPARE(httpStatus(ReplyKind::InProgress), QStringLiteral("409"));
        QVERIFY(httpStatus(ReplyKind::Busy).isEmpty());
        QVERIFY(Request({"s", "", "p"}).problem().contains(u"400"));
    }

    // ---- files of before ----

    /// Of the format before jobs could carry a key: all stays, also when a design needs that.
    void labFileOfFormat3_data()
    {
        QTest::addColumn<bool>("jobKey");
        QTest::newRow("as it was") << false;
        QTest::newRow("with keys") << true;
    }
    void labFileOfFormat3()
    {
        QFETCH(bool, jobKey);
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("old.sqlite"));
        QVERIFY(
            createFile(path, {LabFile::applicationId, 3},
                       {QStringLiteral("CREATE TABLE jobs(id INTEGER PRIMARY KEY, payload TEXT NOT NULL)"),
                        QStringLiteral("CREATE TABLE requests(scope TEXT NOT NULL, rid TEXT NOT NULL, payload TEXT NOT NULL, "
                                       "result INTEGER, stored_at INTEGER NOT NULL, PRIMARY KEY(scope, rid))"),
                        QStringLiteral("CREATE TABLE outbox(id INTEGER PRIMARY KEY, recipient TEXT NOT NULL, text TEXT NOT NULL, "
                                       "sent_at INTEGER)"),
                        QStringLiteral("INSERT INTO jobs VALUES(7, 'p')"),
                        QStringLiteral("INSERT INTO requests VALUES('s', 'r', 'p', 7, 40)"),
                        QStringLiteral("INSERT INTO outbox VALUES(3, 's', 'p', NULL)")}));
        const auto file = LabFile::open(path, {});
        QVERIFY(file);
        const Tables before = *(*file)->read(10);
        QCOMPARE(before.jobs, (QList<JobRow>{{7, "p"}}));
        QCOMPARE(before.records, (QList<RecordRow>{{1, "s", "r", "p", 7, 40}}));
        QCOMPARE(before.outbox, (QList<OutboxRow>{{3, "s", "p", {}}}));
        QVERIFY((*file)->setKeys({true, jobKey}));
        QCOMPARE(*(*file)->read(10), before);
        QSqlQuery insert((*file)->database());
        const QString withKey = QStringLiteral("INSERT INTO jobs(payload, scope, rid) VALUES('p', 's', 'r2')");
        QCOMPARE(insert.exec(withKey), jobKey);
        QVERIFY(!insert.exec(withKey));
        // Keys that jobs have stay, whatever a later design needs.
        QVERIFY((*file)->setKeys(true));
        QCOMPARE((*file)->read(10)->jobs.constLast().rid, jobKey ? QStringLiteral("r2") : QString());
        QVERIFY((*file)->reset(true));
        QVERIFY(!insert.exec(withKey));
    }

    void servicesFileOfFormat1()
    {
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("old.sqlite-outside"));
        QVERIFY(
            createFile(path, {OutsideFile::mark.applicationId, 1},
                       {QStringLiteral("CREATE TABLE mails(id INTEGER PRIMARY KEY, number TEXT UNIQUE, recipient TEXT NOT NULL, "
                                       "text TEXT NOT NULL)"),
                        QStringLiteral("CREATE TABLE charges(id INTEGER PRIMARY KEY, key TEXT UNIQUE, reference TEXT NOT NULL, "
                                       "refunded INTEGER NOT NULL DEFAULT 0)"),
                        QStringLiteral("CREATE INDEX refunds ON charges(id) WHERE refunded"),
                        QStringLiteral("INSERT INTO mails VALUES(4, '9', 'reader-1', 'report')"),
                        QStringLiteral("INSERT INTO charges VALUES(5, 'k', 'reader-1:request-7', 1)")}));
        for (int open = 0; open < 2; ++open) {
            const auto file = OutsideFile::open(path);
            QVERIFY2(file, file ? "" : qPrintable(file.error().text()));
            const OutsideTables rows = (*file)->look()->added;
            QCOMPARE(rows.mails, (QList<MailRow>{{4, "9", "reader-1", "report"}}));
            QCOMPARE(rows.charges, (QList<ChargeRow>{{5, "k", "reader-1:request-7", true}}));
            QCOMPARE(rows.numbers.size(), open);
            QVERIFY((*file)->keep(QStringLiteral("reader-1:request-7"), 8));
            QCOMPARE((*file)->find(QStringLiteral("reader-1:request-7"))->id, 8);
        }
    }
};

RETRYLAB_TEST(TestFieldDesigns)
#include "tst_fielddesigns.moc"
