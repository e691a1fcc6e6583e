#include "storage/durability/workload.h"

#include "storage/labfile/labfile.h"
#include "storage/labfile/scratchfolder.h"

#include <QElapsedTimer>
#include <QSqlError>
#include <QSqlQuery>
#include <QUrl>
#include <QUuid>
#include <QVariant>

#include <algorithm>

namespace retrylab {

namespace {

/// Statements one after the other; the first failure ends it.
Result<> run(QSqlDatabase &database, std::initializer_list<QString> statements)
{
    QSqlQuery query(database);
    for (const QString &sql : statements) {
        if (!query.exec(sql))
            return errorFromSql(query.lastError(), QUrl(database.databaseName()).path()); // Not the URI.
    }
    return Done{};
}

Result<> runAll(QSqlDatabase &database, const Workload &workload, RecordingVfs &vfs, Trace &trace)
{
    for (int n = 1; n <= workload.transactions; ++n) {
        const int begin = int(vfs.ops().size());
        if (auto done = submitOnce(database, n); !done)
            return done;
        trace.commits.append({begin, int(vfs.ops().size()), {n, n}});
        if (n == workload.checkpointAfter) {
            if (auto done = run(database, {QStringLiteral("PRAGMA wal_checkpoint")}); !done)
                return done;
        }
    }
    QSqlQuery tables(database);
    if (!tables.exec(QStringLiteral("SELECT rootpage, name FROM sqlite_master WHERE type = 'table'")))
        return errorFromSql(tables.lastError(), QUrl(database.databaseName()).path());
    while (tables.next())
        trace.tableOfPage.insert(tables.value(0).toLongLong(), tables.value(1).toString());
    return Done{};
}

} // namespace

WorkloadRequest workloadRequest(int n)
{
    return {QStringLiteral("reader-1"), QStringLiteral("request-%1").arg(n), QStringLiteral("report %1").arg(n)};
}

Result<> submitOnce(QSqlDatabase &database, int n, qint64 *commitNanoseconds)
{
    const auto [scope, rid, payload] = workloadRequest(n);
    const auto done = run(
        database,
        {QStringLiteral("BEGIN IMMEDIATE"),
         QStringLiteral("SELECT payload, result FROM requests WHERE scope='%1' AND rid='%2'").arg(scope, rid),
         QStringLiteral("INSERT INTO jobs(payload) VALUES('%1')").arg(payload),
         QStringLiteral("INSERT INTO requests VALUES('%1', '%2', '%3', last_insert_rowid(), 0)")
             .arg(scope, rid, payload)});
    if (!done)
        return done;
    QElapsedTimer timer;
    timer.start();
    const auto committed = run(database, {QStringLiteral("COMMIT")});
    if (commitNanoseconds)
        *commitNanoseconds = timer.nsecsElapsed();
    return committed;
}

Result<int> countSyncsPerCommit(const FileSettings &settings)
{
    const auto trace = record({.settings = settings, .beforeClose = {}, .skipsSyncs = true});
    if (!trace)
        return trace.error();
    return int(std::ranges::count_if(trace->ops.mid(trace->commits.constLast().begin), &FileOp::isSync));
}

Result<Trace> record(const Workload &workload)
{
    const ScratchFolder folder;
    if (!folder.isValid())
        return folder.error();
    const QString path = folder.filePath(QStringLiteral("lab.sqlite"));
    if (auto made = LabFile::create(path, true, LabFile::Care::Scratch); !made)
        return made.error();
    // Once before, so that the change of the journal mode is not part of what is recorded.
    if (auto prepared = LabFile::open(path, workload.settings, workload.skipsSyncs); !prepared)
        return prepared.error();
    RecordingVfs vfs(QStringLiteral("retrylab-") + QUuid::createUuid().toString(QUuid::Id128));
    vfs.setSkipsSyncs(workload.skipsSyncs);
    vfs.dropSyncAt(workload.dropSyncAt);
    vfs.start();
    const QString name = QUuid::createUuid().toString();
    Trace trace;
    trace.settings = workload.settings;
    const auto done = [&] { // The connection must be gone before it is removed.
        auto database = openConnection(name, path, workload.settings, vfs.uriQuery());
        auto all = database ? runAll(*database, workload, vfs, trace) : Result<>(database.error());
        if (all && workload.beforeClose)
            workload.beforeClose(path);
        if (!workload.throughClose)
            vfs.stop();
        return all;
    }();
    QSqlDatabase::removeDatabase(name);
    if (const auto failure = vfs.takeFailure(path))
        return *failure;
    if (!done)
        return done.error();
    trace.initial = vfs.initial();
    trace.ops = vfs.ops();
    return trace;
}

} // namespace retrylab
