#include "handlers/files/commitsettings.h"

#include "handlers/files/requestfile.h"

namespace retrylab {

namespace {

/// What SQLite did while it held the write lock.
class TransactionCalls
{
public:
    void record(const InterceptedSyscall &call)
    {
        if (call.kind == InterceptedSyscall::Kind::Write)
            recordWrite(call);
        else if (call.kind == InterceptedSyscall::Kind::Sync)
            recordSync(call.file);
    }

    bool hasCommitted() const { return m_wroteDatabase || m_wroteWal; }

    /// `journal` is the journal file after the commit, or null if there is none.
    std::optional<CommitSettings> settings(const QByteArray &journal) const
    {
        if (m_wroteWal)
            return m_wroteDatabase ? std::nullopt : std::optional(CommitSettings{Journal::Wal, walLevels()});
        const Journal mode = journal.isNull() ? Journal::Delete : journal.isEmpty() ? Journal::Truncate : Journal::Persist;
        if (!m_wroteJournal || (m_lastWritten == requestfile::journalName) != (mode == Journal::Persist))
            return std::nullopt;
        return CommitSettings{mode, rollbackLevels(mode)};
    }

private:
    void recordWrite(const InterceptedSyscall &call)
    {
        if (call.file == requestfile::name) {
            m_wroteDatabase = true;
        } else if (call.file == requestfile::journalName) {
            m_wroteJournal = true;
        } else if (call.file == requestfile::walName) {
            m_wroteWal = true;
            m_wroteWalHeader |= call.offset == 0;
        } else {
            return;
        }
        m_lastWritten = call.file;
        m_isLastWriteSynced = m_isDirectorySynced = false;
    }

    void recordSync(const QString &file)
    {
        m_isDirectorySynced |= file.isEmpty();
        m_isLastWriteSynced |= file == m_lastWritten;
        if (!m_wroteDatabase && (file == requestfile::journalName || file == requestfile::walName))
            ++m_logSyncs;
    }

    /// NORMAL syncs only the header of a new log.
    QList<Synchronous> walLevels() const
    {
        if (m_isLastWriteSynced)
            return {Synchronous::Full, Synchronous::Extra};
        if (!m_wroteWalHeader)
            return {Synchronous::Off, Synchronous::Normal};
        return {m_logSyncs > 0 ? Synchronous::Normal : Synchronous::Off};
    }

    /// NORMAL syncs the journal once, and FULL twice. EXTRA also syncs the directory after deleting it.
    QList<Synchronous> rollbackLevels(Journal mode) const
    {
        if (m_logSyncs < 2)
            return {m_logSyncs > 0 ? Synchronous::Normal : Synchronous::Off};
        if (mode != Journal::Delete)
            return {Synchronous::Full, Synchronous::Extra};
        return {m_isDirectorySynced ? Synchronous::Extra : Synchronous::Full};
    }

    QString m_lastWritten;
    int m_logSyncs = 0; ///< Of the journal or the WAL, before the database is written.
    bool m_wroteDatabase = false, m_wroteJournal = false, m_wroteWal = false, m_wroteWalHeader = false;
    bool m_isLastWriteSynced = false, m_isDirectorySynced = false;
};

} // namespace

std::optional<CommitSettings> settingsOfLastCommit(const ObservedRun &run)
{
    std::optional<CommitSettings> settings;
    TransactionCalls transaction;
    bool isLocked = false;
    for (const auto &[call, snapshot] : run.calls()) {
        if (call.holdsWriteLock.value_or(isLocked) != isLocked) {
            if (transaction.hasCommitted())
                settings = transaction.settings(run.snapshots()[snapshot].files.file(requestfile::journalName));
            transaction = {};
            isLocked = !isLocked;
        } else if (isLocked) {
            transaction.record(call);
        } else if (call.kind == InterceptedSyscall::Kind::Write && call.file == requestfile::walName) {
            settings.reset(); // In exclusive locking mode, no lock marks the end of a commit.
        }
    }
    return transaction.hasCommitted() ? std::nullopt : settings;
}

} // namespace retrylab
