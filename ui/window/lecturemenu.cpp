#include "window/lecturemenu.h"

#include "export/lecture/chapterlecture.h"
#include "export/lecturepages.h"
#include "pages/lecture/document/lecturedocument.h"
#include "window/files/labfiles.h"
#include "window/files/lecturefile.h"
#include "window/files/runfiles.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace retrylab {

LectureMenu::LectureMenu(QWidget *window, RunFiles &files, QString workerProgram)
    : QMenu(window), m_files(files), m_workerProgram(std::move(workerProgram)), m_actions(window, &LectureMenu::tr),
      m_export(new QMenu(this))
{
    m_presentSupplied = addEntry(*this, u"presentChapter"_s, QT_TR_NOOP("Present the supplied lecture"),
                                 QT_TR_NOOP("A question, a prediction and a live run for each topic"),
                                 [this] { prepareSupplied(Use::Present); });
    m_presentShort = addEntry(*this, u"presentShortChapter"_s, QT_TR_NOOP("Present the supplied lecture in 20 minutes"),
                              QT_TR_NOOP("The supplied lecture without its optional slides"),
                              [this] { prepareSupplied(Use::PresentShort); });
    addSeparator();
    addEntry(*this, u"addToLecture"_s, QT_TR_NOOP("Add to lecture"),
             QT_TR_NOOP("Add the finished run to the open lecture, or start a new lecture with it"),
             [this] { Q_EMIT addWanted(); })
        ->setShortcut(Qt::CTRL | Qt::Key_L);
    // The Lecture page offers the following.
    m_openSupplied = makeAction(u"editChapter"_s, QT_TR_NOOP("Open the supplied lecture"),
                                QT_TR_NOOP("Edit or export a copy of it on the Lecture page"),
                                [this] { prepareSupplied(Use::Edit); });
    m_resume = makeAction(u"resumeChapter"_s, QT_TR_NOOP("Resume the supplied lecture"),
                          QT_TR_NOOP("Present it again from the slide where you left it"), [this] { Q_EMIT resumeWanted(); });
    m_resume->setEnabled(false);
    m_new = makeAction(u"newLecture"_s, QT_TR_NOOP("New lecture"), QT_TR_NOOP("Start a lecture with a title slide"),
                       [this] { Q_EMIT newWanted(); });
    m_open = makeAction(u"openLecture"_s, QT_TR_NOOP("Open a lecture…"), QT_TR_NOOP("Open a file on the Lecture page"),
                        [this] { Q_EMIT fileWanted(); });
    m_saveAs = makeAction(u"saveLectureAs"_s, QT_TR_NOOP("Save the lecture as…"),
                          QT_TR_NOOP("Save the lecture under another name"), [this] { m_files.lecture().saveAs(); });
    m_close = makeAction(u"closeLecture"_s, QT_TR_NOOP("Close the lecture"), nullptr,
                         [this] { m_files.lecture().closeThen([] {}); });
    addExports();
    connect(&files.lecture().document(), &LectureDocument::replaced, this, &LectureMenu::retranslate);
}

QAction *LectureMenu::makeAction(const QString &id, const char *name, const char *tip, const std::function<void()> &act)
{
    QAction *action = m_actions.add({}, name, tip, act);
    action->setObjectName(id);
    return action;
}

QAction *LectureMenu::addEntry(QMenu &menu, const QString &id, const char *name, const char *tip,
                               const std::function<void()> &act)
{
    QAction *action = makeAction(id, name, tip, act);
    menu.addAction(action);
    return action;
}

void LectureMenu::addExports()
{
    const auto add = [this](const QString &id, const QString &kind, const char *name, const char *tip,
                            const QString &preset = {}) {
        addEntry(*m_export, id, name, tip, [this, kind, preset] { exportAs(kind, preset); });
    };
    add(u"exportSlides"_s, u"slides"_s, QT_TR_NOOP("Slides (PDF)…"),
        QT_TR_NOOP("16:9 slides, with a question and an answer for each run"));
    add(u"exportPowerPoint"_s, u"powerpoint"_s, QT_TR_NOOP("Slides (PowerPoint)…"),
        QT_TR_NOOP("The same slides, with text that you can edit. This needs Pandoc."));
    add(u"exportPage"_s, u"page"_s, QT_TR_NOOP("Web page…"), QT_TR_NOOP("One interactive page with all the runs"));
    m_export->addSeparator();
    add(u"exportWord"_s, u"word"_s, QT_TR_NOOP("Handout (Word)…"),
        QT_TR_NOOP("Each question with its answer and evidence, in a document that you can edit. This needs Pandoc."));
    add(u"exportWorksheet"_s, u"worksheet"_s, QT_TR_NOOP("Worksheet and answer key (PDF)…"),
        QT_TR_NOOP("Two files for printing"));
    add(u"exportNotes"_s, u"notes"_s, QT_TR_NOOP("Notes (Markdown)…"),
        QT_TR_NOOP("A folder of Markdown and figures, for Beamer or for your own template"));
    add(u"exportFigures"_s, u"figures"_s, QT_TR_NOOP("Folder of figures…"), QT_TR_NOOP("One PNG image for each run"));
    add(u"exportColumnFigures"_s, u"figures"_s, QT_TR_NOOP("Figures for a printed column…"),
        QT_TR_NOOP("One PNG image for each run, 85 mm wide"), u"column"_s);
    m_export->setToolTipsVisible(true);
}

