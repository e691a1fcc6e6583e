#include "handlers/checks/historyplanner.h"

#include "handlers/checks/abridgedchecks.h"
#include "handlers/checks/randomhistories.h"

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

using StepKind = ProgramStep::Kind;

constexpr QStringView kOptionLikeText = u"-n";

ProgramHistory sending(const QList<Request> &requests)
{
    ProgramHistory steps;
    for (const Request &request : requests)
        steps.append({.request = request});
    return steps;
}

/// Like sending(), but the program may refuse empty or option-like values and very long keys.
ProgramHistory offering(const QList<Request> &requests)
{
    ProgramHistory steps = sending(requests);
    for (ProgramStep &step : steps) {
        const Request &request = step.request;
        step.mayBeRefused = hasVeryLongKey(request) || hasEmptyKey(request) || request.payload.trimmed().isEmpty() ||
                            QStringList{request.scope, request.rid, request.payload}.contains(kOptionLikeText);
    }
    return steps;
}

ProgramHistory waiting(int hours)
{
    return {ProgramStep{StepKind::Wait, {}, hours}};
}

/// One time zone on each side of UTC.
QList<ProgramHistory> otherTimeZones()
{
    return {{ProgramStep{StepKind::TimeZone, {}, -10}}, {ProgramStep{StepKind::TimeZone, {}, 9}}};
}

ProgramStep killStep(const Request &request, std::size_t snapshot, bool isReplyLost = true)
{
    return {.kind = StepKind::Kill, .request = request, .point = int(snapshot), .isReplyLost = isReplyLost};
}

/// Groups of texts that a careless comparison takes for equal.
QList<QStringList> lookAlikes(int longLength)
{
    const QString longText = QString(longLength, u'x');
    return {{u"order"_s, u"Order"_s, u"order "_s, u"orde"_s, u"orde_"_s, u"ord*"_s, u"redro"_s},
            {u"7"_s, u"07"_s},
            {longText + u'1', longText + u'2'}};
}

} // namespace

HistoryPlanner::HistoryPlanner(HistoryRunner &runner, const Setup &setup)
    : m_runner(runner), m_setup(setup), m_scopes(setup.request.scope), m_ids(setup.request.rid), m_payloads(setup.request.payload)
{
}

Result<QList<PlannedHistory>> HistoryPlanner::historiesFor(ProgramCheck check, const QList<ProgramCheck> &broken)
{
    m_broken = broken;
    m_limitedBy.clear();
    QList<PlannedHistory> all = m_setup.assignment->histories(*this, check);
    if (m_error)
        return *m_error;
    return AbridgedChecks::appliesTo(check) && !all.isEmpty() ? all.last(1) : all;
}

QList<Request> HistoryPlanner::powerCutRequests(const QList<ProgramCheck> &broken)
{
    m_broken = broken;
    m_limitedBy.clear();
    return canUse({ProgramCheck::OtherId}) ? QList{request(0, 0, 0), request(0, 1, 1)} : QList{request(0, 0, 0)};
}

bool HistoryPlanner::canUse(const QList<ProgramCheck> &checks)
{
    const auto broken = std::ranges::find_first_of(checks, m_broken);
    if (broken != checks.end() && !m_limitedBy.contains(*broken))
        m_limitedBy << *broken;
    return broken == checks.end();
}

HistoryResult HistoryPlanner::resultOf(const ProgramHistory &history)
{
    const auto result = m_runner.run(history);
    if (!result)
        m_error = result.error();
    return result ? *result : HistoryResult();
}

bool HistoryPlanner::passes(const ProgramHistory &history)
{
    return !resultOf(history).violation && !m_error;
}

QByteArray HistoryPlanner::outputOf(const ProgramStep &step)
{
    const auto result = m_runner.runUnchecked(step);
    if (!result)
        m_error = result.error();
    return result ? result->runs.constFirst().end.output : QByteArray();
}

bool HistoryPlanner::worksAlone(const Request &sent)
{
    return passes(offering({sent, sent}));
}

