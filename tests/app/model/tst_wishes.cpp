#include "narration/headline.h"
#include "support/labtest.h"

#include <QMap>
#include <QRandomGenerator>

#include <numeric>

using namespace retrylab;

namespace {

int countOf(const Moment &moment, Verdict verdict)
{
    return moment.assessment().count(verdict);
}

qsizetype indexOfFirst(const Timeline &timeline, EventKind kind)
{
    const auto isIt = [kind](const Event &e) { return e.kind == kind; };
    return std::find_if(timeline.events().begin(), timeline.events().end(), isIt) - timeline.events().begin();
}

} // namespace

/// The verdict is about what a client wanted done, whatever number its tries carry and whoever else writes into the file.
class TestWishes : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// Whoever asks again by another number wants the same all the same: two jobs for one wish are never safe.
    void otherNumber_data()
    {
        QTest::addColumn<Request>("first");
        QTest::addColumn<Request>("again");
        QTest::addColumn<int>("jobs");
        QTest::addColumn<int>("requests");
        const Request first{"reader-1", "f81d4fae", "report"};
        QTest::newRow("the same") << first << first << 1 << 1;
        QTest::newRow("a new number") << first << Request{"reader-1", "request-8", "report"} << 2 << 1;
        QTest::newRow("in capitals") << first << Request{"reader-1", "F81D4FAE", "report"} << 2 << 1;
        QTest::newRow("another scope") << first << Request{"reader-2", "f81d4fae", "report"} << 2 << 2;
        QTest::newRow("in other words too") << first << Request{"reader-1", "request-8", "a report"} << 2 << 2;
        QTest::newRow("other words, refused") << first << Request{"reader-1", "f81d4fae", "a report"} << 1 << 2;
    }
    void otherNumber()
    {
        QFETCH(Request, first);
        QFETCH(Request, again);
        QFETCH(int, jobs);
        QFETCH(int, requests);
        const int copies = requests == 1 ? jobs : 1;
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.request = first;
        Run run(experiment, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
        for (int more = 0; more < 2; ++more) { // The second time the number is known.
            run.askAgain(again);
            LabTest::settle(run);
            const Moment &now = run.timeline().latest();
            QCOMPARE(now.verdict(), copies == 1 ? Verdict::Once : Verdict::Duplicate);
            QCOMPARE(decisive(now.assessment().worst().evidence), (Count{Counted::Jobs, copies}));
            QCOMPARE(now.assessment().requestCount(), requests);
            QCOMPARE(now.jobs().size(), jobs);
            for (const Moment::Job &job : now.jobs())
                QCOMPARE(now.assessment().copiesOf(Counted::Jobs, job.origin), copies);
            QCOMPARE(now.recordOf(first)->row.payload, first.payload);
            QCOMPARE(now.jobs().constLast().row.id, jobs);
            QVERIFY(!now.interfered());
        }
    }

    /// The next request of a client is another wish; to ask for an earlier one again is none.
    void nextRequestsAreOthers()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.clients = 2;
        experiment.requestsEach = 3;
        Run run(experiment, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        run.askAgain(experiment.request);
        LabTest::settle(run);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
        QCOMPARE(countOf(run.timeline().latest(), Verdict::Once), 6);
        run.askAgain({"reader-1", "request-8", "report"});
        LabTest::settle(run);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Duplicate);
        QCOMPARE(countOf(run.timeline().latest(), Verdict::Once), 4);
        QCOMPARE(countOf(run.timeline().latest(), Verdict::Duplicate), 2);
    }

    /// The first request keeps its identity, its base version and its age, although the client has sent others since.
    void aManualRetryRepeatsTheFirstRequest()
    {
        const auto retried = [](QStringView design, RetryAs retryAs, int seconds) {
            LabTest lab;
            Experiment experiment = LabTest::experiment(design);
            experiment.requestsEach = 3;
            experiment.policy.retryAs = retryAs;
            experiment.keepSeconds = 86'400;
            Run run(experiment, lab.file(), lab.pool());
            run.start();
            LabTest::settle(run);
            run.moveClock(seconds);
            LabTest::settle(run);
            run.askAgain(experiment.request);
            LabTest::settle(run);
            return run.timeline().latest();
        };
        const Moment withNewId = retried(u"one-commit", RetryAs::NewNumber, 1);
        QCOMPARE(withNewId.assessment().at(0).verdict(), Verdict::Duplicate);
        QCOMPARE(withNewId.assessment().at(2).verdict(), Verdict::Once);
        for (const Moment &end :
             {retried(u"set-value-version", RetryAs::Same, 1), retried(u"refuse-old", RetryAs::Same, 100'000)}) {
            QCOMPARE(end.clients().constFirst().reply.value_or(Reply()).kind, ReplyKind::Expired);
            QVERIFY(!isBad(end.verdict()));
        }
    }

    void lostReply_data()
    {
        QTest::addColumn<int>("tries");
        QTest::addColumn<bool>("killLosesReply");
        QTest::newRow("asks again") << 3 << true;
        QTest::newRow("asks once") << 1 << true;
        QTest::newRow("arrives") << 3 << false;
    }
    /// A kill after the reply delivers it. In an older saved run, it loses the reply if the client has an attempt left.
    void lostReply()
    {
        QFETCH(int, tries);
        QFETCH(bool, killLosesReply);
        const bool isLost = tries > 1 && killLosesReply;
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"one-commit", "after-reply");
        experiment.policy.tries = tries;
        experiment.fault.killLosesReply = killLosesReply;
        const Timeline timeline = lab.run(experiment);
        const Event &replied = timeline.events()[indexOfFirst(timeline, EventKind::Replied)];
        QCOMPARE(replied.lost, isLost);
        QCOMPARE(describedEvents(timeline).contains("reply lost"), isLost);
        const Moment killed = timeline.at(indexOfFirst(timeline, EventKind::Killed) + 1);
        QVERIFY(killed.kill());
        QCOMPARE(killed.kill()->replyLost, isLost);
        QCOMPARE(killed.kill()->replied, !isLost);
        QCOMPARE(killed.clients()[0].reply.has_value(), !isLost);
        QCOMPARE(killed.assessment().of(experiment.request).evidence.acknowledged, !isLost);
        QCOMPARE(retrylab::countOf(timeline, EventKind::ClientTimedOut), isLost ? 1 : 0);
        QCOMPARE(retrylab::countOf(timeline, EventKind::RequestSent), isLost ? 2 : 1);
        QCOMPARE(timeline.latest().clients()[0].reply->kind, isLost ? ReplyKind::Replay : ReplyKind::New);
        QCOMPARE(timeline.latest().verdict(), Verdict::Once);
    }

    void othersStoreTheSame_data()
    {
        QTest::addColumn<QString>("sql");
        QTest::addColumn<Counts>("counts");
        QTest::addColumn<ReplyKind>("reply");
        const QString job = "INSERT INTO jobs VALUES(%1, 'report');";
        const QString record = "INSERT INTO requests(scope, rid, payload, result, stored_at) VALUES('reader-1', 'request-7', "
                               "'report', %1, 0);";
        QTest::newRow("job and record") << job.arg(1) + record.arg(1) << Counts{1, 1} << ReplyKind::Replay;
        QTest::newRow("the record first") << record.arg(9) + job.arg(9) << Counts{1, 1} << ReplyKind::Replay;
        QTest::newRow("another request's job") << job.arg(1) << Counts{2, 1} << ReplyKind::New;
    }
    /// Another program does the same between a kill and the retry: its job is the request's, and nobody is to blame.
    void othersStoreTheSame()
    {
        QFETCH(QString, sql);
        QFETCH(Counts, counts);
        QFETCH(ReplyKind, reply);
        LabTest lab;
        const Experiment experiment = LabTest::experiment(u"one-commit", "before-commit");
        Run run(experiment, lab.file(), lab.pool());
        bool isDone = false;
        QObject::connect(&run, &Run::happened, &run, [&](const Event &event) {
            if (event.kind != EventKind::ClientBacksOff || std::exchange(isDone, true))
                return;
            for (const QString &one : sql.split(u';', Qt::SkipEmptyParts))
                execute(lab, one);
        });
        run.start();
        LabTest::settle(run);
        const Moment &end = run.timeline().latest();
        QCOMPARE(end.counts(), counts);
        QCOMPARE(end.clients()[0].reply->kind, reply);
        QCOMPARE(end.verdict(), Verdict::Once);
        QVERIFY(end.interfered());
        QVERIFY(headlineOf(end).limits.contains("Another program changed the file"));
        const Moment::Job &theirs = end.jobs().constFirst();
        QVERIFY(theirs.isFromOtherProgram());
        QCOMPARE(end.assessment().copiesOf(Counted::Jobs, theirs.origin), reply == ReplyKind::Replay ? 1 : 0);
        QCOMPARE(end.records().constFirst().isFromOtherProgram(), reply == ReplyKind::Replay);
    }

    void secondCopy_data()
    {
        QTest::addColumn<Request>("theirs");
        QTest::newRow("the same request") << Request{"reader-1", "request-7", "report"};
        QTest::newRow("another number") << Request{"reader-1", "order-1", "report"};
        QTest::newRow("another job") << Request{"reader-1", "order-1", "invoice"};
    }
    /// A second copy of the app empties the file and runs on it: that makes the first one's design look no worse.
    void secondCopy()
    {
        QFETCH(Request, theirs);
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"one-commit", "before-commit");
        Run first(experiment, lab.file(), lab.pool());
        first.start();
        LabTest::settle(first);
        experiment.request = theirs;
        experiment.labSeconds = 100;
        Run second(experiment, lab.file(), lab.pool());
        second.start();
        LabTest::settle(second);
        const auto seesIt = [&] {
            const Moment &now = first.timeline().latest();
            return now.records().size() == 1 && now.records()[0].isFromOtherProgram() && now.jobs().size() == 1 &&
                   now.jobs()[0].row.payload == theirs.payload;
        };
        QTRY_VERIFY(seesIt());
        const Moment now = first.timeline().latest();
        QVERIFY(now.interfered());
        QVERIFY2(!isBad(now.verdict()), qPrintable(verdictId(now.verdict())));
        QCOMPARE(now.assessment().copiesOf(Counted::Jobs, {.scope = theirs.scope, .rid = theirs.rid}), 1);
        QCOMPARE(second.timeline().latest().verdict(), Verdict::Once);
        QVERIFY(!second.timeline().latest().interfered());
        // Asked again, it is done if it is not there.
        first.askAgain(first.timeline().experiment().request);
        LabTest::settle(first);
        QCOMPARE(first.timeline().latest().verdict(), Verdict::Once);
    }

    void decisiveCount_data()
    {
        QTest::addColumn<Evidence>("evidence");
        QTest::addColumn<Verdict>("verdict");
        QTest::addColumn<int>("what");
        QTest::addColumn<int>("number");
        const auto row = [](const char *name, const Evidence &evidence, Verdict verdict, Counted what, int number) {
            QTest::newRow(name) << evidence << verdict << int(what) << number;
        };
        row("once", {.jobs = 1, .records = 1}, Verdict::Once, Counted::Jobs, 1);
        row("two jobs", {.jobs = 2, .records = 1, .wantsCharge = true, .charges = 2}, Verdict::Duplicate, Counted::Jobs, 2);
        row("two mails", {.jobs = 1, .records = 1, .wantsMail = true, .mails = 2}, Verdict::Duplicate, Counted::Mails, 2);
        row("three charges", {.jobs = 1, .records = 1, .wantsCharge = true, .charges = 3}, Verdict::Duplicate, Counted::Charges,
            3);
        row("no job", {.acknowledged = true, .wantsCharge = true}, Verdict::Lost, Counted::Jobs, 0);
        row("no mail", {.jobs = 1, .records = 1, .acknowledged = true, .wantsMail = true}, Verdict::Lost, Counted::Mails, 0);
        row("no charge", {.jobs = 1, .records = 1, .wantsCharge = true}, Verdict::Half, Counted::Charges, 0);
        row("charged only", {.wantsCharge = true, .charges = 1}, Verdict::Half, Counted::Jobs, 0);
        row("mail waits", {.jobs = 1, .records = 1, .wantsMail = true, .unsent = 1}, Verdict::Once, Counted::Jobs, 1);
    }
    void decisiveCount()
    {
        QFETCH(Evidence, evidence);
        QFETCH(Verdict, verdict);
        QFETCH(int, what);
        QFETCH(int, number);
        QCOMPARE(judge(evidence), verdict);
        QCOMPARE(decisive(evidence), (Count{Counted(what), number}));
    }

    /// Which try did the last job, and whether that had looked for a record.
    void lastJobTells_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<std::optional<bool>>("found");
        QTest::newRow("no record") << "effect-first" << std::optional(false);
        QTest::newRow("never looks") << "effect-only" << std::optional<bool>();
    }
    void lastJobTells()
    {
        QFETCH(QString, design);
        QFETCH(std::optional<bool>, found);
        LabTest lab;
        const Experiment experiment = LabTest::experiment(design, "after-insert-job");
        const Moment end = lab.run(experiment).latest();
        QCOMPARE(end.verdict(), Verdict::Duplicate);
        QCOMPARE(end.jobs().constLast().origin.tryNo, 2);
        QCOMPARE(end.jobs().constLast().origin.found, found);
    }

    /// Seeded experiments of every kind: each wish has as many jobs and charges as its tries say they have made.
    SLOW void wishesAreCountedStraight()
    {
        int duplicates = 0;
        for (quint32 seed = 1; seed <= 40; ++seed) {
            QRandomGenerator random(seed);
            const auto anyOf = [&random](int most) { return random.bounded(most + 1); };
            LabTest lab;
            Experiment experiment;
            experiment.design = builtInDesigns()[anyOf(int(builtInDesigns().size()) - 1)];
            experiment.fault.place = FaultPlace::beforeStep(anyOf(experiment.design.killPointCount() - 1));
            experiment.clients = 1 + anyOf(2);
            experiment.sharedRequest = anyOf(1) == 1;
            experiment.requestsEach = 1 + anyOf(1);
            experiment.policy.tries = 1 + anyOf(2);
            Run run(experiment, lab.file(), lab.pool());
            run.start();
            LabTest::settle(run);
            const qsizetype byItself = run.timeline().events().size();
            // Another payload is one more operation for each scope. tst_harm covers values that are changed and set back.
            const bool isSet = experiment.design.steps.contains(Step::SetValue);
            const QString ownPayload = experiment.requestOf(0, experiment.requestsEach - 1).payload;
            bool hasOtherPayload = false;
            for (int again = anyOf(3); again > 0; --again) {
                const bool isOther = anyOf(1) == 0 && !isSet;
                hasOtherPayload |= isOther;
                run.askAgain({"reader-1", QStringLiteral("again-%1").arg(anyOf(1)), isOther ? "invoice" : ownPayload});
                LabTest::settle(run);
            }
            // Which wish a try is for: the client, or all of them, and the number of its request.
            using Wish = std::pair<int, QString>;
            QMap<int, Wish> sent, inHand; // By client, and by worker.
            QMap<qint64, Wish> jobs;      // Who said last that he has inserted it.
            QMap<Wish, qint64> charges;
            for (qsizetype i = 0; i < run.timeline().events().size(); ++i) {
                const Event &e = run.timeline().events()[i];
                // A manual retry repeats the client's first request.
                if (e.kind == EventKind::RequestSent && !sent.contains(e.client))
                    sent[e.client] = {experiment.sharedRequest ? 0 : e.client, e.request->rid};
                else if (e.kind == EventKind::RequestReceived && e.client >= 0 && e.request->payload == "invoice")
                    inHand[e.worker] = {-1, "invoice"};
                else if (e.kind == EventKind::RequestReceived && e.client >= 0)
                    inHand[e.worker] = i < byItself ? Wish{experiment.sharedRequest ? 0 : e.client, e.request->rid}
                                                    : sent[e.client];
                else if (e.kind == EventKind::StepDone && e.facts->job)
                    jobs[*e.facts->job] = inHand[e.worker];
                else if (e.kind == EventKind::CallAnswered && e.call->kind == protocol::Call::Kind::Charge &&
                         !e.callAnswer->known)
                    ++charges[inHand[e.worker]];
            }
            const Moment &end = run.timeline().latest();
            const QByteArray story = QStringLiteral("seed %1, %2").arg(seed).arg(experiment.design.id).toUtf8();
            QVERIFY2(!end.error() && !end.interfered(), story);
            for (int client = 0; client < experiment.clients; ++client) {
                for (int number = 0; number < experiment.requestsEach; ++number) {
                    const Request request = experiment.requestOf(client, number);
                    const Wish wish{experiment.sharedRequest ? 0 : client, request.rid};
                    const auto inFile = std::count_if(end.jobs().begin(), end.jobs().end(),
                                                      [&](const Moment::Job &job) { return jobs[job.row.id] == wish; });
                    const Evidence evidence = end.assessment().of(request).evidence;
                    // A newer value can replace the job.
                    QVERIFY2(evidence.jobs == inFile || (isSet && inFile == 0 && evidence.jobs == 1), story);
                    QCOMPARE(evidence.charges, charges[wish]);
                    QVERIFY2(inFile < 2 || judge(evidence) == Verdict::Duplicate, story);
                    duplicates += inFile > 1;
                }
            }
            QCOMPARE(end.assessment().requestCount(),
                     (experiment.sharedRequest ? 1 : experiment.clients) * (experiment.requestsEach + int(hasOtherPayload)));
        }
        QVERIFY(duplicates > 5);
    }
};

RETRYLAB_TEST(TestWishes)
#include "tst_wishes.moc"
