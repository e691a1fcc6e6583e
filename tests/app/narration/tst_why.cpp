#include "course/lessons/lessonreader.h"
#include "model/experiment/clientmode.h"
#include "model/history/safeguards.h"
#include "model/history/testedcauses.h"
#include "narration/causetext.h"
#include "narration/headline.h"
#include "narration/why.h"
#include "support/randomruns.h"

#include <QFile>

using namespace retrylab;

/// The account of what the attempts of a request did. tst_causes tests the causes that it follows.
class TestWhy : public QObject
{
    Q_OBJECT

    static bool isBuiltInLesson(const QString &id) { return QFile::exists(builtInLessons() + u'/' + id + "/en.md"); }

    static bool isInEvents(const Safeguard &safeguard, int worker, const Timeline &run)
    {
        const Event &event = run.events()[safeguard.event];
        const WorkerStatus before = run.at(safeguard.event).workers().value(worker);
        const bool endsAttempt = event.kind == EventKind::Killed || !event.facts->error.isEmpty();
        const auto isOwn = [&](const Moment::Job &job) {
            return job.origin.worker == worker && job.origin.tryNo == before.tryNo && job.origin.rid == before.request.rid &&
                   job.origin.client == before.client;
        };
        const bool hasJob = std::ranges::any_of(run.latest().jobs(), isOwn);
        switch (safeguard.kind) {
        case Safeguard::Kind::NothingStored: return endsAttempt && before.ghostJobs.isEmpty() && !hasJob;
        case Safeguard::Kind::RolledBack: return endsAttempt && !before.ghostJobs.isEmpty() && !hasJob;
        case Safeguard::Kind::KeyTaken: return event.facts->error.contains("UNIQUE") && !before.ghostJobs.isEmpty() && !hasJob;
        case Safeguard::Kind::FoundRecord: return event.facts->foundResult && !hasJob;
        case Safeguard::Kind::FoundInProgress: return event.facts->found == true && !event.facts->foundResult && !hasJob;
        case Safeguard::Kind::TookOver: return event.facts->tookOver;
        case Safeguard::Kind::Deduplicated: return event.facts->called && event.facts->called->known;
        case Safeguard::Kind::SameValue: return event.facts->job && before.steps(run.experiment())[event.step] == Step::SetValue;
        case Safeguard::Kind::StayedInOutbox: break;
        }
        return endsAttempt && before.relay && !run.at(safeguard.event + 1).unsent().isEmpty();
    }

private Q_SLOTS:
    void everyStatedCauseHasASentenceAndALesson()
    {
        for (int number = 0; number < kCauseKinds; ++number) {
            const auto kind = CauseKind(number);
            for (const Cause &cause :
                 {Cause{.kind = kind}, Cause{.kind = kind, .effect = Counted::Mails}, Cause{.kind = kind, .byRelay = true}}) {
                const QString lesson = lessonFor({RunReason::Kind::Causes, 0, {cause}}, Moment());
                QCOMPARE(isBuiltInLesson(lesson) && !causeClause({cause}, Moment()).startsWith(u','), isTestable(kind));
            }
        }
    }

