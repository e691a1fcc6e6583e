#include "classroom/gradebook/uploadsteps.h"
#include "classroom/grading/feedbackpage.h"
#include "course/progress/report.h"
#include "export/sheetdialog.h"
#include "handlers/assignments/assignments.h"
#include "handlers/stages/starter.h"
#include "pages/classroom/classprograms.h"
#include "pages/classroom/classwindow.h"
#include "pages/coding/codingheadline.h"
#include "pages/coding/editor/codeeditor.h"
#include "pages/coding/resultpane.h"
#include "support/classfolder.h"
#include "support/disktrouble.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/landlock.h"
#include "support/platform/datafolder.h"
#include "support/platformsheets.h"
#include "support/stagesolution.h"
#include "support/terminal.h"
#include "ui/pages/classroom/startgrading.h"
#include "ui/window/showntrace.h"
#include "widgets/fittedlabel.h"
#include "window/mainwindow.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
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
    QString status() const { return find<QLabel>("gradeStatus")->text().section("\nSaved automatically", 0, 0); }
    QString heading() const { return find<QLabel>("gradeHeading")->accessibleName(); }
    void click(const char *name) const { QTest::mouseClick(find<QPushButton>(name), Qt::LeftButton); }
    void open(const ZipMembers &members)
    {
        writeClassFolder(m_folder->filePath("class"), members);
        m_window = std::make_unique<ClassWindow>(m_folder->filePath("class"), QString());
        m_window->show();
        QTRY_VERIFY(find<QLabel>("classSummary")->text() != "Loading…");
    }
    void startGrading() const { startGradingIn(*m_window); }
    void waitForGrades() const { QTRY_VERIFY(find<QLineEdit>("gradeCommand")->isEnabled()); }
    void waitUntilSaved() const { QTRY_VERIFY(find<ClassProgramsView>()->session().saves().isIdle()); }
    void chooseFile(const QString &path) const
    {
        QTRY_VERIFY(find<QFileDialog>());
        const QPointer<QDialog> dialog = find<QFileDialog>();
        dialog->findChild<QLineEdit *>("fileNameEdit")->setText(path);
        dialog->accept();
        QTRY_VERIFY(!dialog);
    }
    void type(const char *score, const char *comment) const
    {
        find<QDoubleSpinBox>("gradeScore")->selectAll();
        QTest::keyClicks(find<QDoubleSpinBox>("gradeScore"), score);
        QTest::keyClicks(find<QPlainTextEdit>("gradeComment"), comment);
    }
    /// Saves a review as another app would: this window gets no sign of it.
    void reviewElsewhere(const TeacherEdit &edit) const
    {
        const Submission submission = find<ClassProgramsView>()->session().grades().rows.at(0).submission;
        const GradeStore store(handlerAssignment());
        QVERIFY(store.changeReview(submission, {store.readReview(submission).edit, edit}));
    }
    Review storedReview() const
    {
        return GradeStore(handlerAssignment()).readReview(find<ClassProgramsView>()->session().grades().rows.at(0).submission);
    }
    void reloadReviews() const
    {
        waitUntilSaved();
        bool isRead = false;
        find<ClassProgramsView>()->session().reloadReviews([&isRead] { isRead = true; });
        QTRY_VERIFY(isRead);
    }
    void gradeAndFocus(const char *field)
    {
        open({{"ada.py", "if"}});
        startGrading();
        waitForGrades();
        m_window->activateWindow();
        find<QWidget>(field)->setFocus();
        QTRY_VERIFY(find<QWidget>(field)->hasFocus());
        reloadReviews();
    }
    QString scoresAndStatuses() const
    {
        QStringList rows;
        for (int row = 0; row < find<QTreeWidget>("gradeTable")->topLevelItemCount(); ++row)
            rows << cell(row, 6) + ' ' + cell(row, 7);
        return rows.join(';');
    }

