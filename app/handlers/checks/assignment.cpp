#include "handlers/checks/assignment.h"

#include "handlers/checks/historyplanner.h"

#include <algorithm>

namespace retrylab {

QList<ProgramStage> Assignment::stages() const
{
    QList<ProgramStage> ids;
    for (const Stage &one : stageList)
        ids << one.id;
    return ids;
}

QList<ProgramCheck> Assignment::checksInRunOrder() const
{
    using enum ProgramCheck;
    QList<ProgramCheck> all;
    for (const TaskRule &rule : rules)
        all += rule.checks;
    if (!all.isEmpty())
        return all;
    all = checks();
    std::stable_partition(all.begin(), all.end(),
                          [](ProgramCheck check) { return check <= Replay || check == OtherPayload || check == Kill; });
    return all;
}

QList<ProgramCheck> Assignment::checksUpTo(ProgramStage last) const
{
    QList<ProgramCheck> all;
    for (const Stage &one : stageList)
        all += one.id <= last ? one.checks : QList<ProgramCheck>();
    return all;
}

const Assignment::Stage &Assignment::stage(ProgramStage wanted) const
{
    const auto found = std::ranges::find(stageList, wanted, &Stage::id);
    return found == stageList.end() ? stageList.constFirst() : *found;
}

ProgramStage Assignment::stageOf(ProgramCheck check) const
{
    const auto found = std::ranges::find_if(stageList, [check](const Stage &one) { return one.checks.contains(check); });
    return (found == stageList.end() ? stageList.constFirst() : *found).id;
}

qsizetype Assignment::ruleOf(ProgramCheck check) const
{
    const auto found = std::ranges::find_if(rules, [check](const TaskRule &one) { return one.checks.contains(check); });
    return found == rules.end() ? -1 : found - rules.begin();
}

QList<ProgramCheck> Assignment::prerequisitesWithinRule(ProgramCheck check) const
{
    QList<ProgramCheck> all = prerequisitesOf(check);
    if (all.removeIf([&](ProgramCheck earlier) { return ruleOf(earlier) != ruleOf(check); }) > 0)
        all.prepend(checks().constFirst());
    return all;
}

ProgramStep Assignment::stepFor(const Request &request) const
{
    return {.request = {request.scope, entry == EntryPoint::Send ? QString() : request.rid, request.payload}, .entry = entry};
}

void Assignment::adapt(ProgramLaunch &launch) const
{
    if (service)
        launch.callFunctionsWith(service->function);
}

TracedCommand Assignment::commandFor(const ProgramLaunch &launch, TracerKind tracer, const ProgramStep &step,
                                     const QString &database) const
{
    constexpr int kClientSleepSeconds = 3600;
    const Request &request = step.request;
    const bool searchesKeys = !step.keySearch.isEmpty();
    QStringList arguments;
    if (service) {
        arguments << (searchesKeys ? QStringLiteral("keys") : entryPointName(step.entry)) << QString::number(step.repeats)
                  << QString::number(step.idleHours) << QString::number(int(step.setsClockBack));
    }
    if (searchesKeys)
        arguments << database << request.payload << step.keySearch;
    else if (step.entry == EntryPoint::Submit)
        arguments << database << request.scope << request.rid << request.payload;
    else if (step.entry == EntryPoint::Relay)
        arguments << database;
    else
        arguments << request.scope << request.payload;
    TracedCommand command = launch.commandFor(tracer, arguments);
    if (step.entry == EntryPoint::Send)
        command.sleepSeconds = kClientSleepSeconds;
    return command;
}

const Assignment &handlerAssignment()
{
    using enum ProgramCheck;
    static const Assignment assignment{
        .id = QStringLiteral("handler"),
        .fileName = QStringLiteral("submit.py"),
        .starter = QStringLiteral("starter.py"),
        .schema = QStringLiteral("CREATE TABLE jobs(\n"
                                 "  id INTEGER PRIMARY KEY, payload TEXT NOT NULL);\n"
                                 "CREATE TABLE requests(\n"
                                 "  scope TEXT NOT NULL, rid TEXT NOT NULL,\n"
                                 "  payload TEXT NOT NULL, result INTEGER NOT NULL,\n"
                                 "  PRIMARY KEY(scope, rid));"),
        .stageList = {{ProgramStage::Replay, {NewRequest, Replay, OtherId, OtherScope, SimilarKeys, SpecialText}, Replay},
                      {ProgramStage::Conflict, {OtherPayload, SimilarPayloads, LateRetry}, OtherPayload},
                      {ProgramStage::Crash, {Kill, WriteError, KillSequences}, Kill},
                      {ProgramStage::Race, {Race, RaceOtherPayload, RaceOtherKey, LockTimeout, SlowWorker, Random}, Race},
                      {ProgramStage::PowerCut, {PowerCut}, PowerCut}},
        .histories = [](HistoryPlanner &planner, ProgramCheck check) { return planner.handlerHistories(check); }};
    return assignment;
}

} // namespace retrylab
