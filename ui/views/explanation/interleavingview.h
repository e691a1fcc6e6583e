#pragma once

#include "model/history/moment.h"
#include "narration/turndescription.h"
#include "simulation/engine/enactment.h"

#include <QWidget>

namespace retrylab {

struct Colors;

/// A schedule as it was really run: a column for each worker, time downwards, a row for each choice. A transaction is a
/// band in its worker's column, with a padlock and a thick edge while it holds the write lock.
class InterleavingView : public QWidget
{
    Q_OBJECT
public:
    explicit InterleavingView(QWidget *parent = nullptr);

    void setEnactment(const Enactment &enactment);
    /// What stands there while there is no row.
    void setPlaceholder(const QString &text);
    int rowCount() const { return int(m_rows.size()); }
    /// "2. worker 1: INSERT jobs · job 1": the row in words.
    QString rowText(int row) const;
    QRect rowRect(int row) const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    int heightForWidth(int width) const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    bool event(QEvent *event) override;

private:
    /// What a worker has, before or after a row.
    struct State
    {
        bool inTransaction = false;
        bool holdsLock = false;
        bool isBlocked = false;
        bool operator==(const State &) const = default;
    };
    struct Row : TurnDescription
    {
        Choice choice;
        QList<State> after; ///< By worker.
    };
    void build();
    QRectF cellRect(int row, int worker) const;
    void paintColumn(QPainter &p, const Colors &c, int worker) const;
    qreal columnWidth(qreal width) const;
    qreal textWidth(const Row &row, qreal width) const;
    bool fitsOneLine(const Row &row, qreal width) const;
    /// The top of each row at this width, and then the bottom of the last.
    QList<qreal> edgesAt(qreal width) const;
    void paintRow(QPainter &p, const Colors &c, int row) const;
    State stateBefore(int row, int worker) const;
    qreal em() const { return fontMetrics().height(); }
    qreal gutter() const { return em() * 1.8; }
    qreal header() const { return em() * 1.9; }     ///< With one line of text.
    qreal rowHeight() const { return em() * 1.75; } ///< With one line of text.

    Enactment m_enactment;
    QList<Row> m_rows;
    QList<qreal> m_edges; ///< edgesAt() the current width.
    QStringList m_columns; ///< The workers' names.
    QString m_placeholder;
};

} // namespace retrylab
