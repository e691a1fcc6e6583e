#pragma once

#include "course/progress/progress.h"

#include <functional>
#include <optional>

namespace retrylab {

/// One user action. It is applied to whatever the file contains when it is saved, so it must capture by value.
struct ProgressEdit
{
    std::function<void(Progress &)> apply;
    /// If not empty, this edit supersedes a directly preceding edit of the same field.
    QString field;
    /// Whether it may replace a file that cannot be read, such as one from a newer version. A copy is kept.
    bool discardsFile = false;
};

void appendEdit(QList<ProgressEdit> &edits, const ProgressEdit &edit);

/// A progress file shared between processes. Saving edits instead of snapshots means that an out-of-date window can
/// neither overwrite another window's answers nor restore answers that were deleted.
class ProgressFile
{
public:
    struct State
    {
        Progress progress; ///< Includes edits that could not be saved.
        Progress saved;
        bool hasUnsavedEdits = false;
        std::optional<Error> error;
        std::optional<Error> damage; ///< The file was damaged. Says where it is kept, and whether its backup was loaded.
    };

    explicit ProgressFile(QString path, int lockWaitMs = 5'000);

    /// Locks the file, reads it, applies the edits and writes it back. Edits that cannot be saved are retried by the
    /// next call. Keeps a backup, which replaces a damaged file; that file is kept aside. Blocks on the disk and on the lock.
    State sync(const QList<ProgressEdit> &edits = {});

private:
    void refreshBackup() const;
    QList<Error> readAndWrite(std::optional<Error> &damage);
    Result<QString> write(QStringView originalLabel);
    Progress withUnsavedEdits() const;

    QString m_path;
    int m_lockWaitMs;
    Progress m_saved;
    bool m_hasTriedBackup = false;
    QList<ProgressEdit> m_unsaved;
};

} // namespace retrylab
