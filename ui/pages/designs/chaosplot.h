#pragma once

#include "session/exportable.h"

#include <QWidget>

namespace retrylab {

struct Colors;

/// Kills and how the requests ended, as lines over the time since the start.
class ChaosPlot : public QWidget
{
    Q_OBJECT
public:
    explicit ChaosPlot(QWidget *parent = nullptr);

    void clear();
    void add(double seconds, const ChaosTotals &totals);
    void setSamples(const QList<ChaosSample> &samples);
    const QList<ChaosSample> &samples() const { return m_samples; }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    struct Line
    {
        std::optional<Verdict> verdict; ///< None: the kills.
        QColor ink;
    };
    static double valueOf(const Line &line, const ChaosTotals &totals);
    QList<Line> lines(const Colors &colors) const;
    void paintGrid(QPainter &p, const Colors &c, const QRectF &area, double seconds, double most) const;
    void paintEnds(QPainter &p, const Colors &c, const QList<Line> &lines, const QRectF &area, double most) const;
    void describe();

    QList<ChaosSample> m_samples; ///< Thinned out when there are more than a screen has columns.
    qsizetype m_stride = 1;
    qsizetype m_given = 0;
};

} // namespace retrylab
