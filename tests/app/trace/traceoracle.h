#pragma once

#include "app/trace/runhistory.h"
#include "model/events/eventkinds.h"
#include "support/i18n/language.h"
#include "trace/runtrace.h"
#include "trace/tracecaptions.h"

#include <QMap>
#include <QRegularExpression>

namespace retrylab {

/// Compares the trace of a whole run with the run's events. Wording is checked only in English.
///
/// Two facts may share a row: a message and its immediate arrival, a backoff and the row before it, and a kill and the first
/// read after it. The other clients of a race have no bars and no arrows, and rows only for what they change and for their
/// crashes.
class TraceOracle
{
public:
    /// For each broken rule, the first place where it is broken.
    using Faults = QMap<QString, QString>;

    static Faults faultsOf(const RunHistory &history, const RunTrace &trace, int request)
    {
        TraceOracle oracle(history, trace);
        oracle.checkScope(request);
        oracle.checkRows();
        oracle.checkCompleteness();
        oracle.checkLanes();
        oracle.checkHighlights();
        return oracle.m_faults;
    }

private:
    using Fact = RunHistory::Fact;
    using Type = Fact::Type;
    using Kind = TraceRow::Kind;
    using Arrow = TraceRow::Arrow;
    using Lane = TraceLane::Kind;

    TraceOracle(const RunHistory &history, const RunTrace &trace)
        : m_history(history), m_trace(trace), m_facts(history.facts()), m_timesShown(m_facts.size()),
          m_isEnglish(Language::current() == u"en")
    {
    }

    bool require(bool holds, const QString &rule)
    {
        if (!holds && !m_faults.contains(rule))
            m_faults.insert(rule, QStringLiteral("event %1").arg(m_event));
        return holds;
    }
    void requireWording(bool holds, const QString &rule) { require(holds || !m_isEnglish, rule); }
    static QString wordsOf(const TraceRow &row) { return row.caption + " | " + row.detail + " | " + row.change; }
    static bool says(const TraceRow &row, const QString &pattern)
    {
        static QHash<QString, QRegularExpression> compiled;
        if (!compiled.contains(pattern))
            compiled.insert(pattern, QRegularExpression(pattern));
        return wordsOf(row).contains(compiled[pattern]);
    }
    static bool showsTime(const TraceRow &row) { return says(row, "\\d\\s?(ms|s|min|h|d|second|minute|hour|day)s?\\b"); }

    const Event &eventOf(const Fact &fact) const { return m_history.event(fact.last); }
    const TraceLane &laneOf(const TraceRow &row) const { return m_trace.lanes[row.lane]; }
    bool isTraced(int request) const { return m_trace.requests.contains(request); }
    RunHistory::Stored storedAt(int position) const { return m_history.stored(m_trace.requests, position); }
    bool changesStored(const Fact &fact) const { return fact.last > 0 && storedAt(fact.first) != storedAt(fact.last + 1); }
    int laneOwnerOf(int client) const
    {
        const auto isOwn = [client](const TraceLane &lane) { return lane.kind == Lane::Client && lane.owner == client; };
        return std::ranges::any_of(m_trace.lanes, isOwn) ? client : TraceLane::otherClients;
    }
    bool isOfOtherClient(const Fact &fact) const
    {
        const bool isShared = fact.type == Type::PowerCut || fact.type == Type::Recovery;
        return !isShared && eventOf(fact).client >= 0 && laneOwnerOf(eventOf(fact).client) == TraceLane::otherClients;
    }
    bool isHarmedAt(qsizetype position) const
    {
        const Assessment &assessment = m_history.at(position).assessment();
        return std::ranges::any_of(m_trace.requests, [&assessment](int request) {
            return request < assessment.requestCount() && isBad(assessment.at(request).verdict());
        });
    }

    void checkScope(int request)
    {
        require(isTraced(request) && m_trace.requests.size() <= 3, "it covers the request, and at most two others");
        const Assessment &assessment = m_history.end().assessment();
        for (const int other : m_trace.requests)
            require(assessment.at(other).request.scope == assessment.at(request).request.scope, "traced requests share a scope");
    }

