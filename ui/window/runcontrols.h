#pragma once

#include "session/labsession.h"
#include "widgets/actions.h"

#include <QObject>

#include <functional>
#include <optional>

class QMenu;
class QSettings;

namespace retrylab {

class LabView;
class MessageBar;
class PageView;
class RunBar;
class SpeedMenu;

/// What the user does to the lab's run: run and pause, step, kill, retry, reset, and the speed; in traffic, stop and cut the power.
class RunControls : public QObject
{
    Q_OBJECT
public:
    RunControls(LabSession &session, MessageBar &messages, std::function<LabView &()> lab, QWidget *window);

    QList<QAction *> actions() const { return {m_run, m_step, m_kill, m_retry, m_stop, m_cut, m_reset}; }
    QAction *runAction() const { return m_run; }
    /// Moves the clock by which records grow old.
    QMenu *clockMenu() const { return m_clock; }
    /// Every panel one row back: rewinding by key.
    QAction *backAction() const { return m_back; }
    SpeedMenu *speedMenu() const { return m_speed; }
    void addTo(RunBar &bar);
    /// Milliseconds between two events, or Run::Paused or Run::Unlimited.
    int pace() const;
    void runAtFullSpeed();
    /// After a question; step by step it rests.
    void goOn();
    /// Null: the lab's. On another page Run clicks the button by which it starts what it does, and a presenter's keys step there.
    void setPage(PageView *page);
    /// While the lab page has another subject, the actions that extend the live run are disabled, and Run starts a new one.
    void setShowsLiveRun(bool shows);
    /// While a required prediction is open, the run cannot be continued.
    void setBlocked(bool isBlocked);
    /// Accepts the keys of a presenter's remote control.
    void setPresenting(bool presenting);
    /// Next (1) or Back (-1) on a remote control. Unlike Step, it never replaces a result with a new run.
    void turnPage(int by);

    void retranslate();
    void update();
    /// The part of update() that is cheap: a new icon lays the toolbar out anew.
    void updateEnabled();
    void restore(const QSettings &settings);
    void save(QSettings &settings) const;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void runOrPause();
    void step();
    void stepBack();
    void retry();
    void reset();
    LabSession::State shownState() const;
    bool canRun();
    void askBeforeDeleting(const Experiment &experiment, int pace, const Counts &rows);
    void updateSpeed();

    LabSession &m_session;
    MessageBar &m_messages;
    std::function<LabView &()> m_lab;
    QWidget *m_window;
    Actions m_actions;
    QAction *m_run, *m_step, *m_kill, *m_retry, *m_stop, *m_cut, *m_reset, *m_back;
    QMenu *m_clock;
    PageView *m_page = nullptr;         ///< The page in view, if that is not the lab's.
    RunBar *m_bar = nullptr;
    SpeedMenu *m_speed;
    QAction *m_speedButton; ///< Named after the current speed.
    quint64 m_warnedRun = 0; ///< The Moment::fold() of the run whose end F5 has pointed out.
    bool m_showsLiveRun = true;
    bool m_isBlocked = false;
    bool m_cutsPower = false; ///< m_kill is worded for a power cut.
    bool m_isPresenting = false;
};

} // namespace retrylab
