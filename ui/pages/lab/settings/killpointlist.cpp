#include "pages/lab/settings/killpointlist.h"

#include "widgets/codefont.h"
#include "widgets/screenreader.h"
#include "widgets/signpainting.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

// In line heights.
constexpr qreal kLeastPitch = 1.35, kMostPitch = 2.1;
constexpr qreal kButtonCentre = 0.7, kStepsLeft = 1.6, kResultWidth = 5.6;

} // namespace

KillPointList::KillPointList()
{
    setObjectName(u"killPoints"_s);
    setFocusPolicy(Qt::TabFocus); // After a click, the presenter's keys must still reach the window.
    setMouseTracking(true);
    setCursor(Qt::PointingHandCursor);
}

void KillPointList::setExperiment(const Experiment &experiment)
{
    m_design = experiment.design;
    m_fault = experiment.fault;
    const auto relayStep = m_fault.place.relayStep();
    m_current = relayStep ? m_design.killPointCount() + *relayStep : m_fault.place.step().value_or(-1);
    describe();
    updateGeometry();
    update();
}

void KillPointList::setResults(const QList<Result> &results)
{
    m_results = results;
    describe();
    update();
}

/// A slot is the room for one kill point, or for the relay's title.
int KillPointList::slotCount() const
{
    return itemCount() + (m_design.relay.isEmpty() ? 0 : 1);
}

qreal KillPointList::pitch() const
{
    return std::min(qreal(height()) / slotCount(), fontMetrics().height() * kMostPitch);
}

QSize KillPointList::minimumSizeHint() const
{
    return {0, qCeil(slotCount() * fontMetrics().height() * kLeastPitch)};
}

qreal KillPointList::pointY(int point) const
{
    return (point + (point < m_design.killPointCount() ? 0.5 : 1.5)) * pitch();
}

QPoint KillPointList::pointCentre(int point) const
{
    return QPointF(fontMetrics().height() * kButtonCentre, pointY(point)).toPoint();
}

/// Returns -1 on the relay's title and below the list.
int KillPointList::pointAt(qreal y) const
{
    for (int point = 0; point < itemCount(); ++point) {
        if (std::abs(pointY(point) - y) <= pitch() / 2)
            return point;
    }
    return -1;
}

QRect KillPointList::resultRect(int point) const
{
    const qreal room = fontMetrics().height() * kResultWidth;
    return QRectF(width() - room, pointY(point) - pitch() / 2, room - 2, pitch()).toRect();
}

QRectF KillPointList::stepRect(int pointBefore) const
{
    const qreal em = fontMetrics().height();
    return {em * kStepsLeft, pointY(pointBefore), width() - em * (kStepsLeft + kResultWidth), pitch()};
}

QString KillPointList::resultText(int point) const
{
    const Result result = m_results.value(point);
    if (!result.outcome)
        return result.awaitsPrediction ? tr("predict…") : result.isRunning ? u"…"_s : QString();
    // With a record or without, the effect happened once. The tooltip tells which.
    return verdictWord(verdictTone(*result.outcome) == VerdictTone::Good ? Verdict::Once : *result.outcome);
}

QString KillPointList::placeText(int point) const
{
    const int own = m_design.killPointCount();
    const QString place = point < own ? killPointLabel(m_design, point) : relayKillPointLabel(m_design, point - own);
    return (m_fault.cutsPower() ? tr("Power cut %1") : tr("Kill %1")).arg(place);
}

QString KillPointList::itemText(int point) const
{
    const Result result = m_results.value(point);
    if (result.awaitsPrediction)
        return tr("%1. Press Enter to predict its outcome.").arg(placeText(point));
    if (!result.outcome)
        return placeText(point) + u'.';
    QString text = (m_fault.cutsPower() ? tr("%1. Worst outcome for one request: %2.") : tr("%1. Outcome for one request: %2."))
                       .arg(placeText(point), verdictWord(*result.outcome));
    if (result.outcome->qualifier == Qualifier::OtherFault)
        text += u' ' + tr("The run did harm, but the other settings can do that without a crash.");
    if (result.prediction)
        text += u' ' + tr("You predicted: %1.").arg(verdictWord(*result.prediction));
    return text;
}

