#include "model/experiment/retention.h"
#include "model/history/safety.h"
#include "narration/headline.h"
#include "narration/subject.h"
#include "simulation/lab/lab.h"
#include "support/answerfirst.h"
#include "support/labtest.h"

#include <QRegularExpression>

#include <algorithm>

using namespace retrylab;

/// The headline of a run at each of its states, and the prediction questions.
class TestHeadline : public QObject
{
    Q_OBJECT

    /// Compares each headline of a run with one request with the counts in its events.
    static void walk(const Timeline &timeline)
    {
        using Kind = Headline::Kind;
        const Design &design = timeline.experiment().design;
        const auto counted = [](qint64 count, const char *unit) {
            return QString("%1 %2%3").arg(count).arg(unit, count == 1 ? "" : "s");
        };
        Moment now(timeline.experiment());
        Counts rows;
        qint64 mails = 0, charges = 0;
        bool isSent = false, isPowerOff = false;
        for (const Event &event : timeline.events()) {
            now.apply(event);
            rows = event.changes ? event.changes->rows.counts : rows;
            mails += event.outside ? event.outside->rows.added.mails.size() : 0;
            charges += event.outside ? event.outside->rows.added.charges.size() : 0;
            isSent |= event.kind == EventKind::RequestSent;
            isPowerOff = (isPowerOff || event.powerCut) && !event.cut;
            const Headline headline = headlineOf(now);
            QCOMPARE(headline.kind, !isSent ? Kind::Ask : event.kind == EventKind::RunEnded ? Kind::Verdict : Kind::Progress);
            Judgement expected = judgementOf(now);
            if (now.cut() && !now.experiment().file.isDurable() && verdictTone(expected) == VerdictTone::Good)
                expected.qualifier = Qualifier::Lucky;
            QCOMPARE(headline.verdict, headline.kind == Kind::Verdict ? std::optional(expected) : std::nullopt);
            if (headline.kind == Kind::Progress) {
                QStringList counts{counted(rows.jobs, "job"), counted(rows.records, "record")};
                if (design.sendsMail())
                    counts << counted(mails, "email");
                if (design.charges())
                    counts << counted(charges, "charge");
                QCOMPARE(headline.text, (isPowerOff ? "Before the power cut: " : "So far: ") + counts.join(", "));
            }
            if (design.isQueue()) {
                static const QRegularExpression otherTerms("client|server|repl(y|ie)|retr(y|ie)",
                                                           QRegularExpression::CaseInsensitiveOption);
                QString words = headline.whole();
                if (const auto question = questionNow(now, event))
                    words += wordsOf(*question).first + wordsOf(*question).second;
                QVERIFY2(!words.contains(otherTerms), qPrintable(words));
            }
        }
    }

private Q_SLOTS:
    void isTrueAtEveryMoment_data()
    {
        QTest::addColumn<QString>("design");
        Sample sample = Sample::of({"claim-first", "outbox", "payment-with-key", "queue-inbox"});
        for (const Design &design : builtInDesigns() + designsThatAnswerFirst())
            sample.newRow(design.id) << design.id;
    }
    SAMPLED void isTrueAtEveryMoment()
    {
        QFETCH(QString, design);
        for (const Case &one : killPointCases(LabTest::experiment(design))) {
            LabTest lab(one.experiment.design.recordKey);
            const Timeline run = lab.run(one.experiment);
            walk(run);
            if (QTest::currentTestFailed())
                return;
            const QString end = headlineOf(run.latest()).text;
            const Evidence evidence = run.latest().assessment().worst().evidence;
            if (judge(evidence) == Verdict::Duplicate)
                QVERIFY2(end.contains(QStringLiteral("1 request, %1 ").arg(decisive(evidence).number)), qPrintable(end));
        }
    }

