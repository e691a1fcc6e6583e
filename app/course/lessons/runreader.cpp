#include "course/lessons/runreader.h"

#include "model/experiment/experimentfields.h"
#include "simulation/search/schedules.h"
#include "support/i18n/contexts.h"

#include <algorithm>
#include <utility>

namespace retrylab {

template<>
inline constexpr auto enumNames<LessonRun::Kind> = nameTable<LessonRun::Kind>({
    {LessonRun::Kind::Processes, u"processes"},
    {LessonRun::Kind::Schedules, u"schedules"},
    {LessonRun::Kind::PowerCut, u"power-cut"},
    {LessonRun::Kind::Traffic, u"traffic"},
});
template<>
inline constexpr auto enumNames<LessonRun::FollowUp::Kind> = nameTable<LessonRun::FollowUp::Kind>({
    {LessonRun::FollowUp::Kind::Ask, u"ask"},
    {LessonRun::FollowUp::Kind::DeleteRecords, u"delete-records"},
    {LessonRun::FollowUp::Kind::Wait, u"wait"},
    {LessonRun::FollowUp::Kind::Reconcile, u"reconcile"},
});

namespace {

constexpr qsizetype kMaxFollowUps = 10;
constexpr limits::Range kRequestsInLessons{1, 10};
constexpr qint64 kHundredYears = Design::longestAgeSeconds;

Design designFrom(JsonFields &fields, const char16_t *key)
{
    Design usual = *findDesign(u"one-commit");
    const QJsonValue value = fields.value(key);
    if (value.isUndefined())
        return usual;
    if (value.isObject()) {
        const auto own = Design::fromJson(value.toObject());
        if (!own)
            fields.refuse(key, own.error().text().left(300));
        else if (own->id.isEmpty() || own->id.size() > 60)
            fields.refuse(key, LessonText::tr("the design's id must be 1 to 60 characters long"));
        return own ? *own : usual;
    }
    if (const Design *design = findDesign(value.toString()))
        return *design;
    fields.refuse(key, LessonText::tr("unknown design “%1”").arg(value.toString().left(80)));
    return usual;
}

template<typename T>
void readName(JsonFields &fields, const char16_t *key, T &value)
{
    const QString name = fields.text(key);
    if (const std::optional<T> found = enumNames<T>.from(name))
        value = *found;
    else if (!name.isEmpty())
        fields.refuse(key, LessonText::tr("unknown value “%1”").arg(name));
}

template<typename T>
void readField(JsonFields &fields, const ExperimentField &field, T &value)
{
    if constexpr (std::is_enum_v<T>)
        readName(fields, field.lessonKey, value);
    else if constexpr (std::is_same_v<T, int>)
        value = fields.number(field.lessonKey, field.lessonRange.value_or(field.range), value);
    else if constexpr (std::is_same_v<T, bool>)
        value = fields.flag(field.lessonKey);
    else if constexpr (std::is_same_v<T, QString>)
        value = fields.text(field.lessonKey);
    else
        value = fields.number(field.lessonKey, 0, kHundredYears, 0);
}

void readKill(JsonFields &fields, Experiment &e)
{
    FaultPlace &place = e.fault.place;
    if (const QString kill = fields.text(u"kill"); !kill.isEmpty()) {
        place = FaultPlace::beforeStep(killPointFromId(e.design, kill));
        if (!place)
            fields.refuse(u"kill", LessonText::tr("“%1” is not a kill point of %2").arg(kill, e.design.id));
    }
    if (const QString inside = fields.text(u"killInside"); !inside.isEmpty()) {
        const auto step = stepFromId(inside);
        const qsizetype at = step ? e.design.steps.indexOf(*step) : -1;
        if (at < 0 || place)
            fields.refuse(u"killInside",
                          LessonText::tr("“%1” is not a step of %2, or “kill” is also set").arg(inside, e.design.id));
        const int fileOp = int(fields.number(u"beforeOperation", 1, 1000, 1)) - 1;
        if (at >= 0)
            place = FaultPlace::insideStep(int(at), fileOp);
    }
    if (const QString kill = fields.text(u"killRelay"); !kill.isEmpty()) {
        place = place.withRelayStep(relayKillPointFromId(e.design, kill));
        if (!place.relayStep())
            fields.refuse(u"killRelay", LessonText::tr("“%1” is not a kill point of %2").arg(kill, e.design.id));
    }
}

Experiment readExperiment(JsonFields &fields)
{
    Experiment e;
    e.design = designFrom(fields, u"design");
    if (fields.has(u"retryDesign"))
        e.retryDesign = designFrom(fields, u"retryDesign");
    readKill(fields, e);
    for (const ExperimentField &field : experimentFields()) {
        if (field.lessonKey && fields.has(field.lessonKey))
            field.visit(e, [&](auto &value) { readField(fields, field, value); });
    }
    e.requestsEach = fields.number(u"requestsEach", kRequestsInLessons, e.requestsEach);
    e.relays = fields.number(u"relays", limits::relays, e.relays);
    e.policy.jitter = fields.number(u"jitter", limits::jitter, e.policy.jitter);
    e.fault.setCutsPower(fields.flag(u"cutsPower"));
    if (!fields.has(u"workers"))
        e.workers = std::max(e.workers, e.clients);
    return e;
}

/// The schedule has the same syntax as on the command line: "2 1 w1".
void readSchedule(JsonFields &fields, LessonRun &run)
{
    const auto schedule = scheduleFromText(fields.text(u"schedule"));
    if (run.kind != LessonRun::Kind::Processes || !schedule || schedule->isEmpty())
        fields.refuse(u"schedule",
                      LessonText::tr("expected a schedule for a run with worker processes: %1").arg(scheduleSigns()));
    else
        run.experiment.schedule = *schedule;
    run.experiment.messages = takesMessages(run.experiment.schedule);
}

} // namespace

CommitCut readPicture(const QJsonValue &value, const QString &place, JsonProblems &problems)
{
    JsonFields fields(value, place, problems);
    CommitCut cut;
    readName(fields, u"journal", cut.journal);
    readName(fields, u"synchronous", cut.synchronous);
    readName(fields, u"after", cut.after);
    fields.refuseOthers();
    return cut;
}

LessonRun readRun(const QJsonValue &value, const QString &place, JsonProblems &problems)
{
    JsonFields fields(value, place, problems);
    LessonRun run;
    run.id = fields.name(u"id");
    readName(fields, u"kind", run.kind);
    run.experiment = readExperiment(fields);
    if (run.kind == LessonRun::Kind::Schedules)
        run.experiment = raceOf(run.experiment,
                                std::clamp(run.experiment.workers, limits::searchedWorkers.low, limits::searchedWorkers.high));
    if (run.kind == LessonRun::Kind::Traffic) {
        run.experiment.workload = ClientWorkload::Traffic;
        run.experiment.trafficRequests = run.experiment.clients * std::exchange(run.experiment.requestsEach, 1);
    }
    if (fields.has(u"schedule"))
        readSchedule(fields, run);
    const auto followUps = fields.list(u"then", kMaxFollowUps);
    if (!followUps.isEmpty() && run.kind != LessonRun::Kind::Processes)
        fields.refuse(u"then", LessonText::tr("only a run with worker processes can have follow-up actions"));
    for (const auto &[element, at] : followUps) {
        JsonFields next(element, at, problems);
        LessonRun::FollowUp followUp{next.name(u"id"), {}, next.text(u"payload"), next.number(u"seconds", 0, kHundredYears, 0)};
        if (run.moments().contains(followUp.id) || followUp.id == u"killed")
            next.refuse(u"id", LessonText::tr("“%1” is already in use").arg(followUp.id));
        readName(next, u"do", followUp.kind);
        next.refuseOthers();
        run.then.append(followUp);
    }
    fields.refuseOthers();
    return run;
}

} // namespace retrylab
