#pragma once

#include "simulation/engine/enactment.h"
#include "simulation/engine/runexecutor.h"

namespace retrylab {

/// A choice by whose request it is about and, for a kill, where: it means the same when other clients and acts are left out.
struct Act
{
    Choice::Kind kind = Choice::Kind::Step;
    int client = -1; ///< -1: the relay.
    int tryNo = 0;   ///< Of the client's request; the relay's rounds are all the same.
    int step = -1;   ///< Kill: the one that the worker had announced, and
    int op = -1;     ///< the file operation within it. Step: as Choice::untilOp.
    bool ofReply = false; ///< As in Choice,
    int which = 0;        ///< too.

    static Act of(const Choice &choice, const Moment &now);
    /// How to come closer to it.
    struct Way
    {
        std::optional<Choice> choice; ///< None: leave it to the usual order.
        bool over = true;             ///< It is done with that, or cannot be done any more.
    };
    Way next(const QList<Choice> &among, const Moment &now) const;
    /// Kill: its victim is at the step where it is to die, or further.
    bool hasCome(const QList<Choice> &among, const Moment &now) const;

private:
    QList<Choice>::const_iterator find(const QList<Choice> &among, const Moment &now) const;
};

/// What somebody chose in a run. All else went as usual.
struct ShrinkCandidate
{
    Experiment experiment; ///< On the counted clock, with one request of each client.
    QList<Act> acts;

    /// The same without clients first to first + count - 1, from 0.
    ShrinkCandidate withoutClients(int first, int count) const;
    /// The same without such tries of each client, from 1: what befell later ones befalls earlier ones.
    ShrinkCandidate withoutTries(int first, int count) const;
};

/// Leaves out of a story whatever is not needed for it to end as it does: the service's death, clients, tries, then acts, in
/// halves and ever smaller parts (as in Zeller and Hildebrandt's delta debugging). Each attempt is a real run on a file of its own. Same
/// thread as its pool; needs an event loop.
class Shrinker : public QObject
{
    Q_OBJECT
public:
    /// The folder must exist. The pool must outlive it.
    Shrinker(ShrinkCandidate story, Verdict verdict, QString folder, WorkerPool &pool, QObject *parent = nullptr);

    void start();
    int runs() const { return m_runs; }
    /// Set if a run was aborted. The result is then true, but may not be the shortest.
    const std::optional<Error> &error() const { return m_error; }

Q_SIGNALS:
    /// The shortest that was found, as it was run; its experiment has the schedule in it. Without turns if the story did
    /// not come out again.
    void finished(const retrylab::Enactment &shortest);

private:
    /// Which part of a list to leave out next.
    struct Cut
    {
        int size = 0;
        int at = 0;
        int length = 0;
        bool any = false; ///< Something went since the list was last begun.
        explicit Cut(int of = 0) : size(of), length((of + 1) / 2) {}
        int count() const { return std::min(length, size - at); }
        bool next(bool wentWell); ///< False: no single part can go.
    };
    enum class Part { Whole, Service, EarlierCalls, Clients, Tries, Acts };

    std::optional<ShrinkCandidate> attempt() const;
    void tryNext();
    void direct(Run &run) const;
    void end(bool same);
    bool goesOn(bool same); ///< There may be more to leave out in this part.

    ShrinkCandidate m_scenario;
    ShrinkCandidate m_tried;
    Verdict m_verdict;
    std::optional<Error> m_error;
    RunExecutor m_executor;
    Part m_part = Part::Whole;
    Cut m_cut;
    int m_runs = 0;
    Enactment m_shortest;
};

} // namespace retrylab
