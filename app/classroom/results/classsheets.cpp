#include "classroom/results/classsheets.h"

#include "course/lessons/course.h"
#include "course/progress/coursestatus.h"
#include "course/progress/score.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QHash>

#include <algorithm>

namespace retrylab {

namespace {

using For = Sheet::For;

Sheet sheetOf(const QString &name, const QList<Sheet::Column> &columns)
{
    Sheet sheet;
    sheet.name = name;
    sheet.columns = columns;
    return sheet;
}

/// The lessons that at least half the class has started. Only these can count as unfinished.
QList<Lesson> startedByHalfTheClass(const Classroom &classroom, const QList<Lesson> &lessons)
{
    QList<Lesson> started;
    for (const Lesson &lesson : lessons) {
        const auto learners = std::count_if(classroom.learners.cbegin(), classroom.learners.cend(),
                                            [&lesson](const Classroom::Learner &one) {
                                                return !one.handIn.progress.lessons.value(lesson.id).isEmpty() ||
                                                       one.handIn.progress.activity.contains(lesson.id);
                                            });
        if (2 * learners >= classroom.learners.size() && learners > 0)
            started << lesson;
    }
    return started;
}

} // namespace

Sheet questionsSheet(const Classroom &classroom, const QList<Lesson> &lessons)
{
    Sheet sheet = sheetOf(QStringLiteral("class-questions"),
                          {{QStringLiteral("lesson"), LessonText::tr("lesson"), For::Machines},
                           {QStringLiteral("title"), LessonText::tr("lesson")},
                           {QStringLiteral("question"), LessonText::tr("question"), For::Machines},
                           {QStringLiteral("text"), LessonText::tr("question")},
                           {QStringLiteral("answered"), LessonText::tr("responses")},
                           {QStringLiteral("right"), LessonText::tr("correct answers")},
                           {QStringLiteral("answer"), LessonText::tr("correct answer")},
                           {QStringLiteral("mistake"), LessonText::tr("most common mistake")},
                           {QStringLiteral("mistaken"), LessonText::tr("chosen by")}});
    for (const ClassAnswers &all : answersOf(classroom, lessons)) {
        const ClassAnswers::Given *mistake = all.commonestMistake();
        sheet.rows.append({all.lesson, lessonTitle(all, lessons), all.question, questionText(all, lessons), all.learners,
                           all.right, rightText(all, lessons),
                           mistake ? QVariant(givenText(all, mistake->answer, lessons)) : QVariant(),
                           mistake ? QVariant(mistake->learners) : QVariant()});
    }
    sheet.facts = {{QStringLiteral("files"), classroom.files},
                   {QStringLiteral("skipped"), classroom.skipped},
                   {QStringLiteral("learners"), int(classroom.learners.size())}};
    sheet.notes << LessonText::tr("Counts the first answer to each question and the best solution to each task. Learners: %1. "
                                  "Files: %2.")
                       .arg(classroom.learners.size())
                       .arg(classroom.files);
    return sheet;
}

Sheet learnersSheet(const Classroom &classroom, const QList<Lesson> &lessons)
{
    Sheet sheet = sheetOf(QStringLiteral("class-learners"),
                          {{QStringLiteral("learner"), LessonText::tr("learner")},
                           {QStringLiteral("file"), LessonText::tr("file")},
                           {QStringLiteral("answered"), LessonText::tr("answered")},
                           {QStringLiteral("right"), LessonText::tr("correct answers")},
                           {QStringLiteral("unfinished"), LessonText::tr("not finished (of those half the class started)")},
                           {QStringLiteral("stages_claimed"), LessonText::tr("stages claimed")},
                           {QStringLiteral("stage_names"), LessonText::tr("which stages")},
                           {QStringLiteral("assignments_claimed"), LessonText::tr("other assignments")},
                           {QStringLiteral("core_answered"), LessonText::tr("answered without practice")},
                           {QStringLiteral("core_right"), LessonText::tr("correct without practice")}});
    const QList<Lesson> started = startedByHalfTheClass(classroom, lessons);
    for (const Classroom::Learner &learner : classroom.learners) {
        const Score score = totalScore(lessons, learner.handIn.progress), core = coreScore(lessons, learner.handIn);
        QStringList unfinished;
        for (const Lesson &lesson : started) {
            if (hasFinishedPredecessors(lesson.id, lessons, learner.handIn.progress))
                continue;
            const auto answers = learner.handIn.progress.lessons.value(lesson.id);
            if (std::any_of(lesson.questions.cbegin(), lesson.questions.cend(), [&answers](const Question &one) {
                    return one.isTask() ? !answers.value(one.id).right : one.isGraded() && !answers.contains(one.id);
                }))
                unfinished << lesson.proseIn(Language::current()).title;
        }
        QStringList stages, others;
        for (const CourseStage &stage : builtInCourse().stages) {
            if (learner.handIn.progress.passedStages().contains(stage.id))
                (stage.assignment == kHandlerAssignmentId ? stages : others) << stage.text.title();
        }
        sheet.rows.append({learner.name, learner.file, score.answered(), score.right(), unfinished.join(QStringLiteral("; ")),
                           int(stages.size()), stages.join(QStringLiteral("; ")), others.join(QStringLiteral("; ")),
                           core.answered(), core.right()});
    }
    sheet.notes << LessonText::tr("“Not finished” covers only lessons that at least half the class has started.")
                << LessonText::tr("For a grade, use the last two columns, which leave out optional practice. They count a solved "
                                  "puzzle as a correct answer.")
                << LessonText::tr(
                       "Stages are shown as the learner’s app reported them. “retrylab grade” runs the code to verify them.");
    return sheet;
}

Sheet answersSheet(const Classroom &classroom, const QList<Lesson> &lessons)
{
    Sheet sheet = sheetOf(QStringLiteral("class-answers"),
                          {{QStringLiteral("learner"), LessonText::tr("learner")},
                           {QStringLiteral("lesson"), LessonText::tr("lesson")},
                           {QStringLiteral("question"), LessonText::tr("question")},
                           {QStringLiteral("answer"), LessonText::tr("prediction")},
                           {QStringLiteral("found"), LessonText::tr("actual result")},
                           {QStringLiteral("right"), LessonText::tr("correct")},
                           {QStringLiteral("hints"), LessonText::tr("hints")},
                           {QStringLiteral("at"), LessonText::tr("time")},
                           {QStringLiteral("last_answer"), LessonText::tr("last written answer")},
                           {QStringLiteral("attempts"), LessonText::tr("task attempts")},
                           {QStringLiteral("solution_viewed"), LessonText::tr("solution viewed")}});
    QHash<QString, qsizetype> positions;
    for (qsizetype i = lessons.size() - 1; i >= 0; --i)
        positions.insert(lessons[i].id, i);
    for (const Classroom::Learner &learner : classroom.learners) {
        const auto &all = learner.handIn.progress.lessons;
        QStringList order = all.keys();
        std::ranges::stable_sort(order, [&](const QString &a, const QString &b) {
            return positions.value(a, lessons.size()) < positions.value(b, lessons.size());
        });
        for (const QString &id : std::as_const(order)) {
            const auto answers = all.value(id);
            const auto tasks = learner.handIn.progress.activity.value(id);
            for (auto it = answers.cbegin(); it != answers.cend(); ++it) {
                const auto task = tasks.constFind(it.key());
                const bool isTask = task != tasks.cend();
                sheet.rows.append({learner.name, id, it.key(), it->answer, it->found.isEmpty() ? QVariant() : QVariant(it->found),
                                   it->found.isEmpty() ? QVariant() : QVariant(it->right), isTask ? task->hints : it->hints,
                                   it->at.toString(Qt::ISODate),
                                   it->isScored() ? QVariant() : QVariant(learner.handIn.progress.lastText(id, it.key())),
                                   isTask ? QVariant(task->attempts) : QVariant(),
                                   isTask ? QVariant(task->viewedSolution) : QVariant()});
            }
            for (auto task = tasks.cbegin(); task != tasks.cend(); ++task) {
                if (!answers.contains(task.key())) {
                    sheet.rows.append({learner.name, id, task.key(), QString(), QVariant(), false, task->hints, QVariant(),
                                       QVariant(), task->attempts, task->viewedSolution});
                }
            }
        }
    }
    return sheet;
}

Sheet notesSheet(const Classroom &classroom)
{
    Sheet sheet = sheetOf(QStringLiteral("class-files"),
                          {{QStringLiteral("file"), LessonText::tr("file")}, {QStringLiteral("note"), LessonText::tr("note")}});
    for (const Classroom::Note &note : classroom.notes)
        sheet.rows.append({note.file, note.text});
    return sheet;
}

} // namespace retrylab