    /// The next fact of the traced requests is the end of this message.
    bool arrivesAtOnce(qsizetype sent) const
    {
        for (const Fact &next : m_facts.sliced(sent + 1)) {
            if (isTraced(next.request) || next.type == Type::PowerCut)
                return next.type == Type::ReplyEnded && eventOf(next).worker == eventOf(m_facts[sent]).worker;
        }
        return false;
    }

    bool needsRow(qsizetype index) const
    {
        const Fact &fact = m_facts[index];
        const Event &event = eventOf(fact);
        const Assessment &before = m_history.at(fact.first).assessment();
        const bool hasBegun = std::ranges::min(m_trace.requests) < before.requestCount();
        if (changesStored(fact) && fact.type != Type::ReplySent)
            return true;
        if (isOfOtherClient(fact) && fact.type != Type::Kill)
            return false;
        switch (fact.type) {
        case Type::PowerCut:
        case Type::Recovery: return hasBegun;
        case Type::Action: return fact.request >= 0 ? isTraced(fact.request) : hasBegun && event.kind != EventKind::Refunded;
        case Type::Expiry: return expiresTracedKey(fact);
        case Type::ReplySent: return isTraced(fact.request) && !arrivesAtOnce(index);
        case Type::Kill: return isTraced(fact.request) || (event.relay && m_history.end().assessment().requestCount() == 1);
        case Type::Queued:
        case Type::Backoff:
        case Type::RelayRound:
        case Type::ReadAfterKill: return false;
        default: return isTraced(fact.request);
        }
    }

    bool expiresTracedKey(const Fact &expiry) const
    {
        const Event &event = eventOf(expiry);
        const auto isCached = [this](const Moment::Number &entry) { return isTraced(m_history.requestOf(entry.origin)); };
        if (event.worker < 0)
            return event.outside && std::ranges::any_of(m_history.at(expiry.first).numbers(), isCached);
        bool remembers = false;
        for (const Fact &fact : m_facts) {
            if (fact.last < expiry.first && eventOf(fact).worker == event.worker && fact.type == Type::Expiry)
                remembers = false;
            if (fact.last < expiry.first && eventOf(fact).worker == event.worker && fact.type == Type::Executed)
                remembers |= isTraced(fact.request) && m_history.stepOf(eventOf(fact)) == Step::Remember;
        }
        return remembers;
    }

    void checkCompleteness()
    {
        for (qsizetype i = 0; i < m_facts.size(); ++i) {
            m_event = m_facts[i].last;
            const QString what = eventKindName(eventOf(m_facts[i]).kind) + u' ';
            require(m_timesShown[i] <= 1, what + "appears only once");
            require(m_timesShown[i] > 0 || !needsRow(i), what + "has a row");
            if (changesStored(m_facts[i]))
                requireBoxes(storedAt(m_facts[i].first), m_facts[i]);
        }
        const auto first = std::ranges::find_if(m_facts, [this](const Fact &fact) { return isTraced(fact.request); });
        if (first != m_facts.end() && m_trace.requests.size() == 1) { // What an earlier run has left.
            m_event = first->last;
            requireBoxes({}, *first);
        }
    }

    void requireBoxes(const RunHistory::Stored &before, const Fact &fact)
    {
        const RunHistory::Stored after = storedAt(fact.last + 1);
        QString boxes;
        for (const TraceRow &row : m_trace.rows) {
            if (row.event <= fact.last && row.lastEvent >= fact.first)
                boxes += row.change;
        }
        const auto shows = [&boxes](const char *what) { return boxes.contains(what) || boxes.contains("corrupt"); };
        requireWording((before.jobs == after.jobs || shows("job") || shows("value")) &&
                           (before.records == after.records || shows("record") || shows("value")) &&
                           (before.emails == after.emails || shows("email")) &&
                           (before.charges == after.charges || shows("charge")),
                       "a change box shows each commit and effect");
    }

    static bool fits(Type type, Kind kind)
    {
        switch (type) {
        case Type::RequestSent:
        case Type::RequestArrived: return kind == Kind::Request;
        case Type::ReplySent:
        case Type::ReplyEnded: return kind == Kind::Reply;
        case Type::Executed: return kind == Kind::Step;
        case Type::Wait: return kind == Kind::Step || kind == Kind::Note;
        case Type::Kill: return kind == Kind::Kill;
        case Type::PowerCut: return kind == Kind::PowerCut;
        case Type::RequestLost:
        case Type::Queued: return kind == Kind::Request || kind == Kind::Note;
        case Type::ServiceCrash: return kind == Kind::Kill || kind == Kind::State;
        default: return kind == Kind::Note || kind == Kind::State;
        }
    }

