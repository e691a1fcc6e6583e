#pragma once

#include "course/progress/progress.h"

#include <QSet>

namespace retrylab {

/// A learner's submission. The readable report embeds it as JSON, so that a class's results can be collected.
struct HandIn
{
    QString name; ///< As typed; may be empty.
    QDateTime at; ///< In UTC.
    QString program;
    QString sqlite;
    Progress progress;           ///< Only the submitted lessons, and the code.
    QMap<QString, QString> sums; ///< Each lesson's checksum (Lesson::sum) at that time, by lesson ID.
    bool isAsWritten = true;     ///< The SHA-256 checksum matched on reading. Not a signature: anyone can recompute it.
    /// The submitted lessons that were on the core path at that time, but were optional in an earlier version.
    QSet<QString> promotedLessons = {};

    /// Escapes angle brackets and non-ASCII characters, so that the JSON survives embedding in HTML and re-encoding.
    QByteArray toJson() const;
    /// `path` is used only in error messages.
    static Result<HandIn> fromJson(const QByteArray &json, const QString &path);
    bool operator==(const HandIn &) const = default;
};

HandIn handInOf(const QList<Lesson> &lessons, const Progress &progress, const QString &name, const QDateTime &when);

/// Reads a hand-in from an HTML, Markdown or PDF file. `path` is used only in error messages.
Result<HandIn> readHandIn(const QByteArray &file, const QString &path);

/// The name of the JSON attachment in a PDF hand-in.
inline constexpr char kHandInAttachment[] = "retrylab-hand-in.json";

} // namespace retrylab
