#pragma once

#include "export/runfile/slideoptions.h"

#include <QObject>

class QBoxLayout;
class QSplitter;

namespace retrylab {

class CaptionBar;
class ExperimentModel;
class PanelToggles;
class QuestionSteps;
class SettingsDrawer;
class SetupColumn;
class TableColumn;
class TraceColumn;

/// Places the three columns of the lab page, and saves the user's choices between sessions. It knows nothing about runs.
///
///   set-up | headline, trace | tables
///
/// The other settings open inside the middle column, so no column moves. A presentation puts the headline and the caption above
/// the columns, and shows the set-up only on request. The layout takes ownership of the widgets that are added to it.
class LabLayout : public QObject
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

    /// A presentation shows only what the class needs at the moment.
    enum class View {
        None,
        Question, ///< The steps with their fault, beside the diagram.
        Run,      ///< The panels that the slide's options select.
        Text,     ///< The text slide.
    };

    /// What stands below the title.
    enum class Header {
        Full,     ///< The caption, the settings and the headline.
        Sentence, ///< Only the step's caption or conclusion.
        Headline, ///< Only the open question, or a result that the step has no conclusion for.
        WhatIf,   ///< One line that says what has changed, and the headline.
    };

    /// Makes the columns children of `page`.
    LabLayout(QWidget &page, const Columns &columns, const ExperimentModel &settings, PanelToggles &toggles);

    void setPresenting(bool presenting);
    /// Whether the presentation has slides, whose caption takes the place of the toolbar.
    void setHasSlides(bool hasSlides);
    bool presentsLecture() const;

    /// `options` select the panels of View::Run.
    void setView(View view, const SlideOptions &options);
    void setHeader(Header header);
    /// Created on first use.
    CaptionBar &caption();
    bool hasCaption() const { return m_caption; }
    /// Adds a strip above the trace, which a presentation hides.
    void addBar(QWidget *bar);
    void addTextSlide(QWidget *slide);
    /// Adds a widget that replaces all the panels for as long as it is not hidden.
    void addFullPageView(QWidget *view);
    /// Call after showing or hiding the full-page view.
    void updateVisibility();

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
    void placeGuarantees();
    void placeStorage(bool isOnSlide);
    void showSteps(bool shown);
    void fitHeader();
    void fitColumns();

    QWidget &m_page;
    Columns m_columns;
    const ExperimentModel &m_settings;
    PanelToggles &m_toggles;
    QWidget *m_presentedHeader, *m_bars, *m_middle, *m_sidebar, *m_content;
    QWidget *m_stage; ///< The trace, and beside it the steps of a question.
    QSplitter *m_splitter;
    CaptionBar *m_caption = nullptr;
    QuestionSteps *m_steps = nullptr; ///< Created on first use.
    QWidget *m_fullPageView = nullptr, *m_textSlide = nullptr;
    std::optional<double> m_chosenShare; ///< The tables' share of the page's width, once the user has dragged the divider.
    View m_view = View::None;
    Header m_header = Header::Full;
    SlideOptions m_slideOptions;
    bool m_isPresenting = false, m_isOnSlide = false, m_hasSlides = false;
};

} // namespace retrylab
