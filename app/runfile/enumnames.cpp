#include "runfile/eventfields.h"

#include <array>

namespace retrylab {

namespace {

/// A word that stands here stays: people have files with it.
template<typename E>
constexpr int table = 0;
template<>
constexpr auto table<EventKind> = std::to_array<std::pair<EventKind, const char16_t *>>({
    {EventKind::RunStarted, u"run-started"},
    {EventKind::RequestSent, u"request-sent"},
    {EventKind::RequestQueued, u"request-queued"},
    {EventKind::RequestLost, u"request-lost"},
    {EventKind::MessageDoubled, u"message-doubled"},
    {EventKind::MessageHeld, u"message-held"},
    {EventKind::WorkerStarted, u"worker-started"},
    {EventKind::RequestReceived, u"request-received"},
    {EventKind::StepReached, u"step-reached"},
    {EventKind::FileOpReached, u"file-op-reached"},
    {EventKind::StepBlocked, u"step-blocked"},
    {EventKind::StepDone, u"step-done"},
    {EventKind::Replied, u"replied"},
    {EventKind::WorkFinished, u"work-finished"},
    {EventKind::Killed, u"killed"},
    {EventKind::WorkerEnded, u"worker-ended"},
    {EventKind::FilesSeen, u"files-seen"},
    {EventKind::FileRead, u"file-read"},
    {EventKind::ClientTimedOut, u"client-timed-out"},
    {EventKind::ClientBacksOff, u"client-backs-off"},
    {EventKind::ClientGaveUp, u"client-gave-up"},
    {EventKind::RecordsDeleted, u"records-deleted"},
    {EventKind::RecordsPurged, u"records-purged"},
    {EventKind::ServiceStarted, u"service-started"},
    {EventKind::CallSent, u"call-sent"},
    {EventKind::CallAnswered, u"call-answered"},
    {EventKind::ServiceEnded, u"service-ended"},
    {EventKind::Refunded, u"refunded"},
    {EventKind::ClockMoved, u"clock-moved"},
    {EventKind::FileChanged, u"file-changed"},
    {EventKind::KillPointMissed, u"kill-point-missed"},
    {EventKind::RunEnded, u"run-ended"},
    {EventKind::Failed, u"failed"},
});
template<>
constexpr auto table<ErrorCode> = std::to_array<std::pair<ErrorCode, const char16_t *>>({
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
});
template<>
constexpr auto table<protocol::TxnState> = std::to_array<std::pair<protocol::TxnState, const char16_t *>>({
    {protocol::TxnState::None, u"none"},
    {protocol::TxnState::Read, u"read"},
    {protocol::TxnState::Write, u"write"},
});
template<>
constexpr auto table<protocol::Call::Kind> = std::to_array<std::pair<protocol::Call::Kind, const char16_t *>>({
    {protocol::Call::Kind::Mail, u"mail"},
    {protocol::Call::Kind::Charge, u"charge"},
    {protocol::Call::Kind::Find, u"find"},
    {protocol::Call::Kind::Keep, u"keep"},
});
template<>
constexpr auto table<ServiceFate> = std::to_array<std::pair<ServiceFate, const char16_t *>>({
    {ServiceFate::Up, u"up"},
    {ServiceFate::Down, u"down"},
    {ServiceFate::DiesBeforeStoring, u"dies-before-storing"},
    {ServiceFate::DiesBeforeAnswering, u"dies-before-answering"},
});
template<>
constexpr auto table<RetryAs> = std::to_array<std::pair<RetryAs, const char16_t *>>({
    {RetryAs::Same, u"same"},
    {RetryAs::NewNumber, u"new-number"},
    {RetryAs::UpperCase, u"upper-case"},
    {RetryAs::OtherOrder, u"other-order"},
});

} // namespace

template<typename E>
QString TableNames<E>::of(E value)
{
    for (const auto &[known, word] : table<E>) {
        if (known == value)
            return QString::fromUtf16(word);
    }
    return {};
}

template<typename E>
std::optional<E> TableNames<E>::from(QStringView word)
{
    for (const auto &[known, its] : table<E>) {
        if (word == its)
            return known;
    }
    return std::nullopt;
}

template struct TableNames<EventKind>;
template struct TableNames<ErrorCode>;
template struct TableNames<protocol::TxnState>;
template struct TableNames<protocol::Call::Kind>;
template struct TableNames<ServiceFate>;
template struct TableNames<RetryAs>;

} // namespace retrylab
