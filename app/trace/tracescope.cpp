#include "trace/tracescope.h"

#include "narration/reason.h"
#include "trace/harmproof.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kMaxTracedRequests = 3;
constexpr qsizetype kUsualRaceColumns = 2, kMaxRaceColumns = 3;

bool tracesValuesTogether(const Experiment &experiment)
{
    return experiment.design.steps.contains(Step::SetValue) && experiment.requestsEach <= kMaxTracedRequests &&
           !experiment.sendsOrders();
}

bool hasRacingClients(const Experiment &experiment)
{
    return experiment.sharedRequest && experiment.clients > 1 && !experiment.isTraffic();
}

/// Without repetitions, and without -1.
QList<int> distinctClients(const QList<int> &clients)
{
    QList<int> distinct;
    for (const int client : clients) {
        if (client >= 0 && !distinct.contains(client))
            distinct << client;
    }
    return distinct;
}

/// The first is the winner.
QList<int> clientsWithEffects(const Moment &now, const QList<int> &requests)
{
    QList<int> clients;
    for (const int request : requests) {
        const RequestHistory &history = now.assessment().history(request);
        for (const RequestHistory::Effect &effect : history.effects)
            clients << history.attempts.value(effect.attempt).client;
    }
    return clients;
}

QList<int> clientsWithAttempts(const Moment &now, const QList<int> &requests)
{
    QList<int> clients;
    for (const int request : requests) {
        for (const RequestHistory::Attempt &attempt : now.assessment().history(request).attempts)
            clients << attempt.client;
    }
    return clients;
}

QList<int> clientsWithCrashes(const Moment &now, const QList<int> &requests)
{
    QList<int> clients;
    for (const int request : requests) {
        for (const RequestHistory::Attempt &attempt : now.assessment().history(request).attempts) {
            if (attempt.crashed && !attempt.isFinished)
                clients << attempt.client;
        }
    }
    return clients;
}

QList<int> clientsInProof(const QList<Event> &events, const Moment &now, const QList<int> &requests)
{
    QList<int> clients;
    for (const int request : requests) {
        for (const HarmProof &proof : harmProofs(events, now, request)) {
            if (!proof.isSafeguard && proof.event >= 0 && !events[proof.event].powerCut)
                clients << events[proof.event].client;
        }
    }
    return clients;
}

/// The first `count` of the preferred clients. The first two clients of the race fill any gap.
QList<int> pickRacers(const Experiment &experiment, const QList<int> &preferred, qsizetype count, int selected)
{
    QList<int> clients = distinctClients(preferred + QList{0, 1}).first(count);
    if (selected >= 0 && selected < experiment.clients && !clients.contains(selected))
        clients = {clients.constFirst(), selected};
    std::ranges::sort(clients);
    return clients;
}

} // namespace

bool hasSeveralOperations(const Experiment &experiment)
{
    return experiment.isTraffic() || (experiment.clients > 1 && !experiment.sharedRequest) ||
           (experiment.requestsEach > 1 && !tracesValuesTogether(experiment));
}

bool hasSeveralOperations(const Moment &now)
{
    return hasSeveralOperations(now.experiment()) || tracedRequests(now, 0).size() < now.assessment().requestCount();
}

QList<int> tracedRequests(const Moment &now, int request)
{
    const QList<RequestAssessment> &all = now.assessment().requests();
    if (request < 0 || request >= all.size())
        return {};
    const bool isByScope = tracesValuesTogether(now.experiment());
    if (!isByScope && !all[request].evidence.sharesKey)
        return {request};
    const Request &own = all[request].request;
    QList<int> related;
    for (int other = 0; other < all.size(); ++other) {
        if (isByScope ? all[other].request.scope == own.scope : all[other].request.hasSameKey(own))
            related << other;
    }
    if (related.size() <= kMaxTracedRequests)
        return related;
    return request == related.constFirst() ? QList{request} : QList{related.constFirst(), request};
}

QList<int> shownClients(const QList<Event> &events, const Moment &now, const QList<int> &requests, int selected)
{
    const QList<int> withEffects = clientsWithEffects(now, requests), withCrashes = clientsWithCrashes(now, requests);
    if (hasRacingClients(now.experiment())) {
        const QList<int> inProof = clientsInProof(events, now, requests);
        const QList<int> involved = distinctClients(withEffects + inProof);
        const bool needsThird = !inProof.isEmpty() && involved.size() == kMaxRaceColumns;
        return pickRacers(now.experiment(), involved + withCrashes + clientsWithAttempts(now, requests),
                          needsThird ? kMaxRaceColumns : kUsualRaceColumns, selected);
    }
    QList<int> senders;
    for (const int request : requests)
        senders << now.assessment().requests()[request].client;
    QList<int> clients = distinctClients(withEffects + withCrashes + senders);
    std::ranges::sort(clients);
    return requests.isEmpty() ? QList{0} : clients;
}

QList<int> fixedRacers(const Experiment &experiment, int selected)
{
    return hasRacingClients(experiment) ? pickRacers(experiment, {}, kUsualRaceColumns, selected) : QList<int>();
}

/// While the run is under way, it changes at most once: to the first request that is hit by a kill.
int defaultRequest(const Moment &now)
{
    const QList<RequestAssessment> &all = now.assessment().requests();
    if (all.isEmpty() || now.hasEnded())
        return keyRequest(now);
    const auto killed = std::ranges::find_if(all, &RequestAssessment::wasKilled);
    if (killed != all.end())
        return int(killed - all.begin());
    return now.firstLostReply() ? now.assessment().indexOf(now.firstLostReply()->request) : 0;
}

} // namespace retrylab
