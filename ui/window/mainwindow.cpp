#include "window/mainwindow.h"

#include "export/copycontroller.h"
#include "export/figuredialog.h"
#include "export/sheetdialog.h"
#include "pages/classroom/classwindow.h"
#include "pages/course/lessonsview.h"
#include "pages/lab/labview.h"
#include "pages/lab/state/labdriver.h"
#include "session/backgroundtask.h"
#include "session/failedwork.h"
#include "support/i18n/language.h"
#include "widgets/style.h"
#include "window/appearance.h"
#include "window/blankscreen.h"
#include "window/files/givenfile.h"
#include "window/files/labfiles.h"
#include "window/files/lectureexporter.h"
#include "window/files/lecturefile.h"
#include "window/files/runfiles.h"
#include "window/firstpaint.h"
#include "window/help/contexthelp.h"
#include "window/help/helpmenu.h"
#include "window/labstatus.h"
#include "window/latinkeys.h"
#include "window/lecturemenu.h"
#include "window/lectureworkflow.h"
#include "window/lessonsmenu.h"
#include "window/messagebar.h"
#include "window/pages.h"
#include "window/readonlytextguard.h"
#include "window/runbar.h"
#include "window/runcontrols.h"
#include "window/screenfitter.h"
#include "window/speedmenu.h"
#include "window/statusline.h"
#include "window/wakelock.h"
#include "window/windowzoom.h"
#include "window/workkeeper.h"
#include "widgets/screenreader.h"
#include "widgets/windowsize.h"
#include "session/runkeys.h"

#include <QAction>
#include <QBoxLayout>
#include <QCloseEvent>
#include <QCoreApplication>
#include <QDragEnterEvent>
#include <QFileInfo>
#include <QKeyEvent>
#include <QLabel>
#include <QMenuBar>
#include <QMimeData>
#include <QScreen>
#include <QSettings>
#include <QShortcut>
#include <QStatusBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr QStringView kAsks = u"asksAtDeath";

QWidget *makeToolButtons(const QList<QAction *> &actions)
{
    auto *buttons = new QWidget;
    auto *row = new QHBoxLayout(buttons);
    row->setContentsMargins({});
    for (QAction *action : actions) {
        auto *button = new QToolButton;
        button->setDefaultAction(action);
        button->setFocusPolicy(Qt::TabFocus); // After a click, Space must not repeat it.
        row->addWidget(button);
    }
    return buttons;
}
}

