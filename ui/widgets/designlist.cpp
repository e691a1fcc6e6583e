#include "widgets/designlist.h"

#include "widgets/theme.h"

#include <QAbstractItemView>
#include <QCoreApplication>
#include <QEvent>
#include <QMenu>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

struct DesignListText
{
    Q_DECLARE_TR_FUNCTIONS(DesignList)
};

enum Role {
    GroupRole = Qt::UserRole + 1, ///< The title of the group that starts at this entry.
    UseRole,                      ///< When to use that group.
};

/// Draws a group's title as part of its first entry, so that titles do not shift the indices.
class GroupedDelegate : public QStyledItemDelegate
{
public:
    explicit GroupedDelegate(QComboBox &list) : QStyledItemDelegate(&list), m_list(list)
    {
        list.view()->installEventFilter(this);
    }

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        QSize size = QStyledItemDelegate::sizeHint(option, index);
        size.rheight() += headHeight(option, index);
        return size;
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const int head = headHeight(option, index);
        QStyleOptionViewItem entry = option;
        entry.rect.setTop(option.rect.top() + head);
        QStyledItemDelegate::paint(painter, entry, index);
        if (head == 0)
            return;
        const QRect line(option.rect.left() + 4, option.rect.top() + head / 4, option.rect.width() - 8, head * 3 / 4);
        const QString title = index.data(GroupRole).toString(), use = index.data(UseRole).toString();
        painter->save();
        painter->setFont(titleFont(option.font));
        painter->setPen(option.palette.color(QPalette::Text));
        painter->drawText(line, Qt::AlignLeft | Qt::AlignVCenter, title);
        painter->setFont(option.font);
        painter->setPen(colorsOf(option.palette).dim);
        painter->drawText(line.adjusted(titleWidth(option.font, title), 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, use);
        painter->restore();
    }

protected:
    /// Widens the popup to fit each group's title and its description.
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() != QEvent::Show)
            return false;
        const QAbstractItemView *view = m_list.view();
        int widest = 0;
        for (int row = 0; row < m_list.count(); ++row) {
            widest = std::max(widest, titleWidth(view->font(), m_list.itemData(row, GroupRole).toString()) +
                                          view->fontMetrics().horizontalAdvance(m_list.itemData(row, UseRole).toString()));
        }
        view->window()->setMinimumWidth(widest + view->fontMetrics().height() * 2); // Margins and a scroll bar.
        return false;
    }

private:
    static QFont titleFont(QFont font)
    {
        font.setBold(true);
        return font;
    }

    /// Includes the space after the title.
    static int titleWidth(const QFont &font, const QString &title)
    {
        return QFontMetrics(titleFont(font)).horizontalAdvance(title) + QFontMetrics(font).averageCharWidth() * 2;
    }

    static int headHeight(const QStyleOptionViewItem &option, const QModelIndex &index)
    {
        return index.data(GroupRole).toString().isEmpty() ? 0 : option.fontMetrics.height() * 8 / 5;
    }

    QComboBox &m_list;
};

} // namespace

void nameDesigns(QComboBox &list, const QList<Design> &designs, int first)
{
    if (!dynamic_cast<GroupedDelegate *>(list.itemDelegate())) {
        list.setItemDelegate(new GroupedDelegate(list));
        list.setMaxVisibleItems(100); // Limited only by the screen.
    }
    while (list.count() > first + designs.size())
        list.removeItem(list.count() - 1);
    QHash<QString, DesignGroup> heads;
    for (const DesignGroup &group : designGroups())
        heads.insert(group.ids.constFirst(), group);
    bool isOwn = false;
    for (int i = 0; i < designs.size(); ++i) {
        if (list.count() == first + i)
            list.addItem(QString());
        DesignGroup head = heads.value(designs[i].id);
        if (!designs[i].ownTitle.isEmpty() && !std::exchange(isOwn, true))
            head.title = DesignListText::tr("My designs");
        list.setItemText(first + i, designs[i].title());
        list.setItemData(first + i, designs[i].summary(), Qt::ToolTipRole);
        list.setItemData(first + i, head.title, GroupRole);
        list.setItemData(first + i, head.use, UseRole);
    }
}

void addDesigns(QMenu &menu, const QList<Design> &own, const std::function<void(const Design &)> &pick)
{
    for (QMenu *old : menu.findChildren<QMenu *>(QString(), Qt::FindDirectChildrenOnly))
        old->deleteLater(); // clear() does not delete submenus, and one of them may have triggered this call.
    const auto escaped = [](QString text) { return text.replace(u'&', QStringLiteral("&&")); };
    const auto add = [&](QMenu &to, const Design &design) {
        QAction *action = to.addAction(escaped(design.title()), &menu, [pick, design] { pick(design); });
        action->setObjectName(QStringLiteral("design-") + design.id);
        action->setData(design.id);
        action->setToolTip(design.summary());
    };
    const auto submenu = [&](const QString &title, const QString &use) {
        auto *sub = menu.addMenu(escaped(title));
        sub->menuAction()->setToolTip(use);
        sub->setToolTipsVisible(true);
        if (!use.isEmpty())
            sub->addAction(escaped(use))->setEnabled(false); // A section title would be cut off.
        return sub;
    };
    menu.setToolTipsVisible(true);
    const QList<DesignGroup> groups = designGroups();
    for (const DesignGroup &group : groups) {
        const bool isFirst = &group == &groups.constFirst();
        if (isFirst)
            menu.addSeparator(); // A heading would seem to cover the submenus too.
        QMenu &to = isFirst ? menu : *submenu(group.title, group.use);
        for (const QString &id : group.ids)
            add(to, *findDesign(id));
    }
    if (own.isEmpty())
        return;
    QMenu *ours = submenu(DesignListText::tr("My designs"), {});
    for (const Design &design : own)
        add(*ours, design);
}

} // namespace retrylab
