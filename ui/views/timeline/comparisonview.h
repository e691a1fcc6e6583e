#pragma once

#include "views/timeline/comparison.h"

#include <QFrame>

#include <memory>

namespace retrylab {

/// Shows a Comparison. It takes no keyboard focus, because a slider moves through both runs.
class ComparisonView : public QFrame
{
    Q_OBJECT
public:
    explicit ComparisonView(QWidget *parent = nullptr);

    void showRuns(const TraceAlignment &alignment, int columns);
    /// Points out the latest events to an audience.
    void setPointing(bool pointing);
    void setHighlightedAttempt(int run, int client, int tryNo);
    /// Null before the first showRuns().
    const Comparison *comparison() const { return m_comparison.get(); }

    QSize minimumSizeHint() const override { return QSize(14, 14) * fontMetrics().height(); }

Q_SIGNALS:
    void columnPicked(int column);
    void attemptPicked(int run, int client, int tryNo);

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;

private:
    QRectF diagramRect() const;
    void layOut();

    std::unique_ptr<Comparison> m_comparison;
    SceneFont m_font;
    std::array<SceneState, 2> m_states;
};

} // namespace retrylab
