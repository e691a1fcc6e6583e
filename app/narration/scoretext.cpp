#include "narration/scoretext.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
struct ScoreText
{
    Q_DECLARE_TR_FUNCTIONS(Scoreboard)
};
} // namespace

QList<ScoreColumn> scoreColumns(const TrafficScore &score)
{
    return {{u"requests"_s, ScoreText::tr("requests"), score.requests},
            {u"kills"_s, ScoreText::tr("kills"), score.kills},
            {u"retries"_s, ScoreText::tr("retries"), score.retries},
            {u"once"_s, ScoreText::tr("once"), score.once},
            {u"duplicate"_s, ScoreText::tr("duplicated"), score.duplicate},
            {u"lost"_s, ScoreText::tr("lost"), score.lost},
            {u"other"_s, ScoreText::tr("other"), score.other},
            {u"fsyncs"_s, ScoreText::tr("fsyncs"), score.fsyncs}};
}

QString distinguishingSettings(const TrafficSummary &row, const QList<TrafficSummary> &all)
{
    const Experiment &own = row.experiment;
    const auto differs = [&](auto valueOf) {
        return std::ranges::any_of(all, [&](const TrafficSummary &other) { return valueOf(other.experiment) != valueOf(own); });
    };
    QStringList parts{synchronousWord(own.file.synchronous)};
    if (differs([](const Experiment &one) { return one.file.journal; }))
        parts << journalWord(own.file.journal);
    if (row.score.hasLostPower)
        parts << (row.score.harm() == Verdict::Corrupt ? ScoreText::tr("corrupt (power cut)") : ScoreText::tr("power cut"));
    if (own.policy.jitter > 0 || differs([](const Experiment &one) { return one.policy.jitter; }))
        parts << ScoreText::tr("jitter %1%").arg(own.policy.jitter);
    if (differs([](const Experiment &one) { return one.clients; }))
        parts << ScoreText::tr("clients: %1").arg(own.clients);
    if (differs([](const Experiment &one) { return one.policy.seed; }))
        parts << ScoreText::tr("seed %1").arg(own.policy.seed);
    if (own.fault.place)
        parts << ScoreText::tr("kill: %1").arg(killLabel(own));
    if (own.fault.losesReply)
        parts << lostReplyLabel(own.design);
    if (own.fault.isSet() && differs([](const Experiment &one) { return one.target(); }))
        parts << targetText(own);
    return parts.join(u", ");
}

QString shareText(int perMillion)
{
    return QString::number(100.0 * perMillion / FaultTarget::million) + u'%';
}

QString targetText(const Experiment &experiment)
{
    const FaultTarget target = experiment.target();
    const bool isRelay = experiment.fault.place.relayStep() && !experiment.fault.place.step();
    switch (target.kind) {
    case FaultTarget::Kind::FirstAttempts:
        if (isRelay && experiment.isTraffic() && !experiment.fault.cutsPower())
            return ScoreText::tr("every second relay pass");
        if (isRelay)
            return ScoreText::tr("the first relay pass");
        if (experiment.fault.cutsPower())
            return ScoreText::tr("one first attempt");
        return experiment.requestsEach > 1 && !experiment.sendsOrders() ? ScoreText::tr("each client’s first attempt")
                                                                        : ScoreText::tr("every first attempt");
    case FaultTarget::Kind::OneRequest:
        if (isRelay)
            return ScoreText::tr("relay pass %1").arg(target.request);
        if (experiment.sharedRequest && target.request <= experiment.clients)
            return ScoreText::tr("client %1").arg(target.request);
        return (experiment.sharedRequest ? ScoreText::tr("request %1 in sending order") : ScoreText::tr("request %1"))
            .arg(target.request);
    case FaultTarget::Kind::FirstOfEachClient: return ScoreText::tr("each client’s first attempt");
    case FaultTarget::Kind::Share: break;
    }
    return (isRelay ? ScoreText::tr("%1 of the relay passes") : ScoreText::tr("%1 of the attempts"))
        .arg(shareText(target.perMillion));
}

QString countsCaveat()
{
    return ScoreText::tr("Counts for the chosen faults, not real-world probabilities.");
}

} // namespace retrylab
