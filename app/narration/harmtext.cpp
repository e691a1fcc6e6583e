#include "narration/harmtext.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct HarmText
{
    Q_DECLARE_TR_FUNCTIONS(Harm)
};

QString forEffect(Counted what, const QString &job, const QString &email, const QString &charge)
{
    return what == Counted::Jobs ? job : what == Counted::Mails ? email : charge;
}

QList<Counted> harmedEffects(const RequestAssessment &request, Verdict harm)
{
    if (!request.harms().contains(harm))
        return {};
    if (harm == Verdict::Lost)
        return missingEffects(request.evidence);
    QList<Counted> effects;
    for (const Count &count : repeatedEffects(request.evidence))
        effects << count.what;
    return effects;
}

/// Whether a count of lost or duplicated requests would be taken for one of jobs.
bool needsEffectNames(const Assessment &run)
{
    return std::ranges::any_of(run.requests(),
                               [](const RequestAssessment &one) { return one.evidence.wantsMail || one.evidence.wantsCharge; });
}

/// "email lost in 3", or "3 lost" if there are only jobs.
QStringList harmCounts(const Assessment &run, Verdict harm)
{
    const bool isLoss = harm == Verdict::Lost;
    QStringList parts;
    for (const Counted what : {Counted::Jobs, Counted::Mails, Counted::Charges}) {
        const auto count = std::ranges::count_if(
            run.requests(), [=](const RequestAssessment &one) { return harmedEffects(one, harm).contains(what); });
        const QString text = isLoss ? forEffect(what, HarmText::tr("job lost in %1"), HarmText::tr("email lost in %1"),
                                                HarmText::tr("charge lost in %1"))
                                    : forEffect(what, HarmText::tr("job duplicated in %1"),
                                                HarmText::tr("email duplicated in %1"), HarmText::tr("charge duplicated in %1"));
        if (count > 0)
            parts << text.arg(count);
    }
    if (parts.isEmpty() || !needsEffectNames(run))
        return {(isLoss ? HarmText::tr("%1 lost") : HarmText::tr("%1 duplicated")).arg(run.harmCount(harm))};
    return parts;
}

} // namespace

int deletedByOtherProgram(const Assessment &run)
{
    const auto isDeleted = [](const RequestAssessment &one) { return one.verdict() == Verdict::Nothing && one.evidence.robbed; };
    return run.count(Verdict::Nothing) == 0 ? 0 : int(std::ranges::count_if(run.requests(), isDeleted));
}

QStringList outcomeCounts(const Assessment &run)
{
    if (run.verdict() == Verdict::Corrupt)
        return {};
    const int deleted = deletedByOtherProgram(run);
    const std::pair<QString, int> counts[]{{HarmText::tr("%1 accepted with a reused ID"), run.harmCount(Verdict::ReusedId)},
                                           {HarmText::tr("%1 half done"), run.harmCount(Verdict::Half)},
                                           {HarmText::tr("%1 deleted by another program"), deleted},
                                           {HarmText::tr("%1 not done"), run.count(Verdict::Nothing) - deleted},
                                           {HarmText::tr("%1 pending"), run.awaitingRelay()}};
    QStringList parts;
    for (const Verdict harm : {Verdict::Lost, Verdict::Duplicate}) {
        if (run.harmCount(harm) > 0)
            parts << harmCounts(run, harm).join(QStringLiteral(", "));
    }
    for (const auto &[text, count] : counts) {
        if (count > 0)
            parts << text.arg(count);
    }
    return parts;
}

QString repeatedEffectsText(const Evidence &evidence)
{
    QStringList parts;
    for (const Count &count : repeatedEffects(evidence))
        parts << forEffect(count.what, HarmText::tr("%1 jobs"), HarmText::tr("%1 emails"), HarmText::tr("%1 charges"))
                     .arg(count.number);
    return parts.join(QStringLiteral(", "));
}

QString harmedEffectsText(const RequestAssessment &request)
{
    QStringList parts;
    for (const Count &count : repeatedEffects(request.evidence)) {
        parts << forEffect(count.what, HarmText::tr("job duplicated"), HarmText::tr("email duplicated"),
                           HarmText::tr("charge duplicated"));
    }
    for (const Counted what : request.harms().contains(Verdict::Lost) ? missingEffects(request.evidence) : QList<Counted>())
        parts << forEffect(what, HarmText::tr("job lost"), HarmText::tr("email lost"), HarmText::tr("charge lost"));
    if (request.harms().contains(Verdict::ReusedId))
        parts << verdictWord(Verdict::ReusedId);
    return parts.join(QStringLiteral(", "));
}

} // namespace retrylab
