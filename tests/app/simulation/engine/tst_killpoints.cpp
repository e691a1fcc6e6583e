#include "narration/reason.h"
#include "support/i18n/duration.h"
#include "support/labtest.h"
#include "support/platform/death.h"
#include "support/theory.h"

using namespace retrylab;

namespace {
#ifdef Q_OS_WIN
const QString kHowItDied = QStringLiteral("(ended by TerminateProcess)");
#else
const QString kHowItDied = QStringLiteral("(signal 9)");
#endif
} // namespace

/// Every design × every kill point × both journals with real processes, and the chapter's three at every level.
class TestKillPoints : public QObject
{
    Q_OBJECT

    /// Mails or charges: no built-in design does both.
    static std::optional<qint64> countOutside(const Outcome::Outside &outside)
    {
        return outside.mails ? outside.mails : outside.charges;
    }
    static void check(Experiment experiment, const Expected &expected)
    {
        experiment.policy.timeoutMs = 10'000; // Or the client gives up on a busy machine before the kill. Less than a lease.
        LabTest lab(experiment.design.recordKey);
        const Timeline timeline = lab.run(experiment);
        const Outcome outcome = outcomeOf(timeline.latest());
        QCOMPARE(outcome.afterKill, expected.afterKill);
        const bool isAnswered = experiment.fault.place.step() > experiment.design.steps.indexOf(Step::Reply);
        QCOMPARE(isAnswered ? timeline.latest().counts() : outcome.afterRetry, expected.afterRetry);
        QCOMPARE(outcome.verdict, expected.verdict);
        QCOMPARE(countOutside(outcome.outsideAfterKill), expected.outsideAfterKill);
        QCOMPARE(countOutside(outcome.outside), expected.outsideAfterRetry);
        QVERIFY(outcome.lastReply);
        QCOMPARE(outcome.lastReply->kind, expected.reply);
        // The app's counts are what another program finds in the file.
        QCOMPARE(countsByShell(lab.file()),
                 QStringLiteral("%1,%2").arg(expected.afterRetry.jobs).arg(expected.afterRetry.records));
        int kills = 0;
        for (const Event &event : timeline.events()) {
            QVERIFY2(!event.error, event.error ? qPrintable(event.error->text()) : "");
            if (event.kind != EventKind::Killed)
                continue;
            ++kills;
            QCOMPARE(event.signal, killNumber());
            QVERIFY(kHowItDied.contains(deathText(event.signal)));
            QVERIFY(event.pid > 0);
            QVERIFY(!processExists(event.pid));
        }
        QCOMPARE(kills, 1);
    }

private Q_SLOTS:
    void theoryCoversEveryKillPoint()
    {
        for (const Design &design : builtInDesigns()) {
            QStringList names;
            for (const Expected &expected : theory().value(design.id))
                names << QString::fromUtf8(expected.killPoint);
            QStringList points;
            for (const Case &one : killPointCases(LabTest::experiment(design.id)))
                points << one.id;
            QCOMPARE(names, points);
        }
    }

