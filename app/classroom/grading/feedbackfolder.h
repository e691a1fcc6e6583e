#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QMap>
#include <QSet>
#include <QString>

#include <utility>

namespace retrylab {

struct Grade;

/// Writes the feedback pages of one class, each under its own safe name. It replaces earlier feedback pages, but no other files.
class FeedbackFolder
{
public:
    explicit FeedbackFolder(QString path) : m_path(std::move(path)) {}

    /// Creates the folder if necessary, and writes the page atomically. After an error in grading, it leaves an earlier page as
    /// it is.
    /// Blocks on the disk.
    Result<> write(const Grade &grade);
    /// Packs the pages written so far for Moodle's "Upload multiple feedback files in a zip". Unless there is one for each of the
    /// `students`, the zip file gets another name, so that it replaces no complete one. Returns the name, or nothing without
    /// Moodle.
    Result<QString> writeMoodleZip(qsizetype students) const;

private:
    QString m_path;
    QSet<QString> m_usedNames; ///< Case-folded, because some file systems ignore case.
    qsizetype m_written = 0;
    QMap<QString, QByteArray> m_moodlePages; ///< By their path in the zip file.
};

} // namespace retrylab
