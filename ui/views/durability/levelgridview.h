#pragma once

#include "export/sheet/sheet.h"
#include "simulation/search/levelgrid.h"
#include "widgets/accessibleitemlist.h"

#include <QWidget>

namespace retrylab {

/// Draws a LevelGrid: kill points down, as in the list of steps, failures across, and the worst verdict in each cell.
class LevelGridView : public QWidget, public AccessibleItemList
{
    Q_OBJECT
public:
    explicit LevelGridView(QWidget *parent = nullptr);

    void setGrid(const LevelGrid &grid);
    const LevelGrid &grid() const { return m_grid; }
    /// `row` and `column` are those of the LevelGrid, which is drawn transposed.
    QRectF cellRect(int row, int column) const;
    /// The titles of the columns, then each row with its title.
    QList<QStringList> cellTexts() const;
    Sheet sheet() const;
    /// What the cells cover, and what they leave out.
    QString footnote() const;

    /// The height at which nothing is crowded.
    int fullHeight(int width) const;
    QSize minimumSizeHint() const override;

    int itemCount() const override { return int(m_grid.rows.size() * m_grid.columns.size()); }
    int currentItem() const override { return m_current < itemCount() ? m_current : -1; }
    QString itemText(int place) const override;

Q_SIGNALS:
    void picked(const retrylab::Experiment &experiment);

protected:
    bool event(QEvent *event) override;
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    struct Margins
    {
        qreal left = 0, top = 0, bottom = 0;
        qreal titles = 0;     ///< The height of the failures' titles, which is part of `top`.
        qreal leastPitch = 0; ///< The height that the longest label of a kill point needs.
    };

    Margins marginsAt(qreal width) const;
    QRectF cellRect(const Margins &margins, int row, int column) const;
    const LevelGrid::Cell &cell(int place) const;
    QString cellText(int place) const;
    int placeAt(const QPointF &point) const;
    QString rowTitle(const LevelGrid::Row &row) const;
    void paintCell(QPainter &painter, const LevelGrid::Cell &cell, const QRectF &rect) const;

    LevelGrid m_grid;
    int m_current = 0;
};

} // namespace retrylab
