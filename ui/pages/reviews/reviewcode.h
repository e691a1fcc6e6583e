#pragma once

#include "course/lessons/lesson.h"
#include "views/code/codeplace.h"

namespace retrylab {

class PythonHighlighter;

/// The handler under review. A click on a line, or Enter, picks the kill point before it.
class ReviewCode : public MarkedCode
{
    Q_OBJECT
public:
    ReviewCode();

    void setReview(const Lesson &review);
    /// Any other text than the ID of a kill point removes the mark.
    void markKillPoint(const QString &id);
    void markMoment(const Moment &moment, int worker);

Q_SIGNALS:
    void killPointPicked(const QString &id);

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;

private:
    void pickCurrentLine();

    Design m_design;
    QList<CodeLine> m_lines;
    PythonHighlighter *m_highlighter;
};

} // namespace retrylab
