#pragma once

#include "course/lessons/grading.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QPlainTextEdit;
class QPushButton;
class QSpinBox;

namespace retrylab {

class FieldColumn;
class KillPointPicker;
class PlainCombo;
class RepairField;

/// Where a learner enters the answer to one question, in a form that goes with what is asked for.
class AnswerField : public QWidget
{
    Q_OBJECT
public:
    /// column: the one that the field scrolls in. The lesson must outlive the field.
    AnswerField(const Lesson &lesson, const Question &question, FieldColumn &column, QWidget *parent = nullptr);

    /// As in course/lessons/grading.h; empty while nothing is entered.
    QString answer() const;
    /// Like answer(), but includes incomplete input, such as one of two numbers. setAnswer() restores it.
    QString draft() const;
    void setAnswer(const QString &answer);
    /// See KillPointPicker::setFeedback(). Other kinds of field ignore it.
    void markKillPoints(const QString &graded, const QStringList &correct);
    /// For those who hear a field without seeing what is above it.
    void setAsked(const QString &question);
    /// The keyboard's focus goes to the first of its parts.
    void takeFocus();

Q_SIGNALS:
    void changed();
    /// Break: the learner opens the puzzle.
    void playRequested();

protected:
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QSpinBox *addNumber();
    void addChoices(const QStringList &values);
    void choose(const QString &answer);
    void retranslate();

    QString m_asked;
    const Lesson &m_lesson;
    const Question &m_question;
    FieldColumn &m_column;
    QList<QLabel *> m_titles;
    QList<QSpinBox *> m_numbers;
    PlainCombo *m_choice = nullptr;
    QList<QCheckBox *> m_boxes;
    QList<QLabel *> m_boxTexts;
    KillPointPicker *m_killPoint = nullptr;
    QPlainTextEdit *m_text = nullptr;
    QLabel *m_tooLong = nullptr;
    RepairField *m_repair = nullptr;
    QPushButton *m_lab = nullptr;
};

} // namespace retrylab
