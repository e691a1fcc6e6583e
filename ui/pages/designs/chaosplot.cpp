#include "pages/designs/chaosplot.h"

#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QEvent>
#include <QLocale>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {

constexpr qsizetype kMostSamples = 1500;

/// 1, 2 or 5 times a power of ten, so that there are no more than so many steps.
double stepFor(double range, int most)
{
    const double rough = std::max(range, 1e-9) / most;
    const double power = std::pow(10.0, std::floor(std::log10(rough)));
    for (double factor : {1.0, 2.0, 5.0}) {
        if (factor * power >= rough)
            return factor * power;
    }
    return 10 * power;
}

} // namespace

ChaosPlot::ChaosPlot(QWidget *parent) : QWidget(parent)
{
    describe();
}

void ChaosPlot::setSamples(const QList<ChaosSample> &samples)
{
    clear();
    m_samples = samples;
}

void ChaosPlot::clear()
{
    m_samples.clear();
    m_stride = 1;
    m_given = 0;
    update();
}

void ChaosPlot::add(double seconds, const ChaosTotals &totals)
{
    // The last one always stays, so that the lines end at the present numbers.
    const bool replaces = !m_samples.isEmpty() && m_given % m_stride != 0;
    ++m_given;
    if (replaces)
        m_samples.last() = {seconds, totals};
    else
        m_samples.append({seconds, totals});
    if (m_samples.size() >= kMostSamples) {
        for (qsizetype i = 1; i < m_samples.size() / 2; ++i)
            m_samples[i] = m_samples[2 * i];
        m_samples.resize(m_samples.size() / 2);
        m_stride *= 2;
    }
    update();
}

double ChaosPlot::valueOf(const Line &line, const ChaosTotals &totals)
{
    return double(line.verdict ? totals.of(*line.verdict) : totals.kills);
}

/// Those that never came have none: the list beside says so.
QList<ChaosPlot::Line> ChaosPlot::lines(const Colors &colors) const
{
    QList<Line> lines{{std::nullopt, colors.dim}};
    for (int i = 0; i < kVerdicts && !m_samples.isEmpty(); ++i) {
        if (m_samples.constLast().totals.of(Verdict(i)) > 0)
            lines.append({Verdict(i), verdictColors(Verdict(i), colors).first});
    }
    return lines;
}

QSize ChaosPlot::sizeHint() const
{
    return {fontMetrics().height() * 30, fontMetrics().height() * 13};
}

QSize ChaosPlot::minimumSizeHint() const
{
    return {fontMetrics().height() * 16, fontMetrics().height() * 6};
}

void ChaosPlot::paintEvent(QPaintEvent *)
{
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Colors &c = colorsOf(palette());
    p.setPen(c.line);
    p.setBrush(c.base);
    p.drawRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5));
    if (m_samples.isEmpty()) {
        p.setPen(c.dim);
        p.drawText(rect().adjusted(24, 12, -24, -12), int(Qt::AlignCenter | Qt::TextWordWrap),
                   tr("Kills and request outcomes are plotted here over time."));
        return;
    }
    const qreal em = fontMetrics().height();
    const QList<Line> all = lines(c);
    const ChaosTotals &last = m_samples.constLast().totals;
    double most = 1;
    for (const Line &line : all)
        most = std::max(most, valueOf(line, last));
    const double seconds = std::max(1.0, m_samples.constLast().seconds);
    const qreal left = fontMetrics().horizontalAdvance(QLocale().toString(most, 'f', 0)) + em;
    const qreal right = std::max<qreal>(fontMetrics().horizontalAdvance(tr("kills")), em * 1.4) + em;
    const QRectF area = QRectF(rect()).adjusted(left, em * 1.1, -right, -em * 1.6);
    paintGrid(p, c, area, seconds, most);
    for (const Line &line : all) {
        QPainterPath path(area.bottomLeft());
        for (const ChaosSample &sample : m_samples)
            path.lineTo(area.left() + area.width() * sample.seconds / seconds,
                        area.bottom() - area.height() * valueOf(line, sample.totals) / most);
        p.setPen(QPen(line.ink, line.verdict ? 2.4 : 1.6, line.verdict ? Qt::SolidLine : Qt::DashLine, Qt::FlatCap, Qt::RoundJoin));
        p.setBrush(Qt::NoBrush);
        p.drawPath(path);
    }
    paintEnds(p, c, all, area, most);
}

void ChaosPlot::paintGrid(QPainter &p, const Colors &c, const QRectF &area, double seconds, double most) const
{
    const qreal em = fontMetrics().height();
    const QLocale locale;
    const double up = stepFor(most, int(std::clamp(area.height() / (em * 2), 1.0, 6.0)));
    for (double value = 0; value <= most; value += std::max(1.0, up)) {
        const qreal y = area.bottom() - area.height() * value / most;
        p.setPen(c.line);
        p.drawLine(QPointF(area.left(), y), QPointF(area.right(), y));
        p.setPen(c.dim);
        p.drawText(QRectF(0, y - em, area.left() - em * 0.4, em * 2), int(Qt::AlignRight | Qt::AlignVCenter), locale.toString(value, 'f', 0));
    }
    const double along = std::max(1.0, stepFor(seconds, int(std::clamp(area.width() / (em * 5), 1.0, 10.0))));
    for (double value = 0; value <= seconds; value += along) {
        const qreal x = area.left() + area.width() * value / seconds;
        p.drawText(QRectF(x - em * 3, area.bottom() + em * 0.2, em * 6, em * 1.2), Qt::AlignCenter, tr("%1 s").arg(locale.toString(value, 'f', 0)));
    }
}

/// Each line says at its end what it is. Those that end close together make room for each other.
void ChaosPlot::paintEnds(QPainter &p, const Colors &c, const QList<Line> &lines, const QRectF &area, double most) const
{
    const qreal em = fontMetrics().height();
    struct End { Line line; qreal y; };
    QList<End> ends;
    for (const Line &line : lines)
        ends.append({line, area.bottom() - area.height() * valueOf(line, m_samples.constLast().totals) / most});
    std::sort(ends.begin(), ends.end(), [](const End &a, const End &b) { return a.y > b.y; });
    qreal lowest = area.bottom() + em * 0.4;
    for (End &end : ends) {
        end.y = std::min(end.y, lowest);
        lowest = end.y - em * 1.25;
    }
    qreal highest = em * 0.6; // None is pushed out at the top.
    for (auto end = ends.rbegin(); end != ends.rend(); ++end) {
        end->y = std::max(end->y, highest);
        highest = end->y + em * 1.25;
    }
    for (const End &end : std::as_const(ends)) {
        const qreal x = area.right() + em * 0.4;
        if (end.line.verdict) {
            paintVerdict(p, *end.line.verdict, c, QPointF(x + em * 0.6, end.y), em * 0.5, font());
        } else {
            p.setPen(end.line.ink);
            p.drawText(QRectF(x, end.y - em, em * 10, em * 2), int(Qt::AlignLeft | Qt::AlignVCenter), tr("kills"));
        }
    }
}

void ChaosPlot::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange)
        describe();
    if (event->type() == QEvent::FontChange)
        updateGeometry();
}

void ChaosPlot::describe()
{
    setAccessibleName(tr("Kills and outcomes over time"));
    setWhatsThis(tr("Running totals of workers killed and of requests with each outcome."));
}

} // namespace retrylab
