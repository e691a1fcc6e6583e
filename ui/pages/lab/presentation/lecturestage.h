#pragma once

#include "export/runfile/slideoptions.h"

class QWidget;

namespace retrylab {

class CaptionBar;

/// The page on which a lecture is shown. It takes ownership of the widgets that are added to it.
class LectureStage
{
public:
    /// A presented lecture shows only what the class needs at the moment.
    enum class View {
        None,
        Question,   ///< The step diagram.
        Run,        ///< The panels that the slide's options select.
        Text,       ///< The text slide.
        Comparison, ///< The two runs of a step. The list of steps stays beside them.
    };

    /// What stands below the title.
    enum class Header {
        Full,     ///< The caption, the settings and the headline.
        Sentence, ///< Only the step's caption or conclusion.
        Headline, ///< Only the open question, or a result that the step has no conclusion for.
        WhatIf,   ///< One line that says what has changed, and the headline.
    };

    virtual ~LectureStage() = default;
    /// `options` select the panels of View::Run.
    virtual void setLectureView(View view, const SlideOptions &options) = 0;
    virtual void setHeader(Header header) = 0;
    virtual void addRunList(QWidget *list) = 0;
    virtual void setRunListOpen(bool open) = 0;
    /// A collapsed list takes only its own height, below the trace.
    virtual void setRunListCollapsed(bool collapsed) = 0;
    virtual void addCaption(CaptionBar *caption) = 0;
    virtual void addTextSlide(QWidget *slide) = 0;
    /// Adds a widget that replaces all the panels for as long as it is not hidden.
    virtual void addFullPageView(QWidget *view) = 0;
    /// Call after showing or hiding the full-page view.
    virtual void updateVisibility() = 0;
};

} // namespace retrylab
