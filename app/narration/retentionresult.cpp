#include "narration/retentionresult.h"

#include "support/i18n/duration.h"

#include <QCoreApplication>

#include <algorithm>
#include <optional>

namespace retrylab {

namespace {

struct RetentionResultText
{
    Q_DECLARE_TR_FUNCTIONS(RetentionResult)
};

QString periodText(qint64 seconds)
{
    return durationText(seconds * 1000);
}

bool isHarmfulRetry(const Outcome &outcome)
{
    return outcome.verdict && isBad(*outcome.verdict);
}

bool isRejectedRetry(const Outcome &outcome)
{
    return outcome.lastReply && outcome.lastReply->kind == ReplyKind::Expired;
}

std::optional<qint64> firstAllowedRetry(const RetentionResult &result, bool (*matches)(const Outcome &))
{
    for (auto it = result.outcomes.cbegin(); it != result.outcomes.cend(); ++it) {
        if (it.key() <= result.settings.periods.windowSeconds && matches(*it))
            return it.key();
    }
    return std::nullopt;
}

QString retrySentence(const Outcome &outcome, const QString &time)
{
    if (isHarmfulRetry(outcome))
        return RetentionResultText::tr("A retry after %1 creates a second job.").arg(time);
    if (isRejectedRetry(outcome))
        return RetentionResultText::tr("A retry after %1 is rejected with EXPIRED.").arg(time);
    return RetentionResultText::tr("A retry after %1 finds its record and gets REPLAY.").arg(time);
}

} // namespace

QList<qint64> RetentionSettings::retriesToTest() const
{
    QList<qint64> times{retrySeconds};
    for (const qint64 seconds : {periods.keepSeconds - 1, periods.keepSeconds, periods.windowSeconds}) {
        if (seconds > 0 && seconds <= periods.windowSeconds && !times.contains(seconds))
            times << seconds;
    }
    std::ranges::sort(times);
    return times;
}

Headline retentionHeadline(const RetentionResult &result)
{
    constexpr auto kind = Headline::Kind::Verdict;
    const Judgement warning(Verdict::Once, Qualifier::Lucky);
    const RetentionSettings &settings = result.settings;
    const Outcome chosen = result.outcomes.value(settings.retrySeconds);
    const QString time = periodText(settings.retrySeconds), retry = retrySentence(chosen, time);
    const QString shortest = RetentionResultText::tr("The shortest safe retention period is %1.")
                                 .arg(periodText(settings.coveringSeconds()));

    if (const auto first = firstAllowedRetry(result, isHarmfulRetry)) {
        const QString unsafe = RetentionResultText::tr("Allowed retries are unsafe from %1 on.").arg(periodText(*first));
        const QString detail = unsafe + u' ' + shortest;
        if (settings.retrySeconds > settings.periods.windowSeconds) // The chosen retry says nothing about the allowed ones.
            return {kind, unsafe, shortest + u' ' + retry, result.outcomes.value(*first).judgement()};
        if (isHarmfulRetry(chosen))
            return {kind, retry, detail, chosen.judgement()};
        return {kind, RetentionResultText::tr("A retry after %1 is safe, but a later one is not.").arg(time), detail, warning};
    }
    if (isHarmfulRetry(chosen)) {
        const QString window = RetentionResultText::tr("Clients may retry for only %1.")
                                   .arg(periodText(settings.periods.windowSeconds));
        return {kind, RetentionResultText::tr("Every allowed retry is safe, but this one is too late."), retry + u' ' + window,
                warning};
    }
    if (const auto first = firstAllowedRetry(result, isRejectedRetry)) {
        const QString rejected = RetentionResultText::tr("From %1 on, a retry does not tell the client its result.")
                                     .arg(periodText(*first));
        return {kind, RetentionResultText::tr("No retry is processed twice, but late ones are rejected."),
                retry + u' ' + rejected, warning};
    }
    const bool needsRecords = settings.periods.policy == Retention::Policy::TakeAsNew;
    return {kind, RetentionResultText::tr("Every allowed retry is safe."), needsRecords ? retry + u' ' + shortest : retry,
            Verdict::Once};
}

QString testedRetryText(qint64 seconds, const Outcome &outcome)
{
    const qint64 jobs = outcome.atEnd().value_or(Counts()).jobs;
    return QStringLiteral("%1: %2, %3")
        .arg(periodText(seconds), outcome.lastReply ? replyWord(outcome.lastReply->kind) : RetentionResultText::tr("no reply"),
             jobs == 1 ? RetentionResultText::tr("1 job") : RetentionResultText::tr("%1 jobs").arg(jobs));
}

} // namespace retrylab
