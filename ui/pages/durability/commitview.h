#pragma once

#include "pages/durability/commitmodel.h"
#include "session/exportable.h"
#include "session/failedwork.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace retrylab {

class CutOutcomeList;
class HeadlineBar;
class LayersView;
class PhaseTree;
class PlainCombo;

/// The close-up of one COMMIT: its file operations, and what a power cut after each of them leads to.
class CommitView : public QWidget, public Exportable
{
    Q_OBJECT
public:
    explicit CommitView(const QString &workerProgram, QWidget *parent = nullptr);

    /// Records the commit with these settings.
    void setSettings(const FileSettings &settings);
    /// Simulates the selected power cut again.
    void runAgain();
    QWidget *phases() const;
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void allRequested(const retrylab::FileSettings &current);
    void modelRequested();
    void runRequested(const retrylab::Experiment &experiment);

protected:
    void changeEvent(QEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    std::optional<CommitModel::CutPoint> cut() const;
    void selectOutcome(int outcome);
    void showRun();
    void retranslate();

    FailedWork m_failure{[this] { setSettings(m_model.settings()); }};
    CommitModel m_model;
    HeadlineBar *m_headline;
    QLabel *m_journalTitle, *m_synchronousTitle;
    PlainCombo *m_journal, *m_synchronous;
    QPushButton *m_open, *m_all, *m_about;
    PhaseTree *m_phases;
    LayersView *m_layers;
    CutOutcomeList *m_outcomes;
    int m_outcome = 0;
};

} // namespace retrylab