    /// The fact with which a row begins, or -1. Another request's step is only a change of state.
    qsizetype factOf(const TraceRow &row) const
    {
        for (qsizetype i = 0; i < m_facts.size(); ++i) {
            const Fact &fact = m_facts[i];
            const bool isForeign = !isTraced(fact.request) && row.kind == Kind::State && fact.type != Type::ReplySent;
            const bool isAtEvent = fact.first <= row.event && row.event <= fact.last;
            if (isAtEvent && (fact.type != Type::Executed || m_history.event(row.event).kind != EventKind::ServiceEnded) &&
                (isForeign || fits(fact.type, row.kind) || (row.kind == Kind::State && !row.change.isEmpty())))
                return i;
        }
        return -1;
    }

    void checkRows()
    {
        int previous = -1;
        for (const TraceRow &row : m_trace.rows) {
            m_event = row.event;
            if (!require(row.event <= row.lastEvent && row.lastEvent < m_history.run().events.size() && row.lane >= 0 &&
                             row.lane < m_trace.lanes.size() && row.target < m_trace.lanes.size() && !row.caption.isEmpty(),
                         "a row has events, a lane and a caption"))
                return;
            require(row.event >= previous, "rows are in order");
            previous = row.kind == Kind::Group ? row.event : row.lastEvent;
            requireWording(m_history.hasPowerCut(m_history.run().events.size()) || !says(row, "synced|fsync missing"),
                           "only a run with a power cut mentions syncing");
            if (row.kind == Kind::Group) {
                checkGroup(row);
            } else if (row.kind == Kind::Others) {
                require(&row == &m_trace.rows.constLast(), "the count of the other clients is the last row");
            } else if (const qsizetype fact = factOf(row); require(fact >= 0, "a row has its event")) {
                if (!isSupplement(row, fact))
                    checkRow(row, fact);
                checkChange(row, m_facts[fact]);
                checkBars(row, m_facts[fact]);
            }
        }
    }

    /// A further row of a fact. It has a box for what was found or undone, or is a call whose answer comes after a crash.
    bool isSupplement(const TraceRow &row, qsizetype index) const
    {
        const Fact &fact = m_facts[index];
        if (fact.type == Type::Executed && row.lastEvent < fact.last)
            return row.arrow == Arrow::Sent && m_history.event(fact.last - 2).kind == EventKind::ServiceEnded;
        if (row.change.isEmpty())
            return false;
        if (row.kind == Kind::State && isTraced(fact.request) && fact.type != Type::Action)
            return true;
        const bool undoesCall = fact.type == Type::Executed && fact.first < fact.last &&
                                row.changeKind == TraceRow::Change::Unchanged;
        return m_timesShown[index] > 0 && row.target != (&row - 1)->target && (undoesCall || row.kind == Kind::State);
    }

    /// What makes two facts equal.
    QString signatureOf(const Fact &fact) const
    {
        const Event &event = eventOf(fact);
        QString signature = QString::number(int(fact.type));
        if (fact.type == Type::ReplyEnded)
            signature += event.reply->text().section(u':', 0, event.reply->acknowledges() ? -1 : 0) + (event.lost ? " lost" : "");
        if (fact.type == Type::Executed || fact.type == Type::Wait)
            signature += stepId(m_history.stepOf(event));
        if (fact.type == Type::Executed)
            signature += event.facts->error + (event.facts->found == true ? " found" : "");
        return signature;
    }

