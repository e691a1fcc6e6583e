#include "classroom/results/classsheets.h"
#include "course/lessons/course.h"
#include "course/lessons/lessonreader.h"
#include "course/progress/coursestatus.h"
#include "course/progress/report.h"
#include "course/progress/score.h"
#include "support/labtest.h"
#include "support/storedfiles.h"

#include <QTemporaryDir>

#include <algorithm>

using namespace retrylab;

/// Students of version 1.1 continue on today's core path. That version wrote the files in tests/data/core-path-1.1 from sample
/// answers to its whole path, and to its optional lessons on backoff and the outbox. The expected totals are those it printed.
/// Those in tests/data/core-path-1.3 were written with the course of 1.3, after the lessons on WAL and on recovery points.
class TestCourseUpdate : public QObject
{
    Q_OBJECT
    const QString m_folder = RETRYLAB_SOURCE_DIR "/tests/data/core-path-1.1/";
    const QString m_merged = "80-where-did-it-crash", m_backoff = "20b-backoff-and-jitter", m_outbox = "14-outbox";
    const QList<Lesson> m_lessons = courseLessons();
    const QDateTime m_later = QDateTime::fromString("2027-03-01T10:00:00Z", Qt::ISODate);
    const Score m_releasedScore{.predictions = 26, .rightPredictions = 12, .solvedTasks = 4};

    Progress everything() const { return *Progress::load(m_folder + "progress.json"); }
    Progress formerPath() const
    {
        Progress progress = everything();
        progress.lessons.remove(m_backoff);
        progress.lessons.remove(m_outbox);
        return progress;
    }
    void answerWrongly(Progress &progress, const QString &id, int seconds = 0) const
    {
        for (const Question &question : std::ranges::find(m_lessons, id, &Lesson::id)->questions)
            progress.note(id, question.id, {"0", "1", false, 0, m_later.addSecs(seconds)});
    }
    bool isLesson(const QString &id) const
    {
        return std::ranges::count(m_lessons, id, &Lesson::id) > 0 && !id.startsWith("review-");
    }
    HandIn handIn(const Progress &progress) const { return handInOf(m_lessons, progress, "Fen", m_later); }
    Score scoreOf(const Progress &progress) const { return coreScore(m_lessons, handIn(progress)); }
    QStringList leftOf(const Progress &progress) const
    {
        QStringList ids;
        for (const CourseStatus::Item &item : courseStatusOf(m_lessons, progress).left)
            ids << item.id;
        return ids;
    }

private Q_SLOTS:
    void onlyTheNewLessonsAreLeft()
    {
        const QStringList reviews{"review-1", "review-2", "review-3"};
        QCOMPARE(leftOf(everything()), QStringList{"11-wal"} + reviews);
        QCOMPARE(leftOf(formerPath()), (QStringList{"11-wal", "81-retry-storm", m_outbox}) + reviews);
        QCOMPARE(formerPath().passedStages().size(), 9);
        QCOMPARE(scoreOf(formerPath()), m_releasedScore);
    }

    void halfOfTheKillLessonsStillCounts()
    {
        Progress progress = formerPath();
        progress.lessons.remove("07-effect-only");
        QVERIFY(leftOf(progress).contains(m_merged));
        QCOMPARE(scoreOf(progress).predictions, 23);
        answerWrongly(progress, m_merged);
        QVERIFY(!leftOf(progress).contains(m_merged));
        QCOMPARE(scoreOf(progress).predictions, 26);
    }

    void theKillLessonsArePracticeAfterTheMergedOne()
    {
        Progress progress;
        answerWrongly(progress, m_merged);
        answerWrongly(progress, "05-killed-before-commit", 60);
        QCOMPARE(scoreOf(progress).predictions, 3);
        QCOMPARE(courseStatusOf(m_lessons, progress).practiceDone, 1);
    }

    void aClassWithBothVersionsKeepsEachTotal()
    {
        const QTemporaryDir folder;
        stored::write(folder.filePath("eun.md"), stored::read(m_folder + "hand-in.md"));
        Progress progress;
        for (const QString &id : {m_merged, m_backoff, m_outbox})
            answerWrongly(progress, id);
        stored::write(folder.filePath("fen.md"), reportMarkdown(m_lessons, handIn(progress)).toUtf8());
        const auto classroom = readClassroom(folder.path(), m_lessons);
        QVERIFY(classroom);
        const Sheet sheet = learnersSheet(*classroom, m_lessons);
        QCOMPARE(sheet.rows[0].mid(2, 4), (QVariantList{36, 20, "", 5}));
        QCOMPARE(sheet.rows[0].mid(8, 2), (QVariantList{30, 16}));
        QCOMPARE(sheet.rows[1].mid(8, 2), (QVariantList{9, 0}));
    }

    void aStudentOfVersion13KeepsTheTotalsAndAFinishedPath()
    {
        const QString folder = RETRYLAB_SOURCE_DIR "/tests/data/core-path-1.3/";
        const QByteArray report = stored::read(folder + "hand-in.md");
        const auto handedIn = readHandIn(report, {});
        auto progress = Progress::load(folder + "progress.json");
        QVERIFY(handedIn && progress);
        for (const HandIn &one : {*handedIn, handIn(*progress)}) {
            for (const QString &total : {coreScore(m_lessons, one).text(), passedStagesText(one.progress)})
                QVERIFY2(QString::fromUtf8(report).contains(total), qPrintable(total));
            QVERIFY(std::ranges::none_of(leftOf(one.progress), [this](const QString &id) { return isLesson(id); }));
        }
        const Score before = scoreOf(*progress);
        answerWrongly(*progress, "81-retry-storm");
        QCOMPARE(scoreOf(*progress), (Score{before.predictions + 2, before.rightPredictions, before.solvedTasks}));
    }

    void retentionAndJitterArePracticeAfterTheStorm()
    {
        Progress progress;
        answerWrongly(progress, "81-retry-storm");
        answerWrongly(progress, "12-retention", 60);
        answerWrongly(progress, m_backoff, 60);
        QCOMPARE(scoreOf(progress).predictions, 2);
    }

    void aHandInKeepsItsPromotedLessons()
    {
        const HandIn promoted = handIn(everything());
        QVERIFY(!promoted.promotedLessons.isEmpty());
        QCOMPARE(*HandIn::fromJson(promoted.toJson(), {}), promoted);
        QVERIFY(handIn(formerPath()).promotedLessons.isEmpty());
    }

    void puzzleAnswersAreSentences()
    {
        const QString report = reportMarkdown(m_lessons, handIn(everything()));
        QVERIFY(report.contains("| Killed a process once. Forced a timeout twice. Interrupted a process once. |"));
        QVERIFY(report.contains("| Added a second client. Interrupted a process once. |"));
    }
};

RETRYLAB_TEST(TestCourseUpdate)
#include "tst_courseupdate.moc"
