#pragma once

#include "storage/labfile/fileop.h"

#include <QList>
#include <QString>

#include <optional>

// The messages of the worker protocol that events record.
namespace retrylab::protocol {

/// A step's call to an external service. The worker sends it and waits for CallAnswer; the service receives it in Serve.
struct Call
{
    /// Find looks up an idempotency key in the cache, and Keep stores one.
    enum class Kind { Mail, Charge, Find, Keep };
    int step = 0;
    Kind kind = Kind::Mail;
    QString number;    ///< The message ID, or the idempotency key of a payment or cache entry. May be empty.
    QString recipient; ///< Only for an email.
    QString text;      ///< The email's text, the charge's description, or the result to cache.
    bool operator==(const Call &) const = default;
};

/// The result of a Call. An error fails the step and rolls back its transaction. The reply is then FAILED, which says nothing
/// about earlier commits or external effects.
struct CallAnswer
{
    qint64 id = 0;          ///< The service's row ID, or the cached result.
    bool known = false;     ///< The service recognised the ID or key and did nothing.
    QString error;          ///< Why there is no result, such as "connection refused".
    bool mayBeDone = false; ///< With an error: the call may still have taken effect.
    bool operator==(const CallAnswer &) const = default;
};

/// The payment service's error for an idempotency key that it has already charged for another payload.
inline constexpr QStringView keyConflictError = u"idempotency key already used with another payload";

/// A connection's transaction state (sqlite.org/c3ref/txn_state.html).
enum class TxnState { None, Read, Write };

/// What a step did, as read back from SQLite after the step.
struct StepDone
{
    int step = 0;
    bool inTransaction = false;         ///< From sqlite3_get_autocommit().
    TxnState txn = TxnState::None;      ///< From sqlite3_txn_state().
    std::optional<qint64> job;          ///< The ID of the job that this step inserted.
    std::optional<qint64> record;       ///< The row ID of the record that this step inserted or changed.
    std::optional<qint64> recordResult; ///< That record's job ID. Empty while the request is in progress.
    bool tookOver = false;              ///< The record belonged to another attempt whose lease had expired.
    std::optional<bool> found;          ///< A lookup's result. Also true if a key to reserve was already taken.
    std::optional<qint64> foundResult;  ///< The job ID in the record found. Empty while the request is in progress.
    std::optional<qint64> message;      ///< The ID of the outbox row that this step inserted, picked or marked.
    std::optional<CallAnswer> called;   ///< The service's answer.
    bool rolledBack = false;            ///< The step failed or came too late, and its transaction was rolled back.
    QString error;                      ///< The message from SQLite or the worker, if the step failed.
    QList<FileOp> ops;                  ///< The step's file operations; see Open::reportsData.

    bool wasLocked() const { return error.contains(u"database is locked"); }
    /// A unique key rejected the row.
    bool wasKeyTaken() const { return error.startsWith(u"UNIQUE constraint failed"); }
    bool operator==(const StepDone &) const = default;
};

} // namespace retrylab::protocol
