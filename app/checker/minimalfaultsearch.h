#pragma once

#include "engine/run.h"
#include "history/faultkind.h"

#include <QSet>

#include <memory>
#include <vector>

namespace retrylab {

/// A run with something done to it.
struct Attempt
{
    Experiment experiment;  ///< With the schedule up to the last act: from there it goes on by itself.
    qint64 waitSeconds = 0; ///< When it has settled, the clock moves by so much, and every client asks again.
    int acts = 0;
    int deletions = 0;             ///< After that, the records are deleted this many times, each followed by a retry.
    bool endsWithDeletion = false; ///< The goal was reached without the last retry.

    bool hasFollowUp() const { return waitSeconds > 0 || deletions > 0; }
};

struct FaultSearchReport
{
    std::optional<Attempt> shortest; ///< That leads to the goal. Without any act if that is reached by itself.
    int runs = 0;
    bool complete = false; ///< Without one: there is none with so many acts. Else it was given up.
    std::optional<Error> error;
};

/// Looks for the fewest acts after which a run ends in a certain way: first each single one, then each two, and so on, by real
/// processes on files of their own. Same thread as its pool; needs an event loop.
class MinimalFaultSearch : public QObject
{
    Q_OBJECT
public:
    using Goal = std::function<bool(const Moment &end)>;
    /// Files are made in folder, which must exist, and removed again. The pool must outlive the search.
    MinimalFaultSearch(const Experiment &given, const QList<FaultKind> &means, Goal goal, QString folder, WorkerPool &pool,
                       QObject *parent = nullptr);
    ~MinimalFaultSearch() override;

    /// It looks for no way that takes more.
    void setMaxFaults(int acts) { m_maxFaults = acts; }
    void start();

Q_SIGNALS:
    void progressed(int runs, int acts);
    void finished(const retrylab::FaultSearchReport &report);

private:
    struct Lane
    {
        Attempt attempt;
        std::unique_ptr<Run> run;
        QString file;
        bool hasWaited = false;
        bool hasEnded = false;
        int deletionsDone = 0;
    };
    void openSettings(const Attempt &before);
    void openDeletion(const Attempt &before);
    void startNext();
    void settled(std::size_t lane);
    void takeAll();
    void branch(const Lane &lane);
    void end(const std::optional<Attempt> &shortest, const std::optional<Error> &error, bool complete);

    Experiment m_given;
    QList<FaultKind> m_faultKinds;
    Goal m_goal;
    QString m_folder;
    WorkerPool &m_pool;
    std::vector<Lane> m_lanes;
    QList<Attempt> m_now, m_next; ///< With as many acts as are tried at present, and with one more.
    QSet<QByteArray> m_seen;      ///< Places where everything else has been opened.
    int m_maxFaults = 20;
    int m_runs = 0;
    int m_files = 0;
    bool m_pruned = false; ///< An attempt within the action limit was left out.
    bool m_ended = false;
};

} // namespace retrylab
