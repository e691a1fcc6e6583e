#pragma once

#include "storage/durability/trace.h"

namespace retrylab {

/// A part of a file that a commit writes: a page, or the mark that makes the journal valid.
struct PageTile
{
    enum class Content { Mark, Schema, Table, Index };

    FileRole role = FileRole::Database;
    Content content = Content::Mark;
    QString table = {}; ///< Only for Content::Table.
    bool operator==(const PageTile &) const = default;
};

enum class TileState {
    Absent, ///< The file does not have the page, or the journal is not marked as valid.
    Old,    ///< The page as it was before the commit.
    New,    ///< The page after the commit, or the valid mark.
    Torn,   ///< Only part of what was written.
    Maybe,  ///< It differs between the possible disk states.
};

/// The files on the disk. "The log" is the journal or the WAL.
struct DiskTiles
{
    enum class Presence { No, Yes, Maybe };

    QList<TileState> states; ///< Those of the log apply if it exists.
    Presence log = Presence::No;
    bool operator==(const DiskTiles &) const = default;
};

/// The changes that have not been synced.
struct CacheTiles
{
    enum class LogChange { None, Created, Removed };

    QList<TileState> states; ///< Absent for a tile without such a change.
    LogChange logChange = LogChange::None;
    bool operator==(const CacheTiles &) const = default;
};

/// Reads the tiles of a RecordedCommit from the bytes of its files. The trace must outlive it.
class TileReader
{
public:
    explicit TileReader(const Trace &trace);

    /// The database's in the order of their pages, and then the log's in the order of the file.
    const QList<PageTile> &tiles() const { return m_tiles; }
    DiskTiles read(const DiskState &state) const;
    /// What the states that a power cut can leave have in common.
    DiskTiles onDiskAt(Cut cut) const;
    CacheTiles inCacheAt(Cut cut) const;

private:
    /// The bytes of a tile. In the log, they include the page's number or frame header, and its checksum.
    struct Region
    {
        qint64 offset = 0;
        QByteArray oldBytes = {}, newBytes = {}; ///< Empty if the tile cannot have that state.
        qint64 pageOffset = 0, pageSize = 0;

        qint64 size() const { return std::max(oldBytes.size(), newBytes.size()); }
    };
    using FileBytes = std::optional<QByteArrayView>;

    void addPage(FileRole role, qint64 pageNumber, const Region &region);
    void addLogPage(qsizetype op);
    TileState stateOf(qsizetype tile, QByteArrayView file) const;
    DiskTiles read(FileBytes database, FileBytes log) const;

    const Trace &m_trace;
    FileRole m_logRole;
    QList<PageTile> m_tiles;
    QList<Region> m_regions; ///< One for each tile.
};

} // namespace retrylab
