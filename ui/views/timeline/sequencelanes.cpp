#include "views/timeline/sequencelanes.h"

#include "support/i18n/contexts.h"
#include "views/timeline/marklabels.h"
#include "views/timeline/model/timelinemodel.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kMaxIdleLanes = 2; ///< Beyond this many lanes, a worker also takes over the lane of an idle one.
constexpr qsizetype kMaxFileName = 14;
constexpr qsizetype kMaxNumbersInTitle = 2;

struct WorkerLane
{
    const Handling *latest = nullptr;
    QList<int> workers = {};
    QStringList processIds = {};
    QList<int> firstEvents = {}; ///< Of each worker.
};

/// The lane that a handling can continue, or -1. `lastStarts` has the first event of each worker's last handling.
qsizetype reusableLane(const QList<WorkerLane> &lanes, const Handling &next, const MarkLog &log,
                       const QHash<int, int> &lastStarts)
{
    const auto find = [&](auto matches) -> qsizetype {
        const auto found = std::ranges::find_if(lanes, [&](const WorkerLane &lane) { return matches(*lane.latest); });
        return found == lanes.end() ? -1 : found - lanes.begin();
    };
    qsizetype lane = find([&](const Handling &latest) { return latest.worker == next.worker; });
    if (lane < 0)
        lane = find([&](const Handling &latest) { return log.isDeadAt(latest.worker, next.firstEvent); });
    if (lane < 0 && lanes.size() >= kMaxIdleLanes) {
        lane = find([&](const Handling &latest) { // A worker that returns keeps its lane, or it would be listed twice.
            return !latest.owesReply && latest.lastEvent < next.firstEvent && lastStarts[latest.worker] < next.firstEvent;
        });
    }
    return lane;
}

QString serviceTitle(const Design &design)
{
    if (int(design.charges()) + int(design.usesCache()) + int(design.sendsMail()) != 1)
        return TimelineText::tr("services");
    return design.charges()     ? TimelineText::tr("payment")
           : design.usesCache() ? TimelineText::tr("cache")
                                : TimelineText::tr("email");
}

} // namespace

SequenceLanes::SequenceLanes(const SequenceSource &source, const QList<int> &marks, const SceneOptions &options)
    : m_showsProcessIds(options.showsProcessIds), m_revealed(options.isRevealed ? std::optional(options.position) : std::nullopt)
{
    using Role = Sequence::Lane::Role;
    const TimelineModel &model = *source.model;
    const Experiment &experiment = model.experiment();
    QList<int> clients = source.clients, handlings;
    for (int client = 0; client < experiment.clients && source.row < 0; ++client)
        clients << client;
    bool usesService = experiment.clients > 0 && (experiment.design.goesOutside() || experiment.designOfTry(2).goesOutside());
    for (const int index : marks) {
        const Mark &mark = model.marks().marks()[index];
        if (mark.client >= 0 && !clients.contains(mark.client))
            clients << mark.client;
        if (mark.handling >= 0 && !handlings.contains(mark.handling))
            handlings << mark.handling;
        usesService = usesService || mark.kind == Mark::Kind::Service;
    }
    for (const int client : std::as_const(clients)) {
        m_laneOfClient.insert(client, int(m_lanes.size()));
        m_lanes.append({Role::Client, clientTitle(model, client), inOneLine(experiment.requestOf(client).scope)});
    }
    addWorkers(model, handlings, false, !clients.isEmpty());
    addWorkers(model, handlings, true, !clients.isEmpty() && !experiment.design.relay.isEmpty());
    const QString &fileName = options.fileName;
    m_database = int(m_lanes.size());
    QString database = fileName.isEmpty() ? TimelineText::tr("database") : inOneLine(fileName, kMaxFileName);
    if (source.row >= 0) // The lane does not count the rows of other requests.
        database += u'\n' + TimelineText::tr("(this request)");
    m_lanes.append({Role::Database, database, inOneLine(fileName)});
    if (usesService)
        m_lanes.append({Role::Service, serviceTitle(experiment.design) + u'\n' + TimelineText::tr("(external)")});
}

