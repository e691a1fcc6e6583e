#include "classroom/results/classsheets.h"
#include "course/lessons/course.h"
#include "course/lessons/lessonreader.h"
#include "course/lessons/repairmoves.h"
#include "course/lessons/tasks.h"
#include "course/progress/report.h"
#include "course/progress/score.h"
#include "course/puzzles/puzzlecheck.h"
#include "course/puzzles/puzzlerun.h"
#include "support/labtest.h"
#include "support/limitedeventloop.h"

#include <QTemporaryDir>

#include <algorithm>
#include <set>
#include <utility>

using namespace retrylab;

/// Break tasks are played move by move, graded fairly and arranged in a course.
class TestPuzzles : public QObject
{
    Q_OBJECT
    const QList<Lesson> m_builtIn = readLessons(builtInLessons()).lessons;

    const Lesson &builtIn(const QString &id) const { return *std::ranges::find(m_builtIn, id, &Lesson::id); }
    static Result<Lesson> lessonWith(int format, const QByteArray &run, const QByteArray &task)
    {
        const QByteArray json = R"({"format": )" + QByteArray::number(format) + R"(, "runs": [{"id": "main", )" + run +
                                R"(}], "questions": [{"id": "do", "break": "main", )" + task + "}]}";
        return lessonFromTexts("x/puzzle", json, {{"en", "# T\n## question do\nDo it.\n"}});
    }
    static PuzzleState play(const Lesson &lesson, const QString &moves, int undos = 0)
    {
        LabTest lab;
        const QTemporaryDir folder;
        PuzzleRun run(Puzzle::of(lesson, *lesson.task()), folder.path(), lab.pool());
        PuzzleState last{Moment()};
        LimitedEventLoop loop;
        connect(&run, &PuzzleRun::changed, &loop, [&](const PuzzleState &state) {
            last = state;
            if (undos-- > 0)
                run.undo();
            else
                loop.quit();
        });
        run.restart(*puzzleMovesFromText(moves));
        loop.exec();
        return last;
    }

private Q_SLOTS:
    void builtInPuzzles_data()
    {
        QTest::addColumn<QString>("id");
        Sample sample = Sample::everyNth(5);
        for (const Lesson &lesson : m_builtIn) {
            if (lesson.task() && lesson.task()->kind == Question::Kind::Break)
                sample.newRow(qPrintable(lesson.id)) << lesson.id;
        }
    }
    /// The default moves lose and the stored solution wins. "lessons check" also searches for a shorter one.
    SAMPLED void builtInPuzzles()
    {
        QFETCH(QString, id);
        const Lesson &lesson = builtIn(id);
        QVERIFY(!lesson.task()->task.play.isEmpty());
        const int plays = lesson.task()->task.fewest >= 3 ? 15 : 0;
        LabTest lab;
        const PuzzleReport report = checkPuzzle(lesson, *lesson.task(), lab.pool(), {.randomPlays = plays, .maxSearchRuns = 0});
        QCOMPARE(report.problems.join(u'\n'), QString());
        QVERIFY2(plays == 0 || 5 * report.randomWins < plays, qPrintable(QString::number(report.randomWins)));
    }

    /// Merging equal states must not hide a solution that needs a kill, a timeout and a switch between workers.
    SLOW void searchFindsAHardSolution()
    {
        Lesson lesson = builtIn("56-three-jobs-one-kill");
        lesson.questions[0].task.play.clear();
        LabTest lab;
        const PuzzleReport report = checkPuzzle(lesson, *lesson.task(), lab.pool(), {.randomPlays = 0});
        QVERIFY(report.shortest);
        QCOMPARE(report.lowerBound, 3);
        QCOMPARE(report.shortest->decisions.size(), 3);
        QVERIFY(play(lesson, puzzleMovesText(report.shortest->moves)).isWon);
    }

    /// Merging must keep states apart that differ only in the age of a record.
    void searchFindsAClockJump()
    {
        Lesson lesson = builtIn("47-too-late-to-ask");
        lesson.questions[0].task.play.clear();
        LabTest lab;
        const PuzzleReport report = checkPuzzle(lesson, *lesson.task(), lab.pool(), {.randomPlays = 0});
        QVERIFY(report.shortest);
        QCOMPARE(report.shortest->decisions.size(), lesson.task()->task.fewest);
    }

