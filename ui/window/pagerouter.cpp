#include "window/pagerouter.h"

#include "breakpage/breakview.h"
#include "durability/workload.h"
#include "experiment/savedexperiment.h"
#include "killpage/labview.h"
#include "lessonspage/lessonsview.h"
#include "lessonspage/taskbar.h"
#include "platform/datafolder.h"
#include "powercutpage/powercuttab.h"
#include "retentionpage/retentionview.h"
#include "window/manual.h"
#include "window/messagebar.h"
#include "window/pages.h"
#include "window/tour.h"

#include <QAction>
#include <QDir>
#include <QJsonDocument>
#include <QMainWindow>
#include <QSettings>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
QWidget *stackVertically(const QList<QWidget *> &widgets)
{
    auto *stack = new QWidget;
    auto *layout = new QVBoxLayout(stack);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    for (QWidget *widget : widgets)
        layout->addWidget(widget);
    return stack;
}
} // namespace

PageRouter::PageRouter(QMainWindow &window, LabSession &session, MessageBar &messages, QString workerProgram,
                       std::function<int()> pace)
    : m_session(session), m_messages(messages), m_workerProgram(std::move(workerProgram)), m_pace(std::move(pace)),
      m_task(new TaskBar(session)), m_tour(new Tour(session, [this]() -> LabView & { return lab(); })),
      m_pages(new Pages(stackVertically({&messages, m_task, m_tour}))), m_actions(&window, &PageRouter::tr)
{
    window.setCentralWidget(m_pages);
    connect(m_pages, &Pages::turned, this, [this](int index) {
        QSettings().setValue(QStringLiteral("page"), index);
        m_messages.clear();
        m_task->setVisible(m_task->isActive() && isLabShown());
        m_tour->setVisible(m_tour->isOn() && isLabShown());
        Q_EMIT pageShown(m_pages->current());
        if (m_lab)
            m_pages->current()->follow(m_lab->experiment());
    });
    connect(m_tour, &Tour::lessonsWanted, this, [this] { showPage(Page::Lessons); });
    connect(&m_designs, &DesignShelf::failed, &m_messages, &MessageBar::show);
    connect(&m_designs, &DesignShelf::changed, this, [this] {
        if (m_lab)
            m_lab->settings().setOwnDesigns(m_designs.runnable());
    });
    connectTask();
}

PageRouter::Tab PageRouter::tabOf(Page page)
{
    switch (page) {
    case Page::Lessons:
        return {QT_TR_NOOP("Lessons"), QT_TR_NOOP("Lessons and exercises: read, predict, run and compare"),
                &PageRouter::makeLessons};
    case Page::Lab:
        return {QT_TR_NOOP("Kill a process"), QT_TR_NOOP("Kill a worker at any step and let the clients retry"),
                &PageRouter::makeLab};
    case Page::Break:
        return {QT_TR_NOOP("Break a design"),
                QT_TR_NOOP("Test a design with kills, interleavings and random faults, or build your own"),
                &PageRouter::makeBreak};
    case Page::PowerCut:
        return {QT_TR_NOOP("Cut the power"), QT_TR_NOOP("Use a disk model to simulate what a power cut can leave on disk"),
                &PageRouter::makePowerCut};
    case Page::Retention:
        return {QT_TR_NOOP("Retention"), QT_TR_NOOP("Compare how long records are kept with how long clients may retry"),
                &PageRouter::makeRetention};
    }
    return {};
}

void PageRouter::addTabs()
{
    for (int index = 0; index <= int(Page::Retention); ++index) {
        const auto page = Page(index);
        const Tab tab = tabOf(page);
        m_pageActions << m_actions.add(Qt::CTRL | Qt::Key(Qt::Key_1 + index), tab.name, tab.tip,
                                       [this, page] { showPage(page); });
        m_pages->add(m_pageActions.constLast(), [this, page, make = tab.makePage] {
            PageView *view = (this->*make)();
            view->showExample();
            connect(view, &PageView::failed, &m_messages, &MessageBar::show);
            connect(view, &PageView::replayRequested, this,
                    [this, page](const Experiment &experiment) { replay(experiment, page); });
            return view;
        });
    }
    m_pages->beginWith(int(Page::Lab));
}

void PageRouter::showPage(Page page)
{
    m_pages->turnTo(int(page));
}

void PageRouter::showLastPage()
{
    m_pages->turnTo(QSettings().value(QStringLiteral("page"), int(Page::Lab)).toInt()); // Ignores an unknown index.
}

LabView &PageRouter::lab()
{
    m_pages->need(int(Page::Lab));
    return *m_lab;
}

bool PageRouter::isLabShown() const
{
    return m_pages->current() == m_lab;
}

bool PageRouter::isLessonAsking() const
{
    return m_lessons && m_pages->current() == m_lessons && m_lessons->asksFirst();
}

