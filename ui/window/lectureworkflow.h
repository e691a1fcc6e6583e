#pragma once

#include "window/files/runfiles.h"
#include "window/pagerouter.h"

#include <memory>

namespace retrylab {

class GuaranteePrefetcher;
class LectureMenu;
class LectureView;
class MessageBar;
class PageSlide;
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

    /// Presents the lecture if its page is shown, the slide of another page, or the saved runs that the Lab shows. Returns false
    /// if there is nothing of the kind.
    bool presentShownSlides();
    /// Call when another page is shown during a presentation.
    void followPage();
    bool presentsPage() const { return m_presented == Presented::Page; }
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
    enum class Presented { Nothing, Lecture, Supplied, SavedRuns, Page };

    void connectPage(LectureView *page);
    void noteReplaced();
    void editFile(const RunFiles::Contents &file);
    void addShownRun();
    void changeRun();
    void prefetch(const QList<SavedRun> &slides);
    bool beginPresenting(Presented presented);
    void presentLecture(bool mayResume);
    void presentSupplied(bool mayResume);
    bool presentPage();
    void endPageSlide();
    void turnToLecture();
    void turnToLab();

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
    /// The supplied lecture is presented without being opened, so that the user's own lecture stays open.
    struct
    {
        QList<SavedRun> slides;
        int row = 0;
        bool isShort = false;
    } m_supplied;
    std::unique_ptr<PageSlide> m_pageSlide;
    PageRouter::Page m_pageOfSlide = PageRouter::Page::Lab;
    Presented m_presented = Presented::Nothing, m_lastPresented = Presented::Nothing;
    Presented m_interrupted = Presented::Nothing; ///< The lecture that the slide of a page has replaced.
    int m_presentedRevision = -1;                 ///< Of the lecture.
};

} // namespace retrylab
