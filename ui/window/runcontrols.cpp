#include "window/runcontrols.h"

#include "pages/lab/labview.h"
#include "pages/lab/state/labdriver.h"
#include "session/runkeys.h"
#include "widgets/savednumber.h"
#include "widgets/style.h"
#include "widgets/theme.h"
#include "window/messagebar.h"
#include "window/runbar.h"
#include "window/speedmenu.h"

#include <QAction>
#include <QFileInfo>
#include <QLocale>
#include <QMessageBox>
#include <QPushButton>
#include <QSettings>
#include <QShortcutEvent>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace retrylab {

RunControls::RunControls(LabSession &session, MessageBar &messages, std::function<LabView &()> lab, QWidget *window)
    : QObject(window), m_session(session), m_messages(messages), m_lab(std::move(lab)), m_window(window),
      m_actions(window, &RunControls::tr), m_clock(new QMenu(window)), m_speed(new SpeedMenu(window)), m_speedButton(new QAction(this))
{
    m_run = m_actions.add({}, QT_TR_NOOP("Run"), QT_TR_NOOP("Start the experiment"), [this] { runOrPause(); });
    m_step = m_actions.add({}, QT_TR_NOOP("Step"),
                           QT_TR_NOOP("Advance one step, starting a run if necessary"), [this] { step(); });
    m_kill = m_actions.add({}, QT_TR_NOOP("Kill now"),
                           QT_TR_NOOP("Send SIGKILL immediately to every worker that is handling a request"),
                           [this] { m_session.onRun([](Run &run) { run.killWorkers(); }); });
    m_retry = m_actions.add(Qt::Key_F6, QT_TR_NOOP("Retry"),
                            QT_TR_NOOP("Resend each client’s first request with the current payload"),
                            [this] { retry(); });
    m_stop = m_actions.add(Qt::SHIFT | Qt::Key_F5, QT_TR_NOOP("Stop"),
                           QT_TR_NOOP("Stop the test or the traffic. In traffic, clients finish the requests that they have sent."),
                           [this] { m_page ? m_page->start() :  m_session.stopTraffic(); });
    m_cut = m_actions.add(Qt::SHIFT | Qt::Key_F8, QT_TR_NOOP("Cut power"),
                          QT_TR_NOOP("Simulate a power cut now. The run continues on a copy of the lab file."), [this] {
                              m_lab().showLive();
                              m_session.cutPower();
                          });
    m_reset = m_actions.add(Qt::CTRL | Qt::Key_Backspace, QT_TR_NOOP("Reset"),
                            QT_TR_NOOP("End the run and empty both tables"), [this] { reset(); });
    m_back = m_actions.add({}, QT_TR_NOOP("Step back"), QT_TR_NOOP("Rewind every panel by one step without undoing anything"),
                           [this] { stepBack(); });
    m_run->setShortcuts(shortcuts::run());
    m_step->setShortcuts(shortcuts::step());
    m_back->setShortcuts(shortcuts::stepBack());
    m_kill->setShortcuts(shortcuts::kill());
    const auto clock = [this](const char *name, const char *object, qint64 seconds) {
        QAction *action = m_actions.add({}, name, QT_TR_NOOP("Instantly move the lab clock, which determines when records expire (see "
                                                      "“Keep records”)"),
                                 [this, seconds] { m_session.onRun([seconds](Run &run) { run.moveClock(seconds); }); });
        action->setObjectName(QString::fromLatin1(object));
        m_clock->addAction(action);
    };
    clock(QT_TR_NOOP("Clock forward one hour"), "clockHour", 3600);
    clock(QT_TR_NOOP("Clock forward one day"), "clockDay", 86'400);
    clock(QT_TR_NOOP("Clock back one hour"), "clockBack", -3600);
    m_run->setObjectName(QStringLiteral("run"));
    m_step->setObjectName(QStringLiteral("step"));
    m_run->installEventFilter(this);
    m_step->installEventFilter(this);
    m_back->installEventFilter(this);
    m_kill->setObjectName(QStringLiteral("kill"));
    m_retry->setObjectName(QStringLiteral("retry"));
    m_stop->setObjectName(QStringLiteral("stopTraffic"));
    m_cut->setObjectName(QStringLiteral("cutTraffic"));
    m_reset->setObjectName(QStringLiteral("reset"));

    connect(&m_session, &LabSession::othersRows, this, &RunControls::askBeforeDeleting);
    connect(m_speed, &SpeedMenu::fileOperationsToggled, &m_session, &LabSession::setStepsInto);
    connect(m_speed, &SpeedMenu::speedChanged, this, [this] {
        updateSpeed();
        if (m_session.state() == LabSession::State::Running) // A pause stays a pause.
            m_session.setPace(pace());
    });
}

void RunControls::addTo(RunBar &bar)
{
    m_bar = &bar;
    for (QAction *action : {m_kill, m_retry, m_speedButton, m_step, m_run})
        bar.addButton(action);
    bar.sharePlace(m_kill, m_cut);
    bar.sharePlace(m_retry, m_stop);
    QToolButton *speed = bar.buttonFor(m_speedButton);
    speed->setObjectName(QStringLiteral("speedButton"));
    speed->setMenu(m_speed);
    speed->setPopupMode(QToolButton::InstantPopup);
    bar.buttonFor(m_run)->setProperty(kPrimaryProperty, true);
}

// ---- texts and state ----

void RunControls::retranslate()
{
    m_actions.retranslate();
    m_speed->retranslate();
    m_clock->setTitle(tr("Lab clock"));
    m_speedButton->setToolTip(m_speed->toolTip());
    for (const auto &[action, glyph] : {std::pair{m_step, Glyph::Step}, std::pair{m_kill, Glyph::Kill},
                                        std::pair{m_retry, Glyph::Retry}, std::pair{m_reset, Glyph::Reset},
                                        std::pair{m_stop, Glyph::Stop}, std::pair{m_cut, Glyph::Kill},
                                        std::pair{m_speedButton, Glyph::Wait}})
        action->setIcon(glyphIcon(glyph, m_window->palette()));
    updateSpeed();
    update();
    m_bar->setTexts(m_bar->buttonFor(m_kill), {tr("Kill now"), tr("Cut now"), m_cut->text()});
    m_bar->setTexts(m_bar->buttonFor(m_retry), {m_retry->text(), m_stop->text()});
    m_bar->setTexts(m_bar->buttonFor(m_step), {m_step->text()});
    m_bar->setTexts(m_bar->buttonFor(m_run), {tr("Run"), tr("Pause"), tr("Resume"), tr("Test"), tr("Stop")});
}

void RunControls::updateSpeed()
{
    QStringList speeds; // They differ in traffic.
    for (int speed = 0; speed <= SpeedMenu::unlimited; ++speed)
        speeds << m_speed->nameOf(speed);
    m_bar->setTexts(m_bar->buttonFor(m_speedButton), speeds);
    m_speedButton->setText(m_speed->nameOf(m_speed->speed()));
    m_bar->buttonFor(m_speedButton)->setAccessibleName(m_speed->title() + QStringLiteral(": ") + m_speedButton->text());
}

void RunControls::setShowsLiveRun(bool shows)
{
    m_showsLiveRun = shows;
    update();
}

/// The live run does not count while something else is shown, so that Run starts the settings that the user sees.
LabSession::State RunControls::shownState() const
{
    if (m_page || !m_showsLiveRun)
        return LabSession::State::Idle;
    const bool isPaused = m_session.state() == LabSession::State::Paused;
    const bool awaitsWhatIf = isPaused && m_lab().playback().driver() && m_lab().hasUntriedSettings();
    return awaitsWhatIf ? LabSession::State::Idle : m_session.state();
}

void RunControls::update()
{
    const LabSession::State state = shownState();
    const auto start = m_page ? m_page->startAction() : PageView::StartAction::Run;
    switch (state) {
    case LabSession::State::Idle:
        if (start == PageView::StartAction::Test)
            m_actions.reword(m_run, QT_TR_NOOP("Test"), QT_TR_NOOP("Test your program"));
        else if (start == PageView::StartAction::Stop)
            m_actions.reword(m_run, QT_TR_NOOP("Stop"), QT_TR_NOOP("Stop and show the results so far"));
        else
            m_actions.reword(m_run, QT_TR_NOOP("Run"),
                         m_page ? QT_TR_NOOP("Run this page’s experiment") : QT_TR_NOOP("Start the experiment"));
        break;
    case LabSession::State::Running:
        m_actions.reword(m_run, QT_TR_NOOP("Pause"), QT_TR_NOOP("Pause before the next event"));
        break;
    case LabSession::State::Paused:
        m_actions.reword(m_run, QT_TR_NOOP("Resume"), QT_TR_NOOP("Continue the run"));
        break;
    }
    const Glyph glyph = start == PageView::StartAction::Stop ? Glyph::Stop : Glyph::Play;
    m_run->setIcon(glyphIcon(state == LabSession::State::Running ? Glyph::Pause : glyph, m_window->palette()));
    updateEnabled();
}

void RunControls::updateEnabled()
{
    const Moment &now = m_session.timeline().latest();
    const bool mustWait = m_showsLiveRun && (m_session.isCatchingUp() || m_isBlocked);
    const bool isLive = !m_page && m_showsLiveRun && !mustWait;
    if (m_speed->setDivisor(Run::paceDivisor(now.experiment())))
        updateSpeed();
    m_kill->setEnabled(isLive && !now.experiment().isTraffic() && std::any_of(now.workers().begin(), now.workers().end(), [](const WorkerStatus &worker) {
        return worker.phase == WorkerStatus::Phase::AtStep || worker.phase == WorkerStatus::Phase::Blocked;
    }));
    const bool cutsPower = now.experiment().fault.cutsPower() && !now.kill();
    if (std::exchange(m_cutsPower, cutsPower) != cutsPower) {
        m_actions.reword(m_kill, cutsPower ? QT_TR_NOOP("Cut now") : QT_TR_NOOP("Kill now"),
                         cutsPower ? QT_TR_NOOP("Simulate a power cut as soon as the current step ends")
                                   : QT_TR_NOOP("Send SIGKILL immediately to every worker that is handling a request"));
    }
    const bool isDown = now.cut() && now.cut()->effect() == CutEffect::Corrupt;
    const bool canExtend = isLive && !now.clients().isEmpty() && !isDown, isTraffic = now.experiment().isTraffic();
    const bool isUnderWay = shownState() != LabSession::State::Idle;
    m_retry->setEnabled(canExtend && !isTraffic);
    m_stop->setEnabled(m_page ? m_page->startAction() == PageView::StartAction::Stop : isTraffic && isUnderWay);
    m_cut->setEnabled(isLive && isTraffic && !now.workers().isEmpty() && !now.hasLostPower() && !now.error());
    for (QAction *clock : m_clock->actions())
        clock->setEnabled(canExtend);
    const bool open = !m_session.file().isEmpty(); // Not if the file to begin with was refused.
    m_reset->setEnabled(!m_page && open);
    const auto start = m_page ? m_page->startAction() : PageView::StartAction::Run;
    m_run->setEnabled(m_page || (open && !mustWait));
    m_step->setEnabled(m_page ? m_isPresenting : open && !mustWait);

    const auto killOrCut = isTraffic ? std::pair(m_cut, m_cut->isEnabled()) : std::pair(m_kill, isUnderWay);
    QAction *retryOrStop = isTraffic ? m_stop : m_retry;
    for (const auto &[action, isShown] : {std::pair(m_speedButton, isUnderWay || (!m_page && !m_isPresenting)), killOrCut, std::pair(m_run, m_page ? start != PageView::StartAction::OnPage : m_isPresenting),
                                          std::pair(retryOrStop, !m_page && retryOrStop->isEnabled()), std::pair(m_step, !m_page || m_step->isEnabled())}) {
        QToolButton *button = m_bar->showAction(action);
        if (!isShown && button->hasFocus()) // Not the next button, which Space would then press.
            m_window->setFocus();
        button->setVisible(isShown);
        m_bar->setReserved(button, isShown || (!m_page && action != m_run));
    }
}

void RunControls::setBlocked(bool isBlocked)
{
    m_isBlocked = isBlocked;
    updateEnabled();
}

void RunControls::setPage(PageView *page)
{
    if (m_page)
        m_page->disconnect(this);
    m_page = page;
    if (page)
        connect(page, &PageView::startActionChanged, this, &RunControls::update);
    m_speed->setEnabled(!page);
    update();
}

bool RunControls::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Shortcut) {
        const QKeySequence &key = static_cast<QShortcutEvent *>(event)->key();
        if (key == QKeySequence(Qt::Key_PageDown) || key == QKeySequence(Qt::Key_PageUp)) {
            turnPage(watched == m_step ? 1 : -1);
            return true;
        }
        if (watched == m_run && !m_page) {
            // A remote control's slide show button sends F5, which must not replace the slide's run.
            if (const LabDriver *driver = m_lab().playback().driver(); driver && driver->plannedRun() && !m_lab().hasUntriedSettings())
                return true;
            const Moment &now = m_session.timeline().latest();
            const bool wasEndedByCut = m_showsLiveRun && now.experiment().isTraffic() && now.hasLostPower() &&
                                       shownState() == LabSession::State::Idle && m_lab().experiment() == now.experiment();
            if (wasEndedByCut && std::exchange(m_warnedRun, now.fold()) != now.fold()) { // The key may have been meant as Pause.
                m_messages.hint(tr("The power cut has ended this run. Press %1 again to start a new one.")
                                    .arg(key.toString(QKeySequence::NativeText)));
                return true;
            }
        }
    }
    return QObject::eventFilter(watched, event);
}

