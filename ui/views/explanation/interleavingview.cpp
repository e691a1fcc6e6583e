#include "views/explanation/interleavingview.h"

#include "widgets/signpainting.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>
#include <QtMath>

#include <algorithm>

namespace retrylab {

namespace {

qreal wrappedHeight(const QFont &font, const QString &text, qreal width)
{
    return text.isEmpty() ? 0 : QFontMetricsF(font).boundingRect(QRectF(0, 0, width, 1e4), Qt::TextWordWrap, text).height();
}

QFont columnTitleFont(QFont font)
{
    font.setBold(true);
    return font;
}

bool hasSign(const TurnDescription &turn, const Choice &choice)
{
    return choice.kind == Choice::Kind::Kill || choice.kind == Choice::Kind::Lock || choice.isOfClient() ||
           turn.tone == TurnDescription::Tone::Bad || turn.tone == TurnDescription::Tone::Good;
}

} // namespace

InterleavingView::InterleavingView(QWidget *parent) : QWidget(parent)
{
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Minimum);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    build();
}

void InterleavingView::setEnactment(const Enactment &enactment)
{
    m_enactment = enactment;
    build();
}

void InterleavingView::setPlaceholder(const QString &text)
{
    m_placeholder = text;
    if (rowCount() == 0)
        setAccessibleDescription(text);
    update();
}

/// Everything is read off the events of the run.
void InterleavingView::build()
{
    m_rows.clear();
    m_columns.clear();
    const QList<Event> &events = m_enactment.recording.events;
    Moment moment(m_enactment.recording.experiment);
    qsizetype at = 0;
    const auto applyUntil = [&](qsizetype until) {
        while (at < until)
            moment.apply(events[at++]);
    };
    for (qsizetype i = 0; i < m_enactment.turns.size(); ++i) {
        const auto &turn = m_enactment.turns[i];
        const qsizetype end = i + 1 < m_enactment.turns.size() ? m_enactment.turns[i + 1].event : events.size();
        applyUntil(turn.event);
        const std::span<const Event> results(events.constData() + turn.event, events.constData() + end);
        Row row{TurnDescription::of(turn.choice, moment, results, m_enactment.recording.experiment), turn.choice, {}};
        applyUntil(end);
        for (const WorkerStatus &worker : moment.workers()) {
            row.after.append({worker.inTransaction, worker.txn == protocol::TxnState::Write,
                              worker.phase == WorkerStatus::Phase::Blocked});
        }
        m_rows.append(row);
    }
    QList<QStringList> clients(moment.workers().size()); // Whose requests each worker has had.
    for (const Event &e : events) {
        if (e.kind == EventKind::RequestReceived && e.client >= 0 && !clients[e.worker].contains(QString::number(e.client + 1)))
            clients[e.worker].append(QString::number(e.client + 1));
    }
    const bool isQueue = moment.experiment().design.isQueue();
    const QString idle = isQueue ? tr("consumer %1") : tr("worker %1");
    const QString serving = isQueue ? tr("consumer %1, queue %2") : tr("worker %1, client %2");
    for (qsizetype i = 0; i < moment.workers().size(); ++i) {
        m_columns.append(moment.workers()[i].relay ? tr("relay")
                         : clients[i].isEmpty()    ? idle.arg(i + 1)
                                                   : serving.arg(i + 1).arg(clients[i].join(QStringLiteral(" → "))));
    }
    setAccessibleName(tr("Interleaving, step by step"));
    QStringList texts;
    for (int row = 0; row < rowCount(); ++row)
        texts << rowText(row);
    setAccessibleDescription(texts.isEmpty() ? m_placeholder : texts.join(u'\n'));
    m_edges = edgesAt(width());
    updateGeometry();
    update();
}

QString InterleavingView::rowText(int row) const
{
    const Row &one = m_rows[row];
    QString text = one.result.isEmpty() ? one.what : QStringLiteral("%1 · %2").arg(one.what, one.result);
    if (!one.choice.isOfClient())
        text = m_columns[one.choice.index] + QStringLiteral(": ") + text;
    return QStringLiteral("%1. %2").arg(row + 1).arg(text);
}

// ---- geometry ----

QSize InterleavingView::sizeHint() const
{
    return {int(gutter() + std::max<qsizetype>(2, m_columns.size()) * em() * 11), int(header() + (m_rows.size() + 0.5) * rowHeight())};
}

QSize InterleavingView::minimumSizeHint() const
{
    return {int(gutter() + std::max<qsizetype>(2, m_columns.size()) * em() * 7), sizeHint().height()};
}

