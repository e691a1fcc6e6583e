#include "pages/reviews/reviewcode.h"

#include "course/lessons/reviews.h"
#include "pages/coding/editor/pythonhighlighter.h"

#include <QKeyEvent>
#include <QScrollBar>

namespace retrylab {

ReviewCode::ReviewCode() : m_highlighter(new PythonHighlighter(document()))
{
    setObjectName(QStringLiteral("reviewCode"));
    m_highlighter->setPalette(palette());
}

void ReviewCode::setReview(const Lesson &review)
{
    m_design = reviewedExperiment(review).design;
    m_lines = reviewedCode(review);
    verticalScrollBar()->setValue(0);
    setCode(textOfCode(m_lines));
}

void ReviewCode::markKillPoint(const QString &id)
{
    const std::optional<int> relayStep = relayKillPointFromId(m_design, id);
    const CodePlace place{relayStep.value_or(killPointFromId(m_design, id).value_or(-1)), relayStep.has_value()};
    mark({}, linesOfCrash(m_lines, m_design, place));
}

void ReviewCode::markMoment(const Moment &moment, int worker)
{
    mark(linesOfPlace(m_lines, m_design, runningPlaceAt(moment, m_design, worker)),
         linesOfCrash(m_lines, m_design, crashPlaceAt(moment, m_design)));
}

void ReviewCode::pickCurrentLine()
{
    if (const QString id = killPointBeforeLine(m_design, m_lines, textCursor().blockNumber()); !id.isEmpty())
        Q_EMIT killPointPicked(id);
}

void ReviewCode::changeEvent(QEvent *event)
{
    MarkedCode::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        m_highlighter->setPalette(palette());
}

void ReviewCode::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        return pickCurrentLine();
    MarkedCode::keyPressEvent(event);
}

void ReviewCode::mouseReleaseEvent(QMouseEvent *event)
{
    MarkedCode::mouseReleaseEvent(event);
    if (event->button() == Qt::LeftButton && !textCursor().hasSelection())
        pickCurrentLine();
}

} // namespace retrylab