void RunControls::restore(const QSettings &settings)
{
    m_speed->setSpeed(savedNumber(settings, QStringLiteral("speed"), 0, SpeedMenu::unlimited, SpeedMenu::usual));
}

void RunControls::save(QSettings &settings) const
{
    settings.setValue(QStringLiteral("speed"), m_speed->speed());
}

// ---- what the user does ----

int RunControls::pace() const
{
    return SpeedMenu::paceOf(m_speed->speed());
}

void RunControls::askBeforeDeleting(const Experiment &experiment, int pace, const Counts &rows)
{
    QMessageBox ask(QMessageBox::Warning, tr("Empty the tables?"),
                    tr("The rows in %1 will be deleted (jobs: %2, records: %3).")
                        .arg(QFileInfo(m_session.file()).fileName(), QLocale().toString(rows.jobs), QLocale().toString(rows.records)),
                    QMessageBox::Cancel, m_window);
    ask.setTextFormat(Qt::PlainText);
    ask.setInformativeText(tr("To keep the rows, untick “Empty the tables first” under More settings, or open another lab file."));
    const QPushButton *empty = ask.addButton(tr("Empty tables"), QMessageBox::DestructiveRole);
    ask.setDefaultButton(QMessageBox::Cancel); // Whoever only presses Enter loses nothing.
    ask.exec();
    if (ask.clickedButton() == empty)
        m_session.start(experiment, pace, true);
}

