#pragma once

#include "export/lecture/trafficcaption.h"
#include "views/timeline/scene.h"

namespace retrylab {

/// One cell for each request of a run, with a caption and a legend. The two runs of a pair stand side by side, with each
/// request in the same place.
class TrafficGrids
{
public:
    /// The font must outlive the object. With `expectedRequests`, each cell has its final place from the start.
    TrafficGrids(QList<TrafficSummary> runs, const SceneFont &font, qreal width, qsizetype expectedRequests = 0,
                 bool invitesClicks = false);

    /// For print: no cell is so small that its sign has to shrink.
    void keepSignsLegible();
    qreal minHeight() const;
    /// With cells that are as large as is useful.
    qreal preferredHeight() const;
    /// The horizontal extent of a run.
    QRectF columnOf(qsizetype run, qreal top, qreal height) const;
    /// Only the cells of the last run can be selected.
    void addTo(Scene &scene, qreal top, qreal height) const;
    /// Instead of addTo(), for a few requests: only the cells, with one of them outlined, and their legend. Returns the height.
    /// In the window, it is one line high, and the legend has only the most notable states that fit.
    qreal addStrip(Scene &scene, int outlined, const SceneOptions &options) const;

private:
    struct Geometry
    {
        qreal pitch = 0;
        qsizetype columns = 1, lines = 0, requestsPerCell = 1;
    };

    bool isFinal() const;
    QList<RequestCell> legend() const;
    Geometry geometryFor(qreal height) const;
    qreal captionHeight() const;
    void addCaption(Scene &scene, qsizetype run, qreal top) const;
    void addCells(Scene &scene, qsizetype run, qreal top, const Geometry &grid) const;
    qreal signWidth(const RequestCell &cell) const;
    SceneShape cellShape(const RequestCell &cell, const QRectF &rect) const;
    QStringList notes(qsizetype requestsPerCell) const;
    /// Returns its height.
    qreal addLegend(Scene &scene, qreal top, const QList<RequestCell> &cells, const QStringList &notes) const;

    QList<TrafficSummary> m_runs;
    qsizetype m_expectedRequests;
    QList<TrafficCaption> m_captions;
    QStringList m_sharedLines; ///< The settings of both runs of a pair, above their captions.
    const SceneFont &m_font;
    qreal m_width, m_columnWidth, m_legendHeight = 0, m_leastPitch = 0;
    qsizetype m_titleLines = 1, m_settingLines = 0, m_totalLines = 1;
    bool m_wrapsTotals = false;
    bool m_invitesClicks;
};

/// The counts of a run, for tooltips and screen readers.
QString describeScore(const TrafficScore &score);

} // namespace retrylab