int InterleavingView::heightForWidth(int width) const
{
    return qCeil(edgesAt(width).constLast() + rowHeight() / 2);
}

void InterleavingView::resizeEvent(QResizeEvent *)
{
    m_edges = edgesAt(width());
}

qreal InterleavingView::columnWidth(qreal width) const
{
    return (width - gutter()) / qreal(std::max<qsizetype>(1, m_columns.size()));
}

qreal InterleavingView::textWidth(const Row &row, qreal width) const
{
    const qreal cell = row.choice.isOfClient() ? width - gutter() : columnWidth(width);
    return std::max(em(), cell - em() * (hasSign(row, row.choice) ? 2.7 : 1.7));
}

bool InterleavingView::fitsOneLine(const Row &row, qreal width) const
{
    const QFontMetricsF metrics(font());
    const qreal result = row.result.isEmpty() ? 0 : em() * 0.5 + metrics.horizontalAdvance(row.result);
    return metrics.horizontalAdvance(row.what) + result <= textWidth(row, width);
}

QList<qreal> InterleavingView::edgesAt(qreal width) const
{
    qreal titles = em();
    for (const QString &title : m_columns)
        titles = std::max(titles, wrappedHeight(columnTitleFont(font()), title, columnWidth(width) - em() * 0.8));
    QList<qreal> edges{header() - em() + titles};
    for (const Row &row : m_rows) {
        const qreal room = textWidth(row, width);
        const qreal text = fitsOneLine(row, width) ? em() : wrappedHeight(font(), row.what, room) + wrappedHeight(font(), row.result, room);
        edges << edges.constLast() + rowHeight() - em() + text;
    }
    return edges;
}

QRectF InterleavingView::cellRect(int row, int worker) const
{
    const qreal column = columnWidth(width());
    return {gutter() + worker * column, m_edges[row], column, m_edges[row + 1] - m_edges[row]};
}

QRect InterleavingView::rowRect(int row) const
{
    return QRectF(0, m_edges[row], width(), m_edges[row + 1] - m_edges[row]).toRect();
}

InterleavingView::State InterleavingView::stateBefore(int row, int worker) const
{
    return row > 0 ? m_rows[row - 1].after.value(worker) : State();
}

// ---- painting ----

void InterleavingView::paintEvent(QPaintEvent *)
{
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Colors &c = colorsOf(palette());
    p.fillRect(rect(), c.base);
    for (int row = 0; row < rowCount(); ++row) {
        p.setPen(QPen(c.line, 0.6));
        const QRect line = rowRect(row);
        p.drawLine(line.topLeft(), line.topRight());
    }
    for (int worker = 0; worker < m_columns.size(); ++worker)
        paintColumn(p, c, worker);
    for (int row = 0; row < rowCount(); ++row)
        paintRow(p, c, row);
    if (m_rows.isEmpty()) {
        p.setPen(c.dim);
        p.drawText(rect().adjusted(24, 24, -24, -24), int(Qt::AlignCenter | Qt::TextWordWrap), m_placeholder);
    }
}

void InterleavingView::paintColumn(QPainter &p, const Colors &c, int worker) const
{
    const qreal column = columnWidth(width());
    p.setPen(c.text);
    p.setFont(columnTitleFont(font()));
    p.drawText(QRectF(gutter() + worker * column + em() * 0.4, 0, column - em() * 0.8, m_edges.constFirst()),
               int(Qt::AlignCenter) | int(Qt::TextWordWrap), m_columns[worker]);
    p.setFont(font());
    for (int row = 0; row < rowCount(); ++row) {
        const State before = stateBefore(row, worker), after = m_rows[row].after.value(worker);
        const QRectF cell = cellRect(row, worker).adjusted(em() * 0.35, 0, -em() * 0.35, 0);
        // From the middle of the row in which it begins to the middle of the one in which it ends.
        const auto span = [&](bool was, bool is, qreal inset) {
            const qreal from = was ? cell.top() : cell.top() + inset, to = is ? cell.bottom() : cell.bottom() - inset;
            return was || is ? QRectF(cell.left(), from, cell.width(), to - from) : QRectF();
        };
        const qreal margin = em() * 0.14;
        if (const QRectF band = span(before.inTransaction, after.inTransaction, margin); band.isValid()) {
            p.fillRect(band, c.transactionFill);
            p.setPen(QPen(c.transaction, 1.4));
            p.drawLine(band.topLeft(), band.bottomLeft());
            p.drawLine(band.topRight(), band.bottomRight());
            if (!before.inTransaction)
                p.drawLine(band.topLeft(), band.topRight());
            if (!after.inTransaction)
                p.drawLine(band.bottomLeft(), band.bottomRight());
        }
        if (const QRectF held = span(before.holdsLock, after.holdsLock, margin); held.isValid())
            p.fillRect(QRectF(held.left() - em() * 0.1, held.top(), em() * 0.3, held.height()), c.transaction);
        if (!before.holdsLock && after.holdsLock)
            paintPadlock(p, QPointF(cell.right() - em() * 0.75, cell.center().y()), em() * 0.4, c.transaction);
        if (after.isBlocked) { // Up to the row in which it goes on.
            const QRectF waits = cell.adjusted(0, before.isBlocked ? 0 : margin, 0, 0);
            p.fillRect(waits, c.warnFill);
            p.fillRect(QRectF(waits.right() - em() * 0.6, waits.top(), em() * 0.6, waits.height()), QBrush(c.warn, Qt::BDiagPattern));
        }
    }
}