    /// Without merging, this search stops at its run limit.
    FULL_ONLY void searchProvesAMinimumWithClockJumps()
    {
        const Lesson &lesson = builtIn("58-two-time-limits");
        LabTest lab;
        const PuzzleReport report = checkPuzzle(lesson, *lesson.task(), lab.pool(), {.randomPlays = 0});
        QCOMPARE(report.problems.join(u'\n'), QString());
        QCOMPARE(report.lowerBound, lesson.task()->task.fewest);
    }

    void difficultyRises()
    {
        const auto hard = [this](Question::Kind kind) {
            return std::ranges::count_if(m_builtIn, [kind](const Lesson &lesson) {
                return lesson.task() && lesson.task()->kind == kind && lesson.task()->task.fewest >= 3;
            });
        };
        QVERIFY(hard(Question::Kind::Break) >= 8);
        QVERIFY(hard(Question::Kind::Mend) >= 4);
    }

    void checkReportsUnfairPuzzles_data()
    {
        QTest::addColumn<QByteArray>("run");
        QTest::addColumn<QByteArray>("task");
        QTest::addColumn<QString>("problem");
        const auto row = [](const char *name, const char *run, const char *task, const char *problem) {
            QTest::newRow(name) << QByteArray(run) << R"("wanted": "end.jobs = 2", )" + QByteArray(task) << problem;
        };
        const char *broken = R"("design": "effect-only")";
        row("default", R"("design": "memory-only", "clients": 2)", R"("use": ["turns"])", "already solved");
        row("not allowed", broken, R"("use": ["turns"], "acts": 1, "play": "1 k1 c1 2")", "not allowed");
        row("over the limit", broken, R"("use": ["kill"], "limit": {"kill": 1}, "acts": 2, "play": "k1 c1 2 k2 c1 3")",
            "not allowed");
        row("no win", broken, R"("use": ["kill"], "acts": 1, "play": "k1 c1 2 2")", "does not reach the goal");
        row("miscounted", broken, R"("use": ["kill"], "acts": 2, "play": "1 k1 c1 2")", "wrong number");
        row("too long", broken, R"("use": ["kill"], "acts": 2, "play": "k1 c1 2 k2 c1 3")", "fewer actions: 1");
        row("unsolvable", R"("design": "job-with-key")", R"("use": ["kill"])", "no solution found");
    }
    void checkReportsUnfairPuzzles()
    {
        QFETCH(QByteArray, run);
        QFETCH(QByteArray, task);
        QFETCH(QString, problem);
        const auto lesson = lessonWith(4, run, task);
        QVERIFY2(lesson, qPrintable(lesson ? QString() : lesson.error().text()));
        LabTest lab;
        const QString found = checkPuzzle(*lesson, *lesson->task(), lab.pool(), {.randomPlays = 0}).problems.join(u'\n');
        QVERIFY2(found.contains(problem), qPrintable(found));
    }

    void invalidRulesAreRejected()
    {
        for (const char *rule : {R"("play": "1 jump")", R"("limit": {"clock": 1})", R"("limit": {"kill": 0})", R"("limit": 1)"})
            QVERIFY2(!lessonWith(4, R"("tries": 2)", R"("wanted": "end.jobs = 2", "use": ["kill"], )" + QByteArray(rule)), rule);
    }

    void undoRestoresTheRows()
    {
        const Lesson &lesson = builtIn("41-one-kill-two-jobs");
        QVERIFY(play(lesson, "1 k1 c1 2").isWon);
        const PuzzleState undone = play(lesson, "1 k1 c1 2", 3);
        QCOMPARE(puzzleMovesText(undone.moves), "1");
        QCOMPARE(undone.moment.counts().jobs, 1);
        QVERIFY(undone.decisions.isEmpty() && !undone.isWon);
    }

