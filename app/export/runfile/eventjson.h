#pragma once

#include "model/events/event.h"
#include "model/events/reportjson.h"

// The JSON fields of events in run files.
namespace retrylab {

template<>
inline QJsonValue jsonOf<FileJson>(const HarmSet &harms)
{
    return jsonOf(harms.values());
}
template<>
inline bool readJson<FileJson>(const QJsonValue &json, HarmSet &harms)
{
    QList<Verdict> list;
    const bool isRead = readJson(json, list);
    harms = list;
    return isRead && harms.values().size() == list.size();
}

/// Without the bytes that were written.
template<typename Archive>
void fields(Archive &archive, FileOp &op)
{
    archive(u"kind", op.kind, FileOpKind::Write);
    archive(u"role", op.role, FileRole::Database);
    archive(u"file", op.file);
    archive(u"offset", op.offset);
    archive(u"bytes", op.bytes);
    archive(u"flags", op.flags);
    archive(u"dropped", op.dropped);
}

template<typename Archive>
void fields(Archive &archive, DiskFiles &files)
{
    archive(u"database", files.bytes[0], -1);
    archive(u"journal", files.bytes[1], -1);
    archive(u"wal", files.bytes[2], -1);
    archive(u"shm", files.bytes[3], -1);
}

/// A null request ID means that there is no key. An empty one is a key, and is stored.
template<typename Archive>
void optionalKeyFields(Archive &archive, QString &scope, QString &rid)
{
    std::optional<QString> storedScope = rid.isNull() && scope.isEmpty() ? std::nullopt : std::optional(scope);
    std::optional<QString> storedRid = rid.isNull() ? std::nullopt : std::optional(rid);
    archive(u"scope", storedScope);
    archive(u"rid", storedRid);
    scope = storedScope ? QStringLiteral("") + *storedScope : QString();
    rid = storedRid ? QStringLiteral("") + *storedRid : QString();
}

template<typename Archive>
void fields(Archive &archive, JobRow &row)
{
    archive(u"id", row.id);
    archive(u"payload", row.payload);
    optionalKeyFields(archive, row.scope, row.rid);
}

template<typename Archive>
void fields(Archive &archive, RecordRow &row)
{
    archive(u"rowid", row.rowid);
    archive(u"scope", row.scope);
    archive(u"rid", row.rid);
    archive(u"payload", row.payload);
    archive(u"result", row.result);
    archive(u"storedAt", row.storedAt);
}

template<typename Archive>
void fields(Archive &archive, OutboxRow &row)
{
    archive(u"id", row.id);
    archive(u"recipient", row.recipient);
    archive(u"text", row.text);
    archive(u"sentAt", row.sentAt);
}

template<typename Archive>
void fields(Archive &archive, MailRow &row)
{
    archive(u"id", row.id);
    archive(u"number", row.number);
    archive(u"recipient", row.recipient);
    archive(u"text", row.text);
}

template<typename Archive>
void fields(Archive &archive, ChargeRow &row)
{
    archive(u"id", row.id);
    archive(u"key", row.key);
    archive(u"reference", row.reference);
    archive(u"refunded", row.refunded);
}

template<typename Archive>
void fields(Archive &archive, NumberRow &row)
{
    archive(u"id", row.id);
    archive(u"key", row.key);
    archive(u"result", row.result);
}

template<typename Archive>
void fields(Archive &archive, Counts &counts)
{
    archive(u"jobs", counts.jobs);
    archive(u"records", counts.records);
}

template<typename Archive>
void fields(Archive &archive, Damage &damage)
{
    archive(u"jobs", damage.jobs);
    archive(u"records", damage.records);
    archive(u"outbox", damage.outbox);
}

template<typename Archive>
void fields(Archive &archive, Origin &origin)
{
    archive(u"worker", origin.worker, -1);
    archive(u"pid", origin.pid);
    archive(u"client", origin.client, -1);
    archive(u"tryNo", origin.tryNo);
    optionalKeyFields(archive, origin.scope, origin.rid);
    archive(u"found", origin.found);
    archive(u"item", origin.item);
}

template<typename Archive>
void fields(Archive &archive, TableChanges &rows)
{
    archive(u"jobsAdded", rows.jobsAdded);
    archive(u"jobsRemoved", rows.jobsRemoved);
    archive(u"recordsAdded", rows.recordsAdded);
    archive(u"recordsRemoved", rows.recordsRemoved);
    archive(u"outboxAdded", rows.outboxAdded);
    archive(u"outboxRemoved", rows.outboxRemoved);
    archive(u"jobsDropped", rows.jobsDropped);
    archive(u"recordsDropped", rows.recordsDropped);
    archive(u"outboxDropped", rows.outboxDropped);
    archive(u"counts", rows.counts);
    archive(u"damage", rows.damage);
    archive(u"recounted", rows.recounted);
}

template<typename Archive>
void fields(Archive &archive, SeenChanges &changes)
{
    archive(u"rows", changes.rows);
    archive(u"jobOrigins", changes.jobOrigins);
    archive(u"recordOrigins", changes.recordOrigins);
    archive(u"outboxOrigins", changes.outboxOrigins);
}

template<typename Archive>
void fields(Archive &archive, SeenOutside &outside)
{
    archive(u"all", outside.rows.all);
    archive(u"mails", outside.rows.added.mails);
    archive(u"charges", outside.rows.added.charges);
    archive(u"refunded", outside.rows.refunded);
    archive(u"numbers", outside.rows.added.numbers);
    archive(u"forgotten", outside.rows.forgotten);
    archive(u"mailOrigins", outside.mailOrigins);
    archive(u"chargeOrigins", outside.chargeOrigins);
    archive(u"numberOrigins", outside.numberOrigins);
}

template<typename Archive>
void fields(Archive &archive, CauseCount &cause)
{
    archive(u"kind", cause.kind, CauseKind::Unknown);
    archive(u"count", cause.count);
    archive(u"byRelay", cause.byRelay);
    archive(u"alternative", cause.isAlternative);
}

template<typename Archive>
void fields(Archive &archive, CutOutcome &one)
{
    archive(u"effect", one.effect, CutEffect::Durable);
    archive(u"afterKill", one.result.afterKill);
    archive(u"verdictAfterKill", one.result.verdictAfterKill);
    archive(u"afterRetry", one.result.afterRetry);
    archive(u"verdict", one.result.verdict);
    archive(u"lastReply", one.result.lastReply);
    archive(u"mailsAfterKill", one.result.outsideAfterKill.mails);
    archive(u"chargesAfterKill", one.result.outsideAfterKill.charges);
    archive(u"mails", one.result.outside.mails);
    archive(u"charges", one.result.outside.charges);
    archive(u"qualifierAfterKill", one.result.detailAfterKill.qualifier);
    archive(u"copiesAfterKill", one.result.detailAfterKill.copies, Judgement().copies);
    archive(u"otherHarmsAfterKill", one.result.detailAfterKill.otherHarms);
    archive(u"missingEvidence", one.result.detail.qualifier);
    archive(u"copies", one.result.detail.copies, Judgement().copies);
    archive(u"otherHarms", one.result.detail.otherHarms);
    archive(u"causes", one.causes);
}

template<typename Archive>
void fields(Archive &archive, PowerCutReport &report)
{
    archive(u"outcomes", report.outcomes);
    archive(u"shown", report.shown);
    archive(u"statesExamined", report.statesExamined);
    archive(u"sampled", report.isSampled);
}

template<typename Archive>
void fields(Archive &archive, Event &e)
{
    archive(u"kind", e.kind, EventKind::RunStarted);
    archive(u"ns", e.ns);
    archive(u"labMs", e.labMs);
    archive(u"client", e.client, -1);
    archive(u"worker", e.worker, -1);
    archive(u"tryNo", e.tryNo);
    archive(u"step", e.step, -1);
    archive(u"op", e.op, -1);
    archive(u"ops", e.ops);
    archive(u"pid", e.pid);
    archive(u"signal", e.signal);
    archive(u"ms", e.ms);
    archive(u"late", e.late);
    archive(u"lost", e.lost);
    archive(u"relay", e.relay);
    archive(u"intact", e.intact, true);
    archive(u"byHand", e.byHand);
    archive(u"powerCut", e.powerCut);
    archive(u"cut", e.cut);
    archive(u"files", e.files);
    archive(u"request", e.request);
    archive(u"wish", e.wish);
    archive(u"reply", e.reply);
    archive(u"facts", e.facts);
    archive(u"error", e.error);
    archive(u"call", e.call);
    archive(u"callAnswer", e.callAnswer);
    archive(u"changes", e.changes);
    archive(u"outside", e.outside);
    archive(u"times", e.times, 1);
}

} // namespace retrylab
