#include "course/progress/progressfile.h"
#include "course/progress/progressmerge.h"
#include "support/files/damagedfile.h"
#include "support/labtest.h"
#include "support/ordinaryuser.h"
#include "support/randomprogress.h"
#include "support/storedfiles.h"

#include <QDir>
#include <QLockFile>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <memory>

using namespace retrylab;

/// A damaged progress file is kept aside, and its backup is loaded.
class TestProgressDamage : public QObject
{
    Q_OBJECT
    const QDateTime m_at = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
    std::unique_ptr<QTemporaryDir> m_folder;

    QString path() const { return m_folder->filePath("progress.json"); }
    /// Lessons a, b and c, each with the questions a1 and a2, and so on.
    Progress course() const
    {
        Progress progress;
        for (const QString lesson : {"a", "b", "c"}) {
            for (const QString &question : {lesson + '1', lesson + '2'})
                progress.note(lesson, question, {"answer " + question, "found " + question, true, 7, m_at});
        }
        return progress;
    }
    ProgressEdit answering(const QString &lesson) const
    {
        return {[lesson, at = m_at](Progress &saved) { saved.note(lesson, lesson + '1', {"1", "1", true, 0, at}); }, {}, false};
    }
    static QString questionsOf(const Progress &progress)
    {
        QStringList questions;
        for (const auto &answers : progress.lessons)
            questions += answers.keys();
        return questions.join(' ');
    }
    /// Truncates the file, or overwrites a part with bytes that cannot occur in it.
    static QByteArray damage(QByteArray bytes, QRandomGenerator &random)
    {
        const int at = random.bounded(int(bytes.size()) - 2), kind = random.bounded(4);
        if (kind == 0)
            return bytes.first(at);
        const int length = std::min(kind == 1 ? 1 + random.bounded(400) : 1, int(bytes.size()) - at);
        return bytes.replace(at, length, QByteArray(length, kind == 2 ? '\xff' : '\0'));
    }

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void theBackupIsLoaded_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        const auto with = [this](const QByteArray &old, const QByteArray &other) {
            return course().toJson().replace(old, other);
        };
        QTest::newRow("wrong type") << with("\"hints\": 7", "\"hints\": \"7\"");
        QTest::newRow("invalid time") << with("2027", "year");
        QTest::newRow("misspelt key") << with("found\"", "fxund\"");
        QTest::newRow("misspelt list") << with("\"answers\"", "\"anxwers\"");
        QTest::newRow("bad byte") << with("answer b1", "answ\xffr b1");
        QTest::newRow("zeros in a string") << with("found b1", QByteArray(8, '\0'));
        QTest::newRow("over a limit") << with("answer b1", QByteArray(kMaxAnswerLength + 1, 'x'));
        QTest::newRow("cut off") << course().toJson().first(400);
        QTest::newRow("empty") << QByteArray();
    }
    void theBackupIsLoaded()
    {
        QFETCH(QByteArray, bytes);
        QVERIFY(course().save(path()));
        QVERIFY(!ProgressFile(path()).sync().damage); // Reading makes the backup.
        stored::write(path(), bytes);
        const auto state = ProgressFile(path()).sync();
        QCOMPARE(state.progress, course());
        QVERIFY(state.damage && !state.error);
        for (const char *part : {"its backup was loaded", "progress-damaged-1.json"})
            QVERIFY2(state.damage->text().contains(part), qPrintable(state.damage->text()));
        QCOMPARE(stored::read(m_folder->filePath("progress-damaged-1.json")), bytes);
        QCOMPARE(*Progress::load(path()), course());
    }

    void randomDamageIsDetected()
    {
        QRandomGenerator random(1);
        for (int seed = 0; seed < std::max(400, qEnvironmentVariableIntValue("RETRYLAB_RUNS")); ++seed) {
            stored::write(path(), damage(RandomProgress(quint32(seed)).progress().toJson(), random));
            const auto read = Progress::load(path());
            QVERIFY2(!read && read.error().code == ErrorCode::BadArgument, QByteArray::number(seed));
        }
    }

    void aDamagedBackupIsKeptToo()
    {
        const QByteArray file = course().toJson().replace("answer a1", "\xff");
        const QByteArray backup = course().toJson().replace("answer c2", "\xff");
        stored::write(path(), file);
        stored::write(backupPathOf(path()), backup);
        const auto state = ProgressFile(path()).sync({answering("d")});
        QVERIFY(!state.error && state.damage && state.damage->text().contains("no intact backup"));
        QCOMPARE(questionsOf(*Progress::load(path())), "d1");
        QCOMPARE(stored::read(m_folder->filePath("progress-damaged-1.json")), file);
        QCOMPARE(stored::read(m_folder->filePath("progress-backup-damaged-1.json")), backup);
    }

    void withoutABackupTheWindowKeepsWhatItHasRead()
    {
        ProgressFile window(path());
        QVERIFY(!window.sync({answering("a")}).error);
        QVERIFY(QFile::remove(backupPathOf(path())));
        stored::write(path(), "{");
        QVERIFY(window.sync({answering("b")}).damage);
        QCOMPARE(questionsOf(*Progress::load(path())), "a1 b1");
    }

    void theBackupHasTheAnswersOfEveryWindow()
    {
        ProgressFile one(path()), other(path());
        QVERIFY(!one.sync({answering("a")}).error && !other.sync({answering("b")}).error);
        stored::write(path(), "{");
        QVERIFY(one.sync({answering("c")}).damage);
        QVERIFY(!other.sync({answering("d")}).damage);
        QCOMPARE(questionsOf(*Progress::load(path())), "a1 b1 c1 d1");
    }

    void readingLeavesTheBackupToAWindowThatIsSaving()
    {
        QVERIFY(course().save(path()));
        QLockFile lock(path() + ".lock");
        QVERIFY(lock.lock());
        const auto state = ProgressFile(path()).sync();
        QVERIFY(!state.error && state.progress == course());
        QVERIFY(!QFile::exists(backupPathOf(path())));
    }

    void newerFileIsNotDamage()
    {
        const auto versionField = [](int version) { return "\"format\": " + QByteArray::number(version); };
        const QByteArray newer = course().toJson().replace(versionField(kProgressFormat), versionField(kProgressFormat + 1));
        const QList<std::pair<QByteArray, QByteArray>> filesAndBackups{
            {newer, course().toJson()}, {"{", newer}, {newer.first(200), course().toJson()}};
        for (const auto &[bytes, backup] : filesAndBackups) {
            stored::write(path(), bytes);
            stored::write(backupPathOf(path()), backup);
            const auto state = ProgressFile(path()).sync({answering("a")});
            QVERIFY(state.error && state.error->code == ErrorCode::NewerLabFile && state.hasUnsavedEdits && !state.damage);
            QCOMPARE(stored::read(path()), bytes);
            QCOMPARE(stored::read(backupPathOf(path())), backup);
        }
        stored::write(backupPathOf(path()), newer);
        QVERIFY(!ProgressFile(path()).sync({{[](Progress &saved) { saved = {}; }, {}, true}}).error);
        QCOMPARE(stored::read(m_folder->filePath("progress-newer-1.json")), newer.first(200));
        QCOMPARE(stored::read(m_folder->filePath("progress-backup-newer-1.json")), newer);
    }

    void readOnlyFolderShowsTheDamageAndTheCause()
    {
        const QByteArray bytes = course().toJson().replace("answer b1", "\xff");
        stored::write(path(), bytes);
        QVERIFY(course().save(backupPathOf(path())));
        QVERIFY(QFile::setPermissions(m_folder->path(), QFile::Permissions(0x5555)));
        ProgressFile::State state;
        {
            const OrdinaryUser user;
            state = ProgressFile(path(), 0).sync();
        }
        QVERIFY(QFile::setPermissions(m_folder->path(), QFile::Permissions(0x7700)));
        QCOMPARE(state.progress, course());
        QVERIFY(state.damage && state.error);
        QVERIFY2(state.error->text().contains(QRegularExpression("Permission denied|not writable")),
                 qPrintable(state.error->text()));
        QCOMPARE(stored::read(path()), bytes);
    }

    void mergingKeepsTheFirstPredictionAndTheLatestText()
    {
        Progress copy = course(), current;
        copy.written["a"]["why"] = {"old", 0, m_at};
        current.note("a", "a1", {"after seeing the result", "1", true, 0, m_at.addSecs(60)});
        current.written["a"]["why"] = {"new", 0, m_at.addSecs(60)};
        current.note("d", "d1", {"1", "1", true, 0, m_at});
        current.startOver("d");
        copy.note("d", "d1", {"2", "1", false, 0, m_at.addSecs(60)});
        mergeProgress(current, copy);
        QCOMPARE(current.lessons["a"], course().lessons["a"]);
        QCOMPARE(current.lastText("a", "why"), "new");
        QCOMPARE(current.firstAnswers("d")["d1"].answer, "1");
        QCOMPARE(questionsOf(changedLessons(copy, course())), "a1 a2 d1");
    }
};

RETRYLAB_TEST(TestProgressDamage)
#include "tst_progressdamage.moc"
