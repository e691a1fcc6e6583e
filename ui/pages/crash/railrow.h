#pragma once

#include "narration/killpointresults.h"

#include <QWidget>

namespace retrylab {

class RailView;

/// The steps of one design in a row, followed by those of its relay, if it has one.
class RailRow : public QWidget
{
    Q_OBJECT
public:
    explicit RailRow(QWidget *parent = nullptr);

    void setDesign(const Design &design);
    const Design &design() const { return m_design; }
    void setTitleShown(bool shown);
    void setKill(const Experiment &experiment);
    /// The fault of the run on the page, or nothing if there is no run. A kill point that differs from it is drawn as pending.
    void setRunFault(const std::optional<Fault> &fault);
    /// Labels the design as that of the next run.
    void setPending(bool pending);
    void setKillPointResults(const KillPointResults &fates);
    void setCovered(bool covered);
    void setMoment(const Moment &moment, int activeWorker, bool showsRelay = true);
    void setPresenting(bool presenting);
    /// Puts the relay below the worker at any width.
    void setStacked(bool stacked);
    void retranslate();
    RailView &rail() { return *m_rail; }
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void killGapPicked(std::optional<int> gap);
    void relayKillGapPicked(std::optional<int> gap);
    /// A marker was clicked. `row` is an index into killPointCases().
    void resultPicked(int row);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();

    RailView *m_rail;
    RailView *m_relay;
    Design m_design;
    bool m_hasTitle = false;
    bool m_isPending = false;
    bool m_isStacked = false;
};

} // namespace retrylab
