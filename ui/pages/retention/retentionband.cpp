#include "pages/retention/retentionband.h"

#include "support/i18n/duration.h"
#include "widgets/printing.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace retrylab {

namespace {

// In line heights, from the top.
constexpr std::array kHandleCentres{0.9, 2.9, 5.1};
constexpr qreal kHandleHeight = 1.5, kUncoveredTextTop = 6.05, kTimeAxisTop = 7.9, kBandHeight = 9.8;

qint64 &secondsOf(RetentionSettings &settings, RetentionBand::Handle handle)
{
    if (handle == RetentionBand::Retry)
        return settings.retrySeconds;
    return handle == RetentionBand::Window ? settings.periods.windowSeconds : settings.periods.keepSeconds;
}

qint64 handleSeconds(RetentionSettings settings, RetentionBand::Handle handle)
{
    return secondsOf(settings, handle);
}

/// The shortest round duration that divides `seconds` into at most this many parts.
qint64 roundDuration(qint64 seconds, int parts)
{
    constexpr qint64 hour = 3600, day = 24 * hour, year = 365 * day;
    constexpr std::array<qint64, 14> units{1,        5,        15,  60,      300,      900,  hour,
                                           3 * hour, 6 * hour, day, 7 * day, 30 * day, year, 10 * year};
    return *std::find_if(units.begin(), units.end() - 1, [=](qint64 unit) { return seconds / unit <= parts; });
}

/// Leaves room to drag beyond the latest of the three.
qint64 axisSpanFor(const RetentionSettings &settings)
{
    const qint64 latest = std::max({settings.retrySeconds, settings.periods.windowSeconds, settings.periods.keepSeconds});
    const qint64 tick = roundDuration(latest, 8);
    return (latest / tick + 2) * tick;
}

qint64 dragStepFor(qint64 span)
{
    return roundDuration(span, 150);
}

QFont boldBandFont(QFont font)
{
    font.setBold(true);
    return font;
}

} // namespace

RetentionBand::RetentionBand()
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    retranslate();
}

void RetentionBand::showResult(const RetentionSettings &settings, const QMap<qint64, Outcome> &outcomes)
{
    m_shown = settings;
    m_outcomes = outcomes;
    update();
}

void RetentionBand::setWanted(const RetentionSettings &settings)
{
    m_wanted = settings;
}

qint64 RetentionBand::span() const
{
    return m_drag ? m_drag->span : axisSpanFor(m_shown);
}

/// The labels of the bars are left of the axis, where nothing crosses them. The axis must not move while a value changes.
qreal RetentionBand::x(qint64 seconds) const
{
    qreal left = 0;
    for (const Handle bar : {Window, Keep}) {
        const QString value = durationText(handleSeconds(m_shown, bar) * 1000);
        left = std::max({left, QFontMetricsF(font()).horizontalAdvance(nameOf(bar)),
                         QFontMetricsF(boldBandFont(font())).horizontalAdvance(value)});
    }
    left += em() * 0.8;
    return left + (width() - left - em()) * qreal(seconds) / qreal(span());
}

QPoint RetentionBand::pointOf(qint64 seconds, Handle row) const
{
    return QPointF(x(seconds), (row == Retry ? kTimeAxisTop : kHandleCentres.at(row)) * em()).toPoint();
}

QString RetentionBand::nameOf(Handle bar) const
{
    return bar == Window ? tr("clients may retry") : tr("records are kept");
}

QString RetentionBand::retryText(qint64 seconds) const
{
    return tr("retry after %1").arg(durationText(seconds * 1000));
}

/// The whole bar, or the label of the retry.
QRectF RetentionBand::boxOf(Handle handle) const
{
    const qreal end = x(handleSeconds(m_shown, handle)), top = (kHandleCentres.at(handle) - kHandleHeight / 2) * em();
    if (handle != Retry)
        return {x(0), top, end - x(0), kHandleHeight * em()};
    const qreal wide = QFontMetricsF(boldBandFont(font())).horizontalAdvance(retryText(m_shown.retrySeconds)) + em();
    return {std::max(2.0, std::min(end - wide / 2, width() - wide - 2)), top, wide, kHandleHeight * em()};
}

