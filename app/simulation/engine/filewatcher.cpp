#include "simulation/engine/filewatcher.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr int kWatchMs = 100;

bool isGone(const Result<> &there)
{
    return !there && (there.error().code == ErrorCode::FileMissing || there.error().code == ErrorCode::FileReplaced);
}

/// Reduces rows, which are the last ones of a table unless isComplete, to those that differ from before, and lists the keys
/// that are gone.
template<typename Entry, typename Row>
void keepDifferences(const QList<Entry> &before, QList<Row> &rows, QList<qint64> &removed, bool isComplete)
{
    const auto key = [](const Row &row) { return keyOf(row); };
    QSet<qint64> unchanged;
    for (const Entry &entry : before) {
        const auto found = std::ranges::lower_bound(std::as_const(rows), key(entry.row), {}, key);
        const bool wasNotRead = !isComplete && rows.size() == Observer::rowLimit && key(entry.row) < key(rows.constFirst());
        if (found != rows.cend() && *found == entry.row)
            unchanged.insert(key(entry.row));
        else if (!wasNotRead)
            removed.append(key(entry.row));
    }
    rows.removeIf([&](const Row &row) { return unchanged.contains(key(row)); });
}

/// A lost update brings back an older version of a row, which belongs to the attempt that wrote it then.
template<typename Row>
void restoreOrigins(const QList<Row> &recovered, const QList<Row> &earlier, const QList<Origin> &origins, RowOrigins &known)
{
    for (const Row &row : recovered) {
        if (const qsizetype index = earlier.indexOf(row); index >= 0)
            known.note(keyOf(row), origins[index]);
    }
}
} // namespace

TableKeys tableKeysOf(const Experiment &experiment)
{
    return {experiment.design.recordKey, experiment.design.hasKeyedJobs() || experiment.designOfTry(2).hasKeyedJobs()};
}

Origin RowOrigins::seen(qint64 key, const Origin &otherwise)
{
    if (const auto reported = m_reported.constFind(key); reported != m_reported.cend()) {
        m_seen.insert(key, *reported);
        m_reported.erase(reported);
    } else if (!m_seen.contains(key) && otherwise.worker >= 0) {
        m_seen.insert(key, otherwise);
    }
    return m_seen.value(key);
}

FileWatcher::FileWatcher(const Experiment &experiment, QString path, const LabClock &clock, const RunOptions &options)
    : m_experiment(experiment), m_atStart(options.initialRows), m_path(std::move(path)), m_cutFolder(options.cutFolder),
      m_skipsSyncs(options.skipsSyncs), m_clock(clock)
{
    m_timer.setInterval(kWatchMs);
    connect(&m_timer, &QTimer::timeout, this, &FileWatcher::poll);
}

Result<std::unique_ptr<LabFile>> FileWatcher::openFile() const
{
    FileSettings settings = m_experiment.file;
    settings.lockWaitMs = std::min(settings.lockWaitMs, longestLookMs);
    return LabFile::open(m_path, settings, m_skipsSyncs);
}

Result<> FileWatcher::open(Event &started)
{
    auto file = openFile();
    if (!file)
        return file.error();
    const QList<FileOp> opening = (*file)->recorder().ops();
    const TableKeys keys = tableKeysOf(m_experiment);
    Result<> ready = Done{};
    // Emptying writes to the journal or WAL, which would change the file operations that a power cut refers to.
    const auto rowsBefore = m_experiment.fault.cutsPower() ? (*file)->read(1) : Result<Tables>(Error());
    const bool isEmptyAlready = rowsBefore && *rowsBefore == Tables() && m_experiment.clients > 0;
    if ((m_experiment.emptyFirst || m_atStart) && !isEmptyAlready)
        ready = (*file)->reset(keys);
    else if (m_experiment.clients > 0) // Without clients, the file is only shown.
        ready = (*file)->setKeys(keys);
    if (ready && m_atStart)
        ready = (*file)->fill(*m_atStart);
    if (ready && m_experiment.isTraffic()) // Checkpoints and fsyncs must not depend on what earlier runs left.
        (*file)->compact();
    if (const auto failure = (*file)->recorder().takeFailure(m_path))
        return *failure;
    if (!ready)
        return ready;
    m_observer = std::make_unique<Observer>(std::move(*file));
    started = m_clock.event(EventKind::RunStarted);
    started.ops = opening;
    const auto rows = m_observer->look();
    if (const auto failure = takeDiskError())
        return *failure;
    if (!rows)
        return rows.error();
    for (const JobRow &job : rows->jobsAdded) {
        const auto known = m_experiment.madeFor.constFind(job.id);
        if (known != m_experiment.madeFor.constEnd() && known->payload == job.payload)
            m_jobOrigins.note(job.id, {-1, 0, -1, 0, known->scope, known->rid});
    }
    add(started, *rows);
    const bool mayLosePower = m_experiment.fault.cutsPower() || m_experiment.isTraffic();
    return mayLosePower && m_experiment.clients > 0 ? startTrace(*rows) : Done{};
}