    void tasksOfFormat3CanBePlayed_data()
    {
        QTest::addColumn<QByteArray>("run");
        QTest::addColumn<QByteArray>("use");
        QTest::addColumn<QString>("moves");
        QTest::newRow("clients") << QByteArray(R"("design": "effect-first")") << QByteArray("clients") << "client 1 2 2 1";
        QTest::newRow("clock") << QByteArray(R"("design": "effect-first", "keepSeconds": 60)") << QByteArray("clock")
                               << "1 1 1 1 clock resend 1 1";
        QTest::newRow("deletion") << QByteArray(R"("design": "effect-first")") << QByteArray("deletion")
                                  << "1 1 1 1 delete resend 1 1";
    }
    void tasksOfFormat3CanBePlayed()
    {
        QFETCH(QByteArray, run);
        QFETCH(QByteArray, use);
        QFETCH(QString, moves);
        const auto lesson = lessonWith(3, run, QByteArray(R"("wanted": "end.jobs = 2", "use": ["USE"])").replace("USE", use));
        QVERIFY(lesson);
        const PuzzleState end = play(*lesson, moves);
        QCOMPARE(puzzleMovesText(end.moves), moves);
        QVERIFY(end.isWon);
        QVERIFY(effortOf(*lesson, *lesson->task(), {faultKindIds(end.decisions), "1", true, 0, {}}));
    }

    void solvedTasksStaySolved()
    {
        const auto progress = Progress::load(RETRYLAB_SOURCE_DIR "/tests/data/progress-format-3.json");
        QVERIFY2(progress, qPrintable(progress ? QString() : progress.error().text()));
        QCOMPARE(progress->lessons.size(), 23);
        for (auto it = progress->lessons.cbegin(); it != progress->lessons.cend(); ++it) {
            const Lesson &lesson = builtIn(it.key());
            QVERIFY2(effortOf(lesson, *lesson.task(), it->value(lesson.task()->id)), qPrintable(lesson.id));
        }
    }

    /// The file has a solution to every task of the previous release, and that release's lesson checksums.
    void earlierHandInsCount()
    {
        const auto classroom = readClassroom(RETRYLAB_SOURCE_DIR "/tests/data/class-earlier-lessons", m_builtIn);
        QVERIFY(classroom && classroom->learners.size() == 1);
        const Progress &progress = classroom->learners[0].handIn.progress;
        const Score score = totalScore(m_builtIn, progress);
        QCOMPARE(score.solvedTasks, 23);
        QCOMPARE(score.rightPredictions, 3);
        for (const ClassAnswers &answers : answersOf(*classroom, m_builtIn))
            QVERIFY2(answers.right == 1 && !rightText(answers, m_builtIn).isEmpty(), qPrintable(answers.lesson));
        QCOMPARE(classroom->notes.size(), 1);
        QVERIFY2(classroom->notes[0].text.startsWith("All answers and solved puzzles count."),
                 qPrintable(classroom->notes[0].text));
    }

    void firstPuzzleNeedsARetry()
    {
        const Lesson &lesson = builtIn("43-the-slow-letter");
        const PuzzleState duplicated = play(lesson, "d1 a1 1 1 a1 1");
        QVERIFY(!duplicated.isWon);
        QCOMPARE(puzzleMovesText(duplicated.moves), "a1 1 1");
        for (const char *moves : {"a1 1 1 xr1 c1 a1 1", "a1 1 1 c1 c1 a1 1"}) { // The reply is dropped or delayed.
            const PuzzleState retried = play(lesson, moves);
            QVERIFY2(retried.isWon && retried.decisions.size() == 1, moves);
            QCOMPARE(retried.moment.clients()[0].tryNo, 2);
        }
        QVERIFY(earnsStar(lesson, *lesson.task(), {"messages", "1", true, 0, {}})); // Also how a duplicate was saved.
    }

    void duplicationIsAllowedUnlessTheTaskForbidsIt()
    {
        const QByteArray run = R"("design": "effect-only")", task = R"("wanted": "end.jobs = 2", "use": ["messages"])";
        for (const int format : {4, 5, 6}) {
            QVERIFY(play(*lessonWith(format, run, task), "d1 a1 1 1 a1 1").isWon);
            QVERIFY(!lessonWith(format, run, task + R"(, "duplicate": false)")->task()->task.duplicates);
        }
    }

    void longerRepairsPassWithoutTheBonus()
    {
        const Lesson &lesson = builtIn("64-one-transaction-too-many");
        const Question &task = *lesson.task();
        const QString steps = "begin-immediate,look-up,insert-job,insert-record,commit,reply";
        QVERIFY(repairedRun(lesson.runs[0], task, stepsFromText(steps)));
        QCOMPARE(effortOf(lesson, task, {steps, "holds", true, 0, {}}), 2);
        QVERIFY(!earnsStar(lesson, task, {steps, "holds", true, 0, {}}) && matchesBestKnown(task, 1));
    }

