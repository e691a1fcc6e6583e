#include "window/pagerouter.h"

#include "model/experiment/savedexperiment.h"
#include "pages/course/lessonsview.h"
#include "pages/designs/designsview.h"
#include "pages/durability/durabilityview.h"
#include "pages/lab/labview.h"
#include "pages/lecture/lectureview.h"
#include "pages/retention/retentionview.h"
#include "support/platform/datafolder.h"
#include "window/help/manual.h"
#include "window/messagebar.h"
#include "window/pages.h"

#include <QAction>
#include <QDir>
#include <QJsonDocument>
#include <QMainWindow>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace retrylab {

PageRouter::PageRouter(QMainWindow &window, LabSession &session, MessageBar &messages, QString workerProgram,
                       std::function<int()> pace)
    : m_session(session), m_messages(messages), m_workerProgram(std::move(workerProgram)), m_pace(std::move(pace)),
      m_pages(new Pages(&messages)), m_actions(&window, &PageRouter::tr)
{
    window.setCentralWidget(m_pages);
    connect(m_pages, &Pages::turned, this, [this](int index) {
        QSettings().setValue(QStringLiteral("page"), index);
        m_messages.clear();
        Q_EMIT pageShown(m_pages->current());
        if (m_lab)
            m_pages->current()->follow(m_lab->experiment(), m_lab->settings().own());
    });
    connect(&m_designs, &DesignShelf::failed, &m_messages, &MessageBar::show);
    connect(&m_designs, &DesignShelf::changed, this, [this] {
        if (m_lab)
            m_lab->settings().setOwnDesigns(m_designs.runnable());
    });
}

PageRouter::Tab PageRouter::tabOf(Page page)
{
    switch (page) {
    case Page::Lessons:
        return {QT_TR_NOOP("Course"), QT_TR_NOOP("Lessons and exercises: read, predict, run and compare"),
                &PageRouter::makeLessons};
    case Page::Lab:
        return {QT_TR_NOOP("Lab"), QT_TR_NOOP("Kill a worker or cut the power at any step, and let the clients retry"),
                &PageRouter::makeLab};
    case Page::Designs:
        return {QT_TR_NOOP("Designs"), QT_TR_NOOP("Compare what the designs survive, or build your own"),
                &PageRouter::makeDesigns};
    case Page::Durability:
        return {QT_TR_NOOP("Durability"), QT_TR_NOOP("See which synchronous level is safe in a power cut, and why"),
                &PageRouter::makeDurability};
    case Page::Retention:
        return {QT_TR_NOOP("Retention"), QT_TR_NOOP("Compare how long records are kept with how long clients may retry"),
                &PageRouter::makeRetention};
    case Page::Lecture: return {QT_TR_NOOP("Lecture"), QT_TR_NOOP("Edit, present and export slides"), &PageRouter::makeLecture};
    }
    return {};
}

