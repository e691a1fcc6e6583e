#include "narration/citedevents.h"

#include "model/history/moment.h"
#include "narration/claim.h"
#include "narration/eventtext.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct CitationText
{
    Q_DECLARE_TR_FUNCTIONS(CitedEvents)
};

/// If there are too many events, those of the later kinds are left out.
enum class Relevance { Cause, Result, Fault, Write, Context, None };

/// The rows that the event's worker committed with it: "job 1, record".
QString committedRowsText(const Event &event)
{
    if (!event.changes)
        return {};
    const SeenChanges &changes = *event.changes;
    QStringList rows;
    for (qsizetype i = 0; i < changes.rows.jobsAdded.size(); ++i) {
        if (changes.jobOrigins.value(i).worker == event.worker)
            rows << CitationText::tr("job %1").arg(changes.rows.jobsAdded[i].id);
    }
    for (qsizetype i = 0; i < changes.rows.recordsAdded.size(); ++i) {
        if (changes.recordOrigins.value(i).worker == event.worker)
            rows << (changes.rows.recordsAdded[i].result ? CitationText::tr("record") : CitationText::tr("in-progress record"));
    }
    for (qsizetype i = 0; i < changes.rows.outboxAdded.size(); ++i) {
        if (changes.outboxOrigins.value(i).worker == event.worker)
            rows << CitationText::tr("outbox message %1").arg(changes.rows.outboxAdded[i].id);
    }
    return rows.join(QStringLiteral(", "));
}

Step citedStep(const Event &event, const Experiment &experiment)
{
    return (event.relay ? experiment.design.relay : experiment.designOfTry(event.tryNo).steps).value(event.step, Step::Reply);
}

Relevance relevanceOfStep(const Event &event, const Experiment &experiment)
{
    const protocol::StepDone &facts = *event.facts;
    const Step step = citedStep(event, experiment);
    if (!facts.error.isEmpty())
        return Relevance::Fault;
    if (facts.found.value_or(false) || facts.tookOver)
        return Relevance::Write;
    if (facts.found)
        return event.tryNo > 1 ? Relevance::Context : Relevance::None;
    const bool isCommit = !facts.inTransaction && (writesFile(step) || !committedRowsText(event).isEmpty());
    return isCommit || hasExternalEffect(step) || step == Step::Remember ? Relevance::Write : Relevance::None;
}

/// For an event of the request.
Relevance relevanceOf(const Event &event, const Experiment &experiment)
{
    switch (event.kind) {
    case EventKind::StepDone: return relevanceOfStep(event, experiment);
    case EventKind::Replied: return event.lost ? Relevance::Fault : Relevance::Context;
    case EventKind::RequestSent: return event.ms > 0 ? Relevance::Fault : Relevance::None;
    case EventKind::KillPointMissed: // In a race, that is usual for all workers but one.
        return experiment.sharedRequest && experiment.clients > 1 ? Relevance::None : Relevance::Fault;
    case EventKind::ClientGaveUp:
    case EventKind::Killed:
    case EventKind::WorkerEnded:
    case EventKind::RequestLost:
    case EventKind::MessageDoubled:
    case EventKind::MessageHeld: return Relevance::Fault;
    default: return Relevance::None;
    }
}

/// Follows the events of a run, and selects those that belong to one request.
class RequestFilter
{
public:
    RequestFilter(const Assessment &run, int request) : m_run(run), m_request(request) {}

    bool accepts(const Event &event, int index)
    {
        if (event.request && !event.relay) {
            const bool isOwn = m_run.indexOf(*event.request) == m_request;
            if (event.kind == EventKind::RequestSent)
                m_clients[event.client] = isOwn;
            if (event.kind == EventKind::RequestReceived)
                m_workers[event.worker] = isOwn;
            return isOwn;
        }
        if (event.relay && event.kind == EventKind::RequestReceived)
            m_workers[event.worker] = m_run.requestCount() == 1;
        const auto startsHere = [index](const RequestTrace::Attempt &pass) { return pass.check.at == index; };
        if (event.relay && std::ranges::any_of(m_run.trace(m_request).attempts, startsHere))
            m_workers[event.worker] = true;
        return event.worker >= 0 ? m_workers.value(event.worker) : m_clients.value(event.client);
    }

private:
    const Assessment &m_run;
    int m_request;
    QHash<int, bool> m_clients, m_workers;
};

