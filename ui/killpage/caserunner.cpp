#include "killpage/caserunner.h"

#include "tables/matrixpanel.h"

#include <utility>

namespace retrylab {

namespace {
constexpr int kLook = 900; ///< Milliseconds: a glance at the tables and at the sentence above them.
}

CaseRunner::CaseRunner(LabSession &session, MatrixPanel &matrix, QObject *parent)
    : QObject(parent), m_session(session), m_matrix(matrix), m_pause(this)
{
    connect(&matrix, &MatrixPanel::runAllRequested, this, &CaseRunner::runAll);
    connect(&matrix, &MatrixPanel::stopRequested, this, &CaseRunner::stop);
    connect(&matrix, &MatrixPanel::setChanged, this, &CaseRunner::showSet);
    connect(&matrix, &MatrixPanel::rowPicked, this, [this](int row) {
        if (m_matrix.set() == 0)
            Q_EMIT killPointPicked(m_sets[0].cases[row].experiment);
    });
    connect(&matrix, &MatrixPanel::predicted, this, &CaseRunner::fatesChanged);
    connect(&matrix, &MatrixPanel::caseActivated, this, [this](int row) {
        const Set &set = m_sets[shownSet()];
        if (set.recordings.contains(row))
            Q_EMIT caseShown(set.cases[row], set.recordings[row]);
    });
    m_pause.setObjectName(QStringLiteral("sweepPause"));
    m_pause.setSingleShot(true);
    m_pause.setInterval(kLook);
    connect(&m_pause, &QTimer::timeout, this, &CaseRunner::watchNext);
    connect(&session, &LabSession::caseEnded, this,
            [this](int number, int index, const Recording &recording, const Outcome &outcome) {
                if (number != m_number)
                    return;
                if (m_isWatching) {
                    const auto [set, row] = m_watched;
                    store(int(set), row, outcome, recording);
                    Q_EMIT caseShown(m_sets[set].cases[row], recording);
                } else if (m_runningSet >= 0) {
                    store(m_runningSet, index, outcome, recording);
                }
            });
    connect(&session, &LabSession::caseFailed, this, [this](int number, int, const Error &error) {
        if (number == m_number)
            Q_EMIT failed(error);
    });
    connect(&session, &LabSession::casesEnded, this, [this](int number) {
        if (number != m_number)
            return;
        if (m_isWatching)
            return m_pause.start();
        m_runningSet = -1;
        m_matrix.setRunning(false);
    });
}

void CaseRunner::setBase(const Experiment &experiment)
{
    // What decides the outcome of a case; the rest (clients, the request's words) does not change its row.
    const auto decisive = [](Experiment e) {
        e.fault.place = {};
        e.cutOutcome = 0;
        e.script = {};
        e.clients = 1;
        e.sharedRequest = false;
        e.requestsEach = 1;
        e.firstTryDelayMs = 0;
        e.forgetSchedule();
        return e;
    };
    if (!m_sets[0].cases.isEmpty() && decisive(experiment) == decisive(m_base)) {
        m_base = experiment;
        return highlight();
    }
    stop();
    m_base = experiment;
    const Experiment alone = decisive(experiment);
    m_sets[kOwn] = {killPointCases(alone), {}, {}};
    m_sets[kChapter] = {chapterCases(alone), {}, {}};
    setOther(m_other);
    showSet();
}

void CaseRunner::setOther(const std::optional<Design> &other)
{
    m_other = other;
    Experiment alone = m_sets[kOwn].cases.constFirst().experiment;
    if (other)
        alone.design = *other;
    m_sets[kOther] = other ? Set{killPointCases(alone), {}, {}} : Set{};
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

void CaseRunner::watchAll()
{
    stop();
    for (const std::size_t set : {kOwn, kOther}) {
        m_sets[set].outcomes.clear();
        m_sets[set].recordings.clear();
        for (int row = 0; row < m_sets[set].cases.size(); ++row)
            m_toWatch.append({set, row});
    }
    m_isWatching = true;
    showSet();
    Q_EMIT watchingChanged(true);
    watchNext();
}

void CaseRunner::watchNext()
{
    if (m_toWatch.isEmpty())
        return stop();
    m_watched = m_toWatch.takeFirst();
    const auto [set, row] = m_watched;
    m_number = m_session.runCases({m_sets[set].cases[row]});
}

void CaseRunner::showCase(int row, bool ofOther)
{
    const Set &set = m_sets[ofOther ? kOther : kOwn];
    if (set.recordings.contains(row))
        Q_EMIT caseShown(set.cases[row], set.recordings[row]);
}

void CaseRunner::noteLive(const Timeline &live)
{
    if (!live.events().isEmpty() && live.events().constLast().kind == EventKind::FileChanged)
        return; // What another program does afterwards is no outcome of the run.
    const Moment &now = live.latest();
    const auto &kill = now.kill();
    const Experiment &ran = now.experiment();
    if (!kill || !kill->counts || kill->tryNo != 1 || kill->step < 0 || kill->op >= 0 || ran.clients != 1
        || ran.requestsEach != 1 || ran.firstTryDelayMs != 0 || !ran.emptyFirst
        || ran.design != m_base.design || ran.retryDesign != m_base.retryDesign || ran.file != m_base.file
        || ran.fault.kind != m_base.fault.kind || ran.cutOutcome != 0 || ran.fault.cutsPower() != kill->powerCut)
        return;
    const auto isOtherIntervention = [&ran](const Event &one) {
        const bool isEditedRetry = one.kind == EventKind::RequestSent && *one.request != ran.policy.asTry(ran.request, 0, one.tryNo);
        return one.kind == EventKind::RecordsDeleted || one.kind == EventKind::Refunded || one.kind == EventKind::ClockMoved ||
               (one.kind == EventKind::CallAnswered && one.worker < 0) || isEditedRetry;
    };
    if (ran.messages || ran.script != Script() || std::ranges::any_of(live.events(), isOtherIntervention))
        return; // What comes of that is no outcome of the kill point.
    const Outcome outcome = outcomeOf(now);
    const int row = kill->relay ? ran.design.killPointCount() + kill->step : kill->step; // As in killPointCases().
    if (row >= m_sets[0].cases.size() || m_sets[0].outcomes.value(row) == outcome)
        return;
    store(0, row, outcome, {ran, m_session.file(), live.events()});
}

std::size_t CaseRunner::shownSet() const
{
    return std::size_t(m_matrix.set());
}

QHash<int, Outcome> CaseRunner::outcomes() const
{
    QHash<int, Outcome> shown = m_sets[shownSet()].outcomes;
    shown.removeIf([this](const auto &one) { return m_matrix.isHidden(one.key()); });
    return shown;
}

void CaseRunner::runAll()
{
    stop();
    m_runningSet = m_matrix.set();
    Set &set = m_sets[std::size_t(m_runningSet)];
    set.outcomes.clear();
    set.recordings.clear();
    showSet();
    m_matrix.setRunning(true);
    m_number = m_session.runCases(set.cases);
}

void CaseRunner::stop()
{
    if (m_runningSet < 0 && !m_isWatching)
        return;
    m_runningSet = -1;
    m_session.cancelCases();
    m_matrix.setRunning(false);
    m_toWatch.clear();
    m_pause.stop();
    if (std::exchange(m_isWatching, false))
        Q_EMIT watchingChanged(false);
}

void CaseRunner::showSet()
{
    const Set &set = m_sets[shownSet()];
    m_matrix.setCases(set.cases);
    for (auto it = set.outcomes.cbegin(); it != set.outcomes.cend(); ++it)
        m_matrix.setOutcome(it.key(), it.value());
    highlight();
    Q_EMIT fatesChanged();
}

void CaseRunner::highlight()
{
    const FaultPlace &place = m_base.fault.place;
    const int row = place.relayStep() ? m_base.design.killPointCount() + *place.relayStep() : place.step().value_or(-1);
    m_matrix.setCurrent(m_matrix.set() == 0 && !place.fileOp() ? row : -1);
}

void CaseRunner::store(int set, int index, const Outcome &outcome, const Recording &recording)
{
    m_sets[std::size_t(set)].outcomes[index] = outcome;
    m_sets[std::size_t(set)].recordings[index] = recording;
    if (set == m_matrix.set())
        m_matrix.setOutcome(index, outcome);
    Q_EMIT fatesChanged();
}

} // namespace retrylab
