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

} // namespace

int deletedByOtherProgram(const Assessment &run)
{
    const auto isDeleted = [](const RequestAssessment &one) { return one.verdict() == Verdict::Nothing && one.evidence.robbed; };
    return run.count(Verdict::Nothing) == 0 ? 0 : int(std::ranges::count_if(run.requests(), isDeleted));
}

QStringList outcomeCounts(const Assessment &run)
{
    const int deleted = deletedByOtherProgram(run);
    const std::pair<QString, int> counts[]{{HarmText::tr("%1 lost"), run.harmCount(Verdict::Lost)},
                                           {HarmText::tr("%1 duplicated"), run.harmCount(Verdict::Duplicate)},
                                           {HarmText::tr("%1 accepted with a reused ID"), run.harmCount(Verdict::ReusedId)},
                                           {HarmText::tr("%1 half done"), run.harmCount(Verdict::Half)},
                                           {HarmText::tr("%1 deleted by another program"), deleted},
                                           {HarmText::tr("%1 not done"), run.count(Verdict::Nothing) - deleted},
                                           {HarmText::tr("%1 pending"), run.awaitingRelay()}};
    QStringList parts;
    for (const auto &[text, count] : counts) {
        if (count > 0 && run.verdict() != Verdict::Corrupt)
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
