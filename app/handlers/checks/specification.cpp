#include "handlers/checks/specification.h"

#include "handlers/checks/textvariants.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// Whether each payload can be assigned to a pending request with a key of its own (bipartite matching by backtracking).
bool canAssign(QStringList payloads, const QList<Request> &pending)
{
    if (payloads.isEmpty())
        return true;
    const QString payload = payloads.takeLast();
    return std::ranges::any_of(pending, [&](const Request &request) {
        QList<Request> rest = pending;
        rest.removeIf([&](const Request &other) { return other.hasSameKey(request); });
        return isSamePayload(request.payload, payload) && canAssign(payloads, rest);
    });
}

bool isConflict(const Exchange &exchange)
{
    return exchange.reply && exchange.reply->kind == ReplyKind::PayloadConflict;
}

/// The only order in which concurrent replies for one key can be valid. Requests with different keys commute.
int linearisationRank(const Exchange &exchange)
{
    return !exchange.reply ? 0 : exchange.reply->kind == ReplyKind::New ? 1 : exchange.reply->acknowledges() ? 2 : 3;
}

} // namespace

bool isSamePayload(const QString &a, const QString &b)
{
    if (a == b)
        return true;
    const QJsonValue json = parseJsonValue(a);
    return !json.isUndefined() && json == parseJsonValue(b);
}

std::optional<Violation> Specification::apply(const QList<Exchange> &exchanges, const requestfile::Contents &contents)
{
    QList<Exchange> submits = exchanges;
    submits.removeIf([](const Exchange &one) { return one.entry != EntryPoint::Submit; });
    for (const Exchange &one : std::as_const(submits)) {
        if (!m_everSent.contains(one.request))
            m_everSent << one.request;
    }
    const bool hasDatabase = std::ranges::count(exchanges, EntryPoint::Send, &Exchange::entry) == 0;
    auto violation = hasDatabase ? applySubmits(submits, contents) : std::nullopt;
    return violation || !m_invariant ? violation : m_invariant(*this, exchanges, contents);
}

std::optional<Request> Specification::requestWithoutEffect(QList<Effect> effects) const
{
    for (const Completed &done : m_completed) {
        const auto own = std::ranges::find_if(effects, [&done](const Effect &one) { return one.belongsTo(done.request); });
        if (own != effects.end())
            effects.erase(own);
        else if (done.request.scope != kRejectedScope)
            return done.request;
    }
    return std::nullopt;
}

std::optional<Violation> Specification::applySubmits(QList<Exchange> exchanges, const requestfile::Contents &contents)
{
    if (!contents.intact)
        return Violation{ProgramFault::Corrupt, Violation::Expected::Readable};
    for (auto exchange = exchanges.begin(); exchange != exchanges.end();) {
        const auto first = std::ranges::find_if(m_sent, [&request = exchange->request](const Request &one) {
            return one.hasSameKey(request) && isEquivalentPayload(one.payload, request.payload);
        });
        const Request operation = first == m_sent.end() ? m_sent.emplaceBack(exchange->request) : *first;
        const bool isRewritten = std::exchange(exchange->request, operation) != operation;
        exchange = isRewritten && isConflict(*exchange) ? exchanges.erase(exchange) : exchange + 1;
    }
    std::ranges::stable_sort(exchanges,
                             [](const Exchange &a, const Exchange &b) { return linearisationRank(a) < linearisationRank(b); });
    for (const Exchange &exchange : std::as_const(exchanges)) {
        const Request &request = exchange.request;
        const std::optional<Reply> &reply = exchange.reply;
        // Of concurrent copies, any may finish the work that another began.
        const bool areCopies = std::ranges::count(exchanges, request, &Exchange::request) > 1;
        if ((!reply || areCopies) && !completed(request) && !m_pending.contains(request))
            m_pending << request;
        if (auto violation = reply ? applyReply(request, *reply, contents.jobs) : std::nullopt)
            return violation;
    }
    auto violation = checkJobs(contents.jobs);
    for (const Exchange &exchange : std::as_const(exchanges)) {
        if (isConflict(exchange))
            m_sent.removeAll(exchange.request);
    }
    return violation;
}

bool Specification::hasAcknowledged(const Request &request) const
{
    const Completed *done = completed(request);
    return done && done->request == request;
}

Violation Specification::missingReply(const Request &request, const requestfile::Contents &contents) const
{
    const bool hasJob = completed(request) || hasUnacknowledgedJob(request, contents.jobs);
    const bool hasOrphanRecord = contents.records > contents.jobs.size();
    return expectationFor({request}, hasJob            ? ProgramFault::NoAnswer
                                     : hasOrphanRecord ? ProgramFault::Half
                                                       : ProgramFault::NotApplied);
}

