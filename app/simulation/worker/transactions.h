#pragma once

#include "model/events/stepreport.h"
#include "simulation/worker/statements.h"
#include "simulation/worker/workerdatabase.h"

#include <sqlite3.h>

#include <algorithm>

namespace retrylab {

/// The transactions of one attempt.
class Transactions
{
public:
    explicit Transactions(WorkerDatabase &database) : m_database(database) {}

    Result<> beginImmediate() { return execute(statements::kBeginImmediate); }
    Result<> beginDeferred() { return execute(statements::kBeginDeferred); }
    Result<> commit() { return execute(statements::kCommit); }
    /// Returns whether a transaction was rolled back.
    bool rollBack() { return isOpen() && execute(statements::kRollBack); }

    bool isOpen() const { return sqlite3_get_autocommit(m_database.handle()) == 0; }
    protocol::TxnState state() const
    {
        return protocol::TxnState(std::clamp(sqlite3_txn_state(m_database.handle(), nullptr), SQLITE_TXN_NONE, SQLITE_TXN_WRITE));
    }

    /// Call after each successful step.
    void noteStep(bool hasWritten)
    {
        m_hasWritten |= hasWritten;
        m_hasCommitted |= m_hasWritten && !isOpen();
    }
    bool hasCommittedWrite() const { return m_hasCommitted; }

private:
    Result<> execute(const char16_t *sql)
    {
        const auto change = m_database.execute(sql);
        return change ? Result<>(Done{}) : change.error();
    }

    WorkerDatabase &m_database;
    bool m_hasWritten = false;
    bool m_hasCommitted = false;
};

} // namespace retrylab
