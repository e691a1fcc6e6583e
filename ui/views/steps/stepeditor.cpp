#include "views/steps/stepeditor.h"

#include "views/steps/designsteps.h"
#include "views/steps/steplistpainter.h"
#include "widgets/signpainting.h"
#include "widgets/theme.h"

#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>
#include <QtMath>

#include <algorithm>
#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr std::array kStepTools{StepEditor::Tool::MoveUp, StepEditor::Tool::MoveDown, StepEditor::Tool::Remove};
// In line heights.
constexpr qreal kHandleWidth = 1.1, kToolWidth = 1.35, kEditorRowHeight = 1.9, kLeastEditorWidth = 15, kMostEditorWidth = 22;

/// A sign in a square of this radius.
void paintToolSign(QPainter &painter, StepEditor::Tool tool, const QPointF &centre, qreal radius)
{
    if (tool == StepEditor::Tool::Remove)
        return paintCross(painter, centre, radius * 0.8);
    const QPointF ahead(0, tool == StepEditor::Tool::MoveUp ? -radius : radius), aside(radius * 0.8, 0);
    painter.drawLine(centre - ahead, centre + ahead);
    painter.drawPolyline(QPolygonF({centre - aside, centre + ahead, centre + aside}));
}

} // namespace

StepEditor::StepEditor()
{
    setObjectName(u"stepEditor"_s);
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void StepEditor::setDesign(const Design &design)
{
    m_design = design;
    m_dropRow.reset();
    select(m_selected);
    updateGeometry();
}

Design StepEditor::shownDesign() const
{
    Design shown = m_design;
    if (m_dropRow)
        shown.steps.move(m_selected, *m_dropRow);
    return shown;
}

void StepEditor::setQuestion(const QString &question)
{
    m_question = question;
    describe();
}

void StepEditor::select(int step)
{
    m_selected = std::clamp(step, -1, itemCount() - 1);
    describe();
    announceCurrentItem();
    update();
}

void StepEditor::add(Step step)
{
    QList<Step> steps = m_design.steps;
    const int end = itemCount() - int(steps.endsWith(Step::Reply) && step != Step::Reply);
    const int place = m_selected >= 0 ? std::min(m_selected + 1, end) : end;
    steps.insert(place, step);
    Q_EMIT edited(steps);
    select(place);
}

void StepEditor::moveStep(int from, int to)
{
    QList<Step> steps = m_design.steps;
    steps.move(from, to);
    if (steps != m_design.steps)
        Q_EMIT edited(steps);
    select(to);
}

bool StepEditor::canUse(int step, Tool tool) const
{
    const int first = tool == Tool::MoveUp ? 1 : 0, end = itemCount() - int(tool == Tool::MoveDown);
    return step >= first && step < end;
}

void StepEditor::use(int step, Tool tool)
{
    if (!canUse(step, tool))
        return;
    if (tool != Tool::Remove)
        return moveStep(step, tool == Tool::MoveUp ? step - 1 : step + 1);
    QList<Step> steps = m_design.steps;
    steps.removeAt(step);
    Q_EMIT edited(steps);
}

/// The list is to the right of the drag handles.
StepListLayout StepEditor::listLayout() const
{
    const qreal line = fontMetrics().height();
    return {stepListOf(shownDesign()),
            font(),
            {std::min<qreal>(width(), line * kMostEditorWidth) - line * kHandleWidth, qreal(height())}};
}

QSize StepEditor::sizeHint() const
{
    const qreal line = fontMetrics().height();
    const qsizetype rows = std::max<qsizetype>(1, m_design.steps.size()) + m_design.relay.size() + int(!m_design.relay.isEmpty());
    return {qCeil(line * kLeastEditorWidth), qCeil(line * kEditorRowHeight) * int(rows)};
}

QRect StepEditor::itemRect(int step) const
{
    return listLayout().stepRect(step).translated(fontMetrics().height() * kHandleWidth, 0).toRect();
}

QRect StepEditor::toolRect(int step, Tool tool) const
{
    const QRect row = itemRect(step);
    const int side = qRound(fontMetrics().height() * kToolWidth);
    return {row.right() - (int(kStepTools.size()) - int(tool)) * side, row.top(), side, row.height()};
}

/// May be outside the worker's steps.
int StepEditor::rowAt(const QPoint &position) const
{
    return qFloor(position.y() / std::max(1.0, listLayout().rowHeight()));
}

std::optional<StepEditor::Tool> StepEditor::toolAt(const QPoint &position) const
{
    const int step = rowAt(position);
    for (const Tool tool : kStepTools) {
        if (canUse(step, Tool::Remove) && toolRect(step, tool).contains(position))
            return tool;
    }
    return std::nullopt;
}

void StepEditor::mousePressEvent(QMouseEvent *event)
{
    const int step = rowAt(event->pos());
    if (event->button() != Qt::LeftButton || step < 0 || step >= itemCount())
        return QWidget::mousePressEvent(event);
    select(step);
    if (const auto tool = toolAt(event->pos()))
        use(step, *tool);
    else
        m_dropRow = step;
}

void StepEditor::mouseMoveEvent(QMouseEvent *event)
{
    m_hovered = rowAt(event->pos());
    if (m_dropRow)
        m_dropRow = std::clamp(m_hovered, 0, itemCount() - 1);
    const bool canDrag = m_hovered < itemCount() && !toolAt(event->pos());
    setCursor(canDrag || m_dropRow ? Qt::OpenHandCursor : Qt::ArrowCursor);
    update();
}

void StepEditor::mouseReleaseEvent(QMouseEvent *)
{
    if (const auto row = std::exchange(m_dropRow, std::nullopt))
        moveStep(m_selected, *row);
}

void StepEditor::keyPressEvent(QKeyEvent *event)
{
    if (std::exchange(m_dropRow, std::nullopt)) // Any key cancels a drag.
        return update();
    const bool moves = event->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier);
    const int last = itemCount() - 1;
    switch (event->key()) {
    case Qt::Key_Up: return moves ? use(m_selected, Tool::MoveUp) : select(std::max(0, m_selected - 1));
    case Qt::Key_Down: return moves ? use(m_selected, Tool::MoveDown) : select(m_selected + 1);
    case Qt::Key_Home: return select(0);
    case Qt::Key_End: return select(last);
    case Qt::Key_Delete:
    case Qt::Key_Backspace: return use(m_selected, Tool::Remove);
    default: return QWidget::keyPressEvent(event);
    }
}

