#pragma once

#include "handlers/checks/requestfile.h"
#include "model/design/request.h"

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
};

/// A request and its final reply, if the client received one.
struct Exchange
{
    Request request;
    std::optional<Reply> reply = {};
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

    bool hasExtraJob() const { return fault == ProgramFault::Duplicate || fault == ProgramFault::ReusedId; }
};

/// The sequential specification of a request handler: the first request with a key creates one job, a retry replays it, and
/// another payload is a conflict. A request that got no reply may or may not have taken effect. Only replies and the `jobs` table
/// are compared, so a program can store its keys in any way. A retry with the same JSON in other text may be replayed or refused.
class Specification
{
public:
    /// Applies one exchange, or several concurrent ones. `contents` is the state of the file afterwards.
    std::optional<Violation> apply(QList<Exchange> exchanges, const requestfile::Contents &contents);
    bool hasAcknowledged(const Request &request) const;
    /// The violation for a request that should have got a reply.
    Violation missingReply(const Request &request, const requestfile::Contents &contents) const;

private:
    struct Completed
    {
        Request request;
        qint64 job;
    };
    using Jobs = QMap<qint64, QString>;

    const Completed *completed(const Request &request) const;
    Violation expectationFor(const Exchange &exchange, ProgramFault fault) const;
    std::optional<Violation> applyReply(const Request &request, const Reply &reply, const Jobs &jobs);
    std::optional<Violation> checkJobs(const Jobs &jobs) const;
    ProgramFault faultOfExtraJob(const Jobs &jobs) const;
    Jobs unacknowledged(Jobs jobs) const;
    bool hasUnacknowledgedJob(const Request &request, const Jobs &jobs) const;

    QList<Completed> m_completed;
    QList<Request> m_sent;    ///< Each operation as it was first sent, unless it was refused.
    QList<Request> m_pending; ///< Sent without a final reply.
};

/// Equal texts, or equal JSON values: a program may store a JSON payload in a canonical form.
bool isSamePayload(const QString &a, const QString &b);

} // namespace retrylab
