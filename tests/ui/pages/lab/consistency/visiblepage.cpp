#include "ui/pages/lab/consistency/visiblepage.h"

#include "pages/lab/labview.h"
#include "pages/lab/settings/killpointlist.h"
#include "pages/lab/tracecolumn.h"
#include "support/finishlayout.h"
#include "ui/views/trace/tracereader.h"
#include "views/durability/levelgridview.h"
#include "views/explanation/headlinebar.h"
#include "views/tables/rowsmodel.h"
#include "widgets/elidedlabel.h"
#include "window/mainwindow.h"

#include <QCoreApplication>
#include <QLabel>
#include <QListWidget>
#include <QRegularExpression>
#include <QTabBar>
#include <QTableView>

#include <algorithm>

namespace retrylab::consistency {

namespace {

template<typename T>
QList<T *> visibleIn(const QWidget &parent, const QString &name = {})
{
    QList<T *> found = parent.findChildren<T *>(name);
    found.removeIf([](const T *widget) { return !widget->isVisible(); });
    return found;
}

QString textOf(const QLabel &label)
{
    const auto *elided = dynamic_cast<const ElidedLabel *>(&label);
    return elided ? elided->text() : label.text();
}

void readHeadline(const LabView &view, VisiblePage &page)
{
    const HeadlineBar &bar = view.findChild<TraceColumn *>()->headline();
    page.isAsking = bar.isAsking();
    page.headline = bar.isAsking() ? Headline() : bar.headline();
    page.explanation = bar.accessibleDescription();
    page.announcesPendingSettings = view.report().notice == LabReport::Notice::SettingsPending ||
                                    page.headline.kind == Headline::Kind::Ask;
}

void readKillPoints(const QWidget &view, VisiblePage &page)
{
    for (const KillPointList *list : visibleIn<KillPointList>(view)) {
        if (list->currentItem() >= 0 && page.settings.design == page.run.experiment.design)
            page.flag = list->currentItem();
        for (int point = 0; point < list->itemCount(); ++point) {
            if (const QString word = list->noteText(point); !word.isEmpty())
                page.marks.append({point, word, list->itemText(point).section(": ", -1).section(u'.', 0, 0)});
        }
    }
    for (const QLabel *label : visibleIn<QLabel>(view, "outcomeCaption"))
        page.marksCaption = label->text();
}

void readDurability(const QWidget &view, VisiblePage &page)
{
    for (const QListWidget *list : visibleIn<QListWidget>(view, "cutOutcomes")) {
        for (int row = 0; row < list->count(); ++row)
            page.cutOutcomes << list->item(row)->data(Qt::AccessibleTextRole).toString();
    }
    for (const LevelGridView *grid : visibleIn<LevelGridView>(view)) {
        page.showsGrid = true;
        int item = 0;
        for (const LevelGrid::Row &row : grid->grid().rows) {
            for (const LevelGrid::Cell &cell : row.cells)
                page.grid.append({cell.experiment, grid->itemText(item++).section(": ", 1), &cell == &row.cells.constLast()});
        }
    }
}

void readTables(const QWidget &view, VisiblePage &page)
{
    static const QRegularExpression copies(R"((\d+) (times|\w+ (for|with) the same))");
    for (const QLabel *label : visibleIn<QLabel>(view, "tablesFile"))
        page.tablesFile = textOf(*label);
    for (const QLabel *label : visibleIn<QLabel>(view, "tablesSource"))
        page.tablesSource = label->text();
    for (const QTableView *table : visibleIn<QTableView>(view)) {
        const auto *model = qobject_cast<const RowsModel *>(table->model());
        if (!model)
            continue;
        QList<VisiblePage::Row> &rows = page.tables[table->objectName()];
        for (int row = 0; row < model->rowCount(); ++row) {
            const QModelIndex tag = model->index(row, RowsModel::MarkColumn);
            if (const QVariant key = tag.data(RowsModel::KeyRole); key.isValid())
                rows.append({key.toLongLong(), tag.data().toString(), tag.data(RowsModel::BadRole).toBool(),
                             std::max(1, copies.match(tag.data(Qt::ToolTipRole).toString()).captured(1).toInt())});
        }
    }
}

void readOverview(const TimelineView &timeline, VisiblePage &page)
{
    for (const SceneShape &shape : timeline.overview().scene().shapes) {
        if (shape.toolTip.contains("\nrequests: ")) {
            page.score.clear(); // The baseline comes first.
            for (const QString &cell : shape.toolTip.section(u'\n', -1).split(", "))
                page.score[cell.section(": ", 0, 0)] = cell.section(": ", 1).toInt();
        }
    }
    for (const SceneShape &cell : TraceReader(&timeline).cells())
        page.cells << cell.text;
}

void readTrace(const TraceReader &trace, VisiblePage &page)
{
    page.countsOwnRows = trace.laneTitles().contains("this request’s rows");
    for (const TraceRow &row : trace.rows())
        page.trace.append({row.text(page.position), row.event, row.lastEvent, row.client, row.attempt,
                           row.isHighlighted() && row.provenAt <= page.position, row.kind == TraceRow::Kind::Others});
}

void readOpenTab(const QWidget &view, VisiblePage &page)
{
    for (const TimelineView *timeline : visibleIn<TimelineView>(view)) {
        if (timeline->overview().isVisible())
            readOverview(*timeline, page);
        if (timeline->traceView().isVisible())
            readTrace(TraceReader(timeline), page);
    }
}

/// Opening a tab updates the page, so it must come after everything else has been read.
void readOtherTabs(const QWidget &view, VisiblePage &page)
{
    for (QTabBar *tabs : visibleIn<QTabBar>(view, "labTabs")) {
        const int open = tabs->currentIndex();
        const auto show = [tabs](int tab) {
            tabs->setCurrentIndex(tab);
            finishLayout();
        };
        if (open != TraceColumn::Trace) {
            show(TraceColumn::Trace);
            readOpenTab(view, page);
        }
        show(open);
    }
}

} // namespace

VisiblePage readPage(QWidget &window)
{
    auto &main = dynamic_cast<MainWindow &>(window);
    const LabView &view = main.view();
    const auto &playback = *view.findChild<PlaybackModel *>();
    VisiblePage page;
    page.settings = view.experiment();
    page.run = {playback.timeline().experiment(), main.session().file(), playback.timeline().events()};
    page.position = playback.position();
    page.isLive = playback.isLive();
    page.isIdle = main.session().state() == LabSession::State::Idle;

    readHeadline(view, page);
    readKillPoints(view, page);
    readDurability(view, page);
    readTables(view, page);
    readOpenTab(view, page);
    for (const QLabel *label : visibleIn<QLabel>(window, "labStatus"))
        page.status = textOf(*label);
    for (const QLabel *label : visibleIn<QLabel>(window, "fileStatus"))
        page.namedFile = label->accessibleName();
    if (!page.showsGrid)
        readOtherTabs(view, page);
    return page;
}

} // namespace retrylab::consistency
