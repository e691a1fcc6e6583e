#pragma once

#include "model/history/timeline.h"
#include "session/backgroundtask.h"
#include "simulation/lab/lab.h"

#include <QObject>

namespace retrylab {

/// The window's end of the lab. Every call is queued to the lab's own thread and returns at once; what happens comes
/// back as signals and is folded into a Timeline here.
class LabSession : public QObject
{
    Q_OBJECT
public:
    explicit LabSession(const QString &workerProgram, QObject *parent = nullptr);
    /// Ends every worker and waits until they are gone.
    ~LabSession() override;

    enum class State {
        Idle,    ///< Nothing is under way: before the first run, and when a run has settled.
        Running, ///< Things happen by themselves.
        Paused,  ///< Things happen step by step.
    };

    const Timeline &timeline() const { return m_timeline; }
    const QString &file() const { return m_file; }
    /// The temporary copy of the lab file on which the current run works. Empty if it uses the file itself.
    const QString &copy() const { return m_copy; }
    const QString &workerProgram() const { return m_workerProgram; }
    State state() const { return m_state; }
    bool isAtFullSpeed() const { return m_state == State::Running && m_pace == Run::Unlimited; }
    /// Whether resume() is still repeating the earlier run. Its state is Paused meanwhile.
    bool isCatchingUp() const { return m_state == State::Paused && m_timeline.events().size() < m_resumedAt; }
    /// The calls of start() that the lab thread has not finished. During timelineReset(), this includes the call that caused it.
    int pendingStarts() const { return m_pendingStarts; }
    /// What the user can choose from, while a paused run rests; empty otherwise, and where there is no choice.
    const QList<Choice> &choices() const { return m_choices; }

    /// Makes the file where there is none, if it may.
    void open(const QString &path, bool mayMake = true);
    void start(const Experiment &experiment, int pace, bool mayDelete = false);
    /// As Lab::resume(): paused at that moment.
    void resume(const Recording &earlier, qsizetype after, const std::function<void(Run &)> &then = {});
    void setPace(int ms);
    /// See Run::playUntil(). The predicate is called in the lab's thread.
    void playUntil(int pace, const Run::PausePredicate &isThere);
    void setStepsInto(bool into);
    void setAsks(bool asks);
    void askAgain(const Request &request, int pace);
    /// Has the run do anything else, if there is one: onRun([](Run &run) { run.killWorkers(); }).
    void onRun(const std::function<void(Run &)> &what);
    /// The same, also with one that has settled and goes on with that; it is paused.
    void onPausedRun(const std::function<void(Run &)> &what);
    /// The requests under way finish at full speed.
    void stopTraffic();
    /// Also possible after the traffic has stopped.
    void cutPower();
    void reconcile();
    void reset(const Experiment &experiment);
    /// Returns the number that the answers will carry.
    int runCases(const QList<Case> &cases);
    void cancelCases();

Q_SIGNALS:
    void opened(const QString &path);
    void failed(const retrylab::Error &error);
    void othersRows(const retrylab::Experiment &experiment, int pace, const retrylab::Counts &rows);
    void timelineReset();
    /// Comes just before timelineReset(), while timeline() still has the previous run.
    void aboutToResetTimeline();
    void timelineGrew();
    void stateChanged(retrylab::LabSession::State state);
    void choicesChanged();
    /// The run has paused by itself, after a death; see Run::setAsks.
    void asked();
    void caseEnded(int set, int index, const retrylab::Recording &recording, const retrylab::Outcome &outcome);
    void caseFailed(int set, int index, const retrylab::Error &error);
    void casesEnded(int set);

private:
    template<typename... Parameters, typename... Arguments>
    void tell(void (Lab::*method)(Parameters...), Arguments... arguments);
    void setState(State state);
    void setChoices(const QList<Choice> &choices);

    Lab *m_lab; ///< Owned by m_task, and used only in its thread.
    BackgroundTask m_task;
    Timeline m_timeline;
    QString m_workerProgram;
    QString m_file, m_copy;
    State m_state = State::Idle;
    QList<Choice> m_choices;
    int m_mark = 0; ///< Counts what was begun.
    qsizetype m_resumedAt = 0; ///< The number of events that resume() repeats.
    int m_pace = Run::Paused;
    int m_set = 0;
    int m_pendingStarts = 0;
};

} // namespace retrylab
