#pragma once

#include "durability/workload.h"
#include "experiment/experiment.h"
#include "run/pageview.h"

namespace retrylab {

class LevelsView;
class PowerCutView;

/// The page "Cut the power". One view shows what a power cut can leave with one setting; the other compares all settings.
class PowerCutTab : public PageView
{
    Q_OBJECT
public:
    /// Opens with the view for one setting.
    explicit PowerCutTab(const Workload &workload, QWidget *parent = nullptr);

    QAbstractButton *startButton() const override;
    QWidget *choices() const override;
    void step(int by) override;
    void showExample() override;
    /// For the visible view.
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void modelRequested();
    /// See PowerCutView::goOnRequested().
    void goOnRequested(const retrylab::DiskState &state, const retrylab::FileSettings &settings, const retrylab::PowerCut &cut);

private:
    void showOne();
    const Exportable &shown() const;

    PowerCutView *m_one;
    LevelsView *m_all;
};

} // namespace retrylab
