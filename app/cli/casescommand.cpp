#include "cli/handlers.h"
#include "cli/progressline.h"
#include "cli/saverun.h"
#include "cli/workfolder.h"
#include "export/sheet/labsheets.h"
#include "model/design/designfile.h"
#include "model/experiment/retention.h"
#include "simulation/engine/batch.h"
#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"

namespace retrylab {

namespace {

/// The file operations of one step of base.design, recorded from a run without a kill.
Result<QList<FileOp>> recordStep(const Experiment &base, int step)
{
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    const auto folder = WorkFolder::make({});
    if (!folder)
        return folder.error();
    Case whole{QStringLiteral("whole"), base};
    whole.experiment.fault.place = {};
    const auto runs = runBatch({whole}, (*folder)->path(), pool);
    pool.clear();
    if (!runs)
        return runs.error();
    QList<FileOp> ops;
    for (const Event &event : runs->constFirst().recording.events) {
        if (event.kind == EventKind::StepDone && event.step == step)
            ops = event.facts->ops;
    }
    return ops;
}

/// Runs the cases concurrently and prints one row for each. The notes go first below the table.
int runCases(const QString &name, const QList<Case> &cases, const Options &options, const QStringList &notes = {})
{
    // The processes start while the files are made.
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    pool.startAhead(2);
    // Those that take the retries.
    pool.startBehind(int(std::min<qsizetype>(cases.size() - 1, 2)));
    QStringList ids;
    for (const Case &one : cases)
        ids << one.id;
    const auto folder = WorkFolder::make(options.keep, ids, options.force);
    if (!folder)
        return runError(folder.error());
    std::optional<ProgressLine> progress(std::in_place);
    const auto results = runBatch(cases, (*folder)->path(), pool, [&](int done) {
        progress->write(CommandLineText::tr("runs: %1 of %2").arg(done).arg(cases.size()));
    });
    progress.reset();
    pool.clear(); // Before the folder goes, in which they may still be closing files.
    if (!results)
        return runError(results.error());
    const QList<RunResult> &ended = *results;
    QList<Case> rows; // A power cut has a row for each distinct outcome.
    QHash<int, Outcome> outcomes;
    QStringList sampled;
    for (qsizetype i = 0; i < ended.size(); ++i) {
        const Moment &end = ended[i].end;
        QList<Outcome> distinct{outcomeOf(end)};
        for (const CutOutcome &one : cutOutcomesOf(end)) {
            if (!distinct.contains(one.result))
                distinct << one.result;
        }
        for (const Outcome &outcome : std::as_const(distinct)) {
            outcomes[int(rows.size())] = outcome;
            rows << cases[i];
        }
        if (end.cut()->isSampled)
            sampled << cases[i].id;
    }
    Sheet sheet = casesSheet(name, rows, outcomes, options.base.file);
    if (options.base.fault.cutsPower())
        sheet.facts.insert(QStringLiteral("sampled"), sampled);
    if (!sampled.isEmpty()) {
        const QString note = CommandLineText::tr("Disk states were sampled at these kill points, so other outcomes may exist: %1.")
                                 .arg(sampled.join(QStringLiteral(", ")));
        sheet.notes << note;
        if (options.format == Format::Csv) // CSV has no notes.
            complain(note);
    }
    sheet.notes = notes + sheet.notes;
    const QString first = options.base.request.rid, second = options.base.policy.asTry(options.base.request, 0, 2).rid;
    if (first != second)
        sheet.notes << CommandLineText::tr("The retry used request ID %2 instead of %1, so the server treats it as a different request.").arg(first, second);
    if (options.base.clients == 1) {
        sheet.notes << CommandLineText::tr("This test used one client and its retries. It does not cover race conditions, "
                                           "which need two concurrent requests.");
    }
    options.print(sheet);
    QList<Recording> runs;
    for (const RunResult &one : ended)
        runs.append(one.recording);
    int exit = saveRequestedRuns(options, runs) ? ExitOk : ExitCouldNotRun;
    for (int i = 0; i < rows.size(); ++i) {
        const Outcome &outcome = outcomes[i];
        const auto &end = outcome.afterRetry ? outcome.afterRetry : outcome.afterKill; // Where nobody has tried again.
        if (!options.meetsExpectation(rows[i].id, end))
            exit = ExitUnexpected;
    }
    return exit;
}

} // namespace

int killPointsCommand(const Invocation &call, const Options &options)
{
    QList<Case> cases = chapterCases(options.base);
    if (call.has(u"case"))
        cases.removeIf([&](const Case &one) { return one.id != call.value(u"case"); });
    return runCases(QStringLiteral("kill-points"), cases, options);
}

int checkCommand(const Invocation &call, const Options &options)
{
    const QString name = call.value(u"design");
    Experiment base = options.base;
    if (call.has(u"retry-design")) {
        const auto other = readDesignArgument(call.value(u"retry-design"));
        if (!other)
            return usageError(other.error().text());
        base.retryDesign = *other;
    }
    QList<Case> cases = base.fault.losesReply ? QList{lostReplyCase(base)} : killPointCases(base);
    if (call.has(u"inside")) {
        const QString inside = call.value(u"inside");
        const auto step = stepFromId(inside);
        const int at = step ? int(base.design.steps.indexOf(*step)) : -1;
        if (at < 0)
            return usageError(noStepText(inside, name, base.design));
        if (call.has(u"kill"))
            return usageError(CommandLineText::tr("--inside and --kill cannot be used together"));
        const auto ops = recordStep(base, at);
        if (!ops)
            return runError(ops.error());
        cases = fileOpCases(base, at, *ops);
        if (cases.isEmpty())
            return usageError(CommandLineText::tr("--inside: step %1 of %2 does not modify any file").arg(inside, name));
    }
    if (call.has(u"kill")) {
        const auto killed = withKillOption(base, call);
        if (!killed)
            return usageError(killed.error().text());
        cases.removeIf([&](const Case &one) { return one.experiment.fault.place != killed->fault.place; });
        if (const QString point = call.value(u"kill"); point.contains(u'-')) // A name, not an index.
            cases.first().id = point;
    }
    return runCases(QStringLiteral("check ") + name, cases, options);
}

int retentionCommand(const Invocation &call, const Options &options)
{
    const QStringList texts = QStringList{call.value(u"keep-records"), call.value(u"retry-window")} + call.values(u"at");
    QList<qint64> times;
    for (const QString &text : texts) {
        const auto seconds = secondsFromText(text);
        if (!seconds)
            return usageError(CommandLineText::tr("“%1” is not a valid duration; use a value such as 90s, 15m, 1h or 7d, up to 100 years").arg(text));
        times << *seconds;
    }
    Retention retention{times.takeFirst(), times.takeFirst()};
    if (call.value(u"policy") == u"refuse")
        retention.policy = Retention::Policy::Refuse;
    if (const auto problem = problemOf(retention))
        return usageError(problem->text());
    if (times.isEmpty())
        times = {retention.keepSeconds - 1, retention.keepSeconds, retention.windowSeconds};
    QList<Case> cases;
    for (const qint64 seconds : std::as_const(times)) {
        const QString id = QStringLiteral("at-%1s").arg(seconds);
        if (std::none_of(cases.cbegin(), cases.cend(), [&id](const Case &one) { return one.id == id; }))
            cases.append({id, retentionExperiment(options.base, retention, seconds)});
    }
    QStringList notes;
    notes << CommandLineText::tr("Records are kept for %1, and clients may retry for %2.")
                 .arg(durationText(retention.keepSeconds * 1000), durationText(retention.windowSeconds * 1000))
          << (retention.coversAllRetries() ? CommandLineText::tr("Every retry within the retry window finds its record.")
              : retention.policy == Retention::Policy::Refuse
                  ? CommandLineText::tr("The record expires after %1. A later retry is rejected, so the client must "
                                        "check the outcome some other way.")
                        .arg(durationText(retention.keepSeconds * 1000))
                  : CommandLineText::tr("The record expires after %1. A later retry creates a duplicate job.")
                        .arg(durationText(retention.keepSeconds * 1000)));
    return runCases(QStringLiteral("retention"), cases, options, notes);
}

} // namespace retrylab
