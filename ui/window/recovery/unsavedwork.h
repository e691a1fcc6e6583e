#pragma once

#include "course/progress/progress.h"
#include "export/runfile/runfile.h"
#include "model/design/design.h"
#include "window/recovery/unsavedcode.h"

#include <QDateTime>
#include <QStringList>
#include <QVariantMap>

// A recovery folder holds work that could not be saved in its usual place, as one ordinary file for each part:
// lecture.retrylab (with lecture.json, which names its original), progress.json, design-N.json and
// the files of unsavedcode.h. The functions block on the disk.
namespace retrylab {

struct UnsavedWork
{
    QList<SavedRun> lecture;
    QString lecturePath;       ///< Empty if the lecture has no file yet.
    QDateTime lectureModified; ///< Of that file when it was last read or written. Invalid if Save must ask for a name.
    Progress answers;          ///< Only the lessons that have changed.
    QList<Design> designs;
    QVariantMap settings; ///< Only read: see readOldPreferences().
    QList<UnsavedCode> code = {};

    bool isEmpty() const
    {
        return lecture.isEmpty() && answers.isEmpty() && designs.isEmpty() && settings.isEmpty() && code.isEmpty();
    }
};

struct RecoveryFolder
{
    QString path;
    UnsavedWork work;
    QDateTime savedAt;
    QStringList readFiles; ///< Those whose contents are in `work`.
    QList<Error> errors;
    bool hasOriginalChanged = false; ///< The lecture's file has been changed or removed since.

    bool isEmpty() const { return work.isEmpty() && errors.isEmpty(); }
};

/// Creates the folder or updates it. A part that fails does not stop the others. Returns every error.
QList<Error> writeRecoveryFolder(const UnsavedWork &work, const QString &path);
/// Reads every part that it can.
RecoveryFolder readRecoveryFolder(const QString &path);
/// Removes the files that were read, and the folder unless an unreadable part remains.
void removeReadFiles(const RecoveryFolder &folder);

} // namespace retrylab
