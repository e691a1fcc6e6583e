#pragma once

#include "classroom/grading/classgrades.h"

#include <QWidget>

#include <memory>

class QDoubleSpinBox;
class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace retrylab {

class ReviewConflictBar;
class SubmissionView;

/// One student's submission, and the fields for the teacher's score and comment.
class ReviewPane : public QWidget
{
    Q_OBJECT
public:
    ReviewPane();

    /// Leaves the field in which the teacher is typing as it is, until it loses the focus or the student changes.
    void setRow(const std::optional<ClassGrades::Row> &row, const std::shared_ptr<const Grade> &grade);
    SubmissionView &submission() const { return *m_submission; }
    /// Whether another row waits for review.
    void setHasNext(bool hasNext);
    void focusScore();
    /// Whether the row's review is damaged or has a conflict.
    bool showsProblem() const { return m_record && (m_record->hasDamagedEdit || m_record->hasConflictingEdit); }

Q_SIGNALS:
    /// `shown` is what the fields had before.
    void edited(const retrylab::TeacherEdit &shown, const retrylab::TeacherEdit &edit);
    void nextRequested();
    /// See GradingSession::resolveConflict().
    void conflictResolved(bool usesOther);

protected:
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void createLayout();
    void showEdit();
    void noteTyping(const QWidget *field);
    void endTyping();
    void emitEdit(std::optional<double> score);
    void updateButtons();
    void retranslate();

    QString m_rowKey;
    std::optional<GradeRecord> m_record;
    TeacherEdit m_shown; ///< In the fields. It differs from the record's edit only in m_typingIn.
    const QWidget *m_typingIn = nullptr;
    bool m_hasNext = false;
    SubmissionView *m_submission;
    ReviewConflictBar *m_conflict;
    QWidget *m_fields;
    QLabel *m_scoreLabel, *m_maximum, *m_commentLabel;
    QDoubleSpinBox *m_score;
    QPlainTextEdit *m_comment;
    QPushButton *m_confirm, *m_reset, *m_next;
};

} // namespace retrylab
