#include "course/lessons/lessoncheck.h"
#include "course/lessons/lessonreader.h"
#include "course/lessons/lessonrunner.h"
#include "course/lessons/tasks.h"
#include "course/puzzles/puzzlecheck.h"
#include "support/labtest.h"
#include "support/limitedeventloop.h"
#include "support/upgrades/lessonupgrade.h"

#include <QJsonDocument>

using namespace retrylab;

/// Break tasks of lesson formats 1 to 3 are read as current ones.
class TestPuzzleUpgrade : public QObject
{
    Q_OBJECT

    static QByteArray jsonWith(const QByteArray &run, const QByteArray &task, int format = 3)
    {
        return R"({"format": )" + QByteArray::number(format) + R"(, "runs": [{"id": "other"}, {"id": "main", )" + run +
               R"(}], "questions": [{"id": "do", "break": "main", )" + task + "}]}";
    }
    static Result<Lesson> lessonWith(const QByteArray &run, const QByteArray &task)
    {
        return lessonFromTexts("x/puzzle", jsonWith(run, task), {{"en", "# T\n## question do\nDo it.\n"}});
    }
    static QString problemsOf(const Lesson &lesson, int maxSearchRuns)
    {
        LessonRunner runner(WorkerPool::defaultProgram());
        QStringList problems;
        LimitedEventLoop loop;
        const auto collect = [&](const Findings &findings) {
            problems = problemsFound(lesson, findings);
            loop.quit();
        };
        connect(&runner, &LessonRunner::finished, &loop, collect, Qt::QueuedConnection);
        runner.start(runsToCheck(lesson));
        loop.exec();
        LabTest lab;
        problems += checkPuzzle(lesson, *lesson.task(), lab.pool(), {.randomPlays = 0, .maxSearchRuns = maxSearchRuns}).problems;
        return problems.join(u'\n');
    }

private Q_SLOTS:
    void fieldsAreUpgraded_data()
    {
        QTest::addColumn<QByteArray>("stored");
        QTest::addColumn<QByteArray>("upgraded");
        const auto row = [](const char *name, const char *stored, const char *upgraded) {
            QTest::newRow(name) << QByteArray(stored) << QByteArray(upgraded);
        };
        row("turns", R"("use": ["kill"])", R"("use": ["kill", "turns"])");
        row("no action", R"("use": [])", R"("use": [])");
        row("clock", R"("use": ["turns", "clock"])", R"("use": ["turns", "clock"], "resend": true)");
        row("deletion", R"("use": ["deletion"])", R"("use": ["deletion", "turns"], "resend": true)");
        row("acts", R"("acts": 2, "use": ["turns"])", R"("use": ["turns"])");
        row("pasted from lessons check", R"("acts": 1, "play": "1 k1")", R"("acts": 1, "play": "1 k1")");
        row("solution", R"("solution": {"clients": 2})", R"("solution": {"id": "main", "design": "outbox", "clients": 2})");
        row("empty solution", R"("solution": {}, "use": ["turns"])", R"("use": ["turns"])");
    }
    void fieldsAreUpgraded()
    {
        QFETCH(QByteArray, stored);
        QFETCH(QByteArray, upgraded);
        const auto lesson = [](const QByteArray &task, int format) {
            return QJsonDocument::fromJson(jsonWith(R"("design": "outbox", "clients": 1)", task, format)).object();
        };
        QVERIFY(!lesson(stored, 3).isEmpty());
        QCOMPARE(upgradeLesson(lesson(stored, 3)), lesson(upgraded, 3));
        QCOMPARE(upgradeLesson(lesson(stored, 4)), lesson(stored, 4));
    }

    void errorsKeepTheirPlace()
    {
        const auto lesson = lessonWith(R"("design": "effect-only")",
                                       R"("wanted": "end.jobs = 2", "use": ["kill"], "solution": {"kill": "nowhere"})");
        QVERIFY(!lesson);
        QVERIFY2(lesson.error().text().contains("questions[1].solution.kill"), qPrintable(lesson.error().text()));
    }

