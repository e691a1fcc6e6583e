#include "course/lessons/jsonfields.h"
#include "course/lessons/lessonreader.h"
#include "course/progress/report.h"
#include "course/progress/score.h"
#include "export/sheetdialog.h"
#include "pages/classroom/classwindow.h"
#include "pages/classroom/gradetable.h"
#include "pages/classroom/nameencodingdialog.h"
#include "pages/course/lessonreport.h"
#include "pages/course/lessonsview.h"
#include "support/files/atomicwrite.h"
#include "support/terminal.h"
#include "support/zipwriter.h"
#include "ui/window/windowtest.h"

#include <QCheckBox>
#include <QDropEvent>
#include <QFileDialog>
#include <QJsonObject>
#include <QLineEdit>
#include <QListWidget>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTreeWidget>

using namespace retrylab;

/// A teacher drops the folder of what a class has handed in onto the window.
class TestClassWindow : public QObject, WindowTest
{
    Q_OBJECT

    void handIn(const QString &name, const QString &killed, int second)
    {
        static const QList<Lesson> lessons = readLessons(builtInLessons()).lessons;
        const QDateTime at = QDateTime::fromString("2026-01-31T12:00:00Z", Qt::ISODate).addSecs(second);
        Progress progress;
        progress.note("05-killed-before-commit", "killed", {killed, "0,0", killed == u"0,0", 0, at});
        QFile file(m_folder->filePath("class/" + name + ".pdf"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(reportFile(lessons, handInOf(lessons, progress, name, at), ReportFormat::Pdf));
    }
    ClassWindow *dropped(const QString &name = QStringLiteral("class"))
    {
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(m_folder->filePath(name))});
        QT_IGNORE_DEPRECATIONS(QDragEnterEvent enter(QPoint(50, 50), Qt::CopyAction, &data, Qt::LeftButton, {});)
        QApplication::sendEvent(m_window.get(), &enter);
        QDropEvent drop({50, 50}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(m_window.get(), &drop);
        [&] { QTRY_VERIFY(m_window->findChild<ClassWindow *>()); }();
        return m_window->findChild<ClassWindow *>();
    }
    void chooseZip(const char *action, const QString &zip)
    {
        QTimer chooser; // The dialog runs its own event loop.
        connect(&chooser, &QTimer::timeout, this, [&zip] {
            if (QDialog *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget())) {
                dialog->findChild<QLineEdit *>("fileNameEdit")->setText(zip);
                dialog->accept();
            }
        });
        chooser.start(0);
        find<QAction>(action)->trigger();
        chooser.stop();
        QTRY_VERIFY(find<ClassWindow>());
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        QDir().mkpath(m_folder->filePath("class"));
    }
    void cleanup() { tidyUp(); }

