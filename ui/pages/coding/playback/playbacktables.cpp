#include "pages/coding/playback/playbacktables.h"

#include "handlers/report/playback.h"
#include "handlers/report/playbacktrace.h"
#include "handlers/report/servicetext.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

struct PlaybackTableText
{
    Q_DECLARE_TR_FUNCTIONS(PlaybackRun)
};

const QString kJobsTable = u"jobs"_s, kRequestsTable = u"requests"_s;

TableSnapshot::Table ledgerTableOf(const QList<Effect> &effects, const Assignment::Service &service)
{
    TableSnapshot::Table table{service.table, {u"id"_s, u"key"_s, u"scope"_s, u"payload"_s}, {}, effects.size()};
    if (service.forgetsKeys)
        table.columns << PlaybackTableText::tr("key expires");
    for (const Effect &effect : effects) {
        table.rows.append({QString::number(effect.id), effect.key ? shortKey(*effect.key) : u"None"_s,
                           TableSnapshot::cellText(effect.scope), TableSnapshot::cellText(effect.payload)});
        if (service.forgetsKeys)
            table.rows.last() << (effect.key ? clockText(effect.expiresUs) : QString());
    }
    return table;
}

const TableSnapshot &snapshotAt(const Playback &playback, qsizetype position)
{
    return playback.tables[position > 0 ? playback.events[position - 1].tables : 0];
}

TableSnapshot::Table tableAt(const Playback &playback, const QString &name, qsizetype position)
{
    const TableSnapshot &snapshot = snapshotAt(playback, position);
    const auto &service = playback.assignment->service;
    return service && name == kLedgerName ? ledgerTableOf(snapshot.effects, *service) : snapshot.table(name);
}

QList<ShownTable::Row> committedRowsAt(const Playback &playback, const QString &name, qsizetype position)
{
    const TableSnapshot::Table table = tableAt(playback, name, position);
    const QList<qint64> duplicates = name == kJobsTable    ? playback.duplicateJobs
                                     : name == kLedgerName ? playback.duplicateEffects
                                                           : QList<qint64>();
    const auto isDuplicate = [&duplicates](const QStringList &row) { return duplicates.contains(row[0].toLongLong()); };
    QList<std::pair<qsizetype, QList<QStringList>>> changes; // From the latest: its position, and the rows before it.
    for (qsizetype at = position; at > 0; --at) {
        if (playback.changesTables(at - 1))
            changes.append({at, tableAt(playback, name, at - 1).rows});
    }

    QList<ShownTable::Row> rows;
    for (const QStringList &cells : table.rows) {
        const auto added = std::ranges::find_if(changes, [&cells](const auto &change) { return !change.second.contains(cells); });
        ShownTable::Row &row = rows.emplace_back();
        row.facts = cells;
        row.key = rows.size();
        row.copies = isDuplicate(cells) ? int(std::ranges::count_if(table.rows, isDuplicate)) : 1;
        row.fresh = added != changes.end() && added == changes.begin();
        row.origin.client = added != changes.end() ? 0 : -1;
        row.origin.tryNo = added != changes.end() ? playbackAttemptOf(playback, added->first - 1) : 0;
    }
    return rows;
}

QList<ShownTable::Row> uncommittedRowsAt(const Playback &playback, const QString &name, qsizetype position)
{
    QList<ShownTable::Row> rows;
    for (const Playback::UncommittedRow &one : playback.events.value(position - 1).uncommitted) {
        if (one.table != name)
            continue;
        ShownTable::Row &row = rows.emplace_back();
        row.facts = one.cells;
        row.key = rows.size();
        row.ghostOf = one.process;
        row.gone = one.isRolledBack ? ShownTable::Row::Gone::RolledBack : ShownTable::Row::Gone::No;
    }
    std::ranges::stable_sort(rows, {}, &ShownTable::Row::order);
    return rows;
}

} // namespace

QStringList tablesWorthShowing(const Playback &playback)
{
    constexpr int kMaxTables = 3;
    const Assignment &assignment = *playback.assignment;
    QStringList names{kJobsTable};
    for (const TableSnapshot &snapshot : playback.tables) {
        for (const TableSnapshot::Table &table : snapshot.tables)
            names << (table.rowCount > 0 ? table.name : kJobsTable);
    }
    for (const Playback::Event &event : playback.events) {
        for (const Playback::UncommittedRow &row : event.uncommitted)
            names << row.table;
    }
    // Empty tables of the schema fill the remaining places, so that the student sees that they stay empty.
    for (const TableSnapshot::Table &table : playback.tables.constFirst().tables)
        names << (assignment.service || names.count(kJobsTable) == names.size() ? table.name : kJobsTable);
    names.removeDuplicates();
    if (!assignment.service)
        return names.mid(0, kMaxTables);
    if (names.size() >= kMaxTables)
        names.removeOne(kRequestsTable);
    return names.mid(0, assignment.schema.isEmpty() ? 0 : kMaxTables - 1) << kLedgerName;
}

TableData playbackTableAt(const Playback &playback, const QString &name, qsizetype position)
{
    const TableSnapshot::Table table = tableAt(playback, name, position);
    const bool isExternal = name == kLedgerName, isCorrupt = !isExternal && !snapshotAt(playback, position).isIntact;
    TableData result{table.name, table.columns, committedRowsAt(playback, name, position), table.rowCount, isCorrupt};
    result.isExternal = isExternal;
    const QList<ShownTable::Row> uncommitted = uncommittedRowsAt(playback, name, position);
    result.rows += uncommitted;
    if (table.columns.isEmpty() && !uncommitted.isEmpty()) // The transaction has also created the table.
        result.columns = QStringList(std::get<QStringList>(uncommitted.constFirst().facts).size());
    else if (table.columns.isEmpty() && !isCorrupt)
        result.problem = PlaybackTableText::tr("no such table");

    const auto &violation = playback.violation;
    if (name == kJobsTable && position == playback.events.size() && violation && violation->fault == ProgramFault::Lost &&
        violation->expected == Violation::Expected::Job)
        result.problem = PlaybackTableText::tr("job %1 is missing").arg(violation->job);
    return result;
}

} // namespace retrylab
