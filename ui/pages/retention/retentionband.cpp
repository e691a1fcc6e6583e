#include "pages/retention/retentionband.h"

#include "support/i18n/duration.h"
#include "widgets/printing.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {
// Heights in lines of text, from the top.
constexpr qreal kPill = 0.2, kWindow = 2.0, kKeep = 3.8, kBand = 1.5, kDanger = 5.45, kAxis = 7.4, kHeight = 10.2, kBandMargin = 1.6;

QString shortText(qint64 seconds) { return durationText(seconds * 1000); }
}

RetentionBand::RetentionBand(QWidget *parent) : QWidget(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    describe();
}

void RetentionBand::setRetention(const Retention &retention)
{
    if (retention == m_retention)
        return;
    m_retention = retention;
    m_results.clear();
    describe();
    update();
}

void RetentionBand::setRetryAt(qint64 seconds)
{
    m_at = seconds;
    describe();
    update();
}

void RetentionBand::addResult(qint64 at, const Judgement &verdict)
{
    m_results.insert(at, verdict);
    update();
}

qint64 RetentionBand::span() const
{
    const qint64 longest = std::max({m_retention.keepSeconds, m_retention.windowSeconds, qint64(1)});
    return std::max({longest + std::max<qint64>(1, longest / 12), m_at, m_results.isEmpty() ? 0 : m_results.lastKey()});
}

qreal RetentionBand::em() const { return fontMetrics().height(); }

QString RetentionBand::windowLabel() const
{
    return tr("clients may retry: %1").arg(shortText(m_retention.windowSeconds));
}

QString RetentionBand::keepLabel() const
{
    return tr("records kept: %1").arg(shortText(m_retention.keepSeconds));
}

/// The labels of the bands are left of the axis, where neither the retry nor the unsafe period can cross them.
qreal RetentionBand::labelWidth() const
{
    return std::max(fontMetrics().horizontalAdvance(windowLabel()), fontMetrics().horizontalAdvance(keepLabel())) + em() * 0.8;
}

qreal RetentionBand::x(qint64 seconds) const
{
    const qreal left = labelWidth();
    return left + (width() - left - kBandMargin * em()) * qreal(seconds) / qreal(span());
}

QPoint RetentionBand::placeOf(qint64 seconds) const
{
    return {int(std::lround(x(seconds))), int(kAxis * em())};
}

/// What a person would call a step at this scale.
qint64 RetentionBand::step() const
{
    for (qint64 one : {1, 10, 60, 300, 900, 3600, 6 * 3600})
        if (span() / one <= 120)
            return one;
    return std::max<qint64>(86'400, span() / 120 / 86'400 * 86'400);
}

void RetentionBand::move(qint64 seconds)
{
    const qint64 to = std::clamp<qint64>(seconds, 1, span());
    if (to == m_at)
        return;
    setRetryAt(to);
    announceCurrentItem();
    Q_EMIT retryMoved(to);
}

void RetentionBand::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton)
        mouseMoveEvent(event);
}

void RetentionBand::mouseMoveEvent(QMouseEvent *event)
{
    if (!(event->buttons() & Qt::LeftButton))
        return;
    const qreal seconds = (event->position().x() - x(0)) / std::max(1.0, x(span()) - x(0)) * qreal(span());
    move(qint64(std::llround(seconds / qreal(step()))) * step());
}

void RetentionBand::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Left: return move(m_at - step());
    case Qt::Key_Right: return move(m_at + step());
    case Qt::Key_PageDown: return move(m_at - 10 * step());
    case Qt::Key_PageUp: return move(m_at + 10 * step());
    case Qt::Key_Home: return move(1);
    case Qt::Key_End: return move(span());
    default: QWidget::keyPressEvent(event);
    }
}

void RetentionBand::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange)
        describe();
    if (event->type() == QEvent::FontChange)
        updateGeometry();
}

void RetentionBand::describe()
{
    setAccessibleName(tr("Retry time"));
    setAccessibleDescription(tr("%1 after the first attempt. Records are kept for %2; clients may retry for %3.")
                                 .arg(shortText(m_at), shortText(m_retention.keepSeconds), shortText(m_retention.windowSeconds)));
    setToolTip(tr("Drag the retry to change its time, or use the arrow keys"));
}

/// The one that is reached need not be a whole number of steps.
QString RetentionBand::itemText(int place) const
{
    const qint64 at = place == currentItem() ? m_at : place * step();
    const QString text = tr("retry after %1").arg(shortText(at));
    const auto found = m_results.constFind(at);
    return found == m_results.cend()  ? text : text + QStringLiteral(": ") + verdictWord(*found);
}

QSize RetentionBand::sizeHint() const { return {720, int(std::ceil(kHeight * em()))}; }
QSize RetentionBand::minimumSizeHint() const { return {int(minimumEms * em()), int(std::ceil(kHeight * em()))}; }

void RetentionBand::paintBand(QPainter &p, qreal y, qint64 until, const QString &text, const QColor &ink, const QColor &fill) const
{
    const QRectF box(QPointF(x(0), y * em()), QPointF(x(until), (y + kBand) * em()));
    p.setPen(QPen(ink, 1.4));
    p.setBrush(fill);
    p.drawRoundedRect(box, 4, 4);
    p.setPen(ink);
    p.drawText(QRectF(0, box.top(), box.left() - em() * 0.4, box.height()), Qt::AlignRight | Qt::AlignVCenter, text);
}

