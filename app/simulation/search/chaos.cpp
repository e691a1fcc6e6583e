#include "simulation/search/chaos.h"

#include <QRandomGenerator>

#include <algorithm>
#include <functional>

namespace retrylab {

namespace {

/// COMMIT with a rollback journal is a dozen file operations, with a WAL a few. Beyond them the kill comes before the next
/// step.
constexpr int kMostOps = 12;
constexpr int kKillPercent = 12;
constexpr int kTimerPercent = 10;
/// So many tries of each client meet the storm. Then it has passed, and the client asks until it is answered: what is wrong
/// after that is the design's fault, and not that somebody gave up.
constexpr int kStormTries = 3;
constexpr int kCalmTries = 4;

ChaosTotals totalsOf(const Moment &now, const QList<Event> &events)
{
    ChaosTotals totals;
    totals.rounds = 1;
    const Experiment &experiment = now.experiment();
    const int different = experiment.sharedRequest ? 1 : experiment.clients;
    totals.requests = different;
    for (int client = 0; client < different; ++client)
        ++totals.ended[std::size_t(now.assessment().of(experiment.requestOf(client)).verdict())];
    for (const Event &event : events) {
        totals.retries += event.kind == EventKind::RequestSent && event.tryNo > 1;
        totals.kills += event.kind == EventKind::Killed;
        totals.killsInside += event.kind == EventKind::Killed && event.op >= 0;
        totals.serviceDeaths += event.kind == EventKind::ServiceEnded;
    }
    return totals;
}

} // namespace

qint64 ChaosTotals::bad() const
{
    qint64 sum = 0;
    for (int verdict = 0; verdict < kVerdicts; ++verdict)
        sum += isBad(Verdict(verdict)) ? ended[std::size_t(verdict)] : 0;
    return sum;
}

void ChaosTotals::add(const ChaosTotals &other)
{
    rounds += other.rounds;
    requests += other.requests;
    retries += other.retries;
    kills += other.kills;
    killsInside += other.killsInside;
    serviceDeaths += other.serviceDeaths;
    for (std::size_t i = 0; i < ended.size(); ++i)
        ended[i] += other.ended[i];
}

/// Directs one round, and remembers what it chose.
class Chaos::Dice
{
public:
    explicit Dice(int seed) : m_random(quint32(seed)) {}

    /// What is different from round to round before anything happens.
    Experiment roundOf(const Experiment &base)
    {
        Experiment round = base;
        round.sharedRequest = base.clients > 1 && m_random.bounded(2) == 1;
        round.service = std::array{ServiceFate::Up, ServiceFate::DiesBeforeStoring, ServiceFate::DiesBeforeAnswering}[m_random.bounded(3)];
        round.fatefulCall = m_random.bounded(3);
        return round;
    }

    std::optional<Choice> choose(const QList<Choice> &among, const Moment &now)
    {
        const Choice choice = throwFor(among, now);
        m_acts.append(Act::of(choice, now));
        return choice;
    }

    const QList<Act> &acts() const { return m_acts; }

private:
    Choice anyOf(const QList<Choice> &among) { return among[m_random.bounded(among.size())]; }

    Choice throwFor(const QList<Choice> &among, const Moment &now)
    {
        if (const auto condemned = std::exchange(m_condemned, std::nullopt); condemned && among.contains(*condemned))
            return *condemned;
        QList<Choice> steps, kills, timers, calm;
        for (const Choice &choice : among) {
            const bool isKill = choice.kind == Choice::Kind::Kill;
            const bool isStorm = isKill || choice.kind == Choice::Kind::Loss || choice.kind == Choice::Kind::Copy;
            if (choice.kind == Choice::Kind::Step)
                steps.append(choice);
            else if (Act::of(choice, now).tryNo <= kStormTries)
                (isKill ? kills : timers).append(choice);
            else if (!isStorm)
                calm.append(choice);
        }
        // Then messages arrive in time.
        const auto isArrival = [](const Choice &choice) { return choice.kind == Choice::Kind::Arrival; };
        if (std::any_of(calm.begin(), calm.end(), isArrival))
            calm.removeIf(std::not_fn(isArrival));
        const int dice = m_random.bounded(100);
        if (!kills.isEmpty() && dice < kKillPercent) {
            const Choice kill = anyOf(kills);
            Choice step{Choice::Kind::Step, kill.index};
            if (m_random.bounded(4) == 0 || !steps.contains(step))
                return kill;
            m_condemned = kill;
            step.untilOp = m_random.bounded(1 + m_random.bounded(kMostOps));
            return step;
        }
        if (!timers.isEmpty() && (steps.isEmpty() || dice < kKillPercent + kTimerPercent))
            return anyOf(timers);
        return anyOf(!steps.isEmpty() ? steps : !calm.isEmpty() ? calm : among);
    }

