#pragma once

#include "narration/killpointresults.h"

#include <QWidget>

namespace retrylab {

class RailView;

/// A picture of a design's steps in a row, followed by those of its relay, if it has one. It takes no input.
class RailRow : public QWidget
{
    Q_OBJECT

public:
    explicit RailRow(QWidget *parent = nullptr);

    void setDesign(const Design &design);
    const Design &design() const { return m_design; }
    void setKill(const Experiment &experiment);
    void setKillPointResults(const KillPointResults &fates);
    /// Puts the relay below the worker at any width.
    void setStacked(bool stacked);

    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();

    RailView *m_rail;
    RailView *m_relay;
    Design m_design;
    bool m_isStacked = false;
};

} // namespace retrylab