const Specification::Completed *Specification::completed(const Request &request) const
{
    const auto found = std::ranges::find_if(m_completed, [&](const Completed &one) { return one.request.hasSameKey(request); });
    return found == m_completed.end() ? nullptr : &*found;
}

Violation Specification::expectationFor(const Exchange &exchange, ProgramFault fault) const
{
    using Expected = Violation::Expected;
    if (const Completed *done = completed(exchange.request))
        return {fault, done->request == exchange.request ? Expected::Replay : Expected::Conflict, exchange, done->job};
    return {fault, m_pending.contains(exchange.request) ? Expected::NewOrReplay : Expected::New, exchange};
}

std::optional<Violation> Specification::applyReply(const Request &request, const Reply &reply, const Jobs &jobs)
{
    const auto violation = [&](ProgramFault fault) { return expectationFor({request, reply}, fault); };
    const auto hasSameKey = [&](const Request &other) { return other.hasSameKey(request); };
    if (const Completed *done = completed(request)) {
        const bool isRetry = done->request == request;
        if (isRetry ? reply.kind == ReplyKind::Replay && reply.result == done->job : reply.kind == ReplyKind::PayloadConflict)
            return std::nullopt;
        return violation(!canAssign(unacknowledged(jobs).values(), m_pending) ? faultOfExtraJob(jobs)
                         : !isRetry && reply.acknowledges()                   ? ProgramFault::Lost
                                                                              : ProgramFault::WrongAnswer);
    }
    if (!reply.acknowledges()) { // An unanswered request with another payload may have taken the key.
        if (std::ranges::none_of(m_pending, [&](const Request &other) { return hasSameKey(other) && other != request; }))
            return violation(hasUnacknowledgedJob(request, jobs) ? ProgramFault::WrongAnswer : ProgramFault::NotApplied);
        m_pending.removeAll(request);
        return std::nullopt;
    }
    const qint64 job = reply.result.value_or(0);
    const bool isKindValid = reply.kind == ReplyKind::New || m_pending.contains(request);
    const bool hasJob = hasUnacknowledgedJob(request, jobs);
    if (isKindValid && !hasJob && !jobs.contains(job))
        return Violation{ProgramFault::Lost, Violation::Expected::Job, {}, job, request.payload};
    if (!isKindValid || !unacknowledged(jobs).contains(job))
        return violation(hasJob ? ProgramFault::WrongAnswer : ProgramFault::Lost);
    m_completed.append({request, job});
    m_pending.removeIf(hasSameKey);
    return std::nullopt;
}

std::optional<Violation> Specification::checkJobs(const Jobs &jobs) const
{
    for (const auto &[request, job] : m_completed) {
        if (!jobs.contains(job) || !isSamePayload(jobs[job], request.payload)) {
            return Violation{jobs.contains(job) ? ProgramFault::WrongJob : ProgramFault::Lost,
                             Violation::Expected::Job,
                             {},
                             job,
                             request.payload};
        }
    }
    const Jobs others = unacknowledged(jobs);
    QStringList payloads;
    for (auto one = others.cbegin(); one != others.cend(); ++one) {
        if (!canAssign(payloads << one.value(), m_pending))
            return Violation{faultOfExtraJob(jobs), Violation::Expected::NoSuchJob, {}, one.key()};
    }
    return std::nullopt;
}

/// It is a duplicate only if a payload has more jobs than operations.
ProgramFault Specification::faultOfExtraJob(const Jobs &jobs) const
{
    const bool isRepeated = std::ranges::any_of(jobs, [&](const QString &payload) {
        const auto isSame = [&payload](const QString &other) { return isSamePayload(other, payload); };
        return std::ranges::count_if(jobs, isSame) > std::ranges::count_if(m_sent, isSame, &Request::payload);
    });
    return isRepeated ? ProgramFault::Duplicate : ProgramFault::ReusedId;
}

Specification::Jobs Specification::unacknowledged(Jobs jobs) const
{
    for (const Completed &one : m_completed)
        jobs.remove(one.job);
    return jobs;
}

bool Specification::hasUnacknowledgedJob(const Request &request, const Jobs &jobs) const
{
    return std::ranges::any_of(unacknowledged(jobs),
                               [&](const QString &payload) { return isSamePayload(payload, request.payload); });
}

} // namespace retrylab