QMap<int, Relevance> rankEvents(const Moment &moment, const QList<Event> &events, int request)
{
    const Assessment &run = moment.assessment();
    const RequestAssessment own = run.at(request);
    const RequestTrace &trace = run.trace(request);
    const int end = std::min(run.eventCount(), int(events.size()));
    QMap<int, Relevance> ranks;
    const auto rank = [&](int index, Relevance relevance) {
        if (index >= 0 && index + 1 < end && events[index].kind == EventKind::CallAnswered &&
            events[index + 1].kind == EventKind::StepDone)
            ++index; // The step reports the same result, with its name.
        if (index >= 0 && index < end && relevance < ranks.value(index, Relevance::None))
            ranks[index] = relevance;
    };
    RequestFilter filter(run, request);
    int lastReply = -1;
    bool followsOwnKill = false;
    for (int index = 0; index < end; ++index) {
        const Event &event = events[index];
        if (filter.accepts(event, index)) {
            const bool isChanged = event.kind == EventKind::RequestSent && event.tryNo > 1 &&
                                   (*event.request != own.request || own.evidence.sharesKey);
            rank(index, isChanged ? Relevance::Fault : relevanceOf(event, moment.experiment()));
            followsOwnKill = event.kind == EventKind::Killed && !event.relay;
            if ((event.kind == EventKind::Replied && !event.lost) || event.kind == EventKind::ClientGaveUp)
                lastReply = index;
        }
        if (event.powerCut || event.cut || event.kind == EventKind::FileChanged)
            rank(index, Relevance::Result);
        if (event.kind == EventKind::FileRead && std::exchange(followsOwnKill, false) &&
            (run.requestCount() == 1 || !event.ops.isEmpty()))
            rank(index, Relevance::Context);
    }
    rank(lastReply, Relevance::Result);
    rank(trace.refundedAt, Relevance::Result);
    for (const RequestTrace::RecordLoss &loss : trace.recordLosses)
        rank(loss.at, Relevance::Fault);
    if (const auto first = std::ranges::find(trace.effects, decisive(own.evidence).what, &RequestTrace::Effect::what);
        first != trace.effects.end())
        rank(first->seenAt, Relevance::Cause);
    for (qsizetype i = 0; i < own.causes.size(); ++i) {
        const Cause &cause = own.causes[i];
        for (const int index : {cause.fault, cause.check, cause.racingChecks.value(0, -1), cause.observed})
            rank(index, i == 0 ? Relevance::Cause : Relevance::Fault);
        if (cause.kind == CauseKind::NoDeduplication)
            rank(cause.step, Relevance::Fault);
    }
    return ranks;
}

QString citationOf(const Event &event, const Experiment &experiment)
{
    const bool isKill = event.kind == EventKind::Killed && event.tryNo > 0 && event.step >= 0;
    QString text = describe(event, experiment);
    if (!isKill && event.kind != EventKind::StepDone)
        return text;
    if (isKill) {
        Experiment killed = killedWhere(experiment, event.step, event.op, event.relay);
        killed.design = event.relay ? experiment.design : experiment.designOfTry(event.tryNo);
        text = (event.powerCut ? CitationText::tr("simulated power cut %1") : CitationText::tr("killed %1"))
                   .arg(killLabel(killed));
    } else if (const QString rows = committedRowsText(event); !rows.isEmpty() && citedStep(event, experiment) == Step::Commit) {
        text = QStringLiteral("COMMIT: ") + rows;
    }
    const QString actor = event.relay ? CitationText::tr("Relay pass %1").arg(event.tryNo)
                                      : attemptName(event.tryNo, experiment.namesClients() ? event.client : -1,
                                                    experiment.design.isQueue());
    if (experiment.messages && !event.relay) { // The copies of a duplicated request have the same attempt number.
        const QString named = experiment.design.isQueue() ? CitationText::tr("%1 on consumer %2")
                                                          : CitationText::tr("%1 on worker %2");
        return named.arg(actor).arg(event.worker + 1) + QStringLiteral(" · ") + text;
    }
    return actor + QStringLiteral(" · ") + text;
}

} // namespace

QList<CitedEvent> citeEvents(const Moment &moment, const QList<Event> &events, int request)
{
    if (request < 0 || request >= moment.assessment().requestCount())
        return {};
    const QMap<int, Relevance> ranks = rankEvents(moment, events, request);
    QList<int> indices = ranks.keys();
    std::ranges::stable_sort(indices, {}, [&ranks](int index) { return ranks[index]; });
    indices = indices.mid(0, maxCitedEvents);
    std::ranges::sort(indices);
    QList<CitedEvent> cited;
    const QList<RequestTrace::RecordLoss> &losses = moment.assessment().trace(request).recordLosses;
    for (const int index : std::as_const(indices)) {
        // Under traffic, such a deletion is noticed with the next step or crash of any request.
        const bool isOutsideDeletion = (events[index].kind == EventKind::StepDone || events[index].kind == EventKind::FileRead) &&
                                       std::ranges::any_of(losses, [index](const auto &loss) {
                                           return loss.at == index && loss.kind == CauseKind::RecordDeleted;
                                       });
        const auto own = ranks.constFind(index);
        cited.append({index,
                      isOutsideDeletion ? CitationText::tr("Another program deleted the record.")
                                        : citationOf(events[index], moment.experiment()),
                      own != ranks.cbegin() && !indices.contains(std::prev(own).key()),
                      std::next(own) != ranks.cend() && !indices.contains(std::next(own).key())});
    }
    return cited;
}

QString omittedEventsText()
{
    return CitationText::tr("… (events omitted)");
}

} // namespace retrylab