MainWindow::MainWindow(const QString &workerProgram, QWidget *parent)
    : QMainWindow(parent), m_session(workerProgram), m_messages(new MessageBar),
      m_router(*this, m_session, *m_messages, workerProgram, [this] { return m_controls->pace(); }),
      m_actions(this, &MainWindow::tr)
{
    m_controls = new RunControls(
        m_session, *m_messages, [this]() -> LabView & { return view(); }, this);
    // A shortcut, because a combo box with the focus would take these keys for a search.
    m_blank = new QShortcut(this);
    m_blank->setKeys({Qt::Key_Period, Qt::Key_B});
    m_blank->setAutoRepeat(false);
    m_blank->setEnabled(false);
    connect(m_blank, &QShortcut::activated, this, [this] { new BlankScreen(*this); });
    m_files = new LabFiles(this);
    connect(m_files, &LabFiles::chosen, this,
            [this](const QString &path, bool isNew) { isNew ? openGiven(path) : openAny(path); });
    connect(m_files, &LabFiles::lectureChosen, this, [this](const QString &path) {
        m_runFiles->load(path, [this](const RunFiles::Contents &file) { m_workflow->open(file); });
    });
    m_runFiles = new RunFiles(this, m_lecture, [this](bool asPage) { return shownRuns(asPage); });
    m_lectureMenu = new LectureMenu(this, *m_runFiles, workerProgram);
    m_keeper = std::make_unique<WorkKeeper>(this, m_router, m_runFiles->lecture(), *m_messages);
    m_workflow = std::make_unique<LectureWorkflow>(m_router, *m_runFiles, *m_lectureMenu, *m_messages, workerProgram);
    connect(m_workflow.get(), &LectureWorkflow::statusWanted, this, [this](const QString &text) {
        constexpr int durationMs = 8000;
        statusBar()->showMessage(text, durationMs);
        announce(*this, text);
    });
    connectRunFiles();
    connectKeeper();
    m_router.addTabs();
    m_appearance = new Appearance(this);
    connect(m_appearance, &Appearance::textSizeChanged, this, &MainWindow::retranslate);
    makeMenus();
    connectPages();

    m_status = new StatusLine;
    statusBar()->addWidget(m_status, 1);

    connect(&m_session, &LabSession::failed, m_messages, &MessageBar::show);
    connect(&m_session, &LabSession::failed, m_files, &LabFiles::noteFailure);
    connect(&m_session, &LabSession::opened, this, [this](const QString &path) {
        m_files->setCurrent(path);
        refresh();
    });
    connect(m_files, &LabFiles::startFileFound, this, [this](const QString &path, const QString &notice) {
        m_session.open(path);
        if (!notice.isEmpty())
            m_messages->notify(notice);
    });
    connect(m_files, &LabFiles::openElsewhere, this, [this] {
        m_messages->notify(tr("This lab file is also open in another Retry Lab window, so changes appear in both. To work "
                              "independently, create a new lab file."));
    });
    connect(&m_session, &LabSession::stateChanged, this, &MainWindow::refresh);
    connect(
        &m_session, &LabSession::timelineReset, this, [] { FailedWorkList::instance().retryAll(); }, Qt::QueuedConnection);
    connect(&m_session, &LabSession::timelineGrew, this, [this] {
        // An error within a run appears in its timeline, and also in the message bar.
        const Moment &now = m_session.timeline().latest();
        const std::pair said(now.fold(), now.errorAt());
        if (now.error() && std::exchange(m_toldInRun, said) != said) // Only once, so that it does not replace a later message.
            m_messages->show(*now.error());
        m_controls->updateEnabled(); // Not a full update, because this runs 30 times a second.
    });
    setAcceptDrops(true);
    new ContextHelp(this);
    m_zoom = new WindowZoom(*this);
    m_wakeLock = new WakeLock(this);
    new LatinKeys(*this);
    new ReadOnlyTextGuard(this);
    connect(new ScreenFitter(*this), &ScreenFitter::screenChanged, m_appearance, &Appearance::followScreen);
    retranslate();
    resizeWithinScreen(*this, {1366, 768});
}

MainWindow::~MainWindow() = default;

void MainWindow::connectRunFiles()
{
    connect(&m_runFiles->lecture(), &LectureFile::fileUsed, m_files, &LabFiles::rememberLecture);
    connect(m_runFiles, &RunFiles::runFileUsed, m_files, &LabFiles::rememberLecture);
    connect(m_runFiles, &RunFiles::failed, m_messages, &MessageBar::show);
    connect(m_runFiles, &RunFiles::hintWanted, m_messages, &MessageBar::hint);
    connect(m_runFiles, &RunFiles::activityChanged, m_messages, &MessageBar::setActivity);
    connect(m_runFiles, &RunFiles::progressed, m_messages, &MessageBar::setProgress);
    connect(m_messages, &MessageBar::cancelClicked, m_runFiles, &RunFiles::cancelWanted);
    connect(m_runFiles, &RunFiles::failed, this, &MainWindow::openLabIfNone);
    connect(m_runFiles, &RunFiles::cancelWanted, this, &MainWindow::openLabIfNone);
    connect(m_workflow.get(), &LectureWorkflow::projectorWanted, this, &MainWindow::setProjecting);
}

/// The app may have been started with a run file.
void MainWindow::openLabIfNone()
{
    if (m_session.file().isEmpty())
        openLastFile(LabFiles::last());
}

