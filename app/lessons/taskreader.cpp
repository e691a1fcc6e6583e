#include "lessons/taskreader.h"

#include "i18n/contexts.h"
#include "lessons/runreader.h"
#include "lessons/tasks.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kMaxTaskFaults = 20, kMaxTaskMoves = 3;
constexpr qsizetype kMaxTaskSteps = 64;

QList<Step> readSteps(JsonFields &fields, const char16_t *key)
{
    QList<Step> steps;
    for (const auto &[element, at] : fields.list(key, kMaxTaskSteps)) {
        const auto step = stepFromId(element.toString());
        if (step && stepsToBuildFrom().contains(*step))
            steps << *step;
        else
            fields.refuse(key, LessonText::tr("unknown step “%1”").arg(element.toString().left(80)));
    }
    return steps;
}

} // namespace

/// "use": ["kill"], "acts": 1, "solution": {"kill": "before-reply"}
void readBreak(const Lesson &lesson, const QJsonArray &runs, JsonFields &fields, Question &question)
{
    Task &task = question.task;
    for (const auto &[element, at] : fields.list(u"use", kMaxTaskFaults)) {
        if (const auto fault = faultKindFromId(element.toString()))
            task.means << *fault;
        else
            fields.refuse(u"use", LessonText::tr("unknown value “%1”").arg(element.toString().left(80)));
    }
    if (task.means.isEmpty())
        fields.refuse(u"use", LessonText::tr("a task must list at least one allowed action"));
    task.fewest = int(fields.number(u"acts", 1, kMaxTaskFaults, 0));
    const QJsonObject solution = fields.value(u"solution").toObject();
    if (solution.isEmpty())
        return; // The solution is optional: a search can find one.
    const auto given = std::find_if(lesson.runs.cbegin(), lesson.runs.cend(),
                                    [&](const LessonRun &one) { return one.id == question.wanted.fact.run; });
    if (given == lesson.runs.cend())
        return; // The unknown run is reported elsewhere.
    QJsonObject merged = runs.at(given - lesson.runs.cbegin()).toObject();
    for (auto it = solution.begin(); it != solution.end(); ++it)
        merged[it.key()] = it.value();
    task.solution = readRun(merged, fields.place() + QStringLiteral(".solution"), fields.problems());
    task.solution.id = question.id;
    task.solution.experiment.sharedRequest = true;
}

/// "moves": 1, "offer": ["charge-with-key"], "solution": ["begin-immediate", …]
void readRepair(const Lesson &lesson, JsonFields &fields, Question &question)
{
    Task &task = question.task;
    task.mostMoves = int(fields.number(u"moves", 1, kMaxTaskMoves, 1));
    task.offered = readSteps(fields, u"offer");
    const QList<Step> solution = readSteps(fields, u"solution");
    const LessonRun *given = lesson.run(question.wanted.fact.run);
    if (solution.isEmpty() || !given)
        return;
    const auto repaired = repairedRun(*given, question, solution);
    if (!repaired)
        fields.refuse(u"solution", LessonText::tr("this design is invalid or exceeds the move limit"));
    task.solution = repaired.value_or(LessonRun());
    task.fewest = movesBetween(given->experiment.design.steps, solution, kMaxTaskMoves).value_or(kMaxTaskMoves);
}

} // namespace retrylab
