#include "ui/pages/crash/consistency/visiblepage.h"

#include "pages/crash/labview.h"
#include "views/durability/levelgridview.h"
#include "views/explanation/headlinebar.h"
#include "views/explanation/whypanel.h"
#include "views/steps/railview.h"
#include "views/tables/rowsmodel.h"
#include "views/timeline/timelineview.h"
#include "widgets/elidedlabel.h"
#include "window/mainwindow.h"

#include <QLabel>
#include <QListWidget>
#include <QRegularExpression>
#include <QTableView>
#include <QTextEdit>

#include <algorithm>

namespace retrylab::consistency {

namespace {

using Panel = VisiblePage::Panel;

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

void readHeadline(const QWidget &view, VisiblePage &page)
{
    for (const HeadlineBar *bar : visibleIn<HeadlineBar>(view)) {
        if (bar->isAsking())
            continue;
        for (const QLabel *label : visibleIn<QLabel>(*bar))
            page.statements.append({Panel::Headline, label->text(), -1, label->objectName().isEmpty()});
    }
}

int clientOfOrder(const Recording &run, const QString &rid)
{
    const auto sent = std::ranges::find_if(
        run.events, [&rid](const Event &event) { return event.kind == EventKind::RequestSent && event.request->rid == rid; });
    return sent == run.events.end() ? -1 : sent->client;
}

/// The text is about the client that it last named.
void readExplanation(const QWidget &view, VisiblePage &page)
{
    static const QRegularExpression naming("^(?:(?:For|The last crash hit) (?:client|queue)|Client|Queue) (\\d+)'s"),
        sentenceEnd("(?<=\\.)\\s+|\\n+");
    static const QRegularExpression orderPrefix("^((?:order|request)-[\\d/]+): ");
    for (const WhyPanel *panel : visibleIn<WhyPanel>(view)) {
        const qsizetype first = page.statements.size();
        for (const QLabel *label : visibleIn<QLabel>(*panel))
            page.statements.append({Panel::Explanation, label->text(), -1, label->objectName() == "verdict"});
        int client = -1;
        for (const QString &sentence : panel->findChild<QTextEdit *>()->toPlainText().split(sentenceEnd)) {
            if (const auto match = naming.match(sentence); match.hasMatch())
                client = match.captured(1).toInt() - 1;
            page.statements.append({Panel::Explanation, sentence, client});
        }
        page.explainedRequest = orderPrefix.match(panel->findChild<QLabel *>("whyTitle")->text()).captured(1);
        if (!page.run.experiment.isTraffic() && page.explainedRequest.isEmpty())
            continue;
        // A title that names an order covers the whole panel. A sentence that names one covers those that follow.
        QString order = page.explainedRequest;
        for (auto statement = page.statements.begin() + first; statement != page.statements.end(); ++statement) {
            if (const auto match = orderPrefix.match(statement->text); match.hasMatch())
                order = match.captured(1);
            statement->text.remove(orderPrefix);
            statement->order = order;
            statement->client = clientOfOrder(page.run, order);
        }
    }
}

void readKillPoints(const QWidget &view, VisiblePage &page)
{
    Design design; // A relay's diagram follows that of its design.
    for (const RailView *rail : visibleIn<RailView>(view)) {
        const bool isRelay = rail->objectName() == "labRelayRail";
        if (!isRelay)
            design = rail->design();
        const int first = isRelay ? design.killPointCount() : 0;
        const KillFlag &flag = rail->flag();
        if (const auto gap = flag.run ? flag.run->gap : flag.gap;
            gap && design == page.run.experiment.design && rail->shownDesign() == rail->design())
            page.flag = first + *gap;
        page.labels << rail->caption() << rail->accessibleDescription();
        if (rail->shownDesign() != rail->design())
            continue; // It shows the steps of a run, without marks.
        for (int item = 1; item < rail->itemCount(); ++item) {
            if (const QString text = rail->itemText(item); text.contains(": ") && !text.contains("not run yet"))
                page.marks.append({design, first + item - 1, text.section(": ", 1)});
        }
    }
    for (const QTableView *table : visibleIn<QTableView>(view, "matrix")) {
        for (int row = 0; row < table->model()->rowCount(); ++row) {
            if (const QString text = table->model()->index(row, 2).data(Qt::AccessibleTextRole).toString(); text.contains(": "))
                page.marks.append({page.settings.design, row, text, true});
        }
    }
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
                page.grid.append({cell.experiment, grid->itemText(item++).section(": ", 1)});
        }
    }
    for (const QWidget *layers : visibleIn<QWidget>(view, "layers"))
        page.statements.append({Panel::Layers, layers->accessibleName()});
    for (const QLabel *label : visibleIn<QLabel>(view, "countsAfterKill"))
        page.countsAfterCrash = label->text();
    for (const QLabel *label : visibleIn<QLabel>(view, "countsAfterRetry")) {
        page.countsAtEnd = label->text();
        if (page.countsAtEnd.contains(u'·'))
            page.statements.append({Panel::Files, label->toolTip().section(": ", 1), -1, true});
    }
}

