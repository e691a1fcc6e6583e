#include "course/lessons/repairchecker.h"

#include "support/i18n/contexts.h"

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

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

RepairResult::End endOfQuickRun(const Moment &end)
{
    if (isBad(end.verdict()))
        return RepairResult::End::Breaks;
    return didAllClientsSucceed(end) ? RepairResult::End::Holds : RepairResult::End::Refuses;
}

/// The run with the lowest rank is shown. A missing record is only a risk, so a run that does actual harm explains a bug better.
/// Harm behind a success reply is the worst.
int rankOfRun(RepairResult::End fault, const Moment &end)
{
    if (fault == RepairResult::End::DropsWork)
        return 0;
    if (end.verdict() == Verdict::Duplicate || end.verdict() == Verdict::Lost)
        return didAllClientsSucceed(end) ? 1 : 2;
    return fault == RepairResult::End::Holds ? 4 : 3;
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
    : QObject(parent), m_experiment(repaired), m_before(before), m_runner(m_folder.path(), pool),
      m_attack(repaired, {.stopsAtFirst = true}, m_folder.path(), pool)
{
    connect(&m_attack, &Attack::finished, this, &RepairChecker::takeAttack);
}

void RepairChecker::start()
{
    if (!m_folder.isValid())
        return Q_EMIT finished({}, m_folder.error());
    const auto take = [this](const Case &, const RunResult &run) { takeQuickRun(run); };
    m_runner.start(quickPlan(m_experiment), take, [this](const FaultCoverage &coverage) {
        if (coverage.error || m_result.end != RepairResult::End::Holds)
            Q_EMIT finished(m_result, coverage.error);
        else
            m_attack.start();
    });
}

/// Of equally bad failures, the first is kept.
void RepairChecker::takeQuickRun(const RunResult &run)
{
    using End = RepairResult::End;
    const bool isUndisturbed = m_result.shown.events.isEmpty();
    const End end = isUndisturbed && !doesTheWorkOf(m_before, run.end) ? End::DropsWork : endOfQuickRun(run.end);
    const int rank = rankOfRun(end, run.end);
    if (!isUndisturbed && rank >= m_rank)
        return;
    m_result = {end, run.recording, {}, {}};
    m_rank = rank;
}

void RepairChecker::takeAttack(const AttackReport &report)
{
    m_result.search = report;
    if (!report.weaknesses.isEmpty()) {
        const Weakness &first = report.weaknesses.constFirst();
        m_result = {RepairResult::End::Breaks, first.shortest.recording, {}, attackLabel(first)};
    }
    Q_EMIT finished(m_result, report.error);
}

} // namespace retrylab
