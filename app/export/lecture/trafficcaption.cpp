#include "export/lecture/trafficcaption.h"

#include "export/lecture/settingstext.h"
#include "narration/requeststatetext.h"
#include "narration/scoretext.h"

#include <QCoreApplication>

#include <algorithm>
#include <optional>

namespace retrylab {

namespace {

struct TrafficCaptionText
{
    Q_DECLARE_TR_FUNCTIONS(TrafficCaption)
};

QString systemTitle(const Experiment &experiment)
{
    const QString title = inOneLine(experiment.design.title());
    return experiment.receiverRecognises && experiment.design.hasOutbox()
               ? TrafficCaptionText::tr("%1, with a deduplicating receiver").arg(title)
               : title;
}

bool cutsPowerAtKillPoint(const Experiment &experiment)
{
    return experiment.fault.place && experiment.fault.cutsPower();
}

QString crashText(const TrafficSummary &run)
{
    const Experiment &experiment = run.experiment;
    if (!experiment.fault.place && experiment.fault.losesReply)
        return QStringLiteral("%1: %2").arg(lostReplyLabel(experiment.design), targetText(experiment));
    if (!experiment.fault.place)
        return run.score.kills > 0 ? TrafficCaptionText::tr("kills by hand") : QString();
    const QString text = !experiment.fault.cutsPower() ? TrafficCaptionText::tr("kill %1, %2")
                         : experiment.isTraffic() && experiment.cutAfterRequests > 0
                             ? TrafficCaptionText::tr("one power cut (target: %1), %2, or earlier after the chosen reply")
                             : TrafficCaptionText::tr("one power cut (target: %1), %2");
    return text.arg(targetText(experiment), killLabel(experiment));
}

/// The outcome of the power cut that has happened or is still to come.
std::optional<int> cutOutcomeOf(const TrafficSummary &run)
{
    const Experiment &experiment = run.experiment;
    const bool isArmed = cutsPowerAtKillPoint(experiment) || (experiment.isTraffic() && experiment.cutAfterRequests > 0);
    return run.score.hasLostPower || (isArmed && !run.score.hasEnded) ? std::optional(experiment.cutOutcome) : std::nullopt;
}

QString cutText(const TrafficSummary &run)
{
    if (!run.score.hasLostPower)
        return cutOutcomeOf(run) && !cutsPowerAtKillPoint(run.experiment) ? TrafficCaptionText::tr("power cut still to come")
                                                                          : QString();
    const int outcome = run.experiment.cutOutcome;
    return outcome == 0 ? TrafficCaptionText::tr("simulated power cut (worst outcome)")
                        : TrafficCaptionText::tr("simulated power cut (outcome %1)").arg(outcome + 1);
}

/// What one run of a pair has that the other has not, and what they share. Both get the same number of differences.
struct PairSide
{
    QStringList differing, shared;
};

PairSide sideOfPair(const TrafficSummary &run, const TrafficSummary &otherRun)
{
    const Experiment &own = run.experiment;
    Experiment other = otherRun.experiment;
    PairSide side;
    const auto add = [&side](bool differs, const QString &text, const QString &ifEmpty) {
        if (differs)
            side.differing << (text.isEmpty() ? ifEmpty : text);
        else if (!text.isEmpty())
            side.shared << text;
    };
    add(own.design != other.design || systemTitle(own) != systemTitle(other), systemTitle(own), {});
    add(crashText(run) != crashText(otherRun), crashText(run), TrafficCaptionText::tr("no kills"));
    add(cutOutcomeOf(run) != cutOutcomeOf(otherRun) && cutsPowerAtKillPoint(own) == cutsPowerAtKillPoint(other), cutText(run),
        TrafficCaptionText::tr("no power cut"));
    if (run.score.hasLostPower && own.file.journal == other.file.journal) // differingSettings() names them otherwise.
        side.shared << QStringLiteral("journal: ") + journalWord(own.file.journal);
    if (run.score.hasLostPower && own.file.synchronous == other.file.synchronous)
        side.shared << QStringLiteral("synchronous: ") + synchronousWord(own.file.synchronous);
    const int deleted = run.score.deletedRecords;
    add((deleted > 0) != (otherRun.score.deletedRecords > 0) && !own.keepSeconds && !other.keepSeconds,
        deleted > 0 ? TrafficCaptionText::tr("records deleted: %L1").arg(deleted) : QString(),
        TrafficCaptionText::tr("no records deleted"));

    // These are named above, except for the length of the run, which the totals show.
    other.design = own.design;
    other.fault = own.fault;
    other.receiverRecognises = own.receiverRecognises;
    other.trafficRequests = own.trafficRequests;
    other.emptyFirst = own.emptyFirst; // A run on a temporary file has nothing to empty.
    if (own.cutAfterRequests == 0 || other.cutAfterRequests == 0)
        other.cutAfterRequests = own.cutAfterRequests;
    if (other != own)
        side.differing += differingSettings(own, other);
    return side;
}

QString trafficResult(const TrafficScore &score)
{
    if (score.harm() == Verdict::Corrupt)
        return TrafficCaptionText::tr("corrupt database");
    QStringList parts{score.duplicate + score.lost == 0 ? TrafficCaptionText::tr("0 duplicated, 0 lost") : QString(),
                      exceptionsText(score)};
    parts.removeAll(QString());
    return score.hasEnded ? parts.join(u", ") : TrafficCaptionText::tr("%1 so far").arg(parts.join(u", "));
}

} // namespace

QList<TrafficSummary> withBaseline(const Baseline &baseline, const TrafficSummary &run)
{
    return baseline ? QList{*baseline, run} : QList{run};
}

QList<TrafficCaption> trafficCaptions(const QList<TrafficSummary> &runs)
{
    QList<TrafficCaption> captions;
    for (qsizetype i = 0; i < runs.size(); ++i) {
        const TrafficSummary &own = runs[i], &other = runs[runs.size() - 1 - i];
        auto [differing, shared] = sideOfPair(own, other);
        QString title = differing.isEmpty() ? shared.takeFirst() : differing.join(u" · ");
        if (runs.size() > 1)
            title = (i == 0 ? TrafficCaptionText::tr("Before · %1") : TrafficCaptionText::tr("After · %1")).arg(title);

        QStringList totals{TrafficCaptionText::tr("requests: %L1").arg(own.cells.size())};
        if (own.score.kills + other.score.kills > 0)
            totals << TrafficCaptionText::tr("kills: %L1").arg(own.score.kills);
        if (own.score.lostReplies + other.score.lostReplies > 0)
            totals << TrafficCaptionText::tr("lost replies: %L1").arg(own.score.lostReplies);
        if (isAboutRetryTiming(runs))
            totals << TrafficCaptionText::tr("retries: %L1").arg(own.score.retries);
        if (own.score.hasLostPower || own.experiment.file != other.experiment.file)
            totals << TrafficCaptionText::tr("fsyncs: %L1").arg(own.score.fsyncs);
        captions.append({title, shared.join(u" · "), trafficResult(own.score), totals.join(u", "),
                         verdictTone(own.score.harm().value_or(Verdict::Nothing))});
    }
    return captions;
}

qsizetype differenceCount(const TrafficSummary &before, const TrafficSummary &after)
{
    return sideOfPair(after, before).differing.size();
}

bool isAboutRetryTiming(const QList<TrafficSummary> &runs)
{
    return std::ranges::any_of(runs, [&first = runs.constFirst().experiment](const TrafficSummary &run) {
        const Experiment &own = run.experiment;
        const bool variesBackoff = own.policy.backoffMs != first.policy.backoffMs && own.design == first.design &&
                                   own.fault == first.fault;
        return own.policy.jitter > 0 || own.policy.backoffMs == 0 || own.file.lockWaitMs == 0 || variesBackoff;
    });
}

} // namespace retrylab