    void repairsOfferDecoys()
    {
        for (const Lesson &lesson : m_builtIn) {
            if (!lesson.task() || lesson.task()->kind != Question::Kind::Mend)
                continue;
            const Task &task = lesson.task()->task;
            const auto isDecoy = [&task](Step step) { return !task.solution.experiment.design.steps.contains(step); };
            QVERIFY2(std::ranges::count_if(task.offered, isDecoy) >= 2, qPrintable(lesson.id));
        }
    }

    void movesMatchABreadthFirstSearch()
    {
        const QList<Step> from = stepsFromText("look-up,commit,insert-job,commit,reply");
        std::set<QList<Step>> seen{from};
        QList<QList<Step>> level{from};
        for (int moves = 1; moves <= 2; ++moves) {
            for (const QList<Step> &one : std::exchange(level, {})) {
                for (const QList<Step> &next : movedOnce(one, from + QList{Step::Charge})) {
                    if (seen.insert(next).second)
                        level << next;
                }
            }
            for (const QList<Step> &to : std::as_const(level))
                QVERIFY2(movesBetween(from, to) == moves, qPrintable(stepsText(to)));
        }
        QVERIFY(movesBetween(QList<Step>(64, Step::Commit), QList<Step>(64, Step::LookUp)) == 64);
    }

    void aSecondChargeReplacesTheFirst()
    {
        const auto edit = [](const char *after) {
            return stepsText(withReplacement(stepsFromText("charge,commit,reply"), stepsFromText(after)));
        };
        QCOMPARE(edit("charge,commit,charge-with-key,reply"), "charge-with-key,commit,reply");
        QCOMPARE(edit("charge,commit,reply,look-up"), "charge,commit,reply,look-up");
    }

    void attemptsAndHelpAreHandedIn()
    {
        const QString solved = "41-one-kill-two-jobs", open = "61-the-early-commit";
        const QDateTime at = QDateTime::fromSecsSinceEpoch(1'700'000'000).toUTC();
        Progress progress;
        progress.addActivity(solved, "break", {1, 2, false});
        progress.addActivity(solved, "break", {1, 0, true});
        progress.improve(solved, "break", {"kill", "1", true, 2, at});
        progress.addActivity(solved, "break", {1, 0, false}); // Practice.
        progress.addActivity(open, "mend", {3, 1, false});
        QCOMPARE(*Progress::fromJson(progress.toJson(), {}), progress);

        const HandIn handIn = handInOf(m_builtIn, progress, "Ada", at);
        QCOMPARE(*HandIn::fromJson(handIn.toJson(), {}), handIn);
        for (const QString &report : {reportHtml(m_builtIn, handIn), reportMarkdown(m_builtIn, handIn)}) {
            for (const char *part : {"attempts: 2, hints used: 2, solution viewed", "not solved", "attempts: 3, hints used: 1"})
                QVERIFY2(report.contains(part), part);
        }
        const Classroom classroom{{{"Ada", "ada.html", handIn}}, {}};
        const Sheet sheet = answersSheet(classroom, m_builtIn);
        QCOMPARE(sheet.rows[0].last(2), QVariantList({2, true}));
        QCOMPARE(sheet.rows[1].last(2), QVariantList({3, false}));
        const ClassAnswers unsolved = answersOf(classroom, m_builtIn).constLast();
        QVERIFY(unsolved.lesson == open && unsolved.learners == 1 && unsolved.right == 0);
    }

    void courseListsEveryLessonOnce()
    {
        QStringList path, all;
        for (const CourseUnit &unit : builtInCourse().units) {
            path += unit.lessons;
            QVERIFY(std::ranges::is_partitioned(unit.lessons, [this](const QString &id) { return !builtIn(id).task(); }));
            QVERIFY(builtIn(unit.lessons.constLast()).task());
            QVERIFY(unit.recap.proseIn("en").before.contains("\n- "));
            QCOMPARE(unit.recap.proseIn("ko").before.count("\n- "), unit.recap.proseIn("en").before.count("\n- "));
        }
        for (const Lesson &lesson : m_builtIn)
            all << lesson.id;
        path.sort();
        all.sort();
        QCOMPARE(path, all);
    }
};

RETRYLAB_TEST(TestPuzzles)
#include "tst_puzzles.moc"
