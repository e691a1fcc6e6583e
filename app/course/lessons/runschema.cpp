#include "course/lessons/runschema.h"

#include "simulation/engine/filewatcher.h"
#include "simulation/worker/statements.h"
#include "storage/labfile/labfile.h"

namespace retrylab {

namespace {

bool readsStoredAt(const Experiment &experiment)
{
    return experiment.keepSeconds || (experiment.design.steps + experiment.designOfTry(2).steps).contains(Step::ReserveRecord);
}

} // namespace

QStringList schemaOf(const Experiment &experiment)
{
    const auto uses = [&experiment](StepTarget target) {
        return experiment.design.uses(target) || experiment.designOfTry(2).uses(target);
    };
    const TableKeys keys = tableKeysOf(experiment);
    const bool showsRequests = uses(StepTarget::Records) || !keys.record, showsOutbox = uses(StepTarget::Outbox);
    QStringList tables = LabFile::tables(keys);
    tables.removeIf([&](const QString &sql) {
        return (!showsRequests && sql.contains(u" requests(")) || (!showsOutbox && sql.contains(u" outbox("));
    });
    if (!readsStoredAt(experiment))
        tables.replaceInStrings(u", stored_at INTEGER NOT NULL", u"");
    return tables.replaceInStrings(u" IF NOT EXISTS", u""); // As SQLite stores it.
}

QStringList statementsOf(const Experiment &experiment, const Design &design, Step step)
{
    QStringList sql = statements::ofStep(design, step);
    if (!readsStoredAt(experiment))
        sql.replaceInStrings(u", stored_at)", u")").replaceInStrings(u", :now)", u")");
    return sql;
}

QStringList pragmasOf(const Experiment &experiment)
{
    const FileSettings &file = experiment.file, defaults;
    if (file.journal == defaults.journal && file.synchronous == defaults.synchronous && !experiment.fault.cutsPower())
        return {};
    return {QStringLiteral("PRAGMA journal_mode=") + journalWord(file.journal),
            QStringLiteral("PRAGMA synchronous=") + synchronousWord(file.synchronous)};
}

} // namespace retrylab
