#include "course/lessons/grading.h"

#include "course/lessons/repairrules.h"
#include "course/lessons/tasks.h"
#include "course/lessons/reviews.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

FactName ofRun(FactName name, const QString &run)
{
    name.run = run;
    return name;
}

QStringList offeredKillPoints(const Lesson &lesson, const Question &question)
{
    QStringList ids;
    const LessonRun *base = question.kind == Question::Kind::KillPoint ? lesson.run(question.wanted.fact.run) : nullptr;
    for (int point = 0; base && point < base->experiment.design.killPointCount(); ++point)
        ids << killPointId(base->experiment.design, point);
    return ids;
}

/// The repair survived every fault, but only by holding the write lock for a long job.
bool locksForLongJob(const Question &question, const Finding &finding)
{
    return finding.mended && finding.mended->end == RepairResult::End::Holds &&
           lockMisuseIn(question.task, finding.recording.experiment.design) == LockMisuse::LongJob;
}

} // namespace

std::optional<LessonRun> runForAnswer(const Lesson &lesson, const Question &question, const QString &answer)
{
    const LessonRun *base = lesson.run(question.wanted.fact.run);
    if (question.kind == Question::Kind::Mend && base && !answer.isEmpty()) {
        const Design design = repairedDesign(base->experiment.design, question.task, answer);
        return repairedRun(*base, question, design.steps, design.leaseSeconds);
    }
    if (question.kind != Question::Kind::KillPoint || !base)
        return std::nullopt;
    LessonRun run = *base;
    run.id = question.id;
    FaultPlace &place = run.experiment.fault.place;
    place = FaultPlace::beforeStep(killPointFromId(run.experiment.design, answer)).withRelayStep(place.relayStep());
    return place.step() ? std::optional(run) : std::nullopt;
}

QString killPointRunId(const Question &question, const QString &killPoint)
{
    return question.id + u'@' + killPoint;
}

QList<LessonRun> killPointRuns(const Lesson &lesson, const Question &question)
{
    QList<LessonRun> runs;
    for (const QString &killPoint : offeredKillPoints(lesson, question)) {
        if (auto run = runForAnswer(lesson, question, killPoint)) {
            run->id = killPointRunId(question, killPoint);
            runs << *run;
        }
    }
    return runs;
}

QStringList correctKillPoints(const Lesson &lesson, const Question &question, const Findings &findings)
{
    QStringList ids = offeredKillPoints(lesson, question);
    ids.removeIf([&](const QString &killPoint) {
        return factValue(findings, ofRun(question.wanted.fact, killPointRunId(question, killPoint))) != question.wanted.value;
    });
    return ids;
}

std::optional<QString> foundFor(const Question &question, const Findings &findings)
{
    switch (question.kind) {
    case Question::Kind::Predict: return factValue(findings, question.fact);
    case Question::Kind::KillPoint: return factValue(findings, ofRun(question.wanted.fact, question.id));
    case Question::Kind::Mend: {
        const Finding finding = findings.value(question.id);
        if (locksForLongJob(question, finding))
            return repairResultId(RepairResult::End::Blocks);
        return finding.mended ? std::optional(repairResultId(finding.mended->end)) : std::nullopt;
    }
    case Question::Kind::Break: // Judged where it is done.
    case Question::Kind::Review:
    case Question::Kind::Explain: return std::nullopt;
    case Question::Kind::Choose: break;
    }
    QStringList right;
    for (const QString &run : question.runs) {
        const auto value = factValue(findings, ofRun(question.wanted.fact, run));
        if (!value)
            return std::nullopt;
        if (*value == question.wanted.value)
            right << run;
    }
    return right.join(u',');
}

bool isRight(const Question &question, const QString &answer, const QString &found)
{
    if (question.kind == Question::Kind::Mend)
        return found == repairResultId(RepairResult::End::Holds);
    return question.kind == Question::Kind::KillPoint ? found == question.wanted.value : !answer.isEmpty() && answer == found;
}

bool isMistake(const Question &question, const Mistake &mistake, const QString &answer, const QString &found)
{
    if (question.kind != Question::Kind::Choose)
        return mistake.answer == answer;
    const bool isMissing = mistake.answer.startsWith(u'-');
    const QString run = mistake.answer.mid(isMissing ? 1 : 0);
    return answer.split(u',').contains(run) != isMissing && found.split(u',').contains(run) == isMissing;
}

const Mistake *mistakeIn(const Question &question, const QString &answer, const Findings &findings)
{
    const auto found = foundFor(question, findings);
    if (!found || answer.isEmpty() || isRight(question, answer, *found))
        return nullptr;
    for (const Mistake &mistake : question.mistakes) {
        if (isMistake(question, mistake, answer, *found) && std::all_of(mistake.because.cbegin(), mistake.because.cend(),
                                       [&findings](const Condition &one) { return factValue(findings, one.fact) == one.value; }))
            return &mistake;
    }
    return nullptr;
}