void InterleavingView::paintRow(QPainter &p, const Colors &c, int number) const
{
    const Row &row = m_rows[number];
    const QRect line = rowRect(number);
    p.setPen(c.dim);
    p.setFont(font());
    p.drawText(QRectF(0, line.top(), gutter() - em() * 0.4, line.height()), Qt::AlignRight | Qt::AlignVCenter, QString::number(number + 1));

    const bool isClient = row.choice.isOfClient();
    const QRectF cell = isClient ? QRectF(line).adjusted(gutter(), 0, 0, 0) : cellRect(number, row.choice.index);
    QRectF room = cell.adjusted(em() * 0.8, em() * 0.1, -em() * 0.9, -em() * 0.1);
    const QFontMetricsF metrics(font());
    const bool isOneLine = fitsOneLine(row, width());
    if (isClient && isOneLine) { // In the middle, as it is no worker's.
        const qreal spare = textWidth(row, width()) - metrics.horizontalAdvance(row.what + row.result) - em();
        room.setLeft(room.left() + std::max(0.0, spare / 2));
    }
    const QColor ink = row.tone == Row::Tone::Good ? c.good : row.tone == Row::Tone::Warn ? c.warn
        : row.tone == Row::Tone::Bad               ? c.bad
                                                   : c.dim;
    const auto sign = [&](auto paint) {
        p.setPen(QPen(ink, 2, Qt::SolidLine, Qt::RoundCap));
        p.setBrush(Qt::NoBrush);
        paint(QPointF(room.left() + em() * 0.35, room.center().y()));
        room.setLeft(room.left() + em());
    };
    if (row.choice.kind == Choice::Kind::Kill || row.tone == Row::Tone::Bad) {
        sign([&](const QPointF &at) { paintCross(p, at, em() * 0.26); });
    } else if (isClient || row.choice.kind == Choice::Kind::Lock) { // A clock.
        sign([&](const QPointF &at) {
            p.drawEllipse(at, em() * 0.34, em() * 0.34);
            p.drawPolyline(QPolygonF{at - QPointF(0, em() * 0.2), at, at + QPointF(em() * 0.14, 0)});
        });
    } else if (row.tone == Row::Tone::Good) {
        sign([&](const QPointF &at) { paintTick(p, at, em() * 0.5); });
    }
    // The result follows the step, or goes below it if one line is not enough.
    QRectF what = room, result = room.adjusted(metrics.horizontalAdvance(row.what) + em() * 0.5, 0, 0, 0);
    if (!isOneLine) {
        const qreal wide = textWidth(row, width());
        what = QRectF(room.left(), cell.top() + (rowHeight() - em()) / 2, wide, wrappedHeight(font(), row.what, wide));
        result = QRectF(what.bottomLeft(), QSizeF(wide, wrappedHeight(font(), row.result, wide)));
    }
    const int flags = int(Qt::AlignVCenter) | int(Qt::TextDontClip) | (isOneLine ? 0 : int(Qt::TextWordWrap));
    p.setPen(isClient ? c.dim : c.text);
    p.drawText(what, flags, row.what);
    p.setPen(ink);
    p.drawText(result, flags, row.result);
}

bool InterleavingView::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        QString text;
        for (int row = 0; row < rowCount() && text.isEmpty(); ++row) {
            if (rowRect(row).contains(help->pos()))
                text = (QStringList{rowText(row)} + m_rows[row].details).join(u'\n');
        }
        QToolTip::showText(help->globalPos(), text, this);
        return true;
    }
    return QWidget::event(event);
}

void InterleavingView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        build();
    QWidget::changeEvent(event);
}

} // namespace retrylab
