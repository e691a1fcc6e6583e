#include "course/progress/coursestatus.h"

#include "course/lessons/course.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <algorithm>

namespace retrylab {

bool isLessonFinished(const Lesson &lesson, const Progress &progress)
{
    const auto answers = progress.firstAnswers(lesson.id), practice = progress.lessons.value(lesson.id);
    return std::ranges::all_of(lesson.questions, [&](const Question &question) {
        if (question.isTask())
            return answers.value(question.id).right;
        return !question.isGraded() || answers.contains(question.id) || practice.contains(question.id);
    });
}

int missedAnswers(const Lesson &lesson, const Progress &progress)
{
    auto latest = progress.firstAnswers(lesson.id);
    latest.insert(progress.lessons.value(lesson.id));
    return int(std::ranges::count_if(lesson.questions, [&latest](const Question &question) {
        return question.isGraded() && latest.contains(question.id) && !latest[question.id].right;
    }));
}

QString anotherReview(const Progress &progress, const QString &current)
{
    const QStringList ids = builtInCourse().furtherReviews();
    const auto open = std::ranges::find_if(ids, [&progress](const QString &id) { return progress.lessons.value(id).isEmpty(); });
    return open == ids.end() ? ids[(ids.indexOf(current) + 1) % ids.size()] : *open;
}

bool hasFinishedPredecessors(const QString &id, const QList<Lesson> &lessons, const Progress &progress)
{
    const auto isFinished = [&](const QString &replaced) {
        const auto lesson = std::ranges::find(lessons, replaced, &Lesson::id);
        return lesson != lessons.end() && isLessonFinished(*lesson, progress);
    };
    return std::ranges::any_of(builtInCourse().coreItems(), [&](const CourseItem &item) {
        return item.id == id && !item.replaces.isEmpty() && std::ranges::all_of(item.replaces, isFinished);
    });
}

bool CourseStatus::isLeft(const QString &id) const
{
    return std::ranges::find(left, id, &Item::id) != left.end();
}

QString CourseStatus::coreText() const
{
    return LessonText::tr("Core path: %1 of %2 done").arg(coreDone()).arg(coreItems);
}

QString CourseStatus::practiceText() const
{
    return LessonText::tr("Optional practice: %1 of %2 done").arg(practiceDone).arg(practiceItems);
}

CourseStatus courseStatusOf(const QList<Lesson> &lessons, const Progress &progress)
{
    const Course &course = builtInCourse();
    const auto lessonWith = [&lessons](const QString &id) {
        const auto found = std::ranges::find(lessons, id, &Lesson::id);
        return found == lessons.end() ? nullptr : &*found;
    };
    CourseStatus status;
    for (const CourseItem &item : course.coreItems()) {
        ++status.coreItems;
        const CourseStage *stage = course.stage(item.id);
        const Lesson *lesson = lessonWith(item.id);
        if (progress.passedStages().contains(item.id) || (lesson && isLessonFinished(*lesson, progress)) ||
            hasFinishedPredecessors(item.id, lessons, progress))
            continue;
        const QString title = lesson ? lesson->proseIn(Language::current()).title : item.id;
        status.left.append({item.id, stage ? course.stageTitle(*stage) : title});
        status.minutesLeft += item.minutes;
    }
    for (const QString &id : course.order().mid(status.coreItems)) {
        ++status.practiceItems;
        const Lesson *lesson = lessonWith(id);
        status.practiceDone += lesson && isLessonFinished(*lesson, progress) ? 1 : 0;
    }
    for (const SavedHandler &handler : progress.handlers)
        status.warnings.insert(handler.warnings);
    return status;
}

} // namespace retrylab
