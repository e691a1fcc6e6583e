#pragma once

#include <QString>

#include <optional>

namespace retrylab {

/// What a client sends, and sends again unchanged. scope and rid together are the idempotency key.
struct Request
{
    QString scope;
    QString rid;
    QString payload;

    /// Letters (UTF-16) in each of them. More would keep window and worker busy for seconds.
    static constexpr qsizetype longestText = 1024 * 1024;

    /// Why this cannot be sent, in the application's present language; empty if it can.
    QString problem() const;
    /// "scope:rid", the key in one word for services outside: no two keys have the same. A colon in scope is written "\:".
    QString reference() const;
    /// The scope and ID in a reference(); the payload is empty.
    static std::optional<Request> fromReference(QStringView reference);
    bool hasSameKey(const Request &other) const { return scope == other.scope && rid == other.rid; }
    bool operator==(const Request &) const = default;
};

/// Equal texts, or equal JSON objects or arrays.
bool isEquivalentPayload(const QString &one, const QString &other);
/// The same text for all equivalent payloads.
QString canonicalPayload(const QString &payload);

/// What anybody has written, to stand in a line of ours: a line break or a control character would tear it, a change of
/// writing direction would make it lie, and a megabyte would freeze the painter.
QString inOneLine(const QString &text, qsizetype longest = 300);

enum class ReplyKind {
    New,             ///< The job was done now.
    Replay,          ///< The request was done before; this is its stored result.
    PayloadConflict, ///< The key was used for another payload: refused, nothing done.
    Busy,            ///< The database is locked: nothing was done, try again.
    InProgress,      ///< Another handling has reserved the key and not finished: nothing was done, come back later.
    KeyTaken,        ///< Another handling stored a record with this key meanwhile: ask again, the look-up will find it.
    Expired,         ///< Refused by its age: whether it was done before is not known any more.
    Failed,          ///< A step failed; what was not committed was rolled back. detail says why.
};

struct Reply
{
    ReplyKind kind = ReplyKind::Failed;
    std::optional<qint64> result; ///< The job's id; only with New and Replay.
    QString detail;               ///< SQLite's words; only with Busy, KeyTaken and Failed.
    /// When to come back, in seconds of the lab clock; only with InProgress, and 0 where nobody knows. A hint.
    int retryAfterSeconds = 0;

    /// The client has its answer and need not ask again.
    bool isFinal() const { return acknowledges() || kind == ReplyKind::PayloadConflict || kind == ReplyKind::Expired; }
    /// The client may believe that its job exists.
    bool acknowledges() const { return kind == ReplyKind::New || kind == ReplyKind::Replay; }
    QString text() const; ///< For people: "NEW: job 2".
    bool operator==(const Reply &) const = default;
};

/// "NEW", "REPLAY", … : the protocol's and the screen's word in every language.
QString replyWord(ReplyKind kind);
std::optional<ReplyKind> replyFromWord(QStringView word);
/// The status with which an HTTP API gives this answer, by the IETF draft "The Idempotency-Key HTTP Header Field"; of the success
/// that NEW and REPLAY tell, it is for the API to say which. Empty: the draft says nothing of it.
QString httpStatus(ReplyKind kind);

} // namespace retrylab
