#pragma once

#include "export/textprobe.h"
#include "views/durability/layersview.h"
#include "views/timeline/timelinescene.h"
#include "views/timeline/timelineview.h"

#include <QRegularExpression>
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
            const bool hasCells = TimelineModel::hasManyRequests(run.experiment());
            places.insert(placesIn(*diagram, hasCells));
            if (!hasCells)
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

    /// The frame of a transaction, the line of a message in flight and the title of a lane grow to the right.
    static QMap<QString, QRectF> placesIn(const TimelineView &diagram, bool hasCells)
    {
        using Kind = SceneShape::Kind;
        QMap<QString, QRectF> places;
        QHash<QString, int> counts;
        for (const SceneShape &shape : diagram.scene().shapes) {
            QRectF rect(diagram.mapFromScene(shape.bounds().topLeft()), diagram.mapFromScene(shape.bounds().bottomRight()));
            if (shape.kind == Kind::Frame || shape.kind == Kind::Line || shape.kind == Kind::Text)
                rect.setWidth(1);
            const QString name = QStringLiteral("shape %1 of event %2").arg(int(shape.kind)).arg(shape.source.event);
            if (!hasCells)
                places[QStringLiteral("%1, number %2").arg(name).arg(++counts[name])] = inWindow(diagram, rect);
            else if (shape.source.row >= 0 && (shape.kind == Kind::Cell || shape.kind == Kind::Bar))
                places[QStringLiteral("cell %1").arg(shape.source.row)] = inWindow(diagram, rect);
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

    static QSet<QString> wordsIn(const Scene &scene)
    {
        static const QRegularExpression repetitions("\\(\\d\\)"), separators("[\\s,:]+");
        const QStringList words = scene.texts().join(u' ').remove(repetitions).split(separators, Qt::SkipEmptyParts);
        return {words.begin(), words.end()};
    }

    /// The oracle is the diagram of a run that has no more events.
    static QStringList hintsIn(const TimelineView &diagram, const Timeline &run)
    {
        TimelineModel model(&run);
        model.update();
        const Scene known = layOutTimeline(model, SceneFont(diagram.font()),
                                           {.size = {1e5, 0}, .position = diagram.position(), .fileName = "lab.sqlite"});
        QStringList hints;
        for (const QString &word : wordsIn(diagram.scene()) - wordsIn(known)) {
            if (word != QCoreApplication::translate("Timeline", "database") && word != "…")
                hints << "gives away: " + word;
        }
        if (std::ranges::count(diagram.scene().shapes, Tone::Bad, &SceneShape::tone) >
            std::ranges::count(known.shapes, Tone::Bad, &SceneShape::tone))
            hints << "marks later harm";
        return hints;
    }

    QMap<QString, QRectF> m_places;
};

} // namespace retrylab