PageView *PageRouter::makeLab()
{
    m_lab = new LabView(m_session);
    m_lab->restoreLayout(m_labLayout);
    const QByteArray saved = QSettings().value(QStringLiteral("experiment")).toByteArray();
    if (const QJsonDocument json = QJsonDocument::fromJson(saved); json.isObject())
        m_lab->setExperiment(experimentFromSaved(json.object(), m_lab->experiment()));
    m_lab->settings().setOwnDesigns(m_designs.runnable());
    connect(m_lab, &LabView::caseWanted, this, [this](const Experiment &experiment, const std::function<QString()> &from) {
        lab().borrow(experiment, from);
        m_session.start(experiment, m_pace());
    });
    if (!QSettings().contains(QStringLiteral("geometry"))) // This is the first start.
        m_lab->offerTour();
    Q_EMIT labCreated(m_lab);
    return m_lab;
}

PageView *PageRouter::makeBreak()
{
    auto *page = new BreakView(m_designs, m_workerProgram);
    page->follow(lab().experiment());
    return page;
}

PageView *PageRouter::makePowerCut()
{
    auto *powerCut = new PowerCutTab(levelWorkload(lab().experiment().file, false));
    connect(powerCut, &PowerCutTab::modelRequested, this,
            [this] { Q_EMIT manualWanted(QStringLiteral("failure-model.md#") + headingAnchor(tr("Power cuts"))); });
    connect(powerCut, &PowerCutTab::goOnRequested, this, &PageRouter::retryAfterPowerCut);
    return powerCut;
}

PageView *PageRouter::makeRetention()
{
    return new RetentionView(m_workerProgram);
}

PageView *PageRouter::makeLessons()
{
    m_lessons = new LessonsView(m_workerProgram, QDir(dataFolder()).filePath(QStringLiteral("progress.json")));
    Q_EMIT lessonsCreated(m_lessons);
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
        m_messages.hint(message);
    });
    return m_lessons;
}

void PageRouter::startTour(const QList<QAction *> &advanced)
{
    showPage(Page::Lab);
    m_task->end();
    leavePowerCut();
    m_tour->begin(advanced);
}

/// A task's experiment is lent to the lab page, like those of the other pages.
void PageRouter::connectTask()
{
    connect(m_task, &TaskBar::experimentWanted, this, [this](const Experiment &experiment) {
        leavePowerCut();
        if (!experiment.schedule.isEmpty())
            return replay(experiment, Page::Lessons);
        lend(experiment, Page::Lessons);
        m_session.reset(experiment); // Otherwise the previous run could make the task look solved.
    });
    connect(m_task, &TaskBar::solved, this, [this](const QString &lesson, const QString &question, const AnswerRecord &record) {
        lessons().takeSolved(lesson, question, record);
    });
    connect(m_task, &TaskBar::left, this, [this] {
        m_task->end();
        lab().settings().giveBack();
        showPage(Page::Lessons);
    });
}

LessonsView &PageRouter::lessons()
{
    m_pages->need(int(Page::Lessons));
    return *m_lessons;
}

/// Shows another page's experiment on the lab page. This ends any comparison with a second design.
void PageRouter::lend(const Experiment &experiment, Page from)
{
    lab().borrow(experiment, [this, from] { return m_pageActions[int(from)]->text(); });
}

/// Makes the disk state the lab file, and retries the request that was in progress. Reset returns to the user's file.
void PageRouter::retryAfterPowerCut(const DiskState &state, const FileSettings &settings, const PowerCut &cut)
{
    if (m_session.file().isEmpty())
        return m_messages.show({ErrorCode::NoLabFile, {}, {}});
    showPage(Page::Lab);
    Experiment experiment = lab().experiment();
    if (m_fileBeforePowerCut.isEmpty())
        m_fileBeforePowerCut = m_session.file();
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
    m_session.goOn(state, experiment, m_pace());
    m_messages.hint(
        tr("The lab file now holds the state left by the power cut. Click Reset to return to your own file and experiment."));
}

void PageRouter::leavePowerCut()
{
    if (m_fileBeforePowerCut.isEmpty())
        return;
    m_fileBeforePowerCut.clear();
    lab().settings().giveBack();
}

/// Starts the experiment paused at the beginning of its schedule.
void PageRouter::replay(const Experiment &experiment, Page from)
{
    showPage(Page::Lab);
    lend(experiment, from);
    m_session.start(experiment, Run::Paused);
}

void PageRouter::restore(const QSettings &settings)
{
    m_labLayout = settings.value(QStringLiteral("layout")).toByteArray();
}

void PageRouter::save(QSettings &settings) const
{
    if (!m_lab)
        return;
    settings.setValue(QStringLiteral("layout"), m_lab->saveLayout());
    settings.setValue(QStringLiteral("experiment"),
                      QJsonDocument(savedExperiment(m_lab->settings().own())).toJson(QJsonDocument::Compact));
}

void PageRouter::retranslate()
{
    m_actions.retranslate();
    m_pages->retranslate();
}

} // namespace retrylab
