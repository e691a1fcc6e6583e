#include "views/timeline/diagramview.h"

#include "support/i18n/contexts.h"
#include "views/timeline/foldeddiagram.h"
#include "views/timeline/scenepainter.h"
#include "widgets/theme.h"

#include <QHelpEvent>
#include <QMenu>
#include <QPainter>
#include <QToolTip>
#include <QtMath>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr int kTravelMs = 220;             ///< Less than one step at the usual speed.
constexpr qsizetype kMaxTravelEvents = 40; ///< After a longer jump, the two diagrams have too little in common.
constexpr qreal kLeastDiagramScale = 0.9, kLeastPresentedDiagramScale = 0.7, kMostDiagramScale = 1.5;
constexpr qreal kPresentedFoldedScale = 0.8, kLeastScaleOnSlide = 1.25;

} // namespace

DiagramView::DiagramView() : m_font(font())
{
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Maximum);
    setFocusPolicy(Qt::TabFocus); // After a click, the page's keys keep working.
    m_motion.setStartValue(0.0);
    m_motion.setEndValue(1.0);
    m_motion.setDuration(kTravelMs);
    m_motion.setEasingCurve(QEasingCurve::InOutQuad);
    connect(&m_motion, &QVariantAnimation::valueChanged, this, [this](const QVariant &progress) {
        if (progress.toReal() > 0)
            invalidate();
    });
    connect(&m_motion, &QVariantAnimation::finished, this, &DiagramView::invalidate);
    retranslate();
}

void DiagramView::setDiagram(const SystemDiagram &diagram, const State &state, bool moves)
{
    const qsizetype events = diagram.position - m_diagram.position;
    const bool canMove = moves && isVisible() && !state.isFolded && diagram.isCovered == m_diagram.isCovered;
    if (!canMove || events < 0 || events > kMaxTravelEvents) {
        m_motion.stop();
    } else if (events > 0 && !isMoving()) { // Events that arrive meanwhile join the same motion.
        m_before = m_diagram;
        m_motion.start();
    }
    m_diagram = diagram;
    m_state = state;
    m_scene.reset();
    if (!isMoving()) // Otherwise the next frame of the motion paints it, apart from the tables and the trace.
        update();
}

void DiagramView::invalidate()
{
    m_scene.reset();
    update();
}

QPointF DiagramView::origin() const
{
    return QPointF(0.2, m_state.isPresented ? 0.05 : 0.2) * m_font.em();
}

int DiagramView::foldedHeight() const
{
    return qCeil(foldedDiagramHeight * m_font.em() * (m_state.isPresented ? kPresentedFoldedScale : 1) + 2 * origin().y());
}

void DiagramView::setWantedHeight(int height)
{
    if (std::exchange(m_wantedHeight, height) != height)
        updateGeometry();
}

const DiagramScene &DiagramView::scene() const
{
    if (m_scene)
        return *m_scene;
    const qreal leastPresented = m_state.fillsSlide ? kLeastScaleOnSlide : kLeastPresentedDiagramScale;
    const DiagramOptions options{.size = (QSizeF(size()) - 2 * QSizeF(origin().x(), origin().y())).expandedTo({1, 1}),
                                 .minScale = m_state.isPresented ? leastPresented : kLeastDiagramScale,
                                 .maxScale = kMostDiagramScale,
                                 .offers = m_state.offers,
                                 .showsControls = m_state.showsControls,
                                 .canFold = m_state.canFold,
                                 .selectedClient = m_state.selectedClient,
                                 .before = isMoving() ? &m_before : nullptr,
                                 .progress = m_motion.currentValue().toReal()};
    return m_scene.emplace(m_state.isFolded ? layOutFoldedDiagram(m_diagram, m_font, options)
                                            : layOutDiagram(m_diagram, m_font, options));
}

QRect DiagramView::rectOf(const DiagramTarget &target) const
{
    const qreal scale = scene().scene.scale;
    return QRectF(origin() + target.rect.topLeft() * scale, target.rect.size() * scale).toRect();
}

DiagramTarget DiagramView::targetAt(const QPointF &position) const
{
    return scene().targets.value(scene().targetAt(position - origin()));
}

/// From left to right, as they are read.
QList<DiagramTarget> DiagramView::items() const
{
    QList<DiagramTarget> items = scene().targets;
    items.removeIf([](const DiagramTarget &target) { return target.isButton; });
    std::ranges::stable_sort(items, {}, [](const DiagramTarget &target) { return qRound(target.rect.center().x()); });
    return items;
}

QString DiagramView::itemText(int item) const
{
    const DiagramTarget target = items().value(item);
    if (target.name.isEmpty() || target.description.isEmpty())
        return target.name + target.description;
    return TimelineText::tr("%1: %2").arg(target.name, target.description);
}

