#pragma once

#include "export/textprobe.h"
#include "pages/lab/settings/killpointlist.h"
#include "views/durability/layersview.h"
#include "views/timeline/diagramview.h"
#include "views/timeline/timelineview.h"
#include "widgets/fittedlabel.h"

#include <QAbstractButton>
#include <QHeaderView>
#include <QScrollArea>
#include <QScrollBar>
#include <QTableView>

namespace retrylab {

/// Finds the text in a window that an audience cannot read. An audience can neither scroll nor see a tooltip.
class LegibilityCheck
{
public:
    /// With `hasLongTables`, tables may scroll vertically.
    static QStringList problemsIn(const QWidget &window, bool hasLongTables)
    {
        QStringList problems;
        for (QWidget *widget : window.findChildren<QWidget *>()) {
            if (!widget->isVisible() || widget->window() != &window || widget->size().isEmpty())
                continue;
            const QWidget *parent = widget->parentWidget();
            const auto *table = qobject_cast<const QTableView *>(parent);
            const bool hasCells = table && table->viewport() == widget && table->model()->rowCount() > 0;
            for (const QString &problem :
                 hasCells ? cellProblems(*table, hasLongTables) : sizeProblems(*widget) + paintProblems(*widget)) {
                problems << QStringLiteral("%1 %2 in %3: %4")
                                .arg(widget->metaObject()->className(), widget->objectName(), parent->metaObject()->className(),
                                     problem);
            }
        }
        return problems;
    }

private:
    static constexpr int kMostLinesPerScreen = 66;

    /// The list of kill points is the presenter's control, and only its chosen point must be in view. Below the unfolded
    /// diagram, a trace follows the run.
    static bool allowsScrolling(QWidget *view)
    {
        if (const auto *run = qobject_cast<TimelineView *>(view->parentWidget()))
            return run->diagramView().isVisible() && !run->diagramView().isFolded();
        const auto *area = qobject_cast<QScrollArea *>(view);
        return qobject_cast<QTableView *>(view) || (area && qobject_cast<KillPointList *>(area->widget()));
    }

    static QStringList sizeProblems(const QWidget &widget)
    {
        if (const auto *list = qobject_cast<const KillPointList *>(&widget);
            list && list->currentItem() >= 0 && !list->visibleRegion().contains(list->pointCentre(list->currentItem())))
            return {"the kill point is out of sight"};
        if (const auto *label = qobject_cast<const FittedLabel *>(&widget); label && !label->isWhole())
            return {"clipped: " + label->text()};
        if (const auto *button = qobject_cast<const QAbstractButton *>(&widget);
            button && !button->text().isEmpty() && button->visibleRegion().boundingRect() != button->rect())
            return {"covered: " + button->text()};
        if (qobject_cast<const QScrollBar *>(&widget) && !allowsScrolling(widget.parentWidget()->parentWidget()))
            return {"scrolls"};
        return {};
    }

    /// Cells are painted as glyphs, which the probe cannot read.
    static QStringList cellProblems(const QTableView &table, bool mayScroll)
    {
        QStringList problems;
        const QSize visible = table.viewport()->visibleRegion().boundingRect().size();
        if (table.horizontalHeader()->length() > visible.width() ||
            (!mayScroll && table.verticalHeader()->length() > visible.height()))
            problems << "cells out of sight: " + table.objectName();
        const int margins = 2 * (table.style()->pixelMetric(QStyle::PM_FocusFrameHMargin) + 1);
        for (int row = 0; row < table.model()->rowCount(); ++row) {
            for (int column = 0; column < table.model()->columnCount(); ++column) {
                const QModelIndex cell = table.model()->index(row, column);
                const QFontMetrics metrics(cell.data(Qt::FontRole).value<QFont>().resolve(table.font()));
                const QString text = cell.data().toString();
                const QRect room(0, 0, table.columnWidth(column) - margins, table.rowHeight(row));
                const bool fits = text.contains(u'\n') ? room.contains(metrics.boundingRect(room, Qt::TextWordWrap, text))
                                                       : metrics.horizontalAdvance(text) <= room.width();
                if (!table.isColumnHidden(column) && !fits)
                    problems << "shortened: " + text;
            }
        }
        return problems;
    }

    static QStringList paintProblems(QWidget &widget)
    {
        TextProbe probe(widget.size());
        widget.render(&probe, {}, {}, {});
        const QRectF visible = qobject_cast<KillPointList *>(&widget) ? widget.rect() : widget.visibleRegion().boundingRect();
        const bool isForPresenter = widget.inherits("QToolButton");
        const QString wholeText = widget.property("text").toString();
        QStringList problems;
        QList<QRectF> earlier;
        for (const TextProbe::Word &word : probe.words()) {
            const QString text = word.text.trimmed();
            const qreal slack = word.box.height() / 6; // The boxes are estimates.
            const qreal trailing = word.text.back().isSpace() ? word.box.height() / 3 : 0;
            const QRectF ink = word.box.adjusted(1, slack, -1 - trailing, -slack);
            const bool omitsRows = qobject_cast<LayersView *>(&widget) &&
                                   text.startsWith(LayersView::tr("+%L1 more").section(u'%', 0, 0));
            if (omitsRows || (text.contains(u'…') && !wholeText.contains(text)))
                problems << "shortened: " + text;
            if (!visible.contains(ink) || (word.clip.isValid() && !word.clip.contains(ink)))
                problems << "clipped: " + text;
            if (std::ranges::any_of(earlier, [&ink](const QRectF &other) { return other.intersects(ink); }))
                problems << "overlaps other text: " + text;
            if (!isForPresenter && text.size() > 2 && word.box.height() * kMostLinesPerScreen < widget.window()->height())
                problems << QStringLiteral("only %1 pixels high: %2").arg(word.box.height(), 0, 'f', 1).arg(text);
            earlier << ink;
        }
        return problems;
    }
};

} // namespace retrylab