void readTables(const QWidget &view, VisiblePage &page)
{
    for (const QTableView *table : visibleIn<QTableView>(view)) {
        const auto *model = qobject_cast<const RowsModel *>(table->model());
        if (!model)
            continue;
        QList<VisiblePage::Row> &rows = page.tables[table->objectName()];
        for (int row = 0; row < model->rowCount(); ++row) {
            const QModelIndex tag = model->index(row, RowsModel::MarkColumn);
            if (const QVariant key = tag.data(RowsModel::KeyRole); key.isValid())
                rows.append({key.toLongLong(), tag.data().toString(), tag.data(RowsModel::BadRole).toBool()});
        }
    }
}

void readTimeline(const Scene &scene, VisiblePage &page)
{
    static const QRegularExpression title(R"(^(?:(?:client|queue)(?: \d+)?: )?((?:order|request)-[\d/]+): (.*)$)");
    page.showsOneOfManyRequests = scene.requestBelowCells >= 0;
    QList<QLineF> bands;
    for (const SceneAnchor &anchor : scene.anchors) {
        if (bands.isEmpty() || bands.constLast().y1() != anchor.cursor.y1())
            bands << anchor.cursor;
    }
    for (const SceneShape &shape : scene.shapes) {
        const ShapeSource &source = shape.source;
        if (shape.toolTip.contains("\nrequests: ")) {
            page.score.clear(); // The baseline comes first.
            for (const QString &cell : shape.toolTip.section(u'\n', -1).split(", "))
                page.score[cell.section(": ", 0, 0)] = cell.section(": ", 1).toInt();
        }
        page.showsOneOfManyRequests |= shape.kind == SceneShape::Kind::Link;
        if (const auto match = title.match(shape.text);
            match.hasMatch() && page.showsOneOfManyRequests && source.event < 0 && shape.kind == SceneShape::Kind::Text) {
            page.openRequest = match.captured(1);
            if (match.captured(2).startsWith("×") || match.captured(2) == "lost" || match.captured(2) == "done once") {
                page.statements.append(
                    {Panel::Timeline, match.captured(2), clientOfOrder(page.run, page.openRequest), true, page.openRequest});
            }
        }
        if (source.row >= 0 && source.client < 0)
            page.cells << shape.text;
        if (source.event < 0 || shape.kind == SceneShape::Kind::Frame || shape.kind == SceneShape::Kind::Line)
            continue;
        const qreal y = shape.bounds().center().y();
        const auto band = std::ranges::find_if(bands, [y](const QLineF &line) { return line.y1() <= y && y <= line.y2(); });
        page.timeline.append({shape.text, shape.bounds(), source.event, source.client, source.tryNo,
                              band == bands.end() ? -1 : int(band - bands.begin()), shape.kind == SceneShape::Kind::Text});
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
    readExplanation(view, page);
    readKillPoints(view, page);
    readDurability(view, page);
    readTables(view, page);
    for (const TimelineView *timeline : visibleIn<TimelineView>(view))
        readTimeline(timeline->scene(), page);
    for (const QLabel *label : visibleIn<QLabel>(window, "labStatus"))
        page.status = textOf(*label);
    for (const QLabel *label : visibleIn<QLabel>(window, "fileStatus"))
        page.namedFile = label->accessibleName();
    for (const QLabel *label : visibleIn<QLabel>(window))
        page.labels << textOf(*label);
    return page;
}

} // namespace retrylab::consistency
