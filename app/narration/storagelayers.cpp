#include "narration/storagelayers.h"

#include "model/history/timeline.h"
#include "narration/powercuttext.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct LayersText
{
    Q_DECLARE_TR_FUNCTIONS(StorageLayers)
};

using LayerItem = StorageLayers::Item;
constexpr int kMaxRowsPerTable = 6; ///< In each layer.

QString rowLabel(const JobRow &row, const Moment &state)
{
    const auto isOtherJobWithSameId = [&row](const LostRow &lost) {
        const auto *job = std::get_if<JobRow>(&lost.row);
        return job && job->id == row.id && (lost.wasCommitted || job->payload != row.payload);
    };
    // Otherwise the lost job would seem to have survived.
    const bool reusesId = state.hasLostPower() && std::ranges::any_of(state.lostRows(), isOtherJobWithSameId);
    return (reusesId ? LayersText::tr("job %1 (new row, same id)") : LayersText::tr("job %1")).arg(row.id);
}
QString rowLabel(const RecordRow &row, const Moment &state)
{
    // Several clients use the same request ID, unless they send orders.
    const bool differsInScope = row.scope != state.experiment().request.scope && !state.experiment().sendsOrders();
    const QString key = (differsInScope ? inOneLine(row.scope, 20) + u' ' : QString()) + inOneLine(row.rid, 20);
    return (row.result ? LayersText::tr("record %1") : LayersText::tr("record %1, in progress")).arg(key);
}
QString rowLabel(const OutboxRow &row, const Moment &)
{
    return row.sentAt ? LayersText::tr("message %1, marked as sent").arg(row.id) : LayersText::tr("message %1").arg(row.id);
}

template<typename Row>
QString updateLabel(const Row &row, const Moment &state)
{
    return LayersText::tr("update of %1").arg(rowLabel(row, state));
}

/// The outcome of a power cut is known, so whatever survived it was on disk.
bool isAfterCut(const Moment *afterCrash)
{
    return afterCrash && afterCrash->kill() && afterCrash->kill()->powerCut && afterCrash->cut();
}

CutEffect effectOfCut(const Moment *afterCrash)
{
    return isAfterCut(afterCrash) ? afterCrash->cut()->effect() : CutEffect::Durable;
}

/// Sorts the rows of one state into the layers. afterCrash is the state once the file has been read again, or null.
class RowSorter
{
public:
    RowSorter(StorageLayers &picture, const Moment &state, const Moment *afterCrash)
        : m_picture(picture), m_state(state), m_afterCrash(afterCrash)
    {
    }

    template<typename Entry, typename Row>
    void addTable(const QList<Entry> &(Moment::*committed)() const, QList<Row> WorkerStatus::*uncommitted, qint64 rowCount)
    {
        const auto survivorOf = [&](const Row &row) -> const Row * {
            if (!m_afterCrash)
                return &row;
            const QList<Entry> &left = (m_afterCrash->*committed)();
            const auto found = std::ranges::lower_bound(left, keyOf(row), {}, [](const Entry &one) { return keyOf(one.row); });
            return found == left.end() || keyOf(found->row) != keyOf(row) ? nullptr : &found->row;
        };
        const auto isLost = [&](const Row &row) {
            const Row *survivor = survivorOf(row);
            return !survivor || (*survivor != row && losesRows(effectOfCut(m_afterCrash)));
        };
        const SyncState &sync = m_state.syncState();
        const bool isUndone = effectOfCut(m_afterCrash) == CutEffect::RolledBack; // The rows and the journal reached the disk.
        const QList<Entry> &entries = (m_state.*committed)();
        std::array<QList<LayerItem>, 3> items;
        for (auto entry = entries.crbegin(); entry != entries.crend(); ++entry) {
            const bool isOwn = entry->origin.worker >= 0; // Nothing is known about the syncs of other rows.
            if (!isOwn && rowCount > entries.size()) {    // In a table that is too large to load, they are only counted.
                ++m_picture.layers[StorageLayers::Disk].omittedRows;
                continue;
            }
            const bool isWrittenBack = isAfterCut(m_afterCrash) && (isUndone || !isLost(entry->row));
            const auto level = isOwn && sync.isUnsynced(entry->seenAt) && !isWrittenBack ? StorageLayers::PageCache
                                                                                         : StorageLayers::Disk;
            if (items[level].size() >= kMaxRowsPerTable) {
                ++m_picture.layers[level].omittedRows;
                continue;
            }
            const bool isRevocable = level == StorageLayers::Disk && isOwn && sync.isRevocable(entry->seenAt);
            // Without syncs, a row that reached the disk says nothing about the journal.
            m_hasRevocable = m_hasRevocable || (isRevocable && (isUndone || !sync.isUnsynced(entry->seenAt)));
            const bool isAtRisk = isRevocable || (level == StorageLayers::Disk && sync.canCorrupt());
            if (const Row *older = survivorOf(entry->row); older && isLost(entry->row)) {
                items[level].prepend({updateLabel(entry->row, m_state), LayerItem::State::Lost});
                items[StorageLayers::Disk].prepend({rowLabel(*older, m_state), LayerItem::State::Normal});
                continue;
            }
            items[level].prepend({rowLabel(entry->row, m_state), isLost(entry->row) ? LayerItem::State::Lost
                                                                 : isAtRisk         ? LayerItem::State::AtRisk
                                                                                    : LayerItem::State::Normal});
        }
        m_picture.layers[StorageLayers::Disk].omittedRows += std::max<qint64>(0, rowCount - entries.size());
        for (qsizetype number = 0; number < m_state.workers().size(); ++number) {
            const WorkerStatus &worker = m_state.workers()[number];
            for (const Row &row : worker.*uncommitted) {
                const bool isGone = m_afterCrash && isRolledBack(row, int(number));
                const auto level = isAfterCut(m_afterCrash) && !isGone ? StorageLayers::Disk : levelOf(worker);
                const bool isUpdate = std::ranges::binary_search(entries, keyOf(row), {},
                                                                 [](const Entry &one) { return keyOf(one.row); });
                items[level].append({isUpdate ? updateLabel(row, m_state) : rowLabel(row, m_state),
                                     isGone ? LayerItem::State::Lost : LayerItem::State::Uncommitted});
            }
        }
        for (std::size_t level = 0; level < items.size(); ++level)
            m_picture.layers[level].items += items[level];
    }