    QRandomGenerator m_random;
    std::optional<Choice> m_condemned; ///< A kill inside the step that was just begun.
    QList<Act> m_acts;
};

Chaos::Chaos(const Experiment &base, int kills, QString folder, WorkerPool &pool, QObject *parent)
    : QObject(parent), m_base(base), m_kills(kills), m_folder(std::move(folder)), m_pool(pool), m_executor(m_folder, pool),
      m_seed(base.policy.seed)
{
    m_base.requestsEach = 1;
    m_base.workers = std::max(2, m_base.clients);
    m_base.policy.tries = kStormTries + kCalmTries;
    m_base.fault = m_base.fault.crashAt({});
    m_base.schedule.clear();
}

Chaos::~Chaos() = default;

int Chaos::seedAfter(int seed)
{
    // A linear congruential generator: with these numbers it comes by each seed once (Hull and Dobell), and near ones lead
    // far apart.
    constexpr qint64 kSeeds = limits::seed.high + 1;
    return int((qint64(seed) * 314'161 + 271'829) % kSeeds);
}

void Chaos::start()
{
    // More than can run at once, so that a slow round does not hold up the others.
    for (int i = 0; i < 2 * m_executor.concurrency(); ++i)
        startRound();
}

void Chaos::cancel()
{
    if (m_over)
        return;
    m_over = true;
    m_executor.cancel();
    // Queued: this may be called from a run's own code.
    QMetaObject::invokeMethod(this, &Chaos::shrinkNext, Qt::QueuedConnection);
}

void Chaos::startRound()
{
    const int seed = std::exchange(m_seed, seedAfter(m_seed));
    const auto dice = std::make_shared<Dice>(seed);
    const auto direct = [dice](Run &run) {
        run.setDirector([dice, &run](const QList<Choice> &among) { return dice->choose(among, run.timeline().latest()); });
    };
    m_executor.submit({dice->roundOf(m_base), [this, seed, dice](const RunResult &run) { take(run, seed, dice->acts()); }, direct});
}

void Chaos::take(const RunResult &run, int seed, const QList<Act> &acts)
{
    if (run.error) {
        m_report.error = run.error;
        return cancel();
    }
    m_report.totals.add(totalsOf(run.end, run.recording.events));
    const Verdict verdict = run.end.verdict();
    if (isBad(verdict) && std::ranges::find(m_report.findings, verdict, &ChaosFinding::verdict) == m_report.findings.end()) {
        m_report.findings.append({verdict, seed, m_report.totals.kills, {}});
        m_scenarios.append({run.recording.experiment, acts});
    }
    Q_EMIT progressed(m_report.totals);
    if (m_report.totals.kills >= m_kills) {
        m_report.complete = true;
        cancel();
    }
    if (!m_over)
        startRound();
}

void Chaos::shrinkNext()
{
    if (m_report.error || m_shrunk == m_scenarios.size()) {
        Q_EMIT finished(m_report);
        return;
    }
    m_shrinker = std::make_unique<Shrinker>(m_scenarios[m_shrunk], m_report.findings[m_shrunk].verdict, m_folder, m_pool);
    connect(m_shrinker.get(), &Shrinker::finished, this, [this](const Enactment &shortest) {
        m_report.findings[m_shrunk++].story = shortest;
        m_report.error = m_shrinker->error();
        shrinkNext();
    }, Qt::QueuedConnection);
    m_shrinker->start();
}

} // namespace retrylab
