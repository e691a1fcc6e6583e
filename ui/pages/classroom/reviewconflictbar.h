#pragma once

#include "classroom/grading/review.h"

#include <QFrame>

class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace retrylab {

/// Shows a review that conflicts with the one in the fields below it, and lets the teacher choose between them.
class ReviewConflictBar : public QFrame
{
    Q_OBJECT
public:
    ReviewConflictBar();

    /// Without one, the bar is hidden. Call it again after a language change.
    void setConflict(const std::optional<TeacherEdit> &other);

Q_SIGNALS:
    void resolved(bool usesOther);

private:
    QLabel *m_explanation;
    QPlainTextEdit *m_other;
    QPushButton *m_useOther, *m_keep;
};

} // namespace retrylab
