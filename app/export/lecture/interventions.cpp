#include "export/lecture/interventions.h"

#include "model/events/event.h"
#include "narration/headline.h"
#include "support/i18n/duration.h"

#include <QCoreApplication>
#include <QHash>
#include <QSet>

#include <algorithm>
#include <cstdlib>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct InterventionText
{
    Q_DECLARE_TR_FUNCTIONS(InterventionText)
};

/// Tells the user's actions from automatic retries and from the script, which is among the settings.
class ManualActionReader
{
public:
    explicit ManualActionReader(const Experiment &experiment)
        : m_policy(experiment.policy), m_scriptedDeletions(experiment.script.followUps.count(FollowUp::DeleteRecords)),
          m_scriptedRetries(experiment.script.followUps.size() - m_scriptedDeletions)
    {
    }

    /// Takes the events in order. Returns an empty text if this one is no manual action.
    QString read(const Event &event)
    {
        if (event.kind == EventKind::ClientBacksOff)
            m_backingOff << event.client;
        else if (event.kind == EventKind::RunEnded)
            m_backingOff.clear();
        else if (event.kind == EventKind::RequestSent && event.request)
            return readRequest(event);
        else if (event.kind == EventKind::Killed && event.byHand)
            return event.powerCut ? InterventionText::tr("simulated power cut") : InterventionText::tr("kill");
        else if (event.kind == EventKind::RecordsDeleted && --m_scriptedDeletions < 0)
            return InterventionText::tr("delete records");
        else if (event.kind == EventKind::ClockMoved)
            return InterventionText::tr("clock %1").arg((event.ms < 0 ? u'−' : u'+') + durationText(std::abs(event.ms)));
        return {};
    }

private:
    QString readRequest(const Event &event)
    {
        const bool isAutomatic = m_backingOff.remove(event.client);
        if (event.tryNo == 1)
            m_firstRequests[event.client] = *event.request;
        if (event.tryNo == 1 || isAutomatic || ++m_extraAttempts[event.client] <= m_scriptedRetries)
            return {};
        const Request usual = m_policy.asTry(m_firstRequests[event.client], event.client, event.tryNo);
        return !event.request->hasSameKey(usual)         ? InterventionText::tr("retry with another ID")
               : event.request->payload != usual.payload ? InterventionText::tr("retry with another payload")
                                                         : InterventionText::tr("retry");
    }

    ClientPolicy m_policy;
    qsizetype m_scriptedDeletions, m_scriptedRetries;
    QSet<int> m_backingOff;
    QHash<int, Request> m_firstRequests;
    QHash<int, int> m_extraAttempts;
};

/// "delete records → retry ×2"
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

QStringList messageFaultLines(const Recording &run)
{
    const Experiment &experiment = run.experiment;
    QStringList lines;
    const auto add = [&](const QString &text, qsizetype count) {
        if (count > 0)
            lines << text.arg(count);
    };
    const auto countKind = [&](EventKind kind) { return std::ranges::count(run.events, kind, &Event::kind); };
    const auto isLostReply = [&](const Event &event) {
        return event.kind == EventKind::Replied && event.lost && (!experiment.script.dropsFirstReply || event.tryNo > 1);
    };
    if (!experiment.isTraffic())
        add(experiment.design.isQueue() ? InterventionText::tr("Lost acks: %1") : InterventionText::tr("Lost replies: %1"),
            std::ranges::count_if(run.events, isLostReply));
    add(InterventionText::tr("Lost requests: %1"), countKind(EventKind::RequestLost));
    add(InterventionText::tr("Duplicated messages: %1"), countKind(EventKind::MessageDoubled));
    add(InterventionText::tr("Delayed messages: %1"), countKind(EventKind::MessageHeld));
    return lines;
}

} // namespace

QStringList interventionsIn(const Recording &run)
{
    ManualActionReader reader(run.experiment);
    QStringList during, after;
    bool hasEnded = false;
    for (const Event &event : run.events) {
        hasEnded = hasEnded || event.kind == EventKind::RunEnded;
        if (const QString action = reader.read(event); !action.isEmpty())
            (hasEnded ? after : during) << action;
    }
    QStringList lines = messageFaultLines(run);
    if (!during.isEmpty())
        lines << InterventionText::tr("Manually, during the run: %1").arg(actionSequenceText(during));
    if (!after.isEmpty())
        lines << InterventionText::tr("Manually, after the run: %1").arg(actionSequenceText(after));
    return lines;
}

Headline interimHeadline(const Headline &verdict)
{
    return {Headline::Kind::Ask, InterventionText::tr("This is not the end of the recording."),
            InterventionText::tr("So far: %1").arg(verdict.whole())};
}

} // namespace retrylab
