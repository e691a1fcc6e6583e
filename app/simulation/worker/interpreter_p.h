#pragma once

// The state of a worker. Internal to interpreter*.cpp.
#include "simulation/worker/interpreter.h"
#include "storage/labfile/rows.h"
#include "storage/labfile/sqlitefile.h"

#include <QSqlQuery>

#include <sqlite3.h>

#include <algorithm>
#include <unordered_map>

namespace retrylab {

/// An open lab file with its prepared statements.
struct Interpreter::Session
{
    QSqlDatabase db;
    QString file;
    sqlite3 *handle;
    std::optional<protocol::Open>
        unread; ///< Set if the file was locked at open. The first step that uses the file applies the settings.

    Session(const QSqlDatabase &opened, QString path) : db(opened), file(std::move(path)), handle(handleOf(db)) {}
    /// Prepares statements lazily, so that a worker announces its first step sooner, and caches them.
    QSqlQuery &prepared(const char16_t *sql)
    {
        const auto [known, isNew] = m_prepared.try_emplace(sql, db);
        if (isNew) {
            known->second.setForwardOnly(true);
            known->second.prepare(QString::fromUtf16(sql)); // exec() reports any error.
        }
        return known->second;
    }
    bool inTransaction() const { return sqlite3_get_autocommit(handle) == 0; }

private:
    std::unordered_map<const char16_t *, QSqlQuery> m_prepared; ///< Keyed by address, for speed.
};

/// The state of one attempt at a request, or of one pass of the relay.
struct Interpreter::Handling
{
    const protocol::Handle &command;
    qint64 now = 0; ///< The lab clock: the time of the request, plus any later move of the clock.
    int step = 0;
    std::optional<Reply> reply = {};     ///< Set when a lookup finds a record or a step fails.
    std::optional<qint64> job = {};      ///< The first job that this attempt inserted.
    std::optional<qint64> promised = {}; ///< The job ID in a record that was stored before its job.
    struct Reservation
    {
        qint64 record = 0;
        qint64 storedAt = 0;
    };
    std::optional<Reservation> expired = {};  ///< Another attempt's reservation whose lease has expired.
    std::optional<Reservation> reserved = {}; ///< This attempt's reservation.
    bool stored = false;                      ///< Wrote to the file, committed or not.
    bool committed = false;                   ///< Committed a write, or had an external effect.
    OutboxRow message = {};                   ///< The message that the relay selected.
    bool goesOn = false;                      ///< An earlier attempt stored the record and the job; resume after them.

    const Request &request() const { return command.request; }
    const QList<Step> &steps() const { return command.relay ? command.design.relay : command.design.steps; }

    bool isTooOld() const
    {
        // The unsigned difference cannot overflow. Setting the clock back never expires a request. The comparison is >= because
        // a record is purged at exactly this age.
        return now > command.firstSentSeconds &&
               quint64(now) - quint64(command.firstSentSeconds) >= quint64(command.design.maxAgeSeconds);
    }

    void foundInProgress(const QString &payload, const Reservation &found)
    {
        if (reserved && reserved->record == found.record && reserved->storedAt == found.storedAt)
            return; // This attempt's own reservation.
        const qint64 lease = command.design.leaseSeconds;
        const qint64 left = found.storedAt + lease - now;
        if (!command.design.isSamePayload(payload, request().payload))
            reply = Reply{ReplyKind::PayloadConflict, std::nullopt, {}};
        else if (command.design.goesOnFromRecord())
            goesOn = (reserved = found).has_value();
        else if (lease > 0 && left <= 0)
            expired = found;
        else // Cap the wait at one lease, in case the lab clock was set back.
            reply = Reply{ReplyKind::InProgress, std::nullopt, {}, lease > 0 ? int(std::min(left, lease)) : 0};
    }
    void found(const QString &payload, qint64 result)
    {
        reply = command.design.isSamePayload(payload, request().payload) ? Reply{ReplyKind::Replay, result, {}}
                                                                         : Reply{ReplyKind::PayloadConflict, std::nullopt, {}};
    }
    /// Once the reply is known, only COMMIT of an open transaction and the reply step still run.
    bool skips(Step next, bool inTransaction) const
    {
        if (goesOn && ((next == Step::InsertKeyedJob && job) || next == Step::ReserveRecord))
            return true;
        return reply && next != Step::Reply && !(next == Step::Commit && inTransaction);
    }
};

} // namespace retrylab
