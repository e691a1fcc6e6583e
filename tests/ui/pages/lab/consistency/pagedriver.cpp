#include "ui/pages/lab/consistency/pagedriver.h"

#include "model/history/timeline.h"
#include "ui/views/timeline/diagramreader.h"
#include "ui/views/trace/tracereader.h"
#include "views/durability/levelgridview.h"
#include "support/waitlimit.h"

#include <QCheckBox>
#include <QDeadlineTimer>
#include <QLineEdit>
#include <QListWidget>
#include <QSpinBox>

#include <algorithm>
#include <mutex>

namespace retrylab::consistency {

namespace {

/// Null for any other name.
DiagramReader::Filter diagramActionNamed(const QString &name)
{
    const QHash<QString, DiagramReader::Filter> actions{
        {"loseMessage", DiagramReader::inFlight("Drop")},          {"doubleMessage", DiagramReader::inFlight("Duplicate")},
        {"holdMessage", DiagramReader::inFlight("Delay")},         {"letMessageArrive", DiagramReader::inFlight("Deliver")},
        {"stepWorker1", DiagramReader::on(Choice::Kind::Step, 0)}, {"stepWorker2", DiagramReader::on(Choice::Kind::Step, 1)},
        {"killWorker1", DiagramReader::on(Choice::Kind::Kill, 0)}};
    return actions.value(name);
}

} // namespace

PageDriver::PageDriver()
{
    static std::once_flag named; // Qt can register only 16 settings formats, and after that no setting is stored.
    std::call_once(named, nameTheTest);
    prepare();
    // Wakes waitUntil(), and confirms that rows may be deleted.
    QObject::connect(&m_tick, &QTimer::timeout, [] {
        if (const auto *question = qobject_cast<QMessageBox *>(QApplication::activeModalWidget())) {
            for (QAbstractButton *button : question->buttons()) {
                if (question->buttonRole(button) == QMessageBox::DestructiveRole)
                    button->click();
            }
        }
    });
    m_tick.start(3);
    start();
}

PageDriver::~PageDriver()
{
    tidyUp();
}

void PageDriver::start()
{
    m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
    m_window->restoreSettings();
    m_window->resize(1366, 900);
    m_window->show();
    m_window->setUpdatesEnabled(false); // Painting would take a third of the time, and the reader needs no pixels.
    m_window->openFile(file());
    m_window->view().setAnimated(false);
    find<QAction>("showGuarantees")->setChecked(m_showsGuarantees);
    for (const char *name : {"moreSettings", "more"}) {
        if (auto *button = find<QAbstractButton>(name); button && !button->isChecked())
            button->click();
    }
    setSpeed(true);
    waitUntil([this] { return now().hasEnded(); });
    waitForPage();
}

bool PageDriver::perform(const Action &action)
{
    if (!dispatch(action.section(u'=', 0, 0), action.section(u'=', 1)))
        return false;
    waitForPage();
    return true;
}

bool PageDriver::dispatch(const QString &name, const QString &value)
{
    const int number = value.toInt();
    if (name == "step")
        return step(number);
    if (name == "design")
        return chooseInMenu("designs", "design-" + value);
    if (name == "clientMode")
        return chooseClientMode(value);
    if (name == "killTarget")
        return chooseInMenu(name, "target-" + value);
    if (name == "killTrafficWorker")
        return clickKillButton(number - 1);
    if (name == "raceFailure")
        return playFailureUnder(FaultClass::Race);
    if (name == "whatIf" && !m_window->isFullScreen())
        return false;
    if (const auto segment = QStringList{"killProcess", "loseReply", "cutPower", "noKillPoint"}.indexOf(name); segment >= 0)
        return setField("failure", QString::number(segment));
    if (name == "nextStep" || name == "waitForResults")
        waitUntil([this] { return !m_window->view().awaitsResults(); });
    if (name == "waitForResults")
        return true;
    if (name == "nextStep" && nextStep().contains("traffic")) // It has 10,000 requests. "clientMode" starts shorter traffic.
        return false;
    if (name == "scenario")
        return chooseInMenu("scenarios", "scenario-" + value);
    if (name == "killPoint" || name == "relayKillPoint")
        return clickKillPoint(name == "relayKillPoint", number);
    if (name == "timeline")
        return clickTimeline(number);
    if (name == "rewindToMessage")
        return rewindToMessage(number);
    if (const DiagramReader::Filter action = diagramActionNamed(name)) {
        const DiagramReader diagram(m_window->view().findChild<TimelineView *>());
        diagram.unfold();
        return diagram.choose(action);
    }
    if (name == "retryInSteps") {
        setSpeed(false);
        const bool isOffered = trigger("retry");
        setSpeed(true);
        return isOffered;
    }
    if (name == "present") {
        m_window->setPresenting(!m_window->isFullScreen());
        setSpeed(true);
        return true;
    }
    if (name == "pageDown" || name == "pageUp") {
        if (!m_window->isFullScreen())
            return false;
        m_window->activateWindow();
        waitUntil([this] { return m_window->isActiveWindow(); });
        QTest::keyClick(m_window.get(), name == "pageDown" ? Qt::Key_PageDown : Qt::Key_PageUp);
        return true;
    }
    if (name == "reopen") {
        m_window->close();
        m_window.reset();
        start();
        return true;
    }
    return trigger(name) || clickButton(name) || setField(name, value) || clickItem(name, number);
}

template<typename T>
T *PageDriver::offered(const QString &name) const
{
    for (T *widget : m_window->findChildren<T *>(name)) {
        if (widget->isVisible() && widget->isEnabled() && widget->objectName() == name)
            return widget;
    }
    return nullptr;
}

bool PageDriver::trigger(const QString &name)
{
    auto *action = m_window->findChild<QAction *>(name);
    if (!action || !action->isEnabled())
        return false;
    action->trigger();
    return true;
}

bool PageDriver::chooseInMenu(const QString &button, const QString &item)
{
    const auto *owner = offered<QToolButton>(button);
    if (!owner || !owner->menu())
        return false;
    Q_EMIT owner->menu()->aboutToShow(); // Some menus are filled then.
    const QList<QAction *> entries = owner->menu()->findChildren<QAction *>(item);
    if (!entries.isEmpty())
        entries.constLast()->trigger();
    return !entries.isEmpty();
}

bool PageDriver::clickButton(const QString &name)
{
    auto *button = offered<QAbstractButton>(name);
    if (button)
        button->click();
    return button;
}

bool PageDriver::setField(const QString &name, const QString &value)
{
    auto *field = offered<QWidget>(name);
    if (auto *combo = qobject_cast<QComboBox *>(field)) {
        const int index = value.toInt() % combo->count();
        combo->setCurrentIndex(index);
        Q_EMIT combo->activated(index);
    } else if (auto *segments = qobject_cast<SegmentedControl *>(field)) {
        segments->segment(value.toInt())->click();
    } else if (auto *tabs = qobject_cast<QTabBar *>(field); tabs && tabs->isTabEnabled(value.toInt())) {
        tabs->setCurrentIndex(value.toInt());
    } else if (auto *number = qobject_cast<QSpinBox *>(field)) {
        number->setValue(value.toInt());
    } else if (auto *line = qobject_cast<QLineEdit *>(field)) {
        line->setText(value);
    } else if (auto *slider = qobject_cast<QSlider *>(field)) { // The value is a percentage.
        slider->setValue(slider->maximum() * value.toInt() / 100);
    } else {
        return false;
    }
    return true;
}

bool PageDriver::chooseClientMode(const QString &mode)
{
    if (!offered<SegmentedControl>("clientMode"))
        return false;
    chooseClients(mode);
    if (mode == "continuous") // Otherwise each run would last for thousands of requests.
        m_window->view().findChild<QSpinBox *>("trafficRequests")->setValue(12);
    return true;
}

bool PageDriver::clickKillPoint(bool isOfRelay, int choice)
{
    const Design &design = m_window->view().experiment().design;
    const int count = isOfRelay ? design.relayKillPointCount() : design.killPointCount();
    const Fault &fault = m_window->view().experiment().fault;
    if (!offered<KillPointList>("killPoints") || count == 0 || (fault.losesReply && !fault.place))
        return false;
    clickGap((isOfRelay ? design.killPointCount() : 0) + choice % count);
    return true;
}

/// Clicks a row of the trace, or something in the overview that opens or closes a request.
bool PageDriver::clickTimeline(int choice)
{
    const auto *view = m_window->view().findChild<TimelineView *>();
    const TraceReader trace(view);
    QList<SceneShape> shapes = view->overview().scene().shapes;
    shapes.removeIf([](const SceneShape &shape) { return shape.source.row < 0 && shape.kind != SceneShape::Kind::Link; });
    const int rows = trace.view().itemCount();
    if (!view->isVisible() || (shapes.isEmpty() && rows == 0))
        return false;
    if (rows == 0 || (!shapes.isEmpty() && choice % 2 == 1))
        trace.clickShape(shapes[shapes.size() - 1 - choice / 2 % shapes.size()]);
    else
        trace.clickRow(rows - 1 - choice / 2 % rows);
    return true;
}

bool PageDriver::clickKillButton(int choice)
{
    const DiagramReader diagram(m_window->view().findChild<TimelineView *>());
    const QList<DiagramAction> kills = diagram.actions([](const DiagramAction &action) { return action.is(Choice::Kind::Kill); });
    return now().experiment().isTraffic() && !kills.isEmpty() &&
           diagram.choose(DiagramReader::on(Choice::Kind::Kill, kills[choice % kills.size()].choice.index));
}

/// Messages are in flight so briefly that a random position rarely has one.
bool PageDriver::rewindToMessage(int choice)
{
    const Timeline &timeline = find<PlaybackModel>()->timeline();
    QList<int> positions;
    for (int i = 0; i < timeline.events().size(); ++i) {
        if (timeline.events()[i].kind == EventKind::RequestSent)
            positions << i + 1;
        if (timeline.events()[i].kind == EventKind::Replied)
            positions << i;
    }
    auto *slider = offered<QSlider>("rewind");
    if (!slider || positions.isEmpty())
        return false;
    slider->setValue(positions[choice % positions.size()]);
    return true;
}

bool PageDriver::clickItem(const QString &name, int choice)
{
    if (auto *grid = offered<LevelGridView>(name); grid && grid->itemCount() > 0) {
        const int columns = int(grid->grid().columns.size()), cell = choice % grid->itemCount();
        QTest::mouseClick(grid, Qt::LeftButton, {}, grid->cellRect(cell / columns, cell % columns).center().toPoint());
        return true;
    }
    auto *view = offered<QAbstractItemView>(name);
    if (!view || view->model()->rowCount() == 0)
        return false;
    const QModelIndex index = view->model()->index(choice % view->model()->rowCount(), 0);
    view->scrollTo(index);
    QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, view->visualRect(index).center());
    return true;
}

