#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QMap>
#include <QSet>
#include <QString>

#include <utility>

namespace retrylab {

struct GradeRecord;

/// Writes the feedback pages of one class, each under its own safe name. It replaces a student's earlier page, but neither
/// that of a namesake with another ID, nor any other file. A page without an ID may be a namesake's, so it keeps a copy of one
/// that shows another program.
class FeedbackFolder
{
public:
    explicit FeedbackFolder(QString path) : m_path(std::move(path)) {}

    /// Creates the folder if necessary, and writes the page atomically. Blocks on the disk.
    /// After an error in grading, it leaves an earlier page as it is.
    Result<> write(const GradeRecord &record);
    /// Packs the pages written so far for Moodle's "Upload multiple feedback files in a zip". Like the folder, the zip file
    /// keeps the earlier pages of other students. Returns its name, or nothing without Moodle.
    Result<QString> writeMoodleZip() const;

private:
    QString pageNameFor(const GradeRecord &record) const;

    QString m_path;
    QSet<QString> m_usedNames; ///< Case-folded, because some file systems ignore case.

    QMap<QString, QByteArray> m_moodlePages; ///< By their path in the zip file.
};

} // namespace retrylab
