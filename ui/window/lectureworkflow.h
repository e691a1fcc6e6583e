#pragma once

#include "window/files/runfiles.h"

#include <memory>

namespace retrylab {

class GuaranteePrefetcher;
class LectureMenu;
class LectureView;
class MessageBar;
class PageRouter;
class Presentation;
class RunChangeBar;

/// Carries a lecture between its file, its page and the Lab: opening, adding a run, changing a slide's run, and presenting.
class LectureWorkflow : public QObject
{
    Q_OBJECT
public:
    LectureWorkflow(PageRouter &router, RunFiles &files, LectureMenu &menu, MessageBar &messages, QString workerProgram);
    ~LectureWorkflow() override;

    /// A file with slide texts opens on the Lecture page, and any other in the Lab.
    void open(const RunFiles::Contents &file);
    /// Replaces the open lecture without asking.
    void showLecture(const RunFiles::Contents &file, bool isSaved = true);

    /// Presents the lecture if its page is shown, or the saved runs that the Lab shows. Returns false if neither is.
    bool presentShownSlides();
    /// Call when the user turns to the Lecture page during a presentation.
    void turnToLecture();
    /// Call these around the end of the window's projector mode.
    void pausePresentation();
    void returnFromPresentation();
    /// Created on first use.
    Presentation &presentation();

Q_SIGNALS:
    /// Asks the window to enter or leave its projector mode.
    void projectorWanted(bool isOn);
    /// For the status bar, which unlike the message bar does not move the page's controls.
    void statusWanted(const QString &text);

private:
    enum class Presented { Nothing, Lecture, SavedRuns };

    void connectPage(LectureView *page);
    void noteReplaced();
    void editFile(const RunFiles::Contents &file);
    void addShownRun();
    void changeRun();
    void presentLecture(bool mayResume);

    PageRouter &m_router;
    RunFiles &m_files;
    LectureDocument &m_document;
    LectureMenu &m_menu;
    MessageBar &m_messages;
    QString m_workerProgram;
    RunFiles::Contents m_savedRuns; ///< The file that the Lab shows.
    std::unique_ptr<Presentation> m_presentation;
    std::unique_ptr<GuaranteePrefetcher> m_prefetcher;
    RunChangeBar *m_changeBar = nullptr;
    Presented m_presented = Presented::Nothing;
    int m_presentedRevision = -1; ///< Of the lecture, if that was presented last.
};

} // namespace retrylab
