#include "course/progress/score.h"

#include "support/i18n/contexts.h"

#include <QSet>

#include <utility>

namespace retrylab {

QString Score::text() const
{
    if (answered() == 0)
        return LessonText::tr("No graded answers");
    return LessonText::tr("Score: %1 of %2 (first predictions: %3 of %4; puzzles solved: %5)")
        .arg(right())
        .arg(answered())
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

} // namespace retrylab