void KillPointList::describe()
{
    setAccessibleName(tr("Steps and kill point"));
    const auto step = m_fault.place.step();
    setAccessibleDescription(m_fault.place.isAnywhere()       ? tr("Every kill point is selected.")
                             : m_current < 0                  ? tr("No kill point is selected.")
                             : step && m_fault.place.fileOp() ? tr("The kill point is inside %1.").arg(stepName(m_design, *step))
                                                              : itemText(m_current));
    setWhatsThis(tr("Click between two steps, or use the arrow keys, to choose where the crash happens.") + u'\n' +
                 tr("The steps in one box commit atomically: all of their changes are stored, or none."));
}

QString KillPointList::toolTipAt(const QPoint &at) const
{
    const int own = m_design.killPointCount();
    for (int point = 0; point < itemCount() - 1; ++point) {
        if (point == own - 1 || !stepRect(point).contains(at))
            continue;
        const Step step = point < own ? m_design.steps[point] : m_design.relay[point - own];
        return stepLine(m_design, step) + u": "_s + stepDescription(step);
    }
    const int point = pointAt(at.y());
    return point < 0 ? QString() : itemText(point);
}

void KillPointList::pick(int point)
{
    const int own = m_design.killPointCount();
    if (point != m_current || m_fault.place.fileOp())
        Q_EMIT picked(point < own ? FaultPlace::beforeStep(point) : FaultPlace::beforeRelayStep(point - own));
}

void KillPointList::mousePressEvent(QMouseEvent *event)
{
    const int point = pointAt(event->position().y());
    if (event->button() != Qt::LeftButton || point < 0)
        return QWidget::mousePressEvent(event);
    pick(point);
    if (m_results.value(point).awaitsPrediction && resultRect(point).contains(event->pos()))
        Q_EMIT predictionWanted(point);
}

void KillPointList::mouseMoveEvent(QMouseEvent *event)
{
    if (const int point = pointAt(event->position().y()); std::exchange(m_hovered, point) != point)
        update();
}

void KillPointList::keyPressEvent(QKeyEvent *event)
{
    const int last = itemCount() - 1;
    switch (event->key()) {
    case Qt::Key_Up:
    case Qt::Key_Left: pick(m_current < 0 ? last : std::max(0, m_current - 1)); break;
    case Qt::Key_Down:
    case Qt::Key_Right: pick(std::min(last, m_current + 1)); break;
    case Qt::Key_Home: pick(0); break;
    case Qt::Key_End: pick(last); break;
    case Qt::Key_Delete:
    case Qt::Key_Backspace: Q_EMIT picked({}); return announce(*this, accessibleDescription());
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (m_results.value(m_current).awaitsPrediction)
            Q_EMIT predictionWanted(m_current);
        return;
    default: return QWidget::keyPressEvent(event);
    }
    announceCurrentItem();
}

bool KillPointList::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        QToolTip::showText(help->globalPos(), toolTipAt(help->pos()), this);
        return true;
    }
    if (event->type() == QEvent::Leave) {
        m_hovered = -1;
        update();
    } else if (event->type() == QEvent::LanguageChange) {
        describe();
    }
    return QWidget::event(event);
}

void KillPointList::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const int own = m_design.killPointCount();
    paintSteps(painter, m_design.steps, m_design.commitGroups(), 0);
    if (!m_design.relay.isEmpty()) {
        paintSteps(painter, m_design.relay, m_design.relayGroups(), own);
        painter.setFont(font());
        painter.setPen(colorsOf(palette()).dim);
        painter.drawText(QRectF(2, own * pitch(), width(), pitch()), Qt::AlignVCenter, tr("Relay"));
    }
    for (int point = 0; point < itemCount(); ++point)
        paintPoint(painter, point);
    if (hasFocus()) {
        painter.setPen(QPen(palette().color(QPalette::Highlight), 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), 4, 4);
    }
}

