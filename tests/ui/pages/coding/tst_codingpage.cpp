#include "handlers/stages/newprogram.h"
#include "handlers/stages/sourcefile.h"
#include "handlers/stages/sourcetext.h"
#include "pages/coding/editor/codeeditor.h"
#include "pages/coding/codingpage.h"
#include "pages/coding/editor/sourcesync.h"
#include "pages/coding/editor/versiondialog.h"
#include "pages/coding/resultpane.h"
#include "support/classfolder.h"
#include "support/files/atomicwrite.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/landlock.h"
#include "support/platform/termination.h"
#include "support/programtest.h"
#include "support/stagesolution.h"
#include "support/tools.h"
#include "ui/views/trace/tracereader.h"
#include "widgets/elidedlabel.h"
#include "widgets/theme.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QDir>
#include <QFileDialog>
#include <QInputMethodEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QScopeGuard>
#include <QScrollBar>
#include <QSettings>
#include <QSignalSpy>
#include <QSlider>
#include <QTableWidget>
#include <QTextBrowser>
#include <QTimer>
#include <QTreeWidget>

#include <future>

using namespace retrylab;

/// The page on which a student writes a handler: its editor, its file, the stages and programs outside the course.
class TestCodingPage : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<CodingPage> m_page;

    template<typename T>
    T *find(const char *name) const
    {
        return m_page->findChild<T *>(name);
    }
    CodeEditor &editor(const char *pane = "handlerSource") const
    {
        return *find<QWidget>(pane)->findChild<CodeEditor *>("codeEditor");
    }
    QString title() const { return find<QLabel>("codingTitle")->text(); }
    QString detail() const { return find<QLabel>("codingDetail")->text(); }
    QString statusLine() const { return static_cast<ElidedLabel *>(find<QLabel>("codingStatus"))->text(); }
    QString notice() const { return find<QWidget>("handlerSource")->findChild<QLabel *>("sourceNotice")->text(); }
    QString result() const { return find<QPlainTextEdit>("codingResult")->toPlainText(); }
    QString story() const { return find<QPlainTextEdit>("programStory")->toPlainText(); }
    QString task() const { return find<QTextBrowser>("codingTask")->toPlainText(); }
    QTreeWidget *checks() const { return find<QTreeWidget>("programChecks"); }
    QString status(ProgramCheck check) const { return checks()->topLevelItem(int(check))->text(0); }
    /// The line of the call that executes this SQL.
    int statementLine(const QString &sql) const
    {
        const QString code = editor().code();
        return int(code.left(code.lastIndexOf("db.execute", code.indexOf(sql))).count(u'\n')) + 1;
    }
    QString rowCounts() const
    {
        return QString("%1 %2")
            .arg(find<QTableView>("jobs")->model()->rowCount())
            .arg(find<QTableView>("requests")->model()->rowCount());
    }
    TraceReader trace() const { return TraceReader(m_page->findChild<ResultPane *>()->findChild<TimelineView *>()); }
    /// Steps from the start of the run, by keyboard, to the first event with this text.
    bool stepTo(const QString &text) const
    {
        auto *slider = find<QSlider>("playbackPosition");
        QTest::keyClick(slider, Qt::Key_Home);
        while (!find<QLabel>("playbackCaption")->text().contains(text) && slider->value() < slider->maximum())
            QTest::keyClick(slider, Qt::Key_Right);
        return find<QLabel>("playbackCaption")->text().contains(text);
    }
    static QString path() { return SourceFile::ofCourse().path; }
    static QString stored(const QString &file = path())
    {
        const auto bytes = readSourceBytes(file);
        return bytes ? QString::fromUtf8(*bytes) : QString();
    }
    void click(const char *name) const
    {
        const auto buttons = m_page->findChildren<QPushButton *>(name);
        const auto shown = std::ranges::find_if(buttons, &QWidget::isVisible);
        QVERIFY2(shown != buttons.end(), name);
        QTest::mouseClick(*shown, Qt::LeftButton);
    }
    void openPage()
    {
        m_page = std::make_unique<CodingPage>();
        m_page->resize(1024, 700);
        m_page->show();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
    }
    void openStage(ProgramStage stage = ProgramStage::Replay)
    {
        m_page->showStage(stage);
        m_page->setFocus();
        QTRY_VERIFY2(statusLine().contains(QRegularExpression("Python.* · saved")), qPrintable(statusLine()));
    }
    void testCode(const QString &code)
    {
        editor().replaceCode(code);
        m_page->test();
        QTRY_VERIFY(!m_page->isTesting());
    }
    void testCommandText(const QString &command)
    {
        m_page->showOwnProgram();
        auto *line = find<QLineEdit>("programCommand");
        line->selectAll();
        QTest::keyClicks(line, command);
        QTest::keyClick(line, Qt::Key_Return);
    }
    void keepPicture(const QString &name, QWidget *widget = nullptr) const
    {
        QCoreApplication::processEvents();
        if (const QString pictures = qEnvironmentVariable("RETRYLAB_PICTURES"); !pictures.isEmpty())
            (widget ? widget : m_page.get())->grab().save(pictures + "/coding-" + name + ".png");
    }

    QString startMarker() const { return QFileInfo(m_folder->path()).fileName(); }
    bool hasEndlessProgramStarted() const { return !bytesOfFileBelow(QDir::tempPath(), startMarker()).isEmpty(); }

    /// Creates the start marker. A child process alone could also be the search for Python or the runner's self-test.
    QString endlessProgram() const { return markerStatement("$TMPDIR/" + startMarker()) + "while True: pass\n"; }

    /// Not QTRY_VERIFY, which evaluates its condition again: a run that was starting in parallel may appear briefly.
    static bool waitForNoChildProcess()
    {
        return QTest::qWaitFor([] { return childProcesses().isEmpty(); }, waitLimitMs());
    }

