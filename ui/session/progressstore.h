#pragma once

#include "course/progress/progressfile.h"
#include "session/backgroundtask.h"

#include <QObject>

#include <functional>
#include <optional>

namespace retrylab {

/// A window's copy of the learner's progress. Edits take effect at once and are saved in a background thread.
class ProgressStore : public QObject
{
    Q_OBJECT
public:
    explicit ProgressStore(const QString &path, QObject *parent = nullptr);
    /// Saves the remaining edits.
    ~ProgressStore() override;

    const Progress &progress() const { return m_progress; }
    void edit(const ProgressEdit &change);
    /// These are edits with the Progress function of the same name.
    void enter(const QString &lesson, const Question &question, const AnswerDraft &draft);
    void note(const QString &lesson, const QString &question, const AnswerRecord &record);
    void addActivity(const QString &lesson, const QString &question, const TaskActivity &more);
    /// Stores a task's solution, unless the stored one is as good.
    void keepBest(const Lesson &lesson, const Question &question, const AnswerRecord &record);
    /// Reads what other windows have saved, then calls `done`, even after an error.
    void refresh(const std::function<void()> &done = [] {});
    /// Includes edits that are still being saved.
    bool hasUnsavedEdits() const { return !m_pending.isEmpty() || m_isSavingEdits || m_saveError; }
    Progress unsavedLessons() const;
    /// Set while edits remain that could not be saved.
    const std::optional<Error> &saveError() const { return m_saveError; }

Q_SIGNALS:
    /// The file contained changes that were not made through this object.
    void changedOnDisk(const retrylab::Progress &before);
    void failed(const retrylab::Error &error);
    /// Says where a damaged file is kept, and whether its backup was loaded.
    void damaged(const retrylab::Error &report);
    /// unsavedLessons() may have changed.
    void unsavedChanged();

private:
    void startSync();
    void finishSync(const ProgressFile::State &state);

    Progress m_progress, m_saved;
    QList<ProgressEdit> m_pending; ///< Not passed to m_file yet.
    QList<std::function<void()>> m_waiting;
    std::optional<Error> m_reported; ///< Prevents the same error from being reported for every keystroke.
    std::optional<Error> m_reportedDamage, m_saveError;
    bool m_isSyncing = false, m_isSavingEdits = false;
    ProgressFile m_file; ///< Belongs to the background thread while m_isSyncing is set.
    BackgroundTask m_task{QStringLiteral("progress")};
};

} // namespace retrylab
