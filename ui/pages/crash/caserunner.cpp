#include "pages/crash/caserunner.h"

#include "simulation/search/sweepsettings.h"
#include "views/tables/matrixpanel.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kSweepPauseMs = 900; ///< Long enough for a glance at the tables and the headline.

/// The index in killPointCases() of the experiment's kill point, or -1.
int rowOfKillPoint(const Experiment &experiment)
{
    const FaultPlace &place = experiment.fault.place;
    if (const auto relayStep = place.relayStep())
        return experiment.design.killPointCount() + *relayStep;
    return place.fileOp() ? -1 : place.step().value_or(-1);
}

} // namespace

CaseRunner::CaseRunner(LabSession &session, MatrixPanel &matrix, QObject *parent)
    : QObject(parent), m_session(session), m_matrix(matrix), m_pause(this)
{
    connect(&matrix, &MatrixPanel::opened, this, &CaseRunner::fillTable);
    connect(&matrix, &MatrixPanel::setChanged, this, &CaseRunner::showSet);
    connect(&matrix, &MatrixPanel::rowPicked, this, [this](int row) {
        if (shownSet() == kOwn)
            Q_EMIT killPointPicked(m_sets[kOwn].cases[row].experiment);
    });
    connect(&matrix, &MatrixPanel::predicted, this, &CaseRunner::fatesChanged);
    connect(&matrix, &MatrixPanel::caseActivated, this, [this](int row) {
        const Set &set = m_sets[shownSet()];
        if (set.recordings.contains(row))
            Q_EMIT caseShown(set.cases[row], set.recordings[row]);
    });
    m_pause.setObjectName(QStringLiteral("sweepPause"));
    m_pause.setSingleShot(true);
    m_pause.setInterval(kSweepPauseMs);
    connect(&m_pause, &QTimer::timeout, this, &CaseRunner::watchNext);
    connect(&session, &LabSession::caseEnded, this,
            [this](int batch, int index, const Recording &recording, const Outcome &outcome) {
                if (batch != m_batch)
                    return;
                const Case ended = m_running[index];
                store(ended.experiment, outcome, recording);
                if (m_activity == Activity::Sweep)
                    Q_EMIT caseShown(ended, recording);
            });
    connect(&session, &LabSession::caseFailed, this, [this](int batch, int, const Error &error) {
        if (batch == m_batch && (isSweeping() || !m_matrix.QWidget::isHidden()))
            Q_EMIT failed(error);
    });
    connect(&session, &LabSession::casesEnded, this, [this](int batch) {
        if (batch != m_batch)
            return;
        if (m_activity == Activity::Sweep)
            m_pause.start();
        else
            setActivity(Activity::None);
    });
}

void CaseRunner::setBase(const Experiment &experiment)
{
    const Experiment settings = sweepSettings(experiment);
    if (settings == sweepSettings(std::exchange(m_base, experiment)) && !m_sets[kOwn].cases.isEmpty())
        return highlight();
    m_sets[kOwn] = {killPointCases(settings)};
    m_sets[kChapter] = {chapterCases(settings)};
    setOther(m_other);
    showSet();
}

bool CaseRunner::appliesTo(const Experiment &run) const
{
    Experiment settings = sweepSettings(run);
    if (settings.design == m_other)
        settings.design = m_base.design;
    return settings == sweepSettings(m_base);
}

void CaseRunner::setOther(const std::optional<Design> &other)
{
    stop();
    m_other = other;
    Experiment settings = sweepSettings(m_base);
    settings.design = other.value_or(settings.design);
    m_sets[kOther] = other ? Set{killPointCases(settings)} : Set{};
    Q_EMIT fatesChanged();
}

QList<KillPointResults> CaseRunner::fates() const
{
    QList<KillPointResults> fates{{m_sets[kOwn].cases, m_sets[kOwn].outcomes}};
    if (m_other)
        fates << KillPointResults{m_sets[kOther].cases, m_sets[kOther].outcomes};
    for (KillPointResults &one : fates)
        one.outcomes.removeIf([this](const auto &row) { return m_matrix.isHidden(row.key()); });
    return fates;
}

bool CaseRunner::isComplete() const
{
    return std::ranges::all_of(fates(), &KillPointResults::isWhole);
}

QList<Recording> CaseRunner::recordings() const
{
    QList<Recording> all;
    for (const std::size_t set : {kOwn, kOther}) {
        for (int row = 0; row < m_sets[set].cases.size(); ++row) {
            if (m_sets[set].recordings.contains(row))
                all.append(m_sets[set].recordings[row]);
        }
    }
    return all;
}

