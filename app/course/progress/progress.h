#pragma once

#include "course/lessons/answerrecord.h"
#include "course/lessons/lesson.h"
#include "course/progress/savedhandler.h"

#include <QDateTime>

namespace retrylab {

inline constexpr int kProgressFormat = 9;
inline constexpr qint64 kMaxProgressBytes = 10'000'000;
inline constexpr qsizetype kMaxProgressLessons = 2'000, kMaxAnswersPerLesson = 100;
/// In UTF-16 code units. Longer answers are truncated when they are recorded.
inline constexpr qsizetype kMaxAnswerLength = 10'000;
inline constexpr int kMaxStoredHints = 100, kMaxStoredAttempts = 1'000'000;

/// The content of an answer field, saved as it is entered.
struct AnswerDraft
{
    QString text;
    int hints = 0;
    QDateTime at; ///< The last edit, in UTC.
    bool operator==(const AnswerDraft &) const = default;
};

/// How a learner has worked on a task, up to the first solution.
struct TaskActivity
{
    int attempts = 0; ///< Plays started, or repairs tested.
    int hints = 0;
    bool viewedSolution = false;
    bool operator==(const TaskActivity &) const = default;
};

/// What a learner has answered, of all lessons. A value; it opens nothing by itself.
struct Progress
{
    QMap<QString, QMap<QString, AnswerRecord>> lessons; ///< By the lesson's id, then by the question's.
    /// The first answers to lessons that were begun again: with the solution seen, it is practice.
    QMap<QString, QMap<QString, AnswerRecord>> first;
    /// Predictions that have not been run yet, and repairs in progress. Never handed in.
    QMap<QString, QMap<QString, AnswerDraft>> drafts;
    /// The latest version of each written answer.
    QMap<QString, QMap<QString, AnswerDraft>> written;
    /// Also for tasks that are not solved.
    QMap<QString, QMap<QString, TaskActivity>> activity = {};
    /// The best version of the code for each assignment; see keepBestHandlers().
    SavedHandlers handlers = {};

    bool isEmpty() const { return lessons.isEmpty() && handlers.isEmpty(); }
    /// Of all assignments.
    QStringList passedStages() const;

    /// The latest text of a written answer; the recorded answer if it was never revised.
    QString lastText(const QString &lesson, const QString &question) const;

    int right(const Lesson &lesson) const;
    QMap<QString, AnswerRecord> firstAnswers(const QString &lesson) const { return first.value(lesson, lessons.value(lesson)); }
    int answered(const Lesson &lesson) const;
    /// To answer it again. What was answered first stays what counts. Written answers stay, to be revised.
    void startOver(const QString &lesson);
    /// A later answer does not replace the first: after a run, everyone knows.
    void note(const QString &lesson, const QString &question, const AnswerRecord &record);
    /// Of a task, what it took at best stays.
    void improve(const QString &lesson, const QString &question, const AnswerRecord &record);
    /// Adds the attempts, and keeps the greater amount of help. Ignored once the task is solved.
    void addActivity(const QString &lesson, const QString &question, const TaskActivity &more);
    /// Stores what is in an answer field. Ignored for a prediction that has already been graded.
    void enter(const QString &lesson, const Question &question, const AnswerDraft &draft);
    /// What the answer field shows when the lesson is opened.
    AnswerDraft entered(const QString &lesson, const Question &question) const;
    Progress ofLesson(const QString &lesson) const;

    QByteArray toJson() const;
    /// path is named in errors.
    static Result<Progress> fromJson(const QByteArray &json, const QString &path);
    /// Empty where there is no file. Waits for the disk, and so does save().
    static Result<Progress> load(const QString &path);
    /// Refuses to write what load() would refuse. Windows save through ProgressFile, which merges.
    Result<> save(const QString &path) const;
    bool operator==(const Progress &) const = default;
};

} // namespace retrylab
