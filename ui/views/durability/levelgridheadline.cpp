#include "views/durability/levelgridheadline.h"

#include "narration/killpointresults.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct GridHeadlineText
{
    Q_DECLARE_TR_FUNCTIONS(LevelGridHeadline)
};

/// The verdict that each finished cell of the row shows.
QList<Verdict> shownVerdicts(const LevelGrid::Row &row)
{
    QList<Verdict> verdicts;
    for (const LevelGrid::Cell &cell : row.cells) {
        if (cell.isReached && !cell.verdicts.isEmpty())
            verdicts << cell.verdicts.constFirst();
    }
    return verdicts;
}

qsizetype countUnsafeCells(const LevelGrid::Row &row)
{
    return std::ranges::count_if(shownVerdicts(row), [](Verdict verdict) { return isBad(verdict); });
}

/// The worst verdict of some rows' cells, with their number of copies if it is a duplicate.
Judgement worstOf(const QList<LevelGrid::Row> &rows)
{
    Judgement worst = Verdict::Once;
    for (const LevelGrid::Row &row : rows) {
        for (const LevelGrid::Cell &cell : row.cells) {
            const Verdict verdict = cell.isReached ? cell.verdicts.value(0, Verdict::Once) : Verdict::Once;
            if (worse(worst.verdict, verdict) != worst.verdict)
                worst = {verdict, Qualifier::None, cell.copies};
            else if (verdict == worst.verdict && cell.copies != worst.copies)
                worst.copies = Judgement::variousCopies;
        }
    }
    return worst;
}

/// The lowest level from which on every harm of a power cut is one that a kill does at the same kill point.
std::optional<Synchronous> lowestLevelLikeKill(const LevelGrid &grid)
{
    const LevelGrid::Row &kills = *std::ranges::find_if(grid.rows, [](const LevelGrid::Row &row) { return !row.level; });
    std::optional<Synchronous> lowest;
    for (const LevelGrid::Row &row : grid.rows) {
        bool addsHarm = false;
        for (qsizetype point = 0; point < row.cells.size(); ++point) {
            for (const Verdict verdict : row.cells[point].verdicts)
                addsHarm = addsHarm || (isBad(verdict) && !kills.cells[point].verdicts.contains(verdict));
        }
        lowest = addsHarm ? std::nullopt : lowest ? lowest : row.level;
    }
    return lowest;
}

} // namespace

Synchronous durableLevel(const FileSettings &file)
{
    return file.journal == Journal::Delete ? Synchronous::Extra : Synchronous::Full;
}

Headline headlineOf(const LevelGrid &grid, bool cutsPower)
{
    constexpr auto kind = Headline::Kind::KillPointResults;
    if (grid.rows.isEmpty() || !grid.isComplete())
        return {Headline::Kind::Ask, GridHeadlineText::tr("Comparing the synchronous levels…"), {}};

    bool isAlwaysSafe = true;
    QStringList unsafeLevels;
    qsizetype unsafeKills = 0;
    std::optional<Synchronous> lowestSafe;
    for (const LevelGrid::Row &row : grid.rows) {
        isAlwaysSafe = isAlwaysSafe && std::ranges::all_of(row.cells, [](const LevelGrid::Cell &cell) {
                           return verdictTone({cell.verdicts.constFirst(), cell.qualifier}) == VerdictTone::Good;
                       });
        if (!row.level) {
            unsafeKills = countUnsafeCells(row);
        } else if (countUnsafeCells(row) > 0) {
            unsafeLevels << synchronousWord(*row.level);
            lowestSafe.reset();
        } else if (!lowestSafe) {
            lowestSafe = row.level;
        }
    }
    if (unsafeKills == 0 && unsafeLevels.isEmpty()) {
        if (!isAlwaysSafe)
            return {kind, GridHeadlineText::tr("No failure, but not every case is shown to be safe."),
                    GridHeadlineText::tr("Click a grey cell to see what is missing.")};
        return {kind, GridHeadlineText::tr("No kill point is unsafe at any level."),
                GridHeadlineText::tr("Only kills and power cuts between steps were tested."), Verdict::Once};
    }
    const QString caveat = raceCaveat(grid.columns.constFirst().experiment);
    const FileSettings &file = grid.columns.constFirst().experiment.file;
    if (const auto level = lowestLevelLikeKill(grid); unsafeKills > 0 && level && *level != Synchronous::Off) {
        const QString atLevel = *level >= durableLevel(file)
                                    ? GridHeadlineText::tr("At %1 in %2 mode, it loses none, and does no more harm than a kill.")
                                    : GridHeadlineText::tr("At %1 in %2 mode, it does no more harm than a kill.");
        const QString ofKills = GridHeadlineText::tr("A kill is unsafe at %1 of %2 kill points, at every level.")
                                    .arg(unsafeKills)
                                    .arg(grid.columns.size());
        return {
            kind, GridHeadlineText::tr("Below %1, a power cut can lose commits.").arg(synchronousWord(*level)),
            QStringList{atLevel.arg(synchronousWord(*level), journalWord(file.journal)), ofKills, caveat}.join(u' ').trimmed(),
            worstOf(grid.rows)};
    }
    if (unsafeKills > 0 && (!cutsPower || unsafeLevels.isEmpty())) {
        const Judgement worst = worstOf({*std::ranges::find_if(grid.rows, [](const LevelGrid::Row &row) { return !row.level; })});
        return {kind, GridHeadlineText::tr("A kill is unsafe at %1 of %2 kill points.").arg(unsafeKills).arg(grid.columns.size()),
                caveat.isEmpty() ? GridHeadlineText::tr("The synchronous level does not change the outcome of a kill.") : caveat,
                worst};
    }
    QString levels = unsafeLevels.takeLast();
    if (!unsafeLevels.isEmpty())
        levels = GridHeadlineText::tr("%1 and %2").arg(unsafeLevels.join(QStringLiteral(", ")), levels);
    return {kind, GridHeadlineText::tr("In %1 mode, a power cut is unsafe at %2.").arg(journalWord(file.journal), levels),
            unsafeKills > 0 && !caveat.isEmpty() ? caveat
            : unsafeKills > 0 ? GridHeadlineText::tr("A kill is unsafe too, and no synchronous level changes that.")
            : lowestSafe
                ? GridHeadlineText::tr("The lowest level with no unsafe kill point is %1.").arg(synchronousWord(*lowestSafe))
                : GridHeadlineText::tr("No kill is unsafe, but even the highest level has an unsafe power cut."),
            worstOf(grid.rows)};
}

} // namespace retrylab
