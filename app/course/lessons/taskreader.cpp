#include "course/lessons/taskreader.h"

#include "course/lessons/repairrules.h"
#include "course/lessons/runreader.h"
#include "course/lessons/tasks.h"
#include "support/i18n/contexts.h"

#include <string>
#include <utility>

namespace retrylab {

namespace {

constexpr int kMaxTaskFaults = 20, kMaxTaskMoves = 3;
constexpr qsizetype kMaxTaskSteps = 64, kMaxPlayText = 1000;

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

/// "limit": {"kill": 1}, "resend": true, "play": "1 k1 c1 2"
void readPuzzleRules(JsonFields &fields, Task &task)
{
    if (fields.has(u"limit")) {
        JsonFields limits(fields.value(u"limit"), fields.place() + QStringLiteral(".limit"), fields.problems());
        for (const FaultKind kind : std::as_const(task.means)) {
            const std::u16string key = faultKindId(kind).toStdU16String();
            if (limits.has(key.c_str()))
                task.limits.insert(kind, int(limits.number(key.c_str(), 1, kMaxTaskFaults, 1)));
        }
        limits.refuseOthers();
    }
    task.resends = fields.flag(u"resend");
    const auto play = puzzleMovesFromText(fields.text(u"play", kMaxPlayText));
    if (!play)
        fields.refuse(u"play", LessonText::tr("expected a schedule for a run with worker processes: %1").arg(scheduleSigns()));
    task.play = play.value_or(QList<PuzzleMove>());
}

} // namespace

/// "use": ["kill"], "acts": 1, "duplicate": false, "solution": {…}
void readBreak(JsonFields &fields, Question &question)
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
    if (fields.has(u"duplicate"))
        task.duplicates = fields.flag(u"duplicate");
    readPuzzleRules(fields, task);
    if (!fields.has(u"solution"))
        return;
    task.solution = readRun(fields.value(u"solution"), fields.place() + QStringLiteral(".solution"), fields.problems());
    task.solution.id = question.id;
    task.solution.experiment.sharedRequest = true;
}

/// "moves": 1, "offer": ["charge-with-key"], "solution": ["begin-immediate", …], "leaseSeconds": 15
void readRepair(const Lesson &lesson, JsonFields &fields, Question &question)
{
    Task &task = question.task;
    task.mostMoves = int(fields.number(u"moves", 1, kMaxTaskMoves, 1));
    task.offered = readSteps(fields, u"offer");
    const QList<Step> solution = readSteps(fields, u"solution");
    const int lease = int(fields.number(u"leaseSeconds", 1, Design::maxLeaseSeconds, 0));
    const LessonRun *given = lesson.run(question.wanted.fact.run);
    if (lease > 0 && (!solution.contains(Step::ReserveRecord) || (given && given->experiment.design.leaseSeconds > 0)))
        fields.refuse(u"leaseSeconds",
                      LessonText::tr("this needs a design without a lease, and a solution that reserves the key"));
    if (solution.isEmpty() || !given)
        return;
    const auto repaired = repairedRun(*given, question, solution, lease);
    task.fewest = repaired ? repairMoves(given->experiment.design, repaired->experiment.design) : 0;
    if (!repaired || task.fewest > task.mostMoves)
        fields.refuse(u"solution", LessonText::tr("this design is invalid or exceeds the move limit of %1").arg(task.mostMoves));
    task.solution = repaired.value_or(LessonRun());
}

} // namespace retrylab
