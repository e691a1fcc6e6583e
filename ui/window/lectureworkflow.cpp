#include "window/lectureworkflow.h"

#include "pages/lab/bars/savedrunbar.h"
#include "pages/lab/presentation/captionbar.h"
#include "pages/lecture/document/lecturedocument.h"
#include "pages/lecture/presenting/guaranteeprefetcher.h"
#include "pages/lecture/presenting/presentation.h"
#include "pages/lecture/runchangebar.h"
#include "window/files/lecturefile.h"
#include "window/lecturemenu.h"
#include "window/messagebar.h"
#include "window/pages.h"
#include "window/pageslide.h"

#include <QFileInfo>

#include <algorithm>

namespace retrylab {

LectureWorkflow::LectureWorkflow(PageRouter &router, RunFiles &files, LectureMenu &menu, MessageBar &messages,
                                 QString workerProgram)
    : m_router(router), m_files(files), m_document(files.lecture().document()), m_menu(menu), m_messages(messages),
      m_workerProgram(std::move(workerProgram))
{
    router.setLectureMaker([this] {
        auto *page = new LectureView(m_document, m_workerProgram, m_menu.pageServices());
        connectPage(page);
        return page;
    });
    connect(&router, &PageRouter::addToLectureWanted, this, &LectureWorkflow::addShownRun);
    connect(&router, &PageRouter::labChosen, this, &LectureWorkflow::turnToLab);
    connect(&router, &PageRouter::labCreated, this, [this](LabView *lab) {
        connect(lab, &LabView::suppliedLectureWanted, this, [this] { m_menu.prepareSupplied(LectureMenu::Use::Present); });
        connect(lab, &LabView::savedRunsEditWanted, this, [this] { editFile(m_savedRuns); });
    });
    connect(&m_document, &LectureDocument::replaced, this, &LectureWorkflow::noteReplaced);
    connect(&menu, &LectureMenu::addWanted, this, &LectureWorkflow::addShownRun);
    connect(&menu, &LectureMenu::fileWanted, this,
            [this] { m_files.choose(tr("Open a lecture"), [this](const RunFiles::Contents &file) { editFile(file); }); });
    connect(&menu, &LectureMenu::newWanted, this, [this] {
        m_files.lecture().closeThen([this] {
            showLecture({{SavedRun()}, {}, {}});
            m_router.lecture().focusTitle();
        });
    });
    connect(&menu, &LectureMenu::resumeWanted, this, [this] { presentSupplied(true); });
    connect(&menu, &LectureMenu::suppliedReady, this, [this](const QList<SavedRun> &slides, LectureMenu::Use use) {
        if (use == LectureMenu::Use::Edit) {
            return m_files.lecture().closeThen([this, slides] {
                showLecture({slides, {}, {}});
                m_document.setName(lectureTitle(slides));
            });
        }
        pausePresentation();
        m_supplied = {slides, 0, use == LectureMenu::Use::PresentShort};
        presentSupplied(false);
    });
}

LectureWorkflow::~LectureWorkflow()
{
    m_pageSlide.reset();
    if (m_presentation && m_presentation->isActive()) // The Lab outlives its driver.
        m_presentation->pause();
}

void LectureWorkflow::connectPage(LectureView *page)
{
    connect(page, &LectureView::presentationWanted, this, [this] { presentLecture(true); });
    connect(page, &LectureView::runChangeWanted, this, &LectureWorkflow::changeRun);
    connect(page, &LectureView::newRunWanted, this, [this] {
        m_router.showPage(PageRouter::Page::Lab);
        m_messages.hint(tr("Run an experiment or an example to its end, and then click “Add to lecture”."));
    });
    connect(page, &LectureView::recentFileChosen, this,
            [this](const QString &path) { m_files.load(path, [this](const RunFiles::Contents &file) { editFile(file); }); });
    connect(page, &LectureView::importWanted, this, [this] {
        m_files.choose(tr("Add slides from a file"),
                       [this](const RunFiles::Contents &file) { m_document.insert(m_document.currentRow() + 1, file.runs); });
    });
}

void LectureWorkflow::noteReplaced()
{
    if (m_presented == Presented::Lecture) {
        m_presentation->pause();
        m_presented = Presented::Nothing;
        Q_EMIT projectorWanted(false);
    }
    if (std::exchange(m_presentedRevision, -1) >= 0 && m_lastPresented == Presented::Lecture)
        m_presentation->discard();
    prefetch(m_document.slides());
}

void LectureWorkflow::prefetch(const QList<SavedRun> &slides)
{
    if (!m_prefetcher)
        m_prefetcher = std::make_unique<GuaranteePrefetcher>(m_workerProgram);
    m_prefetcher->setSteps(slides);
}

void LectureWorkflow::open(const RunFiles::Contents &file)
{
    m_messages.clear();
    if (!std::ranges::all_of(file.runs, isPlainRun))
        return editFile(file);
    Q_EMIT projectorWanted(false);
    m_savedRuns = file;
    m_router.showPage(PageRouter::Page::Lab);
    m_router.lab().savedRuns().setRuns(file.runs);
    Q_EMIT m_files.runFileUsed(QFileInfo(file.path).absoluteFilePath());
}

void LectureWorkflow::editFile(const RunFiles::Contents &file)
{
    m_files.lecture().closeThen([this, file] { showLecture(file); });
}

void LectureWorkflow::showLecture(const RunFiles::Contents &file, bool isSaved)
{
    Q_EMIT projectorWanted(false);
    m_document.open(file.runs, isSaved);
    m_files.lecture().noteOpened(file.path, file.modified);
    m_router.showPage(PageRouter::Page::Lecture);
    m_router.lecture().hideAnswer(); // A lecture may be opened in front of the class.
}

void LectureWorkflow::addShownRun()
{
    const PageView *page = m_pageSlide ? &m_pageSlide->page() : m_router.pages().current();
    if (std::optional<SavedRun> slide = page ? page->asSlide() : std::nullopt) {
        if (SlideOptions options = slideOptions(*slide); std::exchange(options.isOptional, false))
            slide->options = options; // An example is optional only in the supplied lecture.
        m_document.insert(m_document.count(), {*slide});
        Q_EMIT statusWanted(tr("Added as slide %1. Edit it on the Lecture page.").arg(m_document.count()));
    } else if (!m_router.isLabShown()) {
        m_messages.hint(tr("Finish a run in the Lab, and add it from there."));
    } else if (m_router.lab().subject() == PageSubject::Grid) {
        m_messages.hint(tr("This grid cannot be a slide. Add a power-cut run instead: “Compare the levels” opens the grid while "
                           "you present it."));
    } else {
        m_messages.hint(tr("Only a finished run can be added to the lecture."));
    }
}

void LectureWorkflow::changeRun()
{
    if (!m_changeBar) {
        m_changeBar = new RunChangeBar(m_document, m_router.lab());
        connect(m_changeBar, &RunChangeBar::finished, this, [this](bool isReplaced) {
            m_router.showPage(PageRouter::Page::Lecture);
            if (isReplaced)
                m_messages.hint(tr("The slide has the new run. Check that its texts are still true."));
        });
    }
    m_router.showPage(PageRouter::Page::Lab);
    m_changeBar->begin();
}

Presentation &LectureWorkflow::presentation()
{
    if (!m_presentation)
        m_presentation = std::make_unique<Presentation>(m_router.lab());
    return *m_presentation;
}

bool LectureWorkflow::presentShownSlides()
{
    if (m_router.isLectureShown()) {
        presentLecture(false);
        return true;
    }
    if (!m_router.isLabShown() || !m_router.lab().showsSavedRun())
        return presentPage();
    const SavedRunBar &file = m_router.lab().savedRuns();
    beginPresenting(Presented::SavedRuns);
    presentation().start(file.runs(), file.currentRow());
    return true;
}

/// Shows the Lab in its projector mode. Returns whether that is still as it was when these slides were left.
bool LectureWorkflow::beginPresenting(Presented presented)
{
    m_router.showPage(PageRouter::Page::Lab);
    Q_EMIT projectorWanted(true);
    m_presented = presented;
    if (presented != Presented::Page)
        m_interrupted = Presented::Nothing;
    const bool isSame = std::exchange(m_lastPresented, presented) == presented;
    if (!isSame || presented == Presented::Supplied)
        m_router.lab().parts().layout.caption().setSkipsOptionalSteps(presented == Presented::Supplied && m_supplied.isShort);
    return isSame && presentation().canResume();
}

void LectureWorkflow::presentLecture(bool mayResume)
{
    if (!m_document.isOpen())
        return m_supplied.slides.isEmpty() ? m_menu.prepareSupplied(LectureMenu::Use::Present) : presentSupplied(mayResume);
    if (m_document.count() == 0)
        return m_messages.hint(tr("The lecture is empty, so there is nothing to present."));
    const bool canResume = beginPresenting(Presented::Lecture);
    const bool isUnchanged = std::exchange(m_presentedRevision, m_document.revision()) == m_document.revision();
    if (mayResume && canResume && isUnchanged && presentation().row() == m_document.currentRow())
        presentation().resume();
    else
        presentation().start(m_document.slides(), m_document.currentRow());
}

void LectureWorkflow::presentSupplied(bool mayResume)
{
    prefetch(m_supplied.slides);
    m_menu.offerToResume();
    if (beginPresenting(Presented::Supplied) && mayResume)
        presentation().resume();
    else
        presentation().start(m_supplied.slides, m_supplied.row);
}

/// Returns false if the page that is shown has no slide.
bool LectureWorkflow::presentPage()
{
    PageView *page = m_router.pages().current();
    if (!page || !page->presentedSlide())
        return false;
    if (m_presented == Presented::Lecture || m_presented == Presented::Supplied)
        m_interrupted = m_presented;
    pausePresentation();
    m_pageOfSlide = PageRouter::Page(m_router.pages().currentIndex());
    beginPresenting(Presented::Page);
    m_pageSlide = std::make_unique<PageSlide>(*page, m_router.lab(), presentation(), m_router.pages());
    return true;
}

void LectureWorkflow::endPageSlide()
{
    m_pageSlide.reset();
    if (presentsPage())
        m_presented = Presented::Nothing;
}

void LectureWorkflow::followPage()
{
    if (m_router.isLabShown())
        return;
    endPageSlide(); // Now, because the new page is about to copy the Lab's settings.
    const auto turn = [this] {
        if (!m_router.lab().playback().isPresenting())
            return;
        if (m_router.isLectureShown())
            turnToLecture();
        else
            presentPage();
    };
    QMetaObject::invokeMethod(this, turn, Qt::QueuedConnection);
}

void LectureWorkflow::turnToLecture()
{
    if (m_presented == Presented::Lecture || m_presented == Presented::Supplied)
        m_router.showPage(PageRouter::Page::Lab);
    else if (m_interrupted == Presented::Supplied)
        presentSupplied(true);
    else if (m_document.count() > 0)
        presentLecture(true);
}

void LectureWorkflow::turnToLab()
{
    endPageSlide();
    if (m_interrupted != Presented::Nothing)
        turnToLecture();
}

void LectureWorkflow::pausePresentation()
{
    if (presentsPage())
        return m_pageSlide.reset();
    if (m_presented == Presented::Nothing)
        return;
    m_presentation->pause();
    if (m_presented == Presented::Lecture)
        m_document.select(m_presentation->row());
    if (m_presented != Presented::Supplied)
        return;
    m_supplied.row = m_presentation->row();
    m_supplied.isShort = m_router.lab().parts().layout.caption().skipsOptionalSteps();
}

void LectureWorkflow::returnFromPresentation()
{
    const Presented presented = std::exchange(m_presented, Presented::Nothing);
    m_interrupted = Presented::Nothing;
    if (presented == Presented::Page)
        m_router.showPage(m_pageOfSlide);
    if (presented == Presented::SavedRuns && m_presentation->plannedRun())
        m_router.lab().savedRuns().pick(m_presentation->row());
    if ((presented == Presented::Lecture || presented == Presented::Supplied) && m_router.isLabShown())
        m_router.showPage(PageRouter::Page::Lecture);
    if (presented == Presented::Lecture && m_presentation->isBeforeAnswer())
        m_router.lecture().hideAnswer();
}

} // namespace retrylab
