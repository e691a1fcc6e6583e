#include "simulation/search/shrinker.h"

#include <algorithm>

namespace retrylab {

Act Act::of(const Choice &choice, const Moment &now)
{
    if (choice.isOfClient())
        return {choice.kind, choice.index, now.clients()[choice.index].tryNo, -1, -1, choice.ofReply, choice.which};
    const WorkerStatus &worker = now.workers()[choice.index];
    Act act{choice.kind, worker.relay ? -1 : worker.client, worker.relay ? 0 : worker.tryNo, -1, choice.untilOp};
    if (choice.kind == Choice::Kind::Kill) {
        act.step = worker.step;
        act.op = worker.op;
    }
    return act;
}

QList<Choice>::const_iterator Act::find(const QList<Choice> &among, const Moment &now) const
{
    return std::find_if(among.begin(), among.end(), [&](const Choice &choice) {
        const Act other = of(choice, now);
        return other.kind == kind && other.client == client && other.tryNo == tryNo && other.ofReply == ofReply && other.which == which;
    });
}

bool Act::hasCome(const QList<Choice> &among, const Moment &now) const
{
    const auto same = find(among, now);
    return same != among.end() && now.workers()[same->index].step >= step;
}

Act::Way Act::next(const QList<Choice> &among, const Moment &now) const
{
    const auto same = find(among, now);
    if (kind != Choice::Kind::Kill) {
        if (same == among.end())
            return {};
        Choice found = *same;
        found.untilOp = op;
        return {found};
    }
    if (same == among.end()) // The try is still to come, or has ended otherwise.
        return {{}, client >= 0 && now.clients()[client].tryNo > tryNo};
    const WorkerStatus &victim = now.workers()[same->index];
    if (victim.step > step || (victim.step == step && victim.op >= 0 && op < 0))
        return {};
    if (victim.step == step && victim.op >= op)
        return {*same};
    const Choice nearer{Choice::Kind::Step, same->index, victim.step == step ? op : -1};
    return {among.contains(nearer.whole()) ? std::optional(nearer) : std::nullopt, false};
}

ShrinkCandidate ShrinkCandidate::withoutClients(int first, int count) const
{
    ShrinkCandidate rest = *this;
    rest.experiment.clients -= count;
    rest.acts.removeIf([&](const Act &act) { return act.client >= first && act.client < first + count; });
    for (Act &act : rest.acts)
        act.client -= act.client >= first ? count : 0;
    return rest;
}

ShrinkCandidate ShrinkCandidate::withoutTries(int first, int count) const
{
    ShrinkCandidate rest = *this;
    rest.experiment.policy.tries -= count;
    rest.acts.removeIf([&](const Act &act) { return act.tryNo >= first && act.tryNo < first + count; });
    for (Act &act : rest.acts)
        act.tryNo -= act.tryNo >= first ? count : 0;
    return rest;
}

bool Shrinker::Cut::next(bool wentWell)
{
    if (wentWell) {
        size -= count();
        any = true;
    } else {
        at += length;
    }
    if (at < size)
        return true;
    if (size == 0 || (length == 1 && !any))
        return false;
    length = std::max(1, length / 2);
    at = 0;
    any = false;
    return true;
}

Shrinker::Shrinker(ShrinkCandidate story, Verdict verdict, QString folder, WorkerPool &pool, QObject *parent)
    : QObject(parent), m_scenario(std::move(story)), m_verdict(verdict), m_executor(std::move(folder), pool)
{
}

void Shrinker::start()
{
    tryNext();
}

/// The story with one thing less; none if that cannot be.
std::optional<ShrinkCandidate> Shrinker::attempt() const
{
    ShrinkCandidate less = m_scenario;
    switch (m_part) {
    case Part::Whole:
        return less;
    case Part::Service:
        less.experiment.service = ServiceFate::Up;
        break;
    case Part::EarlierCalls:
        less.experiment.fatefulCall = 0;
        break;
    case Part::Clients:
        if (m_cut.count() >= less.experiment.clients) // One at least has to ask,
            return std::nullopt;
        return less.withoutClients(m_cut.at, m_cut.count());
    case Part::Tries:
        if (m_cut.count() >= less.experiment.policy.tries) // and once.
            return std::nullopt;
        return less.withoutTries(m_cut.at + 1, m_cut.count());
    case Part::Acts:
        less.acts.remove(m_cut.at, m_cut.count());
        return less;
    }
    return less.experiment == m_scenario.experiment ? std::nullopt : std::optional(less);
}

void Shrinker::tryNext()
{
    const auto less = attempt();
    if (!less) // Queued: many in a row must not grow the stack.
        return void(QMetaObject::invokeMethod(this, [this] { end(false); }, Qt::QueuedConnection));
    m_tried = *less;
    ++m_runs;
    const auto judge = [this](const RunResult &run) {
        if (run.isAborted()) {
            m_error = run.error;
            Q_EMIT finished(m_shortest);
            return;
        }
        const bool same = !run.error && run.end.verdict() == m_verdict;
        if (same)
            m_shortest = enactmentOf(run.recording, run.decisions);
        end(same);
    };
    m_executor.submit({m_tried.experiment, judge, [this](Run &run) { direct(run); }});
}

void Shrinker::direct(Run &run) const
{
    run.keepDecisions();
    run.setDirector([this, &run, at = qsizetype(0)](const QList<Choice> &among) mutable -> std::optional<Choice> {
        while (at < m_tried.acts.size()) {
            const Moment &now = run.timeline().latest();
            const Act &act = m_tried.acts[at];
            // A step that waited for a lock then may find none now, and would lead past the place where its worker is to die.
            const auto ends = std::find_if(m_tried.acts.cbegin() + at, m_tried.acts.cend(), [&act](const Act &later) {
                return later.kind == Choice::Kind::Kill && later.client == act.client && later.tryNo == act.tryNo;
            });
            const bool isThere = act.kind == Choice::Kind::Step && ends != m_tried.acts.cend() && ends->hasCome(among, now);
            const Act::Way way = isThere ? Act::Way() : act.next(among, now);
            at += way.over;
            if (way.choice || !way.over)
                return way.choice;
        }
        return std::nullopt;
    });
}

bool Shrinker::goesOn(bool same)
{
    return (m_part == Part::Clients || m_part == Part::Tries || m_part == Part::Acts) && m_cut.next(same);
}

void Shrinker::end(bool same)
{
    if (same)
        m_scenario = m_tried;
    if (m_part == Part::Whole && !same) {
        Q_EMIT finished({});
        return;
    }
    if (!goesOn(same)) {
        if (m_part == Part::Acts) {
            Q_EMIT finished(m_shortest);
            return;
        }
        m_part = Part(int(m_part) + 1);
        m_cut = Cut(m_part == Part::Clients ? m_scenario.experiment.clients
                    : m_part == Part::Tries ? m_scenario.experiment.policy.tries
                                            : int(m_scenario.acts.size()));
    }
    tryNext();
}

} // namespace retrylab
