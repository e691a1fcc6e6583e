#pragma once

#include <QJsonObject>
#include <QList>
#include <QMap>
#include <QString>

namespace retrylab {

/// An answer, draft or task activity, as far as it could be read.
struct ScannedEntry
{
    QString list; ///< The key of the list that contains it, such as "answers".
    QJsonObject fields;
    bool isDamaged = false;
    bool mayLackFields = false; ///< The damage is large enough to hide a whole field.
    bool isListGuessed = false;
};

struct ScannedLesson
{
    QString id; ///< Empty if it is unreadable.
    QList<ScannedEntry> entries;
    bool hasHole = false; ///< Unreadable text within or after the lesson may hide whole entries.
};

struct ScannedProgress
{
    double format = 0; ///< 0 if it is unreadable.
    /// Each field with code, by its name, as a JSON object of its own. It may be damaged.
    QMap<QString, QString> handlerJson;
    QList<ScannedLesson> lessons;
    bool hasSkippedText = false;
};

/// Reads the text of a progress file that need not be valid JSON. After unreadable text, it resumes at the next known key.
/// It never assigns an entry to a lesson across a hole that could hide the start of another lesson.
ScannedProgress scanProgress(const QString &text);

/// Whether the format has a field of this name, at any level.
bool isProgressKey(const QString &key);

} // namespace retrylab
