#include "narration/commitscene.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct CommitSceneText
{
    Q_DECLARE_TR_FUNCTIONS(CommitScene)
};

QString tileName(const PageTile &tile)
{
    switch (tile.content) {
    case PageTile::Content::Mark: return CommitSceneText::tr("mark");
    case PageTile::Content::Schema: return CommitSceneText::tr("schema");
    case PageTile::Content::Index: return CommitSceneText::tr("index");
    case PageTile::Content::Table: break;
    }
    return tile.table;
}

CommitScene::Tile sceneTile(const PageTile &tile, TileState state)
{
    using Look = CommitScene::Look;
    const QString name = tileName(tile);
    const bool isMark = tile.content == PageTile::Content::Mark;
    switch (state) {
    case TileState::Absent: break;
    case TileState::Old: return {name, CommitSceneText::tr("old"), Look::Old};
    case TileState::New: return {name, isMark ? CommitSceneText::tr("valid") : CommitSceneText::tr("new"), Look::New};
    case TileState::Torn: return {name, CommitSceneText::tr("torn"), Look::Damaged};
    case TileState::Maybe: return {name, CommitSceneText::tr("maybe"), Look::Maybe};
    }
    return {};
}

std::array<CommitScene::File, 2> emptySceneFiles(Journal journal)
{
    return {{{u"lab.sqlite"_s}, {journal == Journal::Wal ? u"lab.sqlite-wal"_s : u"lab.sqlite-journal"_s}}};
}

CommitScene::File &fileOfTile(CommitScene::Layer &layer, const PageTile &tile)
{
    return layer.files[tile.role == FileRole::Database ? 0 : 1];
}

bool hasVisibleTile(const CommitScene::File &file)
{
    return std::ranges::any_of(file.tiles, [](const CommitScene::Tile &tile) { return tile.look != CommitScene::Look::Blank; });
}

CommitScene::Layer cacheLayer(const CommitAnalysis &commit, const CacheTiles &cache)
{
    CommitScene::Layer layer{CommitSceneText::tr("OS page cache"), CommitSceneText::tr("wiped by the cut"),
                             emptySceneFiles(commit.settings.journal)};
    for (qsizetype index = 0; index < commit.tiles.size(); ++index) {
        CommitScene::Tile tile = sceneTile(commit.tiles[index], cache.states[index]);
        if (cache.states[index] == TileState::Torn) // The worker is still writing it.
            tile = {tile.name, CommitSceneText::tr("partial"), CommitScene::Look::Old};
        fileOfTile(layer, commit.tiles[index]).tiles << tile;
    }
    for (CommitScene::File &file : layer.files) {
        const bool isWaiting = hasVisibleTile(file);
        file.note = isWaiting ? CommitSceneText::tr("written, but not synced") : CommitSceneText::tr("no unsynced pages");
        file.noteTone = isWaiting ? VerdictTone::Warning : VerdictTone::Neutral;
    }
    CommitScene::File &log = layer.files[1];
    if (cache.logChange == CacheTiles::LogChange::Removed) {
        log.note = commit.settings.journal == Journal::Delete ? CommitSceneText::tr("deleted, but the directory is not synced")
                                                              : CommitSceneText::tr("cleared, but not synced");
        log.noteTone = VerdictTone::Warning;
    } else if (cache.logChange == CacheTiles::LogChange::Created && !hasVisibleTile(log)) {
        log.note = CommitSceneText::tr("created, but the directory is not synced");
        log.noteTone = VerdictTone::Warning;
    }
    return layer;
}

void addLogNote(CommitScene::File &log, DiskTiles::Presence presence, bool isRemoved, bool isResolved)
{
    log.mayNotExist = presence == DiskTiles::Presence::Maybe;
    if (presence == DiskTiles::Presence::No) {
        log.note = CommitSceneText::tr("no such file");
    } else if (isRemoved && hasVisibleTile(log)) {
        log.note = isResolved ? CommitSceneText::tr("the journal is still there") : CommitSceneText::tr("may still be there");
        log.noteTone = VerdictTone::Warning;
    } else if (log.mayNotExist) {
        log.note = CommitSceneText::tr("may not exist yet");
        log.noteTone = VerdictTone::Warning;
    } else if (!hasVisibleTile(log)) {
        log.note = CommitSceneText::tr("no pages");
    }
}

CommitScene::Layer diskLayer(const CommitAnalysis &commit, const AnalysedCut &cut, int outcome)
{
    CommitScene::Layer layer{CommitSceneText::tr("Disk"), CommitSceneText::tr("survives the cut"),
                             emptySceneFiles(commit.settings.journal)};
    const DiskTiles &disk = outcome < 0 ? cut.disk : cut.outcomes[outcome].example;
    const bool isRemoved = cut.cache.logChange == CacheTiles::LogChange::Removed;
    bool isLogEmpty = true;
    for (qsizetype index = 0; index < commit.tiles.size(); ++index)
        isLogEmpty = isLogEmpty && (commit.tiles[index].role == FileRole::Database || disk.states[index] == TileState::Absent);
    const bool isLogGone = disk.log == DiskTiles::Presence::No || (isRemoved && isLogEmpty);
    for (qsizetype index = 0; index < commit.tiles.size(); ++index) {
        const PageTile &page = commit.tiles[index];
        CommitScene::Tile tile = sceneTile(page, disk.states[index]);
        if (disk.states[index] == TileState::Absent && !isLogGone) {
            if (page.content == PageTile::Content::Mark && !isLogEmpty)
                tile = {tileName(page), CommitSceneText::tr("not set"), CommitScene::Look::Old};
            else if (cut.disk.states[index] == TileState::Maybe)
                tile = {tileName(page), CommitSceneText::tr("missing"), CommitScene::Look::Damaged};
        }
        fileOfTile(layer, page).tiles << tile;
    }
    addLogNote(layer.files[1], disk.log, isRemoved, outcome >= 0);
    return layer;
}

} // namespace

QString CommitScene::description() const
{
    QStringList sentences;
    for (const Layer *layer : {&cache, &disk}) {
        for (const File &file : layer->files) {
            QStringList parts;
            for (const Tile &tile : file.tiles) {
                if (tile.look != Look::Blank)
                    parts << tile.name + u' ' + tile.word;
            }
            if (!file.note.isEmpty())
                parts << file.note;
            sentences << u"%1, %2: %3."_s.arg(layer->title, file.name, parts.join(u", "));
        }
    }
    return sentences.join(u' ');
}

CommitScene commitScene(const CommitAnalysis &commit, int cut, int outcome)
{
    QString ofLog = commit.settings.journal == Journal::Wal
                        ? CommitSceneText::tr(
                              "The write-ahead log (WAL) collects new pages, and a checkpoint copies them to the database.")
                        : CommitSceneText::tr("The journal holds the old pages, so that an unfinished commit can be undone.");
    if (commit.settings.journal == Journal::Delete)
        ofLog += u' ' + CommitSceneText::tr("Deleting it completes the commit.");
    return {cacheLayer(commit, commit.cuts[cut].cache), diskLayer(commit, commit.cuts[cut], outcome),
            ofLog + u' ' + CommitSceneText::tr("Only after fsync is a write certain to be on the disk.")};
}

} // namespace retrylab
