// The window never replaces a file without asking.
#include "export/runfile/runfile.h"
#include "session/savedialog.h"
#include "support/foldercontents.h"
#include "ui/window/windowtest.h"
#include "window/files/lectureexporter.h"
#include "window/files/replacequestion.h"
#include "window/lessonsmenu.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QLineEdit>

using namespace retrylab;

class TestReplacing : public QObject, private WindowTest
{
    Q_OBJECT

    QString out(const QString &name = {}) const { return QDir(m_folder->filePath("out")).filePath(name); }
    static void typePath(const QString &path)
    {
        QTRY_VERIFY(qobject_cast<QFileDialog *>(QApplication::activeModalWidget()));
        auto *name = QApplication::activeModalWidget()->findChild<QLineEdit *>();
        QTRY_VERIFY(name->hasFocus()); // Until then the suggested file stays selected.
        name->setText(path);
        QTest::keyClick(name, Qt::Key_Return);
    }
    void choose(const char *action, const QString &path)
    {
        QTimer::singleShot(0, this, [path] { typePath(path); });
        find<QAction>(action)->trigger();
    }
    /// The text of the question that the running export asks; empty if it ends without one.
    QString nextQuestion() const
    {
        const auto isAsking = [] { return qobject_cast<ReplaceQuestion *>(QApplication::activeModalWidget()); };
        const bool hasStopped = QTest::qWaitFor([&] { return isAsking() || !find<LectureExporter>(); }, waitLimitMs());
        return !hasStopped ? "timeout" : isAsking() ? isAsking()->text() : QString();
    }
    QString messages() const
    {
        QString text;
        for (const QLabel *line : find<QFrame>("messageBar")->findChildren<QLabel *>())
            text += line->text();
        return text;
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openWindow({1024, 768});
        QVERIFY(QDir().mkdir(out()));
        const Timeline ran = LabTest().run(LabTest::experiment());
        const Recording run{ran.experiment(), {}, ran.events()};
        QVERIFY(saveRuns({{run, "a"}, {run, "b"}}, m_folder->filePath("lecture.retrylab")));
        m_window->openGiven(m_folder->filePath("lecture.retrylab"));
        QTRY_VERIFY(lecture().isOpen());
    }
    void cleanup() { tidyUp(); }

    void answerKey()
    {
        stored::write(out("<b>sheet-answers.pdf"), "mine");
        choose("exportWorksheet", out("<b>sheet"));
        QVERIFY(nextQuestion().endsWith("replaced:\n<b>sheet-answers.pdf"));
        QCOMPARE(find<ReplaceQuestion>()->textFormat(), Qt::PlainText);
        answer("Cancel");
        QCOMPARE(nextQuestion(), QString());
        QVERIFY(messages().contains("Cancelled. No file was changed."));
        QCOMPARE(contentsOf(out()), (FolderContents{{"<b>sheet-answers.pdf", "mine"}}));

        choose("exportWorksheet", out("<b>sheet.pdf"));
        QVERIFY(!nextQuestion().isEmpty());
        answer("Replace");
        QCOMPARE(nextQuestion(), QString());
        QCOMPARE(contentsOf(out()).keys(), (QStringList{"<b>sheet-answers.pdf", "<b>sheet.pdf"}));
        QVERIFY(stored::read(out("<b>sheet-answers.pdf")).startsWith("%PDF"));

        QVERIFY(QFile::remove(out("<b>sheet.pdf")));
        choose("exportWorksheet", out("<b>sheet.pdf"));
        QCOMPARE(nextQuestion(), QString()); // The answer key would not change.
        QVERIFY(QFile::exists(out("<b>sheet.pdf")));
    }

