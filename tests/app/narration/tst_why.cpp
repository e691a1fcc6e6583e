#include "model/experiment/retention.h"
#include "narration/eventtext.h"
#include "narration/subject.h"
#include "narration/why.h"
#include "support/answerfirst.h"
#include "support/history.h"
#include "support/labtest.h"

#include <QFile>
#include <QProcess>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QSet>

#include <functional>

using namespace retrylab;

/// Every sentence of every explanation, at every moment of many runs, against the events and the file.
class TestWhy : public QObject
{
    Q_OBJECT

    static constexpr std::array kWalks{"kill points", "more kill points", "file operations", "races", "values", "others"};

    QSet<int> m_said;
    QSet<QString> m_walked;

    /// Runs to the end, does then what is asked for, and looks at what was said on the way.
    void follow(LabTest &lab, const Experiment &experiment, const std::function<void(Run &)> &then = {},
                const std::function<void(Run &)> &first = {})
    {
        if (QTest::currentTestFailed()) // Nothing waits any more then.
            return;
        Run run(experiment, lab.file(), lab.pool());
        if (first)
            first(run);
        run.start();
        LabTest::settle(run);
        if (then) {
            then(run);
            LabTest::settle(run);
        }
        History history;
        history.experiment = experiment;
        Moment moment(experiment);
        QList<Claim> last;
        for (qsizetype i = 0; i <= run.timeline().events().size(); ++i) {
            const Why why = explain(moment, run.timeline().events());
            last = why.claims;
            static const QRegularExpression detail(R"(\bPID\b|journal \(\d)");
            QVERIFY2(!why.paragraphs.join(u' ').contains(detail), qPrintable(why.paragraphs.join(u' ')));
            if (experiment.design.isQueue()) {
                static const QRegularExpression usualTerm(R"(\b(client|repl(y|ies)|retr(y|ies|ying)|worker|attempt|server)s?\b)",
                                                          QRegularExpression::CaseInsensitiveOption);
                const QString event = i < run.timeline().events().size() ? describe(run.timeline().events()[i], experiment)
                                                                         : QString();
                const QString text = (why.lines() + QStringList{why.title, event}).join(u'\n');
                QVERIFY2(!text.contains(usualTerm), qPrintable(text));
            }
            for (const Claim &claim : std::as_const(last)) {
                m_said << int(claim.says);
                if (!isTrue(claim, history))
                    QFAIL(qPrintable(QStringLiteral("“%1” is not borne out by:\n%2").arg(claim.text(), storyOf(run, i))));
            }
            if (i == run.timeline().events().size())
                break;
            const Event &event = run.timeline().events()[i];
            history.add(event);
            moment.apply(event);
        }
        if (!moment.error() && moment.verdict() != Verdict::Corrupt)
            QCOMPARE(countsByShell(run.file()), QStringLiteral("%1,%2").arg(history.jobs.size()).arg(history.records.size()));
    }

    static QString storyOf(const Run &run, qsizetype count)
    {
        const Experiment &experiment = run.timeline().experiment();
        QStringList lines{
            QStringLiteral("%1, %2, %3").arg(experiment.design.id, journalWord(experiment.file.journal), killLabel(experiment))};
        for (const Event &event :
             run.timeline().events().first(count).last(std::min<qsizetype>(count, 14))) // QtTest cuts a long one off.
            lines << describe(event, experiment);
        return lines.join(u'\n');
    }

    /// A killed process shows no difference, and the tests need not wait for the disk.
    static Experiment quick(Experiment experiment)
    {
        experiment.file.synchronous = Synchronous::Off;
        return experiment;
    }

    static Design made(const char *id, const QList<Step> &steps, bool recordKey = true, int lease = 0)
    {
        return {QString::fromLatin1(id), steps, recordKey, lease};
    }