void KillPointList::paintSteps(QPainter &painter, const QList<Step> &steps, const QList<CommitGroup> &groups,
                               int firstPoint) const
{
    const Colors &colors = colorsOf(palette());
    painter.setPen(QPen(colors.line, 2));
    painter.drawLine(pointCentre(firstPoint), pointCentre(firstPoint + int(steps.size())));

    QColor outline = colors.transaction;
    outline.setAlphaF(0.45F);
    painter.setPen(outline);
    painter.setBrush(colors.transactionFill);
    for (const CommitGroup &group : groups) {
        const QRectF box = stepRect(firstPoint + group.first).united(stepRect(firstPoint + group.last));
        painter.drawRoundedRect(box.adjusted(0, 2, 0, -2), 4, 4);
    }

    const QFont code = codeFont().resolve(font());
    painter.setPen(colors.text);
    for (int step = 0; step < steps.size(); ++step) {
        const QRectF room = stepRect(firstPoint + step).adjusted(5, 0, -2, 0);
        const QString text = stepLine(m_design, steps[step]);
        painter.setFont(QFontMetricsF(code).horizontalAdvance(text) <= room.width() ? code : font()); // That one is narrower.
        painter.drawText(room, Qt::AlignVCenter, painter.fontMetrics().elidedText(text, Qt::ElideRight, int(room.width())));
    }
}

void KillPointList::paintPoint(QPainter &painter, int point) const
{
    const Colors &colors = colorsOf(palette());
    const qreal em = fontMetrics().height();
    const FaultPlace &place = m_fault.place;
    const bool isSelected = point == m_current || point == place.step(), isInside = point == place.step() && place.fileOp();
    const auto paintButton = [&](const QPointF &centre, bool isCrash, qreal radius) {
        painter.setPen(isCrash ? QPen(Qt::NoPen) : QPen(point == m_hovered ? colors.transaction : colors.dim, 1.5));
        painter.setBrush(isCrash ? colors.bad : colors.base);
        painter.drawEllipse(centre, radius, radius);
        painter.setPen(roundPen(colors.base, radius * 0.28));
        if (isCrash)
            paintCross(painter, centre, radius * 0.4);
    };

    const QPointF centre(em * kButtonCentre, pointY(point));
    if ((isSelected && !isInside) || point == m_hovered) {
        painter.setPen(QPen(isSelected && !isInside ? colors.bad : colors.dim, 1.2, Qt::DashLine));
        painter.drawLine(centre, QPointF(stepRect(point).right() + 2, centre.y()));
    }
    if (!isSelected || isInside)
        paintButton(centre, place.isAnywhere(), em * 0.4);
    if (isSelected)
        paintButton(centre + QPointF(0, isInside ? pitch() / 2 : 0), true, em * (isInside ? 0.45 : 0.6));

    const Result result = m_results.value(point);
    QFont weight = font();
    weight.setBold(result.outcome && verdictTone(*result.outcome) == VerdictTone::Bad);
    weight.setUnderline(result.awaitsPrediction && point == m_hovered);
    const QRect room = resultRect(point);
    if (QFontMetrics(weight).horizontalAdvance(resultText(point)) > room.width())
        weight.setBold(false);
    painter.setFont(weight);
    painter.setPen(result.outcome            ? verdictColors(*result.outcome, colors).first
                   : result.awaitsPrediction ? colors.transaction
                                             : colors.dim);
    painter.drawText(room, Qt::AlignRight | Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(resultText(point), Qt::ElideRight, room.width()));
}

} // namespace retrylab
