#include "classroom/results/classsheets.h"
#include "course/lessons/course.h"
#include "course/lessons/lessonreader.h"
#include "course/progress/coursestatus.h"
#include "course/progress/progressmerge.h"
#include "course/progress/report.h"
#include "handlers/assignments/assignments.h"
#include "handlers/checks/programstage.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/storedfiles.h"

#include <QTemporaryDir>

#include <algorithm>

using namespace retrylab;

/// The core path, and the coding stages in progress files, hand-ins and class results.
class TestCourse : public QObject
{
    Q_OBJECT
    const QDateTime m_at = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
    const QList<Lesson> m_lessons = courseLessons();

    Progress withCode(const QString &code, const QStringList &stages, int seconds = 0) const
    {
        Progress progress;
        progress.handlers["handler"] = SavedHandler{code, stages, m_at.addSecs(seconds)};
        return progress;
    }
    const Lesson &lessonWith(const QString &id) const { return *std::ranges::find(m_lessons, id, &Lesson::id); }
    HandIn handIn(const Progress &progress, const QString &name = {}) const { return handInOf(m_lessons, progress, name, m_at); }

private Q_SLOTS:
    void cleanup() { Language::use("en"); }

    void corePathFitsTwoSittings()
    {
        const Course &course = builtInCourse();
        QStringList ids, stages;
        int minutes = 0;
        for (const CourseItem &item : course.coreItems()) {
            QVERIFY2(course.stage(item.id) || std::ranges::count(m_lessons, item.id, &Lesson::id) == 1, qPrintable(item.id));
            QVERIFY(item.minutes > 0 && !ids.contains(item.id));
            ids << item.id;
            minutes += item.minutes;
        }
        QVERIFY(ids.size() + 2 <= 26 + 3); // With the recap and the summary, and the three code reviews.
        QVERIFY(minutes <= 180 && course.minutesOf(1) <= 90 && course.minutesOf(2) <= 100);
        QCOMPARE(course.minutesOf(1) + course.minutesOf(2), minutes);
        QVERIFY(!ids.contains("47-too-late-to-ask"));
        QCOMPARE(ids.value(ids.indexOf("client") - 1), "81-retry-storm");
        QCOMPARE(ids.value(ids.indexOf("payment") - 1), "82-when-to-charge");
        QCOMPARE(ids.value(ids.indexOf("outbox") - 1), "14-outbox");
        QCOMPARE(ids.mid(ids.indexOf("power_cut") - 2, 2), (QStringList{"10-power-cut", "11-wal"}));
        for (const ProgramStage stage : programStages())
            stages << programStageId(stage);
        const QStringList chapterExercises{"21-commit-then-cleared", "25-look-up-too-early", "26-where-to-send-the-mail"};
        for (const QStringList &required : {stages, chapterExercises}) {
            QStringList found = ids;
            found.removeIf([&required](const QString &id) { return !required.contains(id); });
            QCOMPARE(found, required);
        }
        QCOMPARE(course.order().size(), m_lessons.size() + stages.size());
    }

    void repeatedLessonsArePracticeAndStayFinished()
    {
        Progress progress;
        for (const QString &id : QStringList{"04-same-time", "46-no-kill-needed", "13-mail-and-payment"}) {
            for (const Question &question : lessonWith(id).questions)
                progress.note(id, question.id, {"turns", "1", true, 0, m_at});
        }
        const CourseStatus status = courseStatusOf(m_lessons, *Progress::fromJson(progress.toJson(), {}));
        QCOMPARE(status.coreDone(), 0);
        QCOMPARE(status.practiceDone, 3);
    }

    void corePathDefinesItsTerms()
    {
        QString text;
        for (const CourseItem &item : builtInCourse().coreItems()) {
            const CourseStage *stage = builtInCourse().stage(item.id);
            text += stage ? stage->text.body() : lessonWith(item.id).proseIn("en").parts().join(u' ');
        }
        for (const char *term : {"idempotency key", "timeout", "atomicity", "write lock", "interleaving", "race condition",
                                 "check-then-act", "durability", "dual write", "transactional outbox", "deduplication",
                                 "autocommit", "load", "exponential backoff", "cap", "jitter", "relay", "at-least-once delivery"})
            QVERIFY2(text.contains(QString("**%1**").arg(term), Qt::CaseInsensitive), term);
    }