Result<> checkSizeForPowerCut(const QString &path, const Counts &rows)
{
    constexpr qint64 maxBytes = 8 << 20;
    const DiskFiles files = DiskFiles::of(path);
    if (files.bytes[0] + files.wal() <= maxBytes && std::max(rows.jobs, rows.records) < Observer::rowLimit)
        return Done{};
    return Error{ErrorCode::BadArgument,
                 FileWatcher::tr("The lab file is too large for a simulated power cut. Turn on “Empty the tables first”."),
                 {}};
}

Result<> FileWatcher::startTrace(const TableChanges &rows)
{
    if (const auto fits = checkSizeForPowerCut(m_path, rows.counts); !fits)
        return fits.error();
    const auto files = readState(m_path);
    if (!files)
        return files.error();
    m_trace.emplace(*files, m_experiment.file);
    m_observer->file().recorder().setKeepsWrites(true);
    return Done{};
}

QList<FileOp> FileWatcher::traced(QList<FileOp> ops, qsizetype from)
{
    for (qsizetype i = 0; m_trace && i < ops.size(); ++i) {
        if (i >= from)
            m_trace->append(ops[i]);
        ops[i].data.clear();
    }
    return ops;
}

Result<> FileWatcher::traceUnreportedWrites()
{
    if (!m_trace)
        return Done{};
    const auto files = readState(m_path);
    if (!files)
        return files.error();
    m_trace->catchUpWith(*files);
    return Done{};
}

std::optional<Error> FileWatcher::takeDiskError()
{
    return m_observer ? m_observer->file().recorder().takeFailure(m_path) : std::nullopt;
}

QString FileWatcher::cutFolder() const
{
    return m_cutFolder.isEmpty() ? QFileInfo(m_path).absolutePath() : m_cutFolder;
}

void FileWatcher::continueFrom(const FileWatcher &other)
{
    m_jobOrigins = other.m_jobOrigins;
    m_recordOrigins = other.m_recordOrigins;
    m_messageOrigins = other.m_messageOrigins;
    m_unreported = other.m_unreported;
}

Result<> FileWatcher::restart(const DiskState &files, const Timeline &before, Event &event)
{
    m_trace.reset();
    const QFileInfo old(m_path);
    // A file that the run has used stays as it is.
    const QString name = m_observer ? freeName(cutFolder(), old.completeBaseName() + QStringLiteral("-after-cut"))
                                    : old.fileName();
    m_observer.reset();
    const auto path = writeState(files, cutFolder(), name);
    if (!path)
        return path.error();
    m_path = *path;
    auto file = openFile();
    const QList<FileOp> recovery = file ? (*file)->recorder().ops() : QList<FileOp>();
    if (file)
        m_observer = std::make_unique<Observer>(std::move(*file));
    // A long run has seen every row, and the cut can undo any of them. The relay also updates old messages afterwards.
    const Moment &last = before.latest();
    const bool isComplete = last.counts() == Counts{last.jobs().size(), last.records().size()};
    if (m_observer && isComplete)
        m_observer->carryAllRows();
    const auto read = m_observer ? m_observer->look() : file.error();
    if (!read && (event.intact || read.error().isMachineProblem()))
        return read.error();
    TableChanges rows;
    rows.damage = {true, true, true};
    if (read)
        rows = *read;
    keepDifferences(last.jobs(), rows.jobsAdded, rows.jobsRemoved, isComplete);
    keepDifferences(last.records(), rows.recordsAdded, rows.recordsRemoved, isComplete);
    keepDifferences(last.outbox(), rows.outboxAdded, rows.outboxRemoved, isComplete);
    rows.recounted = rows.counts != last.counts();
    for (const Event &earlier : before.events()) {
        if (const auto &changes = earlier.changes) {
            restoreOrigins(rows.jobsAdded, changes->rows.jobsAdded, changes->jobOrigins, m_jobOrigins);
            restoreOrigins(rows.recordsAdded, changes->rows.recordsAdded, changes->recordOrigins, m_recordOrigins);
        }
    }
    add(event, rows);
    event.ops = recovery;
    forgetDeadWorkers();
    return Done{};
}