bool RunControls::canRun()
{
    const QString problem = m_lab().problem();
    if (!problem.isEmpty())
        m_messages.show({ErrorCode::BadArgument, problem, {}});
    return problem.isEmpty();
}

void RunControls::runOrPause()
{
    if (m_page)
        return m_page->start();
    LabView &lab = m_lab();
    if (shownState() == LabSession::State::Running) {
        m_session.setPace(Run::Paused);
    } else if (shownState() == LabSession::State::Paused) {
        // At "step by step", to go on means one of the slower speeds.
        m_session.setPace(pace() == Run::Paused ? SpeedMenu::paceOf(SpeedMenu::usual) : pace());
    } else if (canRun()) {
        m_messages.clear();
        if (lab.startRun(pace()) && pace() == Run::Paused)
            m_session.onRun([](Run &run) { run.step(); });
    }
}

void RunControls::runAtFullSpeed()
{
    m_speed->setSpeed(SpeedMenu::unlimited);
    if (m_session.state() == LabSession::State::Idle)
        runOrPause();
}

void RunControls::goOn()
{
    if (m_showsLiveRun && m_session.state() == LabSession::State::Paused && pace() != Run::Paused)
        m_session.setPace(pace());
}

void RunControls::setPresenting(bool presenting)
{
    if (std::exchange(m_isPresenting, presenting) == presenting)
        return;
    m_messages.clearHint(); // It may name a key of the other mode.
    m_messages.setHintsExpire(presenting);
    m_step->setShortcuts(presenting ? shortcuts::step() << Qt::Key_PageDown : shortcuts::step());
    m_back->setShortcuts(presenting ? shortcuts::stepBack() << Qt::Key_PageUp : shortcuts::stepBack());
    m_actions.retranslate(); // The tooltips name the shortcuts.
    updateEnabled();
}

