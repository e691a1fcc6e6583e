#include "views/steps/raileditor.h"

#include "views/steps/railpainting.h"
#include "widgets/theme.h"

#include <QApplication>
#include <QFontMetricsF>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace retrylab {

RailEditor::RailEditor(QWidget *parent) : RailView(parent)
{
    setObjectName(QStringLiteral("railEditor"));
    setCursor(Qt::OpenHandCursor);
    describe();
}

void RailEditor::setDraft(const Design &design)
{
    m_drag.reset();
    m_draft = design;
    m_problem = problemOf(design);
    m_selected = std::min(m_selected, int(design.steps.size()) - 1);
    setDesign(design);
    describe();
    announceCurrentItem();
    update();
}

void RailEditor::setQuestion(const QString &question)
{
    m_question = question;
    describe();
}

void RailEditor::select(int step)
{
    m_selected = std::clamp(step, -1, int(m_draft.steps.size()) - 1);
    describe();
    announceCurrentItem();
    update();
}

void RailEditor::add(Step step)
{
    QList<Step> steps = m_draft.steps;
    const qsizetype end = steps.endsWith(Step::Reply) && step != Step::Reply ? steps.size() - 1 : steps.size();
    const qsizetype place = m_selected >= 0 ? std::min<qsizetype>(m_selected + 1, end) : end;
    steps.insert(place, step);
    Q_EMIT edited(steps);
    select(int(place));
}

// ---- dragging ----

QPoint RailEditor::stepCentre(int step) const
{
    return (gapCentre(step) + gapCentre(step + 1)) / 2;
}

int RailEditor::stepAt(const QPoint &at) const
{
    for (int i = 0; i < m_draft.steps.size(); ++i) {
        if (at.x() >= gapCentre(i).x() && at.x() < gapCentre(i + 1).x())
            return i;
    }
    return -1;
}

/// The design as it would be if the dragged step was let go here; place: the step's, or -1 if it is off the rail.
QList<Step> RailEditor::stepsWith(const QPoint &at, int &place) const
{
    QList<Step> steps = m_draft.steps;
    if (m_drag->from >= 0)
        steps.removeAt(m_drag->from);
    place = -1;
    const int reach = int(em());
    if (!rect().adjusted(-reach, -reach, reach, reach).contains(at))
        return steps;
    // By the width alone: what is shown meanwhile must not decide where it goes.
    const int left = gapCentre(0).x(), right = gapCentre(int(shownDesign().steps.size())).x(), count = int(steps.size()) + 1;
    place = std::clamp((at.x() - left) * count / std::max(1, right - left), 0, count - 1);
    steps.insert(place, m_drag->step);
    return steps;
}

void RailEditor::preview(const QPoint &at)
{
    int place = -1;
    Design design = m_draft;
    design.setSteps(stepsWith(at, place));
    m_problem = problemOf(design);
    m_selected = place;
    setDesign(design);
    update();
}

void RailEditor::dragOver(Step step, const QPoint &at)
{
    m_drag = Drag{.step = step, .pressed = at, .hasBegun = true};
    preview(at);
}

void RailEditor::drop(const QPoint &at)
{
    if (!m_drag)
        return;
    int place = -1;
    const QList<Step> steps = stepsWith(at, place);
    const bool isNew = steps != m_draft.steps;
    setDraft(m_draft);
    if (isNew)
        Q_EMIT edited(steps);
    select(place);
}

void RailEditor::cancelDrag()
{
    const int from = m_drag ? m_drag->from : -1;
    setDraft(m_draft);
    select(from);
}

void RailEditor::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return;
    const QPoint at = event->position().toPoint();
    select(stepAt(at));
    if (m_selected >= 0)
        m_drag = Drag{.step = m_draft.steps[m_selected], .from = m_selected, .pressed = at};
}

void RailEditor::mouseMoveEvent(QMouseEvent *event)
{
    if (!m_drag)
        return;
    const QPoint at = event->position().toPoint();
    if (!m_drag->hasBegun && (at - m_drag->pressed).manhattanLength() < QApplication::startDragDistance())
        return;
    m_drag->hasBegun = true;
    setCursor(Qt::ClosedHandCursor);
    preview(at);
}

void RailEditor::mouseReleaseEvent(QMouseEvent *event)
{
    setCursor(Qt::OpenHandCursor);
    if (m_drag && m_drag->hasBegun)
        drop(event->position().toPoint());
    m_drag.reset();
}

// ---- keys ----

void RailEditor::moveStep(int from, int to)
{
    if (from < 0 || to < 0 || to >= m_draft.steps.size())
        return;
    QList<Step> steps = m_draft.steps;
    steps.move(from, to);
    Q_EMIT edited(steps);
    select(to);
}