QList<SavedRun> MainWindow::shownRuns(bool asPage) const
{
    if (asPage && m_router.isLectureShown())
        return m_lecture.slides();
    const PageView *page = m_router.pages().current();
    QList<SavedRun> runs;
    for (const Recording &run : page ? page->runs() : QList<Recording>())
        runs.append({run});
    return runs;
}

Presentation &MainWindow::presentation()
{
    return m_workflow->presentation();
}

void MainWindow::connectKeeper()
{
    connect(m_keeper.get(), &WorkKeeper::settingsWanted, this, &MainWindow::saveSettings);
    connect(m_keeper.get(), &WorkKeeper::settingsRestored, this, [this] {
        Language::use(QSettings().value(QStringLiteral("language")).toString());
        Appearance::applySaved();
        restoreSettings();
        m_asks->setChecked(QSettings().value(kAsks, true).toBool());
        view().setAsks(m_asks->isChecked());
    });
    connect(m_keeper.get(), &WorkKeeper::lectureRestored, this, [this](const UnsavedWork &work) {
        m_workflow->showLecture({work.lecture, work.lecturePath, work.lectureModified}, false);
    });
}

void MainWindow::startRecovery(const QStringList &roots)
{
    m_keeper->start(roots);
}

/// Connects the pages to the menus and the toolbar.
void MainWindow::connectPages()
{
    connect(&m_router, &PageRouter::pageShown, this, [this](PageView *page) {
        m_controls->setPage(m_router.isLabShown() ? nullptr : page);
        for (QAction *action : std::as_const(m_labActions))
            action->setVisible(m_router.isLabShown());
        showWhatIfButton();
        if (m_presenting)
            setFocus(); // Keeps the presenter's keys away from the fields until one is clicked.
        if (m_presenting)
            m_workflow->followPage();
        updatePresentButton();
        updateStatus();
    });
    connect(&m_router, &PageRouter::labCreated, this, [this](LabView *lab) {
        connect(&lab->settings(), &ExperimentModel::edited, this, &MainWindow::refresh);
        connect(&lab->settings(), &ExperimentModel::originChanged, this, &MainWindow::refresh);
        connect(&lab->settings(), &ExperimentModel::changed, this, &MainWindow::updateStatus);
        connect(lab, &LabView::subjectChanged, this, [this, lab] {
            m_controls->setShowsLiveRun(lab->subject() == PageSubject::LiveRun);
            updateStatus();
        });
        connect(&lab->playback(), &PlaybackModel::momentChanged, this, &MainWindow::updateStatus);
        const auto block = [this, lab] { m_controls->setBlocked(lab->predictions().blocksRun()); };
        connect(&lab->predictions(), &PredictionController::liveQuestionChanged, this, block);
        connect(&lab->predictions(), &PredictionController::modeChanged, this, block);
        connect(lab, &LabView::continueWanted, m_controls, &RunControls::goOn);
        connect(lab, &LabView::exitWanted, this, [this] { setPresenting(false); });
        lab->setAsks(m_asks->isChecked());
        lab->setAnimated(m_appearance->isAnimated());
        connect(m_appearance, &Appearance::animatedChanged, lab, &LabView::setAnimated);
        lab->predictions().setRequired(m_lessonsMenu->hidesOutcomes());
        lab->setRunAction(m_controls->runAction());
        m_whatIf = m_tools->addButton(lab->panelAction(PanelToggles::WhatIf));
        m_whatIf->hide();
        m_tools->setReserved(m_whatIf, false);
        m_runMenu->insertActions(m_labRunPlace, lab->runActions());
        m_viewMenu->insertAction(m_labViewPlace, lab->panelAction(PanelToggles::Guarantees));
        m_labActions = lab->runActions() << lab->panelAction(PanelToggles::Guarantees);
        // Deferred, because the other language's name loads another font.
        FirstPaint::then(*menuBar(), [this] { menuBar()->addAction(m_appearance->languageAction()); });
        menuBar()->update();
    });
    connect(&m_router, &PageRouter::lessonsCreated, this, [this](LessonsView *lessons) {
        lessons->setHidesOutcomes(m_lessonsMenu->hidesOutcomes());
        lessons->setOwnLessons(m_lessonsMenu->ownLessons());
    });
    connect(&m_lecture, &LectureDocument::replaced, this, &MainWindow::updatePresentButton);
    connect(&m_router, &PageRouter::manualWanted, m_helpMenu, &HelpMenu::showPage);
}

