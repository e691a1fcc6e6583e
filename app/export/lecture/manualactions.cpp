#include "export/lecture/manualactions.h"

#include "support/i18n/duration.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct ManualActionText
{
    Q_DECLARE_TR_FUNCTIONS(InterventionText)
};

/// Nothing in traffic, where it would be just one of many, and if the process was not at a step.
FaultPlace placeOfKill(const Event &kill, const Experiment &experiment)
{
    const Design &design = experiment.design;
    if (experiment.isTraffic() || kill.step < 0 || kill.step >= (kill.relay ? design.relay : design.steps).size() ||
        (!kill.relay && experiment.designOfTry(kill.tryNo) != design))
        return {};
    if (kill.relay)
        return FaultPlace::beforeRelayStep(kill.step);
    return kill.op < 0 ? FaultPlace::beforeStep(kill.step) : FaultPlace::insideStep(kill.step, kill.op);
}

/// A schedule makes the same choices as a user, but it is among the settings.
QString manualMessageFault(const Event &event, const Experiment &experiment)
{
    if (!experiment.schedule.isEmpty() || !experiment.messages)
        return {};
    if (event.kind == EventKind::RequestLost)
        return ManualActionText::tr("drop the request");
    if (event.kind == EventKind::Replied && event.lost && event.instead)
        return experiment.design.isQueue() ? ManualActionText::tr("drop the ack") : ManualActionText::tr("drop the reply");
    return event.kind == EventKind::MessageDoubled ? ManualActionText::tr("duplicate a message")
           : event.kind == EventKind::MessageHeld  ? ManualActionText::tr("delay a message")
                                                   : QString();
}

} // namespace

QString ManualActionReader::read(const Event &event)
{
    switch (event.kind) {
    case EventKind::ClientBacksOff:
        m_backingOff << event.client;
        m_waiting.remove(event.client);
        break;
    case EventKind::ClientGaveUp: m_waiting.remove(event.client); break;
    case EventKind::Replied:
        if (!event.lost && !event.late)
            m_waiting.remove(event.client);
        break;
    case EventKind::RunEnded:
        m_backingOff.clear();
        m_waiting.clear();
        m_hasEnded = true;
        break;
    case EventKind::RequestSent: return event.request ? readRequest(event) : QString();
    case EventKind::Killed: return readKill(event);
    case EventKind::RecordsDeleted: return readDeletion();
    case EventKind::ClockMoved:
        return ManualActionText::tr("clock %1").arg((event.ms < 0 ? u'−' : u'+') + durationText(std::abs(event.ms)));
    default: break;
    }
    return {};
}

QString ManualActionReader::readKill(const Event &event) const
{
    if (!event.byHand)
        return {};
    if (event.powerCut && m_experiment.isTraffic())
        return ManualActionText::tr("simulated power cut, which ends the traffic");
    const QString action = event.powerCut ? ManualActionText::tr("simulated power cut") : ManualActionText::tr("kill");
    Experiment killed = m_experiment;
    killed.fault.place = placeOfKill(event, m_experiment);
    return killed.fault.place ? u"%1 (%2)"_s.arg(action, killLabel(killed)) : action;
}

/// The script acts only while no client is busy. It skips its deletion if the user has just made one.
QString ManualActionReader::readDeletion()
{
    const bool isDue = m_experiment.script.followUps.value(m_scriptPosition, FollowUp::Retry) == FollowUp::DeleteRecords;
    m_scriptPosition += isDue ? 1 : 0;
    const bool isAtRest = !m_firstRequests.isEmpty() && m_waiting.isEmpty() && m_backingOff.isEmpty();
    return isDue && isAtRest ? QString() : ManualActionText::tr("delete records");
}

QString ManualActionReader::readRequest(const Event &event)
{
    const bool isAutomatic = m_backingOff.remove(event.client), wasWaiting = m_waiting.contains(event.client);
    m_waiting << event.client;
    if (event.tryNo == 1)
        m_firstRequests[event.client] = *event.request;
    if (event.tryNo == 1 || isAutomatic)
        return {};
    const FollowUp due = m_experiment.script.followUps.value(m_scriptPosition, FollowUp::DeleteRecords);
    if (due != FollowUp::DeleteRecords && !wasWaiting && !m_hasEnded) {
        m_retriedByScript << event.client;
        if (due != FollowUp::RetryAlone && m_retriedByScript.size() >= m_experiment.clients) {
            m_retriedByScript.clear();
            ++m_scriptPosition;
        }
        return {};
    }
    const Request usual = m_experiment.policy.asTry(m_firstRequests[event.client], event.client, event.tryNo);
    return !event.request->hasSameKey(usual)         ? ManualActionText::tr("retry with another ID")
           : event.request->payload != usual.payload ? ManualActionText::tr("retry with another payload")
                                                     : ManualActionText::tr("retry");
}

const QStringList &ManualActionLog::update(const Experiment &experiment, const QList<Event> &events)
{
    if (!m_reader)
        m_reader.emplace(experiment);
    for (; m_seen < events.size(); ++m_seen) {
        const Event &event = events[m_seen];
        const bool isReconciliation = event.kind == EventKind::Refunded ||
                                      (event.kind == EventKind::CallAnswered && event.worker < 0);
        QString action = m_reader->read(event);
        if (event.kind == EventKind::TrafficStopped && event.byHand)
            action = ManualActionText::tr("stop the traffic");
        else if (event.kind == EventKind::FileChanged)
            action = ManualActionText::tr("change the file with another program");
        else if (isReconciliation)
            action = ManualActionText::tr("reconcile");
        else if (action.isEmpty())
            action = manualMessageFault(event, experiment);
        if (!action.isEmpty())
            m_actions << action;
    }
    return m_actions;
}

QString actionSequenceText(const QStringList &actions)
{
    constexpr qsizetype maxGroups = 6;
    QStringList groups;
    auto first = actions.begin();
    while (first != actions.end() && groups.size() < maxGroups) {
        const auto last = std::find_if(first, actions.end(), [first](const QString &action) { return action != *first; });
        groups << (last - first == 1 ? *first : u"%1 ×%2"_s.arg(*first).arg(last - first));
        first = last;
    }
    if (first != actions.end())
        groups << u"…"_s;
    return groups.join(u" → ");
}

Experiment settingsAsRun(const Recording &run)
{
    Experiment settings = run.experiment;
    const auto isPlannedKill = [](const Event &event) { return event.kind == EventKind::Killed && !event.byHand; };
    const auto kill = std::ranges::find(run.events, EventKind::Killed, &Event::kind);
    if (!settings.fault.place || kill == run.events.end() || std::ranges::any_of(run.events, isPlannedKill))
        return settings;
    if (const FaultPlace place = placeOfKill(*kill, settings))
        settings.fault.place = place;
    return settings;
}

} // namespace retrylab
