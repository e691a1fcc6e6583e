#pragma once

#include "model/design/design.h"
#include "model/design/request.h"
#include "model/experiment/choice.h"
#include "model/experiment/fault.h"
#include "storage/labfile/fileop.h"
#include "storage/labfile/settings.h"

#include <QHash>

#include <functional>
#include <optional>

namespace retrylab {

/// How a client writes a request that it sends again.
enum class RetryAs {
    Same,       ///< Unchanged, as it should.
    NewNumber,  ///< With a request number made anew for each try.
    UpperCase,  ///< With the same number in capitals: for people it is the same.
    OtherOrder, ///< With the same JSON as payload, its fields in another order.
};

/// How a client behaves when no answer comes. Times are on the lab clock, in milliseconds.
struct ClientPolicy
{
    int tries = 3;       ///< For each request, at least 1.
    int timeoutMs = 300; ///< Waits this long for a reply.
    int backoffMs = 100; ///< Pause before the second try; twice as long before each further one, up to an hour.
    int jitter = 0;      ///< Up to so many percent of a pause, 0 to 100, are left out, so that clients spread.
    int seed = 1;        ///< Chooses how much is left out of each pause.
    RetryAs retryAs = RetryAs::Same;

    /// The pause after try tryNo (from 1) of a client's request (both from 0). The same on every machine.
    int pauseMs(int client, int request, int tryNo) const;
    /// What a client (from 0) sends with its try tryNo (from 1) to ask for this. Never twice the same new number.
    Request asTry(Request request, int client, int tryNo) const;
    bool operator==(const ClientPolicy &) const = default;
};

/// What may be asked for, in the window's fields as on the command line; both ends included.
namespace limits {
struct Range { int low = 0; int high = 0; };
inline constexpr Range clients{1, 200};
inline constexpr Range workers{1, 32};
inline constexpr Range relays{1, 4};
inline constexpr Range searchedWorkers{2, 3}; ///< Four workers of six steps have billions of schedules.
inline constexpr Range requestsEach{1, 50};
inline constexpr Range trafficRequests{1, 10'000};
inline constexpr Range cutAfterRequests{0, trafficRequests.high};
inline constexpr Range perMillion{0, FaultTarget::million};
inline constexpr Range tries{1, 20};
inline constexpr Range timeoutMs{10, 60'000};
inline constexpr Range backoffMs{0, 60'000};
inline constexpr Range jitter{0, 100};
inline constexpr Range seed{0, 999'999};
inline constexpr Range lockWaitMs{0, 60'000};
inline constexpr Range firstTryDelayMs{0, 60'000};
} // namespace limits

/// What becomes of the services outside.
enum class ServiceFate {
    Up,
    Down,               ///< It never runs: every call is refused.
    DiesBeforeStoring,  ///< Killed when it has the call and has done nothing. It is started again for the next one.
    DiesBeforeAnswering ///< Killed when it has done what it was asked for, and nobody has been told.
};

/// What the clients send.
enum class ClientWorkload {
    Copies,  ///< Experiment::request, each client in a scope of its own.
    Orders,  ///< Several clients send numbered orders with unique payloads, unless they share one request.
    Traffic, ///< Each client sends its next order when it has finished the last one.
};

/// What happens after all clients have finished, as the next part of the same run.
enum class FollowUp {
    Retry,
    RetryWithOtherPayload,
    DeleteRecords,
    /// Each client that has given up retries alone, with no further fault, and waits for any lease to expire. It is skipped if
    /// the run has done harm that a retry cannot undo.
    RetryAlone,
};

/// The actions of a scenario besides its fault. They belong to one run, so searches leave them out.
struct Script
{
    QList<FollowUp> followUps = {};
    bool operator==(const Script &) const = default;
};

/// What to run. A value: two equal experiments on an empty file come out the same.
struct Experiment
{
    Design design;
    std::optional<Design> retryDesign; ///< Handles every try but the first; none: the same design.
    Fault fault;
    int cutOutcome = 0; ///< The outcome of the cut with which the run continues, counted from the worst.
    ServiceFate service = ServiceFate::Up;
    int fatefulCall = 0;               ///< The service dies on this call of the run, from 0.
    bool receiverRecognises = false;   ///< The mail service keeps the numbers of messages, and sends none twice.
    /// How long records are kept, in seconds of the lab clock: those that are as old are deleted whenever a client asks.
    /// The cache and a worker's memory are emptied once their newest key is as old. None: for ever.
    std::optional<qint64> keepSeconds;
    /// Each client's second try is sent so long after its first, instead of after its back-off.
    std::optional<qint64> retryAfterSeconds;
    Request request{QStringLiteral("reader-1"), QStringLiteral("request-7"), QStringLiteral("report")};
    int clients = 1;          ///< Client n > 1 has a scope of its own: "scope/n"; but see sharedRequest.
    bool sharedRequest = false; ///< All clients send the same requests, in the same scope.
    ClientWorkload workload = ClientWorkload::Copies;
    int trafficRequests = limits::trafficRequests.high; ///< Traffic ends after this many requests in total.
    int cutAfterRequests = 0; ///< In traffic, the power is cut after this many acknowledged requests. 0: never.
    /// Each request and each reply is on its way until its arrival is somebody's turn; till then it can be lost, doubled or held back.
    bool messages = false;
    int requestsEach = 1;     ///< Of each client, one after the other; request n > 1 has the number "rid/n".
    int firstTryDelayMs = 0;  ///< On the lab clock: so long is each client's very first try on its way to the server.
    int workers = 2;          ///< At most so many requests are handled at a time.
    int relays = 1;           ///< So many empty the outbox at the same time, where there is one.
    ClientPolicy policy;
    FileSettings file;
    bool emptyFirst = true;   ///< Empty the tables before the first request.
    /// What is known of jobs in the file at the start that no record names: the request that each id was made for.
    QHash<qint64, Request> madeFor;
    qint64 labSeconds = 0;    ///< The lab clock at the start.
    Schedule schedule;        ///< Who goes when, as far as it says; then the one who has waited longest.
    Script script;

    const Design &designOfTry(int tryNo) const { return tryNo > 1 && retryDesign ? *retryDesign : design; }
    /// Why it cannot be run, in the present language; empty if it can.
    QString problem() const;
    bool isTraffic() const { return workload == ClientWorkload::Traffic && clients > 0; }
    /// In traffic, the clients of a queue design are the concurrent deliveries of a single queue.
    bool namesClients() const { return clients > 1 && !(isTraffic() && design.isQueue()); }
    bool sendsOrders() const { return isTraffic() || (workload == ClientWorkload::Orders && clients > 1 && !sharedRequest); }
    /// How many requests the clients will send, counting each copy of a shared one. Traffic may be stopped earlier.
    int plannedRequests() const { return isTraffic() ? trafficRequests : clients * requestsEach; }
    /// Client and number count from 0. In traffic, only a client's first request is known in advance.
    Request requestOf(int client, int number = 0) const;
    /// The order with this serial number. Requests are numbered from 0, in the order in which they are first sent.
    Request orderOf(int client, int serial) const;
    /// The fault's target as it applies to this many requests.
    FaultTarget target() const;
    /// Whether the fault hits this attempt if it reaches the place.
    bool isTargeted(int serial, int tryNo) const;
    /// The same for a round of the relay, from 0.
    bool isRelayTargeted(int round) const;
    /// Whether the network drops the reply to this attempt. An older saved run can also have a crash. The target then belongs
    /// to the crash, and each client loses its first reply.
    bool losesReplyTo(int serial, int tryNo) const;
    /// The simulated duration of a step. In traffic it shrinks with more clients, so that their number alone causes no timeout.
    int stepMicroseconds() const { return isTraffic() ? 20'000 / clients : 0; }
    /// Runs by itself again, as before a schedule was set.
    void forgetSchedule();
    bool operator==(const Experiment &) const = default;
};

/// For a test of every kill point: traffic becomes one order from each client, and the fault hits all of them.
/// Other experiments keep their target.
Experiment withoutTraffic(Experiment experiment);
/// With its worker killed at this point, or its relay; nothing if its design has no such point.
std::optional<Experiment> killedAt(Experiment experiment, QStringView killPoint);
/// With a death where there was one, by whose hand ever: in this gap, or within the step if op is 0 or more.
Experiment killedWhere(Experiment experiment, int gap, int op, bool isRelay);

/// An experiment with a name, one row of an outcome matrix.
struct Case
{
    QString id; ///< Of a kill point: as it was asked for, "before-STEP" or "after-STEP".
    Experiment experiment;
    std::optional<FileOp> op = {}; ///< The file operation of the fault's place, as recorded.

    QString label() const;
};

/// One case for each kill point of base.design, and then for each of its relay.
QList<Case> killPointCases(const Experiment &base);
/// One case for each file operation of a step, as a run without a kill has recorded them.
QList<Case> fileOpCases(const Experiment &base, int step, const QList<FileOp> &ops);
/// "before COMMIT", or "inside COMMIT, before file operation 3"; empty without a kill point.
QString killLabel(const Experiment &experiment);
/// "lost reply", or "lost ack" for a queue.
QString lostReplyLabel(const Design &design);
/// The one case without a crash, in which the targeted attempts lose their replies.
Case lostReplyCase(const Experiment &base);
/// The chapter's three ways to die: before-commit, after-commit, effect-only. Only base's settings are used.
QList<Case> chapterCases(const Experiment &base);

} // namespace retrylab