/// It is the primary button of the Lecture page.
void MainWindow::updatePresentButton()
{
    m_presentButton->setProperty(kPrimaryProperty, m_router.isLectureShown() && m_lecture.isOpen());
    m_presentButton->update();
}

/// A presentation hides the lab's set-up behind this button.
void MainWindow::showWhatIfButton()
{
    if (!m_whatIf)
        return;
    m_whatIf->setVisible(m_presenting && m_router.isLabShown());
    m_tools->setTexts(m_whatIf, {m_whatIf->text()});
}

void MainWindow::useLessons(const QString &directory)
{
    m_lessonsMenu->useLessons(directory);
}

void MainWindow::makeMenus()
{
    QAction *quit = m_actions.add(QKeySequence::Quit, QT_TR_NOOP("Quit"), QT_TR_NOOP("Quit Retry Lab and stop all workers"),
                                  [this] { close(); });
    QAction *figure = m_actions.add(Qt::CTRL | Qt::Key_E, QT_TR_NOOP("This page as a figure…"),
                                    QT_TR_NOOP("Export this page as PNG, PDF or SVG"), [this] { showFigure(); });
    QAction *tables = m_actions.add(Qt::CTRL | Qt::SHIFT | Qt::Key_E, QT_TR_NOOP("This page’s tables as text…"),
                                    QT_TR_NOOP("Export this page’s tables as CSV, Markdown, LaTeX or JSON"),
                                    [this] { showSheets(); });
    m_present = m_actions.add({}, QT_TR_NOOP("Present"), QT_TR_NOOP("Present with large text, high contrast and fewer controls"),
                              [this] { setPresenting(!m_presenting); });
    m_present->setShortcuts(shortcuts::present());

    m_asks = m_actions.add({}, QT_TR_NOOP("Pause for a prediction"),
                           QT_TR_NOOP("Pause the run at the kill so that you can predict the outcome"),
                           [this] { view().setAsks(m_asks->isChecked()); });
    m_asks->setObjectName(QStringLiteral("asks"));
    m_asks->setCheckable(true);
    m_asks->setChecked(QSettings().value(kAsks, true).toBool());
    m_defaults = m_actions.add({}, QT_TR_NOOP("Default settings"),
                               QT_TR_NOOP("Restore all experiment settings to their defaults"), [this] {
                                   showPage(Page::Lab);
                                   view().settings().giveBack();
                                   view().setExperiment(ExperimentModel::defaults());
                               });
    m_defaults->setObjectName(QStringLiteral("defaultSettings"));

    m_fileMenu = menuBar()->addMenu(QString());
    m_files->addTo(*m_fileMenu);
    m_fileMenu->addSeparator();
    m_runFiles->addTo(*m_fileMenu);
    auto *copy = new CopyController(this);
    m_fileMenu->addAction(copy->action());
    m_exportMenu = m_fileMenu->addMenu(QString());
    m_exportMenu->addActions({figure, tables, m_runFiles->pageAction()});
    m_exportMenu->addSeparator();
    m_exportMenu->addMenu(m_lectureMenu->exportMenu());
    m_fileMenu->addSeparator();
    m_keeper->offer().addTo(*m_fileMenu);
    m_fileMenu->addSeparator();
    m_fileMenu->addAction(quit);
    m_runMenu = menuBar()->addMenu(QString());
    m_runMenu->addActions(m_controls->actions());
    m_runMenu->addMenu(m_controls->speedMenu());
    m_runMenu->addSeparator();
    m_runMenu->addAction(m_controls->backAction());
    m_labRunPlace = m_runMenu->addSeparator();
    m_runMenu->addMenu(m_controls->clockMenu());
    m_runMenu->addSeparator();
    m_runMenu->addActions({m_asks, m_defaults});
    m_viewMenu = menuBar()->addMenu(QString());
    m_labViewPlace = m_viewMenu->addSeparator();
    m_appearance->addTo(*m_viewMenu);
    m_viewMenu->addAction(m_present);
    menuBar()->addMenu(m_lectureMenu);
    m_lessonsMenu = new LessonsMenu(this);
    menuBar()->addMenu(m_lessonsMenu);
    connect(m_lessonsMenu, &LessonsMenu::hideChanged, this, [this](bool hides) {
        view().predictions().setRequired(hides);
        m_router.lessons().setHidesOutcomes(hides);
    });
    connect(m_lessonsMenu, &LessonsMenu::ownLessonsChanged, this, [this](const QString &directory) {
        showPage(Page::Lessons);
        m_router.lessons().setOwnLessons(directory);
    });
    connect(m_lessonsMenu, &LessonsMenu::newLessonRequested, this, [this](const QString &folder) {
        connect(&m_router.lessons(), &LessonsView::lessonMade, m_lessonsMenu, &LessonsMenu::remember, Qt::UniqueConnection);
        m_router.lessons().makeOwnLesson(folder);
    });
    connect(m_lessonsMenu, &LessonsMenu::ownProgramRequested, &m_router, &PageRouter::showOwnProgram);
    connect(m_lessonsMenu, &LessonsMenu::handInRequested, this, [this] { m_router.lessons().handIn().start(); });
    connect(m_lessonsMenu, &LessonsMenu::classRequested, this, &MainWindow::showClass);
    connect(m_lessonsMenu, &LessonsMenu::forgetRequested, this, [this] { m_router.lessons().forgetProgress(); });
    m_helpMenu = new HelpMenu(this);
    connect(m_helpMenu, &HelpMenu::hintWanted, m_messages, &MessageBar::hint);
    menuBar()->addMenu(m_helpMenu);

    m_tools = new RunBar;
    QWidget *buttons = makeToolButtons({copy->pageAction(), m_present});
    m_presentButton = buttons->findChildren<QToolButton *>().constLast();
    m_presentButton->setObjectName(QStringLiteral("presentButton"));
    m_router.pages().addTools(m_tools, buttons);
    m_controls->addTo(*m_tools);
    QToolButton *exit = m_tools->addButton(m_present);
    exit->hide();
    m_tools->setReserved(exit, false);
    addActions(findChildren<QAction *>(Qt::FindDirectChildrenOnly)); // Their shortcuts also work while the menus are hidden.
}

