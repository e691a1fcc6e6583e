#include "views/durability/levelgridview.h"

#include "export/sheet/levelgridsheet.h"
#include "narration/killpointresults.h"
#include "widgets/printing.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace retrylab {

namespace {

QString verdictList(const QList<Verdict> &verdicts)
{
    QStringList words;
    for (const Verdict verdict : verdicts)
        words << verdictWord(verdict);
    return words.join(verdicts.contains(Verdict::OnceNoRecord) ? QStringLiteral(" / ") : QStringLiteral(", "));
}

} // namespace

LevelGridView::LevelGridView(QWidget *parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("levelGrid"));
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setGrid({});
}

void LevelGridView::setGrid(const LevelGrid &grid)
{
    m_grid = grid;
    setAccessibleName(tr("Verdicts by kill point and failure"));
    setWhatsThis(tr("Each cell is a real run. Click a cell, or press Enter, to open that run."));
    updateGeometry();
    update();
}

QString LevelGridView::rowTitle(const LevelGrid::Row &row) const
{
    return row.level ? tr("power cut, %1").arg(synchronousWord(*row.level)) : tr("kill, any level");
}

QString LevelGridView::footnote() const
{
    if (m_grid.columns.isEmpty())
        return {};
    const Experiment &base = m_grid.columns.constFirst().experiment;
    const QString journal = journalWord(base.file.journal);
    QString text = base.clients == 1 ? tr("One client, journal %1.").arg(journal)
                                     : tr("%1 clients in one interleaving, journal %2.").arg(base.clients).arg(journal);
    text += u' ' + tr("Power cuts are simulated; a cell shows the worst possible outcome, not the most likely one.");
    if (isBeingPrinted(*this))
        text += u' ' + tr("A second line names or counts the other possible outcomes.");
    if (base.file.journal == Journal::Wal)
        text += u' ' + tr("The last row includes a checkpoint.");
    const auto isSampled = [](const LevelGrid::Row &row) { return std::ranges::any_of(row.cells, &LevelGrid::Cell::isSampled); };
    if (std::ranges::any_of(m_grid.rows, isSampled))
        text += QStringLiteral(" *\u00A0") + tr("Disk states were sampled.");
    return text;
}

LevelGridView::Margins LevelGridView::marginsAt(qreal width) const
{
    const QFontMetricsF metrics(font(), this);
    const qreal em = metrics.height();
    const auto heightOf = [&metrics](const QString &text, qreal room) {
        return metrics.boundingRect(QRectF(0, 0, room, 1e4), Qt::TextWordWrap, text).height();
    };
    Margins margins;
    margins.left = metrics.horizontalAdvance(tr("fsyncs per commit"));
    for (qsizetype column = 0; column < m_grid.columns.size(); ++column)
        margins.left = std::max(margins.left, metrics.horizontalAdvance(m_grid.columnLabel(column)));
    margins.left = std::min(margins.left + em * 0.5, width * 0.27);
    const qreal cellWidth = (width - margins.left) / qreal(std::max<qsizetype>(1, m_grid.rows.size()));
    margins.titles = std::max(em * 2.4, heightOf(tr("power cut\n%1").arg(synchronousWord(Synchronous::Normal)), cellWidth));
    margins.top = margins.titles + heightOf(tr("fsyncs per commit"), margins.left) + em * 0.2;
    margins.bottom = heightOf(footnote(), width) + em * 0.5;
    margins.leastPitch = em * 1.5;
    for (qsizetype column = 0; column < m_grid.columns.size(); ++column)
        margins.leastPitch = std::max(margins.leastPitch, heightOf(m_grid.columnLabel(column), margins.left) + 2);
    return margins;
}

QRectF LevelGridView::cellRect(int row, int column) const
{
    return cellRect(marginsAt(width()), row, column);
}

QRectF LevelGridView::cellRect(const Margins &margins, int row, int column) const
{
    const qreal pitch = (height() - margins.top - margins.bottom) / qreal(m_grid.columns.size());
    const QSizeF size((width() - margins.left) / qreal(m_grid.rows.size()),
                      std::min(pitch, std::max(margins.leastPitch, fontMetrics().height() * 3.0)));
    return {QPointF(margins.left + row * size.width(), margins.top + column * size.height()), size};
}

int LevelGridView::fullHeight(int width) const
{
    const Margins margins = marginsAt(width);
    const qreal pitch = std::max(margins.leastPitch, fontMetrics().height() * 2.3);
    return qCeil(margins.top + margins.bottom + qreal(m_grid.columns.size()) * pitch);
}

