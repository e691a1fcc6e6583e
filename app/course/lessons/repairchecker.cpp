#include "course/lessons/repairchecker.h"

#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"

#include <QDir>

#include <algorithm>
#include <array>
#include <utility>

namespace retrylab {

namespace {

const QString kUndisturbed = QStringLiteral("undisturbed"), kRace = QStringLiteral("race"), kAttack = QStringLiteral("attack");
/// Indexed by RepairResult::End.
constexpr std::array<QStringView, 5> kEndIds{u"holds", u"breaks", u"drops", u"refuses", u"blocks"};

/// Whether the run has every kind of effect that the original design had.
bool doesTheWorkOf(const Design &before, const Moment &end)
{
    return (before.itemCount() == 0 || end.counts().jobs > 0) && (!before.charges() || end.chargeCount() > 0) &&
           (!before.sendsMail() || !end.mails().isEmpty() || !end.unsent().isEmpty());
}

bool didAllClientsSucceed(const Moment &end)
{
    return std::ranges::all_of(end.clients(), [](const Moment::Client &client) {
        return client.reply && (client.reply->kind == ReplyKind::New || client.reply->kind == ReplyKind::Replay);
    });
}

/// Ranks failing runs, the lowest first. A missing record is only a risk, so a run that does actual harm explains a bug better.
/// Harm behind a success reply is the worst.
int rankOfFailure(RepairResult::End fault, const Moment &end)
{
    if (fault == RepairResult::End::DropsWork)
        return 0;
    if (end.verdict() == Verdict::Duplicate || end.verdict() == Verdict::Lost)
        return didAllClientsSucceed(end) ? 1 : 2;
    return 3;
}

} // namespace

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
    case RepairResult::End::Blocks: return LessonText::tr("the long job blocks all other requests");
    }
    return {};
}

RepairChecker::RepairChecker(const Experiment &repaired, const Design &before, WorkerPool &pool, QObject *parent)
    : QObject(parent), m_experiment(repaired), m_before(before), m_pool(pool)
{
}

RepairChecker::~RepairChecker() = default;

/// Quick checks first: no fault, every kill point and one race. Of equally bad failures, the first in that order is reported.
void RepairChecker::start()
{
    if (const auto created = m_folder.isValid() ? createFolder(m_folder.filePath(kAttack)) : m_folder.error(); !created)
        return end({}, created.error());
    QList<Case> cases{{kUndisturbed, m_experiment}};
    cases += killPointCases(m_experiment);
    cases += QList<Case>{{kRace, raceOf(m_experiment, 2)}};
    m_batch = std::make_unique<Batch>(cases, m_folder.path(), m_pool, runsAtATime);
    connect(m_batch.get(), &Batch::caseEnded, this, [this](int index, const Recording &recording) {
        if (index == 0)
            m_undisturbed = recording;
        const Moment last = endOf(recording);
        if (const auto fault = faultIn(last, index == 0))
            m_failures.emplace(std::pair(rankOfFailure(*fault, last), index), RepairResult{*fault, recording, {}, {}});
    });
    // Queued, because the batch is deleted in response.
    connect(
        m_batch.get(), &Batch::caseFailed, this, [this](int, const Error &error) { end({}, error); }, Qt::QueuedConnection);
    connect(
        m_batch.get(), &Batch::finished, this,
        [this] {
            m_batch.reset();
            if (m_failures.empty() && !m_ended)
                attack();
            else if (!m_ended)
                end(m_failures.begin()->second);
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
    return didAllClientsSucceed(end) ? std::nullopt : std::optional(RepairResult::End::Refuses);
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