    void isTrueAroundAPowerCut()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("before-reply"));
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.file = {Journal::Wal, Synchronous::Normal};
        LabTest lab;
        walk(lab.run(experiment));
    }

    void queueTermsSurviveAPowerCutAndALostAck()
    {
        Experiment experiment = LabTest::experiment(u"queue-inbox", QStringLiteral("before-reply"));
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.file.synchronous = Synchronous::Extra;
        walk(LabTest().run(experiment));

        experiment = LabTest::experiment(u"queue-done-last");
        experiment.fault.losesReply = true;
        experiment.clients = 2;
        const Timeline run = LabTest().run(experiment);
        QCOMPARE(headlineOf(run.latest()).detail,
                 "For request-7 from queue 1, nothing checked the ID before the effect, so the job was inserted again.");
    }

    void aRejectionIsTheResult()
    {
        Experiment experiment = LabTest::experiment();
        experiment.script.followUps = {FollowUp::RetryWithOtherPayload};
        const Timeline conflict = LabTest().run(experiment);
        QCOMPARE(headlineOf(conflict.latest()).whole(), "Payload conflict: same ID, different payload. Rejected. The ID had been "
                                                        "stored with another payload, so the request was not taken for a retry.");
        const Timeline late = LabTest().run(retentionExperiment({}, {3600, 7200, Retention::Policy::Refuse}, 5000));
        QCOMPARE(reasonOf(late.latest()).kind, RunReason::Kind::Expired);
    }

    void tellsOfManyRequests()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record"));
        experiment.clients = 3;
        const Timeline run = lab.run(experiment);
        QCOMPARE(headlineOf(run.latest()).text, QStringLiteral("3 of 3 requests: done more than once."));
    }

    /// It stops at the death, and what it asks for is what the run then has.
    void asksAtADeath_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<QString>("killPoint");
        QTest::addColumn<int>("what");
        QTest::addColumn<int>("answer");
        QTest::newRow("jobs") << "effect-first"
                              << "before-insert-record" << int(Counted::Jobs) << 2;
        QTest::newRow("one job") << "one-commit"
                                 << "before-commit" << int(Counted::Jobs) << 1;
        QTest::newRow("mails") << "mail-before-commit"
                               << "before-commit" << int(Counted::Mails) << 2;
        QTest::newRow("charges") << "payment-with-key"
                                 << "before-commit" << int(Counted::Charges) << 1;
        QTest::newRow("relay") << "outbox"
                               << "relay-before-mark-sent" << int(Counted::Mails) << 2;
    }
    void asksAtADeath()
    {
        QFETCH(QString, design);
        QFETCH(QString, killPoint);
        QFETCH(int, what);
        QFETCH(int, answer);
        LabTest lab;
        Experiment experiment = *killedAt(LabTest::experiment(design), killPoint);
        Run run(experiment, lab.file(), lab.pool());
        run.pauseAfterCrash(raisesQuestion);
        run.setPace(1);
        std::optional<CrashQuestion> question;
        connect(
            &run, &Run::questionRaised, this,
            [&] {
                const auto &events = run.timeline().events(); // Another relay may be there already.
                qsizetype death = events.size();
                while (events[death - 1].kind != EventKind::FileRead)
                    --death;
                question = questionNow(run.timeline().at(death), events[death - 1]);
                run.setPace(1);
            },
            Qt::QueuedConnection);
        run.start();
        LabTest::settle(run);
        QVERIFY(question);
        QCOMPARE(int(question->of), what);
        QVERIFY(!wordsOf(*question).first.isEmpty());
        QCOMPARE(answerTo(*question, run.timeline().latest()), answer);
    }

    /// Without both times, nobody could know the answer.
    void questionSaysHowLateTheRetryComes()
    {
        LabTest lab;
        Retention retention;
        retention.keepSeconds = 3600;
        const Timeline run = lab.run(retentionExperiment(LabTest::experiment(), retention, 3 * retention.keepSeconds));
        QStringList said;
        for (qsizetype i = 0; i < run.events().size(); ++i) {
            if (const auto question = questionNow(run.at(i + 1), run.events()[i]))
                said << wordsOf(*question).second;
        }
        QCOMPARE(said, QStringList{"The server crashed. The client will retry after 3 h. Records are kept for 1 h."});
        QCOMPARE(reasonOf(run.latest()).causes.value(0).kind, CauseKind::RecordDeleted);
    }

    void doesNotAskWhenTheDuplicatesAreAlreadyThere()
    {
        Experiment race = LabTest::experiment(u"effect-first", "before-insert-record");
        race.sharedRequest = true;
        race.clients = 3;
        const Timeline run = LabTest().run(race);
        int lateCrashes = 0;
        for (qsizetype i = 0; i < run.events().size(); ++i) {
            const Moment now = run.at(i + 1);
            if (run.events()[i].kind != EventKind::FileRead || now.counts().jobs < 2 ||
                std::ranges::any_of(now.workers(), &WorkerStatus::isWorking))
                continue;
            ++lateCrashes;
            QVERIFY(!questionNow(now, run.events()[i]));
        }
        QVERIFY(lateCrashes > 0);
    }

    void doesNotAskAtFullSpeed()
    {
        LabTest lab;
        Run run(*killedAt(LabTest::experiment(u"effect-first"), u"before-insert-record"), lab.file(), lab.pool());
        run.pauseAfterCrash(raisesQuestion);
        connect(&run, &Run::questionRaised, this, [] { QFAIL("asked"); });
        run.start();
        LabTest::settle(run);
        QVERIFY(run.timeline().latest().hasEnded());
    }
};

RETRYLAB_TEST(TestHeadline)
#include "tst_headline.moc"
