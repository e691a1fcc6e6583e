#pragma once

#include "handlers/checks/exchange.h"
#include "handlers/files/requestfile.h"

#include <optional>

namespace retrylab {

/// The property that a history violates.
enum class ProgramFault {
    Duplicate,   ///< A job that no request accounts for.
    ReusedId,    ///< Two payloads have a job under one key.
    Lost,        ///< The request was acknowledged, but its job does not exist.
    Half,        ///< A record without a job blocks the request.
    NotApplied,  ///< No job exists even after the retry.
    Corrupt,     ///< SQLite can no longer read the file.
    WrongAnswer, ///< The jobs are correct, but the reply is not.
    NoAnswer,    ///< The jobs are correct, but the client gets no reply.
    WrongJob,    ///< The acknowledged job has a different payload.

    // In assignments with a service.
    DuplicateEffect,
    MissingEffect,
    EffectWithoutJob,
    WrongEffect,  ///< No request has its scope and payload.
    SharedKey,    ///< Two orders used one key.
    NeedlessCall, ///< After everything was delivered, or after a rejection.
    CallHoldsLock,
    NoReturn,
    WrongResult,
    GaveUpEarly,
    NoBackoff,
    LateResult, ///< After a rejection.
};

struct Violation
{
    enum class Expected {
        New,
        Replay, ///< Of `job`.
        NewOrReplay,
        Conflict,
        Job,       ///< `job` exists, with `payload`.
        NoSuchJob, ///< `job` does not exist.
        Readable,
    };
    ProgramFault fault = ProgramFault::WrongAnswer;
    Expected expected = Expected::Readable;
    std::optional<Exchange> exchange = {}; ///< Set if a reply is wrong or missing.
    qint64 job = 0;
    QString payload = {};

    // If isAboutService(), `expected` and `job` are unused. `exchange` is then the run or the request that is at fault, if any.
    QList<Effect> effects = {};  ///< Those that are at fault.
    QString expectedResult = {}; ///< For WrongResult.

    static Violation ofEffects(ProgramFault fault, const QList<Effect> &effects) { return {.fault = fault, .effects = effects}; }
    static Violation ofMissingEffect(const Request &request) { return ofRun(ProgramFault::MissingEffect, {request}); }
    static Violation ofRun(ProgramFault fault, const Exchange &run, const QString &expectedResult = {})
    {
        return {.fault = fault, .exchange = run, .expectedResult = expectedResult};
    }

    bool isAboutService() const { return fault >= ProgramFault::DuplicateEffect; }
    bool hasExtraJob() const { return fault == ProgramFault::Duplicate || fault == ProgramFault::ReusedId; }
};

class Specification;

/// A rule about the calls to a service and their effects. It gets the exchanges of one step, and the state after them.
using EffectRule = std::optional<Violation> (*)(const Specification &, const QList<Exchange> &, const requestfile::Contents &);

/// The sequential specification of a request handler: the first request with a key creates one job, a retry replays it, and
/// another payload is a conflict. A request that got no reply may or may not have taken effect. Only replies and the `jobs` table
/// are compared, so a program can store its keys in any way. A retry with the same JSON in other text may be replayed or refused.
class Specification
{
public:
    /// `invariant` must also hold after every step.
    explicit Specification(EffectRule invariant = nullptr) : m_invariant(invariant) {}

    /// Applies one exchange, or several concurrent ones. `contents` is the state of the file afterwards.
    std::optional<Violation> apply(const QList<Exchange> &exchanges, const requestfile::Contents &contents);
    bool hasAcknowledged(const Request &request) const;
    /// The distinct requests to submit() so far, whatever their replies.
    const QList<Request> &everSent() const { return m_everSent; }
    /// An acknowledged request for which no effect is left, unless the services reject its scope.
    std::optional<Request> requestWithoutEffect(QList<Effect> effects) const;
    /// The violation for a request that should have got a reply.
    Violation missingReply(const Request &request, const requestfile::Contents &contents) const;

private:
    struct Completed
    {
        Request request;
        qint64 job;
    };
    using Jobs = QMap<qint64, QString>;

    std::optional<Violation> applySubmits(QList<Exchange> exchanges, const requestfile::Contents &contents);
    const Completed *completed(const Request &request) const;
    Violation expectationFor(const Exchange &exchange, ProgramFault fault) const;
    std::optional<Violation> applyReply(const Request &request, const Reply &reply, const Jobs &jobs);
    std::optional<Violation> checkJobs(const Jobs &jobs) const;
    ProgramFault faultOfExtraJob(const Jobs &jobs) const;
    Jobs unacknowledged(Jobs jobs) const;
    bool hasUnacknowledgedJob(const Request &request, const Jobs &jobs) const;

    EffectRule m_invariant;
    QList<Request> m_everSent;
    QList<Completed> m_completed;
    QList<Request> m_sent;    ///< Each operation as it was first sent, unless it was refused.
    QList<Request> m_pending; ///< Sent without a final reply.
};

/// Equal texts, or equal JSON values: a program may store a JSON payload in a canonical form.
bool isSamePayload(const QString &a, const QString &b);

} // namespace retrylab
