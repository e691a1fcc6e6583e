#include "export/lecture/trafficcaption.h"

#include "export/lecture/settingstext.h"
#include "narration/requeststatetext.h"
#include "narration/scoretext.h"

#include <QCoreApplication>

#include <algorithm>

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

QStringList trafficFaults(const TrafficSummary &run)
{
    const Experiment &experiment = run.experiment;
    QStringList faults;
    if (experiment.fault.place && !experiment.fault.cutsPower())
        faults << TrafficCaptionText::tr("kill %1, %2").arg(targetText(experiment.target()), killLabel(experiment));
    if (run.score.hasLostPower)
        faults << (experiment.cutOutcome == 0 ? TrafficCaptionText::tr("simulated power cut (worst outcome)")
                                              : TrafficCaptionText::tr("simulated power cut"));
    if (run.score.deletedRecords > 0)
        faults << TrafficCaptionText::tr("records deleted: %L1").arg(run.score.deletedRecords);
    return faults;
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
        QStringList differing, shared;
        const bool isSameSystem = own.experiment.design == other.experiment.design &&
                                  systemTitle(own.experiment) == systemTitle(other.experiment);
        (isSameSystem ? shared : differing) << systemTitle(own.experiment);
        differing += differingSettings(own.experiment, other.experiment);
        for (const QString &fault : trafficFaults(own))
            (trafficFaults(other).contains(fault) ? shared : differing) << fault;
        QStringList settings = differing + shared;
        QString title = isSameSystem && differing.size() > 2 ? TrafficCaptionText::tr("several differences")
                                                             : settings.takeFirst();
        if (isSameSystem && differing.size() == 2)
            title += QStringLiteral(" · ") + settings.takeFirst();
        if (runs.size() > 1)
            title = (i == 0 ? TrafficCaptionText::tr("Before · %1") : TrafficCaptionText::tr("After · %1")).arg(title);

        QStringList totals{TrafficCaptionText::tr("requests: %L1").arg(own.cells.size())};
        if (own.score.kills + other.score.kills > 0)
            totals << TrafficCaptionText::tr("kills: %L1").arg(own.score.kills);
        if (isAboutRetryTiming(runs))
            totals << TrafficCaptionText::tr("retries: %L1").arg(own.score.retries);
        if (own.score.hasLostPower || own.experiment.file != other.experiment.file)
            totals << TrafficCaptionText::tr("fsyncs: %L1").arg(own.score.fsyncs);
        captions.append({title, settings.join(u" · "), trafficResult(own.score), totals.join(u", "),
                         verdictTone(own.score.harm().value_or(Verdict::Nothing))});
    }
    return captions;
}

bool isAboutRetryTiming(const QList<TrafficSummary> &runs)
{
    return std::ranges::any_of(runs, [&first = runs.constFirst().experiment](const TrafficSummary &run) {
        const Experiment &own = run.experiment;
        const bool variesBackoff = own.policy.backoffMs != first.policy.backoffMs && own.design == first.design &&
                                   own.fault == first.fault;
        return own.policy.jitter > 0 || own.file.lockWaitMs == 0 || variesBackoff;
    });
}

} // namespace retrylab