private Q_SLOTS:
    void initTestCase()
    {
        QCoreApplication::setOrganizationName("retrylab-test");
        QCoreApplication::setApplicationName("retrylab-test");
        QSettings::setDefaultFormat(QSettings::IniFormat);
    }
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_folder->path());
        Language::use("en");
        applyScheme(Scheme::Light);
        openPage();
    }
    void cleanup() { m_page.reset(); }

    void indentsLikeAPythonEditor()
    {
        openStage();
        editor().selectAll();
        QTest::keyClicks(&editor(), "a(\r'(',\rb(c),\rd).e\rf");
        QCOMPARE(editor().code(), "a(\n    '(',\n    b(c),\n    d).e\nf");
        editor().selectAll();
        QTest::keyClicks(&editor(), "if a:\rb\rreturn c\rd\r\t\te\r\bf");
        QCOMPARE(editor().code(), "if a:\n    b\n    return c\nd\n        e\n    f");
        editor().selectAll();
        QTest::keyClick(&editor(), Qt::Key_Backtab, Qt::ShiftModifier);
        QCOMPARE(editor().code(), "if a:\nb\nreturn c\nd\n    e\nf");
        QTest::keyClick(&editor(), Qt::Key_Tab);
        QCOMPARE(editor().code(), "    if a:\n    b\n    return c\n    d\n        e\n    f");
        QTest::keyClick(&editor(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(editor().code(), "if a:\nb\nreturn c\nd\n    e\nf");
        QVERIFY(editor().hasFocus() && statusLine().contains("Esc"));
        QTest::keyClick(&editor(), Qt::Key_Escape);
        QTest::keyClick(&editor(), Qt::Key_Tab);
        QVERIFY(!editor().hasFocus());
    }

    void convertsPastedIndentation()
    {
        openStage();
        const auto pasted = [this](const QString &code, const QString &text) {
            editor().replaceCode(code);
            editor().moveCursor(QTextCursor::End);
            QGuiApplication::clipboard()->setText(text);
            QTest::keyClick(&editor(), Qt::Key_V, Qt::ControlModifier);
            return editor().code().sliced(code.size());
        };
        QCOMPARE(pasted("if a:\n", "\tb\t= 1\r\n\u00a0 \u00a0 c\n\u200b\u3000\u3000d"), "    b\t= 1\n    c\n    d");
        QCOMPARE(pasted("", "\ta = \"\"\"\n\tb\n\t\"\"\"\n\tc"), "    a = \"\"\"\n\tb\n\t\"\"\"\n    c");
        QCOMPARE(pasted("a = \"\"\"\n", "\tb"), "\tb");
        QCOMPARE(pasted("a = '", "\tb'"), "\tb'");
        QCOMPARE(pasted("if a:\n\tb\n", "    c"), "\tc");
        editor().undo();
        QCOMPARE(editor().code(), "if a:\n\tb\n");
        editor().clearFocus();
        const QRect indentation(0, 0, 3 * editor().fontMetrics().horizontalAdvance(u' '), 100);
        const QImage withTab = editor().viewport()->grab(indentation).toImage();
        editor().replaceCode("if a:\n    b\n");
        QVERIFY(editor().viewport()->grab(indentation).toImage() != withTab);
    }

    EXHAUSTIVE void anEditEndsTheTestAndItsPasses()
    {
        const HistorySample histories;
        openStage();
        editor().replaceCode(endlessProgram());
        m_page->test();
        QTRY_VERIFY(hasEndlessProgramStarted());
        editor().replaceCode("edited");
        QCOMPARE(title(), "The test was cancelled.");
        testCode("print('debugging')\n" + codeAfterHints(1));
        QVERIFY(status(ProgramCheck::Replay).contains("passed"));
        click("showOutput");
        QVERIFY(find<QPlainTextEdit>("programOutput")->toPlainText().contains("debugging\nREPLAY 1"));
        QTest::keyClick(&editor(), 'x');
        QCOMPARE(status(ProgramCheck::Replay), "");
    }

    void composingSurvivesAutosave()
    {
        openStage();
        QTest::keyClicks(&editor(), "# ");
        QInputMethodEvent composing("하", {});
        QCoreApplication::sendEvent(&editor(), &composing);
        QTRY_VERIFY(stored().startsWith("# \"\"\""));
        applyScheme(Scheme::Dark);
        QCoreApplication::processEvents();
        QCOMPARE(editor().textCursor().block().layout()->preeditAreaText(), "하");
        QInputMethodEvent committed;
        committed.setCommitString("한");
        QCoreApplication::sendEvent(&editor(), &committed);
        QTRY_VERIFY(stored().startsWith("# 한\"\"\""));
    }

    void marksScrollIntoViewAndGoWithAnEdit()
    {
        openStage();
        editor().replaceCode(QString("x = 1\n").repeated(200));
        const auto topOf = [this](int line) {
            return editor().cursorRect(QTextCursor(editor().document()->findBlockByNumber(line - 1))).top();
        };
        editor().setMarks({{150, LineMark::Kind::Fault, "✕ killed"}, {150, LineMark::Kind::OtherProcess, "process 2"}, {999}});
        QCOMPARE(editor().marks().size(), 2);
        QVERIFY(topOf(150) >= 0 && topOf(151) <= editor().viewport()->height());
        QVERIFY(topOf(151) - topOf(150) >= 3 * (topOf(150) - topOf(149)));
        applyScheme(Scheme::Dark);
        keepPicture("marks");
        QCOMPARE(editor().marks().size(), 2);
        QTest::keyClick(&editor(), 'y');
        QVERIFY(editor().marks().isEmpty());
    }

    void followsOutsideEdits()
    {
        openStage();
        QCOMPARE(stored(), starterCode());
        for (const char *text : {"first\n", "second\n"}) { // Each replaces the file by a rename.
            QVERIFY(writeWhole(path(), text));
            QTRY_COMPARE(editor().code(), text);
        }
        editor().undo();
        QTRY_COMPARE(stored(), "first\n");
        QVERIFY(QFile::remove(path()));
        QTRY_COMPARE(stored(), "first\n");
    }

    void keepsBothSidesAndRestores()
    {
        openStage();
        editor().replaceCode("mine\n");
        QVERIFY(writeWhole(path(), "theirs\n"));
        QTRY_VERIFY(notice().contains("kept as a version"));
        QCOMPARE(stored(), "mine\n");
        keepPicture("conflict");
        for (const auto &[key, expected] :
             {std::pair(Qt::Key_Home, QString("theirs\n")), std::pair(Qt::Key_End, starterCode())}) {
            click("showVersions");
            QTRY_VERIFY(m_page->findChild<VersionDialog *>());
            auto *dialog = m_page->findChild<VersionDialog *>();
            QTest::keyClick(dialog->findChild<QListWidget *>(), key);
            QCOMPARE(dialog->findChild<CodeEditor *>()->code(), expected);
            keepPicture("versions", dialog);
            click("restoreVersion");
            QTRY_COMPARE(stored(), expected);
            QTRY_VERIFY(!m_page->findChild<VersionDialog *>());
        }
        QCOMPARE(std::ranges::count(SourceFile::ofCourse().versions.list(), QByteArray("mine\n"), &SourceVersion::bytes), 1);
    }

    void savesAtTerminationAndAtQuit()
    {
        openStage();
        editor().replaceCode("terminated\n");
        auto terminated = std::async(std::launch::async, [] {
            runTerminationHandler();
            return stored();
        });
        QTRY_VERIFY(terminated.wait_for(std::chrono::seconds(0)) == std::future_status::ready);
        QCOMPARE(terminated.get(), "terminated\n");
        editor().replaceCode("quit\n");
        m_page.reset();
        QCOMPARE(stored(), "quit\n");
    }

    void reportsAFailedSaveAndKeepsTheText()
    {
        openStage();
        QVERIFY(QFile::remove(path()) && QDir().mkdir(path()));
        editor().replaceCode("mine\n");
        QTRY_VERIFY(statusLine().contains("not saved"));
        QVERIFY2(notice().contains("submit.py"), qPrintable(notice()));
        m_page.reset();
        QCOMPARE(SourceFile::ofCourse().versions.list().value(0).bytes, "mine\n");
    }

    void autosaveNeverOverwritesAnotherEncoding()
    {
        openStage();
        editor().replaceCode("mine\n");
        QVERIFY(writeWhole(path(), "# caf\xe9\n"));
        QTRY_VERIFY(statusLine().contains("not saved"));
        QVERIFY2(notice().contains("Save it again with UTF-8"), qPrintable(notice()));
        m_page.reset();
        QCOMPARE(*readSourceBytes(path()), "# caf\xe9\n");
        QCOMPARE(SourceFile::ofCourse().versions.list().value(0).bytes, "mine\n");
    }

    void anOwnProgramInAnotherEncodingRunsUnchanged()
    {
        const QByteArray code = "# coding: latin-1\n# caf\xe9\n" + starterCode().toLatin1();
        const QString source = m_folder->filePath("latin.py");
        QVERIFY(writeWhole(source, code));
        testCommandText("python3 -S " + source);
        QTRY_COMPARE(status(ProgramCheck::NewRequest), "✓ passed");
        const auto *shown = find<QWidget>("ownSource")->findChild<QLabel *>("sourceNotice");
        QVERIFY2(shown->isVisible() && shown->text().contains("Save it again with UTF-8"), qPrintable(shown->text()));
        keepPicture("encoding");
        m_page.reset();
        QCOMPARE(*readSourceBytes(source), code);
    }

    void textBeforeTheLoadIsNeverSaved()
    {
        const SourceFile file = SourceFile::at(m_folder->filePath("mine.py"));
        QVERIFY(writeWhole(file.path, "mine\n"));
        CodeEditor early;
        for (const bool waitsForLoad : {false, true}) {
            SourceSync sync(early);
            sync.open(file);
            early.insertPlainText("한");
            if (waitsForLoad)
                QTRY_VERIFY(sync.isSaved());
        }
        QCOMPARE(early.code(), "mine\n");
        QCOMPARE(stored(file.path), "mine\n");
        QVERIFY(file.versions.list().isEmpty());
    }

    void unsavedEditsSurviveOpeningAnotherFile()
    {
        const SourceFile first = SourceFile::at(m_folder->filePath("a.py")), second = SourceFile::at(m_folder->filePath("b.py"));
        CodeEditor own;
        SourceSync sync(own);
        sync.open(first, "a");
        QTRY_VERIFY(sync.isSaved());
        QVERIFY(QFile::remove(first.path) && QDir().mkdir(first.path));
        own.replaceCode("edited");
        sync.open(second, "b");
        QTRY_VERIFY(sync.isSaved());
        QVERIFY(sync.unsavedEdits().value(0).error);
        sync.open(first);
        QCOMPARE(own.code(), "edited");
        sync.open(second);
        QVERIFY(QDir().rmdir(first.path));
        sync.sync();
        QTRY_VERIFY(sync.unsavedEdits().isEmpty());
        QCOMPARE(stored(first.path), "edited");
    }

    void offeredCodeNeverReplacesWork()
    {
        openStage();
        m_page->offerCode("imported\n");
        QTRY_COMPARE(stored(), "imported\n");
        m_page->offerCode("older\n");
        QTRY_COMPARE(SourceFile::ofCourse().versions.list().value(0).bytes, "older\n");
        QCOMPARE(editor().code(), "imported\n");
        m_page.reset();
        QVERIFY(QFile::remove(path()));
        openPage();
        m_page->offerCode("stored\n");
        openStage();
        QCOMPARE(stored(), "stored\n");
    }

    SLOW EXHAUSTIVE void theFirstHintIsAboutTheLastMistake()
    {
        const HistorySample histories;
        openStage(ProgramStage::Conflict);
        const QString general = stageText(ProgramStage::Conflict).hints.constFirst();
        testCode(
            codeAfterHints(2).replace("rid=?\",", "rid=? AND payload=?\",").replace("(scope, rid))", "(scope, rid, payload))"));
        const auto isFault = [](const LineMark &mark) { return mark.kind == LineMark::Kind::Fault; };
        QTRY_COMPARE(std::ranges::count_if(editor().marks(), isFault), 1);
        QCOMPARE(editor().marks().constFirst().line, statementLine("SELECT payload"));
        keepPicture("payload-in-lookup");
        click("codingHint");
        QVERIFY2(task().section("Hint 1 of 3", 1).contains("also filters by payload") && !task().contains(general),
                 qPrintable(task()));
        keepPicture("hint-for-mistake");

        testCode(codeAfterHints(2).replace("{old[1]}", "{old[1] + 1}")); // Its cause is unknown, and it fails the first stage.
        QTRY_VERIFY(!editor().marks().isEmpty());
        QCOMPARE(std::ranges::count_if(editor().marks(), isFault), 0);
        click("codingHint");
        const QString hint = task().section("Hint 1 of 3", 1);
        QVERIFY2(hint.contains("Actual: REPLAY 2") && hint.contains(stageText(ProgramStage::Replay).hints.constFirst()),
                 qPrintable(hint));

        testCode(codeAfterHints(2));
        QVERIFY(task().contains(general));
    }

    void hintsComeOneAtATime()
    {
        openStage();
        keepPicture("start");
        for (const char *text : {"Hint 1 of 3", "Hint 2 of 3", "SELECT payload, result"}) {
            QVERIFY(!task().contains(text));
            click("codingHint");
            QVERIFY(task().contains(text));
        }
        click("showSchema");
        QVERIFY(find<QWidget>("handlerSource")->findChild<QLabel *>("handlerSchema")->isVisible());
        keepPicture("hints");
        Language::use("ko");
        applyScheme(Scheme::Dark);
        QTRY_VERIFY(stored().contains("요청") && task().contains("힌트"));
        keepPicture("korean");
        QVERIFY(m_page->minimumSizeHint().width() <= 1024);
    }

    void aRefusedAccessIsTheProgramsError()
    {
        SKIP_WITHOUT_LANDLOCK();
        const QString thesis = m_folder->filePath("thesis");
        writeClassFolder(m_folder->path(), {{"thesis", "mine"}});
        openStage();
        testCode("import os\nos.remove('" + thesis + "')\n" + editor().code());
        QCOMPARE(title(), "Line 2 has an error.");
        QVERIFY2(detail().contains("refused access to " + thesis), qPrintable(detail()));
        QCOMPARE(bytesOfFile(thesis), "mine");
    }

    EXHAUSTIVE void fromASyntaxErrorToTheNextStage()
    {
        const HistorySample histories;
        QSignalSpy tested(m_page.get(), &CodingPage::tested), next(m_page.get(), &CodingPage::nextRequested);
        openStage();
        testCode("import sys\nif sys.argv\n    pass\n");
        QCOMPARE(title(), "Line 2 has an error.");
        QCOMPARE(editor().marks().value(0).line, 2);
        QVERIFY(editor().marks().value(0).label.contains("SyntaxError"));
        click("showOutput");
        QVERIFY(find<QPlainTextEdit>("programOutput")->toPlainText().contains("if sys.argv"));
        keepPicture("syntax");

        testCode(starterCode());
        QCOMPARE(title(), "A retry creates a duplicate job.");
        QCOMPARE(find<QPushButton>("stage1")->text(), "✕ 1 Replay");
        QVERIFY(!find<QPushButton>("codingNext")->isVisible());
        keepPicture("failed");

        testCode(codeAfterHints(1));
        QCOMPARE(find<QPushButton>("stage1")->text(), "✓ 1 Replay");
        QCOMPARE(stored(), codeAfterHints(1));
        QCOMPARE(tested.size(), 3);
        QCOMPARE(tested.constLast()[0].toString(), codeAfterHints(1));
        QCOMPARE(tested.constLast()[1].value<QList<ProgramStage>>(), {ProgramStage::Replay});
        QTRY_COMPARE(SourceFile::ofCourse().versions.list().value(0).description(), "✓ Passed: Replay");
        keepPicture("passed");
        QTest::keyClicks(&editor(), "#");
        QCOMPARE(title(), "The code has changed. Press F5 to test it.");
        editor().undo();
        QCOMPARE(title(), "A retry now returns the first result.");
        click("codingNext");
        QCOMPARE(next.size(), 1);

        openStage(ProgramStage::Conflict);
        testCode(starterCode());
        QVERIFY2(detail().startsWith("Stage 1 (Replay) no longer passes."), qPrintable(detail()));
    }

    EXHAUSTIVE void onlyTheCodeThatPassedHasGreenStages()
    {
        const HistorySample histories;
        m_page->offerCode("passed\n");
        m_page->setPassedStages(handlerAssignment().stages(), "passed\n");
        openStage(ProgramStage::Replay);
        const auto *last = find<QPushButton>("stage5");
        QTRY_COMPARE(last->text(), "✓ 5 Power cut");
        QTest::keyClicks(&editor(), "#");
        QCOMPARE(last->text(), "○ 5 Power cut");
        QVERIFY(find<QLabel>("stageLegend")->accessibleName().contains("earlier version"));
        editor().undo();
        QCOMPARE(last->text(), "✓ 5 Power cut");
        testCode(codeAfterHints(1));
        QCOMPARE(find<QPushButton>("stage1")->text(), "✓ 1 Replay");
        QCOMPARE(last->text(), "○ 5 Power cut");
        keepPicture("earlier-version");
        testCode("if\n");
        QCOMPARE(find<QPushButton>("stage1")->text(), "✕ 1 Replay");
        editor().selectAll();
        editor().insertPlainText("passed\n");
        QCOMPARE(find<QPushButton>("stage1")->text(), "✓ 1 Replay");
        QCOMPARE(title(), "This version has already passed the stage.");
        QVERIFY(find<QPushButton>("codingNext")->isVisible() && !find<QPushButton>("codingHint")->isVisible());
        QTest::keyClicks(&editor(), "#");
        QCOMPARE(title(), "The code has changed. Press F5 to test it.");
        QVERIFY(!find<QPushButton>("codingNext")->isVisible());
    }

    EXHAUSTIVE void aFailedStageSurvivesARestart()
    {
        const HistorySample histories;
        openStage(ProgramStage::Conflict);
        testCode(codeAfterHints(1));
        QTRY_COMPARE(SourceFile::ofCourse().versions.list().value(0).description(), "✕ Failed: Conflict");
        m_page = std::make_unique<CodingPage>();
        m_page->setPassedStages({ProgramStage::Replay}, codeAfterHints(1));
        m_page->showStage(ProgramStage::Conflict);
        QTRY_COMPARE(find<QPushButton>("stage2")->text(), "✕ 2 Conflict");
        QCOMPARE(find<QPushButton>("stage1")->text(), "✓ 1 Replay");
    }

    void afterARestartNoRuleIsSaidToBeTheCurrentOne()
    {
        QVERIFY(SourceFile::ofCourse(paymentAssignment())
                    .versions.add({SourceVersion::Kind::Failed, "mine\n", ProgramStage::Payment}));
        m_page->showStage(ProgramStage::Payment);
        QTRY_VERIFY(!task().contains("Rule 1 of 5"));
        for (QString rule : stageText(ProgramStage::Payment).rules)
            QVERIFY2(task().contains(rule.remove(u'`')), qPrintable(rule));
    }

    void aFailedVersionIsRecognised()
    {
        m_page->offerCode("racy\n");
        QVERIFY(SourceFile::ofCourse().versions.add({SourceVersion::Kind::Failed, "racy\n", ProgramStage::Race}));
        m_page->showStage(ProgramStage::Race);
        QTRY_COMPARE(title(), "This version failed an earlier test.");
        m_page->setPassedStages(handlerAssignment().stages(), "correct\n");
        QCOMPARE(find<QPushButton>("stage4")->text(), "✕ 4 Race");
        QCOMPARE(find<QPushButton>("stage6")->text(), "Repair");
        QVERIFY(find<QPushButton>("codingNext")->isHidden());
        editor().selectAll();
        editor().insertPlainText("correct\n");
        QCOMPARE(find<QPushButton>("stage4")->text(), "✓ 4 Race");
        QVERIFY(!find<QPushButton>("codingNext")->isHidden());
    }

    SLOW EXHAUSTIVE void showsTheCrashAndThenItsSurvival()
    {
        const HistorySample histories({ProgramCheck::Kill});
        m_page->resize(1366, 700);
        openStage(ProgramStage::Crash);
        testCode(codeAfterHints(2));
        const int record = statementLine("INTO requests"), job = statementLine("INTO jobs");
        QCOMPARE(title(), QString("A crash before line %1 creates a duplicate job.").arg(record));
        QVERIFY2(detail().contains(QString("the INSERT at line %1 committed by itself").arg(job)), qPrintable(detail()));
        const LineMark kill{record, LineMark::Kind::Current, QString("killed before line %1").arg(record), false, true};
        QTRY_COMPARE(editor().marks(), QList{kill}); // Both INSERTs are correct.
        QCOMPARE(find<QPushButton>("stage2")->text(), "✓ 2 Conflict");
        QCOMPARE(rowCounts(), "2 1");
        QCOMPARE(trace().rows().value(trace().rowWith("killed")).line, record);
        QVERIFY(trace().captions().contains("NEW 2"));
        QTRY_VERIFY(trace().showsResult());
        keepPicture("crash");

        QVERIFY(stepTo("INSERT INTO jobs"));
        QCOMPARE(editor().marks(), (QList<LineMark>{{job, LineMark::Kind::Current}}));
        QCOMPARE(rowCounts(), "1 0");

        testCode(codeAfterHints(3));
        QTRY_COMPARE(editor().marks().value(0).line, statementLine("INTO requests"));
        QCOMPARE(std::ranges::count(editor().marks(), LineMark::Kind::Fault, &LineMark::kind), 0); // It passed.
        QCOMPARE(trace().view().trace().firstHighlightedRow(), -1);
        QCOMPARE(rowCounts(), "1 1");
        keepPicture("survived");
        QVERIFY(stepTo("is killed"));
        QCOMPARE(rowCounts(), "0 0");
    }

    SLOW EXHAUSTIVE void aRepeatedConflictIsNotLabelledAsARetry()
    {
        const HistorySample histories;
        openStage(ProgramStage::Conflict);
        testCode(codeAfterHints(2));
        QTRY_VERIFY(trace().captions().contains("PAYLOAD_CONFLICT"));
        QCOMPARE(trace().captions().filter("payload “").size(), trace().captions().count("PAYLOAD_CONFLICT"));
    }

    SLOW EXHAUSTIVE void showsBothProcessesOfARace()
    {
        const HistorySample histories({ProgramCheck::Race});
        openStage(ProgramStage::Race);
        testCode(codeAfterHints(3).replace("INSERT INTO requests", "INSERT OR IGNORE INTO requests"));
        QVERIFY2(title().startsWith("A race at line"), qPrintable(title()));
        QTRY_VERIFY(find<QSlider>("playbackPosition")->isVisible());
        keepPicture("race");
        QVERIFY(stepTo("is paused"));
        for (int i = 0; i < 2; ++i) // The second request, and its first statement.
            QTest::keyClick(find<QSlider>("playbackPosition"), Qt::Key_Right);
        const QList<LineMark> marks = editor().marks();
        QCOMPARE(marks.size(), 2);
        QCOMPARE(marks[0].label + u'/' + marks[1].label, "process 1: paused/process 2");
        QCOMPARE(marks[1].kind, LineMark::Kind::OtherProcess);
        const auto restore = qScopeGuard([] { Language::use("en"); });
        Language::use("ko");
        QTRY_VERIFY(editor().marks().value(0).label.contains("일시 정지"));
        keepPicture("race-korean");
    }

    SLOW EXHAUSTIVE void explainsTheErrorInARaceThatPasses()
    {
        const HistorySample histories({ProgramCheck::Race});
        const QSignalSpy tested(m_page.get(), &CodingPage::tested);
        openStage(ProgramStage::Race);
        testCode(codeAfterHints(4).replace("BEGIN IMMEDIATE", "BEGIN"));
        QCOMPARE(title(), "Passed, with 1 warning.");
        QVERIFY(detail().startsWith(stageText(ProgramStage::Race).success));
        QCOMPARE(find<QLabel>("codingTitle")->palette().color(QPalette::WindowText), colorsOf(m_page->palette()).warn);
        const auto *warnings = find<QTextEdit>("codingWarnings");
        QVERIFY(warnings->isVisible() && warnings->toPlainText().contains("database is locked") &&
                warnings->toPlainText().contains("BEGIN IMMEDIATE"));
        QCOMPARE(find<QPushButton>("stage4")->text(), "△ 4 Race");
        QVERIFY(find<QPushButton>("codingNext")->isVisible());
        QCOMPARE(tested.constLast()[3].value<StageWarnings>(), StageWarnings({{"race", {ProgramWarning::RaceLockError}}}));
        m_page->resize(1024, 640);
        QTRY_VERIFY(find<QLabel>("playbackCaption")->isVisible());
        QTRY_COMPARE(warnings->verticalScrollBar()->maximum(), 0);
        keepPicture("warning");
        testCode(codeAfterHints(4));
        QVERIFY(!warnings->isVisible());
        QCOMPARE(find<QPushButton>("stage4")->text(), "✓ 4 Race");
        QVERIFY2(detail().contains("Checks passed"), qPrintable(detail()));
    }

    SLOW EXHAUSTIVE void showsThePowerCutAndThenItsSurvival()
    {
        const HistorySample histories;
        openStage(ProgramStage::PowerCut);
        testCode(codeAfterHints(4));
        QCOMPARE(title(), "A power cut loses an acknowledged job.");
        QTRY_VERIFY(find<QSlider>("playbackPosition")->isVisible());
        QCOMPARE(rowCounts(), "0 0");
        QCOMPARE(editor().marks().value(0).line, statementLine("synchronous"));
        keepPicture("power");
        QVERIFY(stepTo("Reply: NEW 1"));
        QCOMPARE(rowCounts(), "1 1");
        testCode(codeAfterHints(4).replace("synchronous=OFF", "syncronous=EXTRA"));
        QCOMPARE(title(), "A power cut loses an acknowledged job.");
        QVERIFY2(detail().contains("synchronous=EXTRA") && detail().contains("misspells"), qPrintable(detail()));
        QTRY_VERIFY(find<QSlider>("playbackPosition")->isVisible());
        QCOMPARE(rowCounts(), "0 0");
        QCOMPARE(editor().marks().value(0),
                 (LineMark{statementLine("syncronous"), LineMark::Kind::Fault, "✕ this line causes the failure"}));
        QCOMPARE(std::ranges::count(editor().marks(), LineMark::Kind::Fault, &LineMark::kind), 1);
        keepPicture("power-full");
        testCode(codeAfterHints(5));
        QVERIFY2(detail().contains("synchronous=EXTRA, journal_mode=DELETE"), qPrintable(detail()));
        QTRY_VERIFY(find<QSlider>("playbackPosition")->isVisible());
        QVERIFY(stepTo("The power fails"));
        QCOMPARE(rowCounts(), "1 1");
    }

    void cancelEndsTheProgram()
    {
        const QSignalSpy tested(m_page.get(), &CodingPage::tested);
        openStage();
        editor().replaceCode(endlessProgram());
        m_page->test();
        QTRY_VERIFY(hasEndlessProgramStarted());
        keepPicture("testing");
        click("cancelTest");
        QVERIFY(!m_page->isTesting());
        QVERIFY(waitForNoChildProcess());
        QVERIFY(tested.isEmpty());
    }

    void worksWithoutPython()
    {
        const QSignalSpy next(m_page.get(), &CodingPage::nextRequested);
        {
            const auto variables = withVariables(
                {{"PATH", m_folder->path()}, {"HOME", m_folder->path()}, {"VIRTUAL_ENV", ""}, {"CONDA_PREFIX", ""}});
            openStage();
            testCode("edited\n");
            QCOMPARE(title(), "Install Python to test your code.");
            QCOMPARE(stored(), "edited\n");
            click("openInEditor");
            QTRY_VERIFY(notice().contains(path()));
            click("sourceNoticeAction");
            QCOMPARE(QGuiApplication::clipboard()->text(), path());
            keepPicture("no-python");
            click("codingNext");
            QCOMPARE(next.size(), 1);
        }
        click("lookForPython");
        QTRY_VERIFY(statusLine().startsWith("Python 3"));
    }

    SLOW EXHAUSTIVE void ownProgramSelectsItsFirstFailure()
    {
        const HistorySample histories({ProgramCheck::Kill, ProgramCheck::Race});
        const QString source = m_folder->filePath("wrong.py");
        QVERIFY(QFile::copy(RETRYLAB_SOURCE_DIR "/tests/programs/wrong.py", source));
        m_page->showOwnProgram();
        QCOMPARE(detail().contains("your permissions"), !hasLandlock());
        QCOMPARE(checks()->topLevelItemCount(), handlerAssignment().checks().size());
        testCommandText("python3 -S " + source + " each-alone");
        QCOMPARE(title(), "Testing…");
        QTRY_COMPARE(status(ProgramCheck::Kill), "✗ failed");
        QVERIFY2(story().contains("duplicate") && story().contains("wrong.py:") && story().contains("See the lesson"),
                 qPrintable(story()));
        QTRY_VERIFY(!m_page->isTesting());
        QCOMPARE(title(), "A crash before line 32 creates a duplicate job.");
        QCOMPARE(checks()->findItems("✗ failed", Qt::MatchExactly).size(), 3);
        QCOMPARE(status(ProgramCheck::PowerCut), "✗ failed"); // SQLite's defaults do not meet the strict rule.
        QCOMPARE(status(ProgramCheck::Replay), "✓ passed");
        QCOMPARE(status(ProgramCheck::Random), "– not run");
        QCOMPARE(editor("ownSource").code(), stored(source));
        QTRY_COMPARE(editor("ownSource").marks().size(), 1); // The kill. No line is wrong.
        QVERIFY(QSettings().value("ownProgram").toString().endsWith("each-alone"));
        click("showChecks");
        keepPicture("own");
        checks()->setCurrentItem(checks()->topLevelItem(int(ProgramCheck::KillSequences)));
        QVERIFY2(story().contains("must pass first"), qPrintable(story()));
        testCommandText("no-such-program");
        QTRY_VERIFY2(detail().contains("no-such-program"), qPrintable(detail()));
        QVERIFY(!editor("ownSource").isVisible() && !QFile::exists(path()));
    }

    SLOW EXHAUSTIVE void ownProgramIsSavedBeforeItsTest()
    {
        const HistorySample histories;
        const QString source = m_folder->filePath("submit.sh"), right = m_folder->filePath("right.sh");
        QVERIFY(makeProgram("shell", source, ProgramTemplate::Starter) && makeProgram("shell", right));
        testCommandText("sh " + source);
        QTRY_VERIFY(!m_page->isTesting());
        QCOMPARE(status(ProgramCheck::Replay), "✗ failed");
        QCOMPARE(status(ProgramCheck::PowerCut), "– not run");
        QTRY_VERIFY(trace().captions().contains("commit") && trace().captions().contains("NEW 2")); // Without source lines.
        editor("ownSource").replaceCode(stored(right));
        m_page->test();
        QCOMPARE(status(ProgramCheck::Replay), "");
        QTRY_VERIFY(!m_page->isTesting());
        QCOMPARE(title(), "No check failed.");
        QVERIFY(result().contains("Durability rule: strict"));
        const QStringList lines = result().split(u'\n');
        QCOMPARE(lines.constFirst(), QString("%1 passed, 0 failed, 0 not run.").arg(handlerAssignment().checks().size()));
        QVERIFY2(lines.size() >= 4, qPrintable(result()));
        for (const QString &line : lines.mid(1))
            QVERIFY2(line.startsWith("• "), qPrintable(line));
    }

    SLOW EXHAUSTIVE void powerCutCanBeTurnedOff()
    {
        const HistorySample histories;
        auto *choice = find<QCheckBox>("cutPower");
        QTest::mouseClick(choice, Qt::LeftButton, {}, QPoint(8, choice->height() / 2));
        testCommandText("python3 -S " RETRYLAB_SOURCE_DIR "/tests/programs/wrong.py never-synced");
        QTRY_VERIFY(!m_page->isTesting());
        QCOMPARE(detail(), QString("%1 passed, 0 failed, 1 not run.").arg(handlerAssignment().checks().size() - 1));
        QCOMPARE(status(ProgramCheck::PowerCut), "– not run");
    }

    SLOW void newProgramFillsInItsCommand()
    {
        const QString source = m_folder->filePath("mine.py");
        const auto make = [&](const char *action) {
            QTimer::singleShot(0, this, [&] {
                auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
                QVERIFY(dialog);
                dialog->findChild<QLineEdit *>()->setText(source);
                QTest::keyClick(dialog->findChild<QLineEdit *>(), Qt::Key_Return);
            });
            auto *entry = find<QAction>(action);
            QVERIFY(find<QPushButton>("newProgram")->menu()->actions().contains(entry));
            entry->trigger();
        };
        m_page->showOwnProgram();
        make("newStarter");
        QTRY_VERIFY(find<QLineEdit>("programCommand")->text().endsWith(source));
        QVERIFY2(detail().contains("mine.py is not safe to retry yet"), qPrintable(detail()));
        QTRY_COMPARE(editor("ownSource").code(), stored(source));
        QVERIFY(writeWhole(source, stored(source).toUtf8() + "# mine\n"));
        make("newCorrectProgram"); // Nothing is replaced.
        QTRY_VERIFY2(detail().contains("exists"), qPrintable(detail()));
        QVERIFY(stored(source).endsWith("# mine\n"));
        m_page->test();
        QTRY_COMPARE(title(), "A retry creates a duplicate job.");
    }

    SLOW EXHAUSTIVE void anAssignmentIsPresentedOneRuleAtATime()
    {
        const auto expandedRules = [this] {
            QString rules;
            for (int row = 0; row < checks()->topLevelItemCount(); ++row)
                rules += checks()->topLevelItem(row)->isExpanded() ? u'+' : u'-';
            return rules;
        };
        openStage(ProgramStage::Outbox);
        QCOMPARE(expandedRules(), "+----");
        QVERIFY(task().contains("Rule 1 of 5: Commit the email with the job") && task().contains("Each committed job gets"));
        QVERIFY(task().contains("4. Drop a rejected email") && !task().contains("blocks no other"));
        Q_EMIT find<QTextBrowser>("codingTask")->anchorClicked({});
        for (QString rule : stageText(ProgramStage::Outbox).rules)
            QVERIFY2(task().contains(rule.remove(u'`')), qPrintable(rule));

        const HistorySample histories;
        openStage(ProgramStage::Client);
        editor("clientSource").replaceCode(solutionOf(ProgramStage::Client).replace("return \"FAILED\"", "break"));
        m_page->test();
        QTRY_VERIFY(!m_page->isTesting());
        QVERIFY2(detail().startsWith("Rule 2 of 4: Stop after a rejection."), qPrintable(detail()));
        QCOMPARE(expandedRules(), "-+--");
        QCOMPARE(checks()->currentItem()->text(2), "rejection");
        QVERIFY(task().contains("1. Use one key for each order ✓") && task().contains("Rule 2 of 4"));
    }

    void destroyingThePageEndsTheProgram()
    {
        QFile program(m_folder->filePath("endless.py"));
        QVERIFY(program.open(QIODevice::WriteOnly) && program.write(endlessProgram().toUtf8()) > 0 && program.flush());
        testCommandText("python3 " + program.fileName());
        QTRY_VERIFY(hasEndlessProgramStarted());
        m_page.reset();
        QVERIFY(waitForNoChildProcess());
    }
};

RETRYLAB_TEST(TestCodingPage)
#include "tst_codingpage.moc"
