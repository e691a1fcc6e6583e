#pragma once

#include "classroom/grading/classgrades.h"

#include <QWidget>

class QDoubleSpinBox;
class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace retrylab {

class ClassTextList;
class CodeEditor;
class ReviewConflictBar;

/// One student's failures beside their code, and the fields for the teacher's score and comment.
class ReviewPane : public QWidget
{
    Q_OBJECT
public:
    ReviewPane();

    void setRow(const std::optional<ClassGrades::Row> &row);
    /// Whether another row waits for review.
    void setHasNext(bool hasNext);
    void focusScore();
    /// Whether the row's review is damaged or has a conflict.
    bool showsProblem() const { return m_record && (m_record->hasDamagedEdit || m_record->hasConflictingEdit); }

Q_SIGNALS:
    void edited(const retrylab::TeacherEdit &edit);
    void nextRequested();
    /// See GradingSession::resolveConflict().
    void conflictResolved(bool usesOther);

protected:
    void changeEvent(QEvent *event) override;

private:
    void createLayout();
    void showDetails(const ClassGrades::Row &row);
    void showCode(const GradeRecord &record);
    void setScore(std::optional<double> score);
    void emitEdit();
    void updateButtons();
    void retranslate();

    std::optional<GradeRecord> m_record;
    bool m_hasNext = false;
    ClassTextList *m_details;
    CodeEditor *m_code;
    ReviewConflictBar *m_conflict;
    QWidget *m_fields;
    QLabel *m_scoreLabel, *m_maximum, *m_commentLabel;
    QDoubleSpinBox *m_score;
    QPlainTextEdit *m_comment;
    QPushButton *m_confirm, *m_reset, *m_next;
};

} // namespace retrylab
