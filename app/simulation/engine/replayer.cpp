#include "simulation/engine/replayer.h"

#include <QCoreApplication>

#include <algorithm>
#include <span>
#include <utility>

namespace retrylab {

namespace {

struct ReplayerText
{
    Q_DECLARE_TR_FUNCTIONS(Replayer)
};

/// As far as it decides what can come next. When the file was looked at depends on the pace.
bool isSame(const Event &a, const Event &b)
{
    return a.kind == b.kind && a.worker == b.worker && a.client == b.client && a.tryNo == b.tryNo && a.step == b.step &&
           a.op == b.op && a.request.value_or({}) == b.request.value_or({}) && a.reply->kind == b.reply->kind &&
           a.reply->result == b.reply->result && a.facts->job == b.facts->job && a.facts->record == b.facts->record &&
           a.facts->found == b.facts->found;
}

/// What was in the file when it began.
Tables rowsAtStart(const Recording &run)
{
    if (run.events.isEmpty() || !run.events.constFirst().changes)
        return {};
    const TableChanges &rows = run.events.constFirst().changes->rows;
    Tables tables;
    tables.jobs = rows.jobsAdded;
    tables.records = rows.recordsAdded;
    tables.outbox = rows.outboxAdded;
    tables.counts = rows.counts;
    tables.damage = rows.damage;
    return tables;
}

/// Of a large file, only the last rows were kept with the run.
bool isWhole(const Tables &rows)
{
    return !rows.damage.any() && rows.counts.jobs == rows.jobs.size() && rows.counts.records == rows.records.size() &&
           rows.outbox.size() < Observer::rowLimit;
}

/// They are looked at before anybody asks them for something.
bool wereServicesUsedBefore(std::span<const Event> happened)
{
    return std::any_of(happened.begin(), happened.end(), [](const Event &event) {
        const bool isBefore = event.kind == EventKind::RunStarted || event.kind == EventKind::ServiceStarted;
        return isBefore && event.outside &&
               !(event.outside->rows.added.mails.isEmpty() && event.outside->rows.added.charges.isEmpty());
    });
}

bool isActOfTheLab(const Event &event)
{
    return event.worker < 0 && (event.kind == EventKind::ServiceStarted || event.kind == EventKind::CallAnswered ||
                                event.kind == EventKind::Refunded);
}

} // namespace

Replayer::Replayer(Run &run, Recording earlier, qsizetype after, QObject *parent)
    : QObject(parent), m_run(run), m_earlier(std::move(earlier)), m_after(std::min(after, m_earlier.events.size()))
{
    const auto isInside = [](const Event &event) { return event.kind == EventKind::FileOpReached; };
    run.setStepsInto(std::any_of(m_earlier.events.cbegin(), m_earlier.events.cbegin() + m_after, isInside));
    run.pauseAfterCrash({});
    if (!m_earlier.experiment.isTraffic()) // Its times follow from its steps.
        run.replay(m_earlier.events.first(std::max<qsizetype>(0, m_after)));
    connect(&run, &Run::rested, this, &Replayer::rest);
}

RunOptions Replayer::optionsFor(const Recording &earlier, RunOptions options)
{
    options.initialRows = rowsAtStart(earlier);
    return options;
}

QString Replayer::problemOf(const Recording &earlier, qsizetype after)
{
    const std::span happened(earlier.events.constData(), std::size_t(std::clamp<qsizetype>(after, 0, earlier.events.size())));
    if (!isWhole(rowsAtStart(earlier)) || wereServicesUsedBefore(happened))
        return ReplayerText::tr("This run can be viewed but not resumed: its initial state was not saved in full.");
    if (std::any_of(happened.begin(), happened.end(), [](const Event &event) { return event.kind == EventKind::FileChanged; }))
        return ReplayerText::tr("This run can be viewed but not resumed: another program wrote to the file before this point.");
    return {};
}

/// The run may still be on its way out of the function that has told this.
void Replayer::rest()
{
    if (!std::exchange(m_isWaiting, true))
        QMetaObject::invokeMethod(this, &Replayer::goOn, Qt::QueuedConnection);
}

void Replayer::goOn()
{
    m_isWaiting = false;
    if (m_isDone || m_run.isBusy())
        return;
    const QList<Event> &events = m_run.timeline().events();
    for (; m_seen < std::min(events.size(), m_after); ++m_seen) {
        if (!isSame(events[m_seen], m_earlier.events[m_seen]))
            return giveUp();
    }
    if (m_seen < m_after) { // A purge is part of the transition that sends the next request.
        qsizetype next = m_seen;
        while (m_earlier.events[next].kind == EventKind::RecordsPurged && next + 1 < m_earlier.events.size())
            ++next;
        return doNext(m_earlier.events[next]);
    }
    m_isDone = true;
    Q_EMIT arrived();
}

void Replayer::doNext(const Event &next)
{
    const bool isFated = next.kind == EventKind::Killed && !next.byHand; // By the experiment, or its schedule.
    const auto choice = isFated ? std::nullopt : choiceFor(next);
    const bool isUnattended = m_earlier.experiment.isTraffic() && !m_run.isSettled(); // Nobody chooses its interleaving.
    if (next.byHand && m_earlier.experiment.isTraffic()) {
        repeatIntervention(next);
    } else if (next.kind == EventKind::RecordsDeleted) {
        m_run.deleteRecords();
        rest();
    } else if (next.kind == EventKind::MessageHeld) {
        m_run.holdBack(ofMessage(Choice::Kind::Arrival, next, next.reply.has_value()));
        rest();
    } else if (next.kind == EventKind::ClockMoved) {
        m_run.moveClock(next.ms / 1000);
        rest();
    } else if (choice && !isUnattended) {
        m_run.step(next.instead || next.byHand ? *choice : m_run.silentChoice(next.labMs).value_or(*choice));
    } else if (isUnattended || isFated || (!m_run.isSettled() && m_run.choices().isEmpty())) {
        m_run.step(); // There is but one thing to do.
    } else if (next.kind == EventKind::RequestSent) {
        m_run.askAgain(*next.request); // The first client sends first, and its scope has no suffix.
    } else if (m_run.isSettled() && isActOfTheLab(next)) {
        m_run.reconcile();
    } else {
        giveUp();
    }
}

void Replayer::repeatIntervention(const Event &next)
{
    const qsizetype before = m_run.timeline().events().size();
    if (next.kind == EventKind::TrafficStopped)
        m_run.stopTraffic();
    else if (next.powerCut)
        m_run.cutPower();
    else
        m_run.killWorker(next.worker);
    if (!m_run.isBusy() && m_run.timeline().events().size() == before)
        giveUp();
}

std::optional<Choice> Replayer::choiceFor(const Event &next) const
{
    using Kind = Choice::Kind;
    const QList<Choice> among = m_run.choices();
    QList<Choice> wanted;
    switch (next.kind) {
    case EventKind::Killed: wanted = {{Kind::Kill, next.worker}}; break;
    case EventKind::RequestSent:
    case EventKind::ClientTimedOut:
    case EventKind::ClientBacksOff:
    case EventKind::ClientGaveUp: wanted = {{Kind::Client, next.client}}; break;
    case EventKind::WorkerStarted:
    case EventKind::RequestQueued:
    case EventKind::RequestReceived: wanted = {ofMessage(Kind::Arrival, next, false)}; break;
    case EventKind::RequestLost: wanted = {ofMessage(Kind::Loss, next, false)}; break;
    case EventKind::Replied: wanted = {ofMessage(next.lost ? Kind::Loss : Kind::Arrival, next, true)}; break;
    case EventKind::MessageDoubled: wanted = {ofMessage(Kind::Copy, next, next.reply.has_value())}; break;
    case EventKind::StepDone: // With an error it has given up a lock, if it waited for one.
        wanted = {{next.facts->error.isEmpty() ? Kind::Step : Kind::Lock, next.worker}, {Kind::Step, next.worker}};
        break;
    default: wanted = {{Kind::Step, next.worker}};
    }
    const auto first = std::find_if(wanted.begin(), wanted.end(), [&among](const Choice &one) { return among.contains(one); });
    return first == wanted.end() ? std::nullopt : std::optional(*first);
}

/// The message that this is about, among those on their way.
Choice Replayer::ofMessage(Choice::Kind kind, const Event &next, bool isReply) const
{
    Choice choice{kind, next.client, -1, isReply};
    for (const Moment::OnItsWay &one : m_run.timeline().latest().onTheWay()) {
        if (one.isReply != isReply || one.client != next.client)
            continue;
        if (one.tryNo == next.tryNo)
            break;
        ++choice.which;
    }
    return choice;
}

void Replayer::giveUp()
{
    m_isDone = true;
    m_run.replay({});
    Q_EMIT failed({ErrorCode::BadArgument,
                   ReplayerText::tr("The run diverged from the original after %1 of %2 events and is paused there.")
                       .arg(m_seen)
                       .arg(m_after),
                   {}});
}

} // namespace retrylab
