#include "storage/durability/pagetiles.h"
#include "storage/durability/recordedcommit.h"
#include "storage/durability/statespace.h"
#include "support/labtest.h"

#include <QtEndian>

#include <set>

using namespace retrylab;

/// Reads tiles from the layout in sqlite.org/fileformat2.html, without looking at the recorded writes.
class FileFormatOracle
{
public:
    explicit FileFormatOracle(const Trace &trace)
        : m_isWal(trace.settings.journal == Journal::Wal), m_before(replay(trace, 0)[FileRole::Database].value_or("")),
          m_after(replay(trace)[FileRole::Database].value_or("")), m_pageSize(qFromBigEndian<quint16>(m_before.constData() + 16))
    {
        for (int count = 0; count <= trace.ops.size(); ++count)
            m_wholeLog = replay(trace, count)[logRole()].value_or(m_wholeLog);
        for (qsizetype offset = 0; offset < m_after.size(); offset += m_pageSize) {
            if (m_before.mid(offset, m_pageSize) != m_after.mid(offset, m_pageSize))
                m_changedPages << offset / m_pageSize + 1;
        }
        const qsizetype header = m_isWal ? 32 : qFromBigEndian<quint32>(m_wholeLog.constData() + 20);
        for (qsizetype offset = header; offset < m_wholeLog.size(); offset += recordSize())
            m_records << offset;
    }

    FileRole logRole() const { return m_isWal ? FileRole::Wal : FileRole::Journal; }

    /// The number of each tile's page. The journal's mark has 0.
    QList<qsizetype> pageNumbers() const
    {
        QList<qsizetype> pages = m_changedPages;
        if (!m_isWal)
            pages << 0;
        for (const qsizetype offset : m_records)
            pages << qFromBigEndian<quint32>(m_wholeLog.constData() + offset);
        return pages;
    }

    QList<TileState> read(const DiskState &state) const
    {
        QList<TileState> tiles;
        const QByteArray database = state[FileRole::Database].value_or(""), log = state[logRole()].value_or("");
        for (const qsizetype number : m_changedPages)
            tiles << versionOf(pageOf(database, number), number);
        if (!m_isWal)
            tiles << (log.startsWith("\xd9\xd5\x05\xf9\x20\xa1\x63\xd7") ? TileState::New : TileState::Absent);
        for (const qsizetype offset : m_records) {
            const QByteArray record = log.mid(offset, recordSize()), page = record.mid(m_isWal ? 24 : 4, m_pageSize);
            if (record == m_wholeLog.mid(offset, recordSize()))
                tiles << versionOf(page, qFromBigEndian<quint32>(record.constData()));
            else
                tiles << (page.count('\0') == page.size() ? TileState::Absent : TileState::Torn);
        }
        return tiles;
    }

private:
    qsizetype recordSize() const { return m_pageSize + (m_isWal ? 24 : 8); }
    QByteArray pageOf(const QByteArray &file, qsizetype number) const { return file.mid((number - 1) * m_pageSize, m_pageSize); }
    TileState versionOf(const QByteArray &page, qsizetype number) const
    {
        if (page == pageOf(m_after, number))
            return TileState::New;
        return page == pageOf(m_before, number) ? TileState::Old : TileState::Torn;
    }

    bool m_isWal;
    QByteArray m_before, m_after, m_wholeLog;
    qsizetype m_pageSize;
    QList<qsizetype> m_changedPages, m_records;
};

namespace {

/// The table whose root page this is, or "index".
QString ownerOfPage(const QString &file, qsizetype page)
{
    return sqliteShell(file, QString("SELECT iif(type = 'table', name, type) FROM sqlite_master WHERE rootpage = %1").arg(page))
        .out.trimmed();
}

} // namespace

class TestPageTiles : public QObject
{
    Q_OBJECT

