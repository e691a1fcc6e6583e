#include "pages/coding/editor/sourcesync.h"

#include "pages/coding/editor/codeeditor.h"

#include <QFileInfo>
#include <QGuiApplication>
#include <QSemaphore>

#include <memory>
#include <utility>

namespace retrylab {

namespace {

constexpr int kAutosaveMs = 400; ///< Also lets another editor finish a save that takes several steps.
constexpr int kSaveRetryMs = 5000;

} // namespace

SourceSync::SourceSync(CodeEditor &editor)
    : m_editor(editor), m_termination([this](const std::function<void()> &done) {
          QMetaObject::invokeMethod(
              this,
              [this, done] {
                  m_editor.finishComposing();
                  flush(done);
              },
              Qt::QueuedConnection);
      })
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] { sync(); });
    connect(&m_watcher, &QFileSystemWatcher::fileChanged, this, &SourceSync::schedule);
    connect(&m_watcher, &QFileSystemWatcher::directoryChanged, this, [this] {
        if (!m_error) // A failed save changes the directory too.
            schedule();
    });
    connect(&m_editor, &CodeEditor::codeChanged, this, [this] {
        schedule();
        Q_EMIT stateChanged();
    });
    // Some network file systems report no changes.
    connect(qApp, &QGuiApplication::applicationStateChanged, this, &SourceSync::schedule);
    connect(qApp, &QCoreApplication::aboutToQuit, this, &SourceSync::flushAndWait);
#ifndef QT_NO_SESSIONMANAGER
    connect(qApp, &QGuiApplication::commitDataRequest, this, &SourceSync::flushAndWait, Qt::DirectConnection);
#endif
}

SourceSync::~SourceSync()
{
    flush();
}

void SourceSync::open(const SourceFile &file, const QString &initialText)
{
    flush();
    if (hasEdits())
        m_earlier.insert(m_file.path, {m_file, m_base, editedText(), m_error});
    ++m_generation;
    m_file = file;
    m_initialText = initialText;
    m_base.clear();
    m_error.reset();
    m_isLoaded = m_isMissing = m_isBusy = false;
    m_editor.setPlainText({});
    if (m_earlier.contains(file.path)) {
        const Edits edits = m_earlier.value(file.path);
        m_editor.setPlainText(edits.text);
        m_earlier.remove(file.path);
        m_base = edits.base;
        m_error = edits.error;
        m_isLoaded = true;
    }
    if (const QStringList watched = m_watcher.files() + m_watcher.directories(); !watched.isEmpty())
        m_watcher.removePaths(watched);
    sync();
    Q_EMIT stateChanged();
}

bool SourceSync::isSaved() const
{
    return m_isLoaded && !m_error && !m_isMissing && m_editor.code() == m_base;
}

/// Whatever reaches the editor before the file has loaded is not an edit of that file.
QString SourceSync::editedText() const
{
    return m_isLoaded ? m_editor.code() : QString();
}

bool SourceSync::hasEdits() const
{
    const QString text = editedText();
    return text != m_base && (!m_base.isEmpty() || text != m_initialText);
}

QList<SourceSync::Edits> SourceSync::unsavedEdits() const
{
    QList<Edits> all = m_earlier.values();
    if (hasEdits())
        all.append({m_file, m_base, editedText(), m_error});
    return all;
}

void SourceSync::saveEarlierFiles()
{
    for (const Edits &edits : std::as_const(m_earlier)) {
        m_task.queueAlways([this, edits](const BackgroundTask::Context &context) {
            context.post([this, edits, result = edits.file.sync(edits.base, edits.text)] {
                const auto entry = m_earlier.find(edits.file.path);
                if (entry == m_earlier.end() || entry->text != edits.text)
                    return;
                if (result)
                    m_earlier.erase(entry);
                else
                    entry->error = result.error();
            });
        });
    }
}

void SourceSync::schedule()
{
    if (!m_file.path.isEmpty() && (!m_timer.isActive() || m_timer.interval() != kAutosaveMs))
        m_timer.start(kAutosaveMs);
}

