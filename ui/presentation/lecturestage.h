#pragma once

class QWidget;

namespace retrylab {

class CaptionBar;

/// The page on which a lecture is shown. It takes ownership of the widgets that are added to it.
class LectureStage
{
public:
    /// A presented lecture has room for only one picture beside the tables.
    enum class View {
        None,
        Question, ///< The step diagram.
        Run,      ///< The timeline.
    };

    virtual ~LectureStage() = default;
    virtual void setLectureView(View view) = 0;
    virtual void addRunList(QWidget *list) = 0;
    virtual void setRunListOpen(bool open) = 0;
    virtual void addCaption(CaptionBar *caption) = 0;
    /// Adds a widget that replaces all the panels for as long as it is not hidden.
    virtual void addFullPageView(QWidget *view) = 0;
    /// Call after showing or hiding the full-page view.
    virtual void updateVisibility() = 0;
};

} // namespace retrylab