void RailEditor::keyPressEvent(QKeyEvent *event)
{
    const bool moves = event->modifiers() & Qt::ControlModifier;
    const int last = int(m_draft.steps.size()) - 1;
    switch (event->key()) {
    case Qt::Key_Left: return moves ? moveStep(m_selected, m_selected - 1) : select(m_selected < 0 ? last : std::max(0, m_selected - 1));
    case Qt::Key_Right: return moves ? moveStep(m_selected, m_selected + 1) : select(std::min(last, m_selected + 1));
    case Qt::Key_Home: return select(0);
    case Qt::Key_End: return select(last);
    case Qt::Key_Escape:
        if (m_drag && m_drag->hasBegun)
            return cancelDrag();
        break;
    case Qt::Key_Delete:
    case Qt::Key_Backspace:
        if (m_selected >= 0 && event->modifiers() == Qt::NoModifier) {
            QList<Step> steps = m_draft.steps;
            steps.removeAt(m_selected);
            return Q_EMIT edited(steps);
        }
        break;
    default: break;
    }
    QWidget::keyPressEvent(event);
}

// ---- words and painting ----

qreal RailEditor::em() const
{
    return QFontMetricsF(font()).height();
}

void RailEditor::describe()
{
    setAccessibleName((m_question + u' ' + tr("Steps of the design")).trimmed());
    setWhatsThis(tr("The steps a worker follows to handle a request; each box is one transaction. Drag a step to move it, or "
                    "drag it off the diagram to remove it. Keyboard: arrow keys select, Ctrl+arrow moves, Delete removes."));
    QStringList texts;
    if (m_selected >= 0)
        texts << itemText(m_selected);
    if (m_problem)
        texts << m_problem->text();
    setAccessibleDescription(texts.join(QStringLiteral(". ")));
}

QString RailEditor::itemText(int place) const
{
    return tr("%1 of %2: %3").arg(place + 1).arg(m_draft.steps.size()).arg(stepLine(m_draft, m_draft.steps[place]));
}

void RailEditor::changeEvent(QEvent *event)
{
    RailView::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        m_problem = problemOf(m_draft);
        describe();
    }
}

bool RailEditor::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        const int step = stepAt(help->pos());
        const QString how = tr("Drag the step to move it, or drag it off the diagram to remove it.");
        QToolTip::showText(help->globalPos(), step < 0 ? QString() : stepDescription(m_draft.steps[step]) + u'\n' + how, this);
        return true;
    }
    return RailView::event(event);
}

void RailEditor::paintEvent(QPaintEvent *event)
{
    RailView::paintEvent(event);
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Colors &c = colorsOf(palette());
    if (shownDesign().steps.isEmpty()) {
        p.setPen(c.dim);
        p.drawText(rect(), Qt::AlignCenter, tr("Drag a step here."));
    }
    if (m_selected >= 0 && m_selected < shownDesign().steps.size()) {
        const QPoint left = gapCentre(m_selected), right = gapCentre(m_selected + 1);
        p.setPen(QPen(palette().color(QPalette::Highlight), 2, m_drag && m_drag->hasBegun ? Qt::DashLine : Qt::SolidLine));
        p.setBrush(Qt::NoBrush);
        p.drawRoundedRect(QRectF(QPointF(left.x() + 4, left.y() - em() * 0.7), QPointF(right.x() - 4, height() - em() * 0.5)), 6, 6);
    }
    if (m_problem)
        paintProblem(p, c);
}

/// Where the ordinary rail has its kill point.
void RailEditor::paintProblem(QPainter &p, const Colors &c) const
{
    const qreal high = em() * 1.35 - 3;
    const QString sentence = QStringLiteral("⚠ ") + m_problem->text();
    const QString text = fontMetrics().elidedText(sentence, Qt::ElideRight, int(width() - 4 - em()));
    const qreal wide = fontMetrics().horizontalAdvance(text) + em();
    const bool hasPlace = m_problem->step >= 0 && m_problem->step < shownDesign().steps.size();
    const QPointF at = hasPlace ? QPointF(stepCentre(m_problem->step)) : QPointF(width() / 2.0, 0);
    if (hasPlace) {
        p.setPen(QPen(c.bad, 1.6));
        p.drawLine(QPointF(at.x(), high + 2), QPointF(at.x(), at.y() - em() * 0.5));
        p.setBrush(Qt::NoBrush);
        p.drawEllipse(at, em() * 0.5, em() * 0.5);
    }
    const QRectF pill(std::clamp(at.x() - wide / 2, 2.0, std::max(2.0, width() - 2.0 - wide)), 2, wide, high);
    p.setPen(QPen(c.bad, 1.2));
    p.setBrush(c.badFill);
    p.drawRoundedRect(pill, high / 2, high / 2);
    p.setPen(c.bad);
    p.drawText(pill, Qt::AlignCenter, text);
}

} // namespace retrylab