    void powerCutLessonExplainsTheJournalChecksumLast()
    {
        for (const auto &[language, term] : {std::pair("en", "checksum"), {"ko", "체크섬"}}) {
            const Prose &prose = lessonWith("10-power-cut").proseIn(language);
            QVERIFY(!prose.before.contains(term) && prose.after.contains(term));
        }
    }

    void textsExistInBothLanguages()
    {
        for (const QString &language : Language::all()) {
            Language::use(language);
            for (const ProgramStage stage : programStages()) {
                const CourseStage &item = builtInCourse().stages[programStages().indexOf(stage)];
                QCOMPARE(item.assignment, assignmentOf(stage).id);
                QCOMPARE(item.number, programStageNumber(stage));
                QCOMPARE(item.id, programStageId(stage));
                QCOMPARE(item.text.title(), programStageTitle(stage));
                QVERIFY(item.text.body().contains("**"));
            }
            for (const CoursePart &part : builtInCourse().core)
                QVERIFY(!part.text.title().isEmpty() && !part.text.body().trimmed().isEmpty());
            QVERIFY(!builtInCourse().sittingRecap.body().trimmed().isEmpty());
        }
    }

    void onlyScoredStagesAreNumbered()
    {
        QStringList titles;
        for (const CourseStage &stage : builtInCourse().stages.sliced(2, 3))
            titles << builtInCourse().stageTitle(stage);
        QCOMPARE(titles, (QStringList{"Stage 3: Crash", "Warm-up for stage 4: Repair", "Stage 4: Race"}));
    }

    void statusCountsStagesAndPractice()
    {
        Progress progress = withCode("pass", {"replay"});
        progress.improve("43-the-slow-letter", "break", {"drop", "1", true, 0, m_at});
        progress.improve("41-one-kill-two-jobs", "break", {"kill", "1", true, 0, m_at});
        progress.note("01-first-request", "first", {"1,1", "1,1", true, 0, m_at}); // Only one of its questions.
        const CourseStatus status = courseStatusOf(m_lessons, progress);
        QCOMPARE(status.coreDone(), 2);
        QCOMPARE(status.practiceDone, 1);
        QCOMPARE(status.left[0].id, "01-first-request");
        QCOMPARE(status.left[2].title, "Stage 2: Conflict");
        QCOMPARE(status.minutesLeft, courseStatusOf(m_lessons, {}).minutesLeft - 16);
    }

    void theCodeThatPassedMostIsKept()
    {
        Progress progress = withCode("two", {"replay", "conflict"});
        mergeProgress(progress, withCode("broken", {}, 10));
        mergeProgress(progress, withCode("older", {"replay", "conflict"}, -10));
        mergeProgress(progress, {});
        QCOMPARE(progress.handlers["handler"].code, "two");
        const Progress tidied = withCode("tidied", {"replay", "conflict"}, 20);
        QCOMPARE(changedLessons(tidied, progress), tidied);
        mergeProgress(progress, tidied);
        QCOMPARE(progress, tidied);
        QVERIFY(changedLessons(tidied, progress).isEmpty());
    }

