#pragma once

#include "model/events/event.h"

#include <QHash>

#include <utility>

namespace retrylab {

/// The scope and the request ID.
using RequestKey = std::pair<QString, QString>;

/// Maps attempts and rows to operations, which are numbered in the order in which they appear. An operation is what a caller
/// wants done once; see "What counts as harm" in the manual.
class OperationIndex
{
public:
    /// -1 if there is no such operation. Without a payload, the key's first operation is returned.
    int find(const RequestKey &key, const std::optional<QString> &payload) const;
    /// The same, but it adds a missing operation.
    int enter(const RequestKey &key, const std::optional<QString> &payload);
    /// Enters a RequestSent event, and returns its operation.
    int enterAttempt(const Event &sent, bool setsValue);
    /// Forgets an operation that has only this key.
    void remove(const RequestKey &key, const std::optional<QString> &payload);

    /// Whether several operations have used the key.
    bool isShared(const RequestKey &key) const { return m_keys.value(key).useCount() > 1; }
    /// The operation that has the oldest job under the key, or -1.
    int ownerOf(const RequestKey &key) const { return m_keys.value(key).withJobs.value(0, -1); }
    /// Whether the operation has a job under the key, and is not its owner.
    bool isReusedBy(const RequestKey &key, int operation) const { return m_keys.value(key).withJobs.indexOf(operation) > 0; }
    struct Reuse
    {
        int operation = -1;
        int change = 0; ///< 1 if it now has a job under a key that another operation owns; -1 if it no longer has.
    };
    /// Counts an operation's jobs under a key, including values that a later operation has replaced.
    std::optional<Reuse> addJobs(const RequestKey &key, const std::optional<QString> &payload, qint64 by);

private:
    struct Use
    {
        int operation = -1;
        qint64 jobs = 0;
    };
    /// Nearly every key has one use, which is found without parsing or hashing its payload.
    struct Key
    {
        Use first;
        std::optional<QString> firstPayload; ///< Unknown for a charge or cache entry that an earlier run left.
        QHash<QString, Use> others;          ///< By canonicalPayload().
        QList<int> withJobs;                 ///< Operations, in the order of their first jobs.

        bool isFirst(const std::optional<QString> &payload) const;
        qsizetype useCount() const { return others.size() + (first.operation < 0 ? 0 : 1); }
        /// Adds a use without an operation if there is none.
        Use &use(const std::optional<QString> &payload);
    };
    struct Sent
    {
        QString scope;
        QString payload;
        int operation = -1;
    };

    int retriedOperation(const Event &sent, bool setsValue) const;

    QHash<RequestKey, Key> m_keys;
    QHash<int, QList<Sent>> m_sentByClient; ///< The latest comes last.
    int m_nextOperation = 0;
};

} // namespace retrylab
