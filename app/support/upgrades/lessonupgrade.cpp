#include "support/upgrades/lessonupgrade.h"

#include <QJsonArray>
#include <QJsonValue>
#include <QString>

namespace retrylab {

namespace {

constexpr int kFirstFormatWithMistakes = 3, kFirstFormatWithPlay = 4;

/// A solution listed only the fields that differ from the task's run.
QJsonObject solutionAsRun(QJsonObject solution, const QJsonValue &runId, const QJsonArray &runs)
{
    for (const QJsonValue value : runs) {
        const QJsonObject run = value.toObject();
        if (run.value(u"id") != runId)
            continue;
        for (auto field = run.begin(); field != run.end(); ++field) {
            if (!solution.contains(field.key()))
                solution.insert(field.key(), field.value());
        }
    }
    return solution;
}

QJsonObject upgradeBreakTask(QJsonObject task, const QJsonArray &runs)
{
    // The workers took turns by themselves, which the player now has to choose.
    QJsonArray use = task.value(u"use").toArray();
    if (const QString turns = QStringLiteral("turns"); !use.isEmpty() && !use.contains(turns))
        task.insert(u"use", use << turns);
    if (use.contains(QStringLiteral("clock")) || use.contains(QStringLiteral("deletion")))
        task.insert(u"resend", true);
    // It counted deviations from those turns, not decisions, and earned no star.
    if (!task.contains(u"play"))
        task.remove(u"acts");
    if (const QJsonObject solution = task.take(u"solution").toObject(); !solution.isEmpty())
        task.insert(u"solution", solutionAsRun(solution, task.value(u"break"), runs));
    return task;
}

} // namespace

QJsonObject upgradeLesson(QJsonObject lesson)
{
    lesson.remove(u"skill");
    QJsonArray questions = lesson.value(u"questions").toArray();
    if (lesson.value(u"format").toInt() >= kFirstFormatWithPlay || questions.isEmpty())
        return lesson;
    for (QJsonValueRef question : questions) {
        if (const QJsonObject task = question.toObject(); task.contains(u"break"))
            question = upgradeBreakTask(task, lesson.value(u"runs").toArray());
    }
    lesson.insert(u"questions", questions);
    return lesson;
}

QJsonObject lessonForChecksum(QJsonObject lesson)
{
    if (lesson.value(u"format").toInt() < kFirstFormatWithMistakes)
        return lesson;
    bool needsFormat2 = false;
    QJsonArray questions = lesson.value(u"questions").toArray();
    for (QJsonValueRef value : questions) {
        QJsonObject question = value.toObject();
        question.remove(u"mistakes");
        needsFormat2 = needsFormat2 || question.contains(u"offer");
        value = question;
    }
    for (const QJsonValue run : lesson.value(u"runs").toArray())
        needsFormat2 = needsFormat2 || run[u"schedule"].isString();
    lesson.remove(u"skill");
    lesson.remove(u"picture");
    lesson.remove(u"summaryRun");
    lesson.insert(u"questions", questions);
    lesson.insert(u"format", needsFormat2 ? 2 : 1);
    return lesson;
}

} // namespace retrylab
