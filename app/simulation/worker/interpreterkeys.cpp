// The steps that use a request's key to find its record or its job.
#include "simulation/worker/interpreter_p.h"
#include "simulation/worker/statements.h"

#include <QVariant>

namespace retrylab {

using namespace protocol;

namespace {

bool execFor(const Request &request, QSqlQuery &query)
{
    query.bindValue(QStringLiteral(":scope"), request.scope);
    query.bindValue(QStringLiteral(":rid"), request.rid);
    return query.exec();
}

} // namespace

bool Interpreter::lookUp(Handling &h, StepDone &done, QSqlQuery *&used)
{
    // QSqlQuery describes each column anew each time: only who reserves keys asks for whose it is.
    used = &m_session->prepared(h.steps().contains(Step::ReserveRecord) ? statements::kLookUpReserved : statements::kLookUp);
    if (!execFor(h.request(), *used))
        return false;
    done.found = used->next();
    if (*done.found && !used->isNull(1)) {
        done.foundResult = used->value(1).toLongLong();
        h.found(used->value(0).toString(), *done.foundResult);
    } else if (*done.found) {
        h.foundInProgress(used->value(0).toString(), {used->value(2).toLongLong(), used->value(3).toLongLong()});
    }
    if (!h.goesOn || h.job)
        return true;
    used->finish();
    used = &m_session->prepared(statements::kJobOfKey);
    if (!execFor(h.request(), *used))
        return false;
    if (used->next())
        h.job = used->value(1).toLongLong();
    return true;
}

bool Interpreter::insertKeyedJob(Handling &h, StepDone &done, QSqlQuery *&used)
{
    static const std::u16string sql = statements::insertKeyedJob(newJobIdSql());
    used = &m_session->prepared(sql.c_str());
    bindNewJobId(h, *used);
    used->bindValue(QStringLiteral(":payload"), h.request().payload);
    if (!execFor(h.request(), *used))
        return false;
    if (used->numRowsAffected() == 1) {
        done.job = h.job = used->lastInsertId().toLongLong();
        return true;
    }
    used = &m_session->prepared(statements::kJobOfKey);
    if (!execFor(h.request(), *used))
        return false;
    done.found = used->next();
    if (*done.found) {
        done.foundResult = used->value(1).toLongLong();
        h.found(used->value(0).toString(), *done.foundResult);
    }
    return true;
}

bool Interpreter::setValue(Handling &h, StepDone &done, QSqlQuery *&used)
{
    static const std::u16string sql = statements::setValue(newJobIdSql());
    used = &m_session->prepared(sql.c_str());
    bindNewJobId(h, *used);
    used->bindValue(QStringLiteral(":of"), h.request().scope);
    used->bindValue(QStringLiteral(":payload"), h.request().payload);
    if (!execFor(h.request(), *used))
        return false;
    done.job = h.job = used->lastInsertId().toLongLong();
    return true;
}

bool Interpreter::checkVersion(Handling &h, StepDone &done, QSqlQuery *&used)
{
    used = &m_session->prepared(statements::kValueOf);
    used->bindValue(QStringLiteral(":scope"), h.request().scope);
    if (!used->exec())
        return false;
    done.found = false;
    if (!used->next())
        return true;
    const QString last = used->value(2).toString();
    if (last == h.request().rid) {
        done.found = true;
        done.foundResult = used->value(1).toLongLong();
        h.found(used->value(0).toString(), *done.foundResult);
    } else if (last != h.command.follows) {
        h.reply = Reply{ReplyKind::Expired, std::nullopt, {}};
    }
    return true;
}

} // namespace retrylab
