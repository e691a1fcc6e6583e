#pragma once

#include "model/history/timeline.h"
#include "simulation/engine/labclock.h"
#include "simulation/engine/runoptions.h"
#include "storage/durability/tracebuilder.h"

#include <QHash>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>

namespace retrylab {

/// The unique keys that the experiment's designs need.
TableKeys tableKeysOf(const Experiment &experiment);

/// Every disk state is recovered and read in full, which limits the size of the file at the start.
Result<> checkSizeForPowerCut(const QString &path, const Counts &rows = {});

/// Maps the row IDs of a table to the attempts that inserted them.
class RowOrigins
{
public:
    /// A worker reported this insert, which may be uncommitted.
    void note(qint64 key, const Origin &origin) { m_reported.insert(key, origin); }
    /// Drops the worker's reported inserts that have not appeared in the file.
    void rollBack(int worker)
    {
        m_reported.removeIf([worker](const auto &entry) { return entry.value().worker == worker; });
    }
    /// The row has appeared in the file. otherwise applies if no worker reported it.
    Origin seen(qint64 key, const Origin &otherwise);
    /// These rows were deleted, so their IDs can be reused.
    void forget(const QList<qint64> &keys)
    {
        for (qint64 key : keys)
            m_seen.remove(key);
    }

private:
    QHash<qint64, Origin> m_reported, m_seen;
};

/// Reads the changes to a run's lab file, and attributes each new row to an attempt.
class FileWatcher : public QObject
{
    Q_OBJECT
public:
    static constexpr int longestLookMs = 1000; ///< Our own reads wait less for a lock than a worker may.

    /// The experiment and the clock must outlive it.
    FileWatcher(const Experiment &experiment, QString path, const LabClock &clock, const RunOptions &options);

    const QString &path() const { return m_path; }
    bool skipsSyncs() const { return m_skipsSyncs; }
    /// Prepares the file for the experiment. Adds its rows to the event.
    Result<> open(Event &started);
    /// Null until the file is open.
    Observer *observer() const { return m_observer.get(); }
    /// Fails only if the path no longer refers to the file that was opened.
    Result<> isStillThere() const;
    /// Empties the WAL, so that it is not applied to another file with the same name.
    void leave();
    bool hasSeenAll() const { return m_observer && m_observer->isUpToDate(); }
    /// Adds the new changes to the event. With isWaitedFor, a locked file is skipped without an error.
    Result<> look(Event &event, bool isWaitedFor);
    /// Notes the rows that a worker reports for a step.
    void note(const protocol::StepDone &done, const Origin &origin);
    /// For the next look(): a killed worker may have committed rows that it could not report.
    void expect(const QString &payload, const Design &design, Origin origin);
    Origin originOfMessage(qint64 id) const { return m_messageOrigins.value(id); }
    /// See LabFile::deleteRecords(). With storedUpTo, it does not wait for a lock. Returns the file operations.
    Result<QList<FileOp>> deleteRecords(std::optional<qint64> storedUpTo = {});

    /// Everything written since open(). Only in traffic or an experiment that cuts the power, and only until a cut.
    const std::optional<TraceBuilder> &trace() const { return m_trace; }
    /// Appends the operations starting at from to the trace, and returns all of them without their data.
    QList<FileOp> traced(QList<FileOp> ops, qsizetype from = 0);
    /// Call when a process has died in the middle of a step.
    Result<> traceUnreportedWrites();
    /// For the app's own connection; see RecordingVfs::takeFailure().
    std::optional<Error> takeDiskError();
    /// Where the files after a power cut go. By default, beside the lab file.
    QString cutFolder() const;
    /// Takes over what another run's watcher knows about the origins of rows.
    void continueFrom(const FileWatcher &other);
    /// Writes the files that a power cut left to a new path, and switches to them. Adds to the event what SQLite recovers.
    Result<> restart(const DiskState &files, const Timeline &before, Event &event);

    /// Polls for changes by other programs.
    void watch() { m_timer.start(); }
    void stopWatching() { m_timer.stop(); }

Q_SIGNALS:
    /// Another program has changed the file.
    void changed(const retrylab::Event &event);
    /// The file was removed or replaced, and polling has stopped.
    void lost(const retrylab::Error &error);

private:
    void poll();
    void add(Event &event, const TableChanges &rows);
    Result<std::unique_ptr<LabFile>> openFile() const;
    Result<> startTrace(const TableChanges &rows);
    void forgetDeadWorkers();

    const Experiment &m_experiment;
    std::optional<Tables> m_atStart;
    QString m_path, m_cutFolder;
    bool m_skipsSyncs;
    const LabClock &m_clock;
    std::unique_ptr<Observer> m_observer;
    std::optional<TraceBuilder> m_trace;
    RowOrigins m_jobOrigins;
    RowOrigins m_recordOrigins;
    QHash<qint64, Origin> m_messageOrigins;
    QHash<QString, Origin> m_unreported; ///< By payload.
    QTimer m_timer;
};

} // namespace retrylab
