#include "views/steps/railpainting.h"

#include "widgets/printing.h"
#include "widgets/signpainting.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {

struct RailViewText { Q_DECLARE_TR_FUNCTIONS(RailView) };

/// So much of a colour on what lies below. Opaque, as Qt wakes other threads for each see-through shape of some height.
QColor laidOn(const QColor &below, const QColor &color, qreal share)
{
    const auto part = [share](int over, int under) { return qRound(over * share + under * (1 - share)); };
    return {part(color.red(), below.red()), part(color.green(), below.green()), part(color.blue(), below.blue())};
}

} // namespace

QString wrappedInTwo(const QString &text)
{
    qsizetype best = -1;
    for (qsizetype i = text.indexOf(u' '); i >= 0; i = text.indexOf(u' ', i + 1)) {
        if (best < 0 || std::abs(2 * i - text.size()) < std::abs(2 * best - text.size()))
            best = i;
    }
    QString wrapped = text;
    if (best >= 0)
        wrapped[best] = u'\n';
    return wrapped;
}

QString stateSentence(RailView::State state)
{
    switch (state) {
    case RailView::State::Ahead: return RailViewText::tr("Not reached yet.");
    case RailView::State::Current: return RailViewText::tr("Next step.");
    case RailView::State::Done: return RailViewText::tr("Done.");
    case RailView::State::Pending: return RailViewText::tr("Done, not committed yet.");
    case RailView::State::Undone: return RailViewText::tr("Done, then rolled back.");
    case RailView::State::Failed: return RailViewText::tr("Failed.");
    case RailView::State::Skipped: return RailViewText::tr("Skipped.");
    }
    return {};
}

void RailView::paintEvent(QPaintEvent *)
{
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Colors &c = colorsOf(palette());
    if (shownDesign().steps.isEmpty())
        return;
    paintTitle(p, c);
    paintGroups(p, c);
    KillFlag flag = m_flag;
    if (isBeingPrinted(*this))
        flag.hovered.reset();
    if (!m_other)
        flag.paint(p, m_layout, palette());
    paintSteps(p, c);
    if ((m_killPointResults || m_flag.isAnywhere) && !m_other)
        paintMarkers(p, c);
    if (m_focusRing && !isBeingPrinted(*this)) {
        p.setPen(QPen(palette().color(QPalette::Highlight), 2));
        p.setBrush(Qt::NoBrush);
        p.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 5, 5);
    }
}

/// In the row of the flags: at its left end if there is room, otherwise in the widest space that they leave.
void RailView::paintTitle(QPainter &p, const Colors &c) const
{
    const QString text = caption();
    QList<QRectF> flags = m_other ? QList<QRectF>() : QList{m_flag.rect(m_layout)};
    flags.removeIf([](const QRectF &flag) { return flag.isNull(); });
    flags << QRectF(width(), 0, 0, 0);
    const qreal wanted = QFontMetricsF(font()).horizontalAdvance(text), margin = m_layout.em * 0.3;
    QRectF row;
    qreal left = 0;
    for (const QRectF &flag : std::as_const(flags)) {
        const QRectF space(left + margin, 0, flag.left() - left - 2 * margin, m_layout.pill);
        if (row.width() <= wanted && space.width() > row.width())
            row = space;
        left = flag.right();
    }
    p.setPen(c.dim);
    p.setFont(font());
    p.drawText(row, Qt::AlignVCenter | Qt::AlignLeft,
               QFontMetricsF(p.font()).elidedText(text, Qt::ElideRight, row.width()));
}

void RailView::paintMarkers(QPainter &p, const Colors &c) const
{
    const qreal r = m_layout.em * 0.56;
    for (int gap = 0; gap <= m_design.steps.size(); ++gap) {
        const QPointF at = m_layout.markerCentre(gap);
        if (m_killPointResults && m_killPointResults->contains(gap))
            paintVerdict(p, m_killPointResults->value(gap), c, at, r, font());
        else if (m_flag.isAnywhere)
            paintCross(p, at, r * 0.45, roundPen(c.bad, r * 0.22), roundPen(c.base, r * 0.6));
    }
}

void RailView::paintGroups(QPainter &p, const Colors &c) const
{
    const RailLayout &l = m_layout;
    const auto groups = shownDesign().commitGroups();
    for (int i = 0; i < groups.size() && i < l.captions.size(); ++i) {
        const auto [left, right] = l.boxEdges(groups[i]);
        const QRectF box(QPointF(left, l.boxTop), QPointF(right, l.boxBottom));
        const QColor paper = laidOn(palette().color(backgroundRole()), c.transactionFill, c.dark ? 0.7 : 0.75);
        p.setPen(QPen(laidOn(paper, c.transaction, 0.45), 1));
        p.setBrush(paper);
        p.drawRoundedRect(box, 7, 7);
    }
}