void RetentionBand::paintDanger(QPainter &p, const Colors &c) const
{
    if (m_retention.dangerSeconds() == 0)
        return;
    const bool refuses = m_retention.policy == Retention::Policy::Refuse;
    const QColor ink = refuses ? c.warn : c.bad;
    const QRectF box(QPointF(x(m_retention.keepSeconds), (kWindow - 0.25) * em()),
                     QPointF(x(m_retention.windowSeconds), (kAxis + 0.1) * em()));
    p.fillRect(box, refuses ? c.warnFill : c.badFill);
    QColor hatch = ink;
    hatch.setAlphaF(0.25F);
    p.fillRect(box, QBrush(hatch, Qt::BDiagPattern));
    p.setPen(QPen(ink, 1.2, Qt::DashLine));
    p.drawLine(box.topLeft(), box.bottomLeft());
    p.drawLine(box.topRight(), box.bottomRight());
}

void RetentionBand::paintAxis(QPainter &p, const Colors &c) const
{
    const qreal y = kAxis * em();
    p.setPen(QPen(c.line, 1.6));
    p.drawLine(QPointF(x(0), y), QPointF(x(span()), y));
    p.setPen(c.dim);
    // The ends of the periods matter more than even steps.
    QList<qint64> ticks{0, m_retention.windowSeconds, m_retention.keepSeconds};
    constexpr qint64 kDay = 86'400;
    qint64 even = 1;
    for (qint64 one : {5LL, 15LL, 60LL, 300LL, 900LL, 3600LL, 3 * 3600LL, 6 * 3600LL, kDay, 7 * kDay, 30 * kDay, 365 * kDay, 3650 * kDay}) {
        if (span() / even > 8)
            even = one;
    }
    for (qint64 tick = even; tick < span(); tick += even)
        ticks << tick;
    QList<QRectF> taken;
    for (const qint64 tick : std::as_const(ticks)) {
        const QString text = tick == 0 ? tr("attempt 1") : shortText(tick);
        const qreal wide = fontMetrics().horizontalAdvance(text) + em() * 0.5;
        const QRectF words(std::clamp(x(tick) - wide / 2, 0.0, width() - wide), y + em() * 1.15, wide, em() * 1.2);
        if (tick > span() || std::any_of(taken.begin(), taken.end(), [&](const QRectF &other) { return other.intersects(words); }))
            continue;
        taken << words;
        p.drawLine(QPointF(x(tick), y), QPointF(x(tick), y + em() * 0.25));
        p.drawText(words, Qt::AlignCenter, text);
    }
}

/// A marker is never moved from its time. Where they overlap, that of the selected time wins, and then harm.
void RetentionBand::paintResults(QPainter &p, const Colors &c) const
{
    QList<qint64> times = m_results.keys();
    std::ranges::stable_sort(times, {}, [this](qint64 at) { return std::pair(at != m_at, !isBad(m_results[at].verdict)); });
    QList<QRectF> taken{QRectF(x(m_at) - 1, 0, 2, height())}; // The retry's line must not end on another time's result.
    for (const qint64 at : std::as_const(times)) {
        const QRectF mark(x(at) - em() * 0.75, (kAxis - 0.65) * em(), em() * 1.5, em() * 1.3);
        if (at != m_at && std::ranges::any_of(taken, [&mark](const QRectF &other) { return other.intersects(mark); }))
            continue;
        taken << mark;
        const auto [ink, fill] = verdictColors(m_results[at], c);
        p.setPen(QPen(ink, 1.2));
        p.setBrush(fill);
        p.drawRoundedRect(mark, 3, 3);
        p.drawText(mark, Qt::AlignCenter, verdictSign(m_results[at]));
    }
}

void RetentionBand::paintRetry(QPainter &p, const Colors &c) const
{
    const QString text = tr("retry after %1").arg(shortText(m_at));
    QFont bold = font();
    bold.setBold(true);
    p.setFont(bold);
    const qreal wide = QFontMetricsF(bold).horizontalAdvance(text) + em();
    const QRectF pill(std::clamp(x(m_at) - wide / 2, 1.0, width() - wide - 1), kPill * em(), wide, em() * 1.4);
    p.setPen(hasFocus() && !isBeingPrinted(*this) ? QPen(palette().color(QPalette::Highlight), 3) : QPen(Qt::NoPen));
    p.setBrush(c.text);
    p.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);
    p.setPen(c.base);
    p.drawText(pill, Qt::AlignCenter, text);
}

void RetentionBand::paintEvent(QPaintEvent *)
{
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Colors &c = colorsOf(palette());
    paintDanger(p, c);
    p.setPen(QPen(c.text, 2)); // Below the words.
    p.drawLine(QPointF(x(m_at), (kPill + 1) * em()), QPointF(x(m_at), kAxis * em()));
    paintBand(p, kWindow, m_retention.windowSeconds, windowLabel(), c.transaction, c.transactionFill);
    paintBand(p, kKeep, m_retention.keepSeconds, keepLabel(), c.good, c.goodFill);
    if (const qint64 danger = m_retention.dangerSeconds(); !m_retention.coversAllRetries()) {
        const bool refuses = m_retention.policy == Retention::Policy::Refuse;
        const QString text = danger == 0 ? tr("no record at the last moment")
                           : refuses     ? tr("rejected as old: %1").arg(shortText(danger))
                                         : tr("unsafe: no record for %1").arg(shortText(danger));
        const qreal wide = fontMetrics().horizontalAdvance(text) + em();
        const qreal right = x(m_retention.windowSeconds);
        const QRectF words(std::max(0.0, right - wide - 2), kDanger * em(), wide, em() * 1.15);
        p.fillRect(words, refuses ? c.warnFill : c.badFill);
        p.setPen(refuses ? c.warn : c.bad);
        p.drawText(words, Qt::AlignCenter, text);
    }
    paintAxis(p, c);
    paintResults(p, c);
    paintRetry(p, c);
}

} // namespace retrylab
