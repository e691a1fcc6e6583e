#include "course/lessons/lessonreader.h"
#include "course/lessons/lessonrunner.h"
#include "course/lessons/repairmoves.h"
#include "course/lessons/repairrules.h"
#include "course/lessons/tasks.h"
#include "course/progress/coursestatus.h"
#include "course/puzzles/puzzlecheck.h"
#include "course/puzzles/tasksearch.h"
#include "support/labtest.h"
#include "support/limitedeventloop.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace retrylab;

namespace {

const QString kText = QStringLiteral("# T\n## question do\nDo it.\n");

Result<Lesson> readTask(const QByteArray &run, const QByteArray &question)
{
    const QByteArray json = "{\"format\": 3, \"runs\": [{\"id\": \"main\", " + run + "}], \"questions\": [{\"id\": \"do\", " +
                            question + "}]}";
    return lessonFromTexts(QStringLiteral("x/tasks"), json, {{QStringLiteral("en"), kText}});
}

struct Solved
{
    QString problem, shortest;
};

Solved solve(const Lesson &lesson)
{
    LabTest lab;
    TaskSearch search(lesson, *lesson.task(), lab.pool());
    Solved solved;
    LimitedEventLoop loop;
    QObject::connect(
        &search, &TaskSearch::finished, &loop,
        [&](const QString &problem, const QString &shortest) {
            solved = {problem, shortest};
            loop.quit();
        },
        Qt::QueuedConnection);
    search.start();
    loop.exec();
    return solved;
}

} // namespace

