#include "lessons/repairchecker.h"

#include "i18n/contexts.h"

#include <QDir>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace retrylab {

namespace {

const QString kUndisturbed = QStringLiteral("undisturbed"), kRace = QStringLiteral("race"), kAttack = QStringLiteral("attack");
constexpr std::array<QStringView, 4> kEndIds{u"holds", u"breaks", u"drops", u"refuses"}; ///< Indexed by RepairResult::End.

/// Whether the run has every kind of effect that the original design had.
bool doesTheWorkOf(const Design &before, const Moment &end)
{
    return (before.itemCount() == 0 || end.counts().jobs > 0) && (!before.charges() || end.chargeCount() > 0) &&
           (!before.sendsMail() || !end.mails().isEmpty() || !end.unsent().isEmpty());
}

} // namespace

QList<QList<Step>> movedOnce(const QList<Step> &from, const QList<Step> &offered)
{
    QList<QList<Step>> all;
    std::set<QList<Step>> known{from};
    const auto add = [&](const QList<Step> &one) {
        if (known.insert(one).second)
            all << one;
    };
    for (qsizetype at = 0; at < from.size(); ++at) {
        for (qsizetype to = 0; to < from.size(); ++to) {
            QList<Step> moved = from;
            moved.move(at, to);
            add(moved);
        }
        QList<Step> without = from;
        without.removeAt(at);
        add(without);
    }
    for (Step step : offered) {
        for (qsizetype at = 0; at <= from.size(); ++at) {
            QList<Step> more = from;
            more.insert(at, step);
            add(more);
            if (at < from.size()) {
                QList<Step> other = from;
                other[at] = step;
                add(other);
            }
        }
    }
    return all;
}

/// Bidirectional breadth-first search; every move has an inverse.
std::optional<int> movesBetween(const QList<Step> &from, const QList<Step> &to, int most)
{
    if (qAbs(from.size() - to.size()) > most) // A move changes the length by at most one.
        return std::nullopt;
    std::set<QList<Step>> there{from}, back{to};
    for (int moves = 0;; ++moves) {
        if (std::any_of(there.begin(), there.end(), [&back](const QList<Step> &one) { return back.contains(one); }))
            return moves;
        if (moves == most)
            return std::nullopt;
        std::set<QList<Step>> &fewer = there.size() <= back.size() ? there : back;
        for (const QList<Step> &one : std::set<QList<Step>>(fewer)) {
            for (const QList<Step> &next : movedOnce(one, from + to))
                fewer.insert(next);
        }
    }
}

QString repairResultId(RepairResult::End end)
{
    return kEndIds[std::size_t(end)].toString();
}

QString repairResultText(const QString &id)
{
    const auto found = std::find(kEndIds.begin(), kEndIds.end(), id);
    if (found == kEndIds.end())
        return {};
    switch (RepairResult::End(found - kEndIds.begin())) {
    case RepairResult::End::Holds: return LessonText::tr("no failures found");
    case RepairResult::End::Breaks: return LessonText::tr("the design still fails");
    case RepairResult::End::DropsWork: return LessonText::tr("some required work is now skipped");
    case RepairResult::End::Refuses: return LessonText::tr("a client never receives a success reply");
    }
    return {};
}

RepairChecker::RepairChecker(const Experiment &repaired, const Design &before, WorkerPool &pool, QObject *parent)
    : QObject(parent), m_experiment(repaired), m_before(before), m_pool(pool)
{
    m_experiment.countedClock = true;
}

RepairChecker::~RepairChecker() = default;

/// Quick checks first: no fault, every kill point and one race. The first failing case in that order is reported.
void RepairChecker::start()
{
    if (!m_folder.isValid() || !QDir(m_folder.path()).mkdir(kAttack))
        return end({}, Error{ErrorCode::CannotCreate, m_folder.path(), m_folder.errorString()});
    QList<Case> cases{{kUndisturbed, m_experiment}};
    cases += killPointCases(m_experiment);
    cases += QList<Case>{{kRace, raceOf(m_experiment, 2)}};
    m_batch = std::make_unique<Batch>(cases, m_folder.path(), m_pool, runsAtATime);
    const auto first = std::make_shared<std::pair<int, RepairResult>>(int(cases.size()), RepairResult());
    connect(m_batch.get(), &Batch::caseEnded, this, [this, first](int index, const Recording &recording) {
        if (index == 0)
            m_undisturbed = recording;
        if (const auto fault = faultIn(endOf(recording), index == 0); fault && index < first->first)
            *first = {index, {*fault, recording, {}, {}}};
    });
    // Queued, because the batch is deleted in response.
    connect(
        m_batch.get(), &Batch::caseFailed, this, [this](int, const Error &error) { end({}, error); }, Qt::QueuedConnection);
    connect(
        m_batch.get(), &Batch::finished, this,
        [this, first, count = int(cases.size())] {
            m_batch.reset();
            if (first->first < count)
                end(first->second);
            else
                attack();
        },
        Qt::QueuedConnection);
    m_batch->start();
}

std::optional<RepairResult::End> RepairChecker::faultIn(const Moment &end, bool isUndisturbed) const
{
    if (isUndisturbed && !doesTheWorkOf(m_before, end))
        return RepairResult::End::DropsWork;
    if (isBad(end.verdict()))
        return RepairResult::End::Breaks;
    const bool allSucceeded = std::all_of(end.clients().cbegin(), end.clients().cend(), [](const Moment::Client &client) {
        return client.reply && (client.reply->kind == ReplyKind::New || client.reply->kind == ReplyKind::Replay);
    });
    return allSucceeded ? std::nullopt : std::optional(RepairResult::End::Refuses);
}

/// The full search, stopped at the first counterexample.
void RepairChecker::attack()
{
    m_attack = std::make_unique<Attack>(m_experiment, AttackOptions(), m_folder.filePath(kAttack), m_pool);
    connect(
        m_attack.get(), &Attack::found, this,
        [this](const Weakness &weakness) {
            end({RepairResult::End::Breaks, weakness.shortest.recording, {}, attackLabel(weakness)});
        },
        Qt::QueuedConnection);
    connect(
        m_attack.get(), &Attack::finished, this,
        [this](const AttackReport &report) {
            end({RepairResult::End::Holds, m_undisturbed.value_or(Recording()), report, {}}, report.error);
        },
        Qt::QueuedConnection);
    m_attack->start();
}

void RepairChecker::end(const RepairResult &result, const std::optional<Error> &error)
{
    if (std::exchange(m_ended, true))
        return;
    m_batch.reset();
    m_attack.reset();
    Q_EMIT finished(result, error);
}

} // namespace retrylab
