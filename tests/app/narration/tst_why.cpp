#include "course/lessons/lessonreader.h"
#include "model/history/testedcauses.h"
#include "narration/why.h"
#include "narration/whytopics.h"
#include "support/randomruns.h"

#include <QFile>

using namespace retrylab;

/// An explanation consists of fixed texts. tst_causes tests the causes that select them.
class TestWhy : public QObject
{
    Q_OBJECT

    static bool isBuiltInLesson(const QString &id) { return QFile::exists(builtInLessons() + u'/' + id + "/en.md"); }

private Q_SLOTS:
    void everyStatedCauseHasAParagraphAndALesson()
    {
        QSet<QString> paragraphs;
        for (int number = 0; number < kCauseKinds; ++number) {
            const auto kind = CauseKind(number);
            const WhyTopic topic = topicOfCause({.kind = kind});
            QCOMPARE(topic.paragraph.isEmpty(), !isTestable(kind));
            if (!isTestable(kind))
                continue;
            QVERIFY(!topic.title.isEmpty() && !paragraphs.contains(topic.paragraph));
            paragraphs << topic.paragraph;
            for (const Cause &cause :
                 {Cause{.kind = kind}, Cause{.kind = kind, .effect = Counted::Mails}, Cause{.kind = kind, .byRelay = true}}) {
                QCOMPARE(topicOfCause(cause).paragraph, topic.paragraph);
                QVERIFY2(isBuiltInLesson(topicOfCause(cause).lesson), qPrintable(causeId(kind)));
            }
        }
    }

    void everyOutcomeHasAParagraph()
    {
        for (const Verdict verdict : kAllVerdicts) {
            for (int qualifier = 0; qualifier <= int(Qualifier::OtherFault); ++qualifier) {
                const WhyTopic topic = topicOfOutcome({verdict, Qualifier(qualifier)});
                QVERIFY(!topic.title.isEmpty() && !topic.paragraph.isEmpty());
                QVERIFY2(topic.lesson.isEmpty() || isBuiltInLesson(topic.lesson), qPrintable(topic.lesson));
            }
        }
    }

    void theSameCauseHasTheSameTextInEveryRun()
    {
        Experiment many = LabTest::experiment(u"mail-before-commit", "before-commit");
        many.clients = 3;
        const Why one = explain(LabTest().run(LabTest::experiment(u"effect-first", "before-insert-record")).latest());
        const Why other = explain(LabTest().run(many).latest(), 2);
        QCOMPARE(one.title, "A crash between an effect and its record");
        QCOMPARE(one.paragraphs.size(), 1);
        QCOMPARE(other.paragraphs, one.paragraphs);
        QCOMPARE(std::pair(one.request, other.request), std::pair(0, 2));
    }

    void rowsOfAnEarlierRunAreNotStatedAsACause()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"payment-no-key", "before-commit");
        lab.run(experiment);
        experiment.emptyFirst = false;
        const Why why = explain(lab.run(experiment).latest());
        QCOMPARE(why.title, "An effect was duplicated");
        QVERIFY(why.paragraphs.constFirst().contains("one fault at a time"));
    }

    SAMPLED void isNeverEmptyAndGivesNoResultAway()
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
                QVERIFY(!why.title.isEmpty() && !why.paragraphs.isEmpty() && !why.paragraphs.contains(QString()));
                QVERIFY(now.hasEnded() || now.error() || !why.verdict);
                QVERIFY(why.lesson.isEmpty() || isBuiltInLesson(why.lesson));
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
