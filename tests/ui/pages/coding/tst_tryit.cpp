#include "pages/coding/editor/codeeditor.h"
#include "handlers/stages/sourcefile.h"
#include "pages/coding/codingpage.h"
#include "pages/coding/editor/pythonlines.h"
#include "pages/coding/playback/playbackmarks.h"
#include "pages/coding/resultpane.h"
#include "pages/coding/trypane.h"
#include "support/files/atomicwrite.h"
#include "support/classfolder.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/landlock.h"
#include "support/programtest.h"
#include "support/stagesolution.h"
#include "ui/views/trace/tracereader.h"
#include "views/tables/rowsmodel.h"
#include "widgets/theme.h"

#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QSlider>
#include <QTableView>
#include <QTextBlock>

using namespace retrylab;

/// The Try it tab of the coding page.
class TestTryIt : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<CodingPage> m_page;

    TryPane &pane() const { return *m_page->findChild<TryPane *>(); }
    TraceReader trace() const { return TraceReader(pane().findChild<TimelineView *>()); }
    CodeEditor *editor() const
    {
        auto editors = m_page->findChildren<CodeEditor *>();
        editors.removeIf([](const CodeEditor *one) { return !one->isVisible(); });
        return editors.value(0);
    }
    QString title() const { return m_page->findChild<QLabel *>("codingTitle")->text(); }
    QString detail() const { return m_page->findChild<QLabel *>("codingDetail")->text(); }
    int rows(const char *table) const { return pane().findChild<QTableView *>(table)->model()->rowCount(); }
    int lineOf(const QString &text) const { return int(editor()->code().section(text, 0, 0).count(u'\n')) + 1; }
    QString labelsAt(int line) const
    {
        QStringList labels;
        for (const LineMark &mark : editor()->marks()) {
            if (mark.line == line)
                labels << mark.label;
        }
        return labels.join(u'|');
    }
    void settle() const { QTRY_VERIFY(!pane().isBusy()); }
    void click(const char *name, int times = 1) const
    {
        for (auto *button = m_page->findChild<QPushButton *>(name); times > 0; --times) {
            QVERIFY2(button && button->isVisible() && button->isEnabled(), name);
            QTest::mouseClick(button, Qt::LeftButton);
            settle();
        }
    }
    void clickLineNumber(int line) const
    {
        editor()->setTextCursor(QTextCursor(editor()->document()->findBlockByNumber(line - 1)));
        QTest::mouseClick(editor()->findChild<QWidget *>("lineNumbers"), Qt::LeftButton, {},
                          {8, editor()->cursorRect().center().y()});
        settle();
    }
    void press(Qt::Key key, int times = 1) const
    {
        for (; times > 0; --times) {
            QTest::keyClick(QApplication::focusWidget(), key);
            settle();
        }
    }
    void openCode(const QString &code)
    {
        m_page->showStage(ProgramStage::Crash);
        QTRY_VERIFY(!editor()->isReadOnly());
        editor()->replaceCode(code);
    }
    void openAssignment(ProgramStage stage)
    {
        m_page->showStage(stage);
        QTRY_COMPARE(editor()->code(), starterCode(assignmentOf(stage)));
    }
    QVariant cell(const char *table, int column, int role) const
    {
        return pane().findChild<QTableView *>(table)->model()->index(0, column).data(role);
    }
    void checkFit(const QString &picture) const
    {
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        const QPixmap painted = m_page->grab();
        if (const QString pictures = qEnvironmentVariable("RETRYLAB_PICTURES"); !pictures.isEmpty())
            painted.save(pictures + "/try-" + picture + ".png");
        QCoreApplication::processEvents();
        QCOMPARE(m_page->size(), QSize(1024, 670));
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
        m_page = std::make_unique<CodingPage>();
        m_page->resize(1024, 670);
        m_page->show();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
    }
    void cleanup()
    {
        m_page.reset();
        QVERIFY(QTest::qWaitFor([] { return childProcesses().isEmpty(); }, waitLimitMs()));
    }

    void aKillPointBelongsToAStatement()
    {
        const QString code = "a = ('(',  # )\n\n     1)\n\n# c\nb = \"\"\"\n)\n\"\"\" \\\n    + 'x'\nc = 1\n";
        QList<int> starts;
        for (int line = 1; line <= 11; ++line)
            starts << statementLineAt(code, line);
        QCOMPARE(starts, (QList{1, 1, 1, 6, 6, 6, 6, 6, 6, 10, 0}));
    }

    void aRefusedAccessIsNamed()
    {
        SKIP_WITHOUT_LANDLOCK();
        const QString folder = m_folder->filePath("tmp");
        writeClassFolder(folder, {{"thesis", "mine"}});
        openCode("import shutil\nshutil.rmtree('" + folder + "', ignore_errors=True)\n" + codeAfterHints(2));
        click("showTry");
        click("trySend");
        QVERIFY2(detail().contains("refused access to " + folder), qPrintable(detail()));
        QCOMPARE(rows("jobs"), 1);
        QCOMPARE(bytesOfFile(folder + "/thesis"), "mine");
    }

    void saysWhyAPausedProcessIsGoneAfterLeaving()
    {
        openCode(codeAfterHints(2));
        click("showTry");
        click("trySendAndStep");
        m_page->hide();
        settle();
        m_page->show();
        QVERIFY2(title().startsWith("Process 1 was killed") && detail().contains("leaving this stage kills"),
                 qPrintable(detail()));
        click("trySendAndStep");
        pane().controlLatest(StepAction::Kill);
        settle();
        QVERIFY2(title().startsWith("Process 2 was killed") && !detail().contains("leaving"), qPrintable(detail()));
    }

    void stepAndKillNeedNoFunctionKey()
    {
        openCode(codeAfterHints(2));
        click("showTry");
        click("trySendAndStep");
        m_page->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
        editor()->setFocus();
        const int before = editor()->marks().value(0).line;
        QTest::keyClick(editor(), Qt::Key_T, Qt::ControlModifier);
        settle();
        QVERIFY(before > 0);
        QCOMPARE_NE(editor()->marks().value(0).line, before);
        QTest::keyClick(editor(), Qt::Key_K, Qt::ControlModifier);
        settle();
        QVERIFY2(title().startsWith("Process 1 was killed"), qPrintable(title()));
        QCOMPARE(editor()->code(), codeAfterHints(2));
    }

    void findsTheFatalLineAndChecksTheFix()
    {
        const QSignalSpy tested(m_page.get(), &CodingPage::tested);
        openCode(codeAfterHints(2));
        const int fatal = lineOf("INSERT INTO requests") - 1;
        clickLineNumber(fatal + 1);
        QCOMPARE(labelsAt(fatal), QString("✕ kill before line %1").arg(fatal));
        checkFit("point");
        click("trySend");
        QCOMPARE(title(), QString("Process 1 was killed before line %1.").arg(fatal));
        QVERIFY(rows("jobs") == 1 && rows("requests") == 0);
        click("trySendAndStep");
        click("tryStep1", 6);
        QCOMPARE(labelsAt(lineOf("old = ")), "no row · old = None");
        checkFit("step");
        click("tryContinue1");
        QCOMPARE(title(), QString("A crash before line %1 creates a duplicate job.").arg(fatal));
        QVERIFY2(detail().startsWith("The job was committed without its record") && detail().contains("one transaction"),
                 qPrintable(detail()));
        checkFit("duplicate");
        QTest::keyClick(pane().findChild<QSlider *>("tryPosition"), Qt::Key_Home);
        QVERIFY(rows("jobs") == 0 && title().contains("earlier moment"));

        editor()->replaceCode(codeAfterHints(3));
        clickLineNumber(fatal + 1);
        click("trySend");
        QVERIFY(rows("jobs") == 2 && detail().contains("never reached") && detail().contains("not checked"));
        click("tryEmpty");
        QCOMPARE(labelsAt(fatal + 1), QString("✕ kill before line %1").arg(fatal + 1));
        click("trySend", 2);
        QVERIFY(detail().startsWith("The previous attempt was killed"));
        QCOMPARE(title(), "Process 2 replied NEW 1.");
        QCOMPARE(pane().headline().tone, CodingHeadline::Tone::Neutral);
        QVERIFY(tested.isEmpty());
    }

    void everyProcessHasItsOwnNumber()
    {
        openCode(codeAfterHints(4));
        clickLineNumber(lineOf("INSERT INTO jobs"));
        click("trySend");
        QVERIFY(title().startsWith("Process 1 was killed"));
        click("trySendAndStep", 2);
        QVERIFY2(title().startsWith("Process 3 is paused") && detail().startsWith("Process 2 is paused"), qPrintable(detail()));
        QCOMPARE(pane().findChild<QPushButton *>("tryKill1")->accessibleName(), "process 2: Kill");
        click("tryStep1");
        QCOMPARE(labelsAt(lineOf("print(submit")), "process 3");
        checkFit("numbers");
        click("tryEmpty");
        click("trySend");
        QVERIFY2(title().startsWith("Process 1 "), qPrintable(title()));
    }

    void doesNotBlameNewCodeForOldRows()
    {
        openCode(starterCode());
        click("showTry");
        click("trySend");
        editor()->replaceCode(codeAfterHints(1));
        QVERIFY(editor()->marks().isEmpty());
        click("trySend");
        QVERIFY(rows("jobs") == 2 && detail().contains("earlier version"));
        m_page->showStage(ProgramStage::Conflict);
        click("showTry");
        QCOMPARE(rows("jobs"), 0);
    }

    void doesNotBlameAKillForAMissingCommit()
    {
        openCode(codeAfterHints(3).replace("db.execute(\"COMMIT\")", "pass"));
        clickLineNumber(lineOf("INSERT INTO requests"));
        click("trySend", 2);
        QVERIFY2(detail().endsWith("Execute COMMIT after the last write."), qPrintable(detail()));
        editor()->replaceCode(codeAfterHints(3));
        click("trySend");
        QCOMPARE(detail(), "Send the same request again to retry it.");
    }

    EXHAUSTIVE void racesTheSuppliedHandlerThenRepairsIt()
    {
        const HistorySample histories({ProgramCheck::Race});
        const QSignalSpy tested(m_page.get(), &CodingPage::tested);
        openCode(codeAfterHints(4));
        m_page->showStage(ProgramStage::Repair);
        QVERIFY(pane().isVisible());
        QTRY_VERIFY(editor()->code().contains("INSERT OR IGNORE"));
        settle();
        click("trySendAndStep", 2);
        click("tryStep1", 6);
        click("tryStep2", 5);
        QCOMPARE(title(), QString("Process 2 waits for the write lock at line %1.").arg(lineOf("BEGIN")));
        QCOMPARE(labelsAt(lineOf("old = ")), "both: no row · old = None");
        checkFit("wait");
        Language::use("ko");
        applyScheme(Scheme::Dark);
        checkFit("wait-ko");
        QVERIFY(title().contains("잠금"));
        Language::use("en");
        click("tryContinue1");
        click("tryContinue2");
        QVERIFY(rows("jobs") == 2 && rows("requests") == 1 && detail().contains("INSERT OR IGNORE"));
        checkFit("race");
        editor()->replaceCode(solutionOf(ProgramStage::Repair));
        m_page->test();
        QTRY_COMPARE(tested.size(), 1);
        QCOMPARE(tested[0][2].toString(), "repair");
        QCOMPARE(title(), "Your repair survives concurrent requests.");
        m_page->showStage(ProgramStage::Race);
        click("showTry");
        QVERIFY(rows("jobs") == 0 && editor()->code() == codeAfterHints(4));
    }

    void aKillStrikesOutTheRowsButNotTheCharge()
    {
        openAssignment(ProgramStage::Payment);
        clickLineNumber(lineOf("services.charge") + 1);
        click("trySend");
        QVERIFY(rows("jobs") == 1 && cell("jobs", 0, RowsModel::GoneRole).toBool());
        QVERIFY(rows("charges") == 1 && detail().contains("charge 1"));
        checkFit("payment-killed");
        click("trySend");
        QCOMPARE(title(), QString("A crash before line %1 creates a duplicate charge.").arg(lineOf("services.charge") + 1));
        QVERIFY(rows("jobs") == 1 && !cell("jobs", 0, RowsModel::GoneRole).toBool() && rows("charges") == 2);
        checkFit("payment-twice");
    }

    void theRelayAndTheServiceWorkByKeyboard()
    {
        openAssignment(ProgramStage::Outbox);
        editor()->replaceCode(solutionOf(ProgramStage::Outbox));
        click("showTry");
        checkFit("outbox-empty");
        click("trySend");
        QVERIFY(rows("outbox") == 1 && rows("mails") == 0);
        m_page->findChild<QPushButton *>("tryEmpty")->setFocus();
        press(Qt::Key_Tab, 3);
        auto *service = m_page->findChild<QComboBox *>("tryService");
        QVERIFY(service->hasFocus());
        press(Qt::Key_Down);
        press(Qt::Key_Backtab, 2);
        press(Qt::Key_Return);
        QVERIFY(rows("mails") == 1 && detail().contains("timed out: 1") && service->currentText() == "works");
        click("tryRelayAndStep");
        click("tryStep1", 4);
        QVERIFY2(labelsAt(lineOf("services.mail")).contains("known key"), qPrintable(title()));
        Language::use("ko");
        applyScheme(Scheme::Dark);
        checkFit("outbox-ko");
        Language::use("en");
        click("tryKill1");
        click("tryRelay");
        QVERIFY(rows("mails") == 1 && title() == "The relay returns.");
        checkFit("outbox");
    }

    void aRelayThatLeavesAJobWithoutItsEmailIsPointedOut()
    {
        openAssignment(ProgramStage::Outbox);
        editor()->replaceCode(solutionOf(ProgramStage::Outbox).replace("WHERE sent=0", "WHERE sent=1"));
        click("showTry");
        click("trySend");
        click("tryRelay");
        QCOMPARE(title(), "A job has no email, and the relay sent nothing.");
    }

    void theClientShowsItsAttemptsAndItsKeysExpiry()
    {
        openAssignment(ProgramStage::Client);
        click("showTry");
        QVERIFY(!m_page->findChild<QLineEdit *>("try-rid")->isVisible() &&
                !m_page->findChild<QPushButton *>("tryRelay")->isVisible());
        QTest::keyClick(m_page->findChild<QComboBox *>("tryService"), Qt::Key_Down);
        click("trySend");
        QCOMPARE(title(), "The program creates a duplicate job.");
        QCOMPARE(cell("jobs", 5, Qt::DisplayRole).toString(), "10:00");
        checkFit("client");
    }

    SLOW void aFailureShowsTheEffectsAndEachFileIsKept()
    {
        for (const ProgramStage stage : {ProgramStage::Outbox, ProgramStage::Payment, ProgramStage::Client}) {
            const QSignalSpy tested(m_page.get(), &CodingPage::tested);
            openAssignment(stage);
            editor()->replaceCode(editor()->code() + "# mine\n");
            m_page->test();
            QTRY_COMPARE(tested.size(), 1);
            const Assignment &assignment = assignmentOf(stage);
            const auto *result = m_page->findChild<ResultPane *>();
            const QString table = assignment.service ? assignment.service->table : QString();
            QTRY_VERIFY(std::ranges::any_of(result->findChildren<QTableView *>(table), &QWidget::isVisible));
            QVERIFY(!editor()->marks().isEmpty());
            checkFit("failure-" + assignment.id);
            QFile file(SourceFile::ofCourse(assignment).path);
            QVERIFY(file.open(QIODevice::ReadOnly) && file.readAll() == editor()->code().toUtf8());
        }
    }

    void aPlainBeginIsExplainedAndStepsAreSpoken()
    {
        openCode(codeAfterHints(4).replace("BEGIN IMMEDIATE", "BEGIN"));
        click("showTry");
        click("trySendAndStep", 2);
        for (const char *step : {"tryStep1", "tryStep2"}) {
            while (!pane().headline().spoken.contains("INTO jobs") || !title().contains(QString(step).back()))
                click(step);
        }
        click("tryStep1");
        QVERIFY2(pane().headline().spoken.contains("job = 1"), qPrintable(pane().headline().spoken));
        click("tryContinue2");
        QVERIFY2(detail().contains("could deadlock"), qPrintable(detail()));
        QVERIFY(editor()->accessibleDescription().contains("F9") && editor()->accessibleDescription().contains("Esc"));
    }

    void anInjectedErrorIsNotBlamedAfterAPass()
    {
        using Kind = Playback::Event::Kind;
        const SourceLine line{"submit.py", 3, {}};
        Playback playback{.events = {{.kind = Kind::Request},
                                     {.kind = Kind::Error, .label = "disk full", .source = line},
                                     {.kind = Kind::Error, .detail = "OperationalError", .source = line, .isException = true}},
                          .tables = {TableSnapshot()},
                          .violation = {},
                          .duplicateJobs = {},
                          .duplicateEffects = {}};
        QCOMPARE(playbackMarks(playback, 3, "submit.py"),
                 (QList<LineMark>{{3, LineMark::Kind::Current, "the test injected an error here: disk full"}}));
        playback.violation = Violation();
        QCOMPARE(playbackMarks(playback, 3, "submit.py").constLast().kind, LineMark::Kind::Fault);
    }

    void aPassedRunMarksNoLineAsAFault()
    {
        using Kind = Playback::Event::Kind;
        const SourceLine line{"submit.py", 3, {}};
        Playback playback{.events = {{.kind = Kind::Request}, {.kind = Kind::Kill, .source = line, .precedesLine = true}},
                          .tables = {TableSnapshot()},
                          .violation = {},
                          .duplicateJobs = {},
                          .duplicateEffects = {}};
        LineMark kill{3, LineMark::Kind::Current, "✕ killed before line 3", false, true};
        QCOMPARE(playbackMarks(playback, 2, "submit.py"), QList{kill});
        playback.violation = Violation();
        kill.kind = LineMark::Kind::Fault;
        QCOMPARE(playbackMarks(playback, 2, "submit.py"), QList{kill});
    }

    void aKillPrecedesItsLineAlsoWhenRewound()
    {
        openCode(codeAfterHints(2));
        const int fatal = lineOf("INSERT INTO requests") - 1;
        const auto isMarkedAbove = [&] {
            return std::ranges::any_of(editor()->marks(), [fatal](const LineMark &mark) {
                return mark.line == fatal && mark.precedesLine &&
                       mark.label.endsWith(QString("killed before line %1").arg(fatal));
            });
        };
        clickLineNumber(fatal);
        click("trySend");
        QVERIFY(isMarkedAbove());
        click("trySend");
        trace().clickRow(trace().rowWith("killed"));
        QVERIFY(title().contains("earlier moment") && rows("jobs") == 1);
        QVERIFY(isMarkedAbove());
    }

    void aMalformedReplyIsCalledInvalid()
    {
        openCode("print('NWE 1')");
        click("showTry");
        click("trySend");
        QCOMPARE(trace().rows().constLast().caption, "invalid reply");
        QCOMPARE(trace().rows().constLast().arrow, TraceRow::Arrow::Delivered);
        QVERIFY(!trace().text().contains("no reply"));
        editor()->replaceCode("pass");
        click("trySend");
        QCOMPARE(trace().rows().constLast().caption, "no reply");
    }

    void aSyllableFromAnotherFieldIsNotTyped()
    {
        openCode("pass");
        const auto type = [this](const QString &preedit, const QString &commit) {
            QInputMethodEvent event(preedit, {});
            event.setCommitString(commit);
            QCoreApplication::sendEvent(editor(), &event);
        };
        editor()->clearFocus();
        editor()->setFocus();
        type({}, "답");
        QCOMPARE(editor()->code(), "pass");
        type("한", {});
        type({}, "한");
        QVERIFY(editor()->code().contains("한"));
    }

    void worksByKeyboard()
    {
        openCode("a = 1\nprint('<b>', a)\ntry:\n    a / 0\nexcept Exception:\n    b = 2\nprint('NEW 1')");
        m_page->setFocus();
        editor()->moveCursor(QTextCursor::End);
        press(Qt::Key_F9);
        press(Qt::Key_Tab);
        press(Qt::Key_Return);
        press(Qt::Key_Tab, 2);
        press(Qt::Key_Space, 6); // Two more than it has steps.
        QCOMPARE(title(), "Process 1 was killed before line 7.");
        QCOMPARE(labelsAt(4), "ZeroDivisionError: division by zero");
        QCOMPARE(labelsAt(5), "caught ZeroDivisionError");
        QCOMPARE(pane().findChild<QPlainTextEdit *>("tryOutput")->toPlainText(), "<b> 1");
    }

    SLOW void stopsAnEndlessLoopAndShowsErrors()
    {
        openCode("a = 1\nwhile True: pass\n");
        click("showTry");
        QTest::mouseClick(pane().findChild<QPushButton *>("trySend"), Qt::LeftButton);
        QTRY_COMPARE(title(), "Process 1 is running, last seen at line 2.");
        QTest::mouseClick(pane().findChild<QPushButton *>("trySendAndStep"), Qt::LeftButton);
        QTRY_COMPARE(title(), "Process 2 is paused before line 1.");
        click("tryKill1");
        QCOMPARE(labelsAt(2), "✕ process 1: stopped here");
        editor()->replaceCode("a = 1\nif a\n");
        click("trySendAndStep");
        QVERIFY(labelsAt(2).startsWith("✕ SyntaxError") && detail().startsWith("Line 2: SyntaxError"));
    }

    void editingLeavingOrQuittingEndsProcesses()
    {
        openCode(codeAfterHints(4));
        const QList<std::function<void()>> ways{[this] { QTest::keyClick(editor(), Qt::Key_Return); }, [this] { m_page->hide(); },
                                                [this] { m_page->showStage(ProgramStage::Replay); }, [this] { m_page.reset(); }};
        for (const auto &leave : ways) {
            m_page->show();
            click("showTry");
            click("trySendAndStep", 2);
            QTRY_COMPARE(childProcesses().size(), 2);
            leave();
            QTRY_VERIFY(childProcesses().isEmpty() && (!m_page || !pane().isBusy()));
        }
    }

    void runsATeachersFileWithItsImports()
    {
        QVERIFY(writeWhole(m_folder->filePath("words.py"), "def hello():\n    print('one\\ntwo\\nthree\\nfour')\n"));
        QVERIFY(writeWhole(m_folder->filePath("demo.py"), "pass\n"));
        m_page->findChild<QLineEdit *>("programCommand")->setText("python3 " + m_folder->filePath("demo.py"));
        m_page->showOwnProgram();
        QTRY_VERIFY(editor() && editor()->code() == "pass\n");
        editor()->replaceCode("import words\nwords.hello()\n" + codeAfterHints(4));
        click("showTry");
        click("trySendAndStep");
        click("tryStep1");
        QCOMPARE(labelsAt(lineOf("print(submit")), "process 1");
        pane().findChild<QLineEdit *>("try-payload")->setText("보고서 '%1'");
        click("trySend");
        click("tryContinue1");
        QCOMPARE(title(), "Process 1 replied PAYLOAD_CONFLICT.");
        QCOMPARE(pane().findChild<QTableView *>("jobs")->model()->index(0, 2).data().toString(), "보고서 '%1'");
        Language::use("ko");
        checkFit("own");
    }
};

RETRYLAB_TEST(TestTryIt)
#include "tst_tryit.moc"
