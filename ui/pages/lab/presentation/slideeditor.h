#pragma once

#include "export/runfile/runfile.h"

#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;

namespace retrylab {

class SentenceField;

/// The fields for the name, the caption, the title of the answer and the conclusion of one step of a lecture.
class SlideEditor : public QWidget
{
    Q_OBJECT
public:
    using Field = QString SavedRun::*;

    explicit SlideEditor(QWidget *parent = nullptr);

    /// Null disables the fields. A scenario's texts appear in them, so that they can be edited.
    void setStep(const SavedRun *step, bool isFirst);
    /// Puts a button in the place of the answer until the next setStep(), because the class may still see the window.
    void hideConclusion();
    bool hidesConclusion() const;
    void focusName();

Q_SIGNALS:
    void textEdited(retrylab::SlideEditor::Field field, const QString &text);

private:
    void updateWarning();

    QLineEdit *m_name, *m_answerTitle;
    SentenceField *m_caption, *m_conclusion;
    QPushButton *m_reveal;
    QLabel *m_warning;
};

} // namespace retrylab
