#include "course/progress/handin.h"

#include "course/lessons/course.h"
#include "storage/labfile/labfile.h"

namespace retrylab {

HandIn handInOf(const QList<Lesson> &lessons, const Progress &progress, const QString &name, const QDateTime &when)
{
    HandIn handIn{name, when.toUTC(), QStringLiteral(RETRYLAB_VERSION), sqliteVersion(), {}, {}};
    handIn.progress.handlers = progress.handlers;
    for (const Lesson &lesson : lessons) {
        auto answers = progress.firstAnswers(lesson.id);
        for (const Question &question : lesson.questions) {
            if (question.kind != Question::Kind::Explain)
                continue;
            const AnswerDraft last = progress.entered(lesson.id, question);
            if (!answers.contains(question.id) && !last.text.isEmpty()) // No run has recorded a first text.
                answers.insert(question.id, {last.text, {}, false, last.hints, last.at});
            else if (last.text != answers.value(question.id).answer)
                handIn.progress.written[lesson.id].insert(question.id, last);
        }
        if (progress.activity.contains(lesson.id))
            handIn.progress.activity.insert(lesson.id, progress.activity[lesson.id]);
        else if (answers.isEmpty())
            continue;
        handIn.progress.lessons.insert(lesson.id, answers);
        handIn.sums.insert(lesson.id, lesson.sum);
    }
    for (const QString &id : builtInCourse().wasOptional) {
        if (handIn.sums.contains(id))
            handIn.promotedLessons.insert(id);
    }
    return handIn;
}

} // namespace retrylab