QSize LevelGridView::minimumSizeHint() const
{
    const int least = fontMetrics().height() * 22;
    const Margins margins = marginsAt(std::max(width(), least));
    return {least, qCeil(margins.top + margins.bottom + qreal(m_grid.columns.size()) * margins.leastPitch)};
}

const LevelGrid::Cell &LevelGridView::cell(int place) const
{
    return m_grid.rows[place / m_grid.columns.size()].cells[place % m_grid.columns.size()];
}

QString LevelGridView::cellText(int place) const
{
    const LevelGrid::Cell &one = cell(place);
    return one.verdicts.isEmpty()             ? tr("not run yet")
           : !one.isReached                   ? tr("the kill point was not reached")
           : one.qualifier != Qualifier::None ? verdictWord({one.verdicts.constFirst(), one.qualifier})
           : one.isSampled                    ? tr("%1 (sampled)").arg(verdictList(one.verdicts))
                                              : verdictList(one.verdicts);
}

QList<QStringList> LevelGridView::cellTexts() const
{
    QList<QStringList> rows{{QString(), tr("fsyncs per commit")}};
    for (qsizetype column = 0; column < m_grid.columns.size(); ++column)
        rows.first() << m_grid.columnLabel(column);
    int place = 0;
    for (const LevelGrid::Row &row : m_grid.rows) {
        rows.append({rowTitle(row), row.level ? QString::number(row.syncsPerCommit) : QString()});
        while (rows.last().size() < rows.first().size())
            rows.last() << cellText(place++);
    }
    return rows;
}

QString LevelGridView::itemText(int place) const
{
    return QStringLiteral("%1; %2: %3")
        .arg(rowTitle(m_grid.rows[place / m_grid.columns.size()]), m_grid.columnLabel(place % m_grid.columns.size()),
             cellText(place));
}

int LevelGridView::placeAt(const QPointF &point) const
{
    const Margins margins = marginsAt(width());
    const int columns = int(m_grid.columns.size());
    for (int place = 0; place < itemCount(); ++place) {
        if (cellRect(margins, place / columns, place % columns).contains(point))
            return place;
    }
    return -1;
}

bool LevelGridView::event(QEvent *event)
{
    if (event->type() == QEvent::Resize) // The labels wrap.
        updateGeometry();
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    const int place = placeAt(help->pos());
    QString text = place < 0 ? QString() : itemText(place);
    if (place >= 0 && cell(place).isReached && cell(place).verdicts.size() == 1)
        text += u'\n' + outcomeExplanation({cell(place).verdicts.constFirst(), cell(place).qualifier});
    QToolTip::showText(help->globalPos(), text.trimmed(), this);
    return true;
}

void LevelGridView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        setGrid(m_grid);
    QWidget::changeEvent(event);
}

void LevelGridView::mouseReleaseEvent(QMouseEvent *event)
{
    if (const int place = placeAt(event->position()); place >= 0 && event->button() == Qt::LeftButton) {
        m_current = place;
        Q_EMIT picked(Experiment(cell(place).experiment)); // A copy, because the receiver may replace the grid.
    }
}

void LevelGridView::keyPressEvent(QKeyEvent *event)
{
    const int columns = int(m_grid.columns.size()), key = event->key();
    const int step = key == Qt::Key_Up      ? -1
                     : key == Qt::Key_Down  ? 1
                     : key == Qt::Key_Left  ? -columns
                     : key == Qt::Key_Right ? columns
                                            : 0;
    if (currentItem() >= 0 && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space))
        return Q_EMIT picked(Experiment(cell(m_current).experiment));
    if (step == 0)
        return QWidget::keyPressEvent(event);
    if (m_current + step >= 0 && m_current + step < itemCount())
        m_current += step;
    announceCurrentItem();
    update();
}