void PageRouter::addTabs()
{
    for (int index = 0; index <= int(Page::Lecture); ++index) {
        const auto page = Page(index);
        const Tab tab = tabOf(page);
        m_pageActions << m_actions.add(Qt::CTRL | Qt::Key(Qt::Key_1 + index), tab.name, tab.tip, [this, page] {
            showPage(page);
            if (page == Page::Lab)
                Q_EMIT labChosen();
        });
        m_pages->add(m_pageActions.constLast(), [this, page, make = tab.makePage] {
            PageView *view = (this->*make)();
            connect(view, &PageView::failed, &m_messages, &MessageBar::show);
            connect(view, &PageView::replayRequested, this,
                    [this, page](const Experiment &experiment) { replay(experiment, page); });
            connect(view, &PageView::counterexampleRequested, this, &PageRouter::playCounterexample);
            connect(view, &PageView::addToLectureRequested, this, &PageRouter::addToLectureWanted);
            connect(view, &PageView::lessonRequested, this, [this](const QString &id) {
                showPage(Page::Lessons);
                lessons().selectLesson(id);
            });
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

bool PageRouter::isLectureShown() const
{
    return m_lecture && m_pages->current() == m_lecture;
}

bool PageRouter::isLessonAsking() const
{
    return m_lessons && m_pages->current() == m_lessons && m_lessons->asksFirst();
}

PageView *PageRouter::makeLab()
{
    m_lab = new LabView(m_session);
    restoreLab();
    m_lab->settings().setOwnDesigns(m_designs.runnable());
    connect(m_lab, &LabView::runWanted, this, [this] { lab().startRun(m_pace()); });
    connect(m_lab, &LabView::lessonsWanted, this, [this] { showPage(Page::Lessons); });
    connect(m_lab, &LabView::adviceWanted, this, &PageRouter::showDesignAdvice);
    Q_EMIT labCreated(m_lab);
    return m_lab;
}

PageView *PageRouter::makeDesigns()
{
    m_designsPage = new DesignsView(m_designs, m_workerProgram);
    m_designsPage->follow(lab().experiment(), lab().settings().own());
    connect(m_designsPage, &DesignsView::designChosen, this, [this](const Design &design, const GuaranteeSettings &settings) {
        showPage(Page::Lab);
        lab().settings().giveBack();
        lab().settings().chooseDesign(design);
        lab().settings().edit([&settings](Experiment &experiment) { settings.applyTo(experiment); });
    });
    return m_designsPage;
}

PageView *PageRouter::makeDurability()
{
    auto *page = new DurabilityView(m_workerProgram, lab().experiment().file);
    connect(page, &DurabilityView::modelRequested, this,
            [this] { Q_EMIT manualWanted(QStringLiteral("failure-model.md#") + headingAnchor(tr("Power cuts"))); });
    connect(page, &DurabilityView::runRequested, this, [this](const Experiment &experiment) {
        showPage(Page::Lab);
        lend(experiment, Page::Durability);
        lab().startRun(m_pace());
    });
    return page;
}

PageView *PageRouter::makeRetention()
{
    m_retention = new RetentionView(m_workerProgram);
    m_retention->restoreSettings(QSettings().value(QStringLiteral("retention")).toByteArray());
    return m_retention;
}

PageView *PageRouter::makeLessons()
{
    m_lessons = new LessonsView(m_workerProgram, QDir(dataFolder()).filePath(QStringLiteral("progress.json")));
    Q_EMIT lessonsCreated(m_lessons);
    const auto report = [this](const QString &path, const QStringList &unfinished, const QString &notice) {
        QString message = tr("Hand-in saved to %1").arg(QDir::toNativeSeparators(path));
        if (!unfinished.isEmpty())
            message += u'\n' +
                       tr("Not included, because these answers have not been run or solved yet: %1.").arg(unfinished.join(u"; "));
        m_messages.hint(notice.isEmpty() ? message : message + u'\n' + notice);
    };
    connect(&m_lessons->handIn(), &HandInWriter::saved, this, report);
    connect(m_lessons, &LessonsView::manualRequested, this, &PageRouter::manualWanted);
    return m_lessons;
}

PageView *PageRouter::makeLecture()
{
    m_lecture = m_makeLecture();
    return m_lecture;
}

LectureView &PageRouter::lecture()
{
    m_pages->need(int(Page::Lecture));
    return *m_lecture;
}

void PageRouter::showOwnProgram()
{
    showPage(Page::Lessons);
    lessons().showOwnProgram();
}

LessonsView &PageRouter::lessons()
{
    m_pages->need(int(Page::Lessons));
    return *m_lessons;
}

void PageRouter::showDesignAdvice()
{
    showPage(Page::Designs);
    m_designsPage->showAdvice();
}

void PageRouter::playCounterexample(const Experiment &experiment)
{
    showPage(Page::Lab);
    lab().playCounterexample(experiment);
}

/// Shows another page's experiment on the lab page.
void PageRouter::lend(const Experiment &experiment, Page from)
{
    lab().borrow(experiment, [this, from] { return m_pageActions[int(from)]->text(); });
}

/// Starts the experiment paused at the beginning of its schedule.
void PageRouter::replay(const Experiment &experiment, Page from)
{
    showPage(Page::Lab);
    lend(experiment, from);
    lab().startRun(Run::Paused);
}

void PageRouter::restore(const QSettings &settings)
{
    m_labLayout = settings.value(QStringLiteral("layout")).toByteArray();
    if (m_lab)
        restoreLab();
    if (m_retention)
        m_retention->restoreSettings(settings.value(QStringLiteral("retention")).toByteArray());
}

void PageRouter::restoreLab()
{
    m_lab->restoreLayout(m_labLayout);
    const QByteArray saved = QSettings().value(QStringLiteral("experiment")).toByteArray();
    if (const QJsonDocument json = QJsonDocument::fromJson(saved); json.isObject())
        m_lab->setExperiment(experimentFromSaved(json.object(), m_lab->experiment()));
}

void PageRouter::save(QSettings &settings) const
{
    if (m_retention)
        settings.setValue(QStringLiteral("retention"), m_retention->saveSettings());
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
