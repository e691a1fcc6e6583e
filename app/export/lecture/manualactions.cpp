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

QString killText(const Event &event, const Experiment &experiment)
{
    if (event.powerCut && experiment.isTraffic())
        return ManualActionText::tr("simulated power cut, which ends the traffic");
    const QString action = event.powerCut ? ManualActionText::tr("simulated power cut") : ManualActionText::tr("kill");
    Experiment killed = experiment;
    killed.fault.place = placeOfKill(event, experiment);
    return killed.fault.place ? u"%1 (%2)"_s.arg(action, killLabel(killed)) : action;
}

} // namespace

QString userActionText(UserAction action, const Event &event, const Experiment &experiment)
{
    switch (action) {
    case UserAction::Retry: return ManualActionText::tr("retry");
    case UserAction::RetryWithOtherId: return ManualActionText::tr("retry with another ID");
    case UserAction::RetryWithOtherPayload: return ManualActionText::tr("retry with another payload");
    case UserAction::Kill: return killText(event, experiment);
    case UserAction::DeleteRecords: return ManualActionText::tr("delete records");
    case UserAction::MoveClock:
        return ManualActionText::tr("clock %1").arg((event.ms < 0 ? u'−' : u'+') + durationText(std::abs(event.ms)));
    case UserAction::Reconcile: return ManualActionText::tr("reconcile");
    case UserAction::StopTraffic: return ManualActionText::tr("stop the traffic");
    case UserAction::ChangeFile: return ManualActionText::tr("change the file with another program");
    case UserAction::DropRequest: return ManualActionText::tr("drop the request");
    case UserAction::DropReply:
        return experiment.design.isQueue() ? ManualActionText::tr("drop the ack") : ManualActionText::tr("drop the reply");
    case UserAction::DuplicateMessage: return ManualActionText::tr("duplicate a message");
    case UserAction::DelayMessage: return ManualActionText::tr("delay a message");
    case UserAction::None: break;
    }
    return {};
}

const QStringList &ManualActionLog::update(const Experiment &experiment, const QList<Event> &events)
{
    for (; m_seen < events.size(); ++m_seen) {
        if (const UserAction action = m_tracker.read(events[m_seen], experiment); action != UserAction::None)
            m_actions << userActionText(action, events[m_seen], experiment);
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
