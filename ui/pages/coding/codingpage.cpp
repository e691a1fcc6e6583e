#include "pages/coding/codingpage.h"

#include "handlers/assignments/assignments.h"
#include "handlers/report/survivedhistory.h"
#include "handlers/sandbox/confinement.h"
#include "handlers/stages/modelsolution.h"
#include "handlers/stages/stagetext.h"
#include "handlers/tracing/pythonfinder.h"
#include "pages/coding/chipbutton.h"
#include "pages/coding/editor/codeeditor.h"
#include "pages/coding/editor/solutiondialog.h"
#include "pages/coding/codingbanner.h"
#include "pages/coding/commandbar.h"
#include "pages/coding/coursepane.h"
#include "pages/coding/reporttabs.h"
#include "pages/coding/resultpane.h"
#include "pages/coding/stagebar.h"
#include "pages/coding/stagehistory.h"
#include "pages/coding/taskview.h"
#include "pages/coding/testrunner.h"
#include "pages/coding/trypane.h"
#include "support/base/errorhistory.h"
#include "widgets/elidedlabel.h"
#include "widgets/style.h"
#include "session/runkeys.h"

#include <QApplication>
#include <QEvent>
#include <QFileInfo>
#include <QKeyEvent>
#include <QShortcut>
#include <QSplitter>
#include <QStackedWidget>

#include <algorithm>
#include <tuple>
#include <utility>

namespace retrylab {

struct CodingPage::State
{
    std::optional<ProgramStage> stage; ///< Empty for a program outside the course.
    QList<ProgramStage> passed, failed;
    StageHistory history;                            ///< `passed` covers every version of the code.
    std::optional<Result<PythonInterpreter>> python; ///< Empty until the first search ends.
    QHash<const Assignment *, QString> storedCode;   ///< The version in the stored progress.
    Result<ProgramCommand> command = ProgramCommand{};
    QString ownPath; ///< The command's source file, if it has one.

    std::optional<HandlerTest> test;
    std::optional<QString> testedCode;         ///< Set once a test has started, even if it was cancelled.
    bool isEdited = false;                     ///< The code differs from `testedCode`.
    std::optional<bool> earlierPass;           ///< passedEarlier() for the editor's code.
    std::optional<ProgramFailure> lastFailure; ///< After a fix, the same fault is shown again.
    QList<ProgramStage> passedBeforeTest;
    std::optional<Error> error; ///< Why there is no test.
    QString message;            ///< About a program that was just created.

