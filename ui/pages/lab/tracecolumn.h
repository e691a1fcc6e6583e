#pragma once

#include <QWidget>

class QToolButton;
class QBoxLayout;
class QScrollArea;
class QTabBar;

namespace retrylab {

class CodePanel;
class CutOutcomeList;
class HeadlineBar;
class LayersView;
class LevelGridView;
class PanelToggles;
class PlaybackBar;
class PlaybackModel;
class RunViewer;
class TimelineView;

/// The middle column of the lab page: the headline, then the trace or what a tab shows in its place, then the playback controls.
class TraceColumn : public QWidget
{
    Q_OBJECT

public:
    enum Tab { Trace, Code, Storage, Levels };

    /// All arguments must outlive it.
    TraceColumn(PlaybackModel &playback, PanelToggles &toggles, const RunViewer &viewer);

    HeadlineBar &headline() const { return *m_headline; }
    TimelineView &timeline() const { return *m_timeline; }
    CodePanel &code() const { return *m_code; }
    LayersView &layers() const { return *m_layers; }
    CutOutcomeList &cutOutcomes() const { return *m_outcomes; }
    LevelGridView &grid() const { return *m_grid; }
    PlaybackBar &playbackBar() const { return *m_bar; }
    /// The first appears for traffic, and the second for any run with many attempts.
    QToolButton &earlierRunsButton() const { return *m_earlier; }
    QToolButton &histogramButton() const { return *m_histogram; }

    Tab currentTab() const;
    /// Where the headline and a caption go, unless a presentation shows them above all columns.
    QBoxLayout &header() const { return *m_header; }
    /// Puts the storage layers back after a slide has shown them beside the trace.
    void restoreLayers();
    /// A slide hides the buttons of a poll and those of the diagram.
    void setControlsShown(bool shown);
    /// A slide has no tabs, and lists the outcomes of a power cut only on request.
    void setOnSlide(bool isOnSlide, bool showsCutOutcomes);
    /// The grid gives away the outcomes, so it may have to wait for a prediction.
    void setLevelsOffered(bool offered);
    void setComparisonOffered(bool offered);

    /// Otherwise wrapped text would make the preferred height the minimum.
    bool hasHeightForWidth() const override { return false; }

Q_SIGNALS:
    void comparisonWanted();
    void tabChanged();

protected:
    void changeEvent(QEvent *event) override;

private:
    void chooseTab(int tab);
    void showTab();
    void showRunButtons();
    void retranslate();

    PlaybackModel &m_playback;
    PanelToggles &m_toggles;
    HeadlineBar *m_headline;
    QBoxLayout *m_header;
    QWidget *m_tabRow, *m_storage, *m_outcomeArea;
    QTabBar *m_tabs;
    QToolButton *m_histogram, *m_earlier, *m_compare;
    TimelineView *m_timeline;
    CodePanel *m_code;
    LayersView *m_layers;
    CutOutcomeList *m_outcomes;
    LevelGridView *m_grid;
    QScrollArea *m_gridArea;
    PlaybackBar *m_bar;
    bool m_isOnSlide = false, m_showsCutOutcomes = true;
};

} // namespace retrylab
