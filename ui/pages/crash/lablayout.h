#pragma once

#include "pages/crash/presentation/lecturestage.h"
#include "widgets/lazypanel.h"

#include <QObject>

#include <optional>

class QHBoxLayout;
class QSplitter;

namespace retrylab {

class ChoiceBar;
class CodePanel;
class CutOutcomeList;
class FileOpStrip;
class GuaranteeRow;
class HeadlineBar;
class LayersView;
class LevelGridView;
class MatrixPanel;
class PanelToggles;
class RailDeck;
class SettingsDrawer;
class TableColumn;
class TimelinePanel;
class WhyPanel;

/// The panels of the lab page.
struct LabPanels
{
    HeadlineBar *headline;
    ChoiceBar *choices;
    SettingsDrawer *drawer;
    GuaranteeRow *guarantees;
    RailDeck *rails;
    FileOpStrip *fileOps;
    TimelinePanel *timeline;
    LevelGridView *grid;
    TableColumn *tables;
    LayersView *layers;
    CutOutcomeList *outcomes;
    MatrixPanel *matrix;
    CodePanel *code;
    LazyPanel<WhyPanel> *why;
};

/// Arranges the panels of the lab page, decides which are visible, and saves that between sessions. It knows nothing about runs.
///
///   result
///   set-up
///   lecture, More | guarantees
///                 | steps             | tables
///                 | what happened     | explanation
///                 | code              | storage layers, files
///
/// A presented lecture has its title and one sentence at the top, the trace on the left and the tables on the right. On request,
/// the set-up opens at the bottom, and the code or the explanation replaces the tables.
class LabLayout : public QObject, public LectureStage
{
    Q_OBJECT
public:
    /// Makes the panels children of `page`.
    LabLayout(QWidget &page, const LabPanels &panels, PanelToggles &toggles);

    void setPresenting(bool presenting);
    bool presentsLecture() const;
    /// Gives the caption the height that the other parts above the picture leave.
    void fitHeader();
    /// The level grid replaces every panel that is about a single run.
    void setGridShown(bool shown);

    void setLectureView(View view, const SlideOptions &options) override;
    void setHeader(Header header) override;
    void addRunList(QWidget *list) override;
    void setRunListOpen(bool open) override;
    void addCaption(CaptionBar *caption) override;
    void addTextSlide(QWidget *slide) override;
    void addFullPageView(QWidget *view) override;
    void updateVisibility() override;

    QByteArray save() const;
    void restore(const QByteArray &state);

Q_SIGNALS:
    /// The button in a lecture's caption was clicked.
    void gridToggled(bool shown);
    void exitWanted();
    /// presentsLecture() or PanelToggles::isWhatIfOpen() may have changed.
    void controlsMoved();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *makeCentre();
    bool layersReplaceTables() const;
    void placeTables();
    void fitColumns();
    void placePanels();
    void placeControls(bool showsRun);
    void fitStepDiagram();
    void fitRequestedPanels();

    LabPanels m_panels;
    PanelToggles &m_toggles;
    QVBoxLayout *m_outer;
    QHBoxLayout *m_body;    ///< Everything below the set-up.
    QVBoxLayout *m_content; ///< Beside the sidebar.
    QWidget *m_sidebar;
    QSplitter *m_columns;
    QWidget *m_guaranteeArea; ///< Hidden with the run, whatever the row itself shows.
    QWidget *m_aside;         ///< Holds the code or the explanation in a presentation.
    QWidget *m_outcomeArea;   ///< On a slide, the outcomes of a power cut appear with the set-up.
    CaptionBar *m_caption = nullptr;
    QWidget *m_railCard = nullptr, *m_gridArea = nullptr, *m_happened = nullptr;
    QWidget *m_runList = nullptr, *m_fullPageView = nullptr, *m_textSlide = nullptr;
    std::optional<double> m_chosenShare; ///< The tables' share of the width, once the user has dragged the divider.
    View m_lectureView = View::None;
    Header m_header = Header::Full;
    SlideOptions m_slideOptions;
    bool m_isPresenting = false;
    bool m_showsGrid = false;
    bool m_isRunListOpen = false;
};

} // namespace retrylab
