#pragma once

#include "model/events/eventkinds.h"
#include "support/base/enumnames.h"

// The names of the enumerators that occur in stored events.
namespace retrylab {

template<>
inline constexpr auto enumNames<EventKind> = NameFunctions<EventKind>{eventKindName, eventKindFromName};
template<>
inline constexpr auto enumNames<ReplyKind> = NameFunctions<ReplyKind>{replyWord, replyFromWord};
template<>
inline constexpr auto enumNames<FileOpKind> = NameFunctions<FileOpKind>{fileOpId, fileOpFromId};
template<>
inline constexpr auto enumNames<FileRole> = NameFunctions<FileRole>{fileRoleId, fileRoleFromId};
template<>
inline constexpr auto enumNames<Verdict> = nameTable<Verdict>({
    {Verdict::Nothing, u"nothing"},
    {Verdict::Once, u"once"},
    {Verdict::OnceNoRecord, u"once-no-record"},
    {Verdict::Half, u"half"},
    {Verdict::ReusedId, u"reused-id"},
    {Verdict::Duplicate, u"duplicate"},
    {Verdict::Lost, u"lost"},
    {Verdict::Corrupt, u"corrupt"},
});
template<>
inline constexpr auto enumNames<CauseKind> = NameFunctions<CauseKind>{causeId, causeFromId};
template<>
inline constexpr auto enumNames<Qualifier> = nameTable<Qualifier>({
    {Qualifier::Repaired, u"repaired"},
    {Qualifier::Uncertain, u"uncertain"},
    {Qualifier::Pending, u"pending"},
    {Qualifier::FaultMissed, u"fault-missed"},
    {Qualifier::Unanswered, u"unanswered"},
    {Qualifier::NoFault, u"no-fault"},
    {Qualifier::PartlyTested, u"partly-tested"},
    {Qualifier::GaveUp, u"gave-up"},
    {Qualifier::AtRisk, u"at-risk"},
    {Qualifier::Lucky, u"lucky"},
});
template<>
inline constexpr auto enumNames<CutEffect> = nameTable<CutEffect>({
    {CutEffect::Durable, u"durable"},
    {CutEffect::WrittenBack, u"written-back"},
    {CutEffect::CommitSurvived, u"commit-survived"},
    {CutEffect::NotWritten, u"not-written"},
    {CutEffect::PartlyWritten, u"partly-written"},
    {CutEffect::RolledBack, u"rolled-back"},
    {CutEffect::Corrupt, u"corrupt"},
});
template<>
inline constexpr auto enumNames<ErrorCode> = nameTable<ErrorCode>({
    {ErrorCode::NoLabFile, u"no-lab-file"},
    {ErrorCode::FileMissing, u"file-missing"},
    {ErrorCode::FileExists, u"file-exists"},
    {ErrorCode::FileIsFolder, u"file-is-folder"},
    {ErrorCode::FileReplaced, u"file-replaced"},
    {ErrorCode::FileNotReadable, u"file-not-readable"},
    {ErrorCode::FileNotWritable, u"file-not-writable"},
    {ErrorCode::DanglingLink, u"dangling-link"},
    {ErrorCode::NotADatabase, u"not-a-database"},
    {ErrorCode::NotALabFile, u"not-a-lab-file"},
    {ErrorCode::NewerLabFile, u"newer-lab-file"},
    {ErrorCode::Corrupt, u"corrupt"},
    {ErrorCode::CannotCreate, u"cannot-create"},
    {ErrorCode::CannotHold, u"cannot-hold"},
    {ErrorCode::CannotStart, u"cannot-start"},
    {ErrorCode::CannotPrint, u"cannot-print"},
    {ErrorCode::DiskFull, u"disk-full"},
    {ErrorCode::Locked, u"locked"},
    {ErrorCode::Sql, u"sql"},
    {ErrorCode::DuplicateKeys, u"duplicate-keys"},
    {ErrorCode::WorkerMissing, u"worker-missing"},
    {ErrorCode::WorkerVersion, u"worker-version"},
    {ErrorCode::WorkerSilent, u"worker-silent"},
    {ErrorCode::Protocol, u"protocol"},
    {ErrorCode::BadArgument, u"bad-argument"},
    {ErrorCode::UnknownFormat, u"unknown-format"},
    {ErrorCode::LettersMissing, u"letters-missing"},
    {ErrorCode::ScheduleMismatch, u"schedule-mismatch"},
    {ErrorCode::NoFileLocks, u"no-file-locks"},
    {ErrorCode::WorkerDied, u"worker-died"},
});
template<>
inline constexpr auto enumNames<protocol::TxnState> = nameTable<protocol::TxnState>({
    {protocol::TxnState::None, u"none"},
    {protocol::TxnState::Read, u"read"},
    {protocol::TxnState::Write, u"write"},
});
template<>
inline constexpr auto enumNames<protocol::Call::Kind> = nameTable<protocol::Call::Kind>({
    {protocol::Call::Kind::Mail, u"mail"},
    {protocol::Call::Kind::Charge, u"charge"},
    {protocol::Call::Kind::Find, u"find"},
    {protocol::Call::Kind::Keep, u"keep"},
});

} // namespace retrylab