    /// The chapter's designs, or all the others.
    void killPoints(bool ofChapter)
    {
        using enum Step;
        const QStringList chapter{"one-commit", "effect-only", "effect-first", "record-first", "outbox"};
        QList<Design> designs = builtInDesigns() + designsThatAnswerFirst();
        designs << made("job-in-between", {LookUp, ReserveRecord, InsertJob, FinishRecord, Reply})
                << made("job-in-between-lease", {LookUp, ReserveRecord, InsertJob, FinishRecord, Reply}, true, 10)
                << made("never-looks", {BeginImmediate, InsertJob, InsertRecord, Commit, Reply})
                << made("three-items", {LookUp, InsertJob, InsertJob, InsertJob, InsertRecord, Reply})
                << made("record-before-items", {LookUp, InsertRecord, InsertJob, InsertJob, Reply})
                << made("looks-last", {BeginImmediate, InsertJob, Commit, InsertRecord, LookUp, Reply})
                << made("looks-in-between", {InsertJob, LookUp, InsertRecord, Reply})
                << made("remembers-last", {InsertJob, LookUpMemory, Remember, Reply})
                << made("asks-cache-last", {InsertJob, LookUpCache, KeepInCache, Reply})
                << made("items-in-one-commit", {BeginImmediate, LookUp, InsertJob, InsertJob, InsertRecord, Commit, Reply});
        designs.removeIf([&](const Design &design) { return chapter.contains(design.id) != ofChapter; });
        for (const Design &design : std::as_const(designs)) {
            LabTest lab(design.recordKey);
            Experiment base = quick({});
            base.design = design;
            for (const int tries : {3, 1}) {
                base.policy.tries = tries;
                for (const Case &one : killPointCases(base))
                    follow(lab, one.experiment);
            }
            follow(lab, base);
        }
    }

    void fileOperations()
    {
        for (const Journal journal : allJournals()) {
            for (const char *design : {"one-commit", "effect-first"}) {
                LabTest lab;
                Experiment base = LabTest::experiment(QString::fromLatin1(design));
                base.file.journal = journal;
                for (const Step step : {Step::InsertJob, Step::Commit}) {
                    const int at = int(base.design.steps.indexOf(step));
                    if (at < 0)
                        continue;
                    const QList<FileOp> ops = lab.run(base).latest().stepOps().value(at);
                    for (const bool isAlone : {true, false}) {
                        QProcess other;
                        if (!isAlone && journal != Journal::Wal)
                            break;
                        if (!isAlone) {
                            other.start(QStringLiteral("sqlite3"), {QStringLiteral("-interactive"), lab.file()});
                            other.write("SELECT count(*) || ' tables' FROM sqlite_master;\n");
                            while (!other.readAllStandardOutput().contains(" tables\n"))
                                QVERIFY(other.waitForReadyRead(waitLimitMs()));
                        }
                        for (const Case &one : fileOpCases(base, at, ops))
                            follow(lab, one.experiment);
                        other.close();
                    }
                }
            }
        }
    }

    void races()
    {
        using enum Step;
        const QList<Design> designs{*findDesign(u"lookup-outside"),
                                    *findDesign(u"lookup-outside-no-key"),
                                    *findDesign(u"deferred-begin"),
                                    *findDesign(u"in-progress-key"),
                                    *findDesign(u"memory-only"),
                                    *findDesign(u"mail-before-commit"),
                                    *findDesign(u"effect-first"),
                                    *findDesign(u"claim-first"),
                                    *findDesign(u"job-with-key"),
                                    *findDesign(u"cache-after-commit"),
                                    *findDesign(u"payment-phases"),
                                    made("commit-too-early", {BeginImmediate, LookUp, InsertJob, Commit, InsertRecord, Reply})};
        for (const Design &design : designs) {
            LabTest lab(design.recordKey);
            for (quint32 seed = 0; seed < 12; ++seed) {
                Experiment race = quick({});
                race.design = design;
                race.clients = 2;
                race.sharedRequest = true;
                race.policy.tries = seed % 2 == 0 ? 3 : 1;
                QRandomGenerator chance(seed);
                follow(lab, race, {}, [&chance](Run &run) {
                    run.setDirector([&chance](const QList<Choice> &among) {
                        QList<Choice> steps = among;
                        steps.removeIf([](const Choice &one) { return one.kind != Choice::Kind::Step; });
                        return steps.isEmpty() ? std::nullopt : std::optional(steps[chance.bounded(int(steps.size()))]);
                    });
                });
            }
        }
    }

