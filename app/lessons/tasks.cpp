#include "lessons/tasks.h"

#include "i18n/contexts.h"
#include "i18n/language.h"
#include "lessons/repairchecker.h"

#include <algorithm>

namespace retrylab {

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
    given.countedClock = true;  // So that no client times out while the learner thinks.
    if (!findDesign(given.design.id))
        given.design.ownTitle = lesson.proseIn(Language::current()).title.left(Design::maxTitleLength);
    return given;
}

QString whyNotBroken(const Lesson &lesson, const Question &question, const Recording &run, const Moment &end)
{
    const Experiment given = givenFor(lesson, question);
    Experiment titled = run.experiment;
    titled.design.ownTitle = given.design.ownTitle; // The language may have changed.
    if (!isOfSameServer(titled, given) || run.experiment.powerCut)
        return LessonText::tr("This run uses a different server or different settings.");
    for (FaultKind fault : faultsOf(run, given)) {
        if (!question.task.means.contains(fault))
            return LessonText::tr("Not allowed here: %1.").arg(faultKindText(fault));
    }
    if (!isReached(question.wanted, end)) {
        return LessonText::tr("Not broken yet (%1: %2).")
            .arg(factText(question.wanted.fact),
                 valueText(question.wanted.fact, factAt(end, question.wanted.fact.fact).value_or(QString())));
    }
    return {};
}

AnswerRecord recordOfBreak(const Lesson &lesson, const Question &question, const Recording &run)
{
    const QList<FaultKind> faults = faultsOf(run, givenFor(lesson, question));
    return {faultKindIds(faults), QString::number(faults.size()), true, 0, QDateTime::currentDateTimeUtc()};
}

std::optional<LessonRun> repairedRun(const LessonRun &given, const Question &question, const QList<Step> &steps)
{
    LessonRun run = given;
    run.id = question.id;
    run.kind = LessonRun::Kind::Attack;
    run.mends = given.experiment.design;
    run.then.clear();
    run.experiment.killGap.reset();
    run.experiment.killOp.reset();
    run.experiment.relayKillGap.reset();
    run.experiment.design.setSteps(steps);
    const auto moves = movesBetween(given.experiment.design.steps, steps, question.task.mostMoves);
    return moves && *moves > 0 && !problemOf(run.experiment.design) ? std::optional(run) : std::nullopt;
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
        const auto isAllowed = [&question](FaultKind one) { return question.task.means.contains(one); };
        return used && std::all_of(used->cbegin(), used->cend(), isAllowed) ? std::optional(int(used->size())) : std::nullopt;
    }
    const LessonRun *given = lesson.run(question.wanted.fact.run);
    return given ? movesBetween(given->experiment.design.steps, stepsFromText(record.answer), question.task.mostMoves)
                 : std::nullopt;
}

bool isBetter(const Lesson &lesson, const Question &question, const AnswerRecord &now, const AnswerRecord &before)
{
    const auto newEffort = effortOf(lesson, question, now), oldEffort = effortOf(lesson, question, before);
    return !oldEffort || (newEffort && *newEffort < *oldEffort);
}

QString effortText(const Question &question, int effort)
{
    return LessonText::tr("Moves: %1").arg(effort) +
           (question.task.fewest > 0 ? u' ' + LessonText::tr("(best known: %1)").arg(question.task.fewest) : QString());
}

} // namespace retrylab