// ---- texts and state ----

void MainWindow::retranslate()
{
    m_actions.retranslate();
    m_controls->retranslate();
    m_files->retranslate();
    m_runFiles->retranslate();
    m_keeper->offer().retranslate();
    m_lectureMenu->retranslate();
    m_appearance->retranslate();
    m_router.retranslate();
    m_fileMenu->setTitle(tr("&File"));
    m_exportMenu->setTitle(tr("Export"));
    m_runMenu->setTitle(tr("&Run"));
    m_viewMenu->setTitle(tr("&View"));
    m_tools->setAccessibleName(tr("Tools"));
    updateStatus();
}

void MainWindow::refresh()
{
    m_controls->update();
    updateStatus();
}

void MainWindow::updateStatus()
{
    // The other pages have settings and workers of their own.
    const LabView *lab = m_router.isLabShown() && m_router.pages().current() ? &view() : nullptr;
    const QStringList status = lab ? subjectStatus(*lab) : QStringList();
    m_status->setTexts(status.join(QStringLiteral("  ·  ")), fileStatus(m_session, lab));
    const bool showsLabFile = lab && lab->playback().isLive() && !lab->showsTwoRuns() && m_session.copy().isEmpty();
    setWindowTitle(!showsLabFile || m_session.file().isEmpty()
                       ? tr("Retry Lab")
                       : QStringLiteral("%1 – %2").arg(QFileInfo(m_session.file()).fileName(), tr("Retry Lab")));
}

