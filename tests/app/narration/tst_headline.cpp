#include "model/experiment/retention.h"
#include "model/history/safety.h"
#include "narration/headline.h"
#include "narration/subject.h"
#include "simulation/lab/lab.h"
#include "support/answerfirst.h"
#include "support/labtest.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

using namespace retrylab;

namespace {

using Kind = Headline::Kind;

/// What a run has shown up to one of its events, read off the events alone.
struct Seen
{
    Event last = {}; ///< That the headline can be about.
    std::optional<Event> sent, step, lookUp, replied, death;
    Counts counts;
    int sendings = 0;
    bool triedToWrite = false; ///< The try that died.
    bool committed = false;    ///< The try that died.

    Seen(const Timeline &timeline, qsizetype count)
    {
        for (qsizetype i = 0; i < count; ++i) {
            const Event &e = timeline.events()[i];
            last = e;
            if (e.changes)
                counts = e.changes->rows.counts;
            if (e.kind == EventKind::RequestSent) {
                sent = e;
                ++sendings;
            } else if (e.kind == EventKind::StepDone) {
                step = e;
                lookUp = e.facts->found ? e : lookUp;
            } else if (e.kind == EventKind::Replied) {
                replied = e;
            } else if (e.kind == EventKind::Killed) {
                death = e;
            }
        }
        for (qsizetype i = 0; death && i < count; ++i) {
            const Event &e = timeline.events()[i];
            if (e.kind != EventKind::StepDone || e.worker != death->worker || e.tryNo != death->tryNo)
                continue;
            triedToWrite = triedToWrite || e.facts->job || e.facts->record || e.facts->message ||
                           (e.facts->called && !e.facts->found); // A cache that was asked has written nothing.
            committed = committed || (e.changes && !e.changes->rows.isEmpty());
        }
    }
    bool isLeft(qint64 jobs, qint64 records) const { return counts.jobs == jobs && counts.records == records; }
    bool diedInTransaction(const Timeline &timeline) const
    {
        const auto &events = timeline.events();
        const auto done = std::find_if(events.crbegin(), events.crend(), [this](const Event &e) {
            return e.kind == EventKind::StepDone && e.worker == death->worker && e.ns <= death->ns;
        });
        return done != events.crend() && done->facts->inTransaction;
    }
};

/// Whether it is true of a run of one client, by the table of its conditions.
bool isTrue(const Headline &headline, const Timeline &timeline, const Seen &seen, const Moment &now)
{
    const protocol::StepDone none;
    const protocol::StepDone &done = seen.step ? *seen.step->facts : none;
    const protocol::StepDone &looked = seen.lookUp ? *seen.lookUp->facts : none;
    switch (headline.kind) {
    case Kind::Ask: return !seen.sent;
    case Kind::Traffic: return now.experiment().isTraffic();
    case Kind::Sent: return seen.sendings == 1;
    case Kind::SentAgain: return seen.sendings > 1;
    case Kind::NoAnswer:
        return now.clients().constFirst().state == Moment::Client::State::BackingOff && !now.clients().constFirst().reply;
    case Kind::GaveUp: return now.clients().constFirst().state == Moment::Client::State::GaveUp;
    case Kind::Blocked:
        return std::any_of(now.workers().begin(), now.workers().end(),
                           [](const WorkerStatus &w) { return w.phase == WorkerStatus::Phase::Blocked; });
    case Kind::Locked: return done.txn == protocol::TxnState::Write;
    case Kind::Opened: return done.inTransaction && done.txn == protocol::TxnState::None;
    case Kind::NoRecord: return looked.found == false;
    case Kind::Finished: return looked.found == true && looked.foundResult;
    case Kind::Unfinished: return looked.found == true && !looked.foundResult;
    case Kind::Inserted: return done.inTransaction && (done.job || done.record || done.message) && !seen.step->changes;
    case Kind::Outside: return done.called && !done.called->known;
    case Kind::Known: return done.called && done.called->known;
    case Kind::Remembered: return seen.step.has_value();
    case Kind::Replying: return !seen.replied || seen.replied->lost || seen.replied->ns < seen.step->ns;
    case Kind::TooMany: return seen.counts.jobs > 1 && headline.text.contains(QString::number(seen.counts.jobs));
    case Kind::Together:
    case Kind::Both: return seen.isLeft(1, 1);
    case Kind::JobAlone: return seen.isLeft(1, 0);
    case Kind::RecordAlone: return seen.isLeft(0, 1) && now.records().constFirst().row.result;
    case Kind::Reserved: return seen.isLeft(0, 1) && !now.records().constFirst().row.result;
    case Kind::Committed: return !done.inTransaction && seen.step->changes;
    case Kind::RolledBack: return done.rolledBack;
    case Kind::Failed: return !done.error.isEmpty();
    case Kind::RelayPicked: return !now.unsent().isEmpty();
    case Kind::RelaySent: return !now.unsent().isEmpty() && !now.mails().isEmpty();
    case Kind::RelayMarked: return now.unsent().isEmpty() && now.mails().isEmpty();
    case Kind::RelayDone: return now.unsent().isEmpty() && !now.mails().isEmpty();
    case Kind::Late: return seen.replied->late;
    case Kind::Answered: return !seen.replied->late && !seen.replied->lost && now.clients().constFirst().reply;
    case Kind::Promised: return now.clients().constFirst().reply && seen.counts.jobs == 0;
    case Kind::PowerCut: return now.kill() && now.kill()->powerCut;
    case Kind::RelayDied: return seen.death->relay;
    case Kind::ReplyLost: return seen.replied->lost && !now.clients().constFirst().reply;
    case Kind::ReplyArrived:
    case Kind::DiedAtWork: return now.clients().constFirst().reply.has_value();
    case Kind::DiedInside: return seen.death->op >= 0;
    case Kind::DiedUnwritten: return !seen.triedToWrite;
    case Kind::DiedOutsideFirst:
    case Kind::DiedInTransaction: return seen.diedInTransaction(timeline);
    case Kind::DiedBetween:
    case Kind::DiedBeforeOutside:
    case Kind::DiedAfterCommit: return seen.committed && !seen.diedInTransaction(timeline) && !now.clients().constFirst().reply;
    case Kind::Died: return seen.death.has_value();
    case Kind::Verdict: return seen.last.kind == EventKind::RunEnded && headline.verdict == judgementOf(now);
    case Kind::MessageLost: return seen.last.lost;
    case Kind::Doubled:
    case Kind::HeldBack:
    case Kind::CameAgain:
    case Kind::CameLate:
    case Kind::FileChanged:
    case Kind::RecordsGone:
    case Kind::KillPointResults: break;
    }
    return false;
}

} // namespace

