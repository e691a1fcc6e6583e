#pragma once

#include "simulation/search/shrinker.h"

#include <array>
#include <memory>

namespace retrylab {

/// What happened in all rounds of a chaos run so far.
struct ChaosTotals
{
    int rounds = 0;
    qint64 requests = 0;
    qint64 retries = 0;     ///< Tries after a request's first.
    qint64 kills = 0;       ///< Of workers and relays.
    qint64 killsInside = 0; ///< Those of them between two file operations of one step.
    qint64 serviceDeaths = 0;
    std::array<qint64, kVerdicts> ended{}; ///< Requests, by Verdict.

    qint64 of(Verdict verdict) const { return ended[std::size_t(verdict)]; }
    qint64 bad() const; ///< Requests that ended so that a fault of the design shows.
    void add(const ChaosTotals &other);
    bool operator==(const ChaosTotals &) const = default;
};

/// The first time that a request ended so.
struct ChaosFinding
{
    Verdict verdict = Verdict::Half;
    int seed = 0;         ///< Of that round: a chaos run that begins with it finds the same at once.
    qint64 kills = 0;     ///< So many it took, with this round's.
    Enactment story;      ///< The shortest that is left of the round; its experiment can be run again.
};

struct ChaosReport
{
    ChaosTotals totals;
    QList<ChaosFinding> findings; ///< In the order in which they were found.
    bool complete = false;        ///< All kills were done.
    std::optional<Error> error;
};

/// Many short rounds of real runs in which chance alone decides: who goes next, whose patience ends, who is killed, before
/// which step or file operation, and which call the service dies on. Everything follows from the seed: the same rounds come
/// out every time. Same thread as its pool; needs an event loop.
class Chaos : public QObject
{
    Q_OBJECT
public:
    static constexpr limits::Range clientRange{1, 32};
    static constexpr limits::Range killRange{1, 1'000'000};
    static constexpr int usualClients = 3;

    /// base: design, file settings, clients, and the first seed (base.policy.seed). Files are made in folder, which must
    /// exist, and removed again. The pool must outlive it. Ends with the round that completes so many kills.
    Chaos(const Experiment &base, int kills, QString folder, WorkerPool &pool, QObject *parent = nullptr);
    ~Chaos() override;

    void start();
    /// No more rounds; finished() follows when what was found has been shrunk.
    void cancel();

    /// Of the round after one with this seed; leads through all seeds before it comes back.
    static int seedAfter(int seed);

Q_SIGNALS:
    void progressed(const retrylab::ChaosTotals &totals);
    void finished(const retrylab::ChaosReport &report);

private:
    class Dice;

    void startRound();
    void take(const RunResult &run, int seed, const QList<Act> &acts);
    void shrinkNext();

    Experiment m_base;
    int m_kills;
    QString m_folder;
    WorkerPool &m_pool;
    RunExecutor m_executor;
    int m_seed; ///< Of the next round.
    bool m_over = false;
    QList<ShrinkCandidate> m_scenarios; ///< One for each of the report's findings.
    std::unique_ptr<Shrinker> m_shrinker;
    qsizetype m_shrunk = 0;
    ChaosReport m_report;
};

} // namespace retrylab
