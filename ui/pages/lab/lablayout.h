#pragma once

#include "pages/lab/presentation/lecturestage.h"

#include <QObject>

class QBoxLayout;
class QSplitter;

namespace retrylab {

class ExperimentModel;
class PanelToggles;
class QuestionDiagram;
class SettingsDrawer;
class SetupColumn;
class TableColumn;
class TraceColumn;

/// Places the three columns of the lab page, and saves the user's choices between sessions. It knows nothing about runs.
///
///   set-up | headline, trace | tables
///
/// The other settings and the list of a lecture's steps open inside the middle column, so no column moves. A presentation puts
/// the headline and the caption above the columns, and shows the set-up only on request.
class LabLayout : public QObject, public LectureStage
{
    Q_OBJECT

public:
    struct Columns
    {
        SetupColumn *setup;
        TraceColumn *trace;
        TableColumn *tables;
        SettingsDrawer *drawer;
    };

    /// Makes the columns children of `page`.
    LabLayout(QWidget &page, const Columns &columns, const ExperimentModel &settings, PanelToggles &toggles);

    void setPresenting(bool presenting);
    bool presentsLecture() const;

    void setLectureView(View view, const SlideOptions &options) override;
    void setHeader(Header header) override;
    void addRunList(QWidget *list) override;
    void setRunListOpen(bool open) override;
    void setRunListCollapsed(bool collapsed) override;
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
    /// presentsLecture() may have changed, or whether the set-up is open in a presentation.
    void controlsMoved();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void placeHeader();
    void placeStorage(bool isOnSlide);
    void showDiagram(bool shown);
    void fitHeader();
    void fitColumns();

    QWidget &m_page;
    Columns m_columns;
    const ExperimentModel &m_settings;
    PanelToggles &m_toggles;
    QWidget *m_presentedHeader, *m_middle, *m_sidebar, *m_content;
    QSplitter *m_splitter;
    CaptionBar *m_caption = nullptr;
    QuestionDiagram *m_diagram = nullptr; ///< Created on first use.
    QWidget *m_runList = nullptr, *m_fullPageView = nullptr, *m_textSlide = nullptr;
    std::optional<double> m_chosenShare; ///< The tables' share of the page's width, once the user has dragged the divider.
    View m_lectureView = View::None;
    Header m_header = Header::Full;
    SlideOptions m_slideOptions;
    bool m_isPresenting = false, m_isOnSlide = false;
    bool m_isRunListOpen = false, m_isRunListCollapsed = false;
};

} // namespace retrylab
