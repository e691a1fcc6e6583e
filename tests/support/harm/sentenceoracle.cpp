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

/// Nothing if the sentence is not about the whole run.
std::optional<bool> holdsForRun(const Claim &claim, const ExpectedRun &run)
{
    const QList<ExpectedOperation> judged = judgedOperations(run);
    switch (claim.says) {
    case SentenceId::IsOnce:
    case SentenceId::IsOnceInThisOrder:
        return run.verdict == u"once" && std::ranges::all_of(judged, [](const ExpectedOperation &one) {
                   return one.isAcknowledged && one.unsent == 0 && one.refunds == 0;
               });
    case SentenceId::EachOnce: return run.verdict == u"once";
    case SentenceId::EachDoneOnce:
        return std::ranges::all_of(run.operations, [](const ExpectedOperation &one) { return one.records == 1; });
    case SentenceId::EachOnceWithoutRecord:
        return run.verdict == u"once" &&
               std::ranges::count(judged, true, &ExpectedOperation::hasNoRecord) == claim.values[0].toInt();
    case SentenceId::HasSeveralHarms: return harmsOfRun(run).size() > 1;
    case SentenceId::IsTwice: return harmsOfRun(run) == QStringList{"duplicate"};
    case SentenceId::IsLost: return harmsOfRun(run) == QStringList{"lost"};
    case SentenceId::IsReused: return harmsOfRun(run) == QStringList{"reused-id"};
    case SentenceId::OthersToo:
    case SentenceId::OthersWrote: return false;
    default: return std::nullopt;
    }
}

bool holdsForOperation(const Claim &claim, const ExpectedOperation &one)
{
    const int n = claim.values.value(0).toInt(), jobs = *std::ranges::max_element(one.jobs);
    switch (claim.says) {
    case SentenceId::IsOnceWithoutRecord:
    case SentenceId::DoneOnceWithoutRecord: return one.hasNoRecord;
    case SentenceId::Refunded: return one.refunds > 0;
    case SentenceId::ReuseAccepted: return one.harms.contains(u"reused-id");
    case SentenceId::ToldOtherResult: return one.replies.contains(ReplyKind::Replay) && one.harms.contains(u"lost");
    case SentenceId::ChargeKeyReused: return one.replies.contains(ReplyKind::PayloadConflict) && one.charges == 0;
    case SentenceId::OtherPayload:
    case SentenceId::RetryRefused: return one.replies.contains(ReplyKind::PayloadConflict);
    case SentenceId::NothingLeft: return jobs + one.records == 0 && !one.isAcknowledged;
    case SentenceId::DoneOnce: return jobs == 1 && one.records == 1;
    case SentenceId::DoneOnceByCache: return jobs == 1 && one.cacheEntries == 1;
    case SentenceId::OneMail: return one.emails == 1;
    case SentenceId::OneCharge: return one.charges == 1 && one.refunds == 0;
    case SentenceId::DoneAgain: return jobs == n;
    case SentenceId::MailedTwice:
    case SentenceId::MessageTwice: return one.emails == n;
    case SentenceId::ChargedTwice: return one.charges == n;
    case SentenceId::ExtraRecords: return jobs == 1 && std::max(one.records, one.cacheEntries) == n;
    case SentenceId::NoKeyRefused: return one.records > 1;
    case SentenceId::JobWithoutRecord: return jobs > 0 && one.records == 0;
    case SentenceId::RecordWithoutJob: return jobs == 0 && one.records + one.cacheEntries > 0;
    case SentenceId::MailWithoutJob: return jobs == 0 && one.emails > 0;
    case SentenceId::ChargeWithoutRecord: return one.records == 0 && one.charges > 0;
    case SentenceId::MailIsMissing: return jobs > 0 && one.emails == 0;
    case SentenceId::ChargeIsMissing: return jobs > 0 && one.charges + one.refunds == 0;
    case SentenceId::ToldButNoJob: return one.isAcknowledged && jobs == 0;
    case SentenceId::ToldButNoMail: return one.isAcknowledged && one.emails == 0;
    case SentenceId::ToldButOnlyMarked: return one.isAcknowledged && one.emails == 0 && one.markedSent > 0;
    case SentenceId::ToldButNoCharge: return one.isAcknowledged && one.charges + one.refunds == 0;
    case SentenceId::ToldButPaidBack: return one.isAcknowledged && one.charges == 0 && one.refunds > 0;
    default: return true;
    }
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

} // namespace

bool isConsistent(const Claim &claim, const ExpectedRun &expected)
{
    return holdsForRun(claim, expected).value_or(std::ranges::any_of(expected.operations, [&claim](const ExpectedOperation &one) {
        return holdsForOperation(claim, one);
    }));
}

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
        const QString count = judged.size() > 1 ? QString("\\b%1 [^,]*").arg(operationsWithHarm(expected, harm)) : QString();
        if (!headline.text.contains(QRegularExpression(count + u'(' + words[harm] + u')')))
            return false;
    }
    return judged.size() > 1 || hasCountsOf(headline.text, judged.constFirst());
}

} // namespace retrylab
