#include "narration/prediction.h"

#include "model/history/moment.h"
#include "model/history/safety.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct PredictionText
{
    Q_DECLARE_TR_FUNCTIONS(Prediction)
};

using Topic = CrashQuestion::Topic;

QString rowCountsText(const Counts &rows)
{
    return u"(%1, %2)"_s.arg(rows.jobs).arg(rows.records);
}

bool isOnceWithCaveat(const Moment &now)
{
    const Qualifier qualifier = judgementOf(now).qualifier;
    return qualifier == Qualifier::GaveUp || qualifier == Qualifier::PartlyTested;
}

/// In a corrupt database, no count can be trusted.
bool isAnsweredByCorruption(const CrashQuestion &question, const Moment &now)
{
    return question.topic != Topic::LastReply && now.verdict() == Verdict::Corrupt;
}

} // namespace

QStringList choicesOf(const CrashQuestion &question)
{
    const QString other = PredictionText::tr("other");
    const QStringList corrupt = question.mayCorrupt ? QStringList{verdictWord(Verdict::Corrupt)} : QStringList();
    switch (question.topic) {
    case Topic::RowsAfterCrash:
        return {rowCountsText({0, 0}), rowCountsText({1, 0}), rowCountsText({0, 1}), rowCountsText({1, 1}), other};
    case Topic::LastReply: return {u"NEW"_s, u"REPLAY"_s, u"PAYLOAD_CONFLICT"_s, other};
    case Topic::Outcome:
        return QStringList{verdictWord(Verdict::Once), verdictWord(Verdict::Duplicate), verdictWord(Verdict::Lost), other} +
               corrupt;
    case Topic::Retry: return {PredictionText::tr("Retry"), PredictionText::tr("Do not retry")};
    case Topic::Count: break;
    }
    return QStringList{u"0"_s, u"1"_s, PredictionText::tr("2 or more")} + corrupt;
}

QChar choiceKey(const CrashQuestion &question, int place)
{
    // A 3 for "corrupt" would be taken for a count.
    return (question.topic == Topic::Count ? QStringView(u"012X") : QStringView(u"12345")).at(place);
}

QString answerLabel(const CrashQuestion &question)
{
    if (!question.hasAnswer())
        return PredictionText::tr("Your vote:");
    if (question.topic == Topic::RowsAfterCrash)
        return PredictionText::tr("(jobs, records) right after the crash:");
    const bool isChosenOutcome = question.topic == Topic::Outcome && question.mayCorrupt && !question.powerCut;
    if (!question.wording.isEmpty() || question.client >= 0 || isChosenOutcome)
        return PredictionText::tr("Answer:");
    if (question.topic != Topic::Count)
        return question.topic == Topic::LastReply ? PredictionText::tr("Last reply:") : PredictionText::tr("Worst outcome:");
    if (question.powerCut && question.of == Counted::Jobs)
        return PredictionText::tr("Jobs in the worst case:");
    return question.of == Counted::Mails     ? PredictionText::tr("Emails delivered:")
           : question.of == Counted::Charges ? PredictionText::tr("Charges:")
                                             : PredictionText::tr("Jobs in the end:");
}

QString resultText(const CrashQuestion &question, const Moment &now)
{
    if (isAnsweredByCorruption(question, now))
        return verdictWord(Verdict::Corrupt);
    switch (question.topic) {
    case Topic::RowsAfterCrash:
        return now.kill() && now.kill()->counts ? rowCountsText(*now.kill()->counts) : PredictionText::tr("no crash");
    case Topic::LastReply: {
        const std::optional<Reply> reply = now.clients().value(0).reply;
        return reply ? replyWord(reply->kind) : PredictionText::tr("no reply");
    }
    case Topic::Outcome:
        if (isOnceWithCaveat(now))
            return verdictWord(judgementOf(now));
        return verdictWord(tookEffectOnce(now.verdict()) ? Verdict::Once : now.verdict());
    case Topic::Retry: return {};
    case Topic::Count: break;
    }
    return QString::number(answerTo(question, now));
}

int correctChoice(const CrashQuestion &question, const Moment &now)
{
    if (!question.hasAnswer())
        return -1;
    if (question.topic == Topic::Count && !(question.mayCorrupt && isAnsweredByCorruption(question, now)))
        return int(std::min<qint64>(answerTo(question, now), 2));
    const QStringList choices = choicesOf(question);
    if (question.topic == Topic::Outcome && isOnceWithCaveat(now))
        return int(choices.indexOf(verdictWord(Verdict::Once)));
    const qsizetype listed = choices.indexOf(resultText(question, now));
    return int(listed >= 0 ? listed : choices.indexOf(PredictionText::tr("other")));
}

QString Prediction::beside(const Moment &now) const
{
    if (!said)
        return {};
    const QString choice = choicesOf(question).value(*said);
    if (!question.hasAnswer())
        return answerLabel(question) + u' ' + choice + u' ';
    const bool isCorrupt = isAnsweredByCorruption(question, now);
    const bool isCorrect = *said == correctChoice(question, now) && (!isCorrupt || question.mayCorrupt);
    if (isCorrupt && !isCorrect)
        return PredictionText::tr("You predicted %1, but the database is corrupt.").arg(choice) + u' ';
    const QString words = isCorrect
                              ? PredictionText::tr("You predicted %1. Correct!").arg(choice)
                              : PredictionText::tr("You predicted %1; the result is %2.").arg(choice, resultText(question, now));
    QString what = words;
    if (now.wantsCharge() && question.of != Counted::Jobs) // The headline above these words may count something else.
        what = (question.of == Counted::Mails ? PredictionText::tr("Emails: %1") : PredictionText::tr("Charges: %1")).arg(words);
    return (question.client < 0 ? what : PredictionText::tr("Client %1: %2").arg(question.client + 1).arg(what)) + u' ';
}

QString Prediction::feedback(const Moment &now) const
{
    if (isMade() || !question.hasAnswer())
        return QString(beside(now) + votes(now)).trimmed();
    return answerLabel(question) + u' ' + choicesOf(question).value(correctChoice(question, now)).replace(u' ', u'\u00a0');
}

QString Prediction::votes(const Moment &now) const
{
    if (!hasVotes())
        return {};
    const QStringList choices = choicesOf(question);
    QStringList votes;
    for (int place = 0; place < choices.size(); ++place) {
        const QString count = QString::number(hands[std::size_t(place)]) +
                              (place == correctChoice(question, now) ? u" ✓"_s : QString());
        votes << (place == 0 ? PredictionText::tr("Votes for %1: %2") : PredictionText::tr("for %1: %2"))
                     .arg(choices[place], count);
    }
    return votes.join(u"  ·  "_s);
}

} // namespace retrylab