Request HistoryPlanner::request(int scope, int rid, int payload) const
{
    return {m_scopes.numbered(scope), m_ids.numbered(rid), m_payloads.numbered(payload)};
}

std::shared_ptr<const Observation> HistoryPlanner::observe(const ProgramHistory &prefix, const Request &sent)
{
    return observeStep(prefix, {.request = sent});
}

std::shared_ptr<const Observation> HistoryPlanner::observeStep(const ProgramHistory &prefix, const ProgramStep &step)
{
    auto seen = m_runner.observeAfter(prefix, step);
    if (!seen)
        m_error = seen.error();
    return seen ? *seen : nullptr;
}

QList<ProgramStep> HistoryPlanner::killsAfter(const ProgramHistory &prefix, const Request &sent)
{
    QList<ProgramStep> all;
    if (const auto seen = observe(prefix, sent)) {
        for (const CrashStateClass &one : seen->classes)
            all << killStep(sent, one.snapshots.back());
    }
    return all;
}

QList<PlannedHistory> HistoryPlanner::handlerHistories(ProgramCheck check)
{
    const Request a = request(0, 0, 0), conflicting = request(0, 0, 1), b = request(0, 1, 1);
    switch (check) {
    case ProgramCheck::NewRequest: return {{sending({a})}};
    case ProgramCheck::Replay: return {{sending({a, a, a})}};
    case ProgramCheck::OtherId: {
        const Request samePayload = request(0, 1, 0), c = request(0, 2, 2);
        return {{sending({a, samePayload, a, samePayload})}, {sending({a, c, b, c, a})}};
    }
    case ProgramCheck::OtherScope:
        return {{sending({a, request(1, 0, 0), a, request(1, 0, 0)})}, {sending({a, request(1, 0, 1)})}};
    case ProgramCheck::SimilarKeys: return similarKeys();
    case ProgramCheck::SpecialText: return specialTexts();
    case ProgramCheck::OtherPayload: return {{sending({a, conflicting, a, conflicting})}};
    case ProgramCheck::SimilarPayloads: return similarPayloads();
    case ProgramCheck::Kill: return kills();
    case ProgramCheck::WriteError: return writeErrors();
    case ProgramCheck::KillSequences: return killSequences();
    case ProgramCheck::Race: return races({}, StepKind::Race, a);
    case ProgramCheck::RaceOtherPayload: return races({}, StepKind::Race, conflicting);
    case ProgramCheck::RaceOtherKey: return races({}, StepKind::Race, b);
    case ProgramCheck::LateRetry: return lateRetries();
    case ProgramCheck::SlowWorker: return slowWorkers();
    case ProgramCheck::LockTimeout: return lockTimeouts();
    case ProgramCheck::Random: return randomHistories();
    default: return {};
    }
}

QList<PlannedHistory> HistoryPlanner::similarKeys() const
{
    const Request a = request(0, 0, 0);
    QList<Request> joined, ids{a};
    if (m_scopes.isFreeText() && m_ids.isFreeText()) {
        // Each key equals the first once its parts are joined by that separator.
        const QString rid = u"b:c-d/e|f_g.h,i j"_s;
        joined = {{u"a"_s, rid, a.payload}, {u"ab"_s, rid.mid(1), a.payload}};
        for (qsizetype at = 1; at < rid.size(); at += 2)
            joined.append({u"a"_s + rid[at] + rid.left(at), rid.mid(at + 1), a.payload});
        ids.append({a.rid, a.scope, a.payload});
    } else {
        joined = {{a.scope, a.rid, a.payload}, request(1, 1, 0)};
        if (a.scope.toInt() > 0 && a.rid.toInt() > 0)
            joined << Request{u"1"_s, u"23"_s, a.payload} << Request{u"12"_s, u"3"_s, a.payload};
    }
    const QString half(60, u'x');
    const QList<QStringList> differingInside{{half + u'1' + half, half + u'2' + half}, {u"or-der"_s, u"or_der"_s, u"or der"_s}};
    for (const QStringList &group :
         m_ids.isFreeText() ? lookAlikes(100) + differingInside + textsWithEqualDigests() : QList<QStringList>()) {
        for (const QString &rid : group)
            ids.append({a.scope, rid, a.payload});
    }
    if (m_scopes.isFreeText() && a.scope.toUpper() != a.scope)
        ids.append({a.scope.toUpper(), a.rid, a.payload});
    QList<PlannedHistory> all{{sending(ids << a)}, {sending(joined)}};
    const QStringList veryLong = lookAlikes(5000).constLast();
    if (m_ids.isFreeText())
        all.append({offering({{a.scope, veryLong[0], a.payload}, {a.scope, veryLong[1], a.payload}})});
    if (m_scopes.isFreeText())
        all.append({offering({{veryLong[0], a.rid, a.payload}, {veryLong[1], a.rid, a.payload}})});
    return all;
}