void LevelGridView::paintEvent(QPaintEvent *)
{
    if (itemCount() == 0)
        return;
    const Colors &colors = colorsOf(palette());
    const Margins margins = marginsAt(width());
    const int columns = int(m_grid.columns.size());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const auto write = [this, &painter](const QColor &ink, const QRectF &rect, int flags, const QString &text) {
        painter.setFont(font());
        painter.setPen(ink);
        painter.drawText(rect, flags | Qt::TextWordWrap | Qt::TextDontClip, text);
    };
    const QRectF syncs(0, margins.titles, margins.left, margins.top - margins.titles);
    write(colors.dim, syncs, Qt::AlignVCenter, tr("fsyncs per commit"));
    if (!isBeingPrinted(*this))
        write(colors.dim, {0, 0, margins.left, margins.titles}, Qt::AlignVCenter, tr("Click a cell to run it"));
    const qreal end = cellRect(margins, 0, columns - 1).bottom();
    write(colors.dim, {0, end, qreal(width()), margins.bottom}, Qt::AlignBottom, footnote());
    for (int column = 0; column < columns; ++column) {
        const QRectF first = cellRect(margins, 0, column);
        write(colors.text, {0, first.top(), margins.left, first.height()}, Qt::AlignVCenter, m_grid.columnLabel(column));
    }
    for (int row = 0; row < m_grid.rows.size(); ++row) {
        const LevelGrid::Row &line = m_grid.rows[row];
        const QRectF first = cellRect(margins, row, 0);
        write(colors.text, {first.left(), 0, first.width(), margins.titles}, Qt::AlignCenter,
              line.level ? tr("power cut\n%1").arg(synchronousWord(*line.level)) : tr("kill\nany level"));
        write(colors.dim, {first.left(), syncs.top(), first.width(), syncs.height()}, Qt::AlignCenter,
              line.level ? QString::number(line.syncsPerCommit) : QStringLiteral("–"));
        for (int column = 0; column < columns; ++column)
            paintCell(painter, line.cells[column], cellRect(margins, row, column).adjusted(2, 2, -2, -2));
    }
    if (hasFocus() && currentItem() >= 0) {
        painter.setPen(QPen(palette().color(QPalette::Highlight), 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(cellRect(margins, m_current / columns, m_current % columns).adjusted(1, 1, -1, -1), 5, 5);
    }
}

void LevelGridView::paintCell(QPainter &painter, const LevelGrid::Cell &cell, const QRectF &rect) const
{
    const bool hasVerdict = !cell.verdicts.isEmpty() && cell.isReached;
    const Judgement worst(hasVerdict ? cell.verdicts.constFirst() : Verdict::Nothing, cell.qualifier, cell.copies);
    const auto [ink, paper] = verdictColors(worst, colorsOf(palette()));
    painter.setPen(isBad(worst.verdict) ? QPen(ink, 1) : QPen(Qt::NoPen));
    painter.setBrush(paper);
    painter.drawRoundedRect(rect, 4, 4);
    QFont main = font();
    main.setBold(isBad(worst.verdict));
    const QString star = cell.isSampled ? QStringLiteral("*") : QString();
    const auto fits = [&rect](const QFont &font, const QString &text) {
        return QFontMetricsF(font).horizontalAdvance(text) <= rect.width() - 2;
    };
    QString text = cell.verdicts.isEmpty() ? QStringLiteral("…") : QStringLiteral("–");
    if (hasVerdict) {
        text = verdictWord(worst) + star;
        if (!fits(main, text) && verdictTone(worst) == VerdictTone::Good)
            text = verdictWord(Verdict::Once) + star;
        if (!fits(main, text))
            main.setBold(false);
    }
    if (!fits(main, text) && rect.height() >= fontMetrics().height() * 2) { // The tooltip has the other verdicts.
        painter.setPen(ink);
        painter.setFont(main);
        return painter.drawText(rect, Qt::AlignCenter | Qt::TextWordWrap, text);
    }
    if (!fits(main, text))
        text = verdictSign(worst) + star;
    QString others = tr("or %1").arg(verdictList(cell.verdicts.mid(1)));
    if (!fits(font(), others))
        others = tr("+%1 more").arg(cell.verdicts.size() - 1);
    if (!fits(font(), others))
        others = QStringLiteral("+%1").arg(cell.verdicts.size() - 1);
    const qreal em = fontMetrics().height();
    const bool showsOthers = cell.verdicts.size() > 1 && rect.height() >= em * 1.8;
    painter.setPen(ink);
    painter.setFont(main);
    painter.drawText(rect.translated(0, showsOthers ? -em * 0.45 : 0), Qt::AlignCenter, text);
    painter.setFont(font());
    if (showsOthers)
        painter.drawText(rect.translated(0, em * 0.45), Qt::AlignCenter, others);
}

Sheet LevelGridView::sheet() const
{
    Sheet table = levelGridSheet(m_grid);
    const QList<QStringList> texts = cellTexts();
    for (const QString &title : texts.value(0))
        table.columns.append({{}, title, Sheet::For::People});
    for (qsizetype row = 1; row < texts.size(); ++row)
        table.rows[row - 1] += QVariantList(texts[row].begin(), texts[row].end());
    table.notes << QStringLiteral("journal ") + journalWord(m_grid.columns.value(0).experiment.file.journal) << footnote();
    return table;
}

} // namespace retrylab
