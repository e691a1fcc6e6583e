// Executes a step and reports its result.
#include "simulation/worker/interpreter_p.h"
#include "simulation/worker/statements.h"

#include <QSqlError>
#include <QVariant>

namespace retrylab {

using namespace protocol;

namespace {
/// BUSY guarantees that nothing was done, so it is wrong for an attempt that has already committed or had an external effect.
ReplyKind replyToFailure(const QSqlError &error, Step step, bool committed)
{
    const int code = sqliteCode(error);
    if (code == SQLITE_BUSY || code == SQLITE_LOCKED)
        return committed ? ReplyKind::Failed : ReplyKind::Busy;
    // This attempt lost a race. Its job is rolled back and the winner's remains, so a retry gets REPLAY.
    if (step == Step::InsertRecord && error.nativeErrorCode().toInt() == SQLITE_CONSTRAINT_PRIMARYKEY)
        return ReplyKind::KeyTaken;
    return ReplyKind::Failed;
}
}

/// Applies the settings that a lock prevented at open, if the step uses the file. Returns a result only on failure.
std::optional<StepDone> Interpreter::readAtLast(Handling &h)
{
    Session &s = *m_session;
    if (!s.unread || !usesFile(h.steps()[h.step]))
        return std::nullopt;
    const Result<> set = applySettings(s.db, s.unread->file, s.unread->settings);
    if (set) {
        s.unread.reset();
        return std::nullopt;
    }
    StepDone failed;
    failed.step = h.step;
    failed.error = set.error().detail;
    h.reply = Reply{set.error().code == ErrorCode::Locked && !h.committed ? ReplyKind::Busy : ReplyKind::Failed, std::nullopt,
                    failed.error};
    return failed;
}

StepDone Interpreter::perform(Handling &h)
{
    Session &s = *m_session;
    StepDone done;
    done.step = h.step;
    QSqlQuery *used = nullptr; ///< Null if the step runs no SQL.
    bool ok = true;
    bool isTooLate = false; ///< Another attempt reserved the key first.
    bool fenced = false;    ///< The lease expired and another attempt has the key, so this one must not commit.
    const Request &request = h.request();
    const Step step = h.steps()[h.step];
    const auto call = [&](Call::Kind kind, const QString &key, const QString &recipient, const QString &text) {
        done.called = ask({h.step, kind, key, recipient, text});
        if (isWrite(step) && (done.called->error.isEmpty() || done.called->mayBeDone))
            h.committed = true;
    };
    switch (step) {
    case Step::BeginImmediate:
        used = &s.prepared(statements::kBeginImmediate);
        ok = used->exec();
        break;
    case Step::BeginDeferred:
        used = &s.prepared(statements::kBeginDeferred);
        ok = used->exec();
        break;
    case Step::Commit:
        used = &s.prepared(statements::kCommit);
        ok = used->exec();
        break;
    case Step::LookUp: ok = lookUp(h, done, used); break;
    case Step::InsertJob: ok = insertJob(h, done, used); break;
    case Step::InsertKeyedJob: ok = insertKeyedJob(h, done, used); break;
    case Step::SetValue: ok = setValue(h, done, used); break;
    case Step::CheckVersion: ok = checkVersion(h, done, used); break;
    case Step::InsertRecord:
        if (!h.job) {
            ok = promiseJob(h, done, used);
            break;
        }
        used = &s.prepared(statements::kInsertRecord);
        used->bindValue(QStringLiteral(":scope"), request.scope);
        used->bindValue(QStringLiteral(":rid"), request.rid);
        used->bindValue(QStringLiteral(":payload"), request.payload);
        used->bindValue(QStringLiteral(":result"), *h.job);
        used->bindValue(QStringLiteral(":now"), h.now);
        ok = used->exec();
        if (ok) {
            done.record = used->lastInsertId().toLongLong();
            done.recordResult = h.job;
        }
        break;
    case Step::ReserveRecord: {
        used = &s.prepared(h.expired ? statements::kTakeOver : statements::kReserve);
        used->bindValue(QStringLiteral(":now"), h.now);
        used->bindValue(QStringLiteral(":scope"), request.scope);
        used->bindValue(QStringLiteral(":rid"), request.rid);
        if (h.expired)
            used->bindValue(QStringLiteral(":seen"), h.expired->storedAt);
        else
            used->bindValue(QStringLiteral(":payload"), request.payload);
        ok = used->exec();
        const bool taken = ok && used->numRowsAffected() != 1;
        if (taken && h.command.design.claimsFirst()) { // The existing record has not been read yet.
            ok = lookUp(h, done, used);
        } else if (taken) { // Another attempt holds the key or has finished. In both cases the client should retry.
            done.found = isTooLate = true;
            h.reply = Reply{ReplyKind::InProgress, std::nullopt, {}};
        } else if (ok) {
            h.reserved = {h.expired ? h.expired->record : used->lastInsertId().toLongLong(), h.now};
            done.record = h.reserved->record;
            done.tookOver = h.expired.has_value();
        }
        break;
    }
    case Step::FinishRecord:
        used = &s.prepared(statements::kFinish);
        used->bindValue(QStringLiteral(":result"), *h.job);
        used->bindValue(QStringLiteral(":scope"), request.scope);
        used->bindValue(QStringLiteral(":rid"), request.rid);
        used->bindValue(QStringLiteral(":seen"), h.reserved->storedAt);
        ok = used->exec();
        if (ok && used->numRowsAffected() > 0) {
            done.record = h.reserved->record;
            done.recordResult = h.job;
        } else if (ok && h.command.design.goesOnFromRecord()) { // Another attempt resumed too, and finished first.
            done.found = true;
            done.foundResult = h.job;
            h.reply = Reply{ReplyKind::Replay, h.job, {}};
        } else if (ok) {
            fenced = true;
        }
        break;
    case Step::LookUpMemory: {
        const auto remembered = m_memory.constFind({request.scope, request.rid});
        done.found = remembered != m_memory.constEnd();
        if (*done.found) {
            done.foundResult = remembered->result;
            h.found(remembered->payload, remembered->result);
        }
        break;
    }
    case Step::Remember: m_memory.insert({request.scope, request.rid}, {request.payload, h.job.value_or(0)}); break;
    case Step::CheckAge:
        if (h.isTooOld())
            h.reply = Reply{ReplyKind::Expired, std::nullopt, {}};
        break;
    case Step::InsertOutbox:
        used = &s.prepared(statements::kInsertOutbox);
        used->bindValue(QStringLiteral(":scope"), request.scope);
        used->bindValue(QStringLiteral(":payload"), request.payload);
        ok = used->exec();
        if (ok) {
            done.message = used->lastInsertId().toLongLong();
            h.stored = true;
        }
        break;
    case Step::LookUpCache:
        call(Call::Kind::Find, request.reference(), {}, {});
        if (done.called->error.isEmpty())
            done.found = done.called->known;
        if (done.found.value_or(false)) {
            done.foundResult = done.called->id;
            h.reply = Reply{ReplyKind::Replay, done.called->id, {}};
        }
        break;
    case Step::KeepInCache: call(Call::Kind::Keep, request.reference(), {}, QString::number(h.job.value_or(0))); break;
    // Without an outbox an email has no message ID, so the service cannot deduplicate it.
    case Step::SendMail: call(Call::Kind::Mail, {}, request.scope, request.payload); break;
    case Step::Charge: call(Call::Kind::Charge, {}, {}, request.reference()); break;
    case Step::ChargeWithKey: call(Call::Kind::Charge, request.reference(), {}, request.reference()); break;
    case Step::SendMessage: call(Call::Kind::Mail, QString::number(h.message.id), h.message.recipient, h.message.text); break;
    case Step::PickMessage:
        used = &s.prepared(statements::kPickMessage);
        ok = used->exec();
        if (ok) {
            done.found = used->next();
            if (*done.found) {
                h.message = {used->value(0).toLongLong(), used->value(1).toString(), used->value(2).toString(), {}};
                done.message = h.message.id;
            } else {
                h.reply = Reply{ReplyKind::New, std::nullopt, {}};
            }
        }
        break;
    case Step::MarkSent:
        used = &s.prepared(statements::kMarkSent);
        used->bindValue(QStringLiteral(":now"), h.now);
        used->bindValue(QStringLiteral(":id"), h.message.id);
        ok = used->exec();
        if (ok && used->numRowsAffected() > 0) { // Otherwise the outbox was emptied in the meantime.
            done.message = h.message.id;
            h.stored = true;
        }
        break;
    case Step::Reply: break;
    }
    if (fenced) {
        done.error = QStringLiteral("no row updated: another attempt took over the key");
        h.reply = Reply{ReplyKind::KeyTaken, std::nullopt, done.error};
    } else if (done.called && !done.called->error.isEmpty()) {
        ok = false;
        done.error = done.called->error;
        h.reply = Reply{ReplyKind::Failed, std::nullopt, done.error};
    } else if (!ok) {
        const QSqlError error = used->lastError();
        done.error = error.databaseText().isEmpty() ? error.text() : error.databaseText();
        h.reply = Reply{replyToFailure(error, step, h.committed), std::nullopt, done.error};
    }
    if (used && (used->isSelect() || !ok))
        used->finish(); // An unfinished SELECT would keep its read lock.
    if ((!ok || fenced || isTooLate) && s.inTransaction()) {
        // A failed statement leaves its transaction open (sqlite.org/lang_conflict.html, ABORT).
        done.rolledBack = QSqlQuery(s.db).exec(QStringLiteral("ROLLBACK"));
    }
    done.inTransaction = s.inTransaction();
    done.txn = TxnState(std::clamp(sqlite3_txn_state(s.handle, nullptr), int(SQLITE_TXN_NONE), int(SQLITE_TXN_WRITE)));
    h.stored = h.stored || done.job || done.record;
    h.committed = h.committed || (h.stored && !done.inTransaction);
    return done;
}

} // namespace retrylab
