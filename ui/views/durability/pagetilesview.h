#pragma once

#include "narration/commitscene.h"
#include "session/showncommit.h"

#include <QWidget>

namespace retrylab {

/// The pages of the database and of its journal or WAL: in the OS cache above, and on the disk below. The two files stand side by
/// side if there is room. Its height does not depend on the cut.
class PageTilesView : public QWidget
{
    Q_OBJECT
public:
    PageTilesView();

    void setCommit(const ShownCommit &shown);
    const ShownCommit &shown() const { return m_shown; }
    const CommitScene &scene() const { return m_scene; }
    /// For a slide: the longest labels are condensed to fit narrower tiles, so that all other text can be larger.
    void allowSmallerLabels() { m_leastLabelScale = 0.8; }
    void hideLegend() { m_showsLegend = false; }
    /// The least width at which the files stand side by side.
    int wideWidth() const;
    /// The tiles grow with the widget, up to this height.
    int largestHeight(int width) const;

    int heightForWidth(int width) const override;
    QSize minimumSizeHint() const override;

protected:
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void showScene();
    qreal leastTileWidth() const;
    qreal leastLayerHeight(int width) const;
    qreal legendHeight(int width) const;
    void paintLayer(QPainter &painter, const CommitScene::Layer &layer, const QRectF &box, bool isWiped) const;
    void paintFile(QPainter &painter, const CommitScene::File &file, const QRectF &area, qreal pitch, bool isWide) const;
    void paintTile(QPainter &painter, const CommitScene::Tile &tile, const QRectF &box) const;

    ShownCommit m_shown;
    CommitScene m_scene;
    qreal m_leastLabelScale = 1;
    bool m_showsLegend = true;
};

} // namespace retrylab