void SourceSync::sync(std::function<void()> done)
{
    if (done)
        m_waiting << std::move(done);
    m_needsRepeat = std::exchange(m_isBusy, true);
    if (m_needsRepeat)
        return;
    m_timer.stop();
    saveEarlierFiles();
    m_task.queueAlways([this, file = m_file, base = m_base, text = editedText(),
                        generation = m_generation](const BackgroundTask::Context &context) {
        context.post([this, text, generation, result = file.sync(base, text)] {
            if (generation == m_generation)
                take(text, result);
        });
    });
}

void SourceSync::take(const QString &sent, const Result<SourceFile::Synced> &result)
{
    m_isBusy = false;
    m_error = result ? std::nullopt : std::optional(result.error());
    if (result)
        apply(sent, *result);
    else if (!m_timer.isActive())
        m_timer.start(kSaveRetryMs);
    watch();
    Q_EMIT stateChanged();
    if (m_needsRepeat)
        return sync();
    for (const auto &done : std::exchange(m_waiting, {}))
        done();
}

void SourceSync::apply(const QString &sent, const SourceFile::Synced &synced)
{
    using Change = SourceFile::Change;
    m_isMissing = synced.change == Change::Missing;
    if (m_isLoaded && synced.change == Change::Loaded && (m_editor.code() != sent || m_editor.isComposing()))
        return schedule(); // The user has typed meanwhile, so the next attempt will find a conflict.
    m_base = synced.text;
    if (m_isMissing && !m_isLoaded && !m_initialText.isEmpty()) {
        m_editor.setPlainText(m_initialText);
        m_needsRepeat = true;
    } else if (synced.change == Change::Loaded && m_isLoaded) {
        m_editor.replaceCode(synced.text);
    } else if (!m_isLoaded) {
        m_editor.setPlainText(synced.text);
    }
    m_isLoaded = true;
    if (synced.change == Change::Conflict)
        Q_EMIT conflicted();
}

/// A file that was replaced by a rename or deleted is no longer watched, so its folder is watched too.
void SourceSync::watch()
{
    for (const QString &path : {m_file.path, QFileInfo(m_file.path).absolutePath()}) {
        if (!(m_watcher.files() + m_watcher.directories()).contains(path) && m_watcher.addPath(path))
            schedule(); // It may have changed while it was not watched.
    }
}

void SourceSync::restore(const QString &text)
{
    if (const QString old = editedText(); !old.isEmpty() && old != text)
        addVersion({SourceVersion::Kind::Replaced, old.toUtf8()});
    m_editor.replaceCode(text);
    m_isLoaded = true; // A version can be edited and tested even if the file cannot be read.
    sync();
}

void SourceSync::addVersion(const SourceVersion &version)
{
    m_task.queueAlways([this, versions = m_file.versions, version](const BackgroundTask::Context &context) {
        if (const auto added = versions.add(version); !added)
            context.post([this, error = added.error()] { Q_EMIT versionFailed(error); });
    });
}

void SourceSync::listVersions(std::function<void(const QList<SourceVersion> &)> done)
{
    m_task.queueAlways([versions = m_file.versions, done = std::move(done)](const BackgroundTask::Context &context) {
        context.post([done, list = versions.list()] { done(list); });
    });
}

/// Saves without waiting for the result, which may never be delivered. `done` is called in another thread.
void SourceSync::flush(std::function<void()> done)
{
    if (m_file.path.isEmpty() && !done)
        return;
    m_task.queueAlways(
        [file = m_file, base = m_base, text = editedText(), done = std::move(done)](const BackgroundTask::Context &) {
            if (text != base && !file.sync(base, text))
                static_cast<void>(file.versions.add({SourceVersion::Kind::Unsaved, text.toUtf8()})); // Nobody is left to tell.
            if (done)
                done();
        });
}

/// The process may end as soon as this returns.
void SourceSync::flushAndWait()
{
    m_editor.finishComposing();
    const auto finished = std::make_shared<QSemaphore>();
    flush([finished] { finished->release(); });
    finished->tryAcquire(1, int(std::chrono::milliseconds(terminationGrace).count()));
}

} // namespace retrylab