bool StepEditor::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        const QStringList tips{tr("Move up (Ctrl+Up)"), tr("Move down (Ctrl+Down)"), tr("Remove (Delete)")};
        const auto tool = toolAt(help->pos());
        const int step = listLayout().stepAt(QPointF(fontMetrics().height(), help->y()));
        QToolTip::showText(help->globalPos(), tool ? tips[int(*tool)] : listLayout().list().steps().value(step).toolTip, this);
        return true;
    }
    if (event->type() == QEvent::LanguageChange)
        describe();
    if (event->type() == QEvent::Leave) {
        m_hovered = -1;
        update();
    }
    return QWidget::event(event);
}

QString StepEditor::itemText(int step) const
{
    return tr("%1 of %2: %3").arg(step + 1).arg(itemCount()).arg(stepLine(m_design, m_design.steps[step]));
}

void StepEditor::describe()
{
    setAccessibleName((m_question + u' ' + tr("Steps of the design")).trimmed());
    setWhatsThis(tr("The steps that a worker follows to handle a request. Each box is one commit. Drag a step to move it. "
                    "The arrow keys select a step, Ctrl+Up and Ctrl+Down move it, and Delete removes it."));
    QStringList texts;
    if (m_selected >= 0)
        texts << itemText(m_selected);
    if (const auto problem = problemOf(m_design))
        texts << problem->text();
    setAccessibleDescription(texts.join(u". "_s));
}

void StepEditor::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Colors &colors = colorsOf(palette());
    painter.save();
    painter.translate(fontMetrics().height() * kHandleWidth, 0);
    paintStepList(painter, listLayout(), colors);
    painter.restore();
    for (int step = 0; isEnabled() && step < itemCount(); ++step)
        paintControls(painter, step);
    painter.setBrush(Qt::NoBrush);
    if (const auto problem = problemOf(shownDesign()); problem && problem->step >= 0 && problem->step < itemCount()) {
        painter.setPen(QPen(colors.bad, 1.5, Qt::DashLine));
        painter.drawRoundedRect(itemRect(problem->step).adjusted(3, 3, -3, -3), 3, 3);
    }
    painter.setPen(QPen(palette().color(QPalette::Highlight), hasFocus() ? 2 : 1));
    if (m_selected >= 0 && isEnabled())
        painter.drawRoundedRect(itemRect(m_dropRow.value_or(m_selected)).adjusted(0, 1, 0, -1), 4, 4);
    else if (hasFocus())
        painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), 4, 4);
}

/// Every step has a drag handle. The selected and the hovered step also have the tools.
void StepEditor::paintControls(QPainter &painter, int step) const
{
    const Colors &colors = colorsOf(palette());
    const qreal line = fontMetrics().height(), dot = line * 0.07, pitch = line * 0.27;
    const QPointF handle(line * kHandleWidth * 0.4, QRectF(itemRect(step)).center().y());
    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.dim);
    for (const qreal y : {-pitch, 0.0, pitch}) {
        for (const qreal x : {-pitch / 2, pitch / 2})
            painter.drawEllipse(handle + QPointF(x, y), dot, dot);
    }
    if (m_dropRow || (step != m_selected && step != m_hovered))
        return;
    painter.setBrush(colors.base);
    painter.drawRoundedRect(toolRect(step, Tool::MoveUp).united(toolRect(step, Tool::Remove)).adjusted(0, 4, -1, -4), 3, 3);
    for (const Tool tool : kStepTools) {
        painter.setPen(roundPen(canUse(step, tool) ? colors.text : colors.line, 1.4));
        paintToolSign(painter, tool, QRectF(toolRect(step, tool)).center(), line * 0.3);
    }
}

} // namespace retrylab
