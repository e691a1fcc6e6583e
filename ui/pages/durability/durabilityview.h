#pragma once

#include "session/commitsource.h"
#include "session/pageview.h"
#include "views/durability/commitviewer.h"

class QScrollArea;
class QToolButton;

namespace retrylab {

class CommitColumn;
class HeadlineBar;
class SafetyColumn;

/// The page "Durability": which synchronous level is safe, and why. It shows one commit at any power cut, between a CommitColumn
/// and a SafetyColumn.
class DurabilityView : public PageView
{
    Q_OBJECT
public:
    DurabilityView(const QString &workerProgram, const FileSettings &settings);

    /// Shows the worst cut of this journal mode and level.
    void setSettings(const FileSettings &settings);
    const ShownCommit &shown() const { return m_viewer.shown(); }
    /// Whether some setting is still being analysed.
    bool isBusy() const { return m_source.isBusy(); }

    void follow(const Experiment &shown, const Experiment &own) override;
    void start() override;
    StartAction startAction() const override { return StartAction::OnPage; }
    void step(int by) override;
    std::optional<SavedRun> presentedSlide() const override;
    QWidget *makeSlideSettings() override;
    QWidget *tools() const override;
    std::optional<SavedRun> asSlide() const override;
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void modelRequested();
    /// Asks to run the experiment on the lab page.
    void runRequested(const retrylab::Experiment &experiment);

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void requestAnalyses();
    void createKeys();
    void showWorstCut();
    void showHeadline();
    void fitColumns();
    void retranslate();

    FileSettings m_settings, m_labSettings;
    CommitSource m_source;
    CommitViewer m_viewer{false};
    CommitColumn *m_commit;
    SafetyColumn *m_safety;
    HeadlineBar *m_headline;
    QScrollArea *m_middle, *m_right;
    QToolButton *m_openInLab, *m_addToLecture;
};

} // namespace retrylab