    void checkGroup(const TraceRow &row)
    {
        static const QRegularExpression range("(\\d+) (?:to|and) (\\d+)");
        QMap<int, QStringList> attempts;
        for (qsizetype i = 0; i < m_facts.size(); ++i) {
            const Fact &fact = m_facts[i];
            const Event &event = eventOf(fact);
            if (fact.last < row.event || fact.last > row.lastEvent || !isTraced(fact.request) || event.client != row.client)
                continue;
            ++m_timesShown[i];
            require(!changesStored(fact), "a group stores nothing");
            if (fact.type == Type::ReplyEnded && !event.lost)
                requireWording(wordsOf(row).contains(replyWord(event.reply->kind)) || m_history.run().experiment.design.isQueue(),
                               "a group names its reply");
            if (fact.type != Type::Backoff && fact.type != Type::ReadAfterKill && fact.type != Type::ServiceCrash)
                attempts[event.tryNo] << signatureOf(fact);
        }
        if (!require(attempts.size() == row.count && row.count > 1, "a group counts its attempts"))
            return;
        require(attempts.values().count(attempts.first()) == row.count, "the attempts of a group are equal");
        const QRegularExpressionMatch numbers = range.match(row.caption);
        requireWording(numbers.captured(1).toInt() == attempts.firstKey() && numbers.captured(2).toInt() == attempts.lastKey(),
                       "a group names its first and last attempt");
    }

    static bool sharesRow(Type first, Type later)
    {
        return later == Type::Backoff || (first == Type::Kill && later == Type::ReadAfterKill) ||
               (first == Type::RequestSent &&
                (later == Type::RequestArrived || later == Type::RequestLost || later == Type::Queued)) ||
               (first == Type::ReplySent && later == Type::ReplyEnded);
    }

    bool isCause(const Fact &fact) const
    {
        return std::ranges::any_of(m_trace.requests, [&](int request) {
            const QList<Cause> causes = m_history.end().assessment().at(request).causes;
            return std::ranges::find(causes, fact.last, &Cause::fault) != causes.end();
        });
    }

    void checkRow(const TraceRow &row, qsizetype index)
    {
        const Fact &fact = m_facts[index];
        require(isTraced(fact.request) || fact.request < 0 || fact.type == Type::ServiceCrash || changesStored(fact) ||
                    isCause(fact),
                "a row concerns a traced request");
        int equalFacts = 0;
        for (qsizetype i = index; i < m_facts.size() && (i == index || m_facts[i].last <= row.lastEvent); ++i) {
            const Fact &part = m_facts[i];
            const bool isEqual = part.type == fact.type, isReplyOfStep = part.type == Type::ReplySent && !isEqual;
            if (i > index && (!isTraced(part.request) || isReplyOfStep) && part.type != Type::ReadAfterKill)
                continue;
            if (!isEqual && !sharesRow(fact.type, part.type))
                continue;
            ++m_timesShown[i];
            equalFacts += isEqual ? 1 : 0;
            checkWords(row, part);
            require(!row.isMessage() || eventOf(part).labMs == eventOf(fact).labMs, "a delayed message has two rows");
        }
        require(equalFacts == 1 && row.count == 1, "a row stands for one fact");
        checkActor(row, fact);
    }

    void checkActor(const TraceRow &row, const Fact &fact)
    {
        const Event &event = eventOf(fact);
        if (!isTraced(fact.request) || (event.client < 0 && !event.relay))
            return;
        const TraceLane &lane = laneOf(row);
        if (event.relay)
            return void(require(lane.kind == Lane::Relay, "a relay's row is on its lane"));
        require(!lane.storesData() && lane.owner == laneOwnerOf(event.client), "a row is on a lane of its client");
        require(row.client == event.client && (row.attempt == event.tryNo || fact.type == Type::GaveUp),
                "a row knows its attempt");
        if (lane.owner == TraceLane::otherClients) {
            require(row.kind == Kind::Kill || !row.change.isEmpty() || row.isHighlighted(), "another client's row matters");
            return void(require(m_trace.columnOf(row) < 0, "another client's row goes across the columns"));
        }
        require(m_trace.columns.isEmpty() ||
                    m_trace.columns.value(m_trace.columnOf(row)) == clientName(m_history.run().experiment, event.client),
                "a row is in the column of its client");
        if (fact.type == Type::Executed || fact.type == Type::Wait || fact.type == Type::Kill)
            require(lane.kind == Lane::Worker, "steps, waits and kills are on a worker's lane");
        if (fact.type == Type::Timeout || fact.type == Type::GaveUp || fact.type == Type::RequestSent)
            require(lane.kind == Lane::Client, "requests and timeouts are on the client's lane");
    }

