#include "export/webpage/pagequestion.h"

#include "export/lecture/slideanswer.h"
#include "narration/prediction.h"
#include "support/i18n/contexts.h"

using namespace Qt::StringLiterals;

namespace retrylab {

QJsonObject questionJson(const SavedRun &step, qsizetype at, const CrashQuestion &question, const Moment &end,
                         JsonPool<QString> &texts)
{
    const QStringList choices = choicesOf(question);
    QStringList said;
    QString keys;
    for (int choice = 0; choice < choices.size(); ++choice) {
        said << Prediction{question, choice}.beside(end);
        keys += choiceKey(question, choice);
    }
    const bool fitsNoChoice = !question.mayCorrupt && resultText(question, end) == verdictWord(Verdict::Corrupt);
    const auto [text, detail] = wordsOf(question);
    QJsonObject json{{u"at"_s, at},
                     {u"text"_s, texts(text)},
                     {u"detail"_s, texts(detail)},
                     {u"choices"_s, texts(choices)},
                     {u"keys"_s, keys},
                     {u"said"_s, texts(said)},
                     {u"correct"_s, fitsNoChoice ? -1 : correctChoice(question, end)},
                     {u"label"_s, texts(answerLabel(question))}};
    if (question.topic == CrashQuestion::Topic::RowsAfterCrash) {
        json[u"answeredAt"] = slideAnswerOf(step).position;
        json[u"answer"] = texts(crashRowsSentence(end));
    }
    if (!question.hasAnswer()) {
        const QString cause = slideOf(step).uncoveredTitle;
        json[u"isVote"] = true;
        json[u"at"] = 0;
        json[u"answeredAt"] = at;
        json[u"answer"] = texts(cause.isEmpty() ? WebPageText::tr("What will happen?") : cause);
    }
    return json;
}

} // namespace retrylab
