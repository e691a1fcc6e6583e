#include "course/lessons/grading.h"
#include "course/lessons/lessonreader.h"
#include "course/lessons/lessonrunner.h"
#include "course/lessons/repairrules.h"
#include "course/lessons/tasks.h"
#include "support/labtest.h"
#include "support/limitedeventloop.h"

using namespace retrylab;

/// Leases in repairs, and repairs that hold the write lock for too long.
class TestRepairRules : public QObject
{
    Q_OBJECT
    static Lesson builtIn(const QString &id) { return *readLesson(builtInLessons() + u'/' + id); }
    static AnswerRecord solved(const QString &answer) { return {answer, QStringLiteral("holds"), true, 0, {}}; }
    static QString solutionOf(const Lesson &lesson)
    {
        return repairAnswer(lesson.runs[0].experiment.design, lesson.task()->task.solution.experiment.design);
    }
    static Result<Lesson> teachers(int format, const QByteArray &design, const QByteArray &task)
    {
        return lessonFromTexts(QStringLiteral("x/repair"),
                               "{\"format\": " + QByteArray::number(format) + R"(, "runs": [{"id": "main", "design": ")" +
                                   design + R"("}], "questions": [{"id": "do", "mend": "main", )" + task + "}]}",
                               {{QStringLiteral("en"), QStringLiteral("# T\n## question do\nDo it.\n")}});
    }

private Q_SLOTS:
    /// Each of these was the stated solution of an earlier release.
    void holdingTheLockStaysSolvedWithoutAStar_data()
    {
        QTest::addColumn<QString>("answer");
        QTest::newRow("67-paid-and-rolled-back")
            << "begin-immediate,look-up,insert-job,insert-record,charge-with-key,commit,reply";
        QTest::newRow("68-never-charged") << "begin-immediate,look-up,insert-job,insert-record,charge-with-key,commit,reply";
        QTest::newRow("69-the-key-is-not-enough")
            << "look-up,begin-immediate,insert-job,charge-with-key,insert-record,commit,reply";
        QTest::newRow("70-reserved-by-the-dead")
            << "begin-immediate,look-up,reserve-record,insert-job,finish-record,commit,reply";
        QTest::newRow("72-everything-at-once") << "begin-immediate,look-up,insert-job,charge-with-key,insert-record,commit,reply";
        QTest::newRow("75-a-checkout") << "begin-immediate,look-up,insert-job,charge-with-key,insert-record,commit,reply";
    }
    void holdingTheLockStaysSolvedWithoutAStar()
    {
        QFETCH(QString, answer);
        const Lesson lesson = builtIn(QString::fromLatin1(QTest::currentDataTag()));
        const Question &task = *lesson.task();
        const AnswerRecord old = solved(answer), best = solved(solutionOf(lesson));
        QVERIFY(effortOf(lesson, task, old));
        QVERIFY(!earnsStar(lesson, task, old));
        QVERIFY(earnsStar(lesson, task, best));
        QVERIFY(isBetter(lesson, task, best, old));
        QVERIFY(!isBetter(lesson, task, old, best));
    }

    void teachersSolutionKeepsItsStar()
    {
        const auto lesson = teachers(3, "payment-no-key", R"("offer": ["charge-with-key"], "solution":
            ["begin-immediate", "look-up", "insert-job", "insert-record", "charge-with-key", "commit", "reply"])");
        QVERIFY(lesson);
        QVERIFY(earnsStar(*lesson, *lesson->task(), solved(solutionOf(*lesson))));
    }

    void leaseNeedsASolution()
    {
        const QByteArray task = R"("leaseSeconds": 9, "solution":
            ["look-up", "reserve-record", "begin-immediate", "insert-job", "finish-record", "commit", "reply"])";
        const auto lesson = teachers(5, "in-progress-key", task);
        QVERIFY(lesson);
        QCOMPARE(offeredLease(lesson->task()->task), 9);
        QCOMPARE(lesson->task()->task.fewest, 1);
        QVERIFY(answerText(*lesson, *lesson->task(), solutionOf(*lesson)).endsWith("reply, with a lease"));
        for (const auto &refused :
             {teachers(5, "in-progress-lease", task), teachers(5, "in-progress-key", R"("leaseSeconds": 9)")})
            QVERIFY(!refused && refused.error().text().contains("leaseSeconds"));
    }

    /// tst_lessons runs the stated solutions.
    void shortcutsFail_data()
    {
        QTest::addColumn<QString>("id");
        QTest::addColumn<QString>("answer");
        QTest::addColumn<QString>("result");
        QTest::newRow("no lease") << "78-a-long-job"
                                  << "look-up,reserve-record,begin-immediate,insert-job,finish-record,commit,reply"
                                  << "breaks";
        QTest::newRow("only a lease") << "78-a-long-job"
                                      << "look-up,reserve-record,insert-job,finish-record,reply,lease"
                                      << "breaks";
        QTest::newRow("one transaction") << "78-a-long-job"
                                         << "begin-immediate,look-up,reserve-record,insert-job,finish-record,commit,reply"
                                         << "blocks";
        QTest::newRow("email first") << "79-an-email-after-a-crash"
                                     << "begin-immediate,look-up,insert-job,insert-record,send-mail,commit,reply"
                                     << "breaks";
        QTest::newRow("late outbox") << "79-an-email-after-a-crash"
                                     << "begin-immediate,look-up,insert-job,insert-record,commit,insert-outbox,reply"
                                     << "breaks";
    }
    SLOW void shortcutsFail()
    {
        QFETCH(QString, id);
        QFETCH(QString, answer);
        QFETCH(QString, result);
        const Lesson lesson = builtIn(id);
        const auto run = runForAnswer(lesson, *lesson.task(), answer);
        QVERIFY(run);
        LessonRunner runner(WorkerPool::defaultProgram());
        LimitedEventLoop loop;
        QString found;
        const auto take = [&](const Findings &findings) {
            found = foundFor(*lesson.task(), findings).value_or(QString());
            loop.quit();
        };
        connect(&runner, &LessonRunner::finished, &loop, take, Qt::QueuedConnection);
        runner.start({*run});
        loop.exec();
        QCOMPARE(found, result);
        QVERIFY(!isRight(*lesson.task(), answer, found));
    }
};

RETRYLAB_TEST(TestRepairRules)
#include "tst_repairrules.moc"
