#include "course/lessons/jsonfields.h"
#include "course/lessons/lessonreader.h"
#include "course/progress/progressfile.h"
#include "course/progress/report.h"
#include "course/progress/score.h"
#include "support/files/atomicwrite.h"
#include "support/labtest.h"
#include "support/randomprogress.h"

#include <QFile>
#include <QLockFile>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <array>
#include <memory>
#include <thread>

using namespace retrylab;

/// Storing, merging and scoring a learner's answers.
class TestProgress : public QObject
{
    Q_OBJECT
    const QDateTime m_at = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
    std::unique_ptr<QTemporaryDir> m_folder;

    QString path() const { return m_folder->filePath("progress.json"); }
    static Lesson builtIn(const QString &id) { return *readLesson(builtInLessons() + u'/' + id); }
    static QByteArray released(const QString &name) { return *readWhole(RETRYLAB_SOURCE_DIR "/tests/data/" + name, 100'000); }
    ProgressEdit answering(const QString &lesson, const QString &answer = QStringLiteral("1")) const
    {
        return {[lesson, answer, at = m_at](Progress &saved) {
                    saved.note(lesson, "q", {answer, "1", answer == u"1", 0, at});
                },
                {},
                false};
    }

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void everyFieldRoundTrips()
    {
        for (quint32 seed = 0; seed < 300; ++seed) {
            const Progress progress = RandomProgress(seed).progress();
            const auto read = Progress::fromJson(progress.toJson(), path());
            QVERIFY2(read && *read == progress, qPrintable(QString::number(seed)));
        }
    }

    void limitsApplyToReadingAndWriting()
    {
        const Question why = builtIn("29-changed-mind").questions.constLast();
        const QString longest(kMaxAnswerLength - 1, u'x');
        Progress good;
        good.enter("a", why, {longest + QString::fromUtf8("😀"), 500, m_at.addMSecs(5)});
        good.note("b", "q", {longest + "yz", {}, false, 500, m_at.addMSecs(5)});
        QCOMPARE(good.lastText("a", why.id), longest);
        QVERIFY(good.save(path()));

        Progress manyLessons, manyAnswers, manyBytes;
        for (int i = 0; i <= 2'000; ++i)
            manyLessons.startOver(QString::number(i));
        for (int i = 0; i <= 100; ++i)
            manyAnswers.note("a", QString::number(i), {{}, {}, false, 0, m_at});
        for (int i = 0; i <= 1'000; ++i)
            manyBytes.enter(QString::number(i), why, {longest, 0, m_at});
        for (const Progress &large : {manyLessons, manyAnswers, manyBytes}) {
            QVERIFY(!large.save(path()));
            QCOMPARE(*Progress::load(path()), good);
            QVERIFY(writeWhole(m_folder->filePath("large"), large.toJson()));
            QVERIFY(!Progress::load(m_folder->filePath("large")));
        }
    }

    void concurrentWritersLoseNothing()
    {
        const auto write = [this](const QString &prefix) {
            ProgressFile file(path(), 120'000);
            for (int i = 0; i < 20; ++i)
                file.sync({answering(prefix + QString::number(i))});
        };
        std::thread other(write, QStringLiteral("a"));
        write("b");
        other.join();
        QCOMPARE(Progress::load(path())->lessons.size(), 40);
    }

    void severalWindowsBehaveLikeOne()
    {
        std::array windows{ProgressFile(path()), ProgressFile(path()), ProgressFile(path())};
        const Lesson lesson = builtIn("29-changed-mind");
        QRandomGenerator random(1);
        Progress expected;
        for (int step = 0; step < 100; ++step) {
            const QString id = QString::number(random.bounded(3)), text = QString::number(step);
            const Question &question = lesson.questions[random.bounded(3)];
            ProgressEdit edit = answering(id, text);
            if (const int kind = random.bounded(12); kind == 0)
                edit.apply = [](Progress &saved) { saved = {}; };
            else if (kind < 3)
                edit.apply = [&](Progress &saved) { saved.startOver(id); };
            else if (kind < 8)
                edit.apply = [&](Progress &saved) { saved.enter(id, question, {text, 0, m_at}); };
            edit.apply(expected);
            QVERIFY(!windows[random.bounded(3U)].sync({edit}).error);
            QCOMPARE(*Progress::load(path()), expected);
        }
    }

    void failedSaveIsRetried()
    {
        ProgressFile file(path(), 0);
        QLockFile lock(path() + ".lock");
        QVERIFY(lock.lock());
        const auto blocked = file.sync({answering("a")});
        QVERIFY(blocked.error && blocked.progress.lessons.contains("a"));
        lock.unlock();
        QVERIFY(!ProgressFile(path()).sync({answering("b")}).error);
        QVERIFY(!file.sync().error);
        QCOMPARE(Progress::load(path())->lessons.keys(), QStringList({"a", "b"}));
    }

    void recoversFromStaleLockAndDamage()
    {
        QFile lock(path() + ".lock");
        QVERIFY(lock.open(QIODevice::WriteOnly));
        QVERIFY(lock.setFileTime(QDateTime::currentDateTime().addSecs(-10), QFile::FileModificationTime));
        lock.close();
        ProgressFile file(path());
        QVERIFY(!file.sync({answering("a")}).error);
        QVERIFY(writeWhole(path(), "{"));
        QVERIFY(file.sync({answering("b")}).damage);
        QCOMPARE(Progress::load(path())->lessons.keys(), QStringList({"a", "b"}));
    }

    void onlyForgettingReplacesANewerFile()
    {
        QVERIFY(writeWhole(path(), "{\"format\": 99}"));
        ProgressFile file(path());
        QVERIFY(file.sync({answering("a")}).error);
        QCOMPARE(*readWhole(path(), 100), "{\"format\": 99}");
        QVERIFY(!file.sync({{[](Progress &saved) { saved = {}; }, {}, true}}).error);
        QCOMPARE(*Progress::load(path()), Progress());
    }

    void tasksAreMarkedAndCounted()
    {
        const QList<Lesson> lessons{builtIn("29-changed-mind"), builtIn("41-one-kill-two-jobs"), builtIn("61-the-early-commit")};
        Progress progress;
        progress.note(lessons[0].id, "before", {"NEW", "NEW", true, 0, m_at});
        progress.note(lessons[0].id, "after", {{}, "PAYLOAD_CONFLICT", false, 0, m_at});
        progress.note(lessons[0].id, "why", {"text", {}, false, 0, m_at});
        progress.startOver(lessons[0].id);
        progress.note(lessons[0].id, "after", {"PAYLOAD_CONFLICT", "PAYLOAD_CONFLICT", true, 0, m_at});
        progress.improve(lessons[1].id, "break", {"kill", "1", true, 0, m_at});
        progress.improve(lessons[2].id, "mend",
                         {"begin-immediate,look-up,insert-job,insert-record,commit,reply", "holds", true, 0, m_at});
        const HandIn handIn = handInOf(lessons, progress, {}, m_at);
        const Score expected{2, 1, 2};
        QCOMPARE(totalScore(lessons, progress), expected);
        QCOMPARE(totalScore({}, handIn.progress).right(), 3);
        QCOMPARE(totalScore({}, handIn.progress).answered(), 4);
        for (const QString &report : {reportHtml(lessons, handIn), reportMarkdown(lessons, handIn)}) {
            QVERIFY(report.contains("Optional practice: "));
            QCOMPARE(report.count(u'✓'), 3);
            QCOMPARE(report.count(u'✗'), 1);
            QVERIFY(!report.contains("0 of 0"));
        }
    }

    void optionalPracticeLowersNoTotal()
    {
        const QList<Lesson> lessons{builtIn("01-first-request"), builtIn("29-changed-mind")};
        Progress progress;
        progress.note(lessons[0].id, "first", {"1,1", "1,1", true, 0, m_at});
        progress.note(lessons[1].id, "before", {"REPLAY", "NEW", false, 0, m_at});
        const HandIn handIn = handInOf(lessons, progress, {}, m_at);
        for (const QString &report : {reportHtml(lessons, handIn), reportMarkdown(lessons, handIn)})
            QVERIFY2(report.contains("First predictions correct: 1 of 1") && report.contains(u'✗'), qPrintable(report));
        QCOMPARE(totalScore(lessons, progress).answered(), 2); // The class results keep counting it.
        QVERIFY(lessons[0].proseIn("en").parts().join(' ').contains("first prediction for each question is recorded"));
    }

    void handInOfVersion1()
    {
        const QByteArray file = released("hand-in-version-1.json");
        const auto old = HandIn::fromJson(file, path());
        QVERIFY(old && old->isAsWritten);
        QCOMPARE(totalScore({}, old->progress), (Score{2, 1, 0}));
        QVERIFY(old->toJson().endsWith("\"version\":8}"));
        QCOMPARE(*HandIn::fromJson(old->toJson(), path()), *old);
        // The checksum covers the file as it was written, including its version.
        QVERIFY(!HandIn::fromJson(QByteArray(file).replace("\"version\":1", "\"version\":7"), path())->isAsWritten);
    }

    /// The lesson was answered, started over and answered again.
    void progressOfFormat2()
    {
        const Lesson lesson = builtIn("29-changed-mind");
        auto progress = Progress::fromJson(released("progress-format-2.json"), path());
        QVERIFY(progress);
        QCOMPARE(progress->answered(lesson), 3);
        progress->startOver(lesson.id);
        const HandIn handIn = handInOf({lesson}, *progress, {}, m_at);
        QCOMPARE(handIn.progress.lessons[lesson.id]["why"].answer, "first text");
        QCOMPARE(handIn.progress.lastText(lesson.id, "why"), "second text");
        QCOMPARE(handIn.sums[lesson.id], "909923009134e756"); // The checksum in existing hand-ins.
    }

    void rewordingChangesNeitherProgressNorHandIns()
    {
        const QRegularExpression proseLine("^(# |(?=\\p{L}))", QRegularExpression::MultilineOption);
        const QList<Lesson> lessons = readLessons(builtInLessons()).lessons;
        QVERIFY(!lessons.isEmpty());
        for (const Lesson &lesson : lessons) {
            const auto file = [&lesson](const QString &name) { return *readWhole(lesson.folder + u'/' + name, 200'000); };
            QMap<QString, QString> prose;
            for (const QString &language : lesson.prose.keys())
                prose[language] = QString::fromUtf8(file(language + ".md")).replace(proseLine, "\\1New ");
            const auto reworded = lessonFromTexts(lesson.folder, file("lesson.json"), prose);
            QVERIFY2(reworded, qPrintable(lesson.id));
            QVERIFY(reworded->proseIn("ko").title != lesson.proseIn("ko").title);
            Progress progress;
            for (const Question &question : lesson.questions)
                progress.note(lesson.id, question.id, {"1", "1", true, 1, m_at});
            QCOMPARE(progress.answered(*reworded), lesson.questions.size());
            QCOMPARE(handInOf({*reworded}, progress, {}, m_at).toJson(), handInOf({lesson}, progress, {}, m_at).toJson());
        }
    }
};

RETRYLAB_TEST(TestProgress)
#include "tst_progress.moc"
