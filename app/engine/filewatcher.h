#pragma once

#include "engine/labclock.h"

#include <QHash>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>

namespace retrylab {

/// Which try each row of a table stems from, by its key.
class RowOrigins
{
public:
    /// A worker says that it has inserted this row, committed or not.
    void note(qint64 key, const Origin &origin) { m_said.insert(key, origin); }
    /// What this worker has said and nobody has seen was rolled back.
    void rollBack(int worker)
    {
        m_said.removeIf([worker](const auto &said) { return said.value().worker == worker; });
    }
    /// The row is in the file.
    Origin seen(qint64 key, const Origin &otherwise);
    /// These are no longer: others may get their numbers.
    void forget(const QList<qint64> &keys)
    {
        for (qint64 key : keys)
            m_seen.remove(key);
    }

private:
    QHash<qint64, Origin> m_said, m_seen;
};

/// Sees what becomes of the lab file, and which try each of its rows stems from.
class FileWatcher : public QObject
{
    Q_OBJECT
public:
    static constexpr int longestLookMs = 1000; ///< The lab's own looks must not hang for as long as a worker may wait for a lock.

    /// The experiment and the clock must outlive it.
    FileWatcher(const Experiment &experiment, QString path, const LabClock &clock);

    /// The tables are to hold this at the start, and nothing else.
    void beginWith(Tables rows) { m_atStart = std::move(rows); }
    /// Opens the file as the experiment wants it, and adds to the event what is in it, or why SQLite cannot open it.
    Result<> open(Event &started);
    /// None before the file is open.
    Observer *observer() const { return m_observer.get(); }
    /// Whether its name still leads to the file that was opened. What else may be wrong with it, its readers tell.
    Result<> isStillThere() const;
    /// After that: another file of that name must not take the WAL for its own.
    void leave();
    bool hasSeenAll() const { return m_observer && m_observer->isUpToDate(); }
    /// Adds to the event what the file shows now. Where somebody waits for readers to end, it may show nothing.
    Result<> look(Event &event, bool isWaitedFor);
    /// A worker has reported what it did: rows that may still be uncommitted.
    void note(const protocol::StepDone &done, const Origin &origin);
    /// Of a worker that died in the middle: what it committed last it could not report. Only for the next look.
    void expect(const QString &payload, const Design &design, Origin origin);
    Origin originOfMessage(qint64 id) const { return m_messageOrigins.value(id); }
    /// As LabFile::deleteRecords(); those up to a second only if no lock is in the way.
    Result<qint64> deleteRecords(std::optional<qint64> storedUpTo = {});
    /// While nothing runs, another program may still change the file.
    void watch() { m_timer.start(); }
    void stopWatching() { m_timer.stop(); }

Q_SIGNALS:
    /// Another program has changed the file.
    void changed(const retrylab::Event &event);
    /// The file is gone; nobody watches any more.
    void lost(const retrylab::Error &error);

private:
    void lookAgain();
    void add(Event &event, const TableChanges &rows);

    const Experiment &m_experiment;
    std::optional<Tables> m_atStart;
    QString m_path;
    const LabClock &m_clock;
    std::unique_ptr<Observer> m_observer;
    RowOrigins m_jobOrigins;
    RowOrigins m_recordOrigins;
    QHash<qint64, Origin> m_messageOrigins;
    QHash<QString, Origin> m_unheard; ///< By payload.
    QTimer m_timer;
};

} // namespace retrylab