    void others()
    {
        LabTest lab;
        const Experiment plain = quick(LabTest::experiment());
        const auto ask = [](const QString &rid, const QString &payload) {
            return [rid, payload](Run &run) { run.askAgain({QStringLiteral("reader-1"), rid, payload}); };
        };
        follow(lab, plain, ask(QStringLiteral("request-7"), QStringLiteral("invoice")));
        follow(lab, plain, ask(QStringLiteral("request-8"), QStringLiteral("report")));
        Experiment unpaid = quick(*killedAt(LabTest::experiment(u"payment-with-key"), u"before-commit"));
        unpaid.policy.tries = 1;
        follow(lab, unpaid, ask(QStringLiteral("request-7"), QStringLiteral("invoice")));
        follow(lab, plain, [](Run &run) {
            run.deleteRecords();
            run.askAgain(run.timeline().experiment().request);
        });
        for (const Design &design : builtInDesigns()) {
            if (!design.charges())
                continue;
            follow(lab, quick(LabTest::experiment(design.id)), [](Run &run) {
                run.deleteRecords();
                LabTest::settle(run);
                run.reconcile();
                LabTest::settle(run);
                QVERIFY(explain(run.timeline().latest()).claims.contains(Claim{SentenceId::ToldButPaidBack}));
            });
        }
        follow(lab, plain, [&lab](Run &run) {
            execute(lab, QStringLiteral("INSERT INTO jobs(payload) VALUES('theirs')"));
            QTRY_COMPARE(countOf(run.timeline(), EventKind::FileChanged), 1);
        });
        follow(lab, plain, [&lab](Run &run) {
            execute(lab, QStringLiteral("DELETE FROM jobs"));
            execute(lab, QStringLiteral("DELETE FROM requests"));
            QTRY_COMPARE(run.timeline().latest().counts(), Counts());
        });
        const auto reconcile = [](Run &run) { run.reconcile(); };
        follow(lab, quick(LabTest::experiment(u"payment-no-key", QStringLiteral("before-commit"))), reconcile);
        follow(lab, quick(LabTest::experiment(u"payment-after-commit", QStringLiteral("after-commit"))), reconcile);
        Experiment unkeyed = plain;
        unkeyed.design = made("record-without-key", {Step::InsertRecord, Step::Reply, Step::InsertJob}, false);
        for (const int gap : {1, 2}) {
            unkeyed.fault.place = FaultPlace::beforeStep(gap);
            follow(lab, unkeyed);
        }
        follow(lab, quick(LabTest::experiment(u"effect-only")), ask(QStringLiteral("request-7"), QStringLiteral("invoice")));
        follow(lab, quick(LabTest::experiment(u"cache-after-commit")),
               ask(QStringLiteral("request-7"), QStringLiteral("invoice")));
        Experiment twoHarms = plain;
        twoHarms.design = made("two-harms", {Step::SendMail, Step::BeginImmediate, Step::LookUp, Step::InsertJob,
                                             Step::InsertRecord, Step::Commit, Step::Charge, Step::Reply});
        follow(lab, *killedAt(twoHarms, u"before-charge"));
        follow(lab, quick(LabTest::experiment(u"memory-only", QStringLiteral("after-insert-job"))));
        Experiment missed = quick(LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record")));
        missed.firstTryDelayMs = 5000;
        follow(lab, missed);
        Experiment many = plain;
        many.clients = 2;
        follow(lab, many);
        many.fault.place = FaultPlace::beforeStep(1);
        follow(lab, many);
        Experiment oneVictim = quick(LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record")));
        oneVictim.clients = 2;
        oneVictim.fault.target = FaultTarget::onlyRequest(2);
        follow(lab, oneVictim);
        Experiment relaxed = LabTest::experiment(u"one-commit", QStringLiteral("before-commit"));
        relaxed.file.synchronous = Synchronous::Off;
        follow(lab, relaxed);
        Experiment hurried = LabTest::experiment(u"in-progress-lease", QStringLiteral("before-commit"));
        hurried.policy.tries = 2;
        follow(lab, hurried);
        Experiment unrecorded = quick(LabTest::experiment(u"effect-only"));
        unrecorded.clients = 2;
        follow(lab, unrecorded);
        unrecorded.sharedRequest = true;
        follow(lab, unrecorded);
        follow(lab, quick(LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record"))),
               ask(QStringLiteral("request-7"), QStringLiteral("report")));
        Experiment downgraded = quick(LabTest::experiment(u"mail-after-commit", QStringLiteral("before-commit")));
        downgraded.retryDesign = *findDesign(u"one-commit");
        follow(lab, downgraded);
        Experiment crowd = quick(LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record")));
        crowd.clients = 3;
        crowd.sharedRequest = true;
        follow(lab, crowd);
        Experiment changed = quick(LabTest::experiment(u"one-commit", QStringLiteral("before-commit")));
        changed.policy.tries = 1;
        follow(lab, changed, ask(QStringLiteral("request-7"), QStringLiteral("invoice")));
        Experiment cut = quick(LabTest::experiment(u"one-commit", QStringLiteral("after-reply")));
        cut.fault.kind = Fault::Kind::PowerCut;
        cut.cutOutcome = 1;
        follow(lab, cut, ask(QStringLiteral("request-7"), QStringLiteral("report")));
        for (const char *design : {"one-commit", "effect-first", "mail-after-commit", "cache-after-commit", "outbox"}) {
            Experiment base = quick(LabTest::experiment(QString::fromLatin1(design)));
            base.fault.kind = Fault::Kind::PowerCut;
            for (Case point : killPointCases(base).mid(base.design.killPointCount() - 3)) {
                for (point.experiment.cutOutcome = 0; point.experiment.cutOutcome < 4; ++point.experiment.cutOutcome)
                    follow(lab, point.experiment);
            }
        }
        Experiment one = LabTest::experiment(u"memory-only");
        one.workers = 1;
        follow(lab, one, ask(QStringLiteral("request-7"), QStringLiteral("report")));

        for (const auto policy : {Retention::Policy::TakeAsNew, Retention::Policy::Refuse}) {
            for (const qint64 after : {3599, 3600})
                follow(lab, retentionExperiment(plain, {3600, 7200, policy}, after));
        }
        for (const RetryAs how : {RetryAs::NewNumber, RetryAs::UpperCase, RetryAs::OtherOrder}) {
            Experiment careless = quick(LabTest::experiment(u"one-commit", QStringLiteral("after-commit")));
            careless.request.payload = QStringLiteral(R"({"item":"A4 paper","qty":1})");
            careless.policy.retryAs = how;
            follow(lab, careless);
        }
        Experiment lossy = quick(LabTest::experiment());
        lossy.messages = true;
        lossy.schedule = *scheduleFromText(u"d1 x1 a1 1 1 1 1 1 1 xr1");
        follow(lab, lossy);
        Experiment held = lossy;
        held.schedule.clear();
        follow(lab, held, {}, [](Run &run) {
            run.setPace(Run::Paused);
            const auto next = [&run] {
                const Choice arrival{Choice::Kind::Arrival, 0};
                if (!run.choices().contains(arrival))
                    return run.step();
                run.holdBack(arrival);
                run.setPace(Run::Unlimited);
            };
            connect(&run, &Run::rested, &run, next, Qt::QueuedConnection);
        });
        lossy.policy.tries = 1;
        lossy.schedule = *scheduleFromText(u"a1 1 1 1 1 1 1 c1");
        follow(lab, lossy);
        Experiment twoRelays = quick(LabTest::experiment(u"outbox"));
        twoRelays.relays = 2;
        follow(lab, twoRelays);
        for (const char *design : {"payment-with-key", "payment-no-key", "payment-after-commit", "outbox", "outbox-mark-first"}) {
            for (const ServiceFate fate : {ServiceFate::Down, ServiceFate::DiesBeforeStoring, ServiceFate::DiesBeforeAnswering}) {
                Experiment served = quick(LabTest::experiment(QString::fromLatin1(design)));
                served.service = fate;
                follow(lab, served);
            }
        }
        Experiment impatient = plain;
        impatient.file.lockWaitMs = 0;
        impatient.policy.tries = 1;
        {
            auto holder = LabFile::open(lab.file(), {});
            follow(lab, impatient, {}, [&holder](Run &run) {
                connect(&run, &Run::happened, &run, [&holder](const Event &event) {
                    if (event.kind == EventKind::RunStarted)
                        QVERIFY(QSqlQuery((*holder)->database()).exec(QStringLiteral("BEGIN IMMEDIATE")));
                    else if (event.kind == EventKind::Replied)
                        QVERIFY(QSqlQuery((*holder)->database()).exec(QStringLiteral("ROLLBACK")));
                });
            });
        }
        // What a take-over by another does to who was too slow.
        Experiment slow = LabTest::experiment(u"in-progress-lease");
        slow.policy.tries = 1;
        follow(lab, slow, {}, [&lab](Run &run) {
            connect(&run, &Run::happened, &run, [&lab](const Event &event) {
                if (event.kind == EventKind::StepDone && event.step == 1)
                    execute(lab, QStringLiteral("UPDATE requests SET stored_at=stored_at+20"));
            });
        });
        follow(lab, quick(LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record"))), [&lab](Run &run) {
            execute(lab, QStringLiteral("INSERT INTO jobs(payload) VALUES('theirs')"));
            QTRY_COMPARE(countOf(run.timeline(), EventKind::FileChanged), 1);
        });
        QFile file(lab.file());
        QVERIFY(file.open(QIODevice::ReadWrite) && file.write(QByteArray(4096, 'x')) == 4096);
        file.close();
        follow(lab, plain);
    }

    void values()
    {
        LabTest lab;
        Experiment late = quick(LabTest::experiment(u"set-value"));
        late.requestsEach = 2;
        late.firstTryDelayMs = 5000;
        follow(lab, late);
        Experiment two = quick(LabTest::experiment(u"job-with-key"));
        two.requestsEach = 2;
        follow(lab, two);
        follow(lab, quick(LabTest::experiment(u"set-value-version")), [&lab](Run &run) {
            execute(lab, QStringLiteral("UPDATE jobs SET payload='theirs', rid='theirs'"));
            QTRY_COMPARE(countOf(run.timeline(), EventKind::FileChanged), 1);
            run.askAgain({QStringLiteral("reader-1"), QStringLiteral("request-8"), QStringLiteral("report")});
        });
    }

    void walk(const QString &name)
    {
        if (m_walked.contains(name))
            return;
        m_walked << name;
        if (name.endsWith(u"kill points"))
            killPoints(name == u"kill points");
        else if (name == u"file operations")
            fileOperations();
        else if (name == u"races")
            races();
        else if (name == u"values")
            values();
        else
            others();
    }

private Q_SLOTS:
    void conclusionComesFirst()
    {
        LabTest lab;
        const auto paragraphsOf = [&lab](const Experiment &experiment) {
            return explanationOf(lab.run(experiment)).split(u'\n');
        };
        QCOMPARE(paragraphsOf(quick(LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record")))),
                 (QStringList{"The same request was processed 2 times. Cause: a crash between an effect and its record.",
                              "1. Attempt 1 · INSERT jobs: job 1, committed", "2. Attempt 1 · killed before INSERT requests",
                              "3. The lab file contains: jobs 1, records 0.", "4. Attempt 2 · SELECT requests: no record",
                              "5. Attempt 2 · INSERT jobs: job 2, committed", "6. Attempt 2 · INSERT requests: committed",
                              "7. NEW: job 2 reaches client 1."}));
        Experiment cut = LabTest::experiment(u"one-commit", QStringLiteral("after-reply"));
        cut.fault.kind = Fault::Kind::PowerCut;
        cut.file.journal = Journal::Wal;
        cut.file.synchronous = Synchronous::Normal;
        const QStringList lost = paragraphsOf(cut);
        QVERIFY2(lost.value(0).contains("the power cut undid the commit") && !lost.value(0).contains("Cause:"),
                 qPrintable(lost.value(0)));
        QVERIFY(lost.contains("3. Attempt 1 · simulated power cut after reply"));
        const QStringList relayed = paragraphsOf(quick(LabTest::experiment(u"outbox", QStringLiteral("relay-before-mark-sent"))));
        QVERIFY(relayed.value(0).startsWith("The same message was sent 2 times."));
        QVERIFY(relayed.join(u' ').contains("Relay pass 1 · killed before "));
    }

    void everyParagraphNamesItsClient_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<int>("attempts");
        QTest::newRow("duplicates") << "effect-first" << 3;
        QTest::newRow("no reply") << "effect-first" << 1;
        QTest::newRow("all correct") << "one-commit" << 3;
    }
    void everyParagraphNamesItsClient()
    {
        QFETCH(QString, design);
        QFETCH(int, attempts);
        Experiment experiment = quick(LabTest::experiment(design, QStringLiteral("before-insert-record")));
        experiment.clients = 3;
        experiment.policy.tries = attempts;
        const Timeline run = LabTest().run(experiment);
        const Moment &end = run.latest();
        const QRegularExpression naming(R"(^For client \d's|^Each request)");
        const QStringList whole = explain(end).paragraphs;
        QCOMPARE(whole.size(), 1);
        for (const QString &paragraph : whole)
            QVERIFY2(paragraph.contains(naming) && !paragraph.contains("request: Each"), qPrintable(paragraph));
        for (int client = 1; client <= experiment.clients; ++client) {
            const QString text = withEvents(explainTraffic(end, client - 1), end, run.events()).lines().join(u' ');
            QVERIFY2(text.contains(QStringLiteral("Client %1's attempt").arg(client)), qPrintable(text));
            QVERIFY2(!text.contains(QRegularExpression(QStringLiteral("lient [^%1]'s").arg(client))), qPrintable(text));
        }
    }

    void everySentenceIsTrue_data()
    {
        QTest::addColumn<QString>("name");
        Sample sample = Sample::of({"kill points", "races", "values"});
        for (const char *name : kWalks)
            sample.newRow(name) << QString::fromLatin1(name);
    }
    EXHAUSTIVE void everySentenceIsTrue()
    {
        QFETCH(QString, name);
        walk(name);
    }

    /// One that no run leads to is of no use, and nobody would notice when it becomes untrue.
    SLOW void everySentenceIsSaid()
    {
        for (const char *name : kWalks)
            walk(QString::fromLatin1(name));
        LabTest lab;
        Experiment second = quick(LabTest::experiment(u"effect-only"));
        lab.run(second);
        second.emptyFirst = false;
        follow(lab, second);
        QStringList never;
        for (int says = 0; says < kSentences; ++says) {
            if (!m_said.contains(says))
                never << Claim{SentenceId(says)}.text();
        }
        QVERIFY2(never.isEmpty(), qPrintable(never.join(u'\n')));
    }
};

RETRYLAB_TEST(TestWhy)
#include "tst_why.moc"
