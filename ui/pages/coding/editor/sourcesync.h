#pragma once

#include "handlers/stages/sourcefile.h"
#include "session/backgroundtask.h"
#include "support/platform/termination.h"

#include <QFileSystemWatcher>
#include <QMap>
#include <QTimer>

namespace retrylab {

class CodeEditor;

/// Keeps an editor and its file in agreement: saves edits, loads outside edits, and keeps earlier versions. It also saves when it
/// is destroyed and when the program ends, so the editor must outlive it.
class SourceSync : public QObject
{
    Q_OBJECT
public:
    /// Text that has not reached its file.
    struct Edits
    {
        SourceFile file;
        QString base, text;
        std::optional<Error> error; ///< Set once a save has failed.
    };

    explicit SourceSync(CodeEditor &editor);
    ~SourceSync() override;

    /// Saves the previous file first. If the new one does not exist, it is created from a non-empty `initialText`.
    void open(const SourceFile &file, const QString &initialText = {});
    /// Empty before open().
    QString path() const { return m_file.path; }
    bool isLoaded() const { return m_isLoaded; }
    bool isSaved() const;
    bool isMissing() const { return m_isMissing; }
    /// Why the last attempt to read or write failed.
    const std::optional<Error> &error() const { return m_error; }
    /// Those of the open file, and of earlier files that could not be saved.
    QList<Edits> unsavedEdits() const;

    /// Calls `done` once the editor and the file agree, or the attempt has failed. Also retries the earlier files.
    void sync(std::function<void()> done = {});
    /// Keeps the editor's text as a version, and replaces it.
    void restore(const QString &text);
    void addVersion(const SourceVersion &version);
    void listVersions(std::function<void(const QList<SourceVersion> &)> done);

Q_SIGNALS:
    void stateChanged();
    /// The editor and the file had both changed. The file's text is now a version.
    void conflicted();
    void versionFailed(const retrylab::Error &error);

private:
    QString editedText() const;
    bool hasEdits() const;
    void saveEarlierFiles();
    void schedule();
    void take(const QString &sent, const Result<SourceFile::Synced> &result);
    void apply(const QString &sent, const SourceFile::Synced &synced);
    void watch();
    void flush(std::function<void()> done = {});
    void flushAndWait();

    CodeEditor &m_editor;
    SourceFile m_file;
    QString m_initialText;
    QString m_base; ///< The text on which the editor and the file last agreed.
    std::optional<Error> m_error;
    QMap<QString, Edits> m_earlier; ///< By path. They return to the editor if their file is opened again.
    bool m_isLoaded = false, m_isMissing = false;
    bool m_isBusy = false, m_needsRepeat = false;
    int m_generation = 0; ///< Counts the files opened, to recognise results for an earlier one.
    QList<std::function<void()>> m_waiting;
    QTimer m_timer;
    QFileSystemWatcher m_watcher;
    BackgroundTask m_task{QStringLiteral("source")};
    TerminationHook m_termination;
};

} // namespace retrylab
