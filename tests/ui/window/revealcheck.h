#pragma once

#include "export/textprobe.h"
#include "views/durability/layersview.h"
#include "views/timeline/diagramview.h"
#include "views/timeline/overviewview.h"
#include "views/timeline/timelineview.h"
#include "views/trace/traceview.h"

#include <QRegularExpression>
#include <QScrollBar>
#include <QTableView>

namespace retrylab {

/// Follows a presented run from stop to stop, and finds what moves or what tells the future.
class RevealCheck
{
public:
    /// `run` has the events that have happened so far.
    QStringList problemsAtNextStop(const QWidget &page, const Timeline &run)
    {
        QStringList problems;
        QMap<QString, QRectF> places = placesOfTables(page);
        if (const auto *diagram = page.findChild<TimelineView *>(); diagram->isVisible()) {
            if (std::exchange(m_isFolded, diagram->diagramView().isFolded()) != m_isFolded) // At the verdict.
                m_places.removeIf([](const QMap<QString, QRectF>::iterator &place) {
                    return place.key().startsWith(u"row") || place.key().startsWith(u"cell");
                });
            places.insert(placesOfCells(diagram->overview()));
            places.insert(placesOfRows(diagram->traceView()));
            problems += hintsIn(*diagram, run);
        }
        if (auto *layers = page.findChild<LayersView *>(); layers->isVisible())
            places.insert(placesIn(*layers));
        for (auto before = m_places.cbegin(); before != m_places.cend(); ++before) {
            const QRectF now = places.value(before.key());
            if (QLineF(now.topLeft(), before->topLeft()).length() + QLineF(now.bottomRight(), before->bottomRight()).length() >
                0.5)
                problems << "moved: " + before.key();
        }
        m_places = places;
        return problems;
    }

private:
    static QRectF inWindow(const QWidget &widget, const QRectF &rect)
    {
        return rect.translated(widget.mapTo(widget.window(), QPoint()));
    }

    static QMap<QString, QRectF> placesOfTables(const QWidget &page)
    {
        QMap<QString, QRectF> places;
        for (const QTableView *table : page.findChildren<QTableView *>()) {
            for (int column = 0; table->isVisible() && column < table->model()->columnCount(); ++column) {
                const QRectF cell(table->columnViewportPosition(column), 0, table->columnWidth(column),
                                  table->fontMetrics().height());
                places[QStringLiteral("column %1 of %2").arg(column).arg(table->objectName())] = inWindow(*table, cell);
            }
        }
        return places;
    }

    static QMap<QString, QRectF> placesOfCells(const OverviewView &view)
    {
        QMap<QString, QRectF> places;
        for (const SceneShape &shape : view.isVisible() ? view.scene().shapes : QList<SceneShape>()) {
            const QRectF rect(view.mapFromScene(shape.rect.topLeft()), view.mapFromScene(shape.rect.bottomRight()));
            if (shape.source.row >= 0 && (shape.kind == SceneShape::Kind::Cell || shape.kind == SceneShape::Kind::Bar))
                places[QStringLiteral("cell %1").arg(shape.source.row)] = inWindow(view, rect);
        }
        return places;
    }

    /// A trace that is too long scrolls, and one of several requests may give way to another.
    QMap<QString, QRectF> placesOfRows(const TraceView &view)
    {
        const auto [first, end] = view.visibleRows();
        const QList<int> requests = view.trace().requests;
        if (std::exchange(m_view, {first, requests}) != std::pair(first, requests))
            m_places.removeIf([](const QMap<QString, QRectF>::iterator &place) { return place.key().startsWith(u"row"); });
        QMap<QString, QRectF> places;
        for (int row = first; view.isVisible() && row < end; ++row) {
            const QRectF rect = inWindow(view, view.rowRect(row));
            places[QStringLiteral("row %1").arg(row)] = rect;
            places[QStringLiteral("row %1, its text").arg(row)] = {
                rect.topLeft() + view.traceLayout().row(row).texts.constFirst().rect.topLeft(),
                QSizeF(1, view.traceLayout().font().size())};
        }
        return places;
    }

    static QMap<QString, QRectF> placesIn(LayersView &view)
    {
        TextProbe probe(view.size());
        view.render(&probe, {}, {}, {});
        QMap<QString, QRectF> places;
        for (const StorageLayers::Layer &layer : view.layers().layers) {
            for (const TextProbe::Word &word : probe.words()) {
                if (word.font.bold() && word.text.size() > 1 && layer.name.endsWith(word.text))
                    places["layer " + layer.name] = inWindow(view, word.box);
            }
        }
        return places;
    }

    /// The oracle is the trace of a run that has no more events.
    static QStringList hintsIn(const TimelineView &diagram, const Timeline &run)
    {
        const TraceView &view = diagram.traceView();
        if (!view.isVisible())
            return {};
        const RunTrace known = buildTrace({run.experiment(), {}, run.events().first(diagram.position())},
                                          {.request = diagram.tracedRequest(), .hasFixedColumns = true});
        QStringList hints;
        if (view.trace().text() != known.text())
            hints << "gives away: " + view.trace().text();
        if (std::ranges::count_if(view.trace().lanes, &TraceLane::isShown) > known.lanes.size())
            hints << "has the lane of a later row";
        if (view.visibleRows() == std::pair(0, view.itemCount()) && view.verticalScrollBar()->maximum() > 0)
            hints << "has a scroll bar for later rows";
        return hints;
    }

    std::pair<int, QList<int>> m_view; ///< The first row in view, and the traced requests.
    QMap<QString, QRectF> m_places;
    bool m_isFolded = false;
};

} // namespace retrylab