QList<PlannedHistory> HistoryPlanner::specialTexts() const
{
    const Request a = request(0, 0, 0);
    const QString quoted = u"it's \"100%\" \\ $x; 보고서 é"_s, separated = u" a|b,c:d=e&f\tg\nh  %s {0} 😀 "_s,
                  option = kOptionLikeText.toString();
    QList<Request> requests;
    int fallback = 0;
    for (const QString &text : {quoted, u""_s, QString(5000, u'x'), separated, option, u"007"_s})
        requests.append({a.scope, a.rid, m_payloads.containing(text, ++fallback)});
    for (const QString &text : {quoted, option, QString(100, u'k')})
        requests.append({m_scopes.containing(text, 1), m_ids.containing(text, 1), a.payload});
    if (m_ids.isFreeText())
        requests.append({a.scope, u""_s, a.payload});
    if (m_scopes.isFreeText())
        requests.append({u""_s, a.rid, a.payload});
    QList<PlannedHistory> all;
    for (const Request &one : std::as_const(requests))
        all.append({offering({one, one})});
    return all;
}

QList<PlannedHistory> HistoryPlanner::lateRetries() const
{
    const Request a = request(0, 0, 0), conflicting = request(0, 0, 1), b = request(0, 1, 1);
    const ProgramHistory late = sending({a}) + waiting(23) + sending({b, a});
    // At least one of the first two retries crosses midnight.
    QList<PlannedHistory> all{{late}, {waiting(12) + sending({a}) + waiting(23) + sending({conflicting, a})}};
    for (const ProgramHistory &zone : otherTimeZones())
        all.append({zone + late});
    return all;
}

QList<PlannedHistory> HistoryPlanner::similarPayloads()
{
    QList<PlannedHistory> all;
    int fallback = 0;
    const QList<QStringList> withEmpty{{u""_s, u" "_s}, {u"order"_s, u""_s, m_setup.request.rid}};
    for (const QStringList &group : lookAlikes(5000) + withEmpty) {
        QList<Request> requests;
        for (const QString &text : group)
            requests.append({m_setup.request.scope, m_setup.request.rid, m_payloads.containing(text, fallback++)});
        if (m_broken.contains(ProgramCheck::SpecialText) &&
            requests.removeIf([this](const Request &one) { return !worksAlone(one); }) > 0)
            m_limitedBy = {ProgramCheck::SpecialText};
        if (requests.size() > 1)
            all.append({offering(requests)});
    }
    return all;
}

