#pragma once

#include <QString>

#include <optional>

namespace retrylab {

/// The file in which runner/retrylab_runner/services.py records its effects. It is next to the database, so snapshots include it.
inline const QString kLedgerName = QStringLiteral("services.jsonl");

/// The services reject every call for this scope.
inline const QString kRejectedScope = QStringLiteral("nobody");

/// A finished call to the module `services`.
struct ServiceCall
{
    enum class Outcome {
        New,
        Replayed, ///< The service knew the key.
        Conflict,
        Rejected,
        Dropped, ///< It never arrived.
    };

    QString function = {};
    Outcome outcome = Outcome::New;
    qint64 id = 0; ///< Of the effect that it created, replayed or conflicts with.
    bool isReplyLost = false;
    bool holdsWriteLock = false;
    bool holdsReadLock = false; ///< In a rollback journal mode, where it blocks writers.
    int order = 1;              ///< Which call of the entry point in its process made it.
    QString scope = {}, payload = {};
    std::optional<QString> key = {};
    qint64 startUs = 0, endUs = 0; ///< In simulated time.

    bool hasTimedOut() const { return isReplyLost || outcome == Outcome::Dropped; }
    /// Whether the program saw this outcome.
    bool reported(Outcome expected) const { return outcome == expected && !hasTimedOut(); }
};

} // namespace retrylab
