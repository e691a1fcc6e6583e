#include "views/durability/settingsgrid.h"

#include "widgets/theme.h"

#include <QKeyEvent>
#include <QPainter>
#include <QtMath>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr int kLevelsInGrid = int(Synchronous::Extra) + 1;
constexpr qreal kGridHeaderRow = 1.4; ///< In line heights.
constexpr qreal kGridCellGap = 2;     ///< In pixels.

QString riskWords(const std::optional<PowerCutRisk> &risk)
{
    if (!risk)
        return u"…"_s;
    switch (*risk) {
    case PowerCutRisk::NothingLost: return u"✓\u00a0"_s + SettingsGrid::tr("durable");
    case PowerCutRisk::LastLost: return u"✕\u00a0"_s + SettingsGrid::tr("can lose a commit");
    case PowerCutRisk::Damage: break;
    }
    return u"✕\u00a0"_s + SettingsGrid::tr("can corrupt");
}

QStringList costLines(const SettingResult &result)
{
    QStringList lines;
    if (result.risk)
        lines << (result.syncs == 1 ? SettingsGrid::tr("1 fsync") : SettingsGrid::tr("%1 fsyncs").arg(result.syncs));
    if (const double ms = double(result.microseconds) / 1000; result.microseconds > 0)
        lines << SettingsGrid::tr("%1 ms").arg(QLocale().toString(ms, 'f', ms < 10 ? 2 : 0));
    return lines;
}

QString settingCellText(const SettingResult &result)
{
    return (QStringList{riskWords(result.risk)} + costLines(result)).join(u", ");
}

QFont gridTitleFont(QFont font)
{
    font.setBold(true);
    return font;
}

} // namespace

SettingsGrid::SettingsGrid()
{
    setObjectName(u"settingsGrid"_s);
    setFocusPolicy(Qt::TabFocus); // After a click, the presenter's keys must still reach the window.
    setCursor(Qt::PointingHandCursor);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    setResults({});
}

void SettingsGrid::setResults(const QList<SettingResult> &results)
{
    m_results = results;
    setAccessibleName(tr("The worst outcome of each setting"));
    setWhatsThis(footnote());
    updateGeometry();
    update();
}

void SettingsGrid::setChosen(const FileSettings &settings)
{
    const auto cell = std::ranges::find(m_results, settings, &SettingResult::settings);
    m_chosen = cell == m_results.end() ? -1 : int(cell - m_results.begin());
    m_current = m_chosen < 0 ? m_current : m_chosen;
    update();
}

QString SettingsGrid::footnote()
{
    return tr("The worst outcome of a simulated power cut at any point, and the fsyncs of one commit.");
}

int SettingsGrid::columnCount() const
{
    return std::max(1, itemCount() / kLevelsInGrid);
}

qreal SettingsGrid::titleWidth() const
{
    return fontMetrics().horizontalAdvance(synchronousWord(Synchronous::Normal)) + fontMetrics().height() / 3.0;
}

/// It has room for every verdict, so that nothing moves when the results arrive.
qreal SettingsGrid::rowHeight(qreal width) const
{
    const int cell = int((width - titleWidth()) / columnCount() - 4 * kGridCellGap);
    int words = 0;
    for (const PowerCutRisk risk : {PowerCutRisk::LastLost, PowerCutRisk::Damage})
        words = std::max(
            words, QFontMetrics(gridTitleFont(font())).boundingRect(0, 0, cell, 0, Qt::TextWordWrap, riskWords(risk)).height());
    const bool isTimed = std::ranges::any_of(m_results, [](const SettingResult &result) { return result.microseconds > 0; });
    return words + fontMetrics().height() * (isTimed ? 3.4 : 2.2);
}

int SettingsGrid::heightForWidth(int width) const
{
    return qCeil(fontMetrics().height() * kGridHeaderRow + kLevelsInGrid * rowHeight(width));
}

QSize SettingsGrid::minimumSizeHint() const
{
    const qreal cell = QFontMetrics(gridTitleFont(font())).horizontalAdvance(journalWord(Journal::Truncate)) + 4 * kGridCellGap;
    return {qCeil(titleWidth() + columnCount() * cell), 0};
}

QRectF SettingsGrid::cellRect(int item) const
{
    const QSizeF size((width() - titleWidth()) / columnCount(), rowHeight(width()));
    const int column = item / kLevelsInGrid, row = item % kLevelsInGrid;
    return {QPointF(titleWidth() + column * size.width(), fontMetrics().height() * kGridHeaderRow + row * size.height()), size};
}