QHash<int, Outcome> CaseRunner::outcomes() const
{
    QHash<int, Outcome> shown = m_sets[shownSet()].outcomes;
    shown.removeIf([this](const auto &one) { return m_matrix.isHidden(one.key()); });
    return shown;
}

void CaseRunner::showCase(int row, bool ofOther)
{
    const Set &set = m_sets[ofOther ? kOther : kOwn];
    if (set.recordings.contains(row))
        Q_EMIT caseShown(set.cases[row], set.recordings[row]);
}

// ---- running ----

void CaseRunner::run(const QList<Case> &cases)
{
    m_running = cases;
    m_batch = m_session.runCases(cases);
}

void CaseRunner::watchAll()
{
    stop();
    for (const std::size_t set : {kOwn, kOther}) {
        m_sets[set] = {m_sets[set].cases};
        m_toWatch += m_sets[set].cases;
    }
    setActivity(Activity::Sweep);
    showSet();
    watchNext();
}

void CaseRunner::watchNext()
{
    if (!m_toWatch.isEmpty())
        return run({m_toWatch.takeFirst()});
    stop();
    Q_EMIT sweepFinished();
}

/// An open table runs the cases that it lacks.
void CaseRunner::fillTable()
{
    QList<Case> missing;
    const Set &set = m_sets[shownSet()];
    for (int row = 0; row < set.cases.size(); ++row) {
        if (!set.outcomes.contains(row))
            missing << set.cases[row];
    }
    if (missing.isEmpty() || isSweeping() || m_matrix.QWidget::isHidden())
        return;
    setActivity(Activity::Background);
    run(missing);
}

void CaseRunner::runCaseOf(const Moment &end)
{
    const Experiment &ran = end.experiment();
    const auto &kill = end.kill();
    const int row = rowOfKillPoint(ran);
    const Set &own = m_sets[kOwn];
    // With several requests, a second run would take as long as the first, and the user has not asked for it.
    if (m_activity > Activity::Background || !kill || kill->byHand || ran.plannedRequests() != 1 || ran.isTraffic() ||
        !ran.emptyFirst || ran.design != m_base.design || !appliesTo(ran) || row < 0 || row >= own.cases.size() ||
        own.outcomes.contains(row))
        return;
    QList<Case> cases = m_activity == Activity::Background ? m_running : QList<Case>();
    if (std::ranges::find(cases, own.cases[row].experiment, &Case::experiment) != cases.end())
        return;
    setActivity(Activity::Background);
    run(cases << own.cases[row]);
}

void CaseRunner::stop()
{
    if (m_activity <= Activity::Background)
        return;
    m_session.cancelCases();
    m_batch = 0;
    m_toWatch.clear();
    m_pause.stop();
    setActivity(Activity::None);
    fillTable();
}

void CaseRunner::cancelSweep()
{
    if (!isSweeping())
        return;
    stop();
    Q_EMIT sweepCancelled();
}

void CaseRunner::setActivity(Activity activity)
{
    const Activity before = std::exchange(m_activity, activity);
    m_matrix.setRunning(activity != Activity::None);
    if ((before == Activity::Sweep) != (activity == Activity::Sweep))
        Q_EMIT watchingChanged(activity == Activity::Sweep);
}

/// Drops the result if the settings have changed since its run began.
void CaseRunner::store(const Experiment &experiment, const Outcome &outcome, const Recording &recording)
{
    for (const std::size_t index : {kOwn, kChapter, kOther}) {
        Set &set = m_sets[index];
        const int row = int(std::ranges::find(set.cases, experiment, &Case::experiment) - set.cases.begin());
        if (row == set.cases.size() || set.outcomes.contains(row))
            continue;
        set.outcomes.insert(row, outcome);
        set.recordings.insert(row, recording);
        if (index == shownSet())
            m_matrix.setOutcome(row, outcome);
    }
    Q_EMIT fatesChanged();
}

// ---- the outcome table ----

std::size_t CaseRunner::shownSet() const
{
    return std::size_t(m_matrix.set());
}

void CaseRunner::showSet()
{
    const Set &set = m_sets[shownSet()];
    m_matrix.setCases(set.cases);
    for (auto it = set.outcomes.cbegin(); it != set.outcomes.cend(); ++it)
        m_matrix.setOutcome(it.key(), it.value());
    highlight();
    fillTable();
    Q_EMIT fatesChanged();
}

void CaseRunner::highlight()
{
    m_matrix.setCurrent(shownSet() == kOwn ? rowOfKillPoint(m_base) : -1);
}

} // namespace retrylab