    void questionsAndLearners()
    {
        handIn("Ada", "1,1", 1);
        handIn("Ben", "1,1", 2);
        handIn("Cho", "0,0", 3);
        open();
        ClassWindow *window = dropped();
        QVERIFY(window);
        auto *questions = window->findChild<QListWidget *>("classQuestions"),
             *answers = window->findChild<QListWidget *>("classAnswers");
        QTRY_COMPARE(questions->count(), 1);
        const auto said = [](const QListWidget *list, int row) {
            return list->item(row)->data(Qt::AccessibleTextRole).toString();
        };
        QVERIFY2(said(questions, 0).contains("1 of 3 correct") && said(questions, 0).contains("(1, 1) (chosen by 2)"),
                 qPrintable(said(questions, 0)));
        QCOMPARE(answers->count(), 2);
        QVERIFY2(said(answers, 0).contains("(1, 1): 2") && said(answers, 0).contains("COMMIT"), qPrintable(said(answers, 0)));

        auto *learners = window->findChild<QTreeWidget *>("classLearners");
        QCOMPARE(learners->topLevelItem(0)->text(0), "Ada");
        window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(window));
        QTest::keyClick(window, Qt::Key_F2);
        QTRY_COMPARE(learners->topLevelItem(0)->text(0), "learner 1"); // The button is seen to go down.
        QCOMPARE(questions->count(), 1);
        m_window->findChild<QAction *>("switchLanguage")->trigger();
        QTRY_COMPARE(learners->topLevelItem(0)->text(0), QString::fromUtf8("학생 1"));
    }

    /// From the learner's window, through a PDF in a zip in a zip, to the teacher's window and terminal.
    void droppedZipHasTheLearnersTotalsAndTexts()
    {
        const QDateTime at = QDateTime::fromString("2026-01-31T12:00:00Z", Qt::ISODate);
        Progress progress;
        progress.note("05-killed-before-commit", "killed", {"1,1", "0,0", false, 0, at});
        progress.note("05-killed-before-commit", "end", {"1,1", "1,1", true, 0, at});
        progress.note("41-one-kill-two-jobs", "break", {"kill", "1", true, 0, at});
        progress.note("29-changed-mind", "why", {"<b>draft</b>", {}, false, 0, at});
        progress.written["29-changed-mind"]["why"] = {"revised", 0, at.addSecs(1)};
        const QString progressFile = m_folder->filePath("progress.json"), pdf = m_folder->filePath("a.pdf"),
                      zip = m_folder->filePath("download");
        QVERIFY(writeWhole(progressFile, progress.toJson()));
        const QString score = Score{2, 1, 0}.text(); // The puzzle is optional practice.
        LessonsView view(WorkerPool::defaultProgram(), progressFile);
        view.show();
        QTRY_COMPARE(view.findChild<QLabel *>("score")->text().section('\n', 1), score);
        QSignalSpy saved(&view.handIn(), &HandInWriter::saved);
        view.handIn().write(pdf);
        QVERIFY(saved.wait(waitLimitMs()));
        const QByteArray bytes = *readWhole(pdf, 1'000'000);
        QVERIFY(reportHtml(readLessons(builtInLessons()).lessons, *readHandIn(bytes, pdf)).contains(score)); // The PDF's pages.
        QVERIFY(writeWhole(zip, zipOf({{"Ada_101/a.zip", zipOf({{"retry-lab.pdf", bytes}})}, {"Ben_102/photo.png", "x"}})));

        const auto rows = [&zip](const char *what) {
            return rowsOf(retrylabRun({"lessons", "collect", zip, "--what", what, "--format", "json"}));
        };
        const QJsonObject totals = rows("learners").at(0).toObject(), written = rows("answers").at(2).toObject();
        QCOMPARE(totals["answered"].toInt(), 3);
        QCOMPARE(totals["right"].toInt(), 2);
        QCOMPARE(totals["core_answered"].toInt(), 2);
        QCOMPARE(totals["core_right"].toInt(), 1);
        QCOMPARE(written["answer"].toString(), "<b>draft</b>");
        QCOMPARE(written["last_answer"].toString(), "revised");

        open();
        ClassWindow *window = dropped("download");
        QVERIFY(window);
        const auto *learners = window->findChild<QTreeWidget *>("classLearners");
        QTRY_COMPARE(learners->topLevelItemCount(), 1);
        QCOMPARE(learners->topLevelItem(0)->text(2), "3");
        QCOMPARE(learners->topLevelItem(0)->text(3), "2");
        const auto shown = [window](const char *name) { return window->findChild<QPlainTextEdit *>(name)->toPlainText(); };
        for (const char *text : {"Ada_101", "<b>draft</b>", "revised"})
            QVERIFY2(shown("classWrittenAnswers").contains(text), text);
        QVERIFY(shown("classFiles").contains("Ben_102/photo.png"));
        window->findChild<QCheckBox *>("hideNames")->click();
        QVERIFY(shown("classWrittenAnswers").contains("revised") && !shown("classWrittenAnswers").contains("Ada"));
    }

    void chosenZipThatIsDamagedIsReported()
    {
        const QString zip = m_folder->filePath("class.zip");
        QVERIFY(writeWhole(zip, zipOf({{"a", "x"}}).chopped(30)));
        open();
        chooseZip("classFromZip", zip);
        QTRY_VERIFY(label("classSummary").contains(zip));
    }

    void openShowsAMoodleZipAsAClass()
    {
        const QString zip = m_folder->filePath("class.zip");
        QVERIFY(writeWhole(zip, zipOf({{"Ada Lee_101_assignsubmission_file/submit.py", "print()"}})));
        open();
        chooseZip("openFile", zip);
        QTRY_COMPARE(label("classSummary"), "Submissions: 1");
        QVERIFY(!find<QWidget>("messageBar")->isVisible());
        QCOMPARE(m_window->session().file(), file());
    }

    void asksForTheEncodingOfTheNames()
    {
        QVERIFY(writeWhole(m_folder->filePath("download"), zipOf({{"\xb1\xe8_7_assignsubmission_file/a.py", "x"}})));
        open();
        ClassWindow *window = dropped("download");
        QVERIFY(window);
        QTRY_VERIFY(window->findChild<NameEncodingDialog *>());
        QStringList previews;
        for (const QLabel *preview : window->findChild<NameEncodingDialog *>()->findChildren<QLabel *>())
            previews << preview->text();
        QCOMPARE(previews.sliced(1), (QStringList{"김", "▒Φ", "±è"}));
        window->findChild<NameEncodingDialog *>()->reject();
        QVERIFY(label("classSummary").startsWith("Choose the encoding") && !window->findChild<GradeTable *>());

        for (const auto &[encoding, name] : {std::pair("latin1", "±è"), std::pair("cp949", "김")}) {
            window->findChild<QPushButton *>("chooseNameEncoding")->click();
            window->findChild<QPushButton *>(encoding)->click();
            QTRY_VERIFY(window->findChild<GradeTable *>());
            QTRY_COMPARE(window->findChild<GradeTable *>()->topLevelItem(0)->text(0), QString(name));
        }
    }

    void explanationsWrap()
    {
        handIn("Ada", "1,1", 1);
        handIn("Ben", "0,0", 2);
        ClassWindow window(m_folder->filePath("class"), {});
        window.show();
        const auto *answers = window.findChild<QListWidget *>("classAnswers");
        QTRY_COMPARE(answers->count(), 2);
        const auto height = [answers](int row) { return answers->visualItemRect(answers->item(row)).height(); };
        const int wide = height(1);
        QVERIFY(wide > height(0));
        window.resize(500, 600);
        QTRY_VERIFY(height(1) > wide);
    }

    void exportWarnsOfAnIncompleteSearch()
    {
        for (const bool isComplete : {false, true}) {
            Sheet sheet;
            sheet.facts["complete"] = isComplete;
            appendFactColumn(sheet, "complete");
            const SheetDialog dialog({{"attack", sheet}});
            QCOMPARE(dialog.findChild<QLabel *>("note")->text().contains("did not finish"), !isComplete);
            QCOMPARE(dialog.findChild<QWidget *>("preview")->property("plainText").toString().contains("false"), !isComplete);
        }
    }

    void csvCanHaveAByteOrderMark()
    {
        SheetDialog dialog({{"learners", learnersSheet({}, {})}});
        for (const bool hasBom : {false, true}) {
            const QString path = m_folder->filePath(hasBom ? "with.csv" : "without.csv");
            auto *bom = dialog.findChild<QCheckBox *>("bom");
            QVERIFY(bom);
            bom->setChecked(hasBom);
            dialog.saveAs(path);
            QTRY_VERIFY(QFile::exists(path));
            QVERIFY(readWhole(path, 1000)->startsWith(hasBom ? "\xef\xbb\xbflearner," : "learner,"));
        }
    }

    void aTableNeverReplacesAHandIn()
    {
        handIn("Ada", "1,1", 1);
        const QString path = m_folder->filePath("class/Ada.pdf");
        const QByteArray original = *readWhole(path, 1'000'000);
        open();
        ClassWindow *window = dropped();
        QTRY_COMPARE(window->classroom().learners.size(), 1);
        window->findChild<QPushButton *>("classTables")->click();
        auto *dialog = window->findChild<SheetDialog *>();
        const auto *note = dialog->findChild<QLabel *>("note");
        dialog->saveAs(m_folder->filePath("class/../class/Ada.pdf"));
        QTRY_VERIFY(note->text().contains("is an input of this export"));
        QCOMPARE(*readWhole(path, 1'000'000), original);
        dialog->saveAs(m_folder->filePath("class/results.csv"));
        QTRY_VERIFY(note->text().startsWith("Saved"));
    }

    void nobodyWasRight()
    {
        handIn("Ada", "1,1", 1);
        open();
        ClassWindow *window = dropped();
        QVERIFY(window);
        const auto *questions = window->findChild<QListWidget *>("classQuestions");
        QTRY_COMPARE(questions->count(), 1);
        QVERIFY(questions->item(0)->data(Qt::AccessibleTextRole).toString().startsWith("Killed before COMMIT: "));
        const auto labels = window->findChildren<QLabel *>();
        QVERIFY(std::any_of(labels.begin(), labels.end(), [](const QLabel *one) { return one->text().endsWith("(0, 0)"); }));
    }

    void nothingToRead()
    {
        open();
        ClassWindow *window = dropped();
        QVERIFY(window);
        const auto texts = [window] {
            QString all;
            for (const QLabel *label : window->findChildren<QLabel *>())
                all += label->text();
            return all;
        };
        QTRY_VERIFY2(texts().contains("No hand-ins found in this folder."), qPrintable(texts()));
    }
};

RETRYLAB_TEST(TestClassWindow)
#include "tst_classwindow.moc"
