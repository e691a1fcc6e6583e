// The window's pages: how each is made, and what leads from one to another.
#include "window/mainwindow.h"

#include "breakpage/breakview.h"
#include "durability/workload.h"
#include "experiment/savedexperiment.h"
#include "killpage/labview.h"
#include "lessonspage/lessonsview.h"
#include "lessonspage/taskbar.h"
#include "platform/datafolder.h"
#include "powercutpage/powercuttab.h"
#include "retentionpage/retentionview.h"
#include "window/appearance.h"
#include "window/firstpaint.h"
#include "window/helpmenu.h"
#include "window/lessonsmenu.h"
#include "window/manual.h"
#include "window/messagebar.h"
#include "window/pages.h"
#include "window/runcontrols.h"
#include "window/tour.h"

#include <QAction>
#include <QDir>
#include <QJsonDocument>
#include <QSettings>
#include <QToolBar>

#include <algorithm>

namespace retrylab {

MainWindow::Tab MainWindow::tabOf(Page page)
{
    switch (page) {
    case Page::Lessons:
        return {QT_TR_NOOP("Lessons"), QT_TR_NOOP("Lessons and exercises: read, predict, run and compare"),
                &MainWindow::makeLessons};
    case Page::Lab:
        return {QT_TR_NOOP("Kill a process"), QT_TR_NOOP("Kill a worker at any step and let the clients retry"),
                &MainWindow::makeLab};
    case Page::Break:
        return {QT_TR_NOOP("Break a design"),
                QT_TR_NOOP("Test a design with kills, interleavings and random faults, or build your own"),
                &MainWindow::makeBreak};
    case Page::PowerCut:
        return {QT_TR_NOOP("Cut the power"), QT_TR_NOOP("Use a disk model to simulate what a power cut can leave on disk"),
                &MainWindow::makePowerCut};
    case Page::Retention:
        return {QT_TR_NOOP("Retention"), QT_TR_NOOP("Compare how long records are kept with how long clients may retry"),
                &MainWindow::makeRetention};
    }
    return {};
}

void MainWindow::addTab(Page page)
{
    const Tab tab = tabOf(page);
    m_pageActions << m_actions.add(Qt::CTRL | Qt::Key(Qt::Key_1 + int(page)), tab.name, tab.tip,
                                   [this, page] { showPage(page); });
    m_pages->add(m_pageActions.constLast(), [this, page, make = tab.makePage] {
        PageView *view = (this->*make)();
        view->showExample();
        connect(view, &PageView::failed, m_messages, &MessageBar::show);
        connect(view, &PageView::replayRequested, this, [this, page](const Experiment &experiment) { replay(experiment, page); });
        return view;
    });
}

void MainWindow::showPage(Page page)
{
    m_pages->turnTo(int(page));
}

void MainWindow::showLastPage()
{
    m_pages->turnTo(QSettings().value(QStringLiteral("page"), int(Page::Lab)).toInt()); // Ignores an unknown index.
}

LabView &MainWindow::view()
{
    m_pages->need(int(Page::Lab));
    return *m_view;
}

PageView *MainWindow::makeLab()
{
    m_view = new LabView(m_session);
    m_view->restoreLayout(m_layout);
    const QByteArray saved = QSettings().value(QStringLiteral("experiment")).toByteArray();
    if (const QJsonDocument json = QJsonDocument::fromJson(saved); json.isObject())
        m_view->setExperiment(experimentFromSaved(json.object(), m_view->experiment()));
    m_view->settings().setOwnDesigns(m_designs.runnable());
    connect(&m_view->settings(), &ExperimentModel::edited, this, &MainWindow::refresh);
    connect(m_view, &LabView::goOnWanted, m_controls, &RunControls::goOn);
    connect(m_view, &LabView::caseWanted, this, [this](const Experiment &experiment, const std::function<QString()> &from) {
        view().borrow(experiment, from);
        m_session.start(experiment, m_controls->pace());
    });
    connect(m_view, &LabView::tourWanted, this, &MainWindow::showRound);
    if (!QSettings().contains(QStringLiteral("geometry"))) // The very first start.
        m_view->offerTour();
    m_view->setAsks(m_asks->isChecked());
    m_view->setHidesOutcomes(m_lessonsMenu->hidesOutcomes());
    m_tools->update();                  // This page is not painted if the app resumes on another one.
    FirstPaint::then(*m_tools, [this] { // One is in the other language's letters: another font to load.
        if (!m_presenting)
            m_tools->addActions(m_appearance->quickActions());
    });
    return m_view;
}

PageView *MainWindow::makeBreak()
{
    auto *page = new BreakView(m_designs, m_workerProgram);
    page->follow(view().experiment());
    return page;
}

PageView *MainWindow::makePowerCut()
{
    auto *powerCut = new PowerCutTab(levelWorkload(view().experiment().file, false));
    connect(powerCut, &PowerCutTab::modelRequested, m_helpMenu,
            [this] { m_helpMenu->showPage(QStringLiteral("failure-model.md#") + headingAnchor(tr("Power cuts"))); });
    connect(powerCut, &PowerCutTab::goOnRequested, this, &MainWindow::goOn);
    return powerCut;
}

PageView *MainWindow::makeRetention()
{
    return new RetentionView(m_workerProgram);
}

PageView *MainWindow::makeLessons()
{
    m_lessons = new LessonsView(m_workerProgram, QDir(dataFolder()).filePath(QStringLiteral("progress.json")));
    m_lessons->setHidesOutcomes(m_lessonsMenu->hidesOutcomes());
    m_lessons->setOwnLessons(m_lessonsMenu->ownLessons());
    connect(m_lessons, &LessonsView::taskWanted, this,
            [this](const std::shared_ptr<const Lesson> &lesson, const QString &question) {
                showPage(Page::Lab);
                m_tour->end();
                m_task->begin(lesson, question);
            });
    connect(m_lessons, &LessonsView::handedIn, this, [this](const QString &path, const QStringList &unfinished) {
        QString message = tr("Hand-in saved to %1").arg(QDir::toNativeSeparators(path));
        if (!unfinished.isEmpty())
            message += u'\n' +
                       tr("Not included, because these answers have not been run or solved yet: %1.").arg(unfinished.join(u"; "));
        m_messages->hint(message);
    });
    return m_lessons;
}

void MainWindow::showRound()
{
    showPage(Page::Lab);
    m_task->end();
    leaveCut();
    m_tour->begin(m_controls->actions().sliced(1)); // All but Run.
}

/// What the learner is to break is lent to the lab, like everything that comes from another page.
void MainWindow::connectTask()
{
    connect(m_tour, &Tour::lessonsWanted, this, [this] { showPage(Page::Lessons); });
    connect(m_task, &TaskBar::experimentWanted, this, [this](const Experiment &experiment) {
        leaveCut();
        if (!experiment.schedule.isEmpty())
            return replay(experiment, Page::Lessons);
        lend(experiment, Page::Lessons);
        m_session.reset(experiment); // With the last run on the page, it could look solved.
    });
    connect(m_task, &TaskBar::solved, this, [this](const QString &lesson, const QString &question, const AnswerRecord &record) {
        lessons().takeSolved(lesson, question, record);
    });
    connect(m_task, &TaskBar::left, this, [this] {
        m_task->end();
        view().settings().giveBack();
        showPage(Page::Lessons);
    });
}

LessonsView &MainWindow::lessons()
{
    m_pages->need(int(Page::Lessons));
    return *m_lessons;
}

void MainWindow::useLessons(const QString &directory)
{
    m_lessonsMenu->useLessons(directory);
}

/// The lab shows another page's experiment. The design that the user's own was compared with has no part in it.
void MainWindow::lend(const Experiment &experiment, Page from)
{
    view().borrow(experiment, [this, from] { return nameOf(from); });
}

/// The state becomes the lab file, and the client whose request was under way asks again. Reset leads back.
void MainWindow::goOn(const DiskState &state, const FileSettings &settings, const PowerCut &cut)
{
    if (m_session.file().isEmpty())
        return m_messages->show({ErrorCode::NoLabFile, {}, {}});
    showPage(Page::Lab);
    Experiment experiment = view().experiment();
    if (m_beforeCut.isEmpty())
        m_beforeCut = m_session.file();
    experiment.design = *findDesign(u"one-commit");
    experiment.retryDesign.reset();
    experiment.killGap.reset();
    experiment.killOp.reset();
    experiment.forgetSchedule();
    const int lockWaitMs = experiment.file.lockWaitMs;
    experiment.file = settings;
    experiment.file.lockWaitMs = lockWaitMs;
    experiment.clients = 1;
    experiment.request = workloadRequest(std::max(1, cut.request));
    experiment.emptyFirst = false;
    lend(experiment, Page::PowerCut);
    for (int n = 1; n <= cut.request; ++n)
        experiment.madeFor.insert(n, workloadRequest(n));
    experiment.powerCut = cut;
    m_session.goOn(state, experiment, m_controls->pace());
    m_messages->hint(
        tr("The lab file now holds the state left by the power cut. Click Reset to return to your own file and experiment."));
}

void MainWindow::leaveCut()
{
    if (m_beforeCut.isEmpty())
        return;
    m_beforeCut.clear();
    view().settings().giveBack();
}

QString MainWindow::nameOf(Page page) const
{
    return m_pageActions[int(page)]->text();
}

/// Paused at the start of the schedule that the experiment has.
void MainWindow::replay(const Experiment &experiment, Page from)
{
    showPage(Page::Lab);
    lend(experiment, from);
    m_session.start(experiment, Run::Paused);
}

} // namespace retrylab
