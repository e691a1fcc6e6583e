#include "export/shownpart.h"

#include "views/durability/pagetilesview.h"
#include "views/durability/settingsgrid.h"
#include "pages/course/courselist.h"
#include "pages/puzzles/puzzleboard.h"
#include "pages/retention/retentionband.h"
#include "views/durability/cutoutcomelist.h"
#include "views/durability/layersview.h"
#include "views/durability/levelgridview.h"
#include "pages/classroom/sharelist.h"
#include "views/steps/stepdiagram.h"
#include "views/tables/tablepanel.h"
#include "views/timeline/timelineview.h"

#include <QTableView>
#include <QTreeView>

#include <algorithm>

namespace retrylab {

namespace {

template<typename... Kinds>
bool isWidgetOf(const QWidget *widget)
{
    return (dynamic_cast<const Kinds *>(widget) || ...);
}

bool isCopyablePart(const QWidget *widget)
{
    if (isWidgetOf<TablePanel>(widget->parentWidget()) || isWidgetOf<CourseList>(widget))
        return false;
    return isWidgetOf<TablePanel, QTableView, QTreeView, ShareList, CutOutcomeList, LevelGridView, SettingsGrid, PageTilesView>(
               widget) ||
           isWidgetOf<TimelineView, StepDiagram, LayersView, RetentionBand, PuzzleBoard>(widget);
}

} // namespace

QWidget *partContaining(QWidget *widget)
{
    for (; widget && !widget->isWindow(); widget = widget->parentWidget()) {
        if (isCopyablePart(widget))
            return widget;
    }
    return nullptr;
}

QList<QWidget *> shownPartsOf(const QWidget &window)
{
    QList<QWidget *> parts = window.findChildren<QWidget *>();
    parts.removeIf([&window](const QWidget *widget) {
        return !widget->isVisible() || widget->size().isEmpty() || widget->window() != &window || !isCopyablePart(widget) ||
               partContaining(widget->parentWidget());
    });
    std::ranges::stable_sort(parts, {}, [&window](const QWidget *part) {
        const QPoint corner = part->mapTo(&window, QPoint());
        return std::tuple(isWidgetOf<TablePanel>(part), corner.y(), corner.x());
    });
    return parts;
}

QAbstractItemView *itemViewOf(QWidget &part)
{
    return isWidgetOf<TablePanel, CutOutcomeList>(&part) ? part.findChild<QAbstractItemView *>()
                                                         : qobject_cast<QAbstractItemView *>(&part);
}

} // namespace retrylab
