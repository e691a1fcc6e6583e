#include "window/lecturemenu.h"

#include "export/lecture/chapterlecture.h"
#include "pages/lab/presentation/runlist.h"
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
    const auto add = [this](QMenu &menu, const QString &id, const QKeySequence &key, const char *name, const char *tip,
                            const std::function<void()> &act) {
        QAction *action = m_actions.add(key, name, tip, act);
        action->setObjectName(id);
        menu.addAction(action);
    };
    add(*this, u"presentChapter"_s, {}, QT_TR_NOOP("Present the chapter"),
        QT_TR_NOOP("Start the supplied lecture: a question, a prediction and a live run for each topic"),
        [this] { openChapter(true); });
    add(*this, u"editChapter"_s, {}, QT_TR_NOOP("Edit a copy of the chapter"),
        QT_TR_NOOP("Open the supplied lecture as a new document"), [this] { openChapter(false); });
    addSeparator();
    add(*this, u"addToLecture"_s, Qt::CTRL | Qt::Key_L, QT_TR_NOOP("Add to lecture"),
        QT_TR_NOOP("Add the finished run to the open lecture, or start a new lecture with it"), [this] { Q_EMIT addWanted(); });
    add(*m_export, u"exportSlides"_s, {}, QT_TR_NOOP("Slides (PDF)…"),
        QT_TR_NOOP("16:9 slides, with a question and an answer for each run"), [this] { exportAs(u"slides"_s); });
    add(*m_export, u"exportPowerPoint"_s, {}, QT_TR_NOOP("Slides (PowerPoint)…"),
        QT_TR_NOOP("The same slides, with text that you can edit. This needs Pandoc."), [this] { exportAs(u"powerpoint"_s); });
    add(*m_export, u"exportWord"_s, {}, QT_TR_NOOP("Handout (Word)…"),
        QT_TR_NOOP("Each question with its answer and evidence, in a document that you can edit. This needs Pandoc."),
        [this] { exportAs(u"word"_s); });
    add(*m_export, u"exportNotes"_s, {}, QT_TR_NOOP("Notes (Markdown)…"),
        QT_TR_NOOP("A folder of Markdown and figures, for Beamer or for your own template"), [this] { exportAs(u"notes"_s); });
    add(*m_export, u"exportWorksheet"_s, {}, QT_TR_NOOP("Worksheet and answer key (PDF)…"), QT_TR_NOOP("Two files for printing"),
        [this] { exportAs(u"worksheet"_s); });
    add(*m_export, u"exportFigures"_s, {}, QT_TR_NOOP("Folder of figures…"), QT_TR_NOOP("One PNG image for each run"),
        [this] { exportAs(u"figures"_s); });
    add(*m_export, u"exportColumnFigures"_s, {}, QT_TR_NOOP("Figures for a printed column…"),
        QT_TR_NOOP("One PNG image for each run, 85 mm wide"), [this] { exportAs(u"figures"_s, u"column"_s); });
    add(*m_export, u"exportPage"_s, {}, QT_TR_NOOP("Web page…"), QT_TR_NOOP("One interactive page with all the runs"),
        [this] { exportAs(u"page"_s); });
    m_export->setToolTipsVisible(true);

    connect(&files.lecture(), &LectureFile::openChanged, this, &LectureMenu::retranslate);
}

void LectureMenu::retranslate()
{
    m_actions.retranslate();
    setTitle(tr("L&ecture"));
    m_export->setTitle(m_files.lecture().isOpen() ? tr("The lecture") : tr("The chapter’s lecture"));
}

void LectureMenu::openChapter(bool presents)
{
    if (!m_runner)
        m_runner = std::make_unique<ScratchRunner>(m_workerProgram, [this](const Error &error) { Q_EMIT m_files.failed(error); });
    Q_EMIT m_files.hintWanted(tr("Preparing the lecture…"));
    const auto deliver = [this, presents](const Result<QList<SavedRun>> &runs) {
        m_runner->stop();
        if (!runs)
            return Q_EMIT m_files.failed(runs.error());
        Q_EMIT m_files.hintWanted({});
        m_files.lecture().closeThen([this, presents, runs = *runs] { Q_EMIT chapterReady(runs, presents); });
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
    const RunList *list = m_files.lecture().list();
    if (list && list->isEmpty())
        return Q_EMIT m_files.hintWanted(tr("The lecture is empty, so there is nothing to export."));
    const QList<SavedRun> runs = list ? list->runs() : QList<SavedRun>();
    const QString path = askForPath(kind);
    if (path.isEmpty())
        return;
    const auto report = [this, kind, shown = QDir::toNativeSeparators(path)](const Result<QDateTime> &done) {
        if (!done)
            return Q_EMIT m_files.failed(done.error());
        const QString text = kind == u"worksheet" ? tr("Exported to %1. The answer key is beside it.") : tr("Exported to %1");
        Q_EMIT m_files.hintWanted(text.arg(shown));
    };
    const auto *exporter = LectureExporter::start(*this, parentWidget(), {runs, kind, path, m_files.lecture().path(), preset},
                                                  report);
    m_files.trackExport(*exporter);
    connect(exporter, &LectureExporter::cancelled, this,
            [this] { Q_EMIT m_files.hintWanted(tr("The export was cancelled. No file was changed.")); });
}

} // namespace retrylab
