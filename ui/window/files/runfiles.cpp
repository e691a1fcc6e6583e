#include "window/files/runfiles.h"

#include "pages/lecture/document/lecturedocument.h"
#include "session/backgroundtask.h"
#include "session/savedialog.h"
#include "support/files/atomicwrite.h"
#include "window/files/lecturefile.h"

#include <QAction>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>
#include <QStandardPaths>
#include <QTimer>

#include <atomic>
#include <memory>

namespace retrylab {

namespace {

Result<QDateTime> modifiedAfter(const Result<> &written, const QString &path)
{
    if (!written)
        return written.error();
    return QFileInfo(path).lastModified();
}

Error cancellation()
{
    return {ErrorCode::BadArgument, RunFiles::tr("Cancelled. No file was changed."), {}};
}

} // namespace

RunFiles::RunFiles(QWidget *window, LectureDocument &lecture, std::function<QList<SavedRun>(bool)> shown)
    : QObject(window), m_window(window), m_shown(std::move(shown)), m_actions(window, &RunFiles::tr),
      m_lecture(new LectureFile(window, lecture, *this))
{
    m_saveLecture = m_actions.add({}, QT_TR_NOOP("Save lecture"), QT_TR_NOOP("Save all the slides in one file"),
                                  [this] { m_lecture->save(); });
    m_save = m_actions.add({}, QT_TR_NOOP("Save run…"), QT_TR_NOOP("Save the run on this page, including all its events"),
                           [this] { saveShown(false); });
    m_save->setObjectName(QStringLiteral("saveRun"));
    m_page = m_actions.add({}, QT_TR_NOOP("This run as a web page…"),
                           QT_TR_NOOP("Save this run, or on the Lecture page the whole lecture, as an interactive web page"),
                           [this] { saveShown(true); });
    m_page->setObjectName(QStringLiteral("savePage"));
    m_folder = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    connect(&lecture, &LectureDocument::replaced, this, &RunFiles::updateActions);
    updateActions();
}

/// Ctrl+S saves the lecture while one is open, and otherwise the run on screen.
void RunFiles::updateActions()
{
    const bool hasLecture = m_lecture->document().isOpen();
    m_saveLecture->setEnabled(hasLecture);
    (hasLecture ? m_save : m_saveLecture)->setShortcut({});
    (hasLecture ? m_saveLecture : m_save)->setShortcut(QKeySequence::Save);
    retranslate();
}

void RunFiles::addTo(QMenu &menu)
{
    menu.addActions({m_save, m_saveLecture});
}

void RunFiles::load(const QString &path, const Loaded &done, const std::function<void()> &otherwise)
{
    const auto read = [path]() -> std::optional<Result<Contents>> {
        if (path.endsWith(u".retrylab", Qt::CaseInsensitive) && !QFileInfo::exists(path)) // It must not become a lab file.
            return Error{ErrorCode::FileMissing, path, {}};
        if (!isRunFile(path))
            return std::nullopt;
        const QDateTime modified = QFileInfo(path).lastModified();
        const Result<QList<SavedRun>> runs = loadRuns(path);
        return runs ? Result<Contents>(Contents{*runs, path, modified}) : runs.error();
    };
    QObject *task = startTask(tr("Opening…"));
    connect(this, &RunFiles::cancelWanted, task, [task] { delete task; });
    BackgroundTask::run(*task, read, [this, task, path, done, otherwise](const std::optional<Result<Contents>> &contents) {
        delete task;
        if (!contents && otherwise)
            return otherwise();
        if (!contents)
            return Q_EMIT failed({ErrorCode::BadArgument, tr("%1 contains no runs.").arg(path), {}});
        if (!*contents)
            return Q_EMIT failed(contents->error());
        m_folder = QFileInfo(path).absolutePath();
        done(**contents);
    });
}

void RunFiles::choose(const QString &title, const Loaded &done)
{
    const QString path = QFileDialog::getOpenFileName(m_window, title, m_folder, tr("Lectures and runs (*.retrylab *.html)"));
    if (!path.isEmpty())
        load(path, done);
}

void RunFiles::saveShown(bool asPage)
{
    const QList<SavedRun> runs = m_shown(asPage);
    if (runs.isEmpty())
        return Q_EMIT hintWanted(tr("This page has no run to save."));
    const QString path = asPage ? pathFor(tr("Save as web page"), QStringLiteral("run.html"), tr("Web pages (*.html)"))
                                : pathFor(tr("Save run"), QStringLiteral("run.retrylab"), tr("Runs (*.retrylab)"));
    if (path.isEmpty())
        return;
    const auto isLectureFile = [path, lecturePath = m_lecture->path()] {
        return QFileInfo::exists(path) && QFileInfo(path) == QFileInfo(lecturePath);
    };
    BackgroundTask::run(*this, isLectureFile, [this, runs, path, asPage](bool isLecture) {
        const auto announce = [this, path](const Result<QDateTime> &saved) {
            if (saved)
                Q_EMIT runFileUsed(path);
        };
        if (isLecture)
            Q_EMIT failed(
                {ErrorCode::BadArgument,
                 tr("Not saved: this run would replace the open lecture %1. Choose another name, or use “Save lecture”.")
                     .arg(QDir::toNativeSeparators(path)),
                 {}});
        else if (asPage)
            writePage(runs, path, [](const Result<QDateTime> &) {});
        else
            write(runs, path, announce);
    });
}

QString RunFiles::pathFor(const QString &title, const QString &name, const QString &filter)
{
    QString path = askForSavePath(m_window, title, QDir(m_folder).filePath(name), filter);
    if (!path.isEmpty())
        m_folder = QFileInfo(path).absolutePath();
    return path;
}

void RunFiles::write(const QList<SavedRun> &runs, const QString &path, const Written &done)
{
    if (path.endsWith(u".html", Qt::CaseInsensitive)) // A browser could not show a run file.
        return writePage(runs, path, done);
    const auto isDecided = std::make_shared<std::atomic<bool>>(); // Either the writing or a cancellation comes first.
    const auto save = [path, runs, isDecided]() -> Result<QDateTime> {
        const Result<QByteArray> bytes = runFileData(runs, path);
        if (isDecided->exchange(true))
            return cancellation();
        return modifiedAfter(bytes ? writeWhole(path, *bytes) : bytes.error(), path);
    };
    QObject *task = startTask(tr("Saving…"));
    connect(this, &RunFiles::cancelWanted, task, [this, task, isDecided, done] {
        if (isDecided->exchange(true))
            return;
        delete task;
        Q_EMIT hintWanted(cancellation().text());
        done(cancellation());
    });
    BackgroundTask::run(*task, save, [this, task, path, done](const Result<QDateTime> &saved) {
        delete task;
        if (saved)
            Q_EMIT hintWanted(tr("Saved to %1").arg(QDir::toNativeSeparators(path)));
        else
            Q_EMIT failed(saved.error());
        done(saved);
    });
}

void RunFiles::writePage(const QList<SavedRun> &runs, const QString &path, const Written &done)
{
    const auto report = [this, path, done](const Result<QDateTime> &saved) {
        if (saved)
            Q_EMIT hintWanted(tr("Web page saved to %1").arg(QDir::toNativeSeparators(path)));
        else
            Q_EMIT failed(saved.error());
        done(saved);
    };
    const auto *exporter = LectureExporter::start(*this, m_window, {runs, QStringLiteral("page"), path}, report);
    trackExport(*exporter);
    connect(exporter, &LectureExporter::cancelled, this, [done] { done(cancellation()); });
}

void RunFiles::trackExport(const LectureExporter &exporter)
{
    const QString text = tr("Exporting…");
    showActivity(text);
    connect(&exporter, &LectureExporter::progressed, this, &RunFiles::progressed);
    connect(&exporter, &LectureExporter::ended, this, [this, text] { endActivity(text); });
    connect(&exporter, &LectureExporter::cancelled, this, [this] { Q_EMIT hintWanted(cancellation().text()); });
    connect(this, &RunFiles::cancelWanted, &exporter, &LectureExporter::cancel);
}

void RunFiles::showActivity(const QString &text)
{
    Q_EMIT activityChanged(m_activities.emplaceBack(text));
}

void RunFiles::endActivity(const QString &text)
{
    m_activities.removeOne(text);
    Q_EMIT activityChanged(m_activities.value(m_activities.size() - 1));
}

/// The owner of a background task, to be deleted when that ends. Most end so soon that a message would only flicker.
QObject *RunFiles::startTask(const QString &text)
{
    constexpr int kQuietMs = 1000;
    auto *task = new QObject(this);
    QTimer::singleShot(kQuietMs, task, [this, task, text] {
        showActivity(text);
        connect(task, &QObject::destroyed, this, [this, text] { endActivity(text); });
    });
    return task;
}

} // namespace retrylab
