#pragma once

#include "handlers/checks/programcheck.h"
#include "handlers/checks/programhistory.h"

namespace retrylab {

class HistoryPlanner;
class ProgramLaunch;

/// The coding stages of all assignments. Those of one assignment are in the order in which a student does them.
enum class ProgramStage { Replay, Conflict, Crash, Race, PowerCut, Repair, Outbox, Payment, Client };

/// One numbered requirement of a task: the unit of partial credit, and of the student's progress within the stage.
struct TaskRule
{
    const char *id;
    const char *title; ///< Untranslated, in the context "Program".
    QList<ProgramCheck> checks;
    /// False if a program can meet it without solving any part of the task. Such rules earn nothing by themselves.
    bool showsProgress = true;
};

/// One file that a student writes, with everything that is needed to run and judge it.
struct Assignment
{
    struct Stage
    {
        ProgramStage id;
        QList<ProgramCheck> checks;
        ProgramCheck mainCheck; ///< It shows best what the stage is about.
    };

    /// The function of the module `services` that the file uses. The texts are untranslated, in the context "Program".
    struct Service
    {
        QString function;
        const char *name;
        const char *effect; ///< What one call creates.
        QString table;      ///< The name under which the effects are shown.
        QString lesson;     ///< The ID of the lesson that explains a duplicate after a missing or changed key.
        const char *caveat; ///< What a pass does not show.
        bool forgetsKeys = false;
    };

    QString id;
    QString fileName;                      ///< In the course.
    QString starter;                       ///< The name of its template in :/program-template.
    QString schema = {};                   ///< The CREATE TABLE statements. Empty if the file gets no database.
    EntryPoint entry = EntryPoint::Submit; ///< It handles a request.
    bool hasRelay = false;
    /// With a service, the Python runner calls the file's functions. Without, the program is a command in any language.
    std::optional<Service> service = {};
    QList<Stage> stageList;
    /// Empty, or a partition of the only stage's checks, in the order of the task. No check has a prerequisite in a later rule.
    QList<TaskRule> rules = {};
    QList<PlannedHistory> (*histories)(HistoryPlanner &, ProgramCheck);
    EffectRule invariant = nullptr; ///< In addition to the Specification's rules for submit().

    QList<ProgramStage> stages() const;
    /// In the order in which a student should fix them.
    QList<ProgramCheck> checks() const { return checksUpTo(stageList.constLast().id); }
    /// The same, but rule by rule. Without rules, the short checks that find the most common faults come first.
    QList<ProgramCheck> checksInRunOrder() const;
    /// The checks of a stage and of all earlier ones.
    QList<ProgramCheck> checksUpTo(ProgramStage last) const;
    const Stage &stage(ProgramStage wanted) const;
    ProgramStage stageOf(ProgramCheck check) const;
    /// An index into `rules`, or -1.
    qsizetype ruleOf(ProgramCheck check) const;
    /// What must pass before a check if each rule is to be judged by itself: the first check, and prerequisites in its own rule.
    QList<ProgramCheck> prerequisitesWithinRule(ProgramCheck check) const;

    /// Sends the request to `entry`.
    ProgramStep stepFor(const Request &request) const;
    /// Prepares a launch whose runner is installed.
    void adapt(ProgramLaunch &launch) const;
    /// Starts the step's entry point with its request. `database` is the path of the file.
    TracedCommand commandFor(const ProgramLaunch &launch, TracerKind tracer, const ProgramStep &step,
                             const QString &database) const;
};

/// The request handler, with its five stages. It is what `attack --program` tests.
const Assignment &handlerAssignment();

} // namespace retrylab
