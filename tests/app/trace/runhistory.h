#pragma once

#include "model/history/moment.h"

#include <QHash>
#include <QSet>

#include <algorithm>
#include <limits>

namespace retrylab {

/// What happened in a run, and to which request. It uses nothing from app/trace. Requests have their numbers in the assessment.
class RunHistory
{
public:
    static constexpr int never = std::numeric_limits<int>::max();

    /// Something that a trace may show in a row.
    struct Fact
    {
        enum class Type {
            RequestSent,
            RequestArrived,
            RequestLost,
            Queued,
            NetworkFault,
            RelayRound,
            Executed, ///< A step, with its call.
            Wait,
            ReplySent,
            ReplyEnded, ///< It arrived, or was lost.
            Timeout,
            Backoff,
            GaveUp,
            Kill,
            ReadAfterKill,
            PowerCut,
            Recovery,
            ServiceCrash,
            Expiry,
            Action,
            Other,
        };
        Type type = Type::Other;
        int first = 0, last = 0; ///< Its events.
        int request = -1;        ///< -1: it is about no single one.
        int attempt = -1;        ///< An index into attempts(), if a worker or relay is involved.
    };

    /// The time that a worker spends on one attempt, or a relay on one round.
    struct Work
    {
        int worker = -1, client = -1, number = 0, request = -1;
        int start = 0;
        int lastAction = never; ///< It is in progress until this event, and
        int end = never;        ///< over after this one.
        bool hasReplied = false;
        QList<std::pair<int, bool>> transactions = {}; ///< Whether one is open after an event.

        bool isInTransaction(int position) const
        {
            bool isOpen = false;
            for (const auto &[event, state] : transactions)
                isOpen = event < position ? state : isOpen;
            return isOpen && position <= end;
        }
    };

    /// The committed rows and external effects of some requests.
    struct Stored
    {
        int jobs = 0, records = 0, emails = 0, charges = 0;
        bool operator==(const Stored &) const = default;
    };

    explicit RunHistory(Recording run) : m_run(std::move(run)), m_end(endOf(m_run))
    {
        Moment now(m_run.experiment);
        m_moments << now;
        for (int i = 0; i < m_run.events.size(); ++i) {
            now.apply(event(i));
            m_moments << now;
            add(i);
        }
        for (Fact &fact : m_facts) { // A relay's round is about the message that it picks.
            if (fact.attempt >= 0)
                fact.request = m_attempts[fact.attempt].request;
        }
    }

    const Recording &run() const { return m_run; }
    const Event &event(int index) const { return m_run.events[index]; }
    const Moment &at(qsizetype position) const { return m_moments[position]; }
    const Moment &end() const { return m_end; }
    const QList<Fact> &facts() const { return m_facts; }
    const QList<Work> &attempts() const { return m_attempts; }
    int requestOf(const Origin &row) const { return m_end.assessment().indexOf(row); }
    const Design &designOf(const Event &event) const { return m_run.experiment.designOfTry(event.relay ? 1 : event.tryNo); }
    const QList<Step> &stepsOf(const Event &event) const { return event.relay ? designOf(event).relay : designOf(event).steps; }
    Step stepOf(const Event &event) const { return stepsOf(event).value(event.step, Step::Reply); }

    /// A power cut has happened, or the experiment has a place for one.
    bool hasPowerCut(qsizetype position) const
    {
        const Experiment &planned = m_run.experiment;
        return at(position).hasLostPower() || (planned.fault.cutsPower() && planned.fault.place) ||
               (planned.isTraffic() && planned.cutAfterRequests > 0);
    }

    /// Counts the rows of the tables one by one.
    Stored stored(const QList<int> &requests, qsizetype position) const
    {
        const auto count = [&](const auto &rows, const auto &originOf) {
            return int(std::ranges::count_if(rows, [&](const auto &row) { return requests.contains(requestOf(originOf(row))); }));
        };
        const auto origin = [](const auto &row) { return row.origin; };
        const Moment &now = at(position);
        return {count(now.jobs(), origin), count(now.records(), [](const Moment::Record &one) { return ownerOf(one.row); }),
                count(now.mails(), origin),
                count(now.charges(), [](const Moment::Charge &one) { return one.row.refunded ? Origin() : one.origin; })};
    }

private:
    using Type = Fact::Type;

    void note(Type type, int index, int request = -1, int attempt = -1)
    {
        m_facts.append({type, index, index, request, attempt});
    }