    void checkWords(const TraceRow &row, const Fact &fact)
    {
        const Event &event = eventOf(fact);
        const bool isQueue = m_history.run().experiment.design.isQueue(), endsRow = row.lastEvent == fact.last;
        const bool isShared = laneOf(row).owner == TraceLane::otherClients;
        const auto hasArrow = [&](Arrow arrow) { return row.arrow == (isShared ? Arrow::None : arrow); };
        switch (fact.type) {
        case Type::RequestSent:
            // The end of a long ID tells a retry under a new ID from the first attempt.
            require(row.caption.contains(event.request->rid.right(event.request->rid.size() > 20 ? 8 : 20)),
                    "a request has its ID");
            requireWording(event.tryNo == 1 || says(row, QStringLiteral("(attempt|delivery) %1\\b").arg(event.tryNo)),
                           "a retry has its number");
            require(!endsRow || hasArrow(Arrow::Sent), "a request that has not arrived is only sent");
            require(event.ms == 0 || row.arrow != Arrow::Delivered, "a delayed request has two rows");
            return;
        case Type::RequestArrived:
            require(hasArrow(row.event == fact.first ? Arrow::Arriving : Arrow::Delivered), "a request arrives");
            return requireWording(says(row, QStringLiteral("(worker|consumer) %1\\b").arg(event.worker + 1)),
                                  "a request names its worker");
        case Type::RequestLost: return void(require(hasArrow(Arrow::Lost), "a lost request ends early"));
        case Type::ReplySent: return void(require(!endsRow || hasArrow(Arrow::Sent), "a reply in flight is only sent"));
        case Type::ReplyEnded:
            require(hasArrow(event.lost                ? Arrow::Lost
                             : row.event == fact.first ? Arrow::Arriving
                                                       : Arrow::Delivered),
                    "only a lost reply ends early");
            requireWording(event.lost == row.detail.contains("lost"), "only a lost reply is called lost");
            require(isQueue || row.caption.contains(replyWord(event.reply->kind)), "a reply has its word");
            return requireWording(isQueue || !event.reply->result ||
                                      says(row, QStringLiteral("job %1\\b").arg(*event.reply->result)),
                                  "a reply has its result");
        case Type::Executed: return isTraced(fact.request) ? checkStep(row, event) : void();
        case Type::Wait: return checkLockHolder(row, fact);
        case Type::Backoff: return requireWording(event.ms == 0 || showsTime(row), "a backoff shows its time");
        case Type::Kill:
        case Type::PowerCut: return checkPlaceOfCrash(row, fact);
        case Type::Expiry: return requireWording(showsTime(row), "an expiry shows its time");
        case Type::Action: return requireWording(event.kind != EventKind::ClockMoved || showsTime(row), "a jump shows its time");
        default: return;
        }
    }

    void checkStep(const TraceRow &row, const Event &event)
    {
        static const QRegularExpression job("\\bjob (\\d+)");
        const protocol::StepDone &facts = *event.facts;
        require(row.caption.contains(stepLine(m_history.designOf(event), m_history.stepOf(event))), "a step has its name");
        if (const QRegularExpressionMatch named = job.match(row.detail); named.hasMatch()) {
            const qint64 id = named.captured(1).toLongLong();
            require(id == facts.job || id == facts.foundResult || id == facts.recordResult ||
                        (facts.called && id == facts.called->id),
                    "a step names its own job");
        }
        requireWording(facts.found != true || !says(row, "no record"), "a lookup that found a record does not deny it");
        require(facts.error.isEmpty() || !row.detail.isEmpty(), "a failed step says so");
        require(!facts.called || m_trace.lanes.value(row.target).kind == Lane::Service, "a call goes to its service");
    }

    void checkLockHolder(const TraceRow &row, const Fact &wait)
    {
        static const QRegularExpression holder("by (?:worker|consumer) (\\d+)");
        const QRegularExpressionMatch named = holder.match(row.detail);
        const int worker = named.captured(1).toInt() - 1;
        const auto holdsLock = [&](const RunHistory::Work &work) {
            return work.worker == worker && worker != eventOf(wait).worker && work.isInTransaction(wait.first);
        };
        require(!named.hasMatch() || std::ranges::any_of(m_history.attempts(), holdsLock),
                "the holder of a lock is another worker in a transaction");
    }