    static void addSettings(Sample sample)
    {
        QTest::addColumn<Journal>("journal");
        QTest::addColumn<Synchronous>("level");
        for (const Journal journal : {Journal::Delete, Journal::Wal}) {
            for (const Synchronous level : allSynchronous())
                sample.newRow(journalWord(journal) + ' ' + synchronousWord(level)) << journal << level;
        }
    }

private Q_SLOTS:
    void tilesMatchTheBytesOfEveryDiskState_data() { addSettings(Sample::of({"DELETE FULL", "WAL NORMAL"})); }
    SAMPLED void tilesMatchTheBytesOfEveryDiskState()
    {
        QFETCH(const Journal, journal);
        QFETCH(const Synchronous, level);
        const auto commit = recordCommit(journal, level);
        QVERIFY(commit);
        const Trace &trace = commit->trace;
        const TileReader reader(trace);
        const FileFormatOracle oracle(trace);
        QCOMPARE(reader.tiles().size(), oracle.pageNumbers().size());
        int enumerated = 0, uncertain = 0;
        for (int operations = 0; operations <= trace.ops.size(); ++operations) {
            const StateSpace space(trace, cutAfter(trace, operations));
            QList<std::set<TileState>> seen(reader.tiles().size());
            std::set<bool> hasLog;
            int misread = 0;
            enumerated += space.visit(500, 7, [&](const StateSpace::Choice &choice, quint64) {
                const DiskState state = space.state(choice);
                const QList<TileState> tiles = oracle.read(state);
                misread += reader.read(state).states != tiles;
                hasLog.insert(state[oracle.logRole()].has_value());
                for (qsizetype tile = 0; tile < tiles.size(); ++tile) {
                    if (reader.tiles()[tile].role == FileRole::Database || state[oracle.logRole()])
                        seen[tile].insert(tiles[tile]);
                }
                return true;
            });
            QCOMPARE(misread, 0);

            const DiskTiles disk = reader.onDiskAt(cutAfter(trace, operations));
            const CacheTiles cache = reader.inCacheAt(cutAfter(trace, operations));
            QCOMPARE(disk.log != DiskTiles::Presence::No, hasLog.contains(true));
            QCOMPARE(disk.log != DiskTiles::Presence::Yes, hasLog.contains(false));
            for (qsizetype tile = 0; tile < seen.size(); ++tile) {
                const QByteArray where = QString("tile %1 after %2 operations").arg(tile).arg(operations).toUtf8();
                const TileState only = seen[tile].empty() ? TileState::Absent : *seen[tile].begin();
                QVERIFY2(disk.states[tile] == (seen[tile].size() > 1 ? TileState::Maybe : only), where);
                if (cache.logChange != CacheTiles::LogChange::Removed) // A page is uncertain exactly while it waits in the cache.
                    QVERIFY2((cache.states[tile] != TileState::Absent) == (seen[tile].size() > 1), where);
                uncertain += seen[tile].size() > 1;
            }
        }
        QVERIFY(enumerated > 2 && uncertain > 2);
    }

    void aTileIsNamedAfterItsPage()
    {
        for (const Journal journal : {Journal::Delete, Journal::Wal}) {
            const auto commit = recordCommit(journal, Synchronous::Full);
            QVERIFY(commit);
            const QTemporaryDir folder;
            const auto file = writeState(replay(commit->trace), folder.path());
            QVERIFY(file);
            const QList<qsizetype> pages = FileFormatOracle(commit->trace).pageNumbers();
            const QList<PageTile> tiles = TileReader(commit->trace).tiles();
            QCOMPARE(tiles.size(), pages.size());
            for (qsizetype index = 0; index < tiles.size(); ++index) {
                switch (tiles[index].content) {
                case PageTile::Content::Mark: QCOMPARE(pages[index], 0); break;
                case PageTile::Content::Schema: QCOMPARE(pages[index], 1); break;
                case PageTile::Content::Table: QCOMPARE(ownerOfPage(*file, pages[index]), tiles[index].table); break;
                case PageTile::Content::Index: QCOMPARE(ownerOfPage(*file, pages[index]), "index"); break;
                }
            }
        }
    }
};

RETRYLAB_TEST(TestPageTiles)
#include "support/terminal.h"
#include "tst_pagetiles.moc"
