#include "pages/classroom/sharelist.h"

#include "widgets/theme.h"

#include <QEvent>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace retrylab {

class ShareList::Delegate : public QStyledItemDelegate
{
public:
    explicit Delegate(ShareList *list) : QStyledItemDelegate(list), m_list(list) {}

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const int em = option.fontMetrics.height();
        const Row row = m_list->m_rows.value(index.row());
        if (!option.widget) // A figure, which has room for the note on one line.
            return {std::max(em * 16, option.fontMetrics.horizontalAdvance(row.note) + em * 9 / 2), em * 2 + 22};
        return {em * 16, em + noteHeight(option.fontMetrics, row, m_list->viewport()->width()) + 22};
    }

    void paint(QPainter *p, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const Colors &c = colorsOf(m_list->palette());
        const Row &row = m_list->m_rows[index.row()];
        const QFontMetrics metrics(option.font);
        const int em = metrics.height();
        const QRect all = option.rect;
        p->save();
        p->setRenderHint(QPainter::Antialiasing);
        if (index.row() == m_list->currentRow()) { // Also after a click beside all rows, which only clears the selection.
            p->fillRect(all, c.transactionFill);
            p->fillRect(QRect(all.left(), all.top(), 4, all.height()), c.transaction);
        }
        p->fillRect(QRect(all.left(), all.bottom(), all.width(), 1), c.line);
        m_list->paintSign(*p, c, index.row(), QPointF(all.left() + em * 1.3, all.top() + all.height() * 0.5), em * 0.55);

        const int left = all.left() + em * 5 / 2, right = all.right() - 8;
        const QRect upper(left, all.top() + 6, right - left, em);
        const QRect lower(left, upper.bottom() + 3, right - left, noteHeight(metrics, row, all.width()));
        // The number first: the words have what it leaves.
        p->setPen(c.dim);
        p->setFont(option.font);
        p->drawText(upper, Qt::AlignRight | Qt::AlignVCenter, row.amount);
        QFont bold = option.font;
        bold.setBold(true);
        const QFontMetrics boldMetrics(bold);
        p->setPen(c.text);
        const int room = upper.width() - metrics.horizontalAdvance(row.amount) - em / 2;
        p->setFont(bold);
        p->drawText(upper, Qt::AlignLeft | Qt::AlignVCenter, boldMetrics.elidedText(row.title, Qt::ElideRight, room));
        p->setFont(option.font);
        p->setPen(c.dim);
        p->drawText(lower, Qt::TextWordWrap, row.note);
        const QRectF groove(left, lower.bottom() + 4, right - left, 5);
        if (row.share)
            p->fillRect(QRectF(groove.left(), groove.center().y(), groove.width(), 1), c.line); // Thin: an empty one must not look full.
        if (row.share && *row.share > 0) { // What is there is seen, however little of the whole it is.
            p->setPen(Qt::NoPen);
            p->setBrush(m_list->inkOf(index.row(), c));
            p->drawRoundedRect(QRectF(groove.topLeft(), QSizeF(std::max(4.0, groove.width() * *row.share), groove.height())), 2, 2);
        }
        if (option.state & QStyle::State_HasFocus && option.state & QStyle::State_KeyboardFocusChange) {
            p->setPen(QPen(m_list->palette().color(QPalette::Highlight), 2));
            p->setBrush(Qt::NoBrush);
            p->drawRect(QRectF(all).adjusted(1, 1, -1, -2));
        }
        p->restore();
    }

private:
    static int noteHeight(const QFontMetrics &metrics, const Row &row, int rowWidth)
    {
        const int em = metrics.height();
        const int width = rowWidth - em * 5 / 2 - 9;
        return std::max(em, metrics.boundingRect(QRect(0, 0, std::max(em, width), 0), Qt::TextWordWrap, row.note).height());
    }

    ShareList *m_list;
};

ShareList::ShareList(QWidget *parent) : QuietView(parent)
{
    setItemDelegate(new Delegate(this));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setWordWrap(true);
    setResizeMode(Adjust);
}

void ShareList::setRows(const QList<Row> &rows)
{
    if (rows.size() != count()) {
        m_rows.clear(); // While items go, nobody is to look for them.
        clear();
        m_rows = rows;
        for (qsizetype i = 0; i < rows.size(); ++i)
            addItem(QString());
    }
    m_rows = rows;
    for (int i = 0; i < count(); ++i) {
        item(i)->setData(Qt::AccessibleTextRole, rows[i].spoken);
        item(i)->setToolTip(rows[i].toolTip);
    }
    scheduleDelayedItemsLayout();
    setAccessibleDescription(rows.isEmpty() ? m_placeholder : QString());
    viewport()->update();
}

void ShareList::setPlaceholder(const QString &text)
{
    m_placeholder = text;
    setAccessibleDescription(count() == 0 ? text : QString());
    viewport()->update();
}

void ShareList::retranslate()
{
    setAccessibleName(title());
    setRows(rows());
}

void ShareList::changeEvent(QEvent *event)
{
    QListWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    else if (event->type() == QEvent::FontChange)
        scheduleDelayedItemsLayout();
}

void ShareList::paintEvent(QPaintEvent *event)
{
    QListWidget::paintEvent(event);
    if (count() > 0)
        return;
    QPainter painter(viewport());
    const Colors &c = colorsOf(palette());
    const QRect room = viewport()->rect().adjusted(24, 24, -24, -24);
    painter.setPen(c.dim);
    painter.drawText(room, int(Qt::AlignCenter | Qt::TextWordWrap), m_placeholder);
}

} // namespace retrylab