/// Something to do: counted, judged and solved by what real runs show.
class TestTasks : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void movesAreCounted_data()
    {
        QTest::addColumn<QString>("to");
        QTest::addColumn<int>("moves");
        const QString from = QStringLiteral("begin-immediate,look-up,insert-job,commit,insert-record,reply");
        QTest::newRow("none") << from << 0;
        QTest::newRow("one to another place") << "begin-immediate,look-up,insert-job,insert-record,commit,reply" << 1;
        QTest::newRow("the first to the end") << "look-up,insert-job,commit,insert-record,reply,begin-immediate" << 1;
        QTest::newRow("one removed") << "begin-immediate,look-up,insert-job,commit,reply" << 1;
        QTest::newRow("one added") << from + ",commit" << 1;
        QTest::newRow("one replaced") << "begin-immediate,look-up,charge,commit,insert-record,reply" << 1;
        QTest::newRow("two of them") << "look-up,begin-immediate,insert-job,insert-record,commit,reply" << 2;
        QTest::newRow("reversed") << "reply,insert-record,commit,insert-job,look-up,begin-immediate" << 5;
    }
    void movesAreCounted()
    {
        QFETCH(QString, to);
        QFETCH(int, moves);
        const QList<Step> from = stepsFromText(QStringLiteral("begin-immediate,look-up,insert-job,commit,insert-record,reply"));
        QCOMPARE(from.size(), 6);
        QCOMPARE(movesBetween(from, stepsFromText(to)), moves);
        QCOMPARE(movesBetween(stepsFromText(to), from), moves); // What a move has done, another one undoes.
    }

    /// What the built-in tasks say of their shortest way is what a search finds that does not know it.
    void searchFindsTheKnownWay_data()
    {
        QTest::addColumn<QString>("folder");
        Sample sample = Sample::of(
            {"41-one-kill-two-jobs", "43-the-slow-letter", "45-always-in-progress", "61-the-early-commit", "77-no-second-table"});
        for (const Lesson &lesson : readLessons(builtInLessons()).lessons) {
            // The others take long; "lessons check" tries them all. A lease is offered only together with its solution.
            if (lesson.task() && offeredLease(lesson.task()->task) == 0 && lesson.task()->task.fewest == 1 &&
                lesson.task()->task.play.size() < 10)
                sample.newRow(lesson.id) << lesson.folder;
        }
    }
    SLOW EXHAUSTIVE void searchFindsTheKnownWay()
    {
        QFETCH(QString, folder);
        QFile file(folder + QStringLiteral("/lesson.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QJsonObject json = QJsonDocument::fromJson(file.readAll()).object();
        QJsonObject question = json[u"questions"].toArray()[0].toObject();
        question.remove(u"acts");
        question.remove(u"solution");
        question.remove(u"play");
        json[u"questions"] = QJsonArray{question};
        const auto lesson = lessonFromTexts(
            folder, QJsonDocument(json).toJson(),
            {{QStringLiteral("en"), QString(kText).replace(QStringLiteral("do\n"), question[u"id"].toString() + u'\n')}});
        QVERIFY2(lesson, qPrintable(lesson ? QString() : lesson.error().text()));
        QCOMPARE(lesson->task()->task.fewest, 0);
        if (lesson->task()->kind == Question::Kind::Break) {
            LabTest lab;
            const PuzzleReport report = checkPuzzle(*lesson, *lesson->task(), lab.pool(), {.randomPlays = 0});
            QCOMPARE(report.problems, QStringList());
            QCOMPARE(report.shortest->decisions.size(), 1);
            return;
        }
        const Solved solved = solve(*lesson);
        QCOMPARE(solved.problem, QString());
        QVERIFY2(solved.shortest.startsWith(QStringLiteral("\"solution\": [")), qPrintable(solved.shortest));
    }

    void noRepairIsShorter_data()
    {
        QTest::addColumn<Lesson>("lesson");
        Sample sample = Sample::of({"73-a-queue-consumer"});
        for (const Lesson &lesson : readLessons(builtInLessons()).lessons) {
            if (lesson.task() && lesson.task()->kind == Question::Kind::Mend && lesson.task()->task.fewest >= 3)
                sample.newRow(lesson.id) << lesson;
        }
    }
    SLOW EXHAUSTIVE void noRepairIsShorter()
    {
        QFETCH(Lesson, lesson);
        const Solved solved = solve(lesson);
        QCOMPARE(solved.problem + solved.shortest, QString());
    }

    /// The two-move repair is among many candidates, of which some differ only in steps without an effect.
    SLOW void searchFindsAShorterRepair()
    {
        const auto lesson = readTask(
            R"("design": {"id": "s", "recordKey": true, "steps": ["look-up", "insert-job", "insert-record", "reply"]})",
            R"("mend": "main", "moves": 3, "offer": ["begin-immediate", "commit", "remember"], "solution":
                                    ["begin-immediate", "look-up", "insert-job", "insert-record", "remember", "commit", "reply"])");
        QVERIFY(lesson);
        QCOMPARE(solve(*lesson).problem, QStringLiteral("task “do” can be solved with fewer moves: 2"));
    }

    /// What each repair's text says about the cause and the harm.
    SLOW void repairsShowTheFailureOfTheirText()
    {
        const QMap<int, QString> described{
            {61, "crash: 2 jobs"},    {62, "race: 2 jobs"},       {63, "crash: 2 jobs"},      {64, "crash: 2 jobs"},
            {65, "crash: 2 jobs"},    {66, "crash: 2 jobs"},      {67, "crash: 2 charges"},   {68, "crash: 0 charges"},
            {69, "crash: 2 charges"}, {70, "crash: in progress"}, {71, "crash: in progress"}, {72, "crash: 2 jobs"},
            {73, "crash: 0 jobs"},    {74, "crash: 2 jobs"},      {75, "crash: 2 charges"},   {76, "crash: 0 jobs"},
            {77, "crash: 2 jobs"},    {78, "crash: in progress"}, {79, "crash: 0 mails"}};
        LessonRunner runner(WorkerPool::defaultProgram());
        for (const Lesson &lesson : readLessons(builtInLessons()).lessons) {
            if (!lesson.task() || lesson.task()->kind != Question::Kind::Mend)
                continue;
            const LessonRun original = originalRun(lesson.runs[0], *lesson.task());
            Recording shown;
            LimitedEventLoop loop;
            connect(
                &runner, &LessonRunner::finished, &loop,
                [&](const Findings &findings) {
                    shown = findings.value(original.id).recording;
                    loop.quit();
                },
                Qt::QueuedConnection);
            runner.start({original});
            loop.exec();
            const Moment end = endOf(shown);
            const Evidence evidence = end.assessment().of(shown.experiment.request).evidence;
            const Count count = decisive(evidence);
            const QString cause = end.kill() ? "crash: " : end.clients().size() > 1 ? "race: " : "no fault: ";
            const QString harm = evidence.acknowledged ? QString::number(count.number) + u' ' + countedId(count.what)
                                 : evidence.toldToWait ? "in progress"
                                                       : "no reply";
            QCOMPARE(lesson.id + u' ' + cause + harm, lesson.id + u' ' + described.value(lesson.id.left(2).toInt()));
        }
    }

    void faultIsMappedToTheRepairedSteps_data()
    {
        QTest::addColumn<QString>("repaired");
        QTest::addColumn<int>("gap");
        QTest::addColumn<int>("mapped");
        QTest::newRow("at the start") << "insert-job,reply" << 0 << 0;
        QTest::newRow("moved") << "begin-immediate,charge,commit,insert-job,reply" << 2 << 4;
        QTest::newRow("with a key") << "begin-immediate,insert-job,charge-with-key,commit,reply" << 5 << 3;
        QTest::newRow("removed") << "begin-immediate,insert-job,commit,reply" << 5 << 1;
        QTest::newRow("first of two") << "begin-immediate,commit,begin-immediate,insert-job,commit,reply" << 3 << 2;
        QTest::newRow("second of two") << "begin-immediate,commit,begin-immediate,insert-job,commit,reply" << 6 << 5;
    }
    void faultIsMappedToTheRepairedSteps()
    {
        QFETCH(QString, repaired);
        QFETCH(int, gap);
        QFETCH(int, mapped);
        Experiment failure, experiment;
        failure.design.steps = stepsFromText("begin-immediate,insert-job,commit,begin-immediate,charge,commit,reply");
        failure.fault.place = FaultPlace::beforeStep(gap);
        experiment.design.steps = stepsFromText(repaired);
        QCOMPARE(underSameFault(experiment, failure).fault.place.step().value_or(-1), mapped);
    }

    void badTasksAreNamed_data()
    {
        QTest::addColumn<QByteArray>("run");
        QTest::addColumn<QByteArray>("question");
        QTest::addColumn<QString>("problem");
        const auto row = [](const char *name, const char *run, const char *question, const char *problem) {
            QTest::newRow(name) << QByteArray(run) << QByteArray(question) << QString::fromLatin1(problem);
        };
        const char *right = R"("design": "one-commit")";
        const char
            *late = R"("design": {"id": "s", "recordKey": true, "steps": ["begin-immediate", "insert-job", "commit", "reply"]})";
        row("cannot be mended", late, R"("mend": "main", "moves": 1)", "cannot be solved within the move limit of 1");
        row("whole already", right, R"("mend": "main", "moves": 1)", "already solved at the start");
    }
    SLOW void badTasksAreNamed()
    {
        QFETCH(QByteArray, run);
        QFETCH(QByteArray, question);
        QFETCH(QString, problem);
        const auto lesson = readTask(run, question);
        QVERIFY2(lesson, qPrintable(lesson ? QString() : lesson.error().text()));
        const QString found = solve(*lesson).problem;
        QVERIFY2(found.contains(problem), qPrintable(found));
    }

    void aLessonIsFinishedOnceEveryQuestionIsGraded()
    {
        const Lesson lesson = readLessons(builtInLessons()).lessons.constFirst();
        Progress progress;
        progress.note(lesson.id, "first", {"1,1", "1,1", true, 0, {}});
        progress.note(lesson.id, "again", {"2,2", "1,1", false, 0, {}});
        QVERIFY(!isLessonFinished(lesson, progress));
        for (const Question &question : lesson.questions)
            progress.note(lesson.id, question.id, {"2,2", "1,1", false, 0, {}});
        QVERIFY(isLessonFinished(lesson, progress));
    }

    /// An easier way is kept, a harder one is not.
    void theBestIsKept()
    {
        const auto lesson = readTask(R"("design": "effect-only")",
                                     R"("break": "main", "wanted": "end.jobs = 2", "use": ["kill", "clock"])");
        QVERIFY(lesson);
        const Question &task = *lesson->task();
        const auto record = [](const char *acts, int count) {
            return AnswerRecord{QString::fromLatin1(acts), QString::number(count), true, 0, {}};
        };
        QVERIFY(isBetter(*lesson, task, record("kill", 1), {}));
        QVERIFY(isBetter(*lesson, task, record("kill", 1), record("kill,clock", 2)));
        QVERIFY(!isBetter(*lesson, task, record("kill,clock", 2), record("kill", 1)));
        QVERIFY(!isBetter(*lesson, task, record("kill", 1), record("kill", 1)));
    }
};

RETRYLAB_TEST(TestTasks)
#include "tst_tasks.moc"
