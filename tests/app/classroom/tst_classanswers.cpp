#include "classroom/results/classsheets.h"
#include "course/lessons/lessonreader.h"
#include "course/progress/report.h"
#include "support/labtest.h"
#include "support/terminal.h"

using namespace retrylab;

namespace {

const QDateTime kStart = QDateTime::fromString("2026-01-31T12:00:00Z", Qt::ISODate);

const QList<Lesson> &lessons()
{
    static const QList<Lesson> all = readLessons(builtInLessons()).lessons;
    return all;
}

/// Who has predicted so of lesson 05, at second of that day.
HandIn handInBy(const QString &name, const QString &killed, int second, bool isWhole = true)
{
    Progress progress;
    progress.note("05-killed-before-commit", "killed", {killed, "0,0", killed == u"0,0", 0, kStart.addSecs(second)});
    if (isWhole)
        progress.note("05-killed-before-commit", "end", {"1,1", "1,1", true, 1, kStart.addSecs(second)});
    return handInOf(lessons(), progress, name, kStart.addSecs(1000 + second));
}

/// Who has done nothing but one task, at second of that day.
HandIn taskBy(const QString &name, const QString &lesson, AnswerRecord record, int second)
{
    Progress progress;
    record.at = kStart.addSecs(second);
    progress.improve(lesson, lesson.startsWith(u'4') ? "break" : "mend", record);
    return handInOf(lessons(), progress, name, record.at.addSecs(10));
}

} // namespace