QString SettingsGrid::itemText(int item) const
{
    const SettingResult result = m_results.value(item);
    return u"%1, %2: %3"_s.arg(journalWord(result.settings.journal), synchronousWord(result.settings.synchronous),
                               settingCellText(result));
}

QList<QStringList> SettingsGrid::cellTexts() const
{
    QList<QStringList> rows{{u"synchronous"_s}};
    for (const Synchronous level : allSynchronous())
        rows.append({synchronousWord(level)});
    for (int item = 0; item < itemCount(); ++item) {
        if (item % kLevelsInGrid == 0)
            rows.first() << journalWord(m_results[item].settings.journal);
        rows[1 + item % kLevelsInGrid] << settingCellText(m_results[item]);
    }
    return rows;
}

void SettingsGrid::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (int item = 0; item < itemCount(); ++item) {
        const QRectF cell = cellRect(item);
        const FileSettings &settings = m_results[item].settings;
        painter.setPen(colorsOf(palette()).text);
        painter.setFont(font());
        if (item < kLevelsInGrid)
            painter.drawText(QRectF(0, cell.top(), cell.left(), cell.height()), Qt::AlignVCenter,
                             synchronousWord(settings.synchronous));
        painter.setFont(gridTitleFont(font()));
        if (item % kLevelsInGrid == 0)
            painter.drawText(QRectF(cell.left(), 0, cell.width(), cell.top()), Qt::AlignCenter, journalWord(settings.journal));
        paintCell(painter, item);
    }
}

void SettingsGrid::paintCell(QPainter &painter, int item) const
{
    const Colors &colors = colorsOf(palette());
    const SettingResult &result = m_results[item];
    const bool isSafe = result.risk == PowerCutRisk::NothingLost;
    const QRectF box = cellRect(item).adjusted(kGridCellGap, kGridCellGap, -kGridCellGap, -kGridCellGap);
    const bool hasCursor = hasFocus() && item == m_current;
    const QPen frame(colors.transaction, 2.5, hasCursor ? Qt::DotLine : Qt::SolidLine);
    painter.setPen(item == m_chosen || hasCursor ? frame : QPen(Qt::NoPen));
    painter.setBrush(isSafe ? colors.goodFill : colors.badFill);
    if (!result.risk)
        painter.setBrush(palette().color(QPalette::Midlight));
    painter.drawRoundedRect(box, 4, 4);

    const QRectF inside = box.adjusted(kGridCellGap, 0, -kGridCellGap, 0).toRect(); // Text is measured in whole pixels.
    const QString words = riskWords(result.risk);
    const QStringList cost = costLines(result);
    painter.setFont(gridTitleFont(font()));
    const qreal wordsHeight = painter.fontMetrics().boundingRect(inside.toRect(), Qt::TextWordWrap, words).height();
    const qreal top = (inside.height() - wordsHeight - qreal(cost.size() * fontMetrics().height())) / 2;
    painter.setPen(isSafe ? colors.good : colors.bad);
    if (!result.risk)
        painter.setPen(colors.dim);
    painter.drawText(inside.adjusted(0, top, 0, 0), Qt::AlignHCenter | Qt::TextWordWrap, words);
    painter.setFont(font());
    painter.setPen(colors.text);
    painter.drawText(inside.adjusted(0, top + wordsHeight, 0, 0), Qt::AlignHCenter, cost.join(u'\n'));
}

void SettingsGrid::mousePressEvent(QMouseEvent *event)
{
    for (int item = 0; item < itemCount() && event->button() == Qt::LeftButton; ++item) {
        if (cellRect(item).contains(event->position()))
            return Q_EMIT picked(FileSettings(m_results[item].settings)); // A copy, because the receiver may replace the results.
    }
    QWidget::mousePressEvent(event);
}

void SettingsGrid::keyPressEvent(QKeyEvent *event)
{
    int next = m_current;
    switch (event->key()) {
    case Qt::Key_Up: --next; break;
    case Qt::Key_Down: ++next; break;
    case Qt::Key_Left: next -= kLevelsInGrid; break;
    case Qt::Key_Right: next += kLevelsInGrid; break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space: return Q_EMIT picked(m_results.value(m_current).settings);
    default: return QWidget::keyPressEvent(event);
    }
    if (next >= 0 && next < itemCount())
        m_current = next;
    announceCurrentItem();
    update();
}

void SettingsGrid::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        setResults(m_results);
    QWidget::changeEvent(event);
}

} // namespace retrylab
