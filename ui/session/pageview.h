#pragma once

#include "export/runfile/runfile.h"
#include "model/history/moment.h"
#include "session/exportable.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QWidget>

class QBoxLayout;

namespace retrylab {

/// The base class of the window's pages. A page overrides only the features that it has.
class PageView : public QWidget, public Exportable
{
    Q_OBJECT
public:
    using QWidget::QWidget;

    enum class StartAction {
        Run,
        Test,
        Stop,
        OnPage, ///< The page has its own primary button, so the toolbar hides Run. Its key still works.
    };

    enum class ToolbarPlace { Top, Bottom, Hidden };

    /// Copies the lab settings that have changed since the last call. `shown` differs from `own` while the lab has
    /// borrowed an experiment.
    virtual void follow([[maybe_unused]] const Experiment &shown, [[maybe_unused]] const Experiment &own) {}
    /// Starts or stops the page's work. The toolbar's Run calls it.
    virtual void start() {}
    /// What start() does, which determines the label of the toolbar's button.
    virtual StartAction startAction() const { return StartAction::Run; }
    /// What a presentation shows in place of the page, if anything.
    virtual std::optional<SavedRun> presentedSlide() const { return std::nullopt; }
    /// A new row of fields for that slide, which the caller owns.
    virtual QWidget *makeSlideSettings() { return nullptr; }
    virtual ToolbarPlace toolbarPlace() const { return ToolbarPlace::Top; }
    /// Where the page wants the run controls. With null, they are beside the tabs.
    virtual QBoxLayout *runControlsPlace() const { return nullptr; }
    /// The page's own buttons beside the tabs, if any.
    virtual QWidget *tools() const { return nullptr; }
    /// Moves a presentation forward (1) or back (-1).
    virtual void step(int by) { Q_UNUSED(by) }
    /// The runs to save: none, one, or several that belong together.
    virtual QList<Recording> runs() const
    {
        const FigureContent content = figureContent();
        if (const auto &both = content.clock)
            return {both->recordingOf(0), both->recordingOf(1)};
        const auto run = content.schedule ? std::optional(content.schedule->recording) : content.run;
        return run ? QList{*run} : QList<Recording>();
    }
    /// What "Add to lecture" adds: by default, the page's only run, once it has ended.
    virtual std::optional<SavedRun> asSlide() const
    {
        const QList<Recording> shown = runs();
        return shown.size() == 1 && endOf(shown.constFirst()).hasEnded() ? std::optional(SavedRun{shown.constFirst()})
                                                                         : std::nullopt;
    }
    /// What Copy copies in place of the page's diagrams and tables, if anything.
    virtual QImage ownPicture() const { return {}; }
    FigureContent figureContent() const override { return {}; }
    QList<std::pair<QString, Sheet>> sheets() const override { return {}; }

Q_SIGNALS:
    void startActionChanged();
    void toolbarPlaceChanged();
    void presentedSlideChanged();
    void failed(const retrylab::Error &error);
    /// Asks to replay the experiment step by step on the lab page.
    void replayRequested(const retrylab::Experiment &experiment);
    /// Asks to play a failure from a table or row of guarantees on the lab page.
    void counterexampleRequested(const retrylab::Experiment &experiment);
    void addToLectureRequested();
    void lessonRequested(const QString &id);

protected:
    /// Sends a key press to the widget.
    static void press(QWidget *where, Qt::Key key)
    {
        QKeyEvent event(QEvent::KeyPress, key, Qt::NoModifier);
        QCoreApplication::sendEvent(where, &event);
    }
};

} // namespace retrylab