QList<PlannedHistory> HistoryPlanner::kills()
{
    const Request a = request(0, 0, 0);
    const auto seen = observe({}, a);
    if (!seen)
        return {};
    const ProgramHistory retry = sending({a, a});
    QList<PlannedHistory> all;
    // Every snapshot is retried, even if SQLite recovers the same rows from several: the program sees the files first.
    for (std::size_t snapshot = 0; snapshot < seen->trace.snapshots().size(); ++snapshot) {
        all.append({ProgramHistory{killStep(a, snapshot)} + retry, 1});
        // A reply that was printed is a promise, which must also survive the program's next start.
        if (seen->trace.snapshots()[snapshot].outputSize > 0)
            all.append({ProgramHistory{killStep(a, snapshot, false)} + sending({a})});
    }
    // A kill between the first and the last state may leave a lease, whose expiry must not depend on the time zone.
    for (const ProgramHistory &zone : m_setup.canWait && seen->classes.size() > 2 ? otherTimeZones() : QList<ProgramHistory>()) {
        const QList<ProgramStep> crashes = killsAfter(zone, a);
        for (qsizetype i = 1; i + 1 < crashes.size(); ++i)
            all.append({zone + ProgramHistory{crashes[i]} + retry});
    }
    return all;
}

QList<PlannedHistory> HistoryPlanner::writeErrors()
{
    const Request a = request(0, 0, 0);
    const auto seen = observe({}, a);
    const ProgramHistory retry = sending({a, a});
    QList<PlannedHistory> all;
    for (int write = 0; seen && write < seen->writes; ++write)
        all.append({ProgramHistory{{StepKind::WriteError, a, write}} + retry, 1});
    all.append({ProgramHistory{{StepKind::FullDisk, a}} + retry, 1});
    constexpr int kMaxStatements = 50;
    const int statements = seen ? std::min(seen->result.runs.constFirst().end.writeStatements, kMaxStatements) : 0;
    for (int statement = 0; statement < statements; ++statement)
        all.append({ProgramHistory{{StepKind::StatementError, a, statement}} + retry, 1});
    return all;
}

QList<PlannedHistory> HistoryPlanner::killSequences()
{
    const Request a = request(0, 0, 0), conflicting = request(0, 0, 1), b = request(0, 1, 1), c = request(0, 2, 2);
    const ProgramHistory later = m_setup.canWait ? waiting(1) : ProgramHistory(), done = sending({a});
    QList<PlannedHistory> all;
    for (const ProgramStep &kill : killsAfter(done, b)) // Other requests arrive before the retry.
        all.append({done + ProgramHistory{kill} + sending({c, b, a}), 1});
    for (const ProgramStep &kill : killsAfter({}, a)) {
        const ProgramHistory killed = ProgramHistory{kill} + later;
        if (canUse({ProgramCheck::OtherPayload}))
            all.append({killed + sending({conflicting, a, conflicting}), 1});
        for (const ProgramStep &again : killsAfter(killed, a))
            all.append({killed + ProgramHistory{again} + sending({a, a}), 1});
    }
    for (const Request &repeated :
         canUse({ProgramCheck::OtherPayload}) ? QList{a, conflicting} : QList{a}) { // A replay or a conflict may also write.
        for (const ProgramStep &kill : killsAfter(done, repeated))
            all.append({done + ProgramHistory{kill} + sending({a}), 1});
    }
    return all;
}

QList<PlannedHistory> HistoryPlanner::races(const ProgramHistory &prefix, ProgramStep::Kind kind, const Request &rival)
{
    const Request a = request(0, 0, 0);
    const auto seen = observe(prefix, a);
    const ProgramHistory retries = rival == a ? sending({a}) : sending({a, rival});
    QList<PlannedHistory> all;
    // While the first process holds the write lock, the second can only wait. Two copies of a request are enough to test that.
    const bool testsWaiting = prefix.isEmpty() && rival == a;
    for (int point = 0; seen && point < seen->preemptions.size(); ++point) {
        const bool isFirstInside = point > 0 && !seen->preemptions[point - 1];
        if (!seen->preemptions[point] || (testsWaiting && (kind == StepKind::Race || isFirstInside)))
            all.append({prefix + ProgramHistory{{kind, a, point, rival}} + retries, 1});
    }
    return all;
}

