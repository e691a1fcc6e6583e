#pragma once

#include "model/events/storednames.h"
#include "support/files/jsonserializer.h"

// The JSON fields of the types that occur both in the worker protocol and in run files. A released key never changes.
namespace retrylab {

inline constexpr FieldRule stepField = requiredField.within(0, 1000);

template<typename Archive>
void fields(Archive &archive, Request &r)
{
    archive(u"scope", r.scope, requiredField);
    archive(u"rid", r.rid, requiredField);
    archive(u"payload", r.payload, requiredField);
}

template<typename Archive>
void fields(Archive &archive, Reply &r)
{
    archive(u"kind", r.kind, requiredField, ReplyKind::New);
    archive(u"result", r.result);
    archive(u"detail", r.detail, requiredField);
    archive(u"retryAfterSeconds", r.retryAfterSeconds, optionalField.within(1, Design::maxLeaseSeconds));
}

template<typename Archive>
void fields(Archive &archive, Error &e)
{
    archive(u"code", e.code, requiredField, ErrorCode::Sql);
    archive(u"subject", e.subject, requiredField);
    archive(u"detail", e.detail, requiredField);
}

template<typename Archive>
void fields(Archive &archive, protocol::Call &call)
{
    archive(u"step", call.step, stepField);
    archive(u"kind", call.kind, requiredField, protocol::Call::Kind::Mail);
    archive(u"number", call.number, requiredField);
    archive(u"recipient", call.recipient, requiredField);
    archive(u"text", call.text, requiredField);
}

template<typename Archive>
void fields(Archive &archive, protocol::CallAnswer &answer)
{
    archive(u"id", answer.id, requiredField);
    archive(u"known", answer.known, requiredField);
    archive(u"error", answer.error, requiredField);
    archive(u"mayBeDone", answer.mayBeDone, requiredField);
}

template<typename Archive>
void fields(Archive &archive, protocol::StepDone &done)
{
    archive(u"step", done.step, stepField);
    archive(u"inTransaction", done.inTransaction, requiredField);
    archive(u"txn", done.txn, requiredField, protocol::TxnState::None);
    archive(u"job", done.job);
    archive(u"record", done.record);
    archive(u"recordResult", done.recordResult);
    archive(u"tookOver", done.tookOver);
    archive(u"found", done.found);
    archive(u"foundResult", done.foundResult);
    archive(u"message", done.message);
    archive(u"called", done.called);
    archive(u"rolledBack", done.rolledBack, requiredField);
    archive(u"error", done.error);
    archive(u"ops", done.ops);
}

} // namespace retrylab
