#include "export/sheet/levelgridsheet.h"

#include "simulation/search/levelgrid.h"
#include "support/platform/death.h"

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// The possible verdicts, worst first. Null if the kill point was not tested.
QVariant gridCellValue(const LevelGrid::Cell &cell)
{
    if (cell.verdicts.isEmpty() || !cell.isReached)
        return {};
    QStringList ids;
    for (const Verdict verdict : cell.verdicts)
        ids << verdictId(verdict);
    if (const QString qualifier = qualifierId({cell.verdicts.constFirst(), cell.qualifier}); !qualifier.isEmpty())
        ids.first() += u':' + qualifier;
    return ids.join(u'|');
}

} // namespace

Sheet levelGridSheet(const LevelGrid &grid)
{
    Sheet sheet;
    sheet.name = u"level-grid"_s;
    for (const QString &key :
         {u"design"_s, u"fault"_s, u"journal"_s, u"synchronous"_s, u"total_syncs_per_commit"_s, u"sampled"_s})
        sheet.columns.append({key, {}, Sheet::For::Machines});
    for (const Case &column : grid.columns)
        sheet.columns.append({column.id, {}, Sheet::For::Machines});
    const Experiment settings = grid.columns.value(0).experiment;
    for (const LevelGrid::Row &row : grid.rows) {
        sheet.rows.append({settings.design.id, row.level ? u"simulated-power-cut"_s : killWord(),
                           journalWord(settings.file.journal), row.level ? QVariant(synchronousWord(*row.level)) : QVariant(),
                           row.level ? QVariant(row.syncsPerCommit) : QVariant(),
                           std::ranges::any_of(row.cells, &LevelGrid::Cell::isSampled)});
        for (const LevelGrid::Cell &cell : row.cells)
            sheet.rows.last() << gridCellValue(cell);
    }
    return sheet;
}

} // namespace retrylab
