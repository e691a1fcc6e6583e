#include "pages/lecture/presenting/stepanswer.h"

#include "export/lecture/slideanswer.h"

using namespace Qt::StringLiterals;

namespace retrylab {

void StepAnswer::setStep(int row, const SavedRun &step, const Slide &slide)
{
    const bool isSame = std::exchange(m_row, row) == row && m_prediction && m_prediction->question == slide.prediction;
    if (!isSame)
        m_prediction = slide.prediction ? std::optional(Prediction{*slide.prediction}) : std::nullopt;
    m_crashPosition = 0;
    if (!slide.prediction || slide.prediction->topic != CrashQuestion::Topic::RowsAfterCrash)
        return;
    if (const SlideAnswer answer = slideAnswerOf(step); !answer.momentName.isEmpty())
        m_crashPosition = answer.position;
}

void StepAnswer::record(const Prediction &prediction)
{
    if (m_prediction && m_prediction->question == prediction.question && prediction.isMade())
        m_prediction = prediction;
}

AnswerRow::Content StepAnswer::contentAt(const Moment &now) const
{
    if (!m_prediction)
        return {};
    const CrashQuestion &question = m_prediction->question;
    const bool isAboutCrash = m_crashPosition > 0;
    AnswerRow::Content content{answerLabel(question), choicesOf(question), correctChoice(question, now)};
    if (!question.hasAnswer() && m_prediction->said)
        content.options = {content.options.value(*m_prediction->said)};
    QStringList remarks{question.hasAnswer() ? m_prediction->beside(now).trimmed() : QString()};
    if (isAboutCrash && now.hasEnded())
        remarks << AnswerRow::tr("In the end: (%1, %2).").arg(now.counts().jobs).arg(now.counts().records);
    content.remark = remarks.join(u' ').trimmed();
    for (int index = 0; m_prediction->hasVotes() && index < content.options.size(); ++index)
        content.options[index] += u" ↑ %1"_s.arg(m_prediction->hands[std::size_t(index)]);
    return content;
}

} // namespace retrylab
