#pragma once

#include "export/runfile/eventjson.h"
#include "model/experiment/experimentfields.h"
#include "model/history/commitanalysis.h"

#include <QHash>

#include <algorithm>

// The JSON fields of an experiment in run files. Unlike savedExperiment(), these include everything that affects a run.
namespace retrylab {

/// The format of design files. It includes the ID, from which a built-in design gets its translated title.
template<>
inline QJsonValue jsonOf<FileJson>(const Design &design)
{
    return design.toJson();
}
template<>
inline bool readJson<FileJson>(const QJsonValue &json, Design &design)
{
    const auto read = Design::draftFromJson(json.toObject());
    if (read)
        design = *read;
    return bool(read);
}

template<>
inline QJsonValue jsonOf<FileJson>(const Schedule &schedule)
{
    return scheduleText(schedule);
}
template<>
inline bool readJson<FileJson>(const QJsonValue &json, Schedule &schedule)
{
    const auto read = scheduleFromText(json.toString());
    schedule = read.value_or(Schedule());
    return json.isString() && read;
}

/// The fields in experimentFields() that are direct members of owner.
template<typename Archive, typename Owner>
void tableFields(Archive &archive, Owner &owner)
{
    const Owner defaults;
    for (const ExperimentField &field : experimentFields()) {
        const auto serialize = [&]<typename T, typename Class>([[maybe_unused]] T Class::*member) {
            if constexpr (std::is_same_v<Class, Owner>)
                archive(field.key, owner.*member, defaults.*member);
        };
        std::visit(serialize, field.member);
    }
}

template<typename Archive>
void fields(Archive &archive, ClientPolicy &policy)
{
    tableFields(archive, policy);
}

template<typename Archive>
void fields(Archive &archive, FileSettings &file)
{
    tableFields(archive, file);
    archive(u"checkpointsEachCommit", file.checkpointsEachCommit);
}

template<typename Archive>
void fields(Archive &archive, CommitCut &cut)
{
    archive(u"journal", cut.journal, CommitCut().journal);
    archive(u"synchronous", cut.synchronous, CommitCut().synchronous);
    archive(u"after", cut.after, CommitCut().after);
    archive(u"operations", cut.operations);
}

template<typename Archive>
void fields(Archive &archive, Script &script)
{
    archive(u"followUps", script.followUps);
}

/// An entry of Experiment::madeFor.
struct JobOfRequest
{
    qint64 job = 0;
    Request request;
    bool operator==(const JobOfRequest &) const = default;
};

template<typename Archive>
void fields(Archive &archive, JobOfRequest &one)
{
    archive(u"job", one.job);
    archive(u"request", one.request);
}

/// These are direct members of the experiment's JSON object.
template<typename Archive>
void faultFields(Archive &archive, Fault &fault)
{
    visitAsFlag(fault, [&archive](bool &cutsPower) { archive(u"cutsPower", cutsPower); });
    FaultPlace::Index step = fault.place.step();
    FaultPlace::Index fileOp = fault.place.fileOp();
    FaultPlace::Index relayStep = fault.place.relayStep();
    archive(u"killGap", step);
    archive(u"killOp", fileOp);
    archive(u"relayKillGap", relayStep);
    bool isAnywhere = fault.place.isAnywhere();
    archive(u"killsAnywhere", isAnywhere);
    fault.place = isAnywhere ? FaultPlace::anywhere() : FaultPlace::insideStep(step, fileOp).withRelayStep(relayStep);
    archive(u"losesReply", fault.losesReply);
    archive(u"killLosesReply", fault.killLosesReply);
    tableFields(archive, fault.target);
}

template<typename Archive>
void fields(Archive &archive, Experiment &e)
{
    tableFields(archive, e);
    archive(u"design", e.design);
    archive(u"retryDesign", e.retryDesign);
    faultFields(archive, e.fault);
    archive(u"cutOutcome", e.cutOutcome);
    archive(u"fatefulCall", e.fatefulCall);
    archive(u"request", e.request);
    archive(u"messages", e.messages);
    archive(u"policy", e.policy);
    archive(u"file", e.file);
    QList<JobOfRequest> madeFor;
    for (auto it = e.madeFor.cbegin(); it != e.madeFor.cend(); ++it)
        madeFor.append({it.key(), it.value()});
    std::sort(madeFor.begin(), madeFor.end(), [](const JobOfRequest &a, const JobOfRequest &b) { return a.job < b.job; });
    archive(u"madeFor", madeFor);
    e.madeFor.clear();
    for (const JobOfRequest &one : std::as_const(madeFor))
        e.madeFor.insert(one.job, one.request);
    archive(u"labSeconds", e.labSeconds);
    archive(u"schedule", e.schedule);
    archive(u"script", e.script);
}

} // namespace retrylab
