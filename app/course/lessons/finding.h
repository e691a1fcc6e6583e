#pragma once

#include "course/lessons/lesson.h"
#include "course/lessons/repairchecker.h"
#include "narration/why.h"
#include "simulation/search/schedules.h"
#include "storage/durability/leveltable.h"

#include <QHash>

namespace retrylab {

/// What a run of a lesson showed.
struct Finding
{
    Recording recording; ///< Of the run; of the shortest schedule that ends worst. Empty for a power cut.
    QMap<QString, qsizetype> events; ///< After how many of its events each moment was.
    QMap<QString, Moment> moments;
    std::optional<ScheduleReport> schedules;
    std::optional<LevelCell> cut;
    std::optional<RepairResult> mended; ///< Of an attack.
};
using Findings = QHash<QString, Finding>; ///< By the run's name.

/// What kind of value a fact has; the value is text, the same in every language.
enum class FactKind {
    Counts, ///< "1,0": jobs and records.
    Number,
    Verdict, ///< "once", as verdictId().
    Reply,   ///< "NEW", as replyWord(); "none".
    YesNo,   ///< "yes", "no"
};

/// The facts that can be known of a run of this kind at this moment.
QStringList factsOf(const LessonRun &run, const QString &moment);
std::optional<FactKind> factKind(QStringView fact);
/// Whether it is a value of that kind.
bool isValue(FactKind kind, const QString &value);
/// Nothing while the run has not been made, or where the fact cannot be told (a table that cannot be read).
std::optional<QString> factValue(const Findings &findings, const FactName &name);
/// What is known of a run at any moment of it; nothing where the fact cannot be told.
std::optional<QString> factAt(const Moment &moment, QStringView fact);
/// The value for people: "(1, 0)", the word of a verdict.
QString valueText(FactKind kind, const QString &value);
/// The ID "half" also stands for "once, no record". The run, which may be null, tells which of the two it can be.
QString valueText(const FactName &name, const QString &value, const LessonRun *run);
/// The value that a fact has at a moment.
QString valueText(const FactName &name, const Moment &moment);
/// The verdicts that a value of kind Verdict can stand for in the run.
QList<Verdict> verdictsOfValue(const QString &value, const LessonRun *run);
/// "jobs and records just after the kill", in the present language.
QString factText(const FactName &name);

/// The result at that moment, and its explanation. For a power cut and all schedules, what was found.
Why explainFinding(const Finding &finding, const QString &moment);

} // namespace retrylab
