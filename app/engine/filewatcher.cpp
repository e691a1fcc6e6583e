#include "engine/filewatcher.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr int kWatchMs = 100;

bool isGone(const Result<> &there)
{
    return !there && (there.error().code == ErrorCode::FileMissing || there.error().code == ErrorCode::FileReplaced);
}
}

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

FileWatcher::FileWatcher(const Experiment &experiment, QString path, const LabClock &clock)
    : m_experiment(experiment), m_path(std::move(path)), m_clock(clock)
{
    m_timer.setInterval(kWatchMs);
    connect(&m_timer, &QTimer::timeout, this, &FileWatcher::poll);
}

Result<> FileWatcher::open(Event &started)
{
    FileSettings settings = m_experiment.file;
    settings.lockWaitMs = std::min(settings.lockWaitMs, longestLookMs);
    auto file = LabFile::open(m_path, settings, m_skipsSyncs);
    if (!file) {
        started = m_clock.event(EventKind::RunStarted);
        started.error = file.error();
        started.files = DiskFiles::of(m_path);
        return file.error();
    }
    const QList<FileOp> opening = (*file)->recorder().ops();
    const TableKeys keys = tableKeysOf(m_experiment);
    Result<> ready = Done{};
    if (m_experiment.emptyFirst || m_atStart)
        ready = (*file)->reset(keys);
    else if (m_experiment.clients > 0) // Without clients, the file is only shown.
        ready = (*file)->setKeys(keys);
    if (ready && m_atStart)
        ready = (*file)->fill(*m_atStart);
    if (!ready)
        return ready;
    m_observer = std::make_unique<Observer>(std::move(*file));
    started = m_clock.event(EventKind::RunStarted);
    started.ops = opening;
    const auto rows = m_observer->look();
    if (!rows)
        return rows.error();
    for (const JobRow &job : rows->jobsAdded) {
        const auto known = m_experiment.madeFor.constFind(job.id);
        if (known != m_experiment.madeFor.constEnd() && known->payload == job.payload)
            m_jobOrigins.note(job.id, {-1, 0, -1, 0, known->scope, known->rid});
    }
    add(started, *rows);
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
    for (const Origin &dead : std::as_const(m_unreported)) {
        if (rows) { // After a failed read, its rows may still turn up.
            m_jobOrigins.rollBack(dead.worker);
            m_recordOrigins.rollBack(dead.worker);
        }
    }
    m_unreported.clear();
    return rows || isLocked ? Result<>(Done{}) : rows.error();
}

void FileWatcher::add(Event &event, const TableChanges &rows)
{
    if (!event.files)
        event.files = DiskFiles::of(m_path);
    if (event.kind == EventKind::FileRead)
        event.ops = m_observer->repairs();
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

Result<qint64> FileWatcher::deleteRecords(std::optional<qint64> storedUpTo)
{
    if (storedUpTo)
        m_observer->file().setLockWait(0); // A worker that holds the lock may wait for the user.
    auto deleted = m_observer->file().deleteRecords(storedUpTo);
    if (deleted)
        m_observer->mistrust();
    return deleted;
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