    void checkPlaceOfCrash(const TraceRow &row, const Fact &crash)
    {
        const Event &event = eventOf(crash);
        const QList<RunHistory::Work> &all = m_history.attempts();
        const auto victim = std::ranges::find_if(
            all, [&](const auto &work) { return work.worker == event.worker && work.end == crash.last; });
        if (victim == all.end() || victim->request < 0)
            return;
        const bool namesStep = row.detail.contains(stepLine(m_history.designOf(event), m_history.stepOf(event)));
        require(namesStep == isTraced(victim->request), "a crash names the step that it interrupted, if that is traced");
        if (event.op < 0 || !isTraced(victim->request))
            return;
        int reached = crash.first;
        while (m_history.event(reached).kind != EventKind::FileOpReached || m_history.event(reached).worker != event.worker)
            --reached;
        const FileOp &op = m_history.event(reached).ops.constFirst();
        require(row.detail.contains(shortFileOpLabel(op)) || row.detail.contains(fileOpLabel(op)),
                "a kill inside a step names the file operation");
    }

    void checkChange(const TraceRow &row, const Fact &fact)
    {
        static const QRegularExpression counted("(\\d+) (job|record|email|charge)");
        if (row.change.isEmpty())
            return;
        require(row.target >= 0 && m_trace.lanes[row.target].storesData(), "a change box is on the database or a service");
        const RunHistory::Stored after = storedAt(row.lastEvent + 1);
        const QMap<QString, int> counts{
            {"job", after.jobs}, {"record", after.records}, {"email", after.emails}, {"charge", after.charges}};
        for (const QRegularExpressionMatch &count : counted.globalMatch(row.change))
            require(count.captured(1).toInt() == counts[count.captured(2)], "a change box has the right counts");
        const Moment &now = m_history.at(row.lastEvent + 1);
        const auto isShownValue = [&](const Moment::Job &job) {
            return job.row.scope == now.assessment().at(m_trace.requests.constFirst()).request.scope &&
                   row.change.contains(job.row.payload.left(8));
        };
        require(!row.change.startsWith("value") || std::ranges::any_of(now.jobs(), isShownValue),
                "a change box has the right value");
        if ((row.change == u"rolled back" || row.change == u"DB rollback") && fact.attempt >= 0) {
            const Event &event = eventOf(fact);
            require(m_history.attempts()[fact.attempt].isInTransaction(fact.first) || event.op >= 0 ||
                        (event.facts && event.facts->rolledBack),
                    "only a transaction is rolled back");
        }
        require(row.changeKind != TraceRow::Change::Harmful || isHarmedAt(row.lastEvent + 1) || now.damage().any() ||
                    !m_history.event(row.lastEvent).intact,
                "a harmful change is harm");
    }

    void checkBars(const TraceRow &row, const Fact &fact)
    {
        QList<int> owners{-1};
        for (const TraceLane &lane : m_trace.lanes) {
            if (lane.kind == Lane::Client && lane.owner != TraceLane::otherClients)
                owners << lane.owner;
        }
        // Between two rows of one event, a bar may have its state from before or after it.
        const bool sharesStart = &row != &m_trace.rows.constFirst() && (&row - 1)->lastEvent == row.event;
        const bool sharesEnd = &row != &m_trace.rows.constLast() && (&row + 1)->event == row.lastEvent;
        for (const int owner : owners) {
            checkBarsOf(owner, row, &TraceBar::above, row.event, row.event + (sharesStart ? 1 : 0));
            checkBarsOf(owner, row, &TraceBar::below, row.lastEvent + (sharesEnd ? 0 : 1), row.lastEvent + 1);
        }
        if (fact.type == Type::Executed && row.kind == Kind::Step && laneOf(row).owner != TraceLane::otherClients) {
            const auto bar = std::ranges::find(row.bars, row.lane, &TraceBar::lane);
            const bool isThick = eventOf(fact).facts->inTransaction, isDone = row.lastEvent == fact.last && !sharesEnd;
            require(bar != row.bars.end() && (!isDone || (bar->below == TraceBar::State::InTransaction) == isThick),
                    "a step is on the bar of its attempt");
        }
    }