LectureView::Services LectureMenu::pageServices() const
{
    return {.startNew = m_new,
            .openFile = m_open,
            .openSupplied = m_openSupplied,
            .presentSupplied = m_presentSupplied,
            .presentShort = m_presentShort,
            .resumeSupplied = m_resume,
            .save = m_files.saveLectureAction(),
            .saveAs = m_saveAs,
            .close = m_close,
            .exports = m_export,
            .recentFiles = LabFiles::recentLectures,
            .renderer = slidePages,
            .figureOf = [](const SavedRun &slide) { return figureContentOf(slide); }};
}

void LectureMenu::retranslate()
{
    const bool isOpen = m_files.lecture().document().isOpen();
    m_actions.retranslate();
    setTitle(tr("L&ecture"));
    m_export->setTitle(isOpen ? tr("The lecture") : tr("The supplied lecture"));
    m_saveAs->setEnabled(isOpen);
    m_close->setEnabled(isOpen);
}

void LectureMenu::prepareSupplied(Use use)
{
    if (!m_runner)
        m_runner = std::make_unique<ScratchRunner>(m_workerProgram, [this](const Error &error) { Q_EMIT m_files.failed(error); });
    Q_EMIT m_files.hintWanted(tr("Preparing the lecture…"));
    const auto deliver = [this, use](const Result<QList<SavedRun>> &runs) {
        m_runner->stop();
        if (!runs)
            return Q_EMIT m_files.failed(runs.error());
        Q_EMIT m_files.hintWanted({});
        Q_EMIT suppliedReady(*runs, use);
    };
    m_runner->start([deliver](const QString &folder, WorkerPool &pool, const BackgroundTask::Context &context) {
        return recordChapterLecture(folder, pool, [deliver, context](const Result<QList<SavedRun>> &runs) {
            context.post([deliver, runs] { deliver(runs); });
        });
    });
}

QString LectureMenu::askForPath(const QString &kind)
{
    if (kind == u"figures")
        return QFileDialog::getExistingDirectory(parentWidget(), tr("Folder for the figures"), m_files.folder());
    if (kind == u"notes")
        return QFileDialog::getExistingDirectory(parentWidget(), tr("Folder for the notes"), m_files.folder());
    if (kind == u"powerpoint")
        return m_files.pathFor(tr("Export the lecture"), u"slides.pptx"_s, tr("PowerPoint files (*.pptx)"));
    if (kind == u"word")
        return m_files.pathFor(tr("Export the lecture"), u"handout.docx"_s, tr("Word files (*.docx)"));
    if (kind == u"page")
        return m_files.pathFor(tr("Export the lecture"), u"lecture.html"_s, RunFiles::tr("Web pages (*.html)"));
    return m_files.pathFor(tr("Export the lecture"), kind + u".pdf"_s, tr("PDF files (*.pdf)"));
}

void LectureMenu::exportAs(const QString &kind, const QString &preset)
{
    const LectureDocument &lecture = m_files.lecture().document();
    if (lecture.isOpen() && lecture.count() == 0)
        return Q_EMIT m_files.hintWanted(tr("The lecture is empty, so there is nothing to export."));
    const QList<SavedRun> runs = lecture.slides();
    const QString path = askForPath(kind);
    if (path.isEmpty())
        return;
    const auto report = [this, kind, shown = QDir::toNativeSeparators(path)](const Result<QDateTime> &done) {
        if (!done)
            return Q_EMIT m_files.failed(done.error());
        const QString text = kind == u"worksheet" ? tr("Exported to %1. The answer key is beside it.") : tr("Exported to %1");
        Q_EMIT m_files.hintWanted(text.arg(shown));
    };
    m_files.trackExport(
        *LectureExporter::start(*this, parentWidget(), {runs, kind, path, m_files.lecture().path(), preset}, report));
}

} // namespace retrylab