    void everyKillPoint_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<int>("number");
        QTest::addColumn<Journal>("journal");
        Sample sample = Sample::everyNth(7);
        for (const Design &design : builtInDesigns()) {
            for (Journal journal : {Journal::Delete, Journal::Wal}) {
                const QList<Case> cases = killPointCases(LabTest::experiment(design.id));
                for (int i = 0; i < cases.size(); ++i) {
                    sample.newRow(QString::asprintf("%s %s %s", qPrintable(design.id), qPrintable(cases[i].id), qPrintable(journalWord(journal))))
                        << design.id << i << journal;
                }
            }
        }
    }
    SAMPLED void everyKillPoint()
    {
        QFETCH(QString, design);
        QFETCH(int, number);
        QFETCH(Journal, journal);
        Experiment experiment = killPointCases(LabTest::experiment(design)).value(number).experiment;
        experiment.file.journal = journal;
        check(experiment, theory()[design][number]);
    }

    void chapterAtEveryLevel_data()
    {
        QTest::addColumn<Journal>("journal");
        QTest::addColumn<Synchronous>("synchronous");
        for (Journal journal : {Journal::Delete, Journal::Wal}) {
            for (Synchronous level : allSynchronous()) {
                QTest::addRow("%s %s", qPrintable(journalWord(journal)), qPrintable(synchronousWord(level)))
                    << journal << level;
            }
        }
    }
    void chapterAtEveryLevel()
    {
        QFETCH(Journal, journal);
        QFETCH(Synchronous, synchronous);
        Experiment base;
        base.file.journal = journal;
        base.file.synchronous = synchronous;
        const QList<Case> cases = chapterCases(base);
        QCOMPARE(cases.size(), 3);
        check(cases[0].experiment, {"before-commit", {0, 0}, {1, 1}, Verdict::Once, ReplyKind::New});
        check(cases[1].experiment, {"after-commit", {1, 1}, {1, 1}, Verdict::Once, ReplyKind::Replay});
        check(cases[2].experiment, {"effect-only", {1, 0}, {2, 1}, Verdict::Duplicate, ReplyKind::New});
    }

    /// sqlite.org/atomiccommit.html: with a rollback journal a commit happens when the journal is deleted, its last
    /// operation; in WAL mode when the last frame is written, after which comes only its sync.
    void everyFileOperation_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<Step>("step");
        QTest::addColumn<Journal>("journal");
        QTest::addColumn<int>("count");
        QTest::addColumn<Counts>("before");
        QTest::addColumn<Counts>("after");
        QTest::newRow("COMMIT DELETE") << "one-commit" << Step::Commit << Journal::Delete << 12 << Counts{0, 0} << Counts{1, 1};
        QTest::newRow("COMMIT WAL") << "one-commit" << Step::Commit << Journal::Wal << 9 << Counts{0, 0} << Counts{1, 1};
        QTest::newRow("job alone DELETE") << "effect-only" << Step::InsertJob << Journal::Delete << 15 << Counts{0, 0} << Counts{1, 0};
        QTest::newRow("job alone WAL") << "effect-only" << Step::InsertJob << Journal::Wal << 5 << Counts{0, 0} << Counts{1, 0};
        QTest::newRow("record alone WAL") << "effect-first" << Step::InsertRecord << Journal::Wal << 5 << Counts{1, 0} << Counts{1, 1};
    }
    void everyFileOperation()
    {
        QFETCH(QString, design);
        QFETCH(Step, step);
        QFETCH(Journal, journal);
        QFETCH(int, count);
        QFETCH(Counts, before);
        QFETCH(Counts, after);
        Experiment base = LabTest::experiment(design);
        base.file.journal = journal;
        base.emptyFirst = false;
        const int at = int(base.design.steps.indexOf(step));
        QList<FileOp> ops;
        {
            LabTest lab(base.design.recordKey);
            ops = lab.run(base).latest().stepOps().value(at);
        }
        const QList<Case> cases = fileOpCases(base, at, ops);
        QCOMPARE(cases.size(), count);
        for (const Case &one : cases) {
            const bool isWhole = journal == Journal::Wal && &one == &cases.constLast();
            const Counts left = isWhole ? after : before;
            // The retry finds the record if there is one, and does the job (again) if there is none.
            const bool replays = left.records > 0;
            const Counts end = replays ? left : Counts{left.jobs + 1, base.design.steps.contains(Step::InsertRecord) ? 1 : 0};
            const Verdict verdict = end.jobs > 1 ? Verdict::Duplicate : end.records ? Verdict::Once : Verdict::OnceNoRecord;
            const QByteArray point = one.id.toUtf8();
            check(one.experiment, {point.constData(), left, end, verdict, replays ? ReplyKind::Replay : ReplyKind::New});
            if (QTest::currentTestFailed())
                return;
        }
    }

    /// What the kill leaves on disk, and what the next opening does with it.
    void hotJournalIsRolledBack()
    {
        Experiment experiment = LabTest::experiment(u"one-commit");
        experiment.emptyFirst = false;
        LabTest lab;
        experiment.fault.place = FaultPlace::insideStep(int(experiment.design.steps.indexOf(Step::Commit)), 12); // "delete the journal": all pages are written and synced.
        const Timeline timeline = lab.run(experiment);
        const Moment &moment = timeline.latest();
        QVERIFY(moment.kill());
        QCOMPARE(moment.workers()[moment.kill()->worker].nextOp->kind, FileOpKind::Delete);
        QVERIFY(lastEventOfKind(timeline, EventKind::FilesSeen).files->journal() > 0);
        const auto repaired = [&](FileOpKind kind, FileRole role) {
            return std::ranges::any_of(lastEventOfKind(timeline, EventKind::FileRead).ops,
                               [&](const FileOp &op) { return op.kind == kind && op.role == role; });
        };
        QVERIFY(repaired(FileOpKind::Write, FileRole::Database));
        QVERIFY(repaired(FileOpKind::Sync, FileRole::Database));
        QVERIFY(repaired(FileOpKind::Delete, FileRole::Journal));
        QCOMPARE(moment.kill()->counts, std::optional(Counts{0, 0}));
        for (const Event &event : timeline.events()) {
            if (event.kind == EventKind::FilesSeen)
                QVERIFY(event.files->journal() > 0);
            if (event.kind == EventKind::FileRead)
                QCOMPARE(event.files->journal(), -1);
        }
    }

    /// A place that the step does not have is told, and the run ends all the same.
    void missedFileOperation()
    {
        Experiment experiment = LabTest::experiment(u"one-commit");
        experiment.fault.place = FaultPlace::insideStep(int(experiment.design.steps.indexOf(Step::Commit)), 1000);
        LabTest lab;
        const Timeline timeline = lab.run(experiment);
        QVERIFY(!timeline.latest().kill());
        QCOMPARE(timeline.latest().counts(), (Counts{1, 1}));
        QVERIFY(std::any_of(timeline.events().begin(), timeline.events().end(),
                            [](const Event &e) { return e.kind == EventKind::KillPointMissed; }));
    }

    /// Step by step through a COMMIT: each operation waits, the files on disk grow before the eyes.
    void stepsThroughFileOperations()
    {
        const Experiment experiment = LabTest::experiment(u"one-commit");
        LabTest lab;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.setStepsInto(true);
        QList<int> seen;
        QList<qint64> journal;
        connect(&run, &Run::happened, &run, [&](const Event &event) {
            if (event.kind == EventKind::FileOpReached && experiment.design.steps[event.step] == Step::Commit) {
                seen << event.op;
                journal << event.files->journal();
            }
        });
        run.start();
        for (int i = 0; i < 200 && !run.isSettled(); ++i) {
            run.step();
            QTRY_VERIFY(!run.isBusy());
        }
        QVERIFY(run.isSettled());
        const QList<FileOp> ops = run.timeline().latest().stepOps().value(int(experiment.design.steps.indexOf(Step::Commit)));
        QList<int> own;
        for (int i = 0; i < ops.size(); ++i) {
            if (ops[i].isOwnCall())
                own << i;
        }
        QVERIFY(own.size() >= 9);
        QCOMPARE(seen, own);
        QVERIFY(std::is_sorted(journal.begin(), journal.end()));
        QVERIFY(journal.last() > journal.first());
    }

    /// No number of retries gets past a key that a dead worker has reserved; the explanation says so.
    void wedgedKey()
    {
        for (Journal journal : {Journal::Delete, Journal::Wal}) {
            Experiment experiment = LabTest::experiment(u"in-progress-key", QStringLiteral("after-reserve-record"));
            experiment.file.journal = journal;
            experiment.policy.tries = 8;
            LabTest lab;
            const Timeline timeline = lab.run(experiment);
            const Moment &moment = timeline.latest();
            QCOMPARE(moment.kill()->counts, std::optional(Counts{0, 1}));
            QCOMPARE(moment.kill()->judgement.verdict, Verdict::Half);
            QVERIFY(!moment.records().constFirst().row.result);
            QCOMPARE(moment.counts(), (Counts{0, 1}));
            QCOMPARE(moment.verdict(), Verdict::Lost);
            QVERIFY(moment.assessment().worst().evidence.isWedged());
            int told = 0;
            for (const Event &event : timeline.events()) {
                if (!event.reply)
                    continue;
                QCOMPARE(*event.reply, (Reply{ReplyKind::InProgress, std::nullopt, {}}));
                ++told;
            }
            QCOMPARE(told, 7);
            QCOMPARE(reasonOf(moment).causes.value(0).kind, CauseKind::KeyStuck);
            const QString text = describedEvents(timeline);
            for (const char *words : {"reserve key", "IN_PROGRESS"})
                QVERIFY2(text.contains(QString::fromUtf8(words)), qPrintable(text));
            // A server with a lease gets past it: the key is as old as its stored_at says, whoever reserved it.
            experiment.emptyFirst = false;
            experiment.fault.place = {};
            experiment.design = *findDesign(u"in-progress-lease");
            experiment.labSeconds = 3600;
            QCOMPARE(lab.run(experiment).latest().verdict(), Verdict::Once);
            QCOMPARE(countsByShell(lab.file()), QStringLiteral("1,1"));
        }
    }

    /// What lies between the two commits may be mended by who handles the retry, and by nobody else.
    void leaseIsTheRetryingServers()
    {
        Experiment experiment = LabTest::experiment(u"in-progress-key", QStringLiteral("before-commit"));
        experiment.retryDesign = *findDesign(u"in-progress-lease");
        LabTest lab;
        QCOMPARE(lab.run(experiment).latest().verdict(), Verdict::Once);
        std::swap(experiment.design, *experiment.retryDesign);
        QCOMPARE(lab.run(experiment).latest().verdict(), Verdict::Lost);
    }

    /// The lease is waited for on the lab clock: the client comes back no sooner than it was told, and nothing sleeps.
    void retryAfterIsHonoured()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"in-progress-lease", QStringLiteral("after-reserve-record"));
        experiment.design.leaseSeconds = Design::maxLeaseSeconds; // A run that really slept for a day would never settle.
        const Timeline timeline = lab.run(experiment);
        const int lease = timeline.experiment().design.leaseSeconds;
        qint64 told = -1, back = -1;
        int hint = 0;
        for (const Event &event : timeline.events()) {
            if (event.reply && event.reply->kind == ReplyKind::InProgress) {
                QCOMPARE(told, -1); // Once is enough.
                told = event.labMs;
                hint = event.reply->retryAfterSeconds;
                QVERIFY(describedEvents(timeline).contains("IN_PROGRESS, backoff " + durationText(hint * 1000)));
            } else if (event.kind == EventKind::ClientBacksOff && told >= 0) {
                QCOMPARE(event.ms, hint * 1000);
            } else if (event.kind == EventKind::RequestSent && told >= 0) {
                back = event.labMs;
            }
        }
        QVERIFY(hint > lease / 2 && hint <= lease);
        QVERIFY(back - told >= hint * 1000);
        const Moment &moment = timeline.latest();
        QCOMPARE(moment.clients().constFirst().reply, std::optional(Reply{ReplyKind::New, 1, {}}));
        QVERIFY(describedEvents(timeline).contains("lease expired, key taken over"));
        // With too few tries the lease still runs at the end: not done, and not lost either.
        Experiment hasty = timeline.experiment();
        hasty.policy.tries = 2;
        const Moment early = lab.run(hasty).latest();
        QCOMPARE(early.counts(), (Counts{0, 1}));
        QCOMPARE(early.verdict(), Verdict::Half);
        QCOMPARE(reasonOf(early).causes.value(0).kind, CauseKind::KeyStuck);
    }

    /// Inside the two commits: each is whole or not there.
    void insideAReservation_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<Step>("step");
        QTest::addColumn<Journal>("journal");
        Sample sample = Sample::everyNth(3);
        for (const char *design : {"in-progress-key", "in-progress-lease"}) {
            for (Step step : {Step::ReserveRecord, Step::Commit}) {
                for (Journal journal : {Journal::Delete, Journal::Wal})
                    sample.newRow(QString::asprintf("%s %s %s", design, qPrintable(stepId(step)), qPrintable(journalWord(journal)))) << design << step << journal;
            }
        }
    }
    SAMPLED void insideAReservation()
    {
        QFETCH(QString, design);
        QFETCH(Step, step);
        QFETCH(Journal, journal);
        Experiment base = LabTest::experiment(design);
        base.file.journal = journal;
        base.emptyFirst = false;
        const int at = int(base.design.steps.indexOf(step));
        QList<FileOp> ops;
        {
            LabTest lab;
            ops = lab.run(base).latest().stepOps().value(at);
        }
        const QList<Case> cases = fileOpCases(base, at, ops);
        QVERIFY(cases.size() >= 3);
        for (const Case &one : cases) {
            const bool isWhole = journal == Journal::Wal && &one == &cases.constLast();
            const Counts left{step == Step::Commit && isWhole, step == Step::Commit || isWhole};
            const bool wedged = left == Counts{0, 1} && base.design.leaseSeconds == 0;
            LabTest lab;
            const Timeline timeline = lab.run(one.experiment);
            const Moment &moment = timeline.latest();
            QVERIFY2(moment.kill(), qPrintable(one.id));
            QCOMPARE(moment.kill()->counts, std::optional(left));
            QCOMPARE(!lastEventOfKind(timeline, EventKind::FileRead).changes->rows.isEmpty(), isWhole);
            QCOMPARE(moment.verdict(), wedged ? Verdict::Lost : Verdict::Once);
            QCOMPARE(moment.counts(), (wedged ? Counts{0, 1} : Counts{1, 1}));
        }
    }

    /// Whatever is committed apart is a place where a kill goes wrong; the right design has none.
    void recordWithoutItsJobIsLost_data()
    {
        QTest::addColumn<QStringList>("steps");
        QTest::newRow("record in a transaction of its own")
            << QStringList{"begin-immediate", "look-up", "insert-record", "commit", "insert-job", "reply"};
        QTest::newRow("job in a transaction of its own")
            << QStringList{"look-up", "insert-record", "begin-immediate", "insert-job", "commit", "reply"};
        QTest::newRow("both in their own")
            << QStringList{"begin-deferred", "look-up", "insert-record", "commit", "begin-immediate", "insert-job",
                           "commit", "reply"};
    }
    void recordWithoutItsJobIsLost()
    {
        QFETCH(QStringList, steps);
        Design design{QStringLiteral("custom"), {}};
        for (const QString &step : steps)
            design.steps << *stepFromId(step);
        QVERIFY(!problemOf(design));
        for (int gap = 0; gap < design.killPointCount(); ++gap) {
            Experiment experiment;
            experiment.design = design;
            experiment.fault.place = FaultPlace::beforeStep(gap);
            LabTest lab;
            const Outcome outcome = outcomeOf(lab.run(experiment).latest());
            QVERIFY(outcome.afterKill && outcome.verdict);
            const bool recordAlone = *outcome.afterKill == Counts{0, 1};
            QCOMPARE(*outcome.verdict, recordAlone ? Verdict::Lost : Verdict::Once);
            const bool isAnswered = gap > design.steps.indexOf(Step::Reply);
            QCOMPARE(isAnswered ? outcome.afterKill : outcome.afterRetry, recordAlone ? (Counts{0, 1}) : (Counts{1, 1}));
        }
    }
};

RETRYLAB_TEST(TestKillPoints)
#include "tst_killpoints.moc"