void DiagramView::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Colors &colors = colorsOf(palette());
    painter.fillRect(rect(), colors.base);
    painter.translate(origin());
    paintScene(painter, scene().scene, m_font, colors);
    painter.translate(-origin());
    painter.setRenderHint(QPainter::Antialiasing);
    const auto outline = [&](const DiagramTarget &target, Qt::PenStyle style) {
        painter.setPen(QPen(colors.transaction, 2, style));
        painter.drawRoundedRect(rectOf(target), m_font.em() / 4, m_font.em() / 4);
    };
    const DiagramTarget hovered = m_pointer ? targetAt(*m_pointer) : DiagramTarget();
    if (const Qt::CursorShape shape = hovered.actions.isEmpty() ? Qt::ArrowCursor : Qt::PointingHandCursor;
        shape != cursor().shape())
        setCursor(shape); // Parts appear and disappear under a resting pointer.
    if (!hovered.actions.isEmpty() && m_state.showsControls)
        outline(hovered, Qt::SolidLine);
    if (hasFocus())
        outline(items().value(currentItem()), Qt::DashLine);
}

void DiagramView::showMenu(const QList<DiagramAction> &actions, const QPoint &position)
{
    closeMenu();
    if (actions.isEmpty())
        return;
    m_menu = new QMenu(this);
    m_menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const DiagramAction &action : actions)
        m_menu->addAction(QString(action.text).replace(u'&', u"&&"_s), this, [this, action] { Q_EMIT actionChosen(action); });
    m_menu->popup(mapToGlobal(position));
    m_menu->setActiveAction(m_menu->actions().constFirst());
}

void DiagramView::closeMenu()
{
    if (m_menu)
        m_menu->close();
}

void DiagramView::showAllActions()
{
    QList<DiagramAction> all;
    for (const DiagramTarget &item : items()) {
        for (DiagramAction action : item.actions) {
            if (action.kind == DiagramAction::Kind::Select && m_diagram.clients.size() == 1)
                continue;
            if (action.text != item.name && !item.description.isEmpty())
                action.text = TimelineText::tr("%1: %2").arg(item.name, action.text);
            all << action;
        }
    }
    showMenu(all, rect().bottomLeft());
}

void DiagramView::mousePressEvent(QMouseEvent *event)
{
    const DiagramTarget target = targetAt(event->position());
    if (event->button() != Qt::LeftButton || target.actions.isEmpty())
        return event->ignore();
    if (target.clickedAction < 0)
        return showMenu(target.actions, rectOf(target).bottomLeft());
    Q_EMIT actionChosen(target.actions[target.clickedAction]);
}

void DiagramView::setPointer(std::optional<QPointF> position)
{
    const auto targetOf = [this](std::optional<QPointF> point) { return point ? scene().targetAt(*point - origin()) : -1; };
    if (targetOf(std::exchange(m_pointer, position)) != targetOf(position))
        update();
}

void DiagramView::mouseMoveEvent(QMouseEvent *event)
{
    setPointer(event->position());
    event->ignore();
}

void DiagramView::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    const bool goesBack = key == Qt::Key_Up || key == Qt::Key_Left, goesOn = key == Qt::Key_Down || key == Qt::Key_Right;
    if ((goesBack || goesOn) && !m_state.isPresented) { // In a presentation, they come from the remote control.
        m_currentItem = std::max(0, std::min(currentItem() + (goesBack ? -1 : 1), itemCount() - 1));
        update();
        return announceCurrentItem();
    }
    const DiagramTarget item = items().value(currentItem());
    if (item.actions.isEmpty() || (key != Qt::Key_Return && key != Qt::Key_Enter && key != Qt::Key_Space))
        return event->ignore();
    if (item.actions.size() > 1 || item.clickedAction < 0)
        return showMenu(item.actions, rectOf(item).bottomLeft());
    Q_EMIT actionChosen(item.actions[0]);
}

bool DiagramView::event(QEvent *event)
{
    switch (event->type()) {
    case QEvent::ToolTip: {
        const auto *help = static_cast<QHelpEvent *>(event);
        const DiagramTarget target = targetAt(help->pos());
        QToolTip::showText(help->globalPos(), target.isButton ? QString() : (target.name + u'\n' + target.description).trimmed(),
                           this);
        return true;
    }
    case QEvent::Leave: setPointer(std::nullopt); break;
    case QEvent::LanguageChange: retranslate(); break;
    case QEvent::FontChange:
        m_font = SceneFont(font());
        invalidate();
        break;
    case QEvent::Resize: invalidate(); break;
    default: break;
    }
    return QWidget::event(event);
}

void DiagramView::retranslate()
{
    setAccessibleName(tr("Clients, workers and database file"));
    setWhatsThis(tr("Click a worker, a message or a client to act on it. F7 lists every action."));
}

} // namespace retrylab