void RunControls::stepBack()
{
    if (m_page)
        return m_page->step(-1);
    m_messages.clear();
    m_lab().stepRow(-1);
}

void RunControls::step()
{
    if (m_page)
        return m_page->step(1);
    LabView &lab = m_lab();
    if ((m_isPresenting || lab.showsTwoRuns()) && lab.stepRow(1))
        return; // A presenter who has gone back comes forward again by the same key.
    if (shownState() == LabSession::State::Idle) {
        if (!canRun())
            return;
        m_messages.clear();
        if (!lab.startRun(Run::Paused))
            return;
    } else if (m_session.state() == LabSession::State::Running) {
        m_session.setPace(Run::Paused);
    }
    lab.showLive();
    m_session.onRun([](Run &run) { run.step(); });
}

void RunControls::turnPage(int by)
{
    if (m_page)
        return m_page->step(by);
    m_messages.clear();
    LabView &lab = m_lab();
    if (m_isPresenting) // After a what-if, the arrow keys must not go on changing its field.
        lab.window()->setFocus();
    if (lab.turnPage(by) || by < 0)
        return;
    if (lab.playback().driver())
        m_messages.hint(tr("End of the lecture. Press Esc to leave the presentation."));
    else if (!lab.playback().hasRun() && !lab.showsTwoRuns())
        step();
    else
        m_messages.hint(tr("End of the run. Click Run or Step to start a new one."));
}

void RunControls::retry()
{
    LabView &lab = m_lab();
    if (!canRun())
        return;
    m_messages.clear();
    lab.showLive();
    m_session.askAgain(lab.experiment().request, pace());
    if (pace() == Run::Paused)
        m_session.onRun([](Run &run) { run.step(); });
}

void RunControls::reset()
{
    LabView &lab = m_lab();
    m_messages.clear();
    lab.showLive();
    m_session.reset(lab.experiment());
}

} // namespace retrylab