void MainWindow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        retranslate();
    QMainWindow::changeEvent(event);
}

// ---- files ----

void MainWindow::openFile(const QString &path, bool mayMake)
{
    m_messages->clear();
    view(); // The lab page must exist before the session's first event.
    m_session.open(path, mayMake);
}

void MainWindow::openLastFile(const QString &path)
{
    view(); // The lab page must exist before the session's first event.
    m_files->startWith(path);
}

void MainWindow::openGiven(const QString &path, bool mayMake)
{
    const auto openRuns = [this](const RunFiles::Contents &file) {
        m_workflow->open(file);
        openLabIfNone();
    };
    m_runFiles->load(path, openRuns, [this, path, mayMake] { openFile(path, mayMake); });
}

void MainWindow::dragEnterEvent(QDragEnterEvent *event)
{
    if (!LabFiles::dragged(*event->mimeData()).isEmpty())
        event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent *event)
{
    openAny(LabFiles::dragged(*event->mimeData()));
}

void MainWindow::openAny(const QString &path, bool mayMake)
{
    const auto open = [this, path, mayMake](const Result<GivenFile> &kind) {
        if (kind && *kind == GivenFile::LabFileOrRuns)
            return openGiven(path, mayMake);
        openLabIfNone();
        kind ? showClass(path) : m_messages->show(kind.error());
    };
    BackgroundTask::run(
        *this, [path] { return classifyGivenFile(path); }, open);
}

void MainWindow::showClass(const QString &folder)
{
    for (ClassWindow *open : findChildren<ClassWindow *>()) {
        if (open->isVisible() && open->shows(folder))
            return open->showAgain();
    }
    auto *window = new ClassWindow(folder, m_lessonsMenu->ownLessons(), this);
    new CopyController(window);
    connect(window, &ClassWindow::tablesWanted, window,
            [window](const QList<std::pair<QString, Sheet>> &sheets, const SheetReload &reload) {
                auto *dialog = new SheetDialog(sheets, window);
                dialog->setInputs(window->inputPaths());
                dialog->setReload(reload);
                reload ? dialog->open() : dialog->show(); // Modal, so that the assignment and the hidden names stay as previewed.
            });
    window->show();
}

// ---- for a lecture ----

/// Exports the current page.
void MainWindow::showFigure()
{
    const PageView *page = m_router.pages().current();
    const FigureContent content = page ? page->figureContent() : FigureContent();
    if (content.parts().isEmpty())
        return m_messages->hint(tr("This page has nothing to export as a figure yet."));
    (new FigureDialog(content, colorsOf(palette()).dark ? Scheme::Dark : Scheme::Light, this))->show();
}

void MainWindow::showSheets()
{
    const PageView *page = m_router.pages().current();
    const auto sheets = page ? page->sheets() : QList<std::pair<QString, Sheet>>();
    if (sheets.isEmpty())
        return m_messages->hint(tr("There is no table on this page yet."));
    (new SheetDialog(sheets, this))->show();
}

void MainWindow::setPresenting(bool presenting)
{
    if (!presenting || m_presenting || !m_workflow->presentShownSlides())
        setProjecting(presenting);
}

