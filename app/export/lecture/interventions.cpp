#include "export/lecture/interventions.h"

#include "model/history/event.h"
#include "support/i18n/duration.h"

#include <QCoreApplication>
#include <QHash>
#include <QSet>

#include <algorithm>
#include <cstdlib>

namespace retrylab {

namespace {

struct InterventionText
{
    Q_DECLARE_TR_FUNCTIONS(InterventionText)
};

struct ManualRetries
{
    qsizetype unchanged = 0, changed = 0;
};

/// An automatic retry follows a backoff, and the script's retries are among the settings.
ManualRetries manualRetriesIn(const Recording &run)
{
    const QList<FollowUp> &followUps = run.experiment.script.followUps;
    const qsizetype scripted = followUps.size() - followUps.count(FollowUp::DeleteRecords);
    ManualRetries retries;
    QSet<int> backingOff;
    QHash<int, Request> firstRequests;
    QHash<int, int> extraAttempts;
    for (const Event &event : run.events) {
        if (event.kind == EventKind::ClientBacksOff)
            backingOff << event.client;
        else if (event.kind == EventKind::RunEnded)
            backingOff.clear();
        if (event.kind != EventKind::RequestSent || !event.request)
            continue;
        const bool isAutomatic = backingOff.remove(event.client);
        if (event.tryNo == 1)
            firstRequests[event.client] = *event.request;
        else if (!isAutomatic && ++extraAttempts[event.client] > scripted)
            ++(*event.request == firstRequests[event.client] ? retries.unchanged : retries.changed);
    }
    return retries;
}

} // namespace

QStringList interventionsIn(const Recording &run)
{
    const Experiment &experiment = run.experiment;
    QStringList lines;
    const auto add = [&](const QString &text, qsizetype count) {
        if (count > 0)
            lines << text.arg(count);
    };
    const auto countKind = [&](EventKind kind) { return std::ranges::count(run.events, kind, &Event::kind); };
    qsizetype lostReplies = 0, kills = 0, cuts = 0;
    qint64 clockMs = 0;
    for (const Event &event : run.events) {
        if (event.kind == EventKind::Replied && event.lost && (!experiment.script.dropsFirstReply || event.tryNo > 1))
            ++lostReplies;
        else if (event.kind == EventKind::Killed && event.byHand)
            ++(event.powerCut ? cuts : kills);
        else if (event.kind == EventKind::ClockMoved)
            clockMs += event.ms;
    }
    if (!experiment.isTraffic())
        add(experiment.design.isQueue() ? InterventionText::tr("Lost acks: %1") : InterventionText::tr("Lost replies: %1"),
            lostReplies);
    add(InterventionText::tr("Lost requests: %1"), countKind(EventKind::RequestLost));
    add(InterventionText::tr("Duplicated messages: %1"), countKind(EventKind::MessageDoubled));
    add(InterventionText::tr("Delayed messages: %1"), countKind(EventKind::MessageHeld));
    add(InterventionText::tr("Manual kills: %1"), kills);
    add(InterventionText::tr("Manual power cuts (simulated): %1"), cuts);
    add(InterventionText::tr("Manual deletions of all records: %1"),
        countKind(EventKind::RecordsDeleted) - experiment.script.followUps.count(FollowUp::DeleteRecords));
    if (clockMs != 0)
        lines << (clockMs > 0 ? InterventionText::tr("Clock moved forward: %1") : InterventionText::tr("Clock moved back: %1"))
                     .arg(durationText(std::abs(clockMs)));
    const ManualRetries retries = manualRetriesIn(run);
    add(InterventionText::tr("Manual retries: %1"), retries.unchanged);
    add(InterventionText::tr("Manual retries with another ID or payload: %1"), retries.changed);
    return lines;
}

} // namespace retrylab
