#include "trace/tracescope.h"

#include "narration/reason.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kMaxTracedRequests = 3, kMaxClientLanes = 6;

bool tracesValuesTogether(const Experiment &experiment)
{
    return experiment.design.steps.contains(Step::SetValue) && experiment.requestsEach <= kMaxTracedRequests &&
           !experiment.sendsOrders();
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

QList<int> clientsWithLanes(const Moment &now, const QList<int> &requests)
{
    const Experiment &experiment = now.experiment();
    QList<int> clients;
    const auto add = [&clients](int client) {
        if (client >= 0 && clients.size() < kMaxClientLanes && !clients.contains(client))
            clients << client;
    };
    for (const int request : requests) {
        const RequestHistory &history = now.assessment().history(request);
        for (const RequestHistory::Effect &effect : history.effects)
            add(history.attempts.value(effect.attempt).client);
    }
    for (const int request : requests) {
        for (const RequestHistory::Attempt &attempt : now.assessment().history(request).attempts)
            add(attempt.crashed && !attempt.isFinished ? attempt.client : -1);
        add(now.assessment().requests()[request].client);
    }
    const bool isRace = experiment.sharedRequest && !experiment.isTraffic();
    for (int client = 0; client < (isRace ? experiment.clients : int(requests.isEmpty())); ++client)
        add(client);
    return clients;
}

/// While the run is under way, it changes at most once: to the first request that is hit by a kill.
int defaultRequest(const Moment &now)
{
    const QList<RequestAssessment> &all = now.assessment().requests();
    if (all.isEmpty() || now.hasEnded())
        return keyRequest(now);
    const auto killed = std::ranges::find_if(all, &RequestAssessment::wasKilled);
    return killed == all.end() ? 0 : int(killed - all.begin());
}

} // namespace retrylab
