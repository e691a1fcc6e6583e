#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QSet>
#include <QString>

#include <utility>

namespace retrylab {

/// Writes the feedback pages of one class, each under its own safe name. It replaces earlier feedback pages, but no other files.
class FeedbackFolder
{
public:
    explicit FeedbackFolder(QString path) : m_path(std::move(path)) {}

    /// Creates the folder if necessary, and writes the page atomically. Blocks on the disk.
    Result<> write(const QString &student, const QByteArray &page);

private:
    QString m_path;
    QSet<QString> m_usedNames; ///< Case-folded, because some file systems ignore case.
};

} // namespace retrylab