/// `isExpected` adds an empty lane until the first worker appears, so that the diagram does not jump.
void SequenceLanes::addWorkers(const TimelineModel &model, const QList<int> &handlings, bool areRelays, bool isExpected)
{
    const QList<Handling> &all = model.marks().handlings();
    QList<WorkerLane> lanes;
    QList<int> relays;                                // Relays are numbered separately.
    if (areRelays && model.experiment().relays > 1) { // In the order in which they were started, whichever acts first.
        const Moment latest = model.momentAt(model.eventCount());
        for (int process = 0; process < latest.workers().size(); ++process) {
            if (latest.workers()[process].relay)
                relays << process;
        }
    }
    QHash<int, int> lastStarts;
    for (const int index : handlings)
        lastStarts[all[index].worker] = std::max(lastStarts[all[index].worker], all[index].firstEvent);
    for (const int index : handlings) {
        const Handling &handling = all[index];
        if (handling.isRelay != areRelays)
            continue;
        qsizetype at = reusableLane(lanes, handling, model.marks(), lastStarts);
        if (at < 0) {
            at = lanes.size();
            lanes.emplace_back();
        }
        if (areRelays && !relays.contains(handling.worker))
            relays << handling.worker;
        const int number = (areRelays ? int(relays.indexOf(handling.worker)) : handling.worker) + 1;
        WorkerLane &lane = lanes[at];
        lane.latest = &handling;
        if (!lane.workers.contains(number)) {
            lane.workers << number;
            lane.firstEvents << model.marks().marks()[handling.marks.constFirst()].event;
            lane.processIds << QString::number(model.event(handling.firstEvent).pid);
        }
        m_laneOfHandling.insert(index, int(m_lanes.size() + at));
    }
    const auto wording = [&](const QString &relay, const QString &consumer, const QString &worker) {
        return areRelays ? relay : model.isQueue() ? consumer : worker;
    };
    const auto listOf = [&](const QList<int> &workers) {
        QStringList numbers;
        for (const int number : workers)
            numbers << QString::number(number);
        return wording(TimelineText::tr("relay %1"), TimelineText::tr("consumer %1"), TimelineText::tr("worker %1"))
            .arg(numbers.join(u", "));
    };
    const auto titleOf = [&](const QList<int> &workers) {
        if (workers.isEmpty())
            return wording(TimelineText::tr("relay"), TimelineText::tr("consumer"), TimelineText::tr("worker"));
        if (workers.size() > kMaxNumbersInTitle)
            return wording(TimelineText::tr("%1 relays"), TimelineText::tr("%1 consumers"), TimelineText::tr("%1 workers"))
                .arg(workers.size());
        return listOf(workers);
    };
    const auto toolTipOf = [&](const WorkerLane &lane, qsizetype count) {
        const QString processIds = TimelineText::tr("Process ID: %1").arg(lane.processIds.first(count).join(u", "));
        return count > kMaxNumbersInTitle ? QString(listOf(lane.workers.first(count)) + u'\n' + processIds) : processIds;
    };
    if (lanes.isEmpty() && isExpected)
        m_lanes.append({Sequence::Lane::Role::Worker, titleOf({})});
    for (const WorkerLane &lane : std::as_const(lanes)) {
        const QString processIds = lane.processIds.join(u", ");
        Sequence::Lane &drawn = m_lanes.emplace_back(
            Sequence::Lane{Sequence::Lane::Role::Worker, titleOf(lane.workers), toolTipOf(lane, lane.workers.size())});
        const bool isMasked = model.event(lane.latest->firstEvent).pid <= lane.latest->worker + 1; // See masked().
        if (m_showsProcessIds && !isMasked && lane.workers.size() <= kMaxNumbersInTitle)
            drawn.title += QStringLiteral("\n(%1)").arg(processIds);
        if (!m_revealed)
            continue;
        const qsizetype started = std::ranges::lower_bound(lane.firstEvents, *m_revealed) - lane.firstEvents.begin();
        drawn.titleSoFar = titleOf(lane.workers.first(started));
        drawn.toolTip = started > 0 ? toolTipOf(lane, started) : QString();
        if (&lane != &lanes.constFirst() || !isExpected)
            drawn.firstEvent = lane.firstEvents.constFirst();
    }
}

} // namespace retrylab
