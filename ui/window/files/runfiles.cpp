#include "window/files/runfiles.h"

#include "pages/lab/presentation/runlist.h"
#include "session/backgroundtask.h"
#include "session/savedialog.h"
#include "window/files/lecturefile.h"

#include <QAction>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>
#include <QStandardPaths>

namespace retrylab {

namespace {

Result<QDateTime> modifiedAfter(const Result<> &written, const QString &path)
{
    if (!written)
        return written.error();
    return QFileInfo(path).lastModified();
}

} // namespace

RunFiles::RunFiles(QWidget *window, std::function<QList<Recording>()> shown)
    : QObject(window), m_window(window), m_shown(std::move(shown)), m_actions(window, &RunFiles::tr),
      m_lecture(new LectureFile(window, *this))
{
    m_saveLecture = m_actions.add({}, QT_TR_NOOP("Save lecture"), QT_TR_NOOP("Save all runs in the list, with their captions"),
                                  [this] { m_lecture->save(); });
    m_save = m_actions.add({}, QT_TR_NOOP("Save run…"), QT_TR_NOOP("Save the run on this page, including all its events"),
                           [this] { saveShown(false); });
    m_save->setObjectName(QStringLiteral("saveRun"));
    m_page = m_actions.add({}, QT_TR_NOOP("This run as a web page…"),
                           QT_TR_NOOP("Save this run, or the lecture it belongs to, as an interactive web page"),
                           [this] { saveShown(true); });
    m_page->setObjectName(QStringLiteral("savePage"));
    m_folder = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    connect(m_lecture, &LectureFile::openChanged, this, &RunFiles::updateActions);
    updateActions();
}

/// Ctrl+S saves the lecture while one is open, and otherwise the run on screen.
void RunFiles::updateActions()
{
    const bool hasLecture = m_lecture->isOpen();
    m_saveLecture->setEnabled(hasLecture);
    (hasLecture ? m_save : m_saveLecture)->setShortcut({});
    (hasLecture ? m_saveLecture : m_save)->setShortcut(QKeySequence::Save);
    retranslate();
}

void RunFiles::addTo(QMenu &menu)
{
    menu.addActions({m_save, m_saveLecture});
}

void RunFiles::openRuns(const QString &path)
{
    open(path, [this, path] { Q_EMIT failed({ErrorCode::BadArgument, tr("%1 contains no runs.").arg(path), {}}); });
}

void RunFiles::open(const QString &path, const std::function<void()> &otherwise)
{
    struct Loaded
    {
        QDateTime modified;
        Result<QList<SavedRun>> runs;
    };
    const auto load = [path]() -> std::optional<Loaded> {
        if (path.endsWith(u".retrylab", Qt::CaseInsensitive) && !QFileInfo::exists(path)) // It must not become a lab file.
            return Loaded{{}, Error{ErrorCode::FileMissing, path, {}}};
        if (!isRunFile(path))
            return std::nullopt;
        return Loaded{QFileInfo(path).lastModified(), loadRuns(path)};
    };
    BackgroundTask::run(*this, load, [this, path, otherwise](const std::optional<Loaded> &loaded) {
        if (!loaded)
            return otherwise();
        if (!loaded->runs)
            return Q_EMIT failed(loaded->runs.error());
        m_folder = QFileInfo(path).absolutePath();
        Q_EMIT opened(*loaded->runs, path, loaded->modified);
    });
}

void RunFiles::saveShown(bool asPage)
{
    QList<SavedRun> runs;
    for (const Recording &run : m_shown())
        runs.append({run});
    if (const RunList *lecture = m_lecture->list();
        asPage && lecture && lecture->current() && lecture->parentWidget()->isVisible())
        runs = lecture->runs();
    if (runs.isEmpty())
        return Q_EMIT hintWanted(tr("This page has no run to save."));
    const QString path = asPage ? pathFor(tr("Save as web page"), QStringLiteral("run.html"), tr("Web pages (*.html)"))
                                : askForRunFile(tr("Save run"), QStringLiteral("run.retrylab"));
    if (path.isEmpty())
        return;
    const auto isLectureFile = [path, lecturePath = m_lecture->path()] {
        return QFileInfo::exists(path) && QFileInfo(path) == QFileInfo(lecturePath);
    };
    BackgroundTask::run(*this, isLectureFile, [this, runs, path, asPage](bool isLecture) {
        const auto announce = [this, path](const Result<QDateTime> &saved) {
            if (saved)
                Q_EMIT runSaved(path);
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

QString RunFiles::askForRunFile(const QString &title, const QString &suggestion)
{
    return pathFor(title, suggestion, tr("Runs (*.retrylab)"));
}

void RunFiles::write(const QList<SavedRun> &runs, const QString &path, const Written &done)
{
    if (path.endsWith(u".html", Qt::CaseInsensitive)) // A browser could not show a run file.
        return writePage(runs, path, done);
    const auto save = [path, runs] { return modifiedAfter(saveRuns(runs, path), path); };
    BackgroundTask::run(*this, save, [this, path, done](const Result<QDateTime> &saved) {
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
    trackExport(*LectureExporter::start(*this, m_window, {runs, QStringLiteral("page"), path}, report));
}

void RunFiles::trackExport(const LectureExporter &exporter)
{
    ++m_exports;
    Q_EMIT exportingChanged(true);
    connect(&exporter, &LectureExporter::ended, this, [this] { Q_EMIT exportingChanged(--m_exports > 0); });
}

} // namespace retrylab
