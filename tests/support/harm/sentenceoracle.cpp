#include "support/harm/sentenceoracle.h"

#include <QMap>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

namespace {

QList<ExpectedOperation> judgedOperations(const ExpectedRun &run)
{
    QList<ExpectedOperation> judged = run.operations;
    judged.removeIf([](const ExpectedOperation &one) { return one.isCorrectlyRefused; });
    return judged.isEmpty() ? run.operations : judged;
}

qsizetype operationsWithHarm(const ExpectedRun &run, const QString &harm)
{
    return std::ranges::count_if(run.operations, [&harm](const ExpectedOperation &one) { return one.harms.contains(harm); });
}

QStringList harmsOfRun(const ExpectedRun &run)
{
    QStringList harms;
    for (const ExpectedOperation &one : run.operations)
        harms += one.harms;
    harms.removeDuplicates();
    return harms;
}

/// Every count in the sentence, such as "2 jobs" or "no charge", must be that of the operation.
bool hasCountsOf(const QString &text, const ExpectedOperation &one)
{
    static const QRegularExpression count(QStringLiteral("\\b(\\d+|no) e?(job|record|mail|charge)"));
    const QMap<QString, int> actual{
        {"job", *std::ranges::max_element(one.jobs)},
        {"record", text.contains(u"no record") ? one.records : std::max(one.records, one.cacheEntries)},
        {"mail", one.emails},
        {"charge", one.charges + (text.contains(u"refund") ? one.refunds : 0)}};
    for (auto matches = count.globalMatch(text); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        if (actual[match.captured(2)] != match.captured(1).toInt())
            return false;
    }
    return true;
}

/// "email lost in 2, job duplicated in 3". Each operation with the harm is counted for at least one of its effects.
bool hasCountsOfEffects(const QString &text, const ExpectedRun &run, const QString &harm)
{
    const bool isLoss = harm == "lost";
    const QRegularExpression count(QString("(job|email|charge) %1 in (\\d+)").arg(isLoss ? "lost" : "duplicated"));
    int total = 0;
    for (const QRegularExpressionMatch &match : count.globalMatch(text)) {
        const auto actual = std::ranges::count_if(run.operations, [&](const ExpectedOperation &one) {
            const int jobs = isLoss ? std::ranges::min(one.jobs) : std::ranges::max(one.jobs);
            const int copies = match.captured(1) == "job"      ? jobs
                               : match.captured(1) == "charge" ? one.charges
                                                               : one.emails + (isLoss ? one.unsent : 0);
            return one.harms.contains(harm) && (isLoss ? copies == 0 : copies > 1);
        });
        if (match.captured(2).toInt() != actual)
            return false;
        total += int(actual);
    }
    return total >= operationsWithHarm(run, harm);
}

} // namespace

bool isConsistent(const Headline &headline, const ExpectedRun &expected)
{
    const QList<ExpectedOperation> judged = judgedOperations(expected);
    const auto isSettled = [](const ExpectedOperation &one) { return one.isAcknowledged && one.unsent + one.refunds == 0; };
    if (headline.verdict && verdictTone(*headline.verdict) == VerdictTone::Good &&
        (expected.verdict != u"once" || !std::ranges::all_of(judged, isSettled)))
        return false;
    const QMap<QString, QString> words{{"lost", "lost"},
                                       {"duplicate", "duplicated|twice|times|more than once"},
                                       {"reused-id", "[Rr]eused ID"},
                                       {"half", "[Hh]alf done|but \\d+ records"}};
    for (const QString &harm : harmsOfRun(expected)) {
        if (headline.text.contains(QRegularExpression("(lost|duplicated) in \\d")) && (harm == "lost" || harm == "duplicate")) {
            if (!hasCountsOfEffects(headline.text, expected, harm))
                return false;
            continue;
        }
        const QString count = judged.size() > 1 ? QString("\\b%1 [^,]*").arg(operationsWithHarm(expected, harm)) : QString();
        if (!headline.text.contains(QRegularExpression(count + u'(' + words[harm] + u')')))
            return false;
    }
    return judged.size() > 1 || hasCountsOf(headline.text, judged.constFirst());
}

} // namespace retrylab
