#pragma once

#include "model/design/step.h"

#include <QPushButton>

namespace retrylab {

class StepEditor;

/// A menu of steps to add to an editor, grouped by their purpose.
class AddStepButton : public QPushButton
{
    Q_OBJECT

public:
    /// Each action has the object name "add-" followed by its step's ID.
    AddStepButton(StepEditor &editor, QList<Step> steps);

    QSize sizeHint() const override { return QPushButton::sizeHint() + QSize(fontMetrics().height(), 0); }

protected:
    void changeEvent(QEvent *event) override;

private:
    enum class Purpose { Transaction, Check, Effect, Record, External, Reply };
    static Purpose purposeOf(Step step);
    void retranslate();

    StepEditor &m_editor;
    QList<Step> m_steps;
};

} // namespace retrylab
