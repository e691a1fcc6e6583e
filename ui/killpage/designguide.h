#pragma once

#include "experiment/designadvice.h"

#include <QDialog>

class QButtonGroup;
class QGroupBox;
class QLabel;
class QPushButton;

namespace retrylab {

/// "Which design should I use?": three questions lead to one. Each answer can be doubted, and a run tells. Not modal; deletes
/// itself when it is closed.
class DesignGuide : public QDialog
{
    Q_OBJECT
public:
    explicit DesignGuide(QWidget *parent = nullptr);

Q_SIGNALS:
    void designWanted(const retrylab::Design &design);
    /// The case against an answer.
    void caseWanted(const retrylab::Experiment &experiment);

protected:
    void changeEvent(QEvent *event) override;

private:
    /// What is on screen of one question.
    struct Part
    {
        QGroupBox *box;
        QButtonGroup *answers; ///< By their places.
        QPushButton *doubt;
    };
    int answerOf(const Part &part) const;
    void showAdvice();
    void retranslate();

    Requirements m_needs;
    QList<RequirementQuestion> m_questions;
    QList<Part> m_parts;
    QLabel *m_advice;
    QPushButton *m_use;
};

} // namespace retrylab
