#include "course/progress/progressfile.h"
#include "course/progress/progressmerge.h"
#include "course/progress/progressrecovery.h"
#include "support/files/damagedfile.h"
#include "support/labtest.h"
#include "support/ordinaryuser.h"
#include "support/randomprogress.h"
#include "support/storedfiles.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <memory>

using namespace retrylab;

/// Damage to a progress file costs only what was damaged.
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

    void intactAnswersAreRecovered_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("kept");
        QTest::addColumn<QString>("report");
        for (const auto format : {QJsonDocument::Indented, QJsonDocument::Compact}) {
            const QByteArray good = QJsonDocument::fromJson(course().toJson()).toJson(format);
            const auto with = [&good](const QByteArray &old, const QByteArray &other) {
                return QByteArray(good).replace(good.indexOf(old, good.indexOf("answer b1") - 1), old.size(), other);
            };
            const auto row = [format](const char *name) -> QTestData & { return QTest::addRow("%s %d", name, int(format)); };
            const QString all = "a1 a2 b1 b2 c1 c2", others = "a1 a2 b2 c1 c2";
            row("wrong type of hints") << with("7,", "\"7\",") << all << "attempts: b (questions: b1).";
            row("invalid time") << with("2027", "year") << all << "attempts: b (questions: b1).";
            row("wrong type of answer") << with("\"answer b1\"", "[1]") << others << "Lost answers: b (questions: b1).";
            row("wrong type of result") << with("true", "null") << others << "Lost answers: b (questions: b1).";
            row("misspelt key") << with("found\"", "fxund\"") << others << "Lost answers: b (questions: b1).";
            row("bad byte") << with("answer b1", "answ\xffr b1") << others << "Lost answers: b (questions: b1).";
            row("lost quote") << with("answer b1\"", "answer b1") << others << "Lost answers: b (questions: b1).";
            row("zeros") << with("found b1", QByteArray(8, '\0')) << others << "Lost answers: b (questions: b1).";
            row("lost comma") << with(",", "") << all << "No answers were lost.";
            row("stray entry") << with("},", "}, 17,") << all << "No answers were lost.";
            row("misspelt list") << with("\"answers\"", "\"anxwers\"") << all << "damaged";
            row("unnamed entry") << with("\"b1\"", "5") << others << "from b onwards";
            row("unnamed lesson") << with("\"b\"", "5") << "a1 a2 c1 c2"
                                  << "unreadable (questions: b1, b2).";
            row("cut off") << good.first(good.indexOf("answer c2")) << "a1 a2 b1 b2"
                           << "from b onwards";
            row("zeros first") << QByteArray(good).replace(0, 12, QByteArray(12, '\0')) << all << "damaged";
        }
        QTest::newRow("empty") << QByteArray() << ""
                               << "Any answers in the unreadable part are lost.";
    }
    void intactAnswersAreRecovered()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, kept);
        QFETCH(QString, report);
        stored::write(path(), bytes);
        auto state = ProgressFile(path()).sync();
        QCOMPARE(questionsOf(state.progress), kept);
        QVERIFY(state.damage && !state.error);
        QVERIFY2(state.damage->text().contains(report), qPrintable(state.damage->text()));
        QVERIFY(state.damage->text().contains("progress-damaged-1.json"));
        QCOMPARE(stored::read(m_folder->filePath("progress-damaged-1.json")), bytes);
        QCOMPARE(*Progress::load(path()), state.progress);

        QVERIFY(course().save(path())); // As an older release would. Reading it makes the last good copy.
        QVERIFY(!ProgressFile(path()).sync().damage);
        stored::write(path(), bytes);
        state = ProgressFile(path()).sync();
        QCOMPARE(state.progress, course());
        QVERIFY2(state.damage->text().contains("No answers were lost."), qPrintable(state.damage->text()));
    }

    /// With a last good copy nothing is lost. Without one, no answer is invented or moved, and the lessons that the damage does
    /// not touch survive.
    void randomDamage()
    {
        QRandomGenerator random(1);
        for (int seed = 0; seed < std::max(400, qEnvironmentVariableIntValue("RETRYLAB_RUNS")); ++seed) {
            const Progress good = RandomProgress(quint32(seed)).progress();
            const QByteArray whole = good.toJson(), bytes = damage(whole, random);
            const QByteArray where = QByteArray::number(seed) + ' ' + QByteArray(bytes).replace('\0', '#');
            stored::write(path(), bytes);
            stored::write(backupPathOf(path()), whole);
            const auto complete = recoverProgress(path());
            QVERIFY2(complete && complete->progress == good, where);
            QVERIFY2(!complete->damage || complete->damage->text().endsWith("No answers were lost."), where);

            QVERIFY(QFile::remove(backupPathOf(path())));
            const auto partial = recoverProgress(path());
            QVERIFY2(partial, where);
            const Progress &found = partial->progress;
            for (const QString &id : found.lessons.keys()) {
                QVERIFY2(good.lessons.contains(id), where);
                for (const auto &answers : {found.lessons[id], found.first.value(id)}) {
                    for (auto answer = answers.begin(); answer != answers.end(); ++answer) {
                        const auto isIn = [&](const auto &original) {
                            const AnswerRecord record = original.value(id).value(answer.key());
                            return record.answer == answer->answer && record.found == answer->found &&
                                   record.right == answer->right;
                        };
                        QVERIFY2(isIn(good.lessons) || isIn(good.first), where);
                    }
                }
            }
            qsizetype start = whole.indexOf("\n        {");
            for (const QString &id : good.lessons.keys()) {
                const qsizetype end = whole.indexOf("\n        }", start) + 10;
                if (bytes.mid(start, end - start) == whole.mid(start, end - start))
                    QVERIFY2(found.ofLesson(id) == good.ofLesson(id), where);
                start = end + 1;
            }
            if (partial->damage && partial->damage->lostDetails.isEmpty() && partial->damage->text().contains("No answers"))
                QVERIFY2(found == good, where);
        }
    }

    void staleCopyNeitherReplacesNorRevivesAnswers()
    {
        QVERIFY(course().save(backupPathOf(path())));
        Progress later = course();
        later.lessons.remove("c");
        later.improve("b", "b2", {"better", "1", true, 0, m_at.addSecs(5)});
        stored::write(path(), later.toJson().replace("\"answer a1\"", "1"));
        QCOMPARE(ProgressFile(path()).sync().progress, later);
    }

    void damagedCopyStillHelps()
    {
        stored::write(path(), course().toJson().replace("answer a1", "\xff"));
        stored::write(backupPathOf(path()), course().toJson().replace("answer c2", "\xff"));
        QCOMPARE(ProgressFile(path()).sync().progress, course());
    }

    void newerFileIsNotDamage()
    {
        const QByteArray newer = course().toJson().replace("\"format\": 4",
                                                           "\"format\": " + QByteArray::number(kProgressFormat + 1));
        QVERIFY(course().save(backupPathOf(path())));
        for (const QByteArray &bytes : {newer, newer.first(200)}) {
            stored::write(path(), bytes);
            const auto state = ProgressFile(path()).sync({{[](Progress &saved) { saved.startOver("a"); }, {}, false}});
            QVERIFY(state.error && state.error->code == ErrorCode::NewerLabFile && state.hasUnsavedEdits && !state.damage);
            QCOMPARE(stored::read(path()), bytes);
        }
        QVERIFY(!ProgressFile(path()).sync({{[](Progress &saved) { saved = {}; }, {}, true}}).error);
        QCOMPARE(stored::read(m_folder->filePath("progress-newer-1.json")), newer.first(200));
    }

    void limitsAreNamed()
    {
        Progress manyLessons, manyAnswers;
        for (int i = 0; i <= kMaxProgressLessons; ++i)
            manyLessons.startOver(QString::number(i));
        for (int i = 0; i <= kMaxAnswersPerLesson; ++i)
            manyAnswers.note("a", QString::number(i), {{}, {}, false, 0, m_at});
        const QByteArray longAnswer = course().toJson().replace("answer b1", QByteArray(kMaxAnswerLength + 1, 'x'));
        const QList<std::pair<QByteArray, QString>> cases{
            {manyLessons.toJson(), "2,?000"},
            {manyAnswers.toJson(), "than 100"},
            {longAnswer, "10,?000 char"},
            {course().toJson() + QByteArray(kMaxProgressBytes, 'x'), "10,?000 kB|10 MB"}};
        for (const auto &[bytes, limit] : cases) {
            stored::write(path(), bytes);
            const auto read = recoverProgress(path());
            QVERIFY(read && read->damage && !read->progress.lessons.isEmpty());
            QVERIFY2(read->damage->reason.text().contains(QRegularExpression(limit)), qPrintable(read->damage->reason.text()));
            QVERIFY(read->progress.save(m_folder->filePath("repaired.json")));
        }
    }

    void readOnlyFolderShowsTheDamageAndTheCause()
    {
        const QByteArray bytes = course().toJson().replace("answer b1", "\xff");
        stored::write(path(), bytes);
        QVERIFY(QFile::setPermissions(m_folder->path(), QFile::Permissions(0x5555)));
        ProgressFile::State state;
        {
            const OrdinaryUser user;
            state = ProgressFile(path(), 0).sync();
        }
        QVERIFY(QFile::setPermissions(m_folder->path(), QFile::Permissions(0x7700)));
        QCOMPARE(questionsOf(state.progress), "a1 a2 b2 c1 c2");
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