    void folderOfFigures_data()
    {
        QTest::addColumn<bool>("removes");
        QTest::newRow("delete the others") << true;
        QTest::newRow("keep the others") << false;
    }
    void folderOfFigures()
    {
        QFETCH(bool, removes);
        for (const char *name : {"run-01.png", "run-03.png", "notes.png"})
            stored::write(out(name), "old");
        choose("exportFigures", out());
        const QString question = nextQuestion();
        QVERIFY2(question.contains("replaced:\nrun-01.png\n") && question.endsWith("export:\nrun-03.png"), qPrintable(question));
        stored::write(out("run-02.png"), "written while the question is open");
        answer("Replace");
        QVERIFY(nextQuestion().contains("replaced:\nrun-01.png, run-02.png\n"));
        QCOMPARE(stored::read(out("run-01.png")), "old");
        if (removes)
            QTest::keyClick(qobject_cast<QMessageBox *>(QApplication::activeModalWidget())->checkBox(), Qt::Key_Space);
        answer("Replace");
        QCOMPARE(nextQuestion(), QString());
        QCOMPARE(contentsOf(out()).keys().join(' '), "notes.png run-01.png run-02.png" + QString(removes ? "" : " run-03.png"));
        QVERIFY(!QImage(out("run-01.png")).isNull() && !QImage(out("run-02.png")).isNull());
    }

    void everyBlockedFileIsReported()
    {
        QVERIFY(QDir().mkdir(out("run-01.png")) && QFile::link(file(), out("run-02.png")));
        choose("exportFigures", out());
        QCOMPARE(nextQuestion(), QString());
        QVERIFY2(messages().contains("run-01.png cannot") && messages().contains("run-02.png belongs to a lab"),
                 qPrintable(messages()));
    }

    void appendedExtension()
    {
        stored::write(out("mine.pdf"), "mine");
        QStringList replies{"No", "Yes"};
        QTimer user;
        connect(&user, &QTimer::timeout, this, [&] {
            QWidget *dialog = QApplication::activeModalWidget();
            if (auto *question = qobject_cast<QMessageBox *>(dialog)) {
                QVERIFY(question->text().startsWith("mine.pdf already exists") && !replies.isEmpty());
                question->button(replies.takeFirst() == "Yes" ? QMessageBox::Yes : QMessageBox::No)->click();
            } else if (dialog && dialog->findChild<QLineEdit *>()->hasFocus()) {
                typePath(out("mine"));
            }
        });
        user.start(10);
        QCOMPARE(askForSavePath(m_window.get(), "Save", out("slides.pdf"), "*.pdf"), out("mine.pdf"));
        QCOMPARE(replies, QStringList());
    }

    void aNameGetsTheExtensionOfItsFormat_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("saved");
        QTest::newRow("another format") << "week.pdf"
                                        << "week.pdf.png";
        QTest::newRow("none") << "week"
                              << "week.png";
        QTest::newRow("allowed") << "week.SVG"
                                 << "week.SVG";
    }
    void aNameGetsTheExtensionOfItsFormat()
    {
        QFETCH(const QString, typed);
        QFETCH(const QString, saved);
        QTimer user;
        connect(&user, &QTimer::timeout, this, [&] {
            if (const QWidget *dialog = QApplication::activeModalWidget(); dialog && dialog->findChild<QLineEdit *>()->hasFocus())
                typePath(out(typed));
        });
        user.start(10);
        QCOMPARE(askForSavePath(m_window.get(), "Save", out("figure.png"), "Images (*.png *.svg)"), out(saved));
    }

    void newLessonIsOpenedOnlyIfItWasWritten()
    {
        choose("newLesson", stored::write(out("file"), "mine"));
        QTRY_VERIFY2(messages().contains("cannot be created"), qPrintable(messages()));
        QCOMPARE(find<LessonsMenu>()->ownLessons(), QString());
        choose("newLesson", out("lesson"));
        QTRY_COMPARE(find<LessonsMenu>()->ownLessons(), out("lesson"));
    }
};

RETRYLAB_TEST(TestReplacing)
#include "tst_replacing.moc"