void RailView::paintSteps(QPainter &p, const Colors &c) const
{
    const RailLayout &l = m_layout;
    const Design &design = shownDesign();
    const int count = int(design.steps.size());
    const QColor ground = palette().color(QPalette::Window);
    const auto groups = design.commitGroups();
    // Captions over the kill point's line, on a ground of their own.
    for (int i = 0; i < groups.size() && i < l.captions.size(); ++i) {
        const RailLayout::Caption &caption = l.captions[i];
        if (caption.text.isEmpty())
            continue;
        const QFontMetricsF metrics(font());
        const QSizeF size = metrics.size(0, caption.text);
        const QRectF area(QPointF(l.gapX(groups[i].first) + l.em * 0.45, l.boxTop + l.em * 0.18), size);
        p.setPen(Qt::NoPen);
        p.setBrush(c.transactionFill);
        p.drawRoundedRect(area.adjusted(-1, 1, 1, -1), 3, 3);
        p.setFont(font());
        p.setPen(c.transaction);
        p.drawText(area, int(Qt::AlignLeft | Qt::AlignTop | Qt::TextDontClip), caption.text);
    }
    const qreal radius = std::min(l.em * 0.46, l.pitch * 0.35);
    const qreal weight = std::max(2.0, l.em * 0.13);
    const auto reached = [&](int step) {
        const State state = stateOf(step);
        return state != State::Ahead;
    };
    p.setPen(QPen(c.line, weight, Qt::SolidLine, Qt::RoundCap));
    p.drawLine(QPointF(l.stepX(0), l.line), QPointF(l.stepX(count - 1), l.line));
    for (int i = 0; i + 1 < count; ++i) {
        if (!reached(i) || !reached(i + 1))
            continue;
        p.setPen(QPen(c.dim, weight, Qt::SolidLine, Qt::RoundCap));
        p.drawLine(QPointF(l.stepX(i), l.line), QPointF(l.stepX(i + 1), l.line));
    }
    const QFontMetricsF metrics(l.font);
    for (int i = 0; i < count; ++i) {
        QPointF at(l.stepX(i), l.line);
        const State state = stateOf(i);
        const auto disc = [&](const QColor &border, const QColor &fill, Qt::PenStyle style = Qt::SolidLine, qreal r = 1) {
            p.setPen(QPen(border, 1.8, style));
            p.setBrush(fill);
            p.drawEllipse(at, radius * r, radius * r);
        };
        switch (state) {
        case State::Ahead: disc(c.dim, m_worker ? ground : c.dim, Qt::SolidLine, m_worker ? 0.82 : 0.74); break;
        case State::Skipped: disc(c.ghost, ground, Qt::DotLine, 0.82); break;
        case State::Current:
            disc(c.transaction, ground, Qt::SolidLine, 1.12);
            p.setPen(Qt::NoPen);
            p.setBrush(c.transaction);
            p.drawEllipse(at, radius * 0.42, radius * 0.42);
            break;
        case State::Done:
            disc(c.good, c.good);
            p.setPen(roundPen(c.base, std::max(1.4, radius * 0.28)));
            paintTick(p, at, radius);
            break;
        case State::Pending:
            disc(c.transaction, c.transaction);
            break;
        case State::Failed:
            disc(c.bad, c.badFill);
            paintCross(p, at, radius * 0.55, roundPen(c.bad, 3), roundPen(c.badFill, 6));
            break;
        case State::Undone:
            disc(c.warn, c.warnFill);
            p.setPen(QPen(c.warn, 1.8, Qt::SolidLine, Qt::RoundCap));
            p.drawLine(at + QPointF(-0.6, 0.6) * radius, at + QPointF(0.6, -0.6) * radius);
            break;
        }
        QFont font = l.font;
        if (state == State::Current)
            font.setUnderline(true);
        p.setFont(font);
        p.setPen(state == State::Ahead && m_worker ? c.dim : state == State::Skipped ? c.ghost : c.text);
        const qreal wide = l.labelRows * l.pitch;
        QString text = stepLabel(design, design.steps[i]);
        if (l.cutLabels) {
            QStringList lines = text.split(u'\n');
            for (QString &line : lines)
                line = metrics.elidedText(line, Qt::ElideRight, wide - 2);
            text = lines.join(u'\n');
        }
        const qreal half = metrics.size(0, text).width() / 2;
        at.setX(l.labelCentres.value(i));
        const QRectF area(at.x() - wide / 2, l.labels + (i % l.labelRows) * l.labelHeight, wide, l.labelHeight);
        // Staggered labels may lie across the kill point's line.
        if (m_flag.gap && !m_other && std::abs(m_layout.killX(*m_flag.gap, m_flag.isInside) - at.x()) < half + 2) {
            p.fillRect(QRectF(at.x() - half, area.top() + 1, 2 * half, area.height() - 2),
                       std::any_of(groups.begin(), groups.end(), [i](const CommitGroup &g) { return i >= g.first && i <= g.last; })
                           ? c.transactionFill : ground);
        }
        if (hasExternalEffect(design.steps[i])) { // No transaction includes it. Dashed, as in the timeline.
            p.save();
            p.setPen(QPen(c.dim, 1, Qt::DashLine));
            p.setBrush(c.base);
            p.drawRoundedRect(QRectF(at.x() - half - 2, area.top(), 2 * half + 4, metrics.size(0, text).height()), 3, 3);
            p.restore();
        }
        const QStringList lines = text.split(u'\n');
        const qreal lineHeight = metrics.size(0, text).height() / qreal(lines.size());
        for (int row = 0; row < lines.size(); ++row) { // A shorter line of a moved label stays closer to its step.
            const qreal slack = std::max(0.0, half - metrics.size(0, lines[row]).width() / 2);
            p.drawText(area.translated(std::clamp(l.stepX(i) - at.x(), -slack, slack), row * lineHeight),
                       int(Qt::AlignHCenter | Qt::AlignTop | Qt::TextDontClip), lines[row]);
        }
    }
    if (m_worker && m_worker->phase == WorkerStatus::Phase::Dead && m_worker->step >= 0) {
        paintCross(p, QPointF(std::clamp(m_layout.killX(std::min(m_worker->step, count), m_worker->op >= 0), l.em * 0.5, width() - l.em * 0.5), l.line),
                   l.em * 0.34, roundPen(c.bad, 3), roundPen(ground, 6));
    }
}

} // namespace retrylab