/// The sentence across the page is true at every moment of every run.
class TestHeadline : public QObject
{
    Q_OBJECT

    QSet<Kind> m_seen;

    void walk(const Timeline &timeline)
    {
        for (qsizetype count = 1; count <= timeline.events().size(); ++count) {
            const Moment now = timeline.at(count);
            const Headline headline = headlineAt(timeline, count, now);
            m_seen.insert(headline.kind);
            QVERIFY(!headline.text.isEmpty());
            const Seen seen(timeline, count);
            const QByteArray said = QStringLiteral("%1, after %2 events: %3")
                                        .arg(timeline.experiment().design.id)
                                        .arg(count)
                                        .arg(headline.text)
                                        .toUtf8();
            QVERIFY2(isTrue(headline, timeline, seen, now), said);
            if (timeline.experiment().design.isQueue()) {
                static const QRegularExpression otherTerms("client|server|repl(y|ie)|retr(y|ie)",
                                                           QRegularExpression::CaseInsensitiveOption);
                QString words = headline.said() + headline.detail;
                if (const auto question = questionNow(now, timeline.events()[count - 1]))
                    words += wordsOf(*question).first + wordsOf(*question).second;
                QVERIFY2(!words.contains(otherTerms), qPrintable(words));
            }
            if (headline.isDeath() && headline.detail == QStringLiteral("Nothing is committed for this request."))
                QVERIFY2(seen.isLeft(0, 0), said);
        }
    }

private Q_SLOTS:
    void isTrueAtEveryMoment_data()
    {
        QTest::addColumn<QString>("design");
        // Enough for everySentenceIsSeen().
        Sample sample = Sample::of({"claim-first", "memory-only", "in-progress-lease", "cache-before-commit", "mail-after-commit",
                                    "outbox", "outbox-mark-first", "payment-with-key", "answer-between-commits"});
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
            const QString end = headlineAt(run, run.events().size(), run.latest()).text;
            const Evidence evidence = run.latest().assessment().worst().evidence;
            if (judge(evidence) == Verdict::Duplicate)
                QVERIFY2(end.contains(QStringLiteral("1 request, %1 ").arg(decisive(evidence).number)), qPrintable(end));
        }
    }

    void isTrueAroundAPowerCut()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("before-reply"));
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.file.synchronous = Synchronous::Extra;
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
        experiment.script.dropsFirstReply = true;
        experiment.clients = 2;
        const Timeline run = LabTest().run(experiment);
        QStringList said;
        for (qsizetype count = 1; count <= run.events().size(); ++count)
            said << headlineAt(run, count, run.at(count)).said();
        QVERIFY(said.contains("Queue 2: The ack was lost. The queue got nothing."));
        QVERIFY(said.contains("Queue 2: The queue redelivered the message."));
        QCOMPARE(said.filter("client", Qt::CaseInsensitive), QStringList());
    }

    void aRejectionIsTheResult()
    {
        Experiment experiment = LabTest::experiment();
        experiment.script.followUps = {FollowUp::RetryWithOtherPayload};
        const Timeline conflict = LabTest().run(experiment);
        QCOMPARE(headlineAt(conflict, conflict.events().size(), conflict.latest()).whole(),
                 "Payload conflict: same ID, different payload. Rejected. 1 request, 1 job: done once.");
        const Timeline late = LabTest().run(retentionExperiment({}, {3600, 7200, Retention::Policy::Refuse}, 5000));
        QVERIFY(headlineAt(late, late.events().size(), late.latest()).detail.startsWith("EXPIRED"));
    }

    /// Each kind of sentence is there for a run that exists.
    void everySentenceIsSeen()
    {
        const int lastOfRuns = int(Kind::Died);
        QStringList missing;
        for (int kind = 0; kind <= lastOfRuns; ++kind) {
            // Races, deaths within a file operation, and messages in somebody's hand have tests of their own.
            const bool isRare = QSet{Kind::Ask,     Kind::GaveUp,   Kind::Blocked,    Kind::Committed, Kind::RolledBack,
                                     Kind::Failed,  Kind::Late,     Kind::DiedInside, Kind::Died,      Kind::MessageLost,
                                     Kind::Doubled, Kind::HeldBack, Kind::CameAgain,  Kind::CameLate}
                                    .contains(Kind(kind));
            if (!isRare && !m_seen.contains(Kind(kind)))
                missing << QString::number(kind);
        }
        QVERIFY2(missing.isEmpty(), qPrintable(missing.join(u' ')));
    }

    void tellsOfManyRequests()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record"));
        experiment.clients = 3;
        const Timeline run = lab.run(experiment);
        QCOMPARE(headlineAt(run, run.events().size(), run.latest()).text,
                 QStringLiteral("3 of 3 requests: done more than once."));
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
        QCOMPARE(said, QStringList{"The client will retry after 3 h. Records are kept for 1 h."});
        QVERIFY(headlineAt(run, run.events().size(), run.latest()).detail.startsWith("The record had been deleted"));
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
