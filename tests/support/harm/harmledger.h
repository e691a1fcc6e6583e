#pragma once

#include "model/events/stepreport.h"
#include "storage/labfile/rows.h"

#include <QMap>
#include <QSet>

#include <algorithm>
#include <utility>

// A part of the harm oracle: who made each row. Operations are numbered from 0, in the order first sent.
namespace retrylab::harmoracle {

/// A row of jobs, or of the outbox with its text as the payload and its recipient as the scope.
struct Content
{
    QString payload;
    QString scope = {};
    QString rid = {};
    bool operator==(const Content &) const = default;
};

struct Write
{
    int operation = -1;
    int worker = -1;
    QString key; ///< The attempt's Request::reference().
    int item = 0;
    bool isValue = false;
    qint64 id = 0; ///< 0 if the worker did not live to report it.
    Content content;
};

inline Content contentOf(const JobRow &row)
{
    return {row.payload, row.scope, row.rid};
}

inline Content contentOf(const OutboxRow &row)
{
    return {row.text, row.recipient};
}

/// The writes to one table. Workers report most commits; a look at the rows decides about interrupted and undone ones.
class Ledger
{
public:
    const QList<Write> &committed() const { return m_committed; }
    const QString &problem() const { return m_problem; }
    int ownerOf(qint64 id) const
    {
        const qsizetype last = lastWriteOf(id);
        return last < 0 ? -1 : m_committed[last].operation;
    }

    void write(const Write &write) { m_open[write.worker] << write; }
    /// The worker is inside a commit, and may never report its end.
    void beginCommit(int worker, const std::optional<Write> &autocommitted)
    {
        m_doubtful.removeIf([worker](const Write &write) { return write.worker == worker; });
        m_doubtful << m_open.value(worker);
        if (autocommitted)
            m_doubtful << *autocommitted;
    }
    void endTransaction(int worker, bool isCommitted)
    {
        m_doubtful.removeIf([worker](const Write &write) { return write.worker == worker; });
        const QList<Write> writes = m_open.take(worker);
        for (const Write &write : isCommitted ? writes : QList<Write>()) {
            const auto isRival = [&write](const Write &other) {
                return other.content.scope == write.content.scope && other.operation != write.operation;
            };
            if (write.isValue && std::ranges::any_of(m_doubtful, isRival))
                m_problem = "a value was replaced before an interrupted write of it could be seen";
            if (!write.isValue) // A look may have found the row before this report.
                m_committed.removeIf(
                    [&write](const Write &seen) { return seen.id == write.id && seen.content == write.content; });
            m_committed << write;
        }
    }

    /// These are all the rows of the table now.
    template<typename Rows>
    void look(const Rows &rows, bool isAfterCut)
    {
        QSet<qint64> ids;
        for (const auto &row : rows) {
            ids << row.id;
            explain(row.id, contentOf(row), isAfterCut);
        }
        if (isAfterCut)
            m_committed.removeIf([&ids](const Write &write) { return !ids.contains(write.id); });
        else if (std::ranges::any_of(m_committed, [&ids](const Write &write) { return !ids.contains(write.id); }))
            m_problem = "a committed row disappeared without a power cut";
        m_unseen << std::exchange(m_doubtful, {});
    }

    /// These are the rows of the final file. Every report has arrived.
    template<typename Rows>
    void finish(const Rows &rows)
    {
        m_hasEnded = true;
        look(rows, false);
    }

private:
    qsizetype lastWriteOf(qint64 id) const
    {
        qsizetype index = m_committed.size() - 1;
        while (index >= 0 && m_committed[index].id != id)
            --index;
        return index;
    }

    void explain(qint64 id, const Content &content, bool isAfterCut)
    {
        const auto fits = [&](const Write &write) { return write.content == content && (write.id == id || write.id == 0); };
        if (const qsizetype last = lastWriteOf(id); last >= 0 && fits(m_committed[last]))
            return;
        const auto fitting = [&fits](QList<Write> writes) {
            writes.removeIf([&fits](const Write &write) { return !fits(write); });
            return writes;
        };
        QList<Write> interrupted = fitting(m_doubtful);
        if (isAfterCut && std::ranges::any_of(m_committed, fits)) {
            while (!fits(m_committed[lastWriteOf(id)]))
                m_committed.removeAt(lastWriteOf(id));
            if (!interrupted.isEmpty() || wasWrittenBack(id))
                m_problem = "a power cut left a value that was written both before and after another";
            return;
        }
        if (interrupted.isEmpty()) // Recovery can find a commit that earlier looks did not show.
            interrupted = fitting(m_unseen);
        if (interrupted.isEmpty()) {
            if (isAfterCut || m_hasEnded) // In traffic, a read can see a commit before its worker has reported it.
                m_problem = "a row that no attempt wrote";
            return;
        }
        Write survivor = interrupted.constLast();
        if (std::ranges::any_of(interrupted, [&survivor](const Write &write) { return write.operation != survivor.operation; }))
            m_problem = "interrupted commits of several operations wrote the same row";
        if (!survivor.isValue)
            m_committed.removeIf([id](const Write &write) { return write.id == id; });
        survivor.id = id;
        m_committed << survivor;
    }

    /// Whether the row has had its present content before, with another operation's in between.
    bool wasWrittenBack(qint64 id) const
    {
        const Write &present = m_committed[lastWriteOf(id)];
        bool wasWritten = false;
        for (const Write &write : m_committed) {
            if (write.id == id && wasWritten && write.operation != present.operation)
                return true;
            wasWritten = wasWritten || (write.id == id && write.content == present.content);
        }
        return false;
    }

    QMap<int, QList<Write>> m_open; ///< By worker.
    QList<Write> m_doubtful;        ///< Of commits that were interrupted since the last look.
    QList<Write> m_unseen;          ///< Of those before it.
    QList<Write> m_committed;
    QString m_problem;
    bool m_hasEnded = false;
};

/// The owners of the rows in a table of the services, whose IDs count up from 1.
class ServiceRows
{
public:
    void note(const protocol::CallAnswer &answer, const QList<int> &owners)
    {
        if (answer.mayBeDone) // If it was not done, the next row takes this ID.
            m_owners[m_lastId + 1] = owners;
        else if (answer.error.isEmpty() && !answer.known)
            m_owners[answer.id] = owners;
        m_lastId = std::max(m_lastId, answer.id);
    }
    /// Several only for a reconciled key with the records of several operations.
    QList<int> ownersOf(qint64 id) const { return m_owners.value(id); }

private:
    QMap<qint64, QList<int>> m_owners;
    qint64 m_lastId = 0;
};

} // namespace retrylab::harmoracle
