#pragma once

#include "runfile/jsonserializer.h"

#include "history/event.h"

// Every field of a run's events, as they stand in a file. Words and names here are those of files that people have: they stay.
namespace retrylab {

/// Of those that have no words anywhere else: enumnames.cpp.
template<typename E>
struct TableNames
{
    static QString of(E value);
    static std::optional<E> from(QStringView word);
};
template<>
struct Words<EventKind> : TableNames<EventKind>
{
};
template<>
struct Words<ErrorCode> : TableNames<ErrorCode>
{
};
template<>
struct Words<protocol::TxnState> : TableNames<protocol::TxnState>
{
};
template<>
struct Words<protocol::Call::Kind> : TableNames<protocol::Call::Kind>
{
};
template<>
struct Words<ServiceFate> : TableNames<ServiceFate>
{
};
template<>
struct Words<RetryAs> : TableNames<RetryAs>
{
};
template<>
struct Words<ReplyKind>
{
    static QString of(ReplyKind kind) { return replyWord(kind); }
    static std::optional<ReplyKind> from(QStringView word) { return replyFromWord(word); }
};
template<>
struct Words<FileOpKind>
{
    static QString of(FileOpKind kind) { return fileOpId(kind); }
    static std::optional<FileOpKind> from(QStringView word) { return fileOpFromId(word); }
};
template<>
struct Words<FileRole>
{
    static QString of(FileRole role) { return fileRoleId(role); }
    static std::optional<FileRole> from(QStringView word) { return fileRoleFromId(word); }
};

template<typename Way>
void fields(Way &way, Request &r)
{
    way(u"scope", r.scope);
    way(u"rid", r.rid);
    way(u"payload", r.payload);
}

template<typename Way>
void fields(Way &way, Reply &r)
{
    way(u"kind", r.kind, ReplyKind::New);
    way(u"result", r.result);
    way(u"detail", r.detail);
    way(u"retryAfterSeconds", r.retryAfterSeconds);
}

template<typename Way>
void fields(Way &way, Error &e)
{
    way(u"code", e.code, ErrorCode::Sql);
    way(u"subject", e.subject);
    way(u"detail", e.detail);
}

/// Without the bytes that were written.
template<typename Way>
void fields(Way &way, FileOp &op)
{
    way(u"kind", op.kind, FileOpKind::Write);
    way(u"role", op.role, FileRole::Database);
    way(u"file", op.file);
    way(u"offset", op.offset);
    way(u"bytes", op.bytes);
    way(u"flags", op.flags);
    way(u"dropped", op.dropped);
}

template<typename Way>
void fields(Way &way, DiskFiles &files)
{
    way(u"database", files.bytes[0], -1);
    way(u"journal", files.bytes[1], -1);
    way(u"wal", files.bytes[2], -1);
    way(u"shm", files.bytes[3], -1);
}

template<typename Way>
void fields(Way &way, protocol::Call &call)
{
    way(u"step", call.step);
    way(u"kind", call.kind, protocol::Call::Kind::Mail);
    way(u"number", call.number);
    way(u"recipient", call.recipient);
    way(u"text", call.text);
}

template<typename Way>
void fields(Way &way, protocol::CallAnswer &answer)
{
    way(u"id", answer.id);
    way(u"known", answer.known);
    way(u"error", answer.error);
    way(u"mayBeDone", answer.mayBeDone);
}

template<typename Way>
void fields(Way &way, protocol::StepDone &done)
{
    way(u"step", done.step);
    way(u"inTransaction", done.inTransaction);
    way(u"txn", done.txn, protocol::TxnState::None);
    way(u"job", done.job);
    way(u"record", done.record);
    way(u"recordResult", done.recordResult);
    way(u"tookOver", done.tookOver);
    way(u"found", done.found);
    way(u"foundResult", done.foundResult);
    way(u"message", done.message);
    way(u"called", done.called);
    way(u"rolledBack", done.rolledBack);
    way(u"error", done.error);
    way(u"ops", done.ops);
}

/// A null request ID means that there is no key. An empty one is a key, and is stored.
template<typename Way>
void optionalKeyFields(Way &way, QString &scope, QString &rid)
{
    std::optional<QString> storedScope = rid.isNull() && scope.isEmpty() ? std::nullopt : std::optional(scope);
    std::optional<QString> storedRid = rid.isNull() ? std::nullopt : std::optional(rid);
    way(u"scope", storedScope);
    way(u"rid", storedRid);
    scope = storedScope ? QStringLiteral("") + *storedScope : QString();
    rid = storedRid ? QStringLiteral("") + *storedRid : QString();
}

template<typename Way>
void fields(Way &way, JobRow &row)
{
    way(u"id", row.id);
    way(u"payload", row.payload);
    optionalKeyFields(way, row.scope, row.rid);
}

template<typename Way>
void fields(Way &way, RecordRow &row)
{
    way(u"rowid", row.rowid);
    way(u"scope", row.scope);
    way(u"rid", row.rid);
    way(u"payload", row.payload);
    way(u"result", row.result);
    way(u"storedAt", row.storedAt);
}

template<typename Way>
void fields(Way &way, OutboxRow &row)
{
    way(u"id", row.id);
    way(u"recipient", row.recipient);
    way(u"text", row.text);
    way(u"sentAt", row.sentAt);
}

template<typename Way>
void fields(Way &way, MailRow &row)
{
    way(u"id", row.id);
    way(u"number", row.number);
    way(u"recipient", row.recipient);
    way(u"text", row.text);
}

template<typename Way>
void fields(Way &way, ChargeRow &row)
{
    way(u"id", row.id);
    way(u"key", row.key);
    way(u"reference", row.reference);
    way(u"refunded", row.refunded);
}

template<typename Way>
void fields(Way &way, NumberRow &row)
{
    way(u"id", row.id);
    way(u"key", row.key);
    way(u"result", row.result);
}

template<typename Way>
void fields(Way &way, Counts &counts)
{
    way(u"jobs", counts.jobs);
    way(u"records", counts.records);
}

template<typename Way>
void fields(Way &way, Damage &damage)
{
    way(u"jobs", damage.jobs);
    way(u"records", damage.records);
    way(u"outbox", damage.outbox);
}

template<typename Way>
void fields(Way &way, Origin &origin)
{
    way(u"worker", origin.worker, -1);
    way(u"pid", origin.pid);
    way(u"client", origin.client, -1);
    way(u"tryNo", origin.tryNo);
    optionalKeyFields(way, origin.scope, origin.rid);
    way(u"found", origin.found);
    way(u"item", origin.item);
}

template<typename Way>
void fields(Way &way, TableChanges &rows)
{
    way(u"jobsAdded", rows.jobsAdded);
    way(u"jobsRemoved", rows.jobsRemoved);
    way(u"recordsAdded", rows.recordsAdded);
    way(u"recordsRemoved", rows.recordsRemoved);
    way(u"outboxAdded", rows.outboxAdded);
    way(u"outboxRemoved", rows.outboxRemoved);
    way(u"jobsDropped", rows.jobsDropped);
    way(u"recordsDropped", rows.recordsDropped);
    way(u"outboxDropped", rows.outboxDropped);
    way(u"counts", rows.counts);
    way(u"damage", rows.damage);
    way(u"recounted", rows.recounted);
}

template<typename Way>
void fields(Way &way, SeenChanges &changes)
{
    way(u"rows", changes.rows);
    way(u"jobOrigins", changes.jobOrigins);
    way(u"recordOrigins", changes.recordOrigins);
    way(u"outboxOrigins", changes.outboxOrigins);
}

template<typename Way>
void fields(Way &way, SeenOutside &outside)
{
    way(u"all", outside.rows.all);
    way(u"mails", outside.rows.added.mails);
    way(u"charges", outside.rows.added.charges);
    way(u"refunded", outside.rows.refunded);
    way(u"numbers", outside.rows.added.numbers);
    way(u"forgotten", outside.rows.forgotten);
    way(u"mailOrigins", outside.mailOrigins);
    way(u"chargeOrigins", outside.chargeOrigins);
    way(u"numberOrigins", outside.numberOrigins);
}

template<typename Way>
void fields(Way &way, Event &e)
{
    way(u"kind", e.kind, EventKind::RunStarted);
    way(u"ns", e.ns);
    way(u"labMs", e.labMs);
    way(u"client", e.client, -1);
    way(u"worker", e.worker, -1);
    way(u"tryNo", e.tryNo);
    way(u"step", e.step, -1);
    way(u"op", e.op, -1);
    way(u"ops", e.ops);
    way(u"pid", e.pid);
    way(u"signal", e.signal);
    way(u"ms", e.ms);
    way(u"late", e.late);
    way(u"lost", e.lost);
    way(u"relay", e.relay);
    way(u"intact", e.intact, true);
    way(u"byHand", e.byHand);
    way(u"files", e.files);
    way(u"request", e.request);
    way(u"wish", e.wish);
    way(u"reply", e.reply);
    way(u"facts", e.facts);
    way(u"error", e.error);
    way(u"call", e.call);
    way(u"callAnswer", e.callAnswer);
    way(u"changes", e.changes);
    way(u"outside", e.outside);
    way(u"times", e.times, 1);
}

} // namespace retrylab
