#pragma once

#include "killpage/tablesizer.h"
#include "presentation/lecturestage.h"

#include <QList>
#include <QObject>

class QHBoxLayout;
class QToolButton;
class QVBoxLayout;

namespace retrylab {

class CaptionBar;
class ChoiceBar;
class CodePanel;
class CutOutcomeList;
class FileOpStrip;
class HeadlineBar;
class LayersView;
class LevelGridView;
class MatrixPanel;
class PageSplitter;
class RailDeck;
class SettingsDrawer;
class StoragePanel;
class TimelinePanel;
class WhyPanel;

/// The permanent panels of the lab page.
struct LabPanels
{
    HeadlineBar *headline;
    ChoiceBar *choices;
    SettingsDrawer *drawer;
    RailDeck *rails;
    FileOpStrip *fileOps;
    TimelinePanel *timeline;
    LevelGridView *grid;
    StoragePanel *storage;
    LayersView *layers;
    CutOutcomeList *outcomes;
    MatrixPanel *matrix;
    CodePanel *code;
    WhyPanel *why;
};

/// Arranges the panels of the lab page, decides which are visible, and saves that between sessions. It knows nothing about runs.
class LabLayout : public QObject, public LectureStage
{
    Q_OBJECT
public:
    /// How much of the page the tour has introduced. Each level includes the ones before it.
    enum class Parts { Timeline, Rail, Choices, All };

    /// Makes the panels children of `page`.
    LabLayout(QWidget &page, const LabPanels &panels);

    void setParts(Parts parts);
    void setPresenting(bool presenting);
    using LectureView = View;
    void setLectureView(View view) override;
    /// A run with many requests gets larger tables, at the expense of the headline and the timeline.
    void setManyRequests(bool many);
    /// The level grid replaces every panel that is about a single run.
    void setGridShown(bool shown);
    void showOutcomeTable();
    /// Places the list of saved runs at the left.
    void addRunList(QWidget *list) override;
    /// Places a caption below the headline.
    void addCaption(CaptionBar *caption) override;
    void setRunListOpen(bool open) override;
    /// Places a widget that replaces all the other panels for as long as it is not hidden.
    void addFullPageView(QWidget *view) override;
    /// Call after showing or hiding the full-page view or the second rail.
    void updateVisibility() override;

    QByteArray save() const;
    void restore(const QByteArray &state);
    void retranslate();

Q_SIGNALS:
    /// The button in a lecture's caption was clicked.
    void gridToggled(bool shown);

private:
    QWidget *makeCentre();
    QWidget *makeRight();
    void updateTableSize();

    QWidget &m_page;
    LabPanels m_panels;
    QVBoxLayout *m_outer;
    QHBoxLayout *m_body; ///< Everything below the choice bar.
    PageSplitter *m_columns, *m_rows;
    TableSizer m_tableSizer;
    QToolButton *m_tableButton, *m_codeButton, *m_detailsButton;
    CaptionBar *m_caption = nullptr;
    QWidget *m_railCard = nullptr, *m_gridArea = nullptr, *m_durability = nullptr;
    QWidget *m_runList = nullptr, *m_fullPageView = nullptr;
    QList<int> m_widthsWithoutCode; ///< Restored when the code panel closes, because opening it widens its column.
    std::pair<QList<int>, QList<int>> m_sizesWithoutLecture; ///< Of the columns and the rows.
    Parts m_parts = Parts::All;
    bool m_isPresenting = false;
    bool m_showsGrid = false;
    bool m_hasManyRequests = false;
    LectureView m_lectureView = LectureView::None;
    bool m_isRunListOpen = false;
};

} // namespace retrylab