    void onlyTheCurrentVersionsAreWritten()
    {
        const QByteArray old = R"({"format": 4, "lessons": [{"lesson": "41-one-kill-two-jobs", "answers": [],
            "activity": [{"question": "break", "attempts": 2, "hints": 1, "viewedSolution": false}]}]})";
        auto progress = Progress::fromJson(old, {});
        QVERIFY(progress && progress->handlers.isEmpty());
        QCOMPARE(progress->activity["41-one-kill-two-jobs"]["break"].attempts, 2);
        QVERIFY(progress->toJson().contains("\"format\": 9") && handIn(*progress).toJson().contains("\"version\":8"));
        progress->handlers = withCode("pass", {"race"}).handlers;
        for (const char *stages : {"\"rice\"", "\"race\", \"race\"", "4"})
            QVERIFY2(!Progress::fromJson(progress->toJson().replace("\"race\"", stages), {}), stages);
    }

    void eachAssignmentKeepsItsOwnCode()
    {
        auto progress = Progress::fromJson(R"({"format": 5, "handler": {"code": "five", "stages": ["replay", "race"],
            "tested": "2026-03-01T10:00:00Z"}, "lessons": []})",
                                           {});
        QVERIFY(progress);
        Progress added;
        added.handlers = {{"outbox", {"# relay", {"outbox"}, m_at}}, {"client", {"# unfinished", {}, m_at}}};
        mergeProgress(*progress, added);
        QCOMPARE(progress->passedStages(), (QStringList{"replay", "race", "outbox"}));
        QCOMPARE(*Progress::fromJson(progress->toJson(), {}), *progress);
        QVERIFY(!Progress::fromJson(progress->toJson().replace("\"outbox\"", "\"race\""), {}));

        const QString report = reportMarkdown(m_lessons, handIn(*progress));
        for (const char *text : {"2 of 5 stages", "Assignment: Outbox (passed)", "Assignment: Client (not passed)", "# relay\n"})
            QVERIFY2(report.contains(text), text);
        QCOMPARE(readHandIn(report.toUtf8(), {})->progress.handlers, progress->handlers);
    }

    void handInShowsCodeAndWhatIsLeftInCourseOrder()
    {
        const QString code = "if a < b:  # </pre><b>%1\n    s = '```'\n";
        Progress progress = withCode(code, {"replay", "crash"});
        progress.improve("41-one-kill-two-jobs", "break", {"kill", "1", true, 0, m_at});
        progress.improve("47b-a-fast-commit", "break", {"kill", "1", true, 0, m_at});
        progress.improve("56-three-jobs-one-kill", "break", {"kill", "1", true, 0, m_at});
        const QString html = reportHtml(m_lessons, handIn(progress)), markdown = reportMarkdown(m_lessons, handIn(progress));
        QVERIFY(html.contains(code.toHtmlEscaped()) && html.count("</pre>") == 1);
        QVERIFY(markdown.contains("\n````python\n" + code + "````\n"));
        for (const QString &report : {html, markdown}) {
            qsizetype at = 0;
            for (const char *text : {"Core path: 3 of 26 done", "Not done: A request and its retry;", "Stage 1: Replay (passed)",
                                     "Stage 2: Conflict (not passed)", "Three jobs, one kill", "Optional practice: 2 of",
                                     "One kill, two jobs", "Killed a process once.", "A fast COMMIT", "Cut the power."}) {
                at = report.indexOf(text, at);
                QVERIFY2(at >= 0, text);
            }
            QVERIFY(!report.sliced(at).contains("Killed a process"));
            const auto read = readHandIn(report.toUtf8(), {});
            QVERIFY(read && read->isAsWritten);
            QCOMPARE(read->progress.handlers, progress.handlers);
        }
    }

    void aKoreanHandInHasNoItalics()
    {
        Language::use("ko");
        Progress progress;
        progress.note("21-commit-then-cleared", "why", {"기록이 삭제됨", {}, false, 1, m_at});
        const QString html = reportHtml(m_lessons, handIn(progress));
        QVERIFY(html.contains("기록이 삭제됨") && !html.contains("<i>"));
    }

    void classTableShowsClaimedStages()
    {
        const QTemporaryDir folder;
        const auto submit = [&](const QString &file, const HandIn &one) {
            stored::write(folder.filePath(file), reportHtml(m_lessons, one).toUtf8());
        };
        HandIn later = handIn(withCode("on another computer", {"replay"}), "Ada");
        later.at = m_at.addDays(1);
        Progress fuller = withCode("pass", {"replay", "power_cut"});
        fuller.handlers["outbox"] = SavedHandler{"pass", {"outbox"}, m_at};
        submit("a1.html", handIn(fuller, "Ada"));
        submit("a2.html", later);
        submit("b.html", handIn({}, "Bo"));
        const auto classroom = readClassroom(folder.path(), m_lessons);
        QVERIFY(classroom);
        const Sheet sheet = learnersSheet(*classroom, m_lessons);
        QCOMPARE(sheet.columns[5].key, "stages_claimed");
        QCOMPARE(sheet.rows.size(), 2);
        QCOMPARE(sheet.rows[0].mid(5), (QVariantList{2, "Replay; Power cut", "Outbox", 0, 0}));
        QCOMPARE(sheet.rows[1].mid(5), (QVariantList{0, "", "", 0, 0}));
    }
};

RETRYLAB_TEST(TestCourse)
#include "tst_course.moc"