    /// Stored answers are matched to a lesson by its checksum, which is that of the file before the upgrade.
    void storedAnswersKeepTheirScores()
    {
        const auto lesson = lessonWith(R"("design": "effect-only")", R"("wanted": "end.jobs = 2", "use": ["kill"], "acts": 1)");
        QVERIFY(lesson);
        QCOMPARE(lesson->sum, "0d3c9239b6fb967e");
        const AnswerRecord answer{"kill", "1", true, 0, {}};
        QCOMPARE(effortOf(*lesson, *lesson->task(), answer).value_or(0), 1);
        QVERIFY(!earnsStar(*lesson, *lesson->task(), answer));
        QVERIFY(!effortOf(*lesson, *lesson->task(), {"messages", "1", true, 0, {}}));
    }

    void upgradedTasksAreChecked_data()
    {
        QTest::addColumn<QByteArray>("run");
        QTest::addColumn<QByteArray>("task");
        QTest::addColumn<QString>("problem");
        const auto row = [](const char *name, const char *run, const char *task, const char *problem = "") {
            QTest::newRow(name) << QByteArray(run) << QByteArray(task) << QString::fromUtf8(problem);
        };
        const char *safe = R"("design": "one-commit")", *unsafe = R"("design": "effect-only")";
        row("kill", unsafe, R"("wanted": "end.jobs = 2", "use": ["kill"], "acts": 1, "solution": {"kill": "before-reply"})");
        row("messages", unsafe, R"("wanted": "end.jobs = 2", "use": ["messages"], "solution": {"firstTryDelayMs": 1000})");
        row("race", R"("design": "lookup-outside-no-key")", R"("wanted": "end.jobs = 2", "use": ["clients"])");
        row("clock", R"("design": "one-commit", "keepSeconds": 3600)", R"("wanted": "end.jobs = 2", "use": ["clock"])");
        row("deletion", safe, R"("wanted": "end.jobs = 2", "use": ["deletion"])");
        row("two deletions", safe, R"("wanted": "end.jobs = 3", "use": ["deletion"])");
        row("deletion at the end", safe, R"("wanted": "end.verdict = half", "use": ["deletion"])");
        row("unsolvable", safe, R"("wanted": "end.jobs = 2", "use": ["kill"], "acts": 1)", "no solution found");
        row("solved already", unsafe, R"("wanted": "end.jobs = 1", "use": ["kill"])", "already solved");
        row("wrong solution", unsafe, R"("wanted": "end.jobs = 2", "use": ["kill"], "solution": {"kill": "before-insert-job"})",
            "does not reach the goal");
        row("forbidden solution", unsafe, R"("wanted": "end.jobs = 2", "use": ["turns"], "solution": {"kill": "before-reply"})",
            "no solution found");
    }
    SLOW void upgradedTasksAreChecked()
    {
        QFETCH(QByteArray, run);
        QFETCH(QByteArray, task);
        QFETCH(QString, problem);
        const auto lesson = lessonWith(run, task);
        QVERIFY2(lesson, qPrintable(lesson ? QString() : lesson.error().text()));
        const QString found = problemsOf(*lesson, PuzzleCheckOptions().maxSearchRuns);
        QVERIFY2(problem.isEmpty() ? found.isEmpty() : found.contains(problem), qPrintable(found));
    }

    void aSolutionRunOutweighsAnUnfinishedSearch()
    {
        const auto lesson = lessonWith(R"("design": "effect-only")",
                                       R"("wanted": "end.jobs = 2", "use": ["kill"], "solution": {"kill": "before-reply"})");
        QVERIFY(lesson);
        QCOMPARE(problemsOf(*lesson, 0), QString());
    }
};

RETRYLAB_TEST(TestPuzzleUpgrade)
#include "tst_puzzleupgrade.moc"