    void givesAnAccountOfTheRun_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<QString>("killPoint");
        QTest::addColumn<int>("racers");
        QTest::addColumn<QString>("account");
        const auto add = [](const char *design, const char *killPoint, int racers, const char *account) {
            QTest::addRow("%s-%s", design, killPoint) << QString(design) << QString(killPoint) << racers << QString(account);
        };
        add("effect-first", "before-insert-record", 1,
            "Attempt 1 committed job 1. It crashed before its work was recorded. Attempt 2 committed job 2.");
        add("record-first", "before-insert-job", 1,
            "Attempt 1 stored the record. Then it crashed. Attempt 2 found the record, and replayed its result. A job is "
            "missing.");
        add("one-commit", "before-commit", 1, "Attempt 1 crashed inside a transaction, so SQLite rolled the job back.");
        add("one-commit", "before-reply", 1, "Attempt 2 found the record, and inserted no job.");
        add("one-commit", "before-insert-job", 1, "Attempt 1 crashed before storing anything.");
        add("one-commit", "", 5, "Several attempts found the record, and inserted no job.");
        add("set-value", "before-reply", 1, "Attempt 2 set the same value again, which is idempotent.");
        add("outbox", "relay-before-mark-sent", 1,
            "A relay sent an email. It crashed before the message was marked as sent. The same message was sent again.");
        add("payment-with-key", "before-commit", 1,
            "Attempt 1 crashed inside a transaction, so SQLite rolled the job back. Attempt 2 called with the same key, so the "
            "payment service did not charge again.");
    }

    void givesAnAccountOfTheRun()
    {
        QFETCH(QString, design);
        QFETCH(QString, killPoint);
        QFETCH(int, racers);
        Experiment experiment = LabTest::experiment(design, killPoint.isEmpty() ? std::nullopt : std::optional(killPoint));
        setClients(experiment, racers, ClientMode::SameRequest);
        const Why why = explain(LabTest().run(experiment).latest());
        QCOMPARE(why.paragraphs.size(), 1);
        QTEST(why.paragraphs.constFirst(), "account");
    }

    /// The oracle reads the events and the rows, not the history from which the safeguards come.
    SAMPLED void aSafeguardIsInTheEvents()
    {
        Sample sample = Sample::everyNth(4);
        int checked = 0;
        for (int seed = 0; seed < seedCount(160); ++seed) {
            if (!sample.selects())
                continue;
            const Timeline run = playRandomRun(seed);
            const Assessment &assessment = run.latest().assessment();
            for (int request = 0; request < assessment.requestCount(); ++request) {
                for (const Safeguard &safeguard : safeguardsOf(assessment, request)) {
                    const int worker = assessment.history(request).attempts[safeguard.attempt].worker;
                    QVERIFY2(isInEvents(safeguard, worker, run),
                             qPrintable(QString("seed %1, event %2").arg(seed).arg(safeguard.event)));
                    ++checked;
                }
            }
        }
        QVERIFY(checked > 0);
    }

    void rowsOfAnEarlierRunAreNotStatedAsACause()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"payment-no-key", "before-commit");
        lab.run(experiment);
        experiment.emptyFirst = false;
        const Headline headline = headlineOf(lab.run(experiment).latest());
        QCOMPARE(headline.verdict->verdict, Verdict::Duplicate);
        QCOMPARE(headline.reason.kind, RunReason::Kind::None);
    }

    SAMPLED void comesWithTheResultAndNoEarlier()
    {
        Sample sample = Sample::everyNth(6);
        for (int seed = 0; seed < seedCount(60); ++seed) {
            if (!sample.selects())
                continue;
            const Timeline run = playRandomRun(seed);
            Moment now(run.experiment());
            for (const Event &event : run.events()) {
                now.apply(event);
                const Why why = explain(now);
                QVERIFY(why.paragraphs.isEmpty() == !why.verdict && !why.paragraphs.contains(QString()));
                QVERIFY(now.hasEnded() || now.error() || !why.verdict);
            }
        }
    }

    void eventsOfAQueueAreDescribedInItsTerms()
    {
        static const QRegularExpression usualTerm(R"(\b(client|repl(y|ies)|retr(y|ies|ying)|worker|attempt|server)s?\b)",
                                                  QRegularExpression::CaseInsensitiveOption);
        for (const QStringView design : {u"queue-done-first", u"queue-done-last", u"queue-inbox"}) {
            LabTest lab;
            for (const Case &point : killPointCases(LabTest::experiment(design))) {
                const QString text = describedEvents(lab.run(point.experiment));
                QVERIFY2(!text.contains(usualTerm), qPrintable(text));
            }
        }
    }
};

RETRYLAB_TEST(TestWhy)
#include "tst_why.moc"
