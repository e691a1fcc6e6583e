#include "advice/levelgridheadline.h"

#include "narration/killpointresults.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct GridHeadlineText
{
    Q_DECLARE_TR_FUNCTIONS(LevelGridHeadline)
};

bool isUnsafeCell(const LevelGrid::Cell &cell)
{
    return cell.isReached && !cell.verdicts.isEmpty() && isBad(cell.verdicts.constFirst());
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

/// Whether a power cut at the level of this row does harm that a kill at the same place does not.
bool addsHarm(const LevelGrid::Row &cuts, const LevelGrid::Row &kills)
{
    for (qsizetype point = 0; point < cuts.cells.size(); ++point) {
        const auto isNew = [&](Verdict verdict) { return isBad(verdict) && !kills.cells[point].verdicts.contains(verdict); };
        if (std::ranges::any_of(cuts.cells[point].verdicts, isNew))
            return true;
    }
    return false;
}

} // namespace

Headline headlineOf(const LevelGrid &grid, bool cutsPower)
{
    constexpr auto kind = Headline::Kind::KillPointResults;
    if (grid.rows.isEmpty() || !grid.isComplete())
        return {Headline::Kind::Ask, GridHeadlineText::tr("Comparing the synchronous levels…"), {}};

    bool isAlwaysSafe = true;
    QStringList unsafeLevels;
    const LevelGrid::Row &kills = grid.rows.constFirst();
    const qsizetype unsafeKills = std::ranges::count_if(kills.cells.first(grid.killPointCount()), isUnsafeCell);
    const Journal journal = grid.columns.constFirst().experiment.file.journal;
    const Synchronous durable = durableLevel(journal);
    for (const LevelGrid::Row &row : grid.rows) {
        isAlwaysSafe = isAlwaysSafe && std::ranges::all_of(row.cells, [](const LevelGrid::Cell &cell) {
                           return verdictTone({cell.verdicts.constFirst(), cell.qualifier}) == VerdictTone::Good;
                       });
        if (row.level && std::ranges::any_of(row.cells, isUnsafeCell))
            unsafeLevels << synchronousWord(*row.level);
    }
    if (unsafeKills == 0 && unsafeLevels.isEmpty()) {
        if (!isAlwaysSafe)
            return {kind, GridHeadlineText::tr("No failure, but not every case is shown to be safe."),
                    GridHeadlineText::tr("Click a grey cell to see what is missing.")};
        return {kind, GridHeadlineText::tr("No kill point is unsafe at any level."),
                GridHeadlineText::tr("Only kills and power cuts were tested."), Verdict::Once};
    }
    const QString caveat = raceCaveat(grid.columns.constFirst().experiment);
    const auto rowAt = [&grid](int level) {
        return *std::ranges::find(grid.rows, std::optional(Synchronous(level)), &LevelGrid::Row::level);
    };
    const QString level = synchronousWord(durable);
    const QString aboutWal = journal == Journal::Wal ? QString()
                                                     : GridHeadlineText::tr("The Durability page compares this mode with WAL.");
    if (unsafeKills > 0 && addsHarm(rowAt(int(Synchronous::Off)), kills) && !addsHarm(rowAt(int(durable)), kills)) {
        const QString atLevel = GridHeadlineText::tr("At %1, it loses none, and does no more harm than a kill.");
        const QString ofKills = GridHeadlineText::tr("A kill is unsafe at %1 of %2 kill points, at every level.")
                                    .arg(unsafeKills)
                                    .arg(grid.killPointCount());
        return {kind, GridHeadlineText::tr("In %1 mode, a power cut can lose commits below %2.").arg(journalWord(journal), level),
                QStringList{atLevel.arg(level), ofKills, caveat, aboutWal}.join(u' ').simplified(), worstOf(grid.rows)};
    }
    if (unsafeKills > 0 && (!cutsPower || unsafeLevels.isEmpty())) {
        const Judgement worst = worstOf({kills});
        return {kind,
                GridHeadlineText::tr("A kill is unsafe at %1 of %2 kill points.").arg(unsafeKills).arg(grid.killPointCount()),
                caveat.isEmpty() ? GridHeadlineText::tr("The synchronous level does not change the outcome of a kill.") : caveat,
                worst};
    }
    QString detail = QString(GridHeadlineText::tr("The lowest level that is safe at every cut is %1.").arg(level) + u' ' +
                             aboutWal)
                         .trimmed();
    if (unsafeKills > 0)
        detail = caveat.isEmpty() ? GridHeadlineText::tr("A kill is unsafe too, and no synchronous level changes that.") : caveat;
    else if (unsafeLevels.contains(level))
        detail = GridHeadlineText::tr("No kill point is unsafe for a kill, but even %1 has an unsafe power cut.").arg(level);
    QString levels = unsafeLevels.takeLast();
    if (!unsafeLevels.isEmpty())
        levels = GridHeadlineText::tr("%1 and %2").arg(unsafeLevels.join(QStringLiteral(", ")), levels);
    return {kind, GridHeadlineText::tr("In %1 mode, a power cut is unsafe at %2.").arg(journalWord(journal), levels), detail,
            worstOf(grid.rows)};
}

} // namespace retrylab
