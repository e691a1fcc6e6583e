#pragma once

#include "course/lessons/lesson.h"

#include <QStringList>

namespace retrylab {

/// Reads the folder of a lesson: lesson.json, and en.md, ko.md or both. It may come from anywhere: what is wrong with it is
/// an error that names the file, the place and the reason. Nothing that it names is opened.
Result<Lesson> readLesson(const QString &folder);
/// The same from what is in the files. prose: by language; files are named as in folder.
Result<Lesson> lessonFromTexts(const QString &folder, const QByteArray &json, const QMap<QString, QString> &prose);

/// The newest lesson.json that can be read. 2 has "schedule" and "offer", 3 has "mistakes", 4 has "play" and "limit",
/// 5 has a repair's "leaseSeconds". 7 has the verdict "reused-id".
inline constexpr int kLessonFormat = 9;

/// Lessons in the order of their folders' names, and what is wrong with the others.
struct LessonShelf
{
    QList<Lesson> lessons;
    QList<Error> errors;
};
QString builtInLessons(); ///< Their folder.
/// Makes a folder with a lesson to be changed, and a guide. The folder must not exist, or be empty.
Result<> makeLesson(const QString &folder);
/// directory has a folder for each lesson, or is one itself.
LessonShelf readLessons(const QString &directory);

} // namespace retrylab