    /// Some committed row is on disk together with a journal that would roll it back.
    bool hasRevocable() const { return m_hasRevocable; }

private:
    /// During COMMIT, the rows are written and synced before they are committed.
    static StorageLayers::Level levelOf(const WorkerStatus &worker)
    {
        auto level = StorageLayers::Memory;
        for (const FileOp &op : worker.opsDone) {
            if (writesPages(op))
                level = StorageLayers::PageCache;
            else if (level == StorageLayers::PageCache && op.kind == FileOpKind::Sync && op.role != FileRole::Journal)
                level = StorageLayers::Disk;
        }
        return level;
    }

    template<typename Row>
    bool isRolledBack(const Row &row, int worker) const
    {
        return std::ranges::any_of(m_afterCrash->lostRows(), [&](const LostRow &lost) {
            const Row *same = std::get_if<Row>(&lost.row);
            return same && keyOf(*same) == keyOf(row) && lost.origin.worker == worker;
        });
    }

    StorageLayers &m_picture;
    const Moment &m_state;
    const Moment *m_afterCrash;
    bool m_hasRevocable = false;
};

QString removalLabel(FileOpKind how)
{
    return how == FileOpKind::Delete     ? LayersText::tr("deletion of the journal")
           : how == FileOpKind::Truncate ? LayersText::tr("truncation of the journal")
                                         : LayersText::tr("zeroed journal header");
}

void addJournal(StorageLayers &picture, const SyncState &sync, bool hasRevocable, bool isRemovalLost)
{
    using Place = SyncState::JournalPlace;
    const LayerItem journal{LayersText::tr("journal (can undo the commit)"), LayerItem::State::Normal, false};
    if (const auto removal = sync.pendingRemoval(); removal && hasRevocable) {
        picture.layers[StorageLayers::PageCache].items.append(
            {removalLabel(*removal), isRemovalLost ? LayerItem::State::Lost : LayerItem::State::Normal, false});
        // After the rollback, the note explains the journal, and a long label would displace the lost rows.
        picture.layers[StorageLayers::Disk].items.append(
            isRemovalLost ? LayerItem{LayersText::tr("journal"), LayerItem::State::Normal, false} : journal);
    } else if (sync.journalPlace() != Place::Nowhere) {
        const auto level = sync.journalPlace() == Place::Disk ? StorageLayers::Disk : StorageLayers::PageCache;
        picture.layers[level].items.append({LayersText::tr("journal (old pages)"), LayerItem::State::Normal, false});
    }
}