private Q_SLOTS:
    void detailsNameAnErrorOnce()
    {
        open({{"ada.py", "raise ValueError('unfinished')"}});
        startGrading();
        waitForGrades();
        const QString details = find<QPlainTextEdit>("gradeDetails")->toPlainText();
        QVERIFY2(details.count("The program stopped with an error") == 1, qPrintable(details));
        QVERIFY2(details.contains("Main file: ada.py."), qPrintable(details));
    }

    void resultsOfAnEarlierCheckerStayUntilTheyAreTestedAgain()
    {
        open({{"ada.py", "if"}});
        const Submission submission = find<ClassProgramsView>()->session().grades().rows.at(0).submission;
        GradeRecord old = emptyRecord(submission, handlerAssignment());
        old.stages.fill(CheckResult::Status::Passed, old.maxScore());
        old.checkerRevision = 0;
        QVERIFY(GradeStore(handlerAssignment()).writeResult(submission, old, {}));
        open({{"ada.py", "if"}});
        const auto score = [this] { return find<ClassProgramsView>()->session().grades().records().value(0).score(); };
        QVERIFY2(status().contains("earlier version of the checker: 1"), qPrintable(status()));
        QCOMPARE(score(), 5.0);
        QVERIFY(!find<QPushButton>("testEveryoneAgain")->isHidden());
        find<QPushButton>("testEveryoneAgain")->click();
        QVERIFY(find<QMessageBox>()->text().contains("Test results that will be replaced: 1."));
        click("confirmGrading");
        QTRY_COMPARE(score(), 0.0);
        waitForGrades();
        QVERIFY(!status().contains("earlier version") && find<QPushButton>("testEveryoneAgain")->isHidden());
    }

    void init()
    {
        Language::use("en");
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_folder->filePath("data").toUtf8());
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
        QCOMPARE(find<QLabel>("classSummary")->text(), "Submissions: 2");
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
        QTRY_COMPARE(exported.rows.value(1).value(0).toString(), "ben");
        click("saveFeedback");
        chooseFile(m_folder->path());
        QTRY_VERIFY2(status().contains("Feedback pages were saved"), qPrintable(status()));
        QVERIFY(isFeedbackPage(bytesOfFile(m_folder->filePath("ben.html"))));
        QVERIFY(bytesOfFile(m_folder->filePath("ben.html")).contains("Durability rule: strict"));

        Language::use("ko");
        QTRY_COMPARE(table->headerItem()->text(0), "학생");
        find<QCheckBox>("hideNames")->click();
        QCOMPARE(cell(0, 0) + cell(0, 8) + cell(1, 8) + details->toPlainText(), "학생 1");
        click("exportGrades");
        QTRY_COMPARE(exported.rows.value(1).value(0).toString(), "학생 2");
    }

    SLOW void aFailingProgramLooksAsItDoesToTheStudent()
    {
        const QByteArray code = programTemplate("starter.py");
        const HandlerTest test = testStage(QString::fromUtf8(code), ProgramStage::Replay);
        ResultPane student;
        student.showTest(test);
        QTRY_VERIFY(!student.marksIn("submit.py").isEmpty());
        const auto verifyRun = [&] {
            QTRY_COMPARE(find<CodeEditor>()->marks(), student.marksIn("submit.py"));
            QVERIFY(find<TimelineView>()->isVisible() && find<CodeEditor>()->isVisible());
            QCOMPARE(showntrace::rows(*m_window), showntrace::rows(student));
            QCOMPARE(find<QLabel>("codingTitle")->text(), ownProgramHeadline(test).title);
        };
        open({{"ada lee/my handler.py", code}, {"ben.py", "\nif True print()"}});
        startGrading();
        waitForGrades();
        verifyRun();
        auto *detail = find<FittedLabel>("codingDetail");
        detail->setText(
            "The job was committed without its record, so the retry inserted another. No transaction was open, so the "
            "INSERT at line 11 committed by itself. Insert the job and its record in one transaction.");
        QVERIFY(detail->isVisible() && detail->isWhole());
        find<QSlider>("playbackPosition")->setValue(2);
        student.findChild<QSlider *>()->setValue(2);
        QCOMPARE(find<CodeEditor>()->marks(), student.marksIn("submit.py"));
        student.findChild<QSlider *>()->triggerAction(QSlider::SliderToMaximum);
        click("showGradeDetails");
        QVERIFY(find<QWidget>("gradeDetails")->isVisible());
        type("1", "kept");

        QTest::keyClick(find<QTreeWidget>("gradeTable"), Qt::Key_Down);
        QCOMPARE(find<QLabel>("codingTitle")->text(), "Line 2 has an error.");
        QVERIFY(!find<TimelineView>()->isVisible() && find<CodeEditor>()->marks().value(0).label.contains("SyntaxError"));

        waitUntilSaved();
        open({});
        QVERIFY(!find<TimelineView>()->isVisible() && find<QWidget>("gradeDetails")->isVisible());
        click("gradeAgain");
        click("confirmGrading");
        waitForGrades();
        verifyRun();
        QVERIFY(!find<ClassProgramsView>()->session().gradeOf(1) && !find<QWidget>("gradeAgain")->isVisible());
        QCOMPARE(storedReview().edit, (TeacherEdit{1, "kept"}));
    }

    void withoutLandlockNothingRunsUntilTheTeacherAgrees()
    {
        if (hasLandlock()) {
            QStringList arguments{"RETRYLAB_LANDLOCK_ABI=0"};
            for (const auto &[name, value] : preloading(RETRYLAB_OLDLANDLOCK).asKeyValueRange())
                arguments << name + u'=' + value;
            arguments << QCoreApplication::applicationFilePath() << "tst_classprograms" << QTest::currentTestFunction();
            const Ended ended = runProgram("env", arguments);
            QVERIFY2(ended.code == 0, qPrintable(ended.out + ended.err));
            return;
        }
        const QString marker = m_folder->filePath("marker");
        open({{"ada.py", markerStatement(marker)}});
        click("gradePrograms");
        auto *question = find<QMessageBox>();
        QVERIFY(question->text().contains("your files"));
        QTest::keyClick(question, Qt::Key_Return); // The default is Cancel.
        QTRY_VERIFY(!find<QMessageBox>());
        QCOMPARE(status(), "Not graded yet.");
        QVERIFY(!QFile::exists(marker));
        startGrading();
        QTRY_VERIFY(QFile::exists(marker));
    }

    void confinedProgramsRunWithoutAQuestion()
    {
        SKIP_WITHOUT_LANDLOCK();
        open({{"ada.py", markerStatement(m_folder->filePath("marker"))}});
        click("gradePrograms");
        QVERIFY(!find<QMessageBox>());
        QTRY_VERIFY2(cell(0, 8).contains("refused access to"), qPrintable(cell(0, 8)));
        QVERIFY(!QFile::exists(m_folder->filePath("marker")));
    }

    void escapeCancelsAndGradingContinues()
    {
        const QString marker = QFileInfo(m_folder->path()).fileName();
        qint64 ben = 0;
        const auto isBenRunning = [&] {
            ben = bytesOfFileBelow(QDir::tempPath(), marker).toLongLong();
            return ben > 0 && processExists(ben);
        };
        open({{"ada.py", "import os; raise SystemExit(f'error in process {os.getpid()}')"},
              {"ben.py", markerStatement("$TMPDIR/" + marker) + "import signal; signal.pause()\n"}});
        startGrading();
        QTRY_VERIFY(isBenRunning() && cell(0, 8).contains("error in process")); // The two may run at the same time.
        QTest::keyClick(m_window.get(), Qt::Key_Escape);
        waitForGrades();
        QCOMPARE(status(), "Graded: 0 of 2, to review: 1, remaining: 1");
        QVERIFY(m_window->isVisible() && !processExists(ben));

        QCOMPARE(find<QPushButton>("gradePrograms")->text(), "Continue grading");
        const QString firstRun = cell(0, 8);
        QVERIFY2(firstRun.contains("error in process"), qPrintable(firstRun));
        startGrading();
        QTRY_VERIFY(isBenRunning());
        QCOMPARE(cell(0, 7) + cell(0, 8), "review" + firstRun);
    }

    void reviewReachesThePagesAndTheGradebook()
    {
        writeClassFolder(m_folder->path(), {{"sheet.csv", sheetWith(kCanvasExport)}});
        open({{"ada_7_1_hw.py", programTemplate("starter.py")}, {"ben_8_2_hw.py", "\nif True print()"}, {"kim_9_3_hw.py", "if"}});
        startGrading();
        waitForGrades();
        click("nextToReview");
        QCOMPARE(find<CodeEditor>()->code(), "\nif True print()");
        QCOMPARE(find<CodeEditor>()->marks().value(0).line, 2);
        QTest::keyClicks(find<QDoubleSpinBox>("gradeScore"), "2.5");
        QTest::keyClicks(find<QPlainTextEdit>("gradeComment"), "<b>Close</b> %1");
        click("confirmScore");
        QCOMPARE(scoresAndStatuses(), "0 graded;2.5 reviewed;0 review");
        QVERIFY(find<CodeEditor>()->code() == "if" && find<QPlainTextEdit>("gradeComment")->toPlainText().isEmpty());
        click("confirmScore");
        QCOMPARE(status(), "Graded: 3 of 3");
        click("resetScore");
        QCOMPARE(status(), "Graded: 2 of 3, to review: 1");

        click("saveFeedback");
        chooseFile(m_folder->path());
        QTRY_VERIFY(status().contains("were saved"));
        const QByteArray page = bytesOfFile(m_folder->filePath("ben.html"));
        QVERIFY2(page.contains("Score: 2.5 of 5") && page.contains("&lt;b&gt;Close&lt;/b&gt; %1") &&
                     !page.contains("provisional"),
                 page);

        click("fillGradebook");
        chooseFile(m_folder->filePath("sheet.csv"));
        QTRY_VERIFY(find<QListWidget>("gradebookColumns"));
        find<QListWidget>("gradebookColumns")->setCurrentRow(1);
        QTest::keyClick(find<QListWidget>("gradebookColumns")->window(), Qt::Key_Return);
        chooseFile(m_folder->filePath("filled.csv"));
        QTRY_VERIFY(find<QPlainTextEdit>("gradebookReport"));
        QVERIFY(find<QPlainTextEdit>("gradebookReport")->toPlainText().contains("review them: 김, 하늘 (9)"));
        QVERIFY(
            find<QPlainTextEdit>("gradebookReport")->toPlainText().contains(uploadSteps(LearningPlatform::Canvas).join('\n')));
        QCOMPARE(bytesOfFile(m_folder->filePath("filled.csv")), copyWith(kCanvasCopy, "0.00", "15.00"));
        QVERIFY(!(QFile::permissions(m_folder->filePath("filled.csv")) & (QFile::ReadGroup | QFile::ReadOther)));
        find<QDoubleSpinBox>("gradeScore")->setValue(1);
        QVERIFY2(status().contains("pages may be out of date") && status().contains("since you filled in"), qPrintable(status()));
    }

    SLOW void gradesAndEditsOutliveTheWindow()
    {
        open({{"ada.py", "if"}, {"ben.py", "else"}});
        find<QComboBox>("gradeDurability")->setCurrentIndex(1);
        startGrading();
        waitForGrades();
        for (const char *text : {"3", "4"}) {
            find<QDoubleSpinBox>("gradeScore")->selectAll();
            QTest::keyClicks(find<QDoubleSpinBox>("gradeScore"), text);
            QTest::keyClicks(find<QPlainTextEdit>("gradeComment"), QString("comment ") + text);
            click("confirmScore");
        }
        waitUntilSaved();
        const auto crashed = std::move(m_window); // It stays open, so it saves nothing on closing.
        open({});
        QCOMPARE(scoresAndStatuses(), "3 reviewed;4 reviewed");
        QCOMPARE(find<QComboBox>("gradeDurability")->currentIndex(), 1);
        QVERIFY(find<QPlainTextEdit>("gradeDetails")->toPlainText().contains("SyntaxError") &&
                find<CodeEditor>()->code() == "if");

        find<QComboBox>("gradeDurability")->setCurrentIndex(0);
        QVERIFY(status().contains("previous settings"));
        startGrading();
        waitForGrades();
        QCOMPARE(scoresAndStatuses() + status(), "3 reviewed;4 reviewedGraded: 2 of 2");
        QTest::keyClicks(find<QPlainTextEdit>("gradeComment"), "last ");
        m_window.reset(); // Without waiting.

        open({{"ben.py", "elif"}});
        QCOMPARE(find<QPlainTextEdit>("gradeComment")->toPlainText(), "last comment 3");
        QCOMPARE(find<QPushButton>("gradePrograms")->text(), "Continue grading");
        startGrading();
        waitForGrades();
        QCOMPARE(scoresAndStatuses(), "3 reviewed;0 review");
        QVERIFY(cell(1, 8).startsWith("The submission has changed"));
        click("nextToReview");
        QVERIFY(find<QPlainTextEdit>("gradeDetails")->toPlainText().contains("Score: 4\ncomment 4"));
    }

    void everyExportReadsTheStoredReview()
    {
        writeClassFolder(m_folder->path(), {{"sheet.csv", sheetWith(kMoodleWorksheet)}});
        open({{"Ada L_7_assignsubmission_file/hw.py", "if"}});
        startGrading();
        waitForGrades();
        Sheet exported;
        connect(m_window.get(), &ClassWindow::tablesWanted, this,
                [&exported](const auto &sheets) { exported = sheets[0].second; });
        reviewElsewhere({1, "One"});
        click("exportGrades");
        QTRY_COMPARE(exported.rows.size(), 1);
        QCOMPARE(exported.rows[0].constLast().toString(), "One");

        click("saveFeedback");
        reviewElsewhere({2, "Two"});
        chooseFile(m_folder->path());
        QTRY_VERIFY(status().contains("were saved"));
        QVERIFY(bytesOfFile(m_folder->filePath("Ada L.html")).contains("Score: 2 of 5"));

        click("fillGradebook");
        chooseFile(m_folder->filePath("sheet.csv"));
        QTRY_VERIFY(find<QFileDialog>());
        reviewElsewhere({3, "Three"});
        chooseFile(m_folder->filePath("filled.csv"));
        QTRY_VERIFY(find<QPlainTextEdit>("gradebookReport"));
        QCOMPARE(bytesOfFile(m_folder->filePath("filled.csv")), copyWith(kMoodleCopy, "12.00"));
        QCOMPARE(scoresAndStatuses(), "3 reviewed");
    }

    void conflictingReviewsAreBothKept_data()
    {
        QTest::addColumn<QByteArray>("button");
        QTest::addColumn<QString>("expected");
        QTest::newRow("keep") << QByteArray("keepReview") << "1.5 reviewedMine";
        QTest::newRow("use the other") << QByteArray("useOtherReview") << "4 reviewed<b>Theirs";
    }
    void conflictingReviewsAreBothKept()
    {
        QFETCH(const QByteArray, button);
        QFETCH(const QString, expected);
        const auto shown = [this] { return scoresAndStatuses() + find<QPlainTextEdit>("gradeComment")->toPlainText(); };
        open({{"ada.py", "if"}});
        startGrading();
        waitForGrades();
        bool isRead = false;
        find<ClassProgramsView>()->session().reloadReviews([&isRead] { isRead = true; });
        QTRY_VERIFY(isRead);
        reviewElsewhere({4, "<b>Theirs"});
        type("1.5", "Mine");
        QTRY_VERIFY(find<QPlainTextEdit>("otherReview")->isVisible());
        waitUntilSaved();
        open({});
        QCOMPARE(shown(), "1.5 reviewMine");
        QCOMPARE(find<QPlainTextEdit>("otherReview")->toPlainText(), "Score: 4\nComment: <b>Theirs");
        QVERIFY(status().contains("conflicting reviews: 1") && !find<QPushButton>("confirmScore")->isEnabled());
        click(button);
        QCOMPARE(shown(), expected);
        open({});
        waitUntilSaved();
        QTRY_COMPARE(shown(), expected);
        QVERIFY(!find<QPlainTextEdit>("otherReview")->isVisible());
    }

    void aTypedScoreKeepsItsDigits_data()
    {
        QTest::addColumn<bool>("hasConflict");
        QTest::newRow("one review") << false;
        QTest::newRow("conflicting reviews") << true;
    }
    void aTypedScoreKeepsItsDigits()
    {
        QFETCH(const bool, hasConflict);
        gradeAndFocus("gradeScore");
        if (hasConflict) {
            reviewElsewhere({4, "Theirs"});
            type("1", "");
            reloadReviews();
        }
        QCOMPARE(find<QPlainTextEdit>("otherReview")->isVisible(), hasConflict);
        auto *score = find<QDoubleSpinBox>("gradeScore");
        score->selectAll();
        QString typed;
        for (const char key : QByteArray("0.95")) {
            QTest::keyClick(score, key);
            reloadReviews();
            QCOMPARE(score->text(), typed += QLatin1Char(key));
        }
        QCOMPARE(storedReview().edit.score, 0.95);
    }

    void anotherReviewNeverReplacesWhatIsBeingTyped_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::newRow("score") << QByteArray("gradeScore");
        QTest::newRow("comment") << QByteArray("gradeComment");
    }
    void anotherReviewNeverReplacesWhatIsBeingTyped()
    {
        QFETCH(const QByteArray, name);
        gradeAndFocus(name);
        auto *field = find<QWidget>(name);
        const auto text = [&] { return field->property(name == "gradeScore" ? "text" : "plainText").toString(); };
        QTest::keyClick(field, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(field, "1.");
        reloadReviews();
        reviewElsewhere({4, "Theirs"});
        reloadReviews();
        QCOMPARE(text(), "1.");
        QTest::keyClicks(field, "5");
        reloadReviews();
        QCOMPARE(text(), "1.5");
        QVERIFY(find<QPlainTextEdit>("otherReview")->isVisible()); // The teacher has not seen it, so it is not overwritten.
        QVERIFY(storedReview().conflicts == QList<TeacherEdit>({{4, "Theirs"}}));

        reviewElsewhere({2, "Later"});
        reloadReviews();
        find<QTreeWidget>("gradeTable")->setFocus();
        QCOMPARE(text(), name == "gradeScore" ? "2.00" : "Later");
    }

    void aChangedDownloadKeepsTypedSettings()
    {
        open({{"ada.py", "if"}});
        auto *command = find<QLineEdit>("gradeCommand");
        QTest::keyClicks(command, "node");
        writeClassFolder(m_folder->filePath("class"), {{"ben.py", "if"}});
        m_window->showAgain();
        QTRY_COMPARE(find<QLabel>("classSummary")->text(), "Submissions: 2");
        QCOMPARE(command->text(), "node");
    }

    void theTableIsReadAgainWhenItIsSaved()
    {
        open({{"ada.py", "if"}});
        startGrading();
        waitForGrades();
        waitUntilSaved();
        MainWindow main(WorkerPool::defaultProgram());
        main.showClass(m_folder->filePath("class"));
        QTRY_VERIFY(main.findChild<QPushButton *>("exportGrades"));
        QTest::mouseClick(main.findChild<QPushButton *>("exportGrades"), Qt::LeftButton);
        QTRY_VERIFY(main.findChild<SheetDialog *>());
        reviewElsewhere({3, "Later"});
        main.findChild<SheetDialog *>()->saveAs(m_folder->filePath("grades.csv"));
        QTRY_VERIFY(QFile::exists(m_folder->filePath("grades.csv")));
        QVERIFY(bytesOfFile(m_folder->filePath("grades.csv")).contains(",Later"));
    }

    void reviewsOutliveTheirFolder()
    {
        open({{"Ada L_7_assignsubmission_file/hw.py", "if"}});
        startGrading();
        waitForGrades();
        type("3", "Kept");
        waitUntilSaved();
        const QString grades = QDir(dataFolder()).filePath("grades");
        QVERIFY(QDir(grades).removeRecursively());
        writeClassFolder(dataFolder(), {{"grades", "A file in place of the folder."}});
        click("saveFeedback");
        chooseFile(m_folder->path());
        QTRY_VERIFY(bytesOfFile(m_folder->filePath("Ada L.html")).contains("Score: 3 of 5"));
        QTRY_VERIFY(status().contains("could not be saved") && status().contains("comments may be missing"));
        writeClassFolder(m_folder->path(), {{"sheet.csv", sheetWith(kMoodleWorksheet)}});
        click("fillGradebook");
        chooseFile(m_folder->filePath("sheet.csv"));
        chooseFile(m_folder->filePath("filled.csv"));
        QTRY_VERIFY(find<QPlainTextEdit>("gradebookReport"));
        QVERIFY(find<QPlainTextEdit>("gradebookReport")->toPlainText().startsWith("This copy may be out of date"));
        QCOMPARE(bytesOfFile(m_folder->filePath("filled.csv")), copyWith(kMoodleCopy, "12.00"));
        QVERIFY(QFile::remove(grades));
        find<ClassProgramsView>()->session().saves().retry();
        QTRY_VERIFY(status().startsWith("Graded: 1 of 1"));
        open({});
        startGrading();
        waitForGrades();
        QCOMPARE(scoresAndStatuses() + find<QPlainTextEdit>("gradeComment")->toPlainText(), "3 reviewedKept");
    }

    void aReplacedDownloadIsNoticedAndKeepsUnsavedGrades()
    {
        writeClassFolder(m_folder->path(),
                         {{"class.zip", zipOf({{"ada.py", "if"}})}, {"data", "A file in place of the folder."}});
        QFile download(m_folder->filePath("class.zip"));
        QVERIFY(download.open(QIODevice::ReadWrite) &&
                download.setFileTime(QDateTime::fromSecsSinceEpoch(1'000'000'000), QFile::FileModificationTime));
        m_window = std::make_unique<ClassWindow>(download.fileName(), QString());
        m_window->show();
        QTRY_VERIFY(find<QPushButton>("gradePrograms"));
        startGrading();
        waitForGrades();
        type("3", "Kept");
        writeClassFolder(m_folder->path(), {{"class.zip", zipOf({{"ada.py", "if"}, {"ben.py", "else"}})}});
        click("exportGrades");
        QTRY_VERIFY(status().contains("has been replaced"));
        m_window->showAgain();
        QTRY_COMPARE(scoresAndStatuses(), "3 reviewed; ");
        QTRY_VERIFY(!status().contains("has been replaced"));
    }

    void openingAClassAgainRaisesItsWindow()
    {
        writeClassFolder(m_folder->path(), {{"class/ada.py", "if"}, {"other/ada.py", "if"}});
        QVERIFY(QFile::link(m_folder->filePath("class"), m_folder->filePath("link")));
        MainWindow main(WorkerPool::defaultProgram());
        main.show();
        main.showClass(m_folder->filePath("class"));
        QTRY_VERIFY(main.findChild<QPushButton *>("gradePrograms"));
        auto *results = main.findChild<ClassWindow *>();
        main.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&main));
        writeClassFolder(m_folder->path(), {{"class/ben.py", "if"}});
        for (const char *path : {"class", "other/../class/", "link"})
            main.showClass(m_folder->filePath(path));
        QCOMPARE(main.findChildren<ClassWindow *>().size(), 1);
        QVERIFY(QTest::qWaitForWindowActive(results));
        QTRY_COMPARE(results->findChild<QLabel *>("classSummary")->text(), "Submissions: 2");
        main.showClass(m_folder->filePath("other"));
        QCOMPARE(main.findChildren<ClassWindow *>().size(), 2);
    }

    void savingResumesOnceItCan_data()
    {
        QTest::addColumn<QString>("trigger");
        for (const char *trigger : {"nothing", "closing", "the button"})
            QTest::newRow(trigger) << trigger;
    }
    SLOW void savingResumesOnceItCan()
    {
        QFETCH(const QString, trigger);
        writeClassFolder(m_folder->path(), {{"data", "A file in place of the folder."}});
        open({{"ada.py", "if"}});
        m_window->setAttribute(Qt::WA_DeleteOnClose, false);
        startGrading();
        waitForGrades();
        type("3", "Kept");
        QTRY_VERIFY(status().contains("could not be saved"));
        if (trigger == "the button") {
            QVERIFY(!m_window->close());
            QTRY_VERIFY(find<QPushButton>("retrySavingGrades"));
        }
        QVERIFY(QFile::remove(m_folder->filePath("data")));
        if (trigger == "the button")
            click("retrySavingGrades");
        else if (trigger == "closing")
            m_window->close();
        waitUntilSaved();
        QTRY_COMPARE(m_window->isVisible(), trigger == "nothing");
        QCOMPARE(status(), "Graded: 1 of 1");
        const auto earlier = std::move(m_window); // It must not save on destruction instead.
        open({});
        QCOMPARE(scoresAndStatuses() + find<QPlainTextEdit>("gradeComment")->toPlainText(), "3 reviewedKept");
    }

    void closingAsksOnlyIfSavingHasFailed()
    {
        writeClassFolder(m_folder->path(), {{"class/ada.py", "if"}, {"data", "A file in place of the folder."}});
        MainWindow main(WorkerPool::defaultProgram());
        main.show();
        main.showClass(m_folder->filePath("class"));
        const QPointer<ClassWindow> results = main.findChild<ClassWindow *>();
        const auto press = [&main](const char *name) { QTest::mouseClick(main.findChild<QPushButton *>(name), Qt::LeftButton); };
        QTRY_VERIFY(main.findChild<QPushButton *>("gradePrograms"));
        startGradingIn(main);
        QTRY_VERIFY(main.findChild<QLabel *>("gradeStatus")->text().contains("could not be saved") &&
                    !main.findChild<QMessageBox *>());
        QVERIFY(!main.close());
        QTRY_VERIFY(main.findChild<QMessageBox *>());
        QTest::keyClick(main.findChild<QMessageBox *>(), Qt::Key_Return); // The default is Cancel.
        QTRY_VERIFY(!main.findChild<QMessageBox *>());
        QVERIFY(results->isVisible());

        QVERIFY(QFile::remove(m_folder->filePath("data")));
        press("confirmScore");
        QTRY_VERIFY(!results->hasUnsavedGrades());
        QVERIFY(results->close());
        open({});
        QCOMPARE(scoresAndStatuses(), "0 reviewed");
    }

    SLOW void anotherAssignmentIsRecognised()
    {
        open({{"ada/client.py", starterCode(clientAssignment()).toUtf8()}, {"ben/notes.txt", "x"}});
        auto *assignment = find<QComboBox>("gradeAssignment");
        QVERIFY(assignment->currentText() == "Client" && !find<QComboBox>("gradeDurability")->isVisible());
        startGrading();
        waitForGrades();
        QCOMPARE(QStringList({cell(0, 1), cell(0, 2), cell(0, 3)}), QStringList({"1 of 4 rules", "0", "graded"}));
        waitUntilSaved();
        assignment->setCurrentIndex(0);
        waitForGrades();
        QCOMPARE(status(), "Not graded yet.");
        assignment->setCurrentText("Client");
        waitForGrades();
        QCOMPARE(status(), "Graded: 1 of 2, to review: 1");
    }

    SLOW void aNewClassGetsPartialCredit()
    {
        open({{"ada/client.py", solutionOf(ProgramStage::Client).replace("return \"FAILED\"", "break").toUtf8()}});
        QCOMPARE(find<QComboBox>("gradeScoring")->currentText(), "Partial credit");
        startGrading();
        waitForGrades();
        QCOMPARE(QStringList({cell(0, 1), cell(0, 2), cell(0, 3)}), QStringList({"3 of 4 rules", "0.75", "graded"}));
        QCOMPARE(find<QDoubleSpinBox>("gradeScore")->value(), 0.75);
        QCOMPARE(heading(), "client · Rules met: 3 of 4. Score: 0.75 of 1");
        type("0.5", "");
        QCOMPARE(heading(), "client · Score: 0.5 of 1, set by the teacher");
        click("resetScore");
        QCOMPARE(heading(), "client · Rules met: 3 of 4. Score: 0.75 of 1");

        find<QComboBox>("gradeScoring")->setCurrentText("All or nothing");
        startGrading();
        waitForGrades();
        waitUntilSaved();
        open({});
        QCOMPARE(find<QComboBox>("gradeScoring")->currentText(), "All or nothing");
        QCOMPARE(QStringList({cell(0, 1), cell(0, 2), cell(0, 3)}), QStringList({"✗ failed", "0", "review"}));
    }

    void theTerminalGivesTheWindowsScore_data()
    {
        QTest::addColumn<QString>("scoring");
        QTest::addColumn<double>("score");
        QTest::newRow("partial credit") << "Partial credit" << 0.75;
        QTest::newRow("all or nothing") << "All or nothing" << 0.0;
    }
    SLOW void theTerminalGivesTheWindowsScore()
    {
        QFETCH(const QString, scoring);
        QFETCH(const double, score);
        writeClassFolder(m_folder->path(), {{"sheet.csv", sheetWith(kMoodleWorksheet)}, {"data/retrylab/", ""}});
        QVERIFY(QFile::link(dataFolder(), m_folder->filePath("data/retrylab/retrylab"))); // This program has another name.
        open({{"Ada L_7_assignsubmission_file/client.py",
               solutionOf(ProgramStage::Client).replace("return \"FAILED\"", "break").toUtf8()}});
        find<QComboBox>("gradeScoring")->setCurrentText(scoring);
        startGrading();
        waitForGrades();
        waitUntilSaved();
        const Ended ended = retrylabRun({"grade", m_folder->filePath("class"), "--assignment=client", "--format=json", "-o",
                                         m_folder->filePath("pages"), "--gradebook", m_folder->filePath("sheet.csv")});
        QCOMPARE(rowsOf(ended).first()[u"score"].toDouble(-1), score);
        QCOMPARE(ended.err.contains("saved results: --no-partial-credit\n"), score == 0);
        open({});
        QCOMPARE(find<QComboBox>("gradeScoring")->currentText(), scoring);
        QCOMPARE(cell(0, 2).toDouble(), score);
    }

    void anotherClassKeepsItsFeedback()
    {
        const auto gradeAndSave = [this](const QByteArray &program, const char *result) {
            open({{"ada.py", program}, {"ben.py", program}});
            startGrading();
            waitForGrades();
            click("saveFeedback");
            chooseFile(m_folder->path());
            QTRY_VERIFY2(status().contains(result), qPrintable(status()));
        };
        gradeAndSave("if first", "were saved");
        gradeAndSave("if second", "another assignment or class");
        QVERIFY(bytesOfFile(m_folder->filePath("ada.html")).contains("if first"));
        gradeAndSave("if first", "were saved");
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
        QVERIFY(status() == "Not graded yet." && !QFile::exists(marker));
        startGrading();
        QTRY_VERIFY(cell(0, 8).contains("not confirmed: Replay, Conflict"));
        QVERIFY(hasLandlock() ? cell(0, 8).contains("/ran~") : QFile::exists(marker));
    }
};

RETRYLAB_TEST(TestClassPrograms)
#include "tst_classprograms.moc"
