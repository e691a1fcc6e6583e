#include "narration/prediction.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

namespace retrylab {

namespace {
struct PredictionText
{
    Q_DECLARE_TR_FUNCTIONS(Prediction)
};
}

QString Prediction::choice(int place)
{
    return place < 2 ? QString::number(place) : PredictionText::tr("2 or more");
}

QString Prediction::beside(const Moment &now) const
{
    if (!said)
        return {};
    if (now.verdict() == Verdict::Corrupt) // No count can be trusted.
        return PredictionText::tr("You predicted %1, but the database is corrupt.").arg(choice(*said)) + u' ';
    const QString words = *said == correctAnswer(now) ? PredictionText::tr("You predicted %1. Correct!").arg(choice(*said))
                                                      : PredictionText::tr("You predicted %1; the result is %2.")
                                                            .arg(choice(*said))
                                                            .arg(answerTo(question, now));
    // The headline above these words may count charges instead.
    const bool isAmbiguous = question.of == Counted::Mails && now.wantsCharge();
    const QString what = isAmbiguous ? PredictionText::tr("Emails: %1").arg(words) : words;
    return (question.client < 0 ? what : PredictionText::tr("Client %1: %2").arg(question.client + 1).arg(what)) + u' ';
}

QString Prediction::votes(const Moment &now) const
{
    if (hands == decltype(hands)())
        return {};
    QStringList votes;
    for (int place = 0; place < int(hands.size()); ++place) {
        const QString count = QString::number(hands[std::size_t(place)]) +
                              (place == correctAnswer(now) ? QStringLiteral(" ✓") : QString());
        votes
            << (place == 0 ? PredictionText::tr("Votes for %1: %2") : PredictionText::tr("for %1: %2")).arg(choice(place), count);
    }
    return votes.join(QStringLiteral("  ·  "));
}

int Prediction::correctAnswer(const Moment &now) const
{
    return int(std::min<qint64>(answerTo(question, now), 2));
}

} // namespace retrylab
