#include "classroom/grading/feedbackpage.h"
#include "course/progress/report.h"
#include "export/sheetdialog.h"
#include "pages/classroom/classwindow.h"
#include "support/classfolder.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "window/mainwindow.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPointer>
#include <QPushButton>
#include <QTabWidget>
#include <QTreeWidget>

#include <memory>

using namespace retrylab;

/// A teacher opens a download of programs and grades it.
class TestClassPrograms : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ClassWindow> m_window;

    template<typename T>
    T *find(const char *name = nullptr) const
    {
        return m_window->findChild<T *>(QString::fromUtf8(name));
    }
    QString cell(int row, int column) const { return find<QTreeWidget>("gradeTable")->topLevelItem(row)->text(column); }
    QString status() const { return find<QLabel>("gradeStatus")->text(); }
    void click(const char *name) const { QTest::mouseClick(find<QPushButton>(name), Qt::LeftButton); }
    void open(const ZipMembers &members)
    {
        writeClassFolder(m_folder->filePath("class"), members);
        m_window = std::make_unique<ClassWindow>(m_folder->filePath("class"), QString());
        m_window->show();
        QTRY_VERIFY(find<QLabel>("classSummary")->text() != "Loading…");
    }
    void startGrading() const
    {
        click("gradePrograms");
        click("confirmGrading");
        QTRY_VERIFY(!find<QMessageBox>());
    }
    void waitForGrades() const { QTRY_VERIFY(find<QLineEdit>("gradeCommand")->isEnabled()); }