Result<> FileWatcher::isStillThere() const
{
    const Result<> there = m_observer ? retrylab::isStillThere(m_observer->file().database(), m_path) : Result<>(Done{});
    return isGone(there) ? there : Done{};
}

void FileWatcher::leave()
{
    if (m_observer)
        m_observer->file().emptyWal();
}

void FileWatcher::expect(const QString &payload, const Design &design, Origin origin)
{
    m_unreported.insert(payload, origin);
    for (; origin.item < design.itemCount(); ++origin.item)
        m_unreported.insert(design.jobPayload(payload, origin.item), origin);
}

Result<> FileWatcher::look(Event &event, bool isWaitedFor)
{
    if (event.kind == EventKind::FileRead)
        m_observer->mistrustAfterKill();
    // A writer that waits for readers blocks new ones (PENDING, sqlite.org/lockingv3.html). Do not wait for it; the next
    // read will see the rows.
    m_observer->file().setLockWait(isWaitedFor ? 0 : std::min(m_experiment.file.lockWaitMs, longestLookMs));
    const auto rows = m_observer->look();
    const bool isLocked = !rows && isWaitedFor && rows.error().code == ErrorCode::Locked;
    if (rows)
        add(event, *rows);
    else if (isLocked)
        m_observer->mistrust();
    if (rows) // After a failed read, their rows may still turn up.
        forgetDeadWorkers();
    m_unreported.clear();
    return rows || isLocked ? Result<>(Done{}) : rows.error();
}

void FileWatcher::forgetDeadWorkers()
{
    for (const Origin &dead : std::exchange(m_unreported, {})) {
        m_jobOrigins.rollBack(dead.worker);
        m_recordOrigins.rollBack(dead.worker);
    }
}

void FileWatcher::add(Event &event, const TableChanges &rows)
{
    if (!event.files)
        event.files = DiskFiles::of(m_path);
    if (event.kind == EventKind::FileRead)
        event.ops = m_observer ? traced(m_observer->repairs()) : QList<FileOp>();
    else if (rows.isEmpty() && event.kind != EventKind::RunStarted)
        return;
    auto changes = std::make_shared<SeenChanges>();
    changes->rows = rows;
    m_jobOrigins.forget(rows.jobsRemoved);
    m_recordOrigins.forget(rows.recordsRemoved);
    for (const JobRow &job : rows.jobsAdded)
        changes->jobOrigins.append(m_jobOrigins.seen(job.id, m_unreported.value(job.payload)));
    for (const RecordRow &record : rows.recordsAdded)
        changes->recordOrigins.append(m_recordOrigins.seen(record.rowid, m_unreported.value(record.payload)));
    for (const OutboxRow &message : rows.outboxAdded)
        changes->outboxOrigins.append(m_messageOrigins.value(message.id, m_unreported.value(message.text)));
    event.changes = changes;
}

void FileWatcher::note(const protocol::StepDone &done, const Origin &origin)
{
    if (done.message && origin.client >= 0) // The relay only updates messages.
        m_messageOrigins.insert(*done.message, origin);
    if (done.job)
        m_jobOrigins.note(*done.job, origin);
    if (done.record)
        m_recordOrigins.note(*done.record, origin);
    if (done.rolledBack) {
        m_jobOrigins.rollBack(origin.worker);
        m_recordOrigins.rollBack(origin.worker);
    }
}

Result<QList<FileOp>> FileWatcher::deleteRecords(std::optional<qint64> storedUpTo)
{
    LabFile &file = m_observer->file();
    if (storedUpTo)
        file.setLockWait(0); // A worker that holds the lock may wait for the user.
    file.recorder().start();
    const auto deleted = file.deleteRecords(storedUpTo);
    file.recorder().stop();
    const QList<FileOp> ops = traced(file.recorder().ops());
    if (!deleted)
        return deleted.error();
    m_observer->mistrust();
    return ops;
}

void FileWatcher::poll()
{
    const auto rows = m_observer->look(Observer::Carry::Last);
    if (rows && !rows->isEmpty()) {
        Event event = m_clock.event(EventKind::FileChanged);
        add(event, *rows);
        Q_EMIT changed(event);
    }
    // The next run reports any other error, unless it was a lock that has been released by then.
    if (rows || !isGone(rows.error()))
        return;
    m_timer.stop();
    Q_EMIT lost(rows.error());
}

} // namespace retrylab