QList<PlannedHistory> HistoryPlanner::slowWorkers()
{
    const Request a = request(0, 0, 0);
    QList<PlannedHistory> all = races({}, StepKind::SlowRace, a);
    // Between its first and last state, a program holds a lease or has done part of its work. Two retries compete for that.
    const QList<ProgramStep> crashes = killsAfter({}, a);
    if (crashes.size() > 2 && canUse({ProgramCheck::OtherPayload}))
        all += races({}, StepKind::SlowRace, request(0, 0, 1));
    for (qsizetype i = 1; i + 1 < crashes.size() && canUse({ProgramCheck::Kill}); ++i)
        all += races(ProgramHistory{crashes[i]} + waiting(1), StepKind::Race, a);
    return all;
}

QList<PlannedHistory> HistoryPlanner::lockTimeouts()
{
    const Request a = request(0, 0, 0);
    QList<PlannedHistory> all;
    const auto timeOutEachLock = [&](const ProgramHistory &prefix, const Request &sent, StepKind kind) {
        const auto seen = observe(prefix, sent);
        for (int point = 0; seen && point < seen->locks; ++point)
            all.append({prefix + ProgramHistory{{kind, sent, point}} + sending({a, a}), 1});
    };
    timeOutEachLock({}, a, StepKind::LockTimeout);
    timeOutEachLock({}, a, StepKind::LockHeld);
    timeOutEachLock(sending({a}), a, StepKind::LockTimeout); // A lookup that fails must not count as "not found".
    if (canUse({ProgramCheck::OtherPayload}))
        timeOutEachLock(sending({a}), request(0, 0, 1), StepKind::LockTimeout);
    const auto seen = observe({}, a);
    for (int point = 0; seen && point < seen->locks; ++point)
        all += pathsAfterTimeouts(point);
    return all;
}

/// A program that carries on after a timeout runs code that no other check reaches, for example without its transaction.
/// Release the lock after its first wait and before its last, and kill it in each state that follows.
QList<PlannedHistory> HistoryPlanner::pathsAfterTimeouts(int point)
{
    const Request a = request(0, 0, 0);
    const auto held = m_runner.run({ProgramStep{StepKind::LockHeld, a, point}});
    if (!held)
        m_error = held.error();
    const int waits = held && !held->steps.isEmpty() ? held->steps.constFirst().result.timeouts : 0;
    QList<PlannedHistory> all;
    for (const int timeouts : waits > 2 ? QList{1, waits - 1} : waits == 2 ? QList{1} : QList<int>()) {
        if (timeouts > 1)
            all.append({ProgramHistory{{.kind = StepKind::LockTimeout, .request = a, .point = point, .timeouts = timeouts}} +
                            sending({a, a}),
                        1});
        if (!canUse({ProgramCheck::Kill}))
            continue;
        ProgramStep kill{.kind = StepKind::Kill, .request = a, .isReplyLost = true, .timeouts = timeouts, .timedOutLock = point};
        const auto seen = observeStep({}, kill);
        for (std::size_t i = 1; seen && i < seen->classes.size(); ++i) {
            kill.point = int(seen->classes[i].snapshots.front());
            all.append({ProgramHistory{kill} + sending({a, a}), 1});
        }
    }
    return all;
}

QList<PlannedHistory> HistoryPlanner::randomHistories()
{
    using enum ProgramCheck;
    const auto seen = observe({}, request(0, 0, 0));
    if (!seen)
        return {};
    return generateRandomHistories(
        {.seed = m_setup.seed,
         .request = [this](int scope, int rid, int payload) { return request(scope, rid, payload); },
         .variesIds = canUse({OtherId}),
         .variesScopes = canUse({OtherId, OtherScope}),
         .hasConflicts = canUse({OtherPayload, SimilarPayloads}),
         .waits = m_setup.canWait && canUse({OtherId, OtherPayload, LateRetry}),
         .killPoints = canUse({Kill, OtherId, KillSequences}) ? int(seen->trace.snapshots().size()) : 0,
         .writes = canUse({Kill, WriteError}) ? seen->writes : 0,
         .preemptions = canUse({Race, OtherId, RaceOtherKey}) && (m_broken.contains(OtherPayload) || canUse({RaceOtherPayload}))
                            ? int(seen->preemptions.size())
                            : 0});
}

} // namespace retrylab