    void add(int i)
    {
        const Event &now = event(i);
        const int request = now.request && !now.relay ? m_end.assessment().indexOf(*now.request) : -1;
        const int ofClient = m_requestOfClient.value(now.client, -1), attempt = m_attemptOfWorker.value(now.worker, -1);
        switch (now.kind) {
        case EventKind::RequestSent: m_requestOfClient[now.client] = request; return note(Type::RequestSent, i, request);
        case EventKind::RequestQueued: return note(Type::Queued, i, request);
        case EventKind::RequestLost: return note(Type::RequestLost, i, request);
        case EventKind::MessageDoubled:
        case EventKind::MessageHeld: return note(Type::NetworkFault, i, request);
        case EventKind::RequestReceived:
            m_attemptOfWorker[now.worker] = int(m_attempts.size());
            m_attempts.append({now.worker, now.client, now.tryNo, request, i});
            return note(now.relay ? Type::RelayRound : Type::RequestArrived, i, request, int(m_attempts.size()) - 1);
        case EventKind::StepBlocked: return note(Type::Wait, i, -1, attempt);
        case EventKind::CallSent:
            m_callOfWorker[now.worker] = i;
            m_lastCaller = attempt;
            return;
        case EventKind::CallAnswered: return now.worker < 0 ? note(Type::Action, i, reconciledRequest(i)) : void();
        case EventKind::StepDone: return addStep(i, attempt);
        case EventKind::Replied:
            if (!m_run.experiment.messages && m_attempts[attempt].end == i - 1)
                m_attempts[attempt].end = i;
            return note(Type::ReplyEnded, i, request);
        case EventKind::WorkFinished:
            m_attempts[attempt].lastAction = m_attempts[attempt].transactions.constLast().first;
            m_attempts[attempt].end = i;
            return;
        case EventKind::Killed:
        case EventKind::WorkerEnded: return addCrash(i, now.tryNo > 0 ? attempt : -1);
        case EventKind::FileRead: return now.cut ? note(Type::Recovery, i) : note(Type::ReadAfterKill, i, -1, m_lastKilled);
        case EventKind::ClientTimedOut: return note(Type::Timeout, i, ofClient);
        case EventKind::ClientBacksOff: return note(Type::Backoff, i, ofClient);
        case EventKind::ClientGaveUp: return note(Type::GaveUp, i, ofClient);
        case EventKind::ServiceEnded: return note(Type::ServiceCrash, i, -1, m_callOfWorker.isEmpty() ? -1 : m_lastCaller);
        case EventKind::RecordsPurged: return note(Type::Expiry, i);
        case EventKind::Refunded: return note(Type::Action, i, reconciledRequest(i));
        case EventKind::RecordsDeleted:
        case EventKind::ClockMoved:
        case EventKind::FileChanged: return note(Type::Action, i);
        case EventKind::RunStarted:
        case EventKind::KillPointMissed:
        case EventKind::TrafficStopped:
        case EventKind::RunEnded:
        case EventKind::Failed: return note(Type::Other, i);
        case EventKind::WorkerStarted:
        case EventKind::StepReached:
        case EventKind::FileOpReached:
        case EventKind::FilesSeen:
        case EventKind::ServiceStarted: return;
        }
    }

    int reconciledRequest(int i) const
    {
        const Event &repair = event(i);
        for (const Moment::Charge &charge : at(i).charges()) {
            if (repair.outside && repair.outside->rows.refunded.contains(charge.row.id))
                return requestOf(charge.origin);
        }
        const auto key = repair.call ? Request::fromReference(repair.call->number) : std::nullopt;
        return key ? requestOf({.scope = key->scope, .rid = key->rid}) : -1;
    }

    void addStep(int i, int attempt)
    {
        const Event &done = event(i);
        Work &work = m_attempts[attempt];
        const Step step = stepOf(done);
        const bool hasFailed = !done.facts->error.isEmpty(), isLast = done.step + 1 == stepsOf(done).size();
        const bool replies = !done.relay && (step == Step::Reply || (hasFailed && !work.hasReplied));
        work.transactions.append({i, done.facts->inTransaction});
        work.hasReplied |= replies;
        for (const Moment::Message &message : at(i).outbox()) {
            if (step == Step::PickMessage && message.row.id == done.facts->message)
                work.request = requestOf(message.origin);
        }
        if (step != Step::Reply)
            m_facts.append({Type::Executed, m_callOfWorker.value(done.worker, i), i, -1, attempt});
        m_callOfWorker.remove(done.worker);
        if (replies)
            note(Type::ReplySent, i, -1, attempt);
        if (done.relay ? isLast || hasFailed || (step == Step::PickMessage && !done.facts->message)
                       : replies && (isLast || hasFailed))
            work.lastAction = work.end = i;
    }

    void addCrash(int i, int attempt)
    {
        const Event &crash = event(i);
        for (Work &work : m_attempts) {
            if (work.end == never && (crash.powerCut || work.worker == crash.worker))
                work.lastAction = work.end = i;
        }
        m_lastKilled = attempt;
        note(crash.powerCut ? Type::PowerCut : Type::Kill, i, -1, crash.powerCut ? -1 : attempt);
    }

    Recording m_run;
    Moment m_end;
    QList<Moment> m_moments;
    QList<Fact> m_facts;
    QList<Work> m_attempts;
    QHash<int, int> m_requestOfClient, m_attemptOfWorker, m_callOfWorker;
    int m_lastKilled = -1, m_lastCaller = -1;
};

} // namespace retrylab
