#include "course/lessons/lessoncheck.h"

#include "course/lessons/markdown.h"
#include "course/lessons/tasks.h"
#include "support/i18n/contexts.h"

namespace retrylab {

namespace {

/// Each known mistake is one, and the runs bear out what the text answers to it.
QString problemOf(const Question &question, const Mistake &mistake, Findings findings)
{
    QString answer = mistake.answer;
    if (question.kind == Question::Kind::KillPoint) {
        findings.insert(question.id, findings.value(killPointRunId(question, mistake.answer)));
    } else if (question.kind == Question::Kind::Choose) { // All that is right, and this.
        const QString run = answer.startsWith(u'-') ? answer.mid(1) : answer;
        QStringList picked = foundFor(question, findings).value_or(QString()).split(u',', Qt::SkipEmptyParts);
        if (picked.removeAll(run) == 0)
            picked << run;
        if (picked.isEmpty()) // Another one was picked instead.
            picked << question.runs[question.runs.constFirst() == run ? 1 : 0];
        answer = picked.join(u',');
    }
    for (const Condition &one : mistake.because) {
        const auto value = factValue(findings, one.fact);
        if (value != one.value) {
            return LessonText::tr("the feedback for mistake %1 says that %2 is %3, but the run showed %4")
                .arg(mistake.answer, one.fact.text(), one.value, value.value_or(QStringLiteral("–")));
        }
    }
    Question alone = question;
    alone.mistakes = {mistake};
    return mistakeIn(alone, answer, findings) ? QString()
                                              : LessonText::tr("“%1” is not a wrong answer to question “%2”").arg(mistake.answer, question.id);
}

/// The stated solution solves it.
QString problemOfTask(const Question &question, const Findings &findings)
{
    const Finding found = findings.value(question.id);
    if (question.task.solution.id.isEmpty())
        return {};
    if (question.kind == Question::Kind::Mend) {
        return found.mended && found.mended->end == RepairResult::End::Holds
            ? QString()
            : LessonText::tr("the solution to task “%1” fails testing: %2").arg(question.id, explainFinding(found, QStringLiteral("end")).title);
    }
    const Moment end = endOf(found.recording);
    if (isReached(question.wanted, end))
        return {};
    const QString result = QStringLiteral("%1 = %2").arg(factText(question.wanted.fact), valueText(question.wanted.fact, end));
    return LessonText::tr("the solution to task “%1” does not reach the goal: %2").arg(question.id, result);
}

QString problemOf(const Lesson &lesson, const Question &question, const Findings &findings)
{
    if (question.isTask())
        return problemOfTask(question, findings);
    int right = 0, all = 0;
    if (question.kind == Question::Kind::KillPoint) {
        right = int(correctKillPoints(lesson, question, findings).size());
        all = int(killPointRuns(lesson, question).size());
    } else if (question.isGraded()) {
        const auto found = foundFor(question, findings);
        if (!found)
            return LessonText::tr("question “%1” cannot be graded: the runs do not produce the value it asks for").arg(question.id);
        if (question.kind == Question::Kind::Predict) {
            return question.offer.isEmpty() || question.offer.contains(*found)
                ? QString()
                : LessonText::tr("the choices for question “%1” do not include the actual result: %2").arg(question.id, *found);
        }
        right = found->isEmpty() ? 0 : int(found->count(u',')) + 1;
        all = int(question.runs.size());
    } else {
        return {};
    }
    if (right == 0)
        return LessonText::tr("question “%1” has no correct answer").arg(question.id);
    return right == all ? LessonText::tr("every answer to question “%1” is correct").arg(question.id) : QString();
}

} // namespace

QList<LessonRun> runsToCheck(const Lesson &lesson)
{
    QList<LessonRun> runs = lesson.runs;
    for (const Question &question : lesson.questions) {
        runs += killPointRuns(lesson, question);
        if (!question.task.solution.id.isEmpty())
            runs += question.task.solution;
    }
    return runs;
}

QStringList problemsFound(const Lesson &lesson, const Findings &findings)
{
    QStringList problems;
    for (const Condition &claim : lesson.claims) {
        const auto value = factValue(findings, claim.fact);
        if (value != claim.value) {
            problems << LessonText::tr("the lesson text says that %1 is %2, but the run showed %3")
                            .arg(claim.fact.text(), claim.value, value.value_or(QStringLiteral("–")));
        }
    }
    for (const Question &question : lesson.questions) {
        if (const QString problem = problemOf(lesson, question, findings); !problem.isEmpty())
            problems << problem;
        for (const Mistake &mistake : question.mistakes) {
            if (const QString problem = problemOf(question, mistake, findings); !problem.isEmpty())
                problems << problem;
        }
    }
    for (const Prose &prose : lesson.prose) {
        for (const QString &part : prose.parts()) {
            for (const QString &name : placeholdersOf(part)) {
                if (!factValue(findings, FactName::fromText(name).value_or(FactName())))
                    problems << LessonText::tr("the runs produce no value for {%1}").arg(name);
            }
        }
    }
    return problems;
}

} // namespace retrylab
