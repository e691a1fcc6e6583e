#pragma once

#include "durability/workload.h"
#include "experiment/experiment.h"
#include "run/pageview.h"

namespace retrylab {

class LevelsView;
class PowerCutView;

/// The tab "Cut the power" with its two views: one setting and what a cut can leave there, or all settings side by side.
class PowerCutTab : public PageView
{
    Q_OBJECT
public:
    /// Opens with one setting.
    explicit PowerCutTab(const Workload &workload, QWidget *parent = nullptr);

    QAbstractButton *startButton() const override;
    QWidget *choices() const override;
    void step(int by) override;
    void showExample() override;
    /// Of the view that is shown.
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void modelRequested();
    /// As PowerCutView::goOnRequested().
    void goOnRequested(const retrylab::DiskState &state, const retrylab::FileSettings &settings, const retrylab::PowerCut &cut);

private:
    void showOne();
    const Exportable &shown() const;

    PowerCutView *m_one;
    LevelsView *m_all;
};

} // namespace retrylab
