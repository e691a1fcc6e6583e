#pragma once

// What a worker has in hand, for the files of Interpreter alone.
#include "labfile/rows.h"
#include "labfile/sqlitefile.h"
#include "worker/interpreter.h"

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
        unread; ///< It was locked when it was opened: its settings wait for the first step that needs it.

    Session(const QSqlDatabase &opened, QString path) : db(opened), file(std::move(path)), handle(handleOf(db)) {}
    /// Prepared when first needed, so that a worker announces its first step the sooner, and kept.
    QSqlQuery &prepared(const char16_t *sql)
    {
        const auto [known, isNew] = m_prepared.try_emplace(sql, db);
        if (isNew) {
            known->second.setForwardOnly(true);
            known->second.prepare(QString::fromUtf16(sql)); // An error shows when it is executed.
        }
        return known->second;
    }
    bool inTransaction() const { return sqlite3_get_autocommit(handle) == 0; }

private:
    std::unordered_map<const char16_t *, QSqlQuery> m_prepared; ///< By the literal, not its text: every step looks here.
};

/// One request on its way through the steps, or one message on its way through the relay's.
struct Interpreter::Handling
{
    const protocol::Handle &command;
    int step = 0;
    std::optional<Reply> reply = {};     ///< Known as soon as a look-up finds a record or a step fails.
    std::optional<qint64> job = {};      ///< Inserted by us; of several the first, which the record names.
    std::optional<qint64> promised = {}; ///< The id that a record stored before its job has named.
    struct Reservation
    {
        qint64 record = 0;
        qint64 storedAt = 0;
    };
    std::optional<Reservation> expired = {};  ///< Another's, found with its lease run out.
    std::optional<Reservation> reserved = {}; ///< Ours.
    bool stored = false;                      ///< Has changed the file, committed or not.
    bool committed = false;                   ///< Or had something done outside: no rollback takes it back.
    OutboxRow message = {};                   ///< That the relay has picked.
    bool goesOn = false;                      ///< An earlier try has stored the record with its job: what follows is left to do.

    const Request &request() const { return command.request; }
    const QList<Step> &steps() const { return command.relay ? command.design.relay : command.design.steps; }

    bool isTooOld() const
    {
        // Unsigned, the difference has room for any two clocks. One that was set back makes no request old. A record goes
        // when it is as old as this, and not a second later.
        return command.labSeconds > command.firstSentSeconds &&
               quint64(command.labSeconds) - quint64(command.firstSentSeconds) >= quint64(command.design.maxAgeSeconds);
    }

    void foundInProgress(const QString &payload, const Reservation &found)
    {
        if (reserved && reserved->record == found.record && reserved->storedAt == found.storedAt)
            return; // Looked up twice: it is our own.
        const qint64 lease = command.design.leaseSeconds;
        const qint64 left = found.storedAt + lease - command.labSeconds;
        if (!command.design.isSamePayload(payload, request().payload))
            reply = Reply{ReplyKind::PayloadConflict, std::nullopt, {}};
        else if (command.design.goesOnFromRecord())
            goesOn = (reserved = found).has_value();
        else if (lease > 0 && left <= 0)
            expired = found;
        else // A lab clock that was set back must keep nobody waiting for longer than a lease.
            reply = Reply{ReplyKind::InProgress, std::nullopt, {}, lease > 0 ? int(std::min(left, lease)) : 0};
    }
    void found(const QString &payload, qint64 result)
    {
        reply = command.design.isSamePayload(payload, request().payload) ? Reply{ReplyKind::Replay, result, {}}
                                                                         : Reply{ReplyKind::PayloadConflict, std::nullopt, {}};
    }
    /// With the answer known, all that is left is to end an open transaction and to reply.
    bool skips(Step next, bool inTransaction) const
    {
        if (goesOn && ((next == Step::InsertKeyedJob && job) || next == Step::ReserveRecord))
            return true;
        return reply && next != Step::Reply && !(next == Step::Commit && inTransaction);
    }
};

} // namespace retrylab