std::optional<RetentionBand::Handle> RetentionBand::handleAt(const QPointF &point) const
{
    for (const Handle handle : {Retry, Window, Keep}) {
        if (boxOf(handle).adjusted(-em() / 2, -em() / 4, em(), em() / 4).contains(point))
            return handle;
    }
    return std::nullopt;
}

void RetentionBand::moveTo(Handle handle, qint64 seconds)
{
    const qint64 valid = std::clamp<qint64>(seconds, 1, Retention::longestSeconds);
    if (std::exchange(secondsOf(m_wanted, handle), valid) == valid)
        return;
    announceCurrentItem();
    update();
    Q_EMIT settingsPicked(m_wanted);
}

/// A time between two steps goes to the next whole step first.
void RetentionBand::moveBy(Handle handle, int steps)
{
    const qint64 step = dragStepFor(axisSpanFor(m_wanted)), seconds = handleSeconds(m_wanted, handle);
    moveTo(handle, ((steps > 0 ? seconds : seconds + step - 1) / step + steps) * step);
}

void RetentionBand::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return;
    const auto grabbed = handleAt(event->position());
    m_handle = grabbed.value_or(Retry);
    m_drag = Drag{span(), grabbed ? x(handleSeconds(m_shown, m_handle)) - event->position().x() : 0};
    if (!grabbed)
        mouseMoveEvent(event);
    update();
}

void RetentionBand::mouseMoveEvent(QMouseEvent *event)
{
    if (!m_drag)
        return setCursor(handleAt(event->position()) ? Qt::SizeHorCursor : Qt::PointingHandCursor);
    const qreal share = (event->position().x() + m_drag->offset - x(0)) / std::max(1.0, x(span()) - x(0));
    const qint64 step = dragStepFor(span());
    moveTo(m_handle, std::llround(std::min(share, 1.0) * qreal(span()) / qreal(step)) * step);
}

void RetentionBand::mouseReleaseEvent(QMouseEvent *)
{
    m_drag.reset();
    update();
}

void RetentionBand::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Left: return moveBy(m_handle, -1);
    case Qt::Key_Right: return moveBy(m_handle, 1);
    case Qt::Key_PageDown: return moveBy(m_handle, -10);
    case Qt::Key_PageUp: return moveBy(m_handle, 10);
    case Qt::Key_Home: return moveTo(m_handle, 1);
    case Qt::Key_End: return moveTo(m_handle, m_wanted.periods.windowSeconds);
    case Qt::Key_Up: m_handle = m_handle == Keep ? Window : Retry; break;
    case Qt::Key_Down: m_handle = m_handle == Retry ? Window : Keep; break;
    default: return QWidget::keyPressEvent(event);
    }
    announceCurrentItem();
    update();
}

QString RetentionBand::itemText(int place) const
{
    const qint64 seconds = handleSeconds(m_wanted, Handle(place));
    return place == Retry ? retryText(seconds) : nameOf(Handle(place)) + QStringLiteral(": ") + durationText(seconds * 1000);
}

QSize RetentionBand::sizeHint() const
{
    return minimumSizeHint().expandedTo({720, 0});
}

QSize RetentionBand::minimumSizeHint() const
{
    return QSizeF(minimumEms * em(), kBandHeight * em()).toSize();
}

bool RetentionBand::showsFocusOn(Handle handle) const
{
    return handle == m_handle && hasFocus() && !isBeingPrinted(*this);
}

