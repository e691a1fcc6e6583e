#include "lessons/runreader.h"

#include "checker/schedules.h"
#include "i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr qsizetype kMostFollowUps = 10;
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

/// A word that some function knows.
template<typename T, typename Find>
T wordFrom(JsonFields &fields, const char16_t *key, T otherwise, Find find)
{
    const QString word = fields.text(key);
    if (word.isEmpty())
        return otherwise;
    if (const std::optional<T> found = find(word))
        return *found;
    fields.refuse(key, LessonText::tr("unknown value “%1”").arg(word));
    return otherwise;
}

std::optional<ServiceFate> fateFromWord(const QString &word)
{
    const QStringList words{QStringLiteral("up"), QStringLiteral("down"), QStringLiteral("dies-before-storing"),
                            QStringLiteral("dies-before-answering")}; // As ServiceFate has them.
    const qsizetype at = words.indexOf(word);
    return at < 0 ? std::nullopt : std::optional(ServiceFate(at));
}

void readKill(JsonFields &fields, Experiment &e)
{
    if (const QString kill = fields.text(u"kill"); !kill.isEmpty()) {
        e.killGap = killPointFromId(e.design, kill);
        if (!e.killGap)
            fields.refuse(u"kill", LessonText::tr("“%1” is not a kill point of %2").arg(kill, e.design.id));
    }
    if (const QString inside = fields.text(u"killInside"); !inside.isEmpty()) {
        const auto step = stepFromId(inside);
        const qsizetype at = step ? e.design.steps.indexOf(*step) : -1;
        if (at < 0 || e.killGap)
            fields.refuse(u"killInside",
                          LessonText::tr("“%1” is not a step of %2, or “kill” is also set").arg(inside, e.design.id));
        else
            e.killGap = int(at);
        e.killOp = int(fields.number(u"beforeOperation", 1, 1000, 1)) - 1;
    }
    if (const QString kill = fields.text(u"killRelay"); !kill.isEmpty()) {
        e.relayKillGap = relayKillPointFromId(e.design, kill);
        if (!e.relayKillGap)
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
    e.clients = fields.number(u"clients", {1, 10}, e.clients);
    e.sharedRequest = fields.flag(u"sameRequest");
    e.workers = fields.number(u"workers", {1, 10}, std::max(e.workers, e.clients));
    e.policy.tries = fields.number(u"tries", limits::tries, e.policy.tries);
    e.policy.timeoutMs = fields.number(u"timeoutMs", limits::timeoutMs, e.policy.timeoutMs);
    e.policy.backoffMs = fields.number(u"backoffMs", limits::backoffMs, e.policy.backoffMs);
    e.firstTryDelayMs = fields.number(u"firstTryDelayMs", limits::firstTryDelayMs, e.firstTryDelayMs);
    e.file.journal = wordFrom(fields, u"journal", e.file.journal, [](const QString &word) { return journalFromWord(word); });
    e.file.synchronous = wordFrom(fields, u"synchronous", e.file.synchronous,
                                  [](const QString &word) { return synchronousFromWord(word); });
    e.service = wordFrom(fields, u"service", e.service, fateFromWord);
    e.receiverRecognises = fields.flag(u"receiverRecognises");
    if (fields.has(u"keepSeconds"))
        e.keepSeconds = fields.number(u"keepSeconds", 0, kHundredYears, 0);
    if (fields.has(u"retryAfterSeconds"))
        e.retryAfterSeconds = fields.number(u"retryAfterSeconds", 0, kHundredYears, 0);
    return e;
}

/// "2 1 w1": who goes when, as the terminal has it.
void readSchedule(JsonFields &fields, LessonRun &run)
{
    const auto schedule = scheduleFromText(fields.text(u"schedule"));
    if (run.kind != LessonRun::Kind::Processes || !schedule || schedule->isEmpty())
        fields.refuse(u"schedule",
                      LessonText::tr("expected a schedule for a run with worker processes: %1").arg(scheduleSigns()));
    else
        run.experiment.schedule = *schedule;
    run.experiment.messages = takesMessages(run.experiment.schedule);
    run.experiment.countedClock = true;
    run.experiment.askAgain = false;
}

} // namespace

LessonRun readRun(const QJsonValue &value, const QString &place, JsonProblems &problems)
{
    JsonFields fields(value, place, problems);
    LessonRun run;
    run.id = fields.name(u"id");
    run.kind = wordFrom(fields, u"kind", run.kind, [](const QString &word) -> std::optional<LessonRun::Kind> {
        if (word == u"processes")
            return LessonRun::Kind::Processes;
        if (word == u"schedules")
            return LessonRun::Kind::Schedules;
        return word == u"power-cut" ? std::optional(LessonRun::Kind::PowerCut) : std::nullopt;
    });
    run.experiment = readExperiment(fields);
    if (run.kind == LessonRun::Kind::Schedules)
        run.experiment = raceOf(run.experiment,
                                std::clamp(run.experiment.workers, limits::searchedWorkers.low, limits::searchedWorkers.high));
    if (fields.has(u"schedule"))
        readSchedule(fields, run);
    const auto followUps = fields.list(u"then", kMostFollowUps);
    if (!followUps.isEmpty() && run.kind != LessonRun::Kind::Processes)
        fields.refuse(u"then", LessonText::tr("only a run with worker processes can have follow-up actions"));
    for (const auto &[element, at] : followUps) {
        JsonFields next(element, at, problems);
        LessonRun::FollowUp followUp{next.name(u"id"), {}, next.text(u"payload"), next.number(u"seconds", 0, kHundredYears, 0)};
        if (run.moments().contains(followUp.id) || followUp.id == u"killed")
            next.refuse(u"id", LessonText::tr("“%1” is already in use").arg(followUp.id));
        followUp.kind = wordFrom(next, u"do", followUp.kind, [](const QString &word) -> std::optional<LessonRun::FollowUp::Kind> {
            if (word == u"ask")
                return LessonRun::FollowUp::Kind::Ask;
            if (word == u"delete-records")
                return LessonRun::FollowUp::Kind::DeleteRecords;
            if (word == u"wait")
                return LessonRun::FollowUp::Kind::Wait;
            return word == u"reconcile" ? std::optional(LessonRun::FollowUp::Kind::Reconcile) : std::nullopt;
        });
        next.refuseOthers();
        run.then.append(followUp);
    }
    fields.refuseOthers();
    return run;
}

} // namespace retrylab