QString answerText(const Lesson &lesson, const Question &question, const QString &answer)
{
    if (question.kind == Question::Kind::Explain)
        return answer;
    if (question.kind == Question::Kind::Break) {
        QList<FaultKind> faults = faultKindsFromIds(answer).value_or(QList<FaultKind>());
        // In a power-cut puzzle, the cut is stored as the first kill.
        if (!givenFor(lesson, question).fault.cutsPower() || !faults.removeOne(FaultKind::Kill))
            return faultsText(faults);
        return LessonText::tr("cut the power") + (faults.isEmpty() ? QString() : QStringLiteral(", ") + faultsText(faults));
    }
    if (question.kind == Question::Kind::Mend) {
        const LessonRun *given = lesson.run(question.wanted.fact.run);
        QStringList steps;
        for (Step step : stepsFromText(answer))
            steps << (given ? stepLine(given->experiment.design, step) : stepLine(step));
        const QString text = steps.join(QStringLiteral(" → "));
        const bool addsLease = given && offeredLease(question.task) > 0 &&
                               repairedDesign(given->experiment.design, question.task, answer).leaseSeconds > 0;
        return addsLease ? LessonText::tr("%1, with a lease").arg(text) : text;
    }
    if (answer.isEmpty())
        return LessonText::tr("no prediction");
    if (question.kind == Question::Kind::KillPoint) {
        const LessonRun *run = lesson.run(question.wanted.fact.run);
        const auto gap = run ? killPointFromId(run->experiment.design, answer) : std::nullopt;
        return gap ? killPointLabel(run->experiment.design, *gap) : QString();
    }
    return foundText(lesson, question, answer);
}

QString foundText(const Lesson &lesson, const Question &question, const QString &found)
{
    if (question.kind == Question::Kind::Review)
        return reviewAnswerText(lesson, found);
    if (question.kind == Question::Kind::Predict)
        return valueText(question.fact, found, lesson.run(question.fact.run));
    if (question.kind == Question::Kind::KillPoint)
        return valueText(question.wanted.fact, found, lesson.run(question.wanted.fact.run));
    if (question.kind == Question::Kind::Mend)
        return repairResultText(found);
    if (question.kind == Question::Kind::Break)
        return effortText(question, found.toInt());
    if (found.isEmpty())
        return LessonText::tr("none of them");
    QStringList titles;
    for (const QString &id : found.split(u',')) {
        if (lesson.run(id))
            titles << lesson.choiceTitle(question, id);
    }
    return titles.join(QStringLiteral("; "));
}

Why explainFor(const Lesson &lesson, const Question &question, const Findings &findings)
{
    if (locksForLongJob(question, findings.value(question.id)))
        return {repairResultText(repairResultId(RepairResult::End::Blocks)), {lockMisuseText(LockMisuse::LongJob)}, {}};
    switch (question.kind) {
    case Question::Kind::Predict: return explainFinding(findings.value(question.fact.run), question.fact.moment);
    case Question::Kind::Mend:
    case Question::Kind::KillPoint: return explainFinding(findings.value(question.id), question.wanted.fact.moment);
    case Question::Kind::Break:
    case Question::Kind::Review:
    case Question::Kind::Explain: return {};
    case Question::Kind::Choose: break;
    }
    Why why; // What each of them came to.
    for (const QString &id : question.runs) {
        const FactName fact = ofRun(question.wanted.fact, id);
        const auto value = factValue(findings, fact);
        if (value)
            why.paragraphs << QStringLiteral("%1 · %2: %3").arg(lesson.choiceTitle(question, id), factText(fact), valueText(fact, *value, lesson.run(id)));
    }
    return why;
}

std::optional<Condition> brokenClaim(const Lesson &lesson, const Findings &findings)
{
    for (const Condition &claim : lesson.claims) {
        if (factValue(findings, claim.fact) != claim.value)
            return claim;
    }
    return std::nullopt;
}

QString fillPlaceholder(const QString &name, const Findings &findings)
{
    const auto fact = FactName::fromText(name);
    const auto value = fact ? factValue(findings, *fact) : std::nullopt;
    if (!value)
        return QStringLiteral("…");
    const Finding finding = findings.value(fact->run);
    if (fact->fact == u"verdict")
        return valueText(*fact, finding.moments.value(fact->moment));
    if (fact->fact == u"worst" && finding.schedules && !finding.schedules->classes.isEmpty())
        return verdictWord(finding.schedules->classes.constFirst().verdict);
    return valueText(*fact, *value, nullptr);
}

} // namespace retrylab