QString RetentionBand::uncoveredText() const
{
    const Retention &periods = m_shown.periods;
    if (periods.dangerSeconds() == 0)
        return tr("no record at the last moment");
    const QString length = durationText(periods.dangerSeconds() * 1000);
    return (periods.policy == Retention::Policy::Refuse ? tr("rejected as old: %1") : tr("unsafe: no record for %1")).arg(length);
}

/// The two dashed lines and the retry's line divide the row. The label takes the place with room that is nearest to the shaded
/// area, or else the widest.
QRectF RetentionBand::uncoveredLabelBox() const
{
    const qreal from = x(m_shown.periods.keepSeconds), to = x(m_shown.periods.windowSeconds);
    const qreal wanted = fontMetrics().horizontalAdvance(uncoveredText()) + em() / 2;
    std::array lines{0.0, from, to, x(m_shown.retrySeconds), qreal(width())};
    std::ranges::sort(lines);
    QList<QRectF> places;
    for (std::size_t i = lines.size() - 1; i > 0; --i) {
        const qreal room = std::min(wanted, lines.at(i) - lines.at(i - 1));
        const qreal left = lines.at(i - 1) >= to ? lines.at(i - 1) : lines.at(i) - room;
        places << QRectF(left, kUncoveredTextTop * em(), room, em() * 1.15);
    }
    return std::ranges::min(places, {}, [from, to](const QRectF &place) {
        return std::pair(-place.width(), std::max({0.0, from - place.center().x(), place.center().x() - to}));
    });
}

/// The allowed retries that find no record.
void RetentionBand::paintUncovered(QPainter &painter) const
{
    const Retention &periods = m_shown.periods;
    if (periods.coversAllRetries())
        return;
    const Colors &colors = colorsOf(palette());
    const bool rejects = periods.policy == Retention::Policy::Refuse;
    const QColor ink = rejects ? colors.warn : colors.bad;
    const QColor fill = rejects ? colors.warnFill : colors.badFill;
    const QRectF box(QPointF(x(periods.keepSeconds), boxOf(Window).bottom()),
                     QPointF(x(periods.windowSeconds), kTimeAxisTop * em()));
    painter.fillRect(box, fill);
    painter.setPen(QPen(ink, 1.2, Qt::DashLine));
    painter.drawLine(box.topLeft(), box.bottomLeft());
    painter.drawLine(box.topRight(), box.bottomRight());
    const QRectF label = uncoveredLabelBox();
    painter.drawText(label, Qt::AlignCenter, fontMetrics().elidedText(uncoveredText(), Qt::ElideRight, int(label.width())));
}

void RetentionBand::paintBar(QPainter &painter, Handle bar, const QColor &ink, const QColor &fill) const
{
    const QRectF box = boxOf(bar);
    painter.setPen(QPen(ink, 1.4));
    painter.setBrush(fill);
    painter.drawRoundedRect(box, 4, 4);
    if (!isBeingPrinted(*this)) {
        painter.setPen(showsFocusOn(bar) ? QPen(colorsOf(palette()).text, 3) : QPen(Qt::NoPen));
        painter.setBrush(ink);
        painter.drawRoundedRect(QRectF(box.right() - em() / 4, box.top() - 3, em() / 2, box.height() + 6), 3, 3);
    }
    const QRectF name(0, box.center().y() - em() * 1.05, box.left() - em() * 0.6, em() * 1.05);
    painter.setPen(ink);
    painter.drawText(name, Qt::AlignRight | Qt::AlignVCenter, nameOf(bar));
    painter.setFont(boldBandFont(font()));
    painter.drawText(name.translated(0, name.height()), Qt::AlignRight | Qt::AlignVCenter,
                     durationText(handleSeconds(m_shown, bar) * 1000));
    painter.setFont(font());
}