void addRememberedKeys(StorageLayers &picture, const Moment &state, const Moment *afterCrash)
{
    for (qsizetype number = 0; number < state.workers().size(); ++number) {
        const WorkerStatus &worker = state.workers()[number];
        if (worker.phase == WorkerStatus::Phase::Dead || worker.remembered.isEmpty())
            continue;
        const bool isLost = afterCrash && afterCrash->workers()[number].phase == WorkerStatus::Phase::Dead;
        picture.layers[StorageLayers::Memory].items.append(
            {worker.remembered.size() > 1 ? LayersText::tr("worker %1: %2 keys").arg(number + 1).arg(worker.remembered.size())
                                          : LayersText::tr("worker %1: key %2")
                                                .arg(QString::number(number + 1), inOneLine(worker.remembered.constLast(), 20)),
             isLost ? LayerItem::State::Lost : LayerItem::State::Normal, false});
    }
}

QString syncTarget(const FileOp &op)
{
    return op.kind == FileOpKind::SyncDirectory ? LayersText::tr("directory")
           : op.role == FileRole::Journal       ? LayersText::tr("journal")
           : op.role == FileRole::Wal           ? QStringLiteral("WAL")
                                                : LayersText::tr("database");
}

/// Describes the calls of the latest commit.
void describeCalls(StorageLayers &picture, const Moment &state)
{
    const QList<FileOp> &ops = state.lastCommitOps();
    const auto firstPage = std::ranges::find_if(ops, writesPages);
    const bool isInProgress = std::ranges::any_of(
        state.workers(), [&ops](const WorkerStatus &w) { return w.phase != WorkerStatus::Phase::Dead && w.opsDone == ops; });
    QStringList targets;
    for (const FileOp &op : ops) {
        if (op.isSync())
            targets << syncTarget(op);
    }
    picture.writeText = firstPage == ops.end() ? QStringLiteral("write()") : LayersText::tr("write() at commit");
    picture.syncText = QStringLiteral("fsync()");
    if (!targets.isEmpty())
        picture.syncText += QStringLiteral(" × %1: ").arg(targets.size()) + targets.join(QStringLiteral(", "));
    const auto setupSyncs = std::count_if(ops.begin(), firstPage, [](const FileOp &op) { return op.isSync(); });
    if (state.experiment().file.journal == Journal::Wal && targets.size() > 1 && setupSyncs > 0) // Later commits omit these.
        picture.syncText = LayersText::tr("fsync() × %1, including %2 to create the WAL").arg(targets.size()).arg(setupSyncs);
    const FileSettings &file = state.experiment().file;
    const bool neverSyncs = targets.isEmpty() &&
                            file.synchronous <= (file.journal == Journal::Wal ? Synchronous::Normal : Synchronous::Off);
    if (!neverSyncs && (isInProgress || firstPage == ops.end() || ops.constLast().isSync()))
        return;
    picture.isSyncMissing = true;
    const QString level = synchronousWord(state.experiment().file.synchronous);
    picture.syncText = std::any_of(firstPage, ops.end(), [](const FileOp &op) { return op.isSync(); })
                           ? LayersText::tr("fsync() × %1; %2 omits a final one").arg(targets.size()).arg(level)
                           : LayersText::tr("fsync() skipped at %1").arg(level);
}

StorageLayers layersOf(const Moment &state, const Moment *afterCrash)
{
    StorageLayers picture;
    picture.title = LayersText::tr("Where the data is");
    picture.layers = {{{LayersText::tr("Process memory"), LayersText::tr("lost in a kill or a power cut")},
                       {LayersText::tr("OS page cache"), LayersText::tr("survives a kill only")},
                       {LayersText::tr("Disk"), LayersText::tr("survives a power cut")}}};
    RowSorter rows(picture, state, afterCrash);
    rows.addTable(&Moment::jobs, &WorkerStatus::ghostJobs, state.counts().jobs);
    rows.addTable(&Moment::records, &WorkerStatus::ghostRecords, state.counts().records);
    rows.addTable(&Moment::outbox, &WorkerStatus::ghostMessages, 0);
    const CutEffect effect = effectOfCut(afterCrash);
    if (effect == CutEffect::Corrupt)
        picture.layers[StorageLayers::Disk].items.append(
            {LayersText::tr("corrupt database file"), LayerItem::State::Corrupt, false});
    addJournal(picture, state.syncState(), rows.hasRevocable() && effect != CutEffect::WrittenBack,
               effect == CutEffect::RolledBack);
    addRememberedKeys(picture, state, afterCrash);
    describeCalls(picture, state);
    return picture;
}

