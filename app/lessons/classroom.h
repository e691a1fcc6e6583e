#pragma once

#include "lessons/handin.h"

#include <stop_token>

namespace retrylab {

/// What a class has handed in: the first answers of each learner.
struct Classroom
{
    struct Learner
    {
        QString name; ///< Unique in the class. Taken from the folder or file if none was typed.
        QString file; ///< See ClassFile::path.
        HandIn handIn;
    };
    struct Note
    {
        QString file;
        QString text;
    };
    QList<Learner> learners; ///< By name.
    QList<Note> notes;       ///< What a teacher should know of a file: changed, handed in twice, or without answers.

    int files = 0;   ///< That were looked at.
    int skipped = 0; ///< Files that could not be read as hand-ins. Each has a note.

    /// The names become numbers, and the notes lose those that tell of somebody.
    Classroom withoutNames() const;
};

/// Reads the hand-ins in a folder or zip file. Every file ends up as a learner or in a note. Waits for the disk.
Result<Classroom> readClassroom(const QString &path, const QList<Lesson> &lessons, const std::stop_token &stop = {});

/// The IDs of a question and its lesson, which may not be on this computer.
struct ClassQuestion
{
    QString lesson;
    QString question;
};

/// What the learners wrote for one free-text question.
struct WrittenAnswers : ClassQuestion
{
    struct Text
    {
        QString learner;
        QString first;
        QString last;
    };
    QList<Text> texts;
};
/// Sorted by lesson ID and question ID.
QList<WrittenAnswers> writtenAnswersOf(const Classroom &classroom);

/// What a class has answered to one question, most of all first.
struct ClassAnswers : ClassQuestion
{
    struct Given
    {
        QString answer; ///< Empty: the run was made without a prediction.
        int learners = 0;
        bool right = false;
    };
    QString found; ///< What the runs showed, as most had it.
    int learners = 0, right = 0;
    QList<Given> given;

    /// The wrong answer that most have given; null: none.
    const Given *commonestMistake() const;
};
/// Of all graded questions that anybody has answered, in the order of these lessons; those of others follow.
QList<ClassAnswers> answersOf(const Classroom &classroom, const QList<Lesson> &lessons);

/// For people, in the present language. Of a lesson that is not here, what the file says.
QString lessonTitle(const ClassQuestion &answers, const QList<Lesson> &lessons);
QString questionText(const ClassQuestion &answers, const QList<Lesson> &lessons);
QString rightText(const ClassAnswers &answers, const QList<Lesson> &lessons);
/// The lesson's answer to a mistake, in Markdown; empty: it has none.
QString answerToMistake(const ClassAnswers &answers, const QString &answer, const QList<Lesson> &lessons);
QString givenText(const ClassAnswers &answers, const QString &answer, const QList<Lesson> &lessons);

} // namespace retrylab
