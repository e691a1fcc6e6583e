#pragma once

#include "model/experiment/clientmode.h"

#include <QWidget>

class QLabel;
class QPushButton;
class QSpinBox;
class QToolButton;

namespace retrylab {

class ExperimentModel;
class GuaranteeRow;
class KillPointOutcomes;
class SegmentedControl;
class SettingsNotice;

/// The left column of the lab page: clients, design, kill point and synchronous level, then Run. Only the list of steps changes
/// its height, so Run stays in one place.
class SetupColumn : public QWidget
{
    Q_OBJECT

public:
    /// The models must outlive it.
    SetupColumn(ExperimentModel &settings, KillPointOutcomes &outcomes, const QString &workerProgram);

    /// Makes the primary button follow and trigger this action.
    void setRunAction(QAction *run);
    GuaranteeRow &guarantees() const { return *m_guarantees; }
    /// In a low window, the note about the level and the gaps between sections leave their room to the kill points.
    void setCompact(bool compact);
    void setPresenting(bool presenting);
    /// Under the cover, nothing tells which fault is set.
    void setCovered(bool isCovered);
    /// Whether the settings are those of an unchanged example.
    void setShowsExample(bool shows);
    /// While a question is open, its answers are the next thing to click, so Resume is not the primary button.
    void setAsking(bool isAsking);
    void setLevelsOffered(bool offered);
    void setMoreShown(bool shown);
    bool isMoreShown() const;

    /// Otherwise wrapped text would make the preferred height the minimum.
    bool hasHeightForWidth() const override { return false; }
    /// The width depends only on the font and the language.
    QSize sizeHint() const override { return minimumSizeHint(); }
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void adviceWanted();
    void levelsWanted();
    void moreToggled(bool shown);

protected:
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void chooseClients(int count, ClientMode mode);
    void showSettings();
    void showNotes();
    void nameLevelsLink();
    void retranslate();

    ExperimentModel &m_settings;
    const KillPointOutcomes &m_outcomes;
    QLabel *m_clientsTitle, *m_designTitle, *m_levelTitle, *m_levelNote;
    QSpinBox *m_count;
    QWidget *m_journalRow, *m_faults;
    SegmentedControl *m_clientMode, *m_journal, *m_level;
    SettingsNotice *m_notice;
    QPushButton *m_run;
    QToolButton *m_levels, *m_more, *m_reset;
    GuaranteeRow *m_guarantees;
    bool m_isPresenting = false, m_isCompact = false, m_showsExample = false, m_isCovered = false;
};

} // namespace retrylab
