#pragma once

#include "model/design/design.h"
#include "views/steps/steplistview.h"

namespace retrylab {

/// The answer field of a question that asks for one of the worker's kill points. They are named by killPointId().
class KillPointPicker : public StepListView
{
    Q_OBJECT

public:
    explicit KillPointPicker(Design design);

    /// Empty if none is picked.
    const QString &answer() const { return m_answer; }
    void setAnswer(const QString &answer);
    /// Marks the correct kill points, and the answer that was graded if it is not one of them.
    void setFeedback(const QString &graded, const QStringList &correct);
    /// What a screen reader speaks before the field's name.
    void setQuestion(const QString &question);

Q_SIGNALS:
    void changed();

protected:
    void changeEvent(QEvent *event) override;

private:
    StepList::Note noteAt(int point) const;
    void showList();

    Design m_design;
    QString m_question, m_answer, m_graded;
    QStringList m_correct;
};

} // namespace retrylab
