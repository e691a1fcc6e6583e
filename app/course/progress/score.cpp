#include "course/progress/score.h"

#include "course/lessons/course.h"
#include "support/i18n/contexts.h"

#include <QSet>

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

namespace retrylab {

namespace {

std::optional<QDateTime> firstAnswerTime(const Progress &progress, const QString &lesson)
{
    const QList<AnswerRecord> answers = progress.firstAnswers(lesson).values();
    const auto first = std::ranges::min_element(answers, std::less(), &AnswerRecord::at);
    return first == answers.end() ? std::nullopt : std::optional(first->at);
}

} // namespace

QString Score::text() const
{
    if (answered() == 0)
        return LessonText::tr("No graded answers");
    return LessonText::tr("First predictions correct: %1 of %2 · Puzzles solved: %3 (without optional practice)")
        .arg(rightPredictions)
        .arg(predictions)
        .arg(solvedTasks);
}

Score totalScore(const QList<Lesson> &lessons, const Progress &progress)
{
    QSet<std::pair<QString, QString>> tasks;
    for (const Lesson &lesson : lessons) {
        for (const Question &question : lesson.questions) {
            if (question.isTask())
                tasks.insert({lesson.id, question.id});
        }
    }
    Score score;
    for (auto lesson = progress.lessons.keyBegin(); lesson != progress.lessons.keyEnd(); ++lesson) {
        const auto answers = progress.firstAnswers(*lesson);
        for (auto record = answers.cbegin(); record != answers.cend(); ++record) {
            if (!record->isScored())
                continue;
            if (record->right && tasks.contains({*lesson, record.key()})) {
                ++score.solvedTasks;
            } else {
                ++score.predictions;
                score.rightPredictions += record->right;
            }
        }
    }
    return score;
}

QStringList optionalLessonsOf(const HandIn &handIn)
{
    const QList<CourseItem> core = builtInCourse().coreItems();
    QStringList ids = builtInCourse().order().mid(core.size());
    for (const CourseItem &item : core) {
        const auto successor = firstAnswerTime(handIn.progress, item.id);
        for (const QString &replaced : item.replaces) {
            if (const auto time = firstAnswerTime(handIn.progress, replaced); time && (!successor || *time < *successor))
                ids.removeOne(replaced);
        }
    }
    for (const QString &id : builtInCourse().wasOptional) {
        if (!handIn.promotedLessons.contains(id) && !ids.contains(id))
            ids << id;
    }
    return ids;
}

Score coreScore(const QList<Lesson> &lessons, const HandIn &handIn)
{
    Progress core = handIn.progress;
    for (const QString &id : optionalLessonsOf(handIn))
        core.lessons.remove(id);
    return totalScore(lessons, core);
}

QString passedStagesText(const Progress &progress)
{
    const QList<CourseStage> &stages = builtInCourse().stages;
    const auto isPassed = [passed = progress.passedStages()](const CourseStage &stage) { return passed.contains(stage.id); };
    return LessonText::tr("Coding stages passed: %1 of %2").arg(std::ranges::count_if(stages, isPassed)).arg(stages.size());
}

} // namespace retrylab