    /// Whether this code passed the stages up to the current one, if a test other than the shown one has decided that.
    std::optional<bool> passedEarlier(const QString &code) const
    {
        if (!stage || code == testedCode)
            return std::nullopt;
        if (const auto failures = history.failedBy(code); !failures.isEmpty() && failures.constFirst() <= *stage)
            return false;
        return history.passedBy(code).contains(*stage) ? std::optional(true) : std::nullopt;
    }
    bool lacksPython() const { return stage && python && !*python; }
};

CodingPage::CodingPage(QWidget *parent)
    : QWidget(parent), m_state(std::make_unique<State>()), m_runner(new TestRunner), m_banner(new CodingBanner),
      m_cancel(m_banner->addButton("cancelTest")), m_lookAgain(m_banner->addButton("lookForPython")),
      m_hint(m_banner->addButton("codingHint")), m_solution(m_banner->addButton("showSolution")),
      m_next(m_banner->addButton("codingNext")), m_course(new ChipButton("backToCourse", ChipButton::Look::Plain)),
      m_stages(new StageBar), m_command(new CommandBar), m_sources(new QStackedWidget), m_ownSource(new SourcePane),
      m_report(new ReportTabs), m_status(new ElidedLabel)
{
    m_runner->setParent(this);
    for (const Assignment *one : assignments()) {
        CoursePane *pane = m_courseSources[one] = new CoursePane(*one);
        pane->setObjectName(one->id + QStringLiteral("Source"));
        m_sources->addWidget(pane);
    }
    m_ownSource->setObjectName(QStringLiteral("ownSource"));
    m_status->setObjectName(QStringLiteral("codingStatus"));
    m_next->setProperty(kPrimaryProperty, true);
    auto *kill = new QShortcut(this); // Not a key press, because a text field would delete the rest of its line for Ctrl+K.
    kill->setKeys(shortcuts::kill());
    connect(kill, &QShortcut::activated, this, [this] {
        if (isTrying())
            m_report->tryPane().controlLatest(StepAction::Kill);
    });
    layOut();
    connectParts();
    switchTo({});
}

/// The parts may signal while they are destroyed, for example when the editor loses the focus.
CodingPage::~CodingPage()
{
    for (const QObject *part : findChildren<QObject *>())
        part->disconnect(this);
}

void CodingPage::layOut()
{
    auto *row = new QHBoxLayout;
    row->addWidget(m_course);
    row->addWidget(m_stages, 1);
    row->addWidget(m_command, 1);
    m_sources->addWidget(m_ownSource);
    auto *halves = new QSplitter;
    halves->addWidget(m_sources);
    halves->addWidget(m_report);
    halves->setChildrenCollapsible(false);
    halves->setSizes({4800, 5200}); // Only the ratio matters.
    QVBoxLayout *page = makePageLayout(*this);
    page->addWidget(m_banner);
    page->addLayout(row);
    page->addWidget(halves, 1);
    page->addWidget(m_status);
}

void CodingPage::connectParts()
{
    connect(m_course, &QPushButton::clicked, this, &CodingPage::courseRequested);
    connect(m_stages, &StageBar::stageRequested, this, &CodingPage::stageRequested);
    connect(m_cancel, &QPushButton::clicked, m_runner, &TestRunner::stop);
    connect(m_lookAgain, &QPushButton::clicked, this, [this] { lookForPython(); });
    connect(m_report, &ReportTabs::tabChanged, this, [this] {
        refresh();
        showMarks();
    });
    connect(&m_report->tryPane(), &TryPane::changed, this, [this] {
        if (isTrying()) {
            refreshBanner();
            showMarks();
        }
    });
    connect(&m_report->tryPane(), &TryPane::requested, this, [this] { m_report->showTab(ReportTabs::Tab::Try); });
    connect(&m_report->result(), &ResultPane::marksChanged, this, &CodingPage::showMarks);
    connect(m_hint, &QPushButton::clicked, this, &CodingPage::showHint);
    connect(m_solution, &QPushButton::clicked, this, [this] {
        if (const auto stage = m_state->stage)
            (new SolutionDialog(courseSource().editor().code(), *stage, this))->open();
    });
    connect(m_next, &QPushButton::clicked, this, [this] {
        if (const auto stage = m_state->stage)
            Q_EMIT nextRequested(*stage);
    });
    for (const SourcePane *pane : findChildren<SourcePane *>()) {
        connect(pane, &SourcePane::statusChanged, this, &CodingPage::refreshStages);
        connect(pane, &SourcePane::statusChanged, this, &CodingPage::refreshStatus);
        connect(&pane->editor(), &CodeEditor::codeChanged, this, &CodingPage::takeEdit);
    }

    connect(m_command, &CommandBar::testRequested, this, [this] {
        m_runner->stop();
        test();
    });
    connect(m_command, &CommandBar::commandChanged, this, [this] {
        clearResult();
        resolveCommand();
    });
    connect(m_command, &CommandBar::created, this, [this](const QString &message) {
        m_state->message = message;
        refresh();
    });
    connect(m_command, &CommandBar::failed, this, &CodingPage::abandonTest);

    connect(m_runner, &TestRunner::runningChanged, this, [this](bool isRunning) {
        m_ownSource->setLocked(isRunning);
        refresh();
        Q_EMIT testingChanged(isRunning);
    });
    connect(m_runner, &TestRunner::checked, this, [this](const CheckResult &result) {
        m_report->addResult(result);
        refresh();
    });
    connect(m_runner, &TestRunner::finished, this, &CodingPage::finishTest);
}

void CodingPage::showStage(ProgramStage stage)
{
    const bool isFirstVisit = m_courseSources[&assignmentOf(stage)]->load();
    if (m_state->stage != stage)
        switchTo(stage);
    if (isFirstVisit)
        loadFailures();
    if (!m_state->python || m_state->lacksPython())
        lookForPython();
}

void CodingPage::loadFailures()
{
    courseSource().file().listVersions([this](const QList<SourceVersion> &versions) {
        m_state->history.addStoredFailures(versions);
        for (const SourceVersion &version : versions) {
            if (version.kind == SourceVersion::Kind::Failed && version.stage)
                m_report->task().setFailedEarlier(*version.stage);
        }
        refresh();
    });
}

/// The handler, for a program outside the course.
const Assignment &CodingPage::assignment() const
{
    return m_state->stage ? assignmentOf(*m_state->stage) : handlerAssignment();
}

CoursePane &CodingPage::courseSource() const
{
    return *m_courseSources[&assignment()];
}

void CodingPage::showOwnProgram()
{
    if (m_state->stage)
        switchTo({});
    resolveCommand();
}

void CodingPage::switchTo(std::optional<ProgramStage> stage)
{
    m_state->stage = stage;
    m_state->lastFailure.reset();
    m_stages->setVisible(stage.has_value());
    m_command->setVisible(!stage);
    m_report->task().setStage(stage);
    m_report->tryPane().endProcesses();
    clearResult();
    const bool opensWithRace = stage && stageText(*stage).opensWithRace && !m_state->passed.contains(*stage) &&
                               !m_state->lacksPython();
    m_report->showTab(opensWithRace ? ReportTabs::Tab::Try : ReportTabs::Tab::Task);
}

/// A running test is now about other code, so it ends, and F5 starts a new one.
void CodingPage::takeEdit()
{
    refreshStages();
    if (!source())
        return;
    const QString code = source()->editor().code();
    const bool isEdited = m_state->testedCode && code != m_state->testedCode;
    if (m_state->isEdited == isEdited && m_state->earlierPass == m_state->passedEarlier(code))
        return;
    if (isEdited)
        m_runner->stop();
    refresh();
}

/// Whether the banner and the marks are those of Try it.
bool CodingPage::isTrying() const
{
    return m_report->currentTab() == ReportTabs::Tab::Try;
}

void CodingPage::setPassedStages(const QList<ProgramStage> &passed, const QString &code, const Assignment &assignment,
                                 const StageWarnings &warnings)
{
    m_state->passed.removeIf([&assignment](ProgramStage stage) { return assignment.stages().contains(stage); });
    m_state->passed += passed;
    m_state->storedCode[&assignment] = code;
    m_state->history.addStoredPasses(code, passed, warnings);
    refresh();
}

void CodingPage::offerCode(const QString &code, const Assignment &assignment)
{
    m_courseSources[&assignment]->offerCode(code);
}

bool CodingPage::isTesting() const
{
    return m_runner->isRunning();
}

/// Null if the command names no text file.
SourcePane *CodingPage::source() const
{
    Q_ASSERT(m_ownSource);
    return m_state->stage ? &courseSource() : m_state->ownPath.isEmpty() ? nullptr : m_ownSource;
}

QList<ProgramCheck> CodingPage::checks() const
{
    return m_state->stage ? assignment().checksUpTo(*m_state->stage) : assignment().checks();
}

void CodingPage::clearResult()
{
    m_state->test.reset();
    m_state->testedCode.reset();
    m_state->error.reset();
    m_state->message.clear();
    m_runner->stop();
    m_report->reset(assignment(), checks());
    if (m_report->currentTab() != ReportTabs::Tab::Checks)
        m_report->showTab(ReportTabs::Tab::Task);
    courseSource().editor().setMarks({});
    m_ownSource->editor().setMarks({});
    refresh();
}

void CodingPage::lookForPython(const std::function<void()> &done)
{
    BackgroundTask::run(
        *this, [] { return findPython(); },
        [this, done](const Result<PythonInterpreter> &python) {
            m_state->python = python;
            refresh();
            if (done)
                done();
        });
}

/// Finds the program and its source file, which the editor then shows.
void CodingPage::resolveCommand(const std::function<void()> &done)
{
    const auto resolve = [text = m_command->command()] {
        const auto command = ProgramCommand::fromText(text);
        return std::pair(command, command ? sourcePathOf(*command) : QString());
    };
    BackgroundTask::run(*this, resolve, [this, done, text = m_command->command()](const auto &resolved) {
        if (text != m_command->command())
            return done ? resolveCommand(done) : void();
        std::tie(m_state->command, m_state->ownPath) = resolved;
        if (!m_state->ownPath.isEmpty() && m_state->ownPath != m_ownSource->file().path())
            m_ownSource->open(SourceFile::at(m_state->ownPath));
        refresh();
        if (done)
            done();
    });
}

void CodingPage::test()
{
    if (isTesting())
        return m_runner->stop();
    clearResult();
    if (SourcePane *pane = source())
        pane->editor().finishComposing();
    m_report->tryPane().endProcesses();
    // Even if this test is cancelled, the failures of an earlier version no longer apply. None of them turns into a pass.
    m_state->failed.removeIf([this](ProgramStage stage) { return !m_state->passed.contains(stage); });
    m_runner->begin(assignment(), checks());
    m_report->showTab(ReportTabs::Tab::Checks);
    const std::optional<ProgramStage> stage = m_state->stage;
    if (!stage) {
        m_command->remember();
        const auto run = m_runner->unlessStopped([this] { testOwnProgram(); });
        return resolveCommand([this, run] { source() ? source()->file().sync(run) : run(); });
    }
    const auto saveAndRun = [this, run = m_runner->unlessStopped([this, stage = *stage] { testCourseFile(stage); })] {
        courseSource().file().sync(run);
    };
    if (m_state->python && *m_state->python)
        saveAndRun();
    else
        lookForPython(saveAndRun);
}

/// It tests the editor's text, even if that could not be saved.
void CodingPage::testCourseFile(ProgramStage stage)
{
    const std::optional<Error> unreadable = courseSource().file().isLoaded() ? std::nullopt : courseSource().file().error();
    if (unreadable)
        return abandonTest(*unreadable);
    if (!m_state->python || !*m_state->python) {
        m_runner->stop();
        return m_report->showTab(ReportTabs::Tab::Task);
    }
    m_state->testedCode = courseSource().editor().code();
    m_runner->run([code = courseSource().editor().code(), stage](const TestObserver &observer) {
        return testStage(code, stage, observer);
    });
}

void CodingPage::testOwnProgram()
{
    if (!m_state->command)
        return abandonTest(m_state->command.error());
    const bool isInEditor = source() && source()->file().isLoaded();
    if (const std::optional<Error> unsaved = isInEditor ? source()->file().error() : std::nullopt)
        return abandonTest(*unsaved);
    m_state->testedCode = m_ownSource->editor().code();
    m_runner->run([command = *m_state->command, cutsPower = m_command->cutsPower()](const TestObserver &observer) {
        return testCommand(command, cutsPower, observer);
    });
}

void CodingPage::abandonTest(const Error &error)
{
    clearResult();
    m_state->error = error;
    m_report->showTab(ReportTabs::Tab::Task);
}

void CodingPage::finishTest(const HandlerTest &outcome)
{
    const std::optional<ProgramStage> stage = m_state->stage;
    const QList<ProgramStage> passed = outcome.stagesWith(CheckResult::Status::Passed);
    const bool hasFailed = outcome.firstFailure() || outcome.report.trouble;
    m_state->test = outcome;
    m_state->passedBeforeTest = m_state->passed;
    if (const auto failure = outcome.firstFailure())
        m_state->lastFailure = failure;
    const auto &fixed = m_state->lastFailure;
    const bool hasStagePassed = stage && passed.contains(*stage);
    // Outside the course, the summary of all checks matters more than one run, unless a failure has just been fixed.
    m_report->showTest(outcome, hasStagePassed || (!stage && fixed)
                                    ? survivedHistory(outcome.report, stage ? *stage : assignment().stageOf(fixed->check), fixed)
                                    : QList<ExecutedStep>());
    if (stage && !outcome.report.error) {
        m_state->failed = outcome.report.trouble ? QList{*stage} : outcome.stagesWith(CheckResult::Status::Failed);
        for (const ProgramStage one : passed) {
            if (!m_state->passed.contains(one))
                m_state->passed << one;
        }
        m_state->history.record(m_state->testedCode.value_or(QString()), passed, m_state->failed,
                                warningsByStage(outcome.report));
    }
    refresh();
    if (!source() || outcome.report.error)
        return;
    showMarks();
    const std::optional<ProgramStage> open = stage ? outcome.firstOpenStage(*stage) : std::nullopt;
    const QString code = m_state->testedCode.value_or(QString());
    if (hasFailed)
        source()->file().addVersion(
            {SourceVersion::Kind::Failed, code.toUtf8(), stage ? std::optional(m_state->failed.value(0, *stage)) : stage});
    else if (open != assignment().stages().constFirst()) // A stage that could not be decided has neither passed nor failed.
        source()->file().addVersion({SourceVersion::Kind::Passed, code.toUtf8(), open ? ProgramStage(int(*open) - 1) : stage});
    if (stage)
        Q_EMIT tested(code, passed, assignment().id, warningsByStage(outcome.report));
}

/// Line numbers refer to the tested code, so nothing is marked once it has been edited.
void CodingPage::showMarks()
{
    if (!source())
        return;
    CodeEditor *editor = &source()->editor();
    if (isTrying())
        editor->setMarks(m_report->tryPane().marks());
    else if (editor->code() == m_state->testedCode)
        editor->setMarks(m_report->result().marksIn(QFileInfo(source()->file().path()).fileName()));
    else
        editor->setMarks({});
}

void CodingPage::showHint()
{
    const bool wasHidden = m_report->currentTab() != ReportTabs::Tab::Task;
    m_report->showTab(ReportTabs::Tab::Task);
    if (!wasHidden || m_report->task().shownHints() == 0) // Hints that were already shown come back first.
        m_report->task().showNextHint();
    refresh();
}

CodingHeadline CodingPage::headline() const
{
    const State &state = *m_state;
    if (isTesting()) {
        const int current = std::min(m_runner->checksDone() + 1, m_runner->checkCount());
        return {tr("Testing…"), tr("Check %1 of %2: %3").arg(current).arg(m_runner->checkCount()).arg(m_runner->currentTitle())};
    }
    if (isTrying() && !state.lacksPython())
        return m_report->tryPane().headline();
    if (state.error)
        return {tr("The test could not run."), recordError(*state.error), CodingHeadline::Tone::Warning};
    if (state.lacksPython() && state.python->error().code == ErrorCode::CannotStart)
        return {tr("Python could not be started."), state.python->error().text(), CodingHeadline::Tone::Warning};
    if (state.lacksPython())
        return {tr("Install Python to test your code."), tr("Until then, you can edit your code and go on with the course."),
                CodingHeadline::Tone::Warning};
    if (state.stage && state.earlierPass == true) {
        const bool hasWarnings = state.history.warningsOf(courseSource().editor().code()).contains(programStageId(*state.stage));
        return {tr("This version has already passed the stage."),
                stagePosition(*state.stage) + u' ' +
                    (hasWarnings ? tr("Press F5 to see its warnings.") : tr("Press F5 to test it again."))};
    }
    if (state.earlierPass == false)
        return {tr("This version failed an earlier test."), tr("Press F5 to see the failure again.")};
    if (state.test) {
        CodingHeadline result = state.stage ? stageHeadline(*state.test, *state.stage, state.passedBeforeTest)
                                            : ownProgramHeadline(*state.test);
        if (!state.isEdited)
            return result;
        const QString edited = tr("The code has changed. Press F5 to test it.");
        if (result.tone == CodingHeadline::Tone::Good)
            return {edited, tr("The previous version passed.")};
        const bool hasWarnings = result.tone == CodingHeadline::Tone::PassedWithWarnings;
        return {edited, tr("Previous version: %1 %2").arg(result.title, hasWarnings ? QString() : result.detail).trimmed()};
    }
    if (state.testedCode)
        return {tr("The test was cancelled."),
                state.isEdited ? tr("The code has changed. Press F5 to test it.") : tr("Press F5 to start it again.")};
    if (state.stage)
        return {stageText(*state.stage).goal,
                stagePosition(*state.stage) + u' ' + tr("Edit the code, then press F5 or Ctrl+R to test it.")};
    return {tr("Test my program"), state.message.isEmpty() ? trustWarning() : state.message};
}

QString CodingPage::trustWarning()
{
    return canConfine() ? QString() : tr("The program runs with your permissions, so test only programs you trust.");
}

void CodingPage::refresh()
{
    m_state->isEdited = m_state->testedCode && source() && source()->editor().code() != m_state->testedCode;
    m_state->earlierPass = m_state->passedEarlier(courseSource().editor().code());
    const State &state = *m_state;
    refreshSource();
    refreshBanner();
    m_course->setText(QStringLiteral("☰ ") + tr("Course"));
    refreshStages();
    m_report->setOutdated(state.isEdited);
    m_report->task().setPassed(state.stage && state.passed.contains(*state.stage));
    m_report->task().setWarning(state.python && !*state.python ? state.python->error().text() : QString());
    refreshStatus();
}

void CodingPage::refreshStages()
{
    const State &state = *m_state;
    if (!state.stage)
        return;
    StageBar::Results results{{}, state.failed, state.passed};
    for (CoursePane *pane : std::as_const(m_courseSources)) {
        const QString code = pane->editor().code();
        results.failed += state.history.failedBy(code);
        results.warnings.insert(
            state.history.warningsOf(pane->file().path().isEmpty() ? state.storedCode.value(&pane->assignment()) : code));
        for (const ProgramStage stage : pane->assignment().stages()) { // A file that has not been opened is taken on trust.
            if ((pane->file().path().isEmpty() ? state.passed : state.history.passedBy(code)).contains(stage))
                results.passedByShownCode << stage;
        }
    }
    m_stages->showStages(*state.stage, results);
}

void CodingPage::refreshSource()
{
    CodeEditor *editor = source() ? &source()->editor() : nullptr;
    TryPane::Target target;
    if (m_state->stage)
        target = {editor, &courseSource().file(), {}, m_state->stage};
    else if (editor && editor->isPython() && m_state->command)
        target = {editor, &m_ownSource->file(), *m_state->command};
    m_sources->setVisible(editor != nullptr);
    if (editor)
        m_sources->setCurrentWidget(editor->parentWidget());
    if (QWidget *first = m_state->stage ? static_cast<QWidget *>(editor) : m_command; first != focusProxy())
        setFocusProxy(first);
    m_report->tryPane().setTarget(target);
    m_report->setCanTry(target.editor != nullptr);
}

void CodingPage::refreshBanner()
{
    const State &state = *m_state;
    const bool isIdle = state.stage && !isTesting();
    const bool hasPassed = state.stage && state.earlierPass.value_or(state.test ? !state.test->firstOpenStage(*state.stage)
                                                                                : state.passed.contains(*state.stage) &&
                                                                                      !state.failed.contains(*state.stage));
    const bool hasHint = m_report->task().hasMoreHints() || m_report->currentTab() != ReportTabs::Tab::Task;
    const bool hadFocus = m_banner->isAncestorOf(QApplication::focusWidget());
    m_banner->setProgress(isTesting() ? (m_runner->checksDone() + 0.5) / (m_runner->checkCount() + 0.5) : 0);
    m_banner->showHeadline(headline());
    CodingBanner::offer(*m_cancel, isTesting(), tr("Cancel"));
    CodingBanner::offer(*m_lookAgain, isIdle && state.lacksPython(), tr("Look again"));
    CodingBanner::offer(*m_hint, isIdle && hasHint && !(state.test && hasPassed), tr("Hint"));
    CodingBanner::offer(*m_solution, isIdle && hasPassed && mayShowSolution(*state.stage, state.passed),
                        SolutionDialog::tr("Model solution"));
    CodingBanner::offer(*m_next, isIdle && (hasPassed || state.lacksPython()), hasPassed ? tr("Next") : tr("Skip for now"));
    if (hadFocus && !m_banner->isAncestorOf(QApplication::focusWidget())) // Its button was hidden.
        setFocus();
}

void CodingPage::refreshStatus()
{
    QStringList parts = source() ? source()->status() : QStringList();
    if (m_state->stage && m_state->python)
        parts.prepend(*m_state->python ? QStringLiteral("Python ") + (*m_state->python)->version : tr("Python unavailable"));
    if (!m_state->stage && (m_state->test || m_state->error || !m_state->message.isEmpty())) // The banner no longer shows it.
        parts << trustWarning();
    parts.removeAll(QString());
    m_status->setText(parts.join(QStringLiteral(" · ")));
}

void CodingPage::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange) {
        refresh();
        if (m_state->lacksPython()) // The instructions were translated when the search failed.
            lookForPython();
    }
    QWidget::changeEvent(event);
}

void CodingPage::step()
{
    if (isTrying())
        m_report->tryPane().controlLatest(StepAction::Step);
}

/// The keys are those of the main page.
void CodingPage::keyPressEvent(QKeyEvent *event)
{
    if (isTrying() && shortcuts::step().contains(QKeySequence(event->keyCombination())))
        step();
    else
        QWidget::keyPressEvent(event);
}

void CodingPage::hideEvent(QHideEvent *event)
{
    if (!event->spontaneous()) // A minimised window is still on this page.
        m_report->tryPane().endProcesses();
    QWidget::hideEvent(event);
}

void CodingPage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    m_banner->fitToWindow();
}

} // namespace retrylab