void RetentionBand::paintAxis(QPainter &painter) const
{
    const qreal y = kTimeAxisTop * em();
    painter.setPen(QPen(colorsOf(palette()).line, 1.6));
    painter.drawLine(QPointF(x(0), y), QPointF(x(span()), y));
    painter.setPen(colorsOf(palette()).dim);
    const qint64 interval = roundDuration(span(), 10);
    const auto textAt = [](qint64 seconds) { return seconds == 0 ? tr("attempt 1") : durationText(seconds * 1000); };
    qreal widest = 0;
    for (qint64 tick = 0; tick <= span(); tick += interval) {
        painter.drawLine(QPointF(x(tick), y), QPointF(x(tick), y + em() / 4));
        widest = std::max(widest, fontMetrics().horizontalAdvance(textAt(tick)) + em() / 4);
    }
    const qint64 labelled = interval * std::llround(std::ceil(widest / std::max(1.0, x(interval) - x(0))));
    for (qint64 tick = 0; x(tick) + widest / 2 <= width() && tick <= span(); tick += labelled)
        painter.drawText(QRectF(x(tick) - widest / 2, y + em() * 0.7, widest, em() * 1.1), Qt::AlignCenter, textAt(tick));
}

/// A marker is never moved from its time. Where they overlap, that of the chosen retry wins, and then the later one.
void RetentionBand::paintOutcomes(QPainter &painter) const
{
    const qint64 chosen = m_shown.retrySeconds;
    QList<qint64> times = m_outcomes.keys();
    std::ranges::stable_sort(times, {}, [chosen](qint64 time) { return std::pair(time != chosen, -time); });
    QList<QRectF> taken{QRectF(x(chosen) - 1, 0, 2, height())}; // The retry's line must not end on another time's result.
    for (const qint64 time : std::as_const(times)) {
        const QRectF marker(x(time) - em() * 0.75, (kTimeAxisTop - 0.65) * em(), em() * 1.5, em() * 1.3);
        if (time != chosen && std::ranges::any_of(taken, [&marker](const QRectF &other) { return other.intersects(marker); }))
            continue;
        taken << marker;
        const Judgement judgement = m_outcomes[time].judgement().value_or(Judgement());
        const auto [ink, fill] = verdictColors(judgement, colorsOf(palette()));
        painter.setPen(QPen(ink, 1.2));
        painter.setBrush(fill);
        painter.drawRoundedRect(marker, 3, 3);
        painter.drawText(marker, Qt::AlignCenter, verdictSign(judgement));
    }
}

void RetentionBand::paintEvent(QPaintEvent *)
{
    const Colors &colors = colorsOf(palette());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    paintUncovered(painter);
    paintBar(painter, Window, colors.transaction, colors.transactionFill);
    paintBar(painter, Keep, colors.good, colors.goodFill);
    paintAxis(painter);
    const QRectF retry = boxOf(Retry);
    const auto drawLineAt = [&](qint64 seconds, Qt::PenStyle style) {
        painter.setPen(QPen(colors.text, style == Qt::SolidLine ? 2 : 1, style));
        painter.drawLine(QPointF(x(seconds), retry.center().y()), QPointF(x(seconds), kTimeAxisTop * em()));
    };
    drawLineAt(m_shown.retrySeconds, Qt::SolidLine);
    if (m_drag && m_wanted != m_shown) // It follows the pointer until the runs have ended.
        drawLineAt(handleSeconds(m_wanted, m_handle), Qt::DotLine);
    paintOutcomes(painter);
    painter.setPen(showsFocusOn(Retry) ? QPen(palette().color(QPalette::Highlight), 3) : QPen(Qt::NoPen));
    painter.setBrush(colors.text);
    painter.drawRoundedRect(retry, retry.height() / 2, retry.height() / 2);
    painter.setPen(colors.base);
    painter.setFont(boldBandFont(font()));
    painter.drawText(retry, Qt::AlignCenter, retryText(m_shown.retrySeconds));
}

void RetentionBand::retranslate()
{
    setAccessibleName(tr("Time axis"));
    setToolTip(tr("Drag either bar or the retry. Up and Down choose one of them; Left and Right move it."));
}

void RetentionBand::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
