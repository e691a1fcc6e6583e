#pragma once

#include "progress/progress.h"

#include <functional>
#include <optional>

namespace retrylab {

/// One user action. It is applied to whatever the file contains when it is saved, so it must capture by value.
struct ProgressEdit
{
    std::function<void(Progress &)> apply;
    /// If not empty, this edit supersedes a directly preceding edit of the same field.
    QString field;
    /// Whether it may replace a file that cannot be read, such as one from a newer version.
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
        std::optional<Error> error;
    };

    explicit ProgressFile(QString path, int lockWaitMs = 5'000);

    /// Locks the file, reads it, applies the edits and writes it back. Edits that cannot be saved are retried by the
    /// next call. Blocks on the disk and on the lock.
    State sync(const QList<ProgressEdit> &edits = {});

private:
    std::optional<Error> readAndWrite();
    Progress withUnsavedEdits() const;

    QString m_path;
    int m_lockWaitMs;
    Progress m_saved;
    QList<ProgressEdit> m_unsaved;
};

} // namespace retrylab
