#pragma once

#include "classroom/results/nameencoding.h"
#include "classroom/results/submitter.h"
#include "course/progress/handin.h"

#include <stop_token>

namespace retrylab {

/// A class's hand-ins, with each learner's first answers.
struct Classroom
{
    struct Learner
    {
        QString name; ///< Unique in the class. Taken from the folder or file if none was typed.
        QString file; ///< See ClassFile::path.
        HandIn handIn;
        Submitter submitter = {};
    };
    struct Note
    {
        QString file;
        QString text;
    };
    QList<Learner> learners; ///< Sorted by name.
    QList<Note> notes;       ///< Files that need the teacher's attention: modified, resubmitted or without answers.

    int files = 0;   ///< All files examined, except system files and receipts.
    int skipped = 0; ///< Files that could not be read as hand-ins. Each has a note.
    UndecodedNames undecodedNames = {};

    /// Anonymises the class: numbers the learners and removes the file names and notes, which could identify them.
    Classroom withoutNames() const;
};

/// Reads the hand-ins in a folder or zip file. Waits for the disk.
/// Except for system files and receipts, every file ends up as a learner or in a note.
Result<Classroom> readClassroom(const QString &path, const QList<Lesson> &lessons, const std::stop_token &stop = {},
                                NameEncoding encoding = NameEncoding::Cp437);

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

/// The distribution of a class's answers to one question.
struct ClassAnswers : ClassQuestion
{
    struct Given
    {
        QString answer; ///< Empty if the run was made without a prediction.
        int learners = 0;
        bool right = false;
    };
    QString found; ///< The most common actual result of the learners' runs.
    int learners = 0, right = 0;
    QList<Given> given; ///< Most common first.

    /// The most common wrong answer; null if there is none.
    const Given *commonestMistake() const;
};
/// One entry per graded question that has answers, in the order of `lessons`. Questions from other lessons come last.
QList<ClassAnswers> answersOf(const Classroom &classroom, const QList<Lesson> &lessons);

/// Display texts in the current language. For a lesson that is not installed, they fall back to the hand-in's values.
QString lessonTitle(const ClassQuestion &answers, const QList<Lesson> &lessons);
QString questionText(const ClassQuestion &answers, const QList<Lesson> &lessons);
QString rightText(const ClassAnswers &answers, const QList<Lesson> &lessons);
/// The lesson's feedback on a wrong answer, in Markdown; empty if it has none.
QString answerToMistake(const ClassAnswers &answers, const QString &answer, const QList<Lesson> &lessons);
QString givenText(const ClassAnswers &answers, const QString &answer, const QList<Lesson> &lessons);

} // namespace retrylab
