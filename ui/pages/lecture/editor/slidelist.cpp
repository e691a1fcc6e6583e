#include "pages/lecture/editor/slidelist.h"

#include "export/lecture/slide.h"
#include "pages/lecture/document/lecturedocument.h"
#include "widgets/theme.h"

#include <QAction>
#include <QEvent>
#include <QPainter>
#include <QStyledItemDelegate>

#include <numeric>

namespace retrylab {

namespace {

constexpr int kFormerRowRole = Qt::UserRole;

/// The slide's number in a margin, beside its whole title: the end of a generated one names the level.
class SlideRowDelegate : public QStyledItemDelegate
{
public:
    explicit SlideRowDelegate(QListWidget *list) : QStyledItemDelegate(list), m_list(list) {}

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const QRect room = titleRect(option, {0, 0, m_list->viewport()->width(), 0});
        const int height = option.fontMetrics.boundingRect(room, kTitleFlags, index.data().toString()).height();
        return {0, height + 2 * kPadding};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const Colors &colors = colorsOf(option.palette);
        const bool isSelected = option.state.testFlag(QStyle::State_Selected);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setFont(option.font);
        painter->setPen(option.state.testFlag(QStyle::State_HasFocus) ? QPen(colors.transaction) : QPen(Qt::NoPen));
        painter->setBrush(isSelected ? QBrush(colors.transactionFill) : QBrush());
        painter->drawRoundedRect(QRectF(option.rect).adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);
        const QRect title = titleRect(option, option.rect);
        painter->setPen(colors.dim);
        painter->drawText(QRect(option.rect.left(), title.top(), title.left() - option.rect.left() - kPadding, title.height()),
                          Qt::AlignRight | Qt::AlignTop, QString::number(index.row() + 1));
        painter->setPen(option.palette.color(QPalette::Text));
        painter->drawText(title, kTitleFlags, index.data().toString());
        painter->restore();
    }

private:
    static constexpr int kPadding = 6, kTitleFlags = Qt::TextWordWrap | int(Qt::AlignTop);

    QRect titleRect(const QStyleOptionViewItem &option, const QRect &row) const
    {
        const int margin = option.fontMetrics.horizontalAdvance(QString::number(std::max(10, m_list->count()))) + 2 * kPadding;
        return row.adjusted(margin, kPadding, -kPadding, -kPadding);
    }

    const QListWidget *m_list;
};

bool haveSameTitle(const SavedRun &one, const SavedRun &other)
{
    const auto parts = [](const SavedRun &slide) {
        return std::tuple(slide.name, slide.scenario, slide.options, slide.commitCut, slide.comparedRun.has_value(),
                          slide.recording.events.constData());
    };
    return parts(one) == parts(other);
}

QString listedTitle(const SavedRun &slide)
{
    constexpr int maxLength = 200;
    const SlideOptions options = slideOptions(slide);
    const QString title = markedTitle(slideTitle(slide).left(maxLength), options);
    if (slide.comparedRun && !slide.name.trimmed().isEmpty())
        return SlideList::tr("%1 (comparison)").arg(title);
    return options.request < 0 ? title : SlideList::tr("%1 (selected request)").arg(title);
}

} // namespace

SlideList::SlideList(LectureDocument &document)
    : m_document(document), m_up(addListAction("moveSlideUp", Qt::ALT | Qt::Key_Up)),
      m_down(addListAction("moveSlideDown", Qt::ALT | Qt::Key_Down)), m_remove(addListAction("removeSlide", Qt::Key_Delete))
{
    setObjectName(QStringLiteral("slides"));
    setItemDelegate(new SlideRowDelegate(this));
    setFrameShape(QFrame::NoFrame);
    viewport()->setBackgroundRole(QPalette::Window);
    setResizeMode(QListView::Adjust);
    setWordWrap(true);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setDragDropMode(QAbstractItemView::InternalMove);
    setSelectionMode(QAbstractItemView::ExtendedSelection);
    setContextMenuPolicy(Qt::ActionsContextMenu);

    connect(&document, &LectureDocument::changed, this, &SlideList::showSlides);
    connect(&document, &LectureDocument::currentChanged, this, &SlideList::showSelection);
    // Queued, because the list is still changing its selection, or moving the other dragged rows.
    connect(model(), &QAbstractItemModel::rowsMoved, this, &SlideList::applyDraggedOrder, Qt::QueuedConnection);
    connect(this, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem *current) {
        if (current)
            m_document.select(current->data(kFormerRowRole).toInt());
    });
    connect(m_up, &QAction::triggered, this, [this] { moveBy(-1); });
    connect(m_down, &QAction::triggered, this, [this] { moveBy(1); });
    connect(m_remove, &QAction::triggered, this, [this] {
        QList<int> rows;
        for (const QModelIndex &index : selectedIndexes())
            rows << index.row();
        m_document.remove(rows.isEmpty() ? QList{m_document.currentRow()} : rows);
    });
    retranslate();
    showSelection();
}

QAction *SlideList::addListAction(const char *name, const QKeySequence &key)
{
    auto *action = new QAction(this);
    action->setObjectName(QString::fromLatin1(name));
    action->setShortcut(key);
    action->setShortcutContext(Qt::WidgetShortcut);
    addAction(action);
    return action;
}

void SlideList::showSlides()
{
    const QSignalBlocker quiet(this);
    const QList<SavedRun> before = std::exchange(m_listed, m_document.slides());
    if (count() != m_document.count())
        setCurrentRow(-1, QItemSelectionModel::Clear);
    while (count() > m_document.count())
        delete takeItem(count() - 1);
    for (int row = 0; row < m_document.count(); ++row) {
        if (row == count())
            addItem(QString());
        item(row)->setData(kFormerRowRole, row);
        if (row >= before.size() || !haveSameTitle(before[row], m_listed.at(row)))
            item(row)->setText(listedTitle(m_listed.at(row)));
    }
}

void SlideList::showSelection()
{
    const int row = m_document.currentRow();
    m_up->setEnabled(row > 0);
    m_down->setEnabled(row >= 0 && row + 1 < count());
    m_remove->setEnabled(row >= 0);
    if (currentRow() != row) {
        const QSignalBlocker quiet(this);
        setCurrentRow(row, QItemSelectionModel::ClearAndSelect);
    }
}

void SlideList::moveBy(int by)
{
    QList<int> order(count());
    std::iota(order.begin(), order.end(), 0);
    order.swapItemsAt(currentRow(), currentRow() + by);
    m_document.reorder(order);
}

void SlideList::applyDraggedOrder()
{
    QList<int> order;
    for (int row = 0; row < count(); ++row)
        order << item(row)->data(kFormerRowRole).toInt();
    m_listed.clear(); // The items no longer match it.
    m_document.reorder(order);
}

void SlideList::retranslate()
{
    setAccessibleName(tr("Slides"));
    setWhatsThis(tr("The slides of the lecture. Drag one to move it, or press Alt+Up or Alt+Down."));
    m_up->setText(tr("Move up"));
    m_down->setText(tr("Move down"));
    m_remove->setText(tr("Remove"));
    m_remove->setToolTip(tr("Remove the selected slides (Delete)"));
    m_listed.clear();
    showSlides();
}

void SlideList::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QListWidget::changeEvent(event);
}

} // namespace retrylab
