#pragma once

#include "lessons/progress.h"

namespace retrylab {

/// What a learner hands in. The page for people has it as data, too, so that a class can be collected.
struct HandIn
{
    QString name; ///< As it was typed; may be empty.
    QDateTime at; ///< In UTC.
    QString program;
    QString sqlite;
    Progress progress;           ///< Of the lessons that were handed in.
    QMap<QString, QString> sums; ///< Of these, as they were then: Lesson::sum by the lesson's id.
    bool isAsWritten = true;     ///< Read back: nobody has changed the data. No seal: whoever knows how can make a new sum.

    /// Letters that could end the place where it stands, or that another encoding would spoil, are escaped.
    QByteArray toJson() const;
    /// path is named in errors.
    static Result<HandIn> fromJson(const QByteArray &json, const QString &path);
    bool operator==(const HandIn &) const = default;
};

HandIn handInOf(const QList<Lesson> &lessons, const Progress &progress, const QString &name, const QDateTime &when);

/// From a file of any of the formats that are handed in: HTML, Markdown, PDF. path is named in errors.
Result<HandIn> readHandIn(const QByteArray &file, const QString &path);

/// What the file is called that a PDF has in it.
inline constexpr char kHandInAttachment[] = "retrylab-hand-in.json";

} // namespace retrylab