bool PageDriver::step(int times)
{
    bool hasStepped = false;
    for (int i = 0; i < times && trigger("step"); ++i) {
        hasStepped = true;
        waitForRun();
        if (m_window->session().state() == LabSession::State::Idle)
            break;
    }
    return hasStepped;
}

void PageDriver::setSpeed(bool isUnlimited)
{
    isUnlimited ? fullSpeed() : stepByStep();
}

void PageDriver::waitUntil(const std::function<bool()> &isDone)
{
    const QDeadlineTimer deadline(waitLimitMs());
    while (!m_isStuck && !isDone()) {
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        m_isStuck = deadline.hasExpired();
    }
}

/// Waits until the live run has settled or paused, and returns the number of its events.
qsizetype PageDriver::waitForRun()
{
    LabSession &session = m_window->session();
    qsizetype events = -1;
    for (int unchanged = 0; unchanged < 2 && !m_isStuck;) {
        waitUntil([&session] { return session.state() != LabSession::State::Running; });
        const auto answer = std::make_shared<std::optional<qsizetype>>();
        session.onRun([answer, &session](Run &run) {
            const qsizetype count = run.isBusy() ? -1 : run.timeline().events().size();
            QMetaObject::invokeMethod(
                &session, [answer, count] { *answer = count; }, Qt::QueuedConnection);
        });
        waitUntil([&answer] { return answer->has_value(); });
        const qsizetype count = answer->value_or(-1);
        unchanged = count >= 0 && count == std::exchange(events, count) ? unchanged + 1 : 0;
        if (count < 0)
            QThread::usleep(500);
    }
    return events;
}

void PageDriver::waitForPage()
{
    const KillPointOutcomes &outcomes = m_window->view().outcomes();
    const auto isFillingGrid = [this] {
        const auto *grid = offered<LevelGridView>("levelGrid");
        return grid && m_window->view().problem().isEmpty() && (grid->itemCount() == 0 || !grid->grid().isComplete());
    };
    const LabSession &session = m_window->session();
    qsizetype events = 0;
    do { // What arrives may start more, as when a scenario continues after its first event.
        waitUntil([&] { return !outcomes.isRunning() && !isFillingGrid(); });
        events = waitForRun();
        waitUntil([&] { return session.timeline().events().size() >= events || session.state() != LabSession::State::Paused; });
        QCoreApplication::sendPostedEvents();
    } while (!m_isStuck && (session.state() == LabSession::State::Running || session.timeline().events().size() != events ||
                            outcomes.isRunning()));
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
}

} // namespace retrylab::consistency
