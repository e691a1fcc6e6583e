#include "narration/powercuttext.h"

#include "model/history/moment.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {
struct CutText
{
    Q_DECLARE_TR_FUNCTIONS(PowerCutOutcomes)
};

QString cutEffectClause(CutEffect effect)
{
    switch (effect) {
    case CutEffect::Durable: return CutText::tr("commits kept");
    case CutEffect::WrittenBack: return CutText::tr("written in time");
    case CutEffect::CommitSurvived: return CutText::tr("unfinished commit kept");
    case CutEffect::NotWritten: return CutText::tr("pages not written");
    case CutEffect::PartlyWritten: return CutText::tr("pages partly written");
    case CutEffect::RolledBack: return CutText::tr("journal came back");
    case CutEffect::Corrupt: return CutText::tr("partial writes");
    }
    return {};
}

QString conditionsOfRun(const Moment &moment)
{
    const PowerCutReport &report = *moment.cut();
    return cutConditions(moment.experiment().file, report.outcomes.size(), report.shown == 0, report.isSampled);
}
} // namespace

QString cutEffectSentence(CutEffect effect)
{
    switch (effect) {
    case CutEffect::Durable: return CutText::tr("No committed row was lost.");
    case CutEffect::WrittenBack:
        return CutText::tr("The commit was not durable, but the OS happened to write it back before the cut.");
    case CutEffect::CommitSurvived: return CutText::tr("Rows of the unfinished commit reached the disk and survived.");
    case CutEffect::NotWritten:
        return CutText::tr("The committed rows were only in the page cache, so they never reached the disk.");
    case CutEffect::PartlyWritten:
        return CutText::tr("Only some of the unsynced pages reached the disk, so committed changes were lost.");
    case CutEffect::RolledBack:
        return CutText::tr("The journal was still on disk after the restart, so SQLite rolled the commit back.");
    case CutEffect::Corrupt:
        return CutText::tr("Only part of the unsynced writes reached the disk, which corrupted the database.");
    }
    return {};
}

QString cutOutcomeLabel(const CutOutcome &outcome)
{
    const Judgement judgement = outcome.result.judgement().value_or(Verdict::Nothing);
    // The verdict is that of the worst request.
    const bool isPartlyDone = judgement == Verdict::Nothing && outcome.result.atEnd().value_or(Counts()).jobs > 0;
    const QString verdict = isPartlyDone ? CutText::tr("at least one request not done") : verdictWord(judgement);
    return QStringLiteral("%1 (%2)").arg(verdict, cutEffectClause(outcome.effect));
}

QString cutOutcomeDetail(const CutOutcome &outcome)
{
    const auto left = outcome.result.afterKill, end = outcome.result.atEnd();
    if (!left || !end)
        return cutEffectSentence(outcome.effect);
    return CutText::tr("After the restart: jobs %1, records %2. At the end: jobs %3, records %4.")
        .arg(left->jobs)
        .arg(left->records)
        .arg(end->jobs)
        .arg(end->records);
}

QString cutCoverageText(const PowerCutReport &report)
{
    return (report.isSampled ? CutText::tr("A sample of the possible disk states was tested (%L1); other outcomes may exist.")
                             : CutText::tr("Every disk state that the model allows was tested (%L1)."))
               .arg(report.statesExamined) +
           u' ' + CutText::tr("These are possible outcomes, not probabilities.");
}

bool survivesEveryOutcome(const Moment &end)
{
    return std::ranges::all_of(
        cutOutcomesOf(end), [](const CutOutcome &one) { return tookEffectOnce(one.result.verdict.value_or(Verdict::Nothing)); });
}

Judgement withLuckOfCut(Judgement judgement, const Moment &end)
{
    const bool isGoodCut = end.cut() && end.hasEnded() && verdictTone(judgement) == VerdictTone::Good;
    if (isGoodCut && !(end.experiment().file.isDurable() && survivesEveryOutcome(end)))
        judgement.qualifier = Qualifier::Lucky;
    return judgement;
}

bool hadCommittedNothingAtCut(const Moment &moment)
{
    const auto hadCommitted = [](const RequestHistory &history) {
        const auto isEarlier = [&history](int at) { return at >= 0 && at <= history.powerCutAt; };
        const auto hadRecord = [&](const RequestHistory::Attempt &one) {
            return isEarlier(one.recordedInFileAt) || isEarlier(one.reservedAt);
        };
        const auto isEarlierJob = [&](const RequestHistory::Effect &one) {
            return one.what == Counted::Jobs && isEarlier(one.seenAt);
        };
        return std::ranges::any_of(history.attempts, hadRecord) || std::ranges::any_of(history.effects, isEarlierJob);
    };
    const auto &kill = moment.kill();
    const auto &start = moment.start();
    const Counts atStart = start && start->changes ? start->changes->rows.counts : Counts();
    if (moment.cut()->effect() != CutEffect::Durable || (kill && kill->powerCut && kill->counts != atStart))
        return false;
    for (int request = 0; request < moment.assessment().requestCount(); ++request) {
        if (hadCommitted(moment.assessment().history(request)))
            return false;
    }
    return true;
}

QString cutEffectSentence(const Moment &moment)
{
    return hadCommittedNothingAtCut(moment) ? CutText::tr("Nothing had been committed yet, so durability was not tested.")
                                            : cutEffectSentence(moment.cut()->effect());
}

QString shownOutcomeText(qsizetype outcomes, bool isWorst, bool isSampled)
{
    if (outcomes < 2)
        return {};
    if (isWorst)
        return (isSampled ? CutText::tr("worst of %1 outcomes found") : CutText::tr("worst of %1 outcomes")).arg(outcomes);
    return (isSampled ? CutText::tr("one of %1 outcomes found") : CutText::tr("one of %1 outcomes")).arg(outcomes);
}

QString cutConditions(const FileSettings &file, qsizetype outcomes, bool isWorst, bool isSampled)
{
    const QString settings = CutText::tr("%1 with synchronous=%2")
                                 .arg(journalWord(file.journal), synchronousWord(file.synchronous));
    const QString outcome = shownOutcomeText(outcomes, isWorst, isSampled);
    return outcome.isEmpty() ? settings : settings + QStringLiteral(", ") + outcome;
}

QString cutConditionsSentence(const Moment &moment)
{
    return moment.cut() ? CutText::tr("Simulated power cut, %1.").arg(conditionsOfRun(moment)) : QString();
}

} // namespace retrylab
