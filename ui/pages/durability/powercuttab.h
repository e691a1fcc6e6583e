#pragma once

#include "session/pageview.h"

namespace retrylab {

class CommitView;
class LevelsView;

/// The page "Inside COMMIT". One view is a close-up of a commit with one setting; the other compares all settings.
class PowerCutTab : public PageView
{
    Q_OBJECT
public:
    /// Opens with the close-up.
    PowerCutTab(const QString &workerProgram, const FileSettings &settings, QWidget *parent = nullptr);

    void start() override;
    StartAction startAction() const override;
    void step(int by) override;
    /// For the visible view.
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void modelRequested();
    /// Asks to run the experiment on the lab page.
    void runRequested(const retrylab::Experiment &experiment);

private:
    void showOne();
    const Exportable &shown() const;

    CommitView *m_one;
    LevelsView *m_all;
};

} // namespace retrylab
