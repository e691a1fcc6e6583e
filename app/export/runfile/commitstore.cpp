#include "export/runfile/commitstore.h"

#include "export/runfile/experimentjson.h"
#include "simulation/search/commitanalyser.h"

namespace retrylab {

template<>
inline constexpr auto enumNames<PageTile::Content> = nameTable<PageTile::Content>({
    {PageTile::Content::Mark, u"mark"},
    {PageTile::Content::Schema, u"schema"},
    {PageTile::Content::Table, u"table"},
    {PageTile::Content::Index, u"index"},
});
template<>
inline constexpr auto enumNames<TileState> = nameTable<TileState>({
    {TileState::Absent, u"absent"},
    {TileState::Old, u"old"},
    {TileState::New, u"new"},
    {TileState::Torn, u"torn"},
    {TileState::Maybe, u"maybe"},
});
template<>
inline constexpr auto enumNames<DiskTiles::Presence> = nameTable<DiskTiles::Presence>({
    {DiskTiles::Presence::No, u"no"},
    {DiskTiles::Presence::Yes, u"yes"},
    {DiskTiles::Presence::Maybe, u"maybe"},
});
template<>
inline constexpr auto enumNames<CacheTiles::LogChange> = nameTable<CacheTiles::LogChange>({
    {CacheTiles::LogChange::None, u"none"},
    {CacheTiles::LogChange::Created, u"created"},
    {CacheTiles::LogChange::Removed, u"removed"},
});

template<typename Archive>
void fields(Archive &archive, CommitStep &step)
{
    archive(u"action", step.action);
    archive(u"ops", step.ops);
    archive(u"neededLevel", step.neededLevel);
}

template<typename Archive>
void fields(Archive &archive, PageTile &tile)
{
    archive(u"role", tile.role);
    archive(u"content", tile.content);
    archive(u"table", tile.table);
}

template<typename Archive>
void fields(Archive &archive, DiskTiles &disk)
{
    archive(u"states", disk.states);
    archive(u"log", disk.log);
}

template<typename Archive>
void fields(Archive &archive, CommitOutcome &outcome)
{
    archive(u"rows", outcome.rows);
    archive(u"verdict", outcome.verdict);
    archive(u"rowsAfterRetry", outcome.rowsAfterRetry);
    archive(u"reply", outcome.reply);
    archive(u"example", outcome.example);
}

template<typename Archive>
void fields(Archive &archive, AnalysedCut &cut)
{
    archive(u"step", cut.step);
    archive(u"operations", cut.operations);
    archive(u"acknowledged", cut.isAcknowledged);
    archive(u"cache", cut.cache.states);
    archive(u"logChange", cut.cache.logChange);
    archive(u"disk", cut.disk);
    archive(u"outcomes", cut.outcomes);
    archive(u"sampled", cut.isSampled);
    archive(u"labStep", cut.labStep);
    archive(u"labOperation", cut.labOperation);
}

template<typename Archive>
void fields(Archive &archive, CommitAnalysis &analysis)
{
    archive(u"steps", analysis.steps);
    archive(u"tiles", analysis.tiles);
    archive(u"cuts", analysis.cuts);
}

namespace {

QJsonArray cacheKeyOf(const FileSettings &settings)
{
    return {QStringLiteral("commit"), journalWord(settings.journal), synchronousWord(settings.synchronous)};
}

} // namespace

std::optional<CommitAnalysis> loadCommitAnalysis(const ResultCache &cache, const FileSettings &settings)
{
    const std::optional<QJsonObject> json = cache.load(cacheKeyOf(settings));
    CommitAnalysis analysis{settings};
    return json && readJson(*json, analysis) && !analysis.cuts.isEmpty() ? std::optional(analysis) : std::nullopt;
}

void saveCommitAnalysis(const ResultCache &cache, const CommitAnalysis &analysis)
{
    cache.save(cacheKeyOf(analysis.settings), jsonOf(analysis).toObject());
}

Result<CommitAnalysis> findCommitAnalysis(const FileSettings &settings)
{
    const ResultCache cache = ResultCache::ofUser(WorkerPool::defaultProgram());
    if (const auto stored = loadCommitAnalysis(cache, settings))
        return *stored;
    Result<CommitAnalysis> analysis = analyseCommit(settings);
    if (analysis)
        saveCommitAnalysis(cache, *analysis);
    return analysis;
}

} // namespace retrylab
