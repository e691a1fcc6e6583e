#include "storage/durability/leveltable.h"

#include "storage/labfile/labfile.h"
#include "storage/labfile/scratchfolder.h"
#include "support/base/parallel.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QElapsedTimer>
#include <QSqlError>
#include <QSqlQuery>
#include <QUuid>

#include <algorithm>

namespace retrylab {

namespace {

struct Timing
{
    int syncs = 0;
    int directorySyncs = 0;
    qint64 microseconds = 0;
    qint64 quickQuarter = 0;
    qint64 slowQuarter = 0;
    int commits = 0;
};

/// The value that this share of all does not exceed: the median at 0.5.
template<typename T>
T quantile(std::vector<T> values, double share)
{
    const auto at = values.begin() + qsizetype(double(values.size()) * share);
    std::nth_element(values.begin(), at, values.end());
    return *at;
}

/// The commits of one connection; the first, which makes a journal or a WAL, is not counted.
Result<Timing> timeCommits(QSqlDatabase &database, RecordingVfs &vfs, const LevelTableOptions &options)
{
    std::vector<qint64> times, syncs, directorySyncs;
    constexpr size_t least = 5;
    QElapsedTimer all;
    all.start();
    for (int n = 0; n <= options.commits && !options.stop.stop_requested(); ++n) {
        if (times.size() >= least && all.elapsed() >= options.timeLimitMs)
            break;
        vfs.start();
        qint64 nanoseconds = 0;
        if (auto done = submitOnce(database, n + 1, &nanoseconds); !done)
            return done.error();
        if (n == 0)
            continue;
        times.push_back(nanoseconds / 1000);
        syncs.push_back(vfs.totals().syncs);
        directorySyncs.push_back(vfs.totals().directorySyncs);
    }
    if (times.empty())
        return Timing();
    return Timing{int(quantile(syncs, 0.5)), int(quantile(directorySyncs, 0.5)), quantile(times, 0.5), quantile(times, 0.25), quantile(times, 0.75),
                  int(times.size())};
}

Result<Timing> timeCell(const FileSettings &settings, const LevelTableOptions &options)
{
    const QString parent = options.folder.isEmpty() ? QDir::tempPath() : options.folder;
    const ScratchFolder folder(QDir(parent).filePath(QStringLiteral("retrylab-levels-XXXXXX")));
    if (!folder.isValid())
        return folder.error();
    const QString path = folder.filePath(QStringLiteral("lab.sqlite"));
    if (auto made = LabFile::create(path, true, LabFile::Care::Scratch); !made)
        return made.error();
    RecordingVfs vfs(QStringLiteral("retrylab-") + QUuid::createUuid().toString(QUuid::Id128),
                     RecordingVfs::Capture::Kinds);
    const QString name = QUuid::createUuid().toString();
    const auto timing = [&] { // The connection must be gone before it is removed.
        auto database = openConnection(name, path, settings, vfs.uriQuery());
        return database ? timeCommits(*database, vfs, options) : Result<Timing>(database.error());
    }();
    vfs.stop();
    QSqlDatabase::removeDatabase(name);
    const auto failure = vfs.takeFailure(path);
    return failure ? *failure : timing;
}

} // namespace

QString powerCutRiskId(PowerCutRisk risk)
{
    switch (risk) {
    case PowerCutRisk::NothingLost: return QStringLiteral("nothing-lost");
    case PowerCutRisk::LastLost: return QStringLiteral("last-lost");
    case PowerCutRisk::Damage: return QStringLiteral("damage");
    }
    return {};
}

QString powerCutRiskLabel(PowerCutRisk risk)
{
    switch (risk) {
    case PowerCutRisk::NothingLost: return PowerCutText::tr("nothing lost");
    case PowerCutRisk::LastLost: return PowerCutText::tr("last acknowledged commits can be lost");
    case PowerCutRisk::Damage: return PowerCutText::tr("can corrupt the database");
    }
    return {};
}

PowerCutRisk riskOf(const Exploration &exploration)
{
    if (exploration.any(OutcomeKind::Corrupt) || exploration.any(OutcomeKind::Half))
        return PowerCutRisk::Damage;
    return exploration.anyLost() ? PowerCutRisk::LastLost : PowerCutRisk::NothingLost;
}

QString timingNoiseWarning(const QList<LevelCell> &cells)
{
    for (const LevelCell &lower : cells) {
        for (const LevelCell &higher : cells) {
            const bool doesMore = higher.settings.journal == lower.settings.journal &&
                                  higher.settings.synchronous > lower.settings.synchronous;
            if (doesMore && higher.isTimed() && higher.commitMicroseconds * 2 < lower.commitMicroseconds)
                return PowerCutText::tr("These times are unreliable: with journal %1, %2 measured faster than %3 although it does "
                                        "at least as much work. Measure again when the computer is idle.")
                    .arg(journalWord(lower.settings.journal), synchronousWord(higher.settings.synchronous),
                         synchronousWord(lower.settings.synchronous));
        }
    }
    return {};
}

Workload levelWorkload(const FileSettings &settings, bool withCheckpoint)
{
    Workload workload;
    workload.settings = settings;
    workload.skipsSyncs = true;
    if (withCheckpoint) {
        workload.transactions = 3;
        workload.checkpointAfter = 2;
    }
    return workload;
}

namespace {

/// Without the commit times.
Result<LevelCell> exploreLevel(const FileSettings &settings, const LevelTableOptions &options)
{
    LevelCell cell;
    cell.settings = settings;
    ExploreOptions how;
    how.statesPerCut = options.statesPerCut;
    how.seed = options.seed;
    how.stop = options.stop;
    const auto study = [&](const Workload &workload) -> Result<PowerCutRisk> {
        const auto trace = record(workload);
        if (!trace)
            return trace.error();
        const Exploration found = explore(*trace, everyCut(*trace), how);
        cell.half = cell.half || found.any(OutcomeKind::Half);
        cell.corrupt = cell.corrupt || found.any(OutcomeKind::Corrupt);
        cell.exhaustive = cell.exhaustive && found.exhaustive();
        cell.states += found.states;
        cell.possible += found.possible();
        return riskOf(found);
    };
    cell.exhaustive = true;
    const auto risk = study(levelWorkload(settings, false));
    if (!risk)
        return risk.error();
    cell.risk = *risk;
    if (settings.journal == Journal::Wal) {
        const auto across = study(levelWorkload(settings, true));
        if (!across)
            return across.error();
        cell.acrossCheckpoint = *across;
    }
    return cell;
}

Result<LevelCell> withTiming(Result<LevelCell> cell, const LevelTableOptions &options)
{
    const auto timing = cell ? timeCell(cell->settings, options) : cell.error();
    if (!timing)
        return timing.error();
    cell->syncsPerCommit = timing->syncs;
    cell->directorySyncsPerCommit = timing->directorySyncs;
    cell->commitMicroseconds = timing->microseconds;
    cell->quickQuarter = timing->quickQuarter;
    cell->slowQuarter = timing->slowQuarter;
    cell->timedCommits = timing->commits;
    return cell;
}

} // namespace

Result<LevelCell> measureLevel(const FileSettings &settings, const LevelTableOptions &options)
{
    return withTiming(exploreLevel(settings, options), options);
}

Result<QList<LevelCell>> measureLevels(const LevelTableOptions &options)
{
    QList<FileSettings> settings;
    for (const Journal journal : allJournals()) {
        for (const Synchronous level : allSynchronous())
            settings.append({journal, level});
    }
    std::vector<Result<LevelCell>> explored(settings.size(), LevelCell());
    forEachInParallel(settings.size(), [&](qsizetype index) { explored[index] = exploreLevel(settings.at(index), options); });
    QList<LevelCell> cells;
    for (const Result<LevelCell> &untimed : explored) { // Other work would distort the times.
        const auto cell = withTiming(untimed, options);
        if (!cell)
            return cell.error();
        if (options.stop.stop_requested())
            return cells; // The last one may be incomplete.
        cells.append(*cell);
        if (options.progress)
            options.progress(int(cells.size()), int(settings.size()), *cell);
    }
    return cells;
}

} // namespace retrylab
