#include "export/shownblocks.h"

#include "export/blocks/durabilityblocks.h"
#include "export/blocks/stepsblock.h"
#include "export/blocks/timelineblock.h"
#include "export/shownpart.h"
#include "export/blocks/tableblock.h"
#include "views/durability/cutoutcomelist.h"
#include "views/durability/layersview.h"
#include "views/durability/levelgridview.h"
#include "views/durability/pagetilesview.h"
#include "views/durability/settingsgrid.h"
#include "views/steps/stepdiagram.h"
#include "views/tables/tablepanel.h"
#include "views/timeline/timelineview.h"
#include "views/trace/traceview.h"
#include "widgets/printing.h"

#include <QAbstractButton>
#include <QAbstractSlider>
#include <QEvent>
#include <QLayout>
#include <QPainter>
#include <QTableView>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {

constexpr int kMaxWholeTableRows = 12; ///< Of a longer table of a run, a copy has the rows that are in view.

/// Gives a widget on screen the width of a figure, and hides its controls, for as long as it exists. No event loop may run
/// meanwhile.
class PrintedWidget : public QObject
{
public:
    PrintedWidget(QWidget &widget, int width) : m_widget(widget), m_size(widget.size())
    {
        setPrinted(true);
        widget.resize(std::max(width, widget.minimumSizeHint().width()), m_size.height());
        if (widget.layout())
            widget.layout()->activate();
        const int height = widget.hasHeightForWidth() ? widget.heightForWidth(widget.width()) : widget.sizeHint().height();
        widget.resize(widget.width(), height > 0 ? height : m_size.height());
    }
    ~PrintedWidget() override
    {
        m_widget.resize(m_size);
        setPrinted(false);
    }
    Q_DISABLE_COPY_MOVE(PrintedWidget)

protected:
    bool eventFilter(QObject *, QEvent *event) override { return event->type() == QEvent::Paint; }

private:
    void setPrinted(bool printed)
    {
        for (QWidget *widget : m_widget.findChildren<QWidget *>() + QWidgetList{&m_widget}) {
            setBeingPrinted(*widget, printed);
            if (printed && (qobject_cast<QAbstractButton *>(widget) || qobject_cast<QAbstractSlider *>(widget)))
                widget->installEventFilter(this);
        }
    }

    QWidget &m_widget;
    QSize m_size;
};

/// For a diagram whose state only its widget has.
class ShownWidgetBlock : public FigureBlock
{
public:
    ShownWidgetBlock(const FigureLook &look, QWidget &widget)
        : m_widget(widget), m_textScale(qreal(look.font.pixelSize()) / widget.fontInfo().pixelSize())
    {
    }

    qreal heightFor(qreal width) override
    {
        const PrintedWidget printed(m_widget, int(width / m_textScale));
        return std::ceil(m_widget.height() * width / m_widget.width());
    }
    void paint(QPainter &painter, const QRectF &area) override
    {
        const PrintedWidget printed(m_widget, int(area.width() / m_textScale));
        painter.save();
        painter.translate(area.topLeft());
        painter.scale(area.width() / m_widget.width(), area.width() / m_widget.width());
        m_widget.render(&painter, {}, {}, QWidget::DrawChildren);
        painter.restore();
    }

private:
    QWidget &m_widget;
    qreal m_textScale;
};

/// Those that are not filtered out. Of more than `limit`, only those that are at least partly in view.
QList<int> copiedRows(const QAbstractItemView &view, int limit)
{
    const auto *table = qobject_cast<const QTableView *>(&view);
    QList<int> rows;
    for (int row = 0; row < view.model()->rowCount(); ++row) {
        if (!table || !table->isRowHidden(row))
            rows << row;
    }
    const auto isOutOfView = [&view](int row) {
        const QRect place = view.visualRect(view.model()->index(row, 0));
        return place.bottom() < 0 || place.top() >= view.viewport()->height();
    };
    if (rows.size() > limit)
        rows.removeIf(isOutOfView);
    return rows;
}

std::unique_ptr<FigureBlock> makeShownTimelineBlock(const FigureLook &look, const TimelineView &diagram)
{
    const auto overview = [&diagram](const SceneFont &font, const SceneOptions &options) {
        return diagram.figureOverview(font, options.size.width());
    };
    auto block = std::make_unique<TimelineBlock>(look, overview, diagram.figureTrace());
    block->setState(diagram.traceView().state());
    return block;
}

std::unique_ptr<FigureBlock> makeShownTableBlock(const FigureLook &look, const TablePanel &panel)
{
    if (panel.isCollapsed())
        return nullptr;
    const QString note = panel.rowCount() > 0 ? panel.incompleteText() : QString();
    const QString title = note.isEmpty() ? panel.titleText() : QStringLiteral("%1 (%2)").arg(panel.titleText(), note);
    auto block = std::make_unique<TableBlock>(look, nullptr, panel.view(), title, copiedRows(*panel.view(), kMaxWholeTableRows));
    block->setEmptyText(panel.emptyText());
    return block;
}

} // namespace

std::unique_ptr<FigureBlock> makeShownBlock(const FigureLook &look, QWidget &part)
{
    if (const auto *diagram = qobject_cast<const TimelineView *>(&part))
        return makeShownTimelineBlock(look, *diagram);
    if (const auto *steps = qobject_cast<const StepDiagram *>(&part))
        return std::make_unique<StepsBlock>(look, steps->list());
    if (const auto *layers = qobject_cast<const LayersView *>(&part))
        return makeLayersBlock(look, layers->layers());
    if (const auto *levels = qobject_cast<const LevelGridView *>(&part))
        return levels->grid().rows.isEmpty() ? nullptr : makeLevelGridBlock(look, levels->grid());
    if (const auto *tiles = qobject_cast<const PageTilesView *>(&part))
        return tiles->shown().analysis ? makeCommitBlock(look, tiles->shown()) : nullptr;
    if (const auto *grid = qobject_cast<const SettingsGrid *>(&part))
        return makeSettingsGridBlock(look, grid->results());
    if (const auto *panel = qobject_cast<const TablePanel *>(&part))
        return makeShownTableBlock(look, *panel);
    const QAbstractItemView *view = itemViewOf(part);
    if (!view)
        return std::make_unique<ShownWidgetBlock>(look, part);
    const QString title = qobject_cast<const CutOutcomeList *>(&part) ? view->accessibleName() : QString();
    auto block = std::make_unique<TableBlock>(look, nullptr, view, title, copiedRows(*view, TableBlock::usualMaxRows));
    if (!view->accessibleDescription().isEmpty()) // An empty list of outcomes says there why it is empty.
        block->setEmptyText(view->accessibleDescription());
    return block;
}

} // namespace retrylab
