#pragma once

#include "model/experiment/designadvice.h"

#include <QDialog>

class QButtonGroup;
class QGroupBox;
class QLabel;
class QPushButton;

namespace retrylab {

/// "Which design should I use?": recommends a design from three questions. Each answer can be tested with a real run. Not modal.
/// Closing the dialog deletes it.
class DesignGuide : public QDialog
{
    Q_OBJECT
public:
    explicit DesignGuide(QWidget *parent = nullptr);

Q_SIGNALS:
    void designWanted(const retrylab::Design &design);
    /// Asks to run the experiment that tests an answer.
    void caseWanted(const retrylab::Experiment &experiment);

protected:
    void changeEvent(QEvent *event) override;

private:
    /// The widgets of one question.
    struct Part
    {
        QGroupBox *box;
        QButtonGroup *answers; ///< Button IDs are answer indices.
        QPushButton *test;
    };
    int answerOf(const Part &part) const;
    void showAdvice();
    void retranslate();

    Requirements m_requirements;
    QList<RequirementQuestion> m_questions;
    QList<Part> m_parts;
    QLabel *m_advice;
    QPushButton *m_use;
};

} // namespace retrylab