    /// Owner -1 stands for the relays. The bars must agree with a position from `early` to `late`.
    void checkBarsOf(int owner, const TraceRow &row, TraceBar::State TraceBar::*half, int early, int late)
    {
        int drawn = 0, thick = 0, least = 0, most = 0, leastThick = 0, mostThick = 0;
        for (const TraceBar &bar : row.bars) {
            const TraceLane &lane = m_trace.lanes[bar.lane];
            if ((lane.kind == Lane::Relay ? -1 : lane.owner) == owner) {
                drawn += bar.*half != TraceBar::State::Idle ? 1 : 0;
                thick += bar.*half == TraceBar::State::InTransaction ? 1 : 0;
            }
        }
        for (const RunHistory::Work &work : m_history.attempts()) {
            // A relay's round belongs to no request until it has picked a message, or if an earlier run left that message.
            const int picked = owner >= 0 ? work.start : work.transactions.value(0, {RunHistory::never, false}).first;
            const bool isOwn = isTraced(work.request);
            if (work.client != owner)
                continue;
            least += isOwn && picked < early && late <= work.lastAction ? 1 : 0;
            most += (isOwn || work.request < 0 || early <= picked) && work.start < late && early <= work.end ? 1 : 0;
            leastThick += isOwn && work.isInTransaction(early) && work.isInTransaction(late) ? 1 : 0;
            mostThick += isOwn && (work.isInTransaction(early) || work.isInTransaction(late)) ? 1 : 0;
        }
        require(drawn >= least, "an attempt in progress has a bar");
        require(drawn <= most, "a bar ends with its attempt");
        require(leastThick <= thick && thick <= mostThick, "a bar is thick exactly inside a transaction");
    }

    void checkLanes()
    {
        QSet<int> clients, withLanes, withEffects;
        for (const Fact &fact : m_facts) {
            m_event = fact.last;
            if (fact.type == Type::RequestSent && isTraced(fact.request))
                clients << eventOf(fact).client;
        }
        for (const TraceLane &lane : m_trace.lanes) {
            if (lane.kind == Lane::Client && lane.owner != TraceLane::otherClients)
                withLanes << lane.owner;
        }
        require(withLanes.size() <= 3, "at most three clients have lanes");
        require(m_trace.columns.size() == (withLanes.size() > 1 ? withLanes.size() : 0), "several clients have a column each");
        require(clients.contains(withLanes) || m_history.run().experiment.sharedRequest, "only its own clients have lanes");
        require(clients.size() > 2 || withLanes.contains(clients), "each of up to two clients has a lane");
        const TraceRow last = m_trace.rows.value(m_trace.rows.size() - 1);
        require((last.kind == Kind::Others ? last.count : 0) == (clients - withLanes).size(), "the other clients are counted");
        const auto addDuplicates = [&](const auto &rows, int count) {
            for (const auto &row : rows) {
                if (count > 1 && row.origin.client >= 0 && isTraced(m_history.requestOf(row.origin)))
                    withEffects << row.origin.client;
            }
        };
        const Moment &end = m_history.end();
        const RunHistory::Stored stored = storedAt(int(m_history.run().events.size()));
        addDuplicates(end.jobs(), stored.jobs);
        addDuplicates(end.mails(), stored.emails);
        addDuplicates(end.charges(), stored.charges);
        require(!isHarmedAt(m_history.run().events.size()) || withLanes.contains(withEffects) || withEffects.contains(withLanes),
                "the clients that did the harm get lanes first");
    }

    void checkHighlights()
    {
        const qsizetype end = m_history.run().events.size();
        require(isHarmedAt(end) == (m_trace.firstHighlightedRow() >= 0),
                isHarmedAt(end) ? "a harmful run has highlighted rows" : "a harmless run has no highlighted row");
        for (const TraceRow &row : m_trace.rows) {
            m_event = row.event;
            require((row.provenAt >= 0) == !row.proof.isEmpty(), "exactly the highlighted rows have a proof");
            if (row.isSafeguard)
                require(row.provenAt > row.event && row.provenAt <= end, "a safeguard is noted once the result is there");
            else if (row.provenAt >= 0)
                require(row.provenAt > row.event && row.provenAt <= end && isHarmedAt(row.provenAt),
                        "a row is highlighted once the harm is there");
        }
    }

    const RunHistory &m_history;
    const RunTrace &m_trace;
    const QList<Fact> &m_facts;
    QList<int> m_timesShown;
    bool m_isEnglish;
    int m_event = 0; ///< The one that is being checked.
    Faults m_faults;
};

} // namespace retrylab