/// The database file had not been written, so only the recovery from an incomplete journal can have corrupted it.
bool isCorruptedByJournal(const Moment &before, const Moment &after)
{
    const SyncState &sync = before.syncState();
    return effectOfCut(&after) == CutEffect::Corrupt && !sync.canCorrupt() &&
           sync.journalPlace() == SyncState::JournalPlace::PageCache;
}

void markCrash(StorageLayers &picture, const Event &crash, const Moment &before, const Moment &after)
{
    const auto wipe = [&picture](StorageLayers::Level level, const QString &text) {
        picture.layers[level].isWiped = true;
        picture.layers[level].subtitle = text;
    };
    if (!crash.powerCut) {
        const int client = after.clients().size() > 1 && after.kill() ? after.kill()->client : -1;
        const QString ofClient = after.experiment().design.isQueue() ? LayersText::tr("The data at the last kill (queue %1)")
                                                                     : LayersText::tr("The data at the last kill (client %1)");
        picture.title = client < 0 ? LayersText::tr("Where the data was at the kill") : ofClient.arg(client + 1);
        wipe(StorageLayers::Memory, LayersText::tr("wiped by the kill"));
        picture.layers[StorageLayers::PageCache].subtitle = LayersText::tr("survived the kill");
        picture.note = LayersText::tr(
            "The OS is still running, so it keeps its page cache and writes any unsynced pages to disk later.");
        const auto isLostRow = [](const LayerItem &item) { return item.isRow && item.state == LayerItem::State::Lost; };
        const auto hasLostRow = [&](const StorageLayers::Layer &layer) { return std::ranges::any_of(layer.items, isLostRow); };
        if (crash.op >= 0 && std::ranges::any_of(picture.layers, hasLostRow))
            picture.note = LayersText::tr(
                "The page cache survived, but the commit was incomplete, so SQLite discarded its rows.");
        return;
    }
    picture.title = LayersText::tr("Where the data was at the simulated power cut");
    wipe(StorageLayers::Memory, LayersText::tr("wiped by the power cut"));
    wipe(StorageLayers::PageCache, LayersText::tr("wiped by the power cut"));
    picture.note = after.cut() ? cutEffectSentence(after) : LayersText::tr("Only data that was synced is certain to be on disk.");
    if (isCorruptedByJournal(before, after)) {
        picture.layers[StorageLayers::Disk].items.prepend(
            {LayersText::tr("part of the journal"), LayerItem::State::Corrupt, false});
        picture.note = LayersText::tr(
            "Only part of the unsynced journal reached the disk, and replaying it corrupted the database.");
    }
}

} // namespace

QString StorageLayers::description() const
{
    QStringList lines{title};
    for (const Layer &layer : layers) {
        QStringList parts;
        for (const Item &item : layer.items) {
            parts << (item.state == Item::State::Lost          ? LayersText::tr("%1 (lost)").arg(item.text)
                      : item.state == Item::State::Uncommitted ? LayersText::tr("%1 (not committed)").arg(item.text)
                      : item.state == Item::State::AtRisk      ? LayersText::tr("%1 (not durable yet)").arg(item.text)
                                                               : item.text);
        }
        if (layer.omittedRows > 0)
            parts << LayersText::tr("older rows: %L1").arg(layer.omittedRows);
        lines << QStringLiteral("%1, %2: %3")
                     .arg(layer.name, layer.subtitle, parts.isEmpty() ? LayersText::tr("no rows") : parts.join(u", "));
    }
    lines << syncText << note;
    return lines.join(u'\n').trimmed();
}

StorageLayers storageLayersAt(const Timeline &timeline, qsizetype count, const Moment &now, FinalLayers finalLayers)
{
    const QList<Event> &events = timeline.events();
    count = std::min(count, events.size());
    qsizetype afterRead = count;
    const bool showsCrash = now.experiment().isTraffic() ? now.hasLostPower() : now.kill().has_value();
    const bool returnsToCrash = now.hasEnded() && finalLayers == FinalLayers::AtCrash;
    for (qsizetype i = count - 1; showsCrash && i >= 0; --i) {
        const Event &event = events[i];
        if (event.kind == EventKind::FileChanged || (event.kind == EventKind::StepDone && !returnsToCrash))
            break;
        if (event.kind == EventKind::FileRead)
            afterRead = i + 1;
        if (event.kind == EventKind::Killed) {
            const Moment before = timeline.at(i), after = timeline.at(afterRead);
            StorageLayers picture = layersOf(before, &after);
            markCrash(picture, event, before, after);
            return picture;
        }
    }
    return layersOf(now, nullptr);
}

} // namespace retrylab