void MainWindow::setProjecting(bool presenting)
{
    if (presenting == m_presenting)
        return;
    if (!presenting)
        m_workflow->pausePresentation();
    m_presenting = presenting;
    m_blank->setEnabled(presenting);
    for (ExportDialog *dialog : findChildren<ExportDialog *>(Qt::FindDirectChildrenOnly)) // It would cover the slides.
        dialog->setVisible(!presenting);
    menuBar()->setVisible(!presenting);
    statusBar()->setVisible(!presenting);
    m_router.pages().setPresenting(presenting);
    m_zoom->setEnabled(!presenting);
    m_wakeLock->setHeld(presenting);
    m_tools->buttonFor(m_present)->setVisible(presenting);
    if (presenting) {
        m_present->setShortcuts(shortcuts::present() << Qt::Key_Escape);
        m_actions.reword(m_present, QT_TR_NOOP("Exit presentation"), QT_TR_NOOP("Return to the normal view"));
        m_present->setIconText(QKeySequence(Qt::Key_Escape).toString(QKeySequence::NativeText)); // Short, on the toolbar.
    } else {
        m_present->setShortcuts(shortcuts::present());
        m_present->setIconText({});
        m_actions.reword(m_present, QT_TR_NOOP("Present"),
                         QT_TR_NOOP("Present with large text, high contrast and fewer controls"));
    }
    m_tools->setTexts(m_tools->buttonFor(m_present), {m_present->iconText()});
    view().setPresenting(presenting);
    showWhatIfButton();
    m_controls->setPresenting(presenting);
    if (presenting)
        setFocus(); // The arrow keys must not change a field.
    m_appearance->setPresenting(presenting);
    setWindowState(presenting ? windowState() | Qt::WindowFullScreen : windowState() & ~Qt::WindowFullScreen);
    if (!presenting)
        m_workflow->returnFromPresentation();
}

// ---- settings ----

void MainWindow::restoreSettings()
{
    const QSettings settings;
    m_appearance->restore();
    m_controls->restore(settings);
    m_files->restore(settings);
    restoreGeometry(settings.value(QStringLiteral("geometry")).toByteArray());
    if (const QSize room = screen()->availableSize(); size() != size().boundedTo(room))
        resize(size().boundedTo(room)); // The last screen was larger.

    m_router.restore(settings);
}

void MainWindow::reportSettingsProblem(const Error &error)
{
    m_messages->showUntilClosed(error);
}

void MainWindow::saveSettings()
{
    setPresenting(false); // Save the normal window state.
    QSettings settings;
    m_appearance->save(settings);
    m_controls->save(settings);
    m_files->save(settings);
    settings.setValue(kAsks, m_asks->isChecked());
    m_router.save(settings);
    settings.setValue(QStringLiteral("geometry"), saveGeometry());
}

/// Receives the keys that the focused widget ignores. Remote controls send Space, arrow keys and Shift+F5.
void MainWindow::keyPressEvent(QKeyEvent *event)
{
    const int key = m_presenting && !event->isAutoRepeat() ? event->key() : 0;
    const LabDriver *driver = key == Qt::Key_Space && m_router.isLabShown() ? view().playback().driver() : nullptr;
    const bool hasNothingToRun = driver && driver->plannedRun() &&
                                 (driver->plannedRun()->events.isEmpty() || m_workflow->presentsPage());
    if (key == Qt::Key_Right || key == Qt::Key_Down || hasNothingToRun)
        m_controls->turnPage(1);
    else if (event->key() == Qt::Key_F5 && m_router.isLectureShown()) // With Shift.
        m_router.lecture().start();
    else if (key == Qt::Key_Left || key == Qt::Key_Up)
        m_controls->turnPage(-1);
    else if (key != Qt::Key_Space)
        QMainWindow::keyPressEvent(event);
    else if (!m_router.isLessonAsking())
        m_controls->actions().constFirst()->trigger();
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (auto *exporter = findChild<LectureExporter *>()) { // If it fails, the window stays open and shows why.
        connect(exporter, &LectureExporter::succeeded, this, &QWidget::close, Qt::UniqueConnection);
        m_messages->hint(tr("Retry Lab will quit when the export has finished."));
        return event->ignore();
    }
    for (ClassWindow *results : findChildren<ClassWindow *>()) {
        if (results->isVisible() && results->hasUnsavedGrades()) {
            results->raise();
            results->closeWhenSaved([this] { close(); });
            return event->ignore();
        }
    }
    event->setAccepted(m_keeper->mayQuit());
    if (event->isAccepted()) // Qt would wait for every other top-level widget, even for an invisible one that draws a figure.
        QMetaObject::invokeMethod(qApp, &QCoreApplication::quit, Qt::QueuedConnection);
}

} // namespace retrylab
