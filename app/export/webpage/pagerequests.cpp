#include "export/webpage/pagerequests.h"

#include "model/history/moment.h"

#include <QHash>

namespace retrylab {

QList<int> requestOfEachEvent(const Recording &run)
{
    QList<int> requests;
    QHash<int, int> requestOfClient;
    int requestOfLastCrash = -1;
    Moment now(run.experiment);
    for (const Event &event : run.events) {
        now.apply(event);
        int request = event.powerCut      ? kEveryRequest
                      : event.request     ? now.assessment().indexOf(*event.request)
                      : event.worker >= 0 ? now.assessment().indexOfWorker(event.worker)
                                          : requestOfClient.value(event.client, -1);
        switch (event.kind) {
        case EventKind::RequestSent: requestOfClient[event.client] = request; break;
        case EventKind::Killed:
        case EventKind::WorkerEnded: requestOfLastCrash = request; break;
        case EventKind::FileRead: request = requestOfLastCrash; break;
        case EventKind::RecordsDeleted:
        case EventKind::RecordsPurged:
        case EventKind::FileChanged:
        case EventKind::ServiceEnded:
        case EventKind::Failed: request = kEveryRequest; break;
        case EventKind::Refunded: request = now.assessment().changedRequests().value(0, -1); break;
        default: break;
        }
        requests << request;
    }
    return requests;
}

} // namespace retrylab
