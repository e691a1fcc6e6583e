#include "course/progress/puzzleanswer.h"

#include "course/lessons/tasks.h"
#include "support/i18n/contexts.h"

#include <QStringList>

namespace retrylab {

namespace {

QString timesText(qsizetype count)
{
    return count == 1 ? LessonText::tr("once") : count == 2 ? LessonText::tr("twice") : LessonText::tr("%1 times").arg(count);
}

/// An answer stores only the kinds of its faults, so a sentence names each action of that kind that the puzzle offers.
QString faultSentence(FaultKind kind, qsizetype count, const Experiment &given, const Task &task)
{
    const QString times = timesText(count);
    switch (kind) {
    case FaultKind::Kill: return LessonText::tr("Killed a process %1.").arg(times);
    case FaultKind::Clients: return LessonText::tr("Added a second client.");
    case FaultKind::Turns: return LessonText::tr("Interrupted a process %1.").arg(times);
    case FaultKind::Messages:
        return (task.duplicates ? LessonText::tr("Dropped, delayed or duplicated a message %1.")
                                : LessonText::tr("Dropped or delayed a message %1."))
            .arg(times);
    case FaultKind::Clock:
        return (given.keepSeconds ? LessonText::tr("Forced a timeout or advanced the clock %1.")
                                  : LessonText::tr("Forced a timeout %1."))
            .arg(times);
    case FaultKind::Deletion: break;
    }
    return LessonText::tr("Deleted the records %1.").arg(times);
}

} // namespace

QString puzzleAnswerText(const Lesson &lesson, const Question &question, const QString &answer)
{
    const Experiment given = givenFor(lesson, question);
    QList<FaultKind> faults = faultKindsFromIds(answer).value_or(QList<FaultKind>());
    bool cutsPower = given.fault.cutsPower(); // The cut is stored as the first kill.
    QStringList sentences;
    while (!faults.isEmpty()) {
        const FaultKind kind = faults.constFirst();
        if (kind == FaultKind::Kill && cutsPower) {
            sentences << LessonText::tr("Cut the power.");
            faults.removeFirst();
            cutsPower = false;
        } else {
            sentences << faultSentence(kind, faults.removeAll(kind), given, question.task);
        }
    }
    return sentences.join(u' ');
}

} // namespace retrylab
