#include "explanation/interleavingview.h"

#include "widgets/scaledfont.h"
#include "widgets/signpainting.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace retrylab {

namespace {
const auto kBetween = QStringLiteral("   "); ///< What is done, and what came of it.
}

InterleavingView::InterleavingView(QWidget *parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Minimum);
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
        for (const Moment::Worker &worker : moment.workers()) {
            row.after.append({worker.inTransaction, worker.txn == protocol::TxnState::Write,
                              worker.phase == Moment::Phase::Blocked});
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

QRectF InterleavingView::cellRect(int row, int worker) const
{
    const qreal column = (width() - gutter()) / std::max<qsizetype>(1, m_columns.size());
    return {gutter() + worker * column, header() + row * rowHeight(), column, rowHeight()};
}

QRect InterleavingView::rowRect(int row) const
{
    return QRectF(0, header() + row * rowHeight(), width(), rowHeight()).toRect();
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
    fitFont();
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
    const QRectF top = cellRect(0, worker);
    QFont bold = font();
    bold.setBold(true);
    p.setPen(c.text);
    const QRectF title(top.left() + em() * 0.4, 0, top.width() - em() * 0.8, header());
    p.setFont(fittingFont(bold, m_columns[worker], title.width()));
    p.drawText(title, Qt::AlignCenter, QFontMetricsF(p.font()).elidedText(m_columns[worker], Qt::ElideRight, title.width()));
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

void InterleavingView::fitFont()
{
    m_letters = font();
    for (const Row &row : m_rows) {
        if (row.choice.isOfClient())
            continue;
        const qreal room = cellRect(0, 0).width() - em() * 2.8; // Its sign is the rest.
        const QFont letters = fittingFont(font(), row.what + kBetween + row.result, room);
        if (QFontMetricsF(letters).height() < QFontMetricsF(m_letters).height())
            m_letters = letters;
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
    if (isClient) // In the middle, as it is no worker's.
        room.setLeft(std::max(room.left(), room.center().x() - QFontMetricsF(m_letters).horizontalAdvance(row.what) / 2));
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
    const bool hasResult = !row.result.isEmpty();
    p.setFont(m_letters);
    const QFontMetricsF metrics(m_letters);
    const qreal whole = metrics.horizontalAdvance(row.what + kBetween + row.result);
    // The result is what a row is about where both do not fit.
    const qreal resultWidth = hasResult ? std::min(metrics.horizontalAdvance(row.result), room.width() * (whole > room.width() ? 0.6 : 1)) : 0;
    p.setPen(isClient ? c.dim : c.text);
    const QString what = metrics.elidedText(row.what, Qt::ElideRight, room.width() - (hasResult ? resultWidth + em() * 0.5 : 0));
    p.drawText(room, Qt::AlignLeft | Qt::AlignVCenter, what);
    if (!hasResult)
        return;
    p.setPen(ink);
    const qreal left = room.left() + metrics.horizontalAdvance(what) + em() * 0.5;
    p.drawText(QRectF(left, room.top(), room.right() - left, room.height()), Qt::AlignLeft | Qt::AlignVCenter,
               metrics.elidedText(row.result, Qt::ElideRight, room.right() - left));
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