private Q_SLOTS:
    void init()
    {
        Language::use("en");
        m_folder = std::make_unique<QTemporaryDir>();
    }
    void cleanup()
    {
        m_window.reset();
        Language::use("en");
    }

    void tabAppearsOnlyWithPrograms()
    {
        open({{"notes.txt", "x"}});
        QVERIFY(!find<QTreeWidget>("gradeTable"));
    }

    void gradesAndExports()
    {
        open({{"ada.py", programTemplate("starter.py")}, {"ben.py", "\nif True print()"}});
        QCOMPARE(find<QLabel>("classSummary")->text(), "Students: 2");
        auto *table = find<QTreeWidget>("gradeTable");
        QVERIFY(table->isVisible() && !find<QTabWidget>()->isTabVisible(0) && !find<QPushButton>("exportGrades")->isEnabled());
        startGrading();
        waitForGrades();
        QCOMPARE(status(), "Graded: 1 of 2, to review: 1");
        QCOMPARE(cell(0, 7) + ' ' + cell(1, 7), "graded review");
        QCOMPARE(cell(0, 1), "✗ failed");
        QVERIFY2(cell(1, 8).contains("ben.py:2"), qPrintable(cell(1, 8)));
        const auto *details = find<QPlainTextEdit>("gradeDetails");
        QVERIFY(details->toPlainText().contains("Failure: "));
        QTest::keyClick(table, Qt::Key_Down);
        QVERIFY(details->toPlainText().contains("SyntaxError"));

        Sheet exported;
        connect(m_window.get(), &ClassWindow::tablesWanted, this,
                [&exported](const auto &sheets) { exported = sheets[0].second; });
        click("exportGrades");
        QCOMPARE(exported.rows.value(1).value(0).toString(), "ben");
        click("saveFeedback");
        auto *dialog = find<QFileDialog>();
        dialog->findChild<QLineEdit *>("fileNameEdit")->setText(m_folder->path());
        static_cast<QDialog *>(dialog)->accept();
        QTRY_VERIFY2(status().startsWith("Feedback pages were saved"), qPrintable(status()));
        QVERIFY(isFeedbackPage(bytesOfFile(m_folder->filePath("ben.html"))));
        QVERIFY(m_window->hasUnsavedGrades()); // The pages are no substitute for the table.

        Language::use("ko");
        QTRY_COMPARE(table->headerItem()->text(0), "학생");
        find<QCheckBox>("hideNames")->click();
        QCOMPARE(cell(0, 0) + cell(0, 8) + cell(1, 8) + details->toPlainText(), "학생 1");
        click("exportGrades");
        QCOMPARE(exported.rows.value(1).value(0).toString(), "학생 2");
    }

    void nothingRunsBeforeConfirmationAndEscapeCancels()
    {
        const QString marker = m_folder->filePath("marker");
        open({{"ada.py", markerStatement(marker + "-ada")},
              {"ben.py", markerStatement(marker) + "import signal; signal.pause()\n"}});
        click("gradePrograms");
        auto *question = find<QMessageBox>();
        QVERIFY(question->text().contains("without a sandbox"));
        QTest::keyClick(question, Qt::Key_Return); // The default is Cancel.
        QTRY_VERIFY(!find<QMessageBox>());
        QCOMPARE(status(), "Not graded yet.");
        QVERIFY(!QFile::exists(marker));

        startGrading();
        QTRY_VERIFY(QFile::exists(marker));
        QTest::keyClick(m_window.get(), Qt::Key_Escape);
        waitForGrades();
        QCOMPARE(status(), "Graded: 0 of 2, to review: 1, remaining: 1");
        QVERIFY(m_window->isVisible() && !processExists(bytesOfFile(marker).toLongLong()));

        QCOMPARE(find<QPushButton>("gradePrograms")->text(), "Continue grading…");
        QVERIFY(QFile::remove(marker) && QFile::remove(marker + "-ada"));
        startGrading();
        QTRY_VERIFY(QFile::exists(marker));
        QVERIFY(!QFile::exists(marker + "-ada"));
        QCOMPARE(cell(0, 7), "review");
    }

    void closingAsksBeforeGradesAreLost_data()
    {
        QTest::addColumn<bool>("isExported");
        QTest::newRow("discarded") << false;
        QTest::newRow("exported") << true;
    }
    void closingAsksBeforeGradesAreLost()
    {
        QFETCH(const bool, isExported);
        writeClassFolder(m_folder->filePath("class"), {{"ada.py", "if"}});
        MainWindow main(WorkerPool::defaultProgram());
        main.show();
        main.showClass(m_folder->filePath("class"));
        const QPointer<ClassWindow> results = main.findChild<ClassWindow *>();
        const auto press = [&main](const char *name) { QTest::mouseClick(main.findChild<QPushButton *>(name), Qt::LeftButton); };
        QTRY_VERIFY(main.findChild<QPushButton *>("gradePrograms"));
        press("gradePrograms");
        press("confirmGrading");
        QTRY_VERIFY(main.findChild<QPushButton *>("exportGrades")->isEnabled() && !main.findChild<QMessageBox *>());

        press("exportGrades");
        main.findChild<SheetDialog *>()->close();
        QVERIFY(!main.close());
        QTest::keyClick(main.findChild<QMessageBox *>(), Qt::Key_Return); // The default is Cancel.
        QTRY_VERIFY(!main.findChild<QMessageBox *>() && !main.findChild<SheetDialog *>());
        QVERIFY(results->isVisible());

        if (isExported) {
            press("exportGrades");
            main.findChild<SheetDialog *>()->saveAs(m_folder->filePath("grades.csv"));
            QTRY_VERIFY(!results->hasUnsavedGrades());
        }
        QCOMPARE(results->close(), isExported);
        if (!isExported)
            press("discardGrades");
        QTRY_VERIFY(!results);
    }

    void commandForAnotherLanguage()
    {
        open({{"ada.sh", "echo from the shell >&2; exit 4"}});
        auto *command = find<QLineEdit>("gradeCommand");
        QTest::keyClicks(command, "no-such-program {}");
        startGrading();
        waitForGrades();
        QVERIFY2(status().contains("no-such-program"), qPrintable(status()));
        command->setText("sh {}");
        startGrading();
        waitForGrades();
        QVERIFY2(cell(0, 8).contains("from the shell"), qPrintable(cell(0, 8)));
    }

    void handInIsGradedOnlyOnRequest()
    {
        const QString marker = m_folder->filePath("ran");
        const QDateTime at = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
        Progress progress;
        progress.handlers["handler"] = SavedHandler{QString::fromUtf8(markerStatement(marker)), {"replay", "conflict"}, at};
        open({{"mine.html", reportHtml({}, handInOf({}, progress, "Ada", at)).toUtf8()}});
        const QTreeWidgetItem *learner = find<QTreeWidget>("classLearners")->topLevelItem(0);
        QCOMPARE(learner->text(5), "2");
        QCOMPARE(learner->text(6), "Replay; Conflict");
        QCOMPARE(cell(0, 0), "Ada");
        QVERIFY(!QFile::exists(marker));
        startGrading();
        QTRY_VERIFY(cell(0, 8).contains("not confirmed: Replay, Conflict"));
        QVERIFY(QFile::exists(marker));
    }
};

RETRYLAB_TEST(TestClassPrograms)
#include "tst_classprograms.moc"