/// What a class has handed in, in one table.
class TestClassAnswers : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;

    void write(const QString &name, const QByteArray &bytes)
    {
        const QString path = m_folder->filePath(name);
        QDir().mkpath(QFileInfo(path).path());
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }
    void handIn(const QString &name, const HandIn &handIn) { write(name, reportMarkdown(lessons(), handIn).toUtf8()); }
    Classroom read() const
    {
        const auto classroom = readClassroom(m_folder->path(), lessons());
        if (!classroom)
            QTest::qFail(qPrintable(classroom.error().text()), __FILE__, __LINE__);
        return classroom ? *classroom : Classroom();
    }
    static QStringList namesIn(const Classroom &classroom)
    {
        QStringList names;
        for (const Classroom::Learner &learner : classroom.learners)
            names << learner.name;
        return names;
    }

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void commonestMistakeIsSeen()
    {
        handIn("a.md", handInBy("Ada", "1,1", 1));
        write("sub/b.html", reportHtml(lessons(), handInBy("Ben", "1,1", 2)).toUtf8());
        handIn("c.MD", handInBy("Cho", "0,0", 3));
        handIn("d", handInBy({}, "1,0", 4, false));
        const Classroom classroom = read();
        QCOMPARE(classroom.files, 4);
        QCOMPARE(namesIn(classroom), (QStringList{"Ada", "Ben", "Cho", "d"}));
        QVERIFY(classroom.notes.isEmpty());

        const QList<ClassAnswers> answers = answersOf(classroom, lessons());
        QCOMPARE(answers.size(), 2); // As the lesson asks them.
        QCOMPARE(answers[0].question, "killed");
        QCOMPARE(answers[0].right, 1);
        QCOMPARE(answers[0].learners, 4);
        QCOMPARE(answers[0].commonestMistake()->answer, "1,1");
        QCOMPARE(answers[0].commonestMistake()->learners, 2);
        QVERIFY(!answers[1].commonestMistake());
        QVERIFY(answerToMistake(answers[0], "1,1", lessons()).contains("COMMIT"));
        QCOMPARE(givenText(answers[0], "1,1", lessons()), "(1, 1)");
        QCOMPARE(rightText(answers[0], lessons()), "(0, 0)");

        const Sheet learners = learnersSheet(classroom, lessons());
        QCOMPARE(learners.rows[0][4].toString(), "");
        QCOMPARE(learners.rows[3][4].toString(), "Killed before COMMIT"); // One question is open.
        QCOMPARE(answersSheet(classroom, lessons()).rows.size(), 7);
    }

    /// Answers to a lesson that is not on this machine are shown as they stand in the file.
    void unknownLessonsAreCountedToo()
    {
        Progress progress;
        progress.note("mine/01-own", "a", {"2", "1", false, 0, kStart});
        HandIn own = handInBy("Ada", "1,1", 1);
        own.progress.lessons.insert("mine/01-own", progress.lessons["mine/01-own"]);
        handIn("a.md", own);
        const QList<ClassAnswers> answers = answersOf(read(), lessons());
        QCOMPARE(answers.last().lesson, "mine/01-own");
        QCOMPARE(questionText(answers.last(), lessons()), "a");
        QCOMPARE(rightText(answers.last(), lessons()), "1");
        QCOMPARE(givenText(answers.last(), "2", lessons()), "2");
    }

    void doubledChangedDamagedAndOldOnesAreNamed()
    {
        handIn("1.md", handInBy("Ada", "1,1", 1, false));
        handIn("2.md", handInBy("ada ", "1,1", 1)); // Later, with more.
        handIn("3.md", handInBy("Ada", "0,0", 9));  // Another of that name.
        handIn("4.md", handInBy("Cho", "0,0", 9));  // Has copied from her.
        write("5.html", reportHtml(lessons(), handInBy("Dan", "1,1", 5)).toUtf8().replace("\"right\":false", "\"right\":true"));
        write("6.pdf", "%PDF-1.4 an old one");
        write("7.md", "# Not handed in at all");
        write("picture.png", "not a hand-in");
        const Classroom classroom = read();
        QCOMPARE(classroom.files, 8);
        QCOMPARE(namesIn(classroom).size(), 4);
        QCOMPARE(answersOf(classroom, lessons())[0].learners, 4);
        QHash<QString, QString> notes;
        for (const Classroom::Note &note : classroom.notes)
            notes.insert(note.file, note.text);
        QCOMPARE(notes.size(), 6);
        QVERIFY(notes.contains("picture.png"));
        QCOMPARE(notes["1.md"], "handed in more than once; using 2.md");
        QVERIFY(notes["4.md"].contains("3.md") || notes["3.md"].contains("4.md"));
        QVERIFY(notes["5.html"].contains("modified after hand-in"));
        QVERIFY(notes["6.pdf"].contains("contains no answers"));
        QVERIFY(notes["7.md"].contains("contains no answers"));
    }

    /// Unlike a first answer, a task's record changes from one hand-in to the next.
    void whoDidATaskBetterCountsOnce()
    {
        const QString task = "41-one-kill-two-jobs";
        const AnswerRecord longer{"kill,kill", "2", true, 0, {}}, shorter{"kill", "1", true, 0, {}};
        for (const auto &[first, second] : {std::pair("a.md", "b.md"), std::pair("b.md", "a.md")}) {
            handIn(first, taskBy("Ada", task, longer, 0));
            handIn(second, taskBy("Ada", task, shorter, 100));
            QCOMPARE(read().learners.size(), 1);
            QCOMPARE(read().learners[0].file, second);
            handIn(first, taskBy("Ada", task, longer, 200)); // No record gets worse: another of that name.
            QCOMPARE(read().learners.size(), 2);
        }
    }

    void aTaskIsFinishedWhenItIsSolved()
    {
        const QString task = "61-the-early-commit";
        handIn("a.md",
               taskBy("Ada", task, {"begin-immediate,look-up,insert-job,insert-record,commit,reply", "holds", true, 0, {}}, 1));
        handIn("b.md", taskBy("Ben", task, {"begin-immediate,look-up,insert-job,commit,reply", "breaks", false, 0, {}}, 2));
        handIn("c.md", handInBy("Cho", "0,0", 3));
        QList<bool> finished;
        for (const QVariantList &row : learnersSheet(read(), lessons()).rows)
            finished << row[4].toString().isEmpty();
        QCOMPARE(finished, (QList<bool>{true, false, false}));
    }

    void namesCanBeHidden()
    {
        for (const char *name : {"Ada", "Ben", "Cho"})
            handIn(QString(name) + ".md", handInBy(name, "1,1", name[0]));
        const Classroom hidden = read().withoutNames();
        QCOMPARE(namesIn(hidden), (QStringList{"learner 1", "learner 2", "learner 3"}));
        for (const Sheet &sheet :
             {questionsSheet(hidden, lessons()), learnersSheet(hidden, lessons()), answersSheet(hidden, lessons())}) {
            QString text;
            QTextStream out(&text);
            print(sheet, Format::Csv, out);
            for (const char *name : {"Ada", "Ben", "Cho"})
                QVERIFY2(!text.contains(name), qPrintable(text));
        }
    }

    void inTheTerminal()
    {
        handIn("a.md", handInBy("Ada", "1,1", 1));
        write("b.pdf", "%PDF-1.4");
        const Ended questions = retrylabRun({"lessons", "collect", m_folder->path(), "--format", "csv", "--lang", "en"});
        QCOMPARE(questions.code, 0);
        QVERIFY2(questions.out.contains("05-killed-before-commit,Killed before COMMIT,killed,"), qPrintable(questions.out));
        QVERIFY2(QString(questions.out).remove(u'\r').contains(",1,0,\"(0, 0)\",\"(1, 1)\",1\n"), qPrintable(questions.out));
        QVERIFY2(questions.err.contains("b.pdf") && questions.err.count('\n') == 1, qPrintable(questions.err));
        const Ended learners = retrylabRun(
            {"lessons", "collect", m_folder->path(), "--what", "learners", "--hide-names", "--format", "csv", "--lang", "en"});
        QVERIFY2(learners.out.contains("learner 1") && !learners.out.contains("Ada"), qPrintable(learners.out));
        QVERIFY2(!learners.err.contains("b.pdf"), qPrintable(learners.err));
        QCOMPARE(retrylabRun({"lessons", "collect", m_folder->filePath("none")}).code, 3);
        QCOMPARE(retrylabRun({"lessons", "collect"}).code, 2);
        QCOMPARE(retrylabRun({"lessons", "collect", m_folder->path(), "--what", "all"}).code, 2);
    }
};

RETRYLAB_TEST(TestClassAnswers)
#include "tst_classanswers.moc"
