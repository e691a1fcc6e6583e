#pragma once

#include "model/history/timeline.h"
#include "simulation/engine/batch.h"
#include "simulation/lab/ownrows.h"
#include "simulation/lab/workingcopy.h"
#include "storage/labfile/scratchfolder.h"

#include <QElapsedTimer>

#include <memory>

namespace retrylab {

/// Whether the crash that ends this timeline is one after which the user is asked for a prediction.
bool raisesQuestion(const Timeline &timeline);

/// The lab of the window: one lab file, the present run on it, and a batch of cases on files of their own.
/// Lives in a thread of its own, since it waits for files; call its slots through queued connections.
class Lab : public QObject
{
    Q_OBJECT
public:
    explicit Lab(const QString &workerProgram, QObject *parent = nullptr);
    ~Lab() override;

public Q_SLOTS:
    /// settled() carries the last number given here, so that its receiver can tell to what it is the answer.
    void mark(int number) { m_mark = number; }
    /// Opens a lab file, or makes it where there is none and that is wanted, and shows what is in it.
    void open(const QString &path, bool mayMake = true);
    /// Starts a run; the one before ends, its workers with it. pace as in Run::setPace. Where it would delete rows of others,
    /// nothing happens but othersRows(), unless they may go.
    void start(const retrylab::Experiment &experiment, int pace, bool mayDelete = false);
    /// Starts a run that does the same as this earlier one up to there, then this, and then pauses. See Replayer.
    void resume(const retrylab::Recording &earlier, qsizetype after, const std::function<void(retrylab::Run &)> &then);
    /// The receiver has taken in the last happened(), and may be sent more.
    void takenIn();
    /// Has the run do something, if there is one.
    void onRun(const std::function<void(retrylab::Run &)> &what);
    /// The same, and it is paused; with an answer also when it stays settled.
    void onPausedRun(const std::function<void(retrylab::Run &)> &what);
    /// The same at its current pace.
    void continueRun(const std::function<void(retrylab::Run &)> &what);
    /// As Run::setStepsInto, for this run and those to come.
    void setStepsInto(bool into);
    /// Whether to pause for a prediction after a crash, in this run and those to come.
    void setAsks(bool asks);
    /// As Run::reconcile(), with an answer also when there is nothing to mend.
    void reconcile();
    /// Ends the run and empties the tables, as start() would.
    void reset(const retrylab::Experiment &experiment);
    /// Runs every case for real; a batch under way is given up. The set number comes back with the answers.
    void runCases(int set, const QList<retrylab::Case> &cases);
    void cancelCases();

Q_SIGNALS:
    void opened(const QString &path);
    /// The run works on this temporary copy of the lab file. Empty if it uses the lab file itself.
    void copyChanged(const QString &path);
    void failed(const retrylab::Error &error);
    /// So many rows that no run here has made are in the way of that run.
    void othersRows(const retrylab::Experiment &experiment, int pace, const retrylab::Counts &rows);
    /// A new recording begins; events of earlier ones do not follow any more.
    void runStarted(const retrylab::Experiment &experiment);
    /// At most about 30 times a second, however fast the run is, and not before the receiver has called takenIn() for
    /// the last: so events gather here, and do not queue up before a window that is slower.
    void happened(const QList<retrylab::Event> &events);
    void settled(int mark);
    /// As Run::questionRaised(); what led there has been told by happened() before.
    void questionRaised();
    /// The run has reached the target of Run::playUntil().
    void paused();
    /// As Run::choicesChanged(); what led there has been told by happened() before.
    void choicesChanged(const QList<retrylab::Choice> &choices);
    void caseEnded(int set, int index, const retrylab::Recording &recording, const retrylab::Outcome &outcome);
    void caseFailed(int set, int index, const retrylab::Error &error);
    void casesEnded(int set);

private:
    void show();
    const Run *runOnFile() const { return isOnCopy() ? nullptr : m_run.get(); }
    bool isOnCopy() const { return m_copy.isInUse() || m_hasLeftFile; }
    void leaveFile();
    bool asksFirst(const Experiment &experiment, int pace);
    Experiment withKnownJobs(Experiment experiment) const;
    void begin(const Experiment &wanted, int pace);
    struct Earlier
    {
        Recording recording;
        qsizetype after = 0;
        std::function<void(Run &)> then;
    };
    void lead(Run &run, const Earlier &earlier);
    void flushSoon();
    void flush();

    WorkerPool m_pool;
    QString m_file;
    WorkingCopy m_copy; ///< In use while the run is one with a power cut.
    std::unique_ptr<ScratchFolder> m_cutFolder; ///< For traffic, which continues there after a power cut.
    bool m_hasLeftFile = false;
    QList<Moment::Job> m_jobsInFile; ///< As the last run on the lab file left them.
    OwnRows m_own;
    int m_mark = 0;
    bool m_stepsInto = false;
    bool m_asks = false;
    std::unique_ptr<Run> m_run;
    std::optional<Earlier> m_toTakeUp; ///< By the next run of its experiment.
    /// Has a value while a resumed run catches up: the actions that wait for that, because they would make it diverge.
    std::optional<QList<std::function<void(Run &)>>> m_deferred;
    std::unique_ptr<ScratchFolder> m_caseFolder;
    std::unique_ptr<RunExecutor> m_batch;
    QList<Event> m_events;
    QTimer m_flush;
    QElapsedTimer m_sinceFlush;
    bool m_takenIn = true;
    int m_prompt = 0; ///< So many flushes of a new run do not wait.
};

} // namespace retrylab
