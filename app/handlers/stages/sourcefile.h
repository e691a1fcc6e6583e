#pragma once

#include "handlers/stages/versionstore.h"

namespace retrylab {

/// A source file that is edited both in the app and in other editors. A file that cannot be decoded is never overwritten.
struct SourceFile
{
    QString path;
    VersionStore versions;
    bool isRecreated = false; ///< If it is deleted, it is written again even without an edit.

    /// The student's file for an assignment, in the data folder.
    static SourceFile ofCourse(const Assignment &assignment = handlerAssignment());
    /// One of those, or a file of the user's. Its versions are in the data folder too.
    static SourceFile at(const QString &file);

    enum class Change {
        None,
        Saved,
        Loaded,   ///< Only the file had changed.
        Conflict, ///< Both had changed. The editor's text was saved, and the file's became a version.
        Created,
        Missing, ///< The file does not exist, and was not created.
    };
    struct Synced
    {
        Change change = Change::None;
        QString text; ///< What the editor should show.
    };
    /// Brings the file and an editor's `text` into agreement. `base` is the text on which they last agreed, and is empty at
    /// first. Whatever one side loses to the other becomes a version. Blocks.
    Result<Synced> sync(const QString &base, const QString &text) const;
    /// Keeps the file's contents as a version, and overwrites them. Blocks.
    Result<> replace(const QString &text) const;
};

} // namespace retrylab
