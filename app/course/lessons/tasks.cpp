#include "course/lessons/tasks.h"

#include "course/lessons/repairrules.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// Where `steps` has the step at `index` of `original`, or its variant with an idempotency key; -1 if it was removed.
qsizetype counterpartOf(const QList<Step> &original, qsizetype index, const QList<Step> &steps)
{
    const auto isSame = [wanted = original[index]](Step step) {
        return step == wanted ||
               (isWrite(step) && isWrite(wanted) && targetOf(step) == targetOf(wanted) && targetOf(step) != StepTarget::Records);
    };
    auto earlier = std::ranges::count_if(original.first(index), isSame);
    qsizetype found = -1;
    for (qsizetype i = 0; i < steps.size(); ++i) {
        if (isSame(steps[i]) && earlier-- >= 0)
            found = i;
    }
    return found;
}

bool misusesLock(const Lesson &lesson, const Question &question, const AnswerRecord &record)
{
    const LessonRun *given = lesson.run(question.wanted.fact.run);
    return question.kind == Question::Kind::Mend && given &&
           lockMisuseIn(question.task, repairedDesign(given->experiment.design, question.task, record.answer));
}

} // namespace

bool isReached(const Condition &wanted, const Moment &end)
{
    const auto value = factAt(end, wanted.fact.fact);
    const bool isNumber = factKind(wanted.fact.fact) == FactKind::Number;
    return value && (isNumber ? value->toLongLong() >= wanted.value.toLongLong() : *value == wanted.value);
}

Experiment givenFor(const Lesson &lesson, const Question &question)
{
    const LessonRun *run = lesson.run(question.wanted.fact.run);
    Experiment given = run ? run->experiment : Experiment();
    given.sharedRequest = true; // A second client sends the same request.
    if (!findDesign(given.design.id))
        given.design.ownTitle = lesson.proseIn(Language::current()).title.left(Design::maxTitleLength);
    return given;
}

QString originalRunId(const QString &questionId)
{
    return questionId + QStringLiteral("@original");
}

LessonRun originalRun(const LessonRun &given, const Question &question)
{
    LessonRun run = given;
    run.id = originalRunId(question.id);
    run.kind = LessonRun::Kind::Attack;
    run.mends = given.experiment.design;
    run.then.clear();
    run.experiment.fault.place = {};
    return run;
}

std::optional<LessonRun> repairedRun(const LessonRun &given, const Question &question, const QList<Step> &steps, int leaseSeconds)
{
    LessonRun run = originalRun(given, question);
    run.id = question.id;
    Design &design = run.experiment.design;
    if (leaseSeconds > 0)
        design.leaseSeconds = leaseSeconds;
    design.setSteps(steps);
    return design != given.experiment.design && !problemOf(design) ? std::optional(run) : std::nullopt;
}

Experiment underSameFault(Experiment repaired, const Experiment &failure)
{
    if (const auto step = failure.fault.place.step()) {
        qsizetype last = -1;
        for (qsizetype done = *step - 1; done >= 0 && last < 0; --done)
            last = counterpartOf(failure.design.steps, done, repaired.design.steps);
        repaired.fault.place = FaultPlace::beforeStep(int(last + 1));
    } else if (const auto relayStep = failure.fault.place.relayStep();
               relayStep && *relayStep < repaired.design.relayKillPointCount()) {
        repaired.fault.place = FaultPlace::beforeRelayStep(relayStep);
    } else if (failure.clients > repaired.clients) {
        return raceOf(repaired, failure.clients); // The workers take turns, so their requests overlap.
    }
    return repaired;
}

QString stepsText(const QList<Step> &steps)
{
    QStringList ids;
    for (Step step : steps)
        ids << stepId(step);
    return ids.join(u',');
}

QList<Step> stepsFromText(const QString &text)
{
    QList<Step> steps;
    for (const QString &id : text.split(u',', Qt::SkipEmptyParts)) {
        if (const auto step = stepFromId(id))
            steps << *step;
    }
    return steps;
}

std::optional<int> effortOf(const Lesson &lesson, const Question &question, const AnswerRecord &record)
{
    if (!record.right)
        return std::nullopt;
    if (question.kind == Question::Kind::Break) {
        const auto used = faultKindsFromIds(record.answer);
        const auto isAllowed = [&question](FaultKind one) { // Earlier versions of a task may have allowed the first two.
            return one == FaultKind::Clients || one == FaultKind::Turns || question.task.means.contains(one);
        };
        return used && std::all_of(used->cbegin(), used->cend(), isAllowed) ? std::optional(int(used->size())) : std::nullopt;
    }
    const LessonRun *given = lesson.run(question.wanted.fact.run);
    if (!given || stepsFromText(record.answer).isEmpty())
        return std::nullopt;
    const Design &design = given->experiment.design;
    return repairMoves(design, repairedDesign(design, question.task, record.answer));
}

bool isBetter(const Lesson &lesson, const Question &question, const AnswerRecord &now, const AnswerRecord &before)
{
    const auto newEffort = effortOf(lesson, question, now), oldEffort = effortOf(lesson, question, before);
    return !oldEffort || (newEffort && std::pair(misusesLock(lesson, question, now), *newEffort) <
                                           std::pair(misusesLock(lesson, question, before), *oldEffort));
}

QString effortText(const Question &question, int effort)
{
    const QString count = question.kind == Question::Kind::Break ? LessonText::tr("Decisions: %1") : LessonText::tr("Moves: %1");
    const bool hasBest = question.task.fewest > 0;
    return count.arg(effort) + (hasBest ? u' ' + LessonText::tr("(best known: %1)").arg(question.task.fewest) : QString());
}

QString difficultyText(const Question &question)
{
    switch (question.task.fewest) {
    case 0: return {};
    case 1: return LessonText::tr("easy");
    case 2: return LessonText::tr("medium");
    default: return LessonText::tr("hard");
    }
}

bool matchesBestKnown(const Question &question, int effort)
{
    return effort <= question.task.fewest;
}

bool earnsStar(const Lesson &lesson, const Question &question, const AnswerRecord &record)
{
    const auto effort = effortOf(lesson, question, record);
    return effort && matchesBestKnown(question, *effort) && !misusesLock(lesson, question, record);
}

} // namespace retrylab
