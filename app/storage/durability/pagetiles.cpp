#include "storage/durability/pagetiles.h"

#include "storage/durability/memoryvfs.h"
#include "storage/durability/recordedcommit.h"
#include "storage/durability/statespace.h"
#include "storage/durability/syncstate.h"

#include <QtEndian>

#include <algorithm>

namespace retrylab {

namespace {

/// The bytes that the file has of this range.
QByteArrayView rangeOfFile(QByteArrayView file, qint64 offset, qint64 size)
{
    return offset < file.size() ? file.sliced(offset, std::min(size, file.size() - offset)) : QByteArrayView();
}

bool isSyncedBefore(const QList<FileOp> &ops, int index, int end)
{
    const FileOp &change = ops[index];
    const bool changesDirectory = change.kind == FileOpKind::Create || change.kind == FileOpKind::Delete;
    return std::any_of(ops.begin() + index, ops.begin() + end, [&](const FileOp &op) {
        return changesDirectory ? op.kind == FileOpKind::SyncDirectory : op.kind == FileOpKind::Sync && op.file == change.file;
    });
}

} // namespace

TileReader::TileReader(const Trace &trace)
    : m_trace(trace), m_logRole(trace.settings.journal == Journal::Wal ? FileRole::Wal : FileRole::Journal)
{
    const QByteArray before = replay(trace, 0)[FileRole::Database].value_or(QByteArray());
    for (const FileOp &op : trace.ops) {
        if (op.role == FileRole::Database && writesWholePage(op))
            addPage(op.role, op.offset / op.bytes + 1, {op.offset, before.mid(op.offset, op.bytes), op.data});
    }
    if (m_logRole == FileRole::Journal) {
        m_tiles.append({FileRole::Journal, PageTile::Content::Mark});
        m_regions.append({0, {}, QByteArray::fromHex("d9d505f920a163d7")}); // See sqlite.org/fileformat2.html, section 3.
    }
    for (qsizetype op = 0; op < trace.ops.size(); ++op) {
        if (trace.ops[op].role == m_logRole && writesWholePage(trace.ops[op]))
            addLogPage(op);
    }
}

void TileReader::addPage(FileRole role, qint64 pageNumber, const Region &region)
{
    using enum PageTile::Content;
    const QString table = m_trace.tableOfPage.value(pageNumber);
    if (pageNumber == 1)
        m_tiles.append({role, Schema});
    else // With one row, every table and index has a single page.
        m_tiles.append({role, table.isEmpty() ? Index : Table, table});
    m_regions << region;
}

/// The write before a page starts with its number. In a journal, the write after it is its checksum.
void TileReader::addLogPage(qsizetype op)
{
    const FileOp &header = m_trace.ops[op - 1], &page = m_trace.ops[op];
    Region region{.offset = header.offset, .pageOffset = page.offset, .pageSize = page.bytes};
    if (m_logRole == FileRole::Wal)
        region.newBytes = header.data + page.data;
    else
        region.oldBytes = header.data + page.data + m_trace.ops[op + 1].data;
    addPage(m_logRole, qFromBigEndian<quint32>(header.data.constData()), region);
}

TileState TileReader::stateOf(qsizetype tile, QByteArrayView file) const
{
    const Region &region = m_regions[tile];
    const QByteArrayView bytes = rangeOfFile(file, region.offset, region.size());
    if (!bytes.isEmpty() && bytes == region.newBytes)
        return TileState::New;
    if (!bytes.isEmpty() && bytes == region.oldBytes)
        return TileState::Old;
    if (m_tiles[tile].role == FileRole::Database)
        return TileState::Torn;
    const QByteArrayView page = rangeOfFile(file, region.pageOffset, region.pageSize);
    return std::ranges::all_of(page, [](char byte) { return byte == 0; }) ? TileState::Absent : TileState::Torn;
}

DiskTiles TileReader::read(FileBytes database, FileBytes log) const
{
    DiskTiles disk{{}, log ? DiskTiles::Presence::Yes : DiskTiles::Presence::No};
    for (qsizetype tile = 0; tile < m_tiles.size(); ++tile)
        disk.states << stateOf(tile, (m_tiles[tile].role == m_logRole ? log : database).value_or(QByteArrayView()));
    return disk;
}

DiskTiles TileReader::read(const DiskState &state) const
{
    const auto bytesOf = [&state](FileRole role) {
        const std::optional<QByteArray> &file = state[role];
        return file ? FileBytes(*file) : std::nullopt;
    };
    return read(bytesOf(FileRole::Database), bytesOf(m_logRole));
}

/// The simple states are enough: for each write, they include one with everything before it, and one with everything.
DiskTiles TileReader::onDiskAt(Cut cut) const
{
    const StateSpace space(m_trace, cut);
    MemoryVfs files;
    const auto bytesOf = [&files](FileRole role) {
        const MemoryVfs::Buffer &file = files.file(role);
        return file.exists ? FileBytes(QByteArrayView(file.bytes.data(), qsizetype(file.bytes.size()))) : std::nullopt;
    };
    QList<std::optional<TileState>> common(m_tiles.size());
    std::optional<DiskTiles::Presence> log;
    space.visit(0, 1, [&](const StateSpace::Choice &choice, quint64) {
        space.fill(choice, files);
        const DiskTiles one = read(bytesOf(FileRole::Database), bytesOf(m_logRole));
        log = log.value_or(one.log) == one.log ? one.log : DiskTiles::Presence::Maybe;
        for (qsizetype tile = 0; tile < m_tiles.size(); ++tile) {
            if (m_tiles[tile].role != m_logRole || one.log == DiskTiles::Presence::Yes)
                common[tile] = common[tile].value_or(one.states[tile]) == one.states[tile] ? one.states[tile] : TileState::Maybe;
        }
        return true;
    });
    DiskTiles disk{{}, log.value_or(DiskTiles::Presence::No)};
    for (const std::optional<TileState> &state : std::as_const(common))
        disk.states << state.value_or(TileState::Absent);
    return disk;
}

CacheTiles TileReader::inCacheAt(Cut cut) const
{
    const DiskTiles written = read(replay(m_trace, cut.afterOps));
    CacheTiles cache{QList<TileState>(m_tiles.size(), TileState::Absent)};
    for (int index = 0; index < cut.afterOps; ++index) {
        const FileOp &op = m_trace.ops[index];
        if (op.isSync() || isSyncedBefore(m_trace.ops, index, cut.afterOps))
            continue;
        if (op.kind == FileOpKind::Create || removesJournal(op))
            cache.logChange = removesJournal(op) ? CacheTiles::LogChange::Removed : CacheTiles::LogChange::Created;
        for (qsizetype tile = 0; tile < m_tiles.size() && op.kind == FileOpKind::Write; ++tile) {
            const Region &region = m_regions[tile];
            if (op.role == m_tiles[tile].role && op.offset < region.offset + region.size() &&
                region.offset < op.offset + op.bytes)
                cache.states[tile] = written.states[tile];
        }
    }
    return cache;
}

} // namespace retrylab
