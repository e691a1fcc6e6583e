#include "cli/handlers.h"
#include "cli/progressline.h"
#include "cli/saverun.h"
#include "cli/workfolder.h"
#include "export/sheet/labsheets.h"
#include "export/sheet/searchsheets.h"
#include "export/sheet/story.h"
#include "model/history/safety.h"
#include "simulation/engine/batch.h"
#include "simulation/search/schedules.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QEventLoop>

namespace retrylab {

namespace {

constexpr qsizetype kLongestStory = 1000; ///< Events. Nobody reads more.

/// Runs to the end on a new file of this name.
Result<Recording> runOnce(const Experiment &experiment, const QString &folder, WorkerPool &pool)
{
    const auto runs = runBatch({Case{QStringLiteral("race"), experiment}}, folder, pool);
    if (!runs)
        return runs.error();
    const RunResult &run = runs->constFirst();
    if (run.error)
        return *run.error;
    return run.recording;
}

/// Runs all of them.
int runSchedules(const Experiment &race, ScheduleOptions search, const Options &options)
{
    search.tellsShortest = !options.saveRun.isEmpty() || !options.page.isEmpty();
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    pool.startAhead(race.workers);
    const auto folder = WorkFolder::make(options.keep);
    if (!folder)
        return runError(folder.error());
    ScheduleReport report;
    {
        ScheduleSearch all(race, search, (*folder)->path(), pool, runsAtATime);
        QEventLoop loop;
        ProgressLine progress;
        QObject::connect(&all, &ScheduleSearch::progressed, &loop, [&progress](int runs, int open) { progress.show(runs, open); });
        QObject::connect(&all, &ScheduleSearch::finished, &loop, [&](const ScheduleReport &found) {
            report = found;
            QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
        });
        all.start();
        loop.exec();
    }
    if (report.error)
        return runError(*report.error);
    Sheet sheet = schedulesSheet(report, race);
    sheet.facts[QStringLiteral("kills")] = search.kills;
    const QLocale locale;
    sheet.notes << (report.complete ? CommandLineText::tr("Interleavings: %1, workers: %2, runs with real processes and files: "
                                                          "%3; journal %4, SQLite %5.")
                                    : CommandLineText::tr("Incomplete. Interleavings so far: %1, workers: %2, runs: %3; "
                                                          "journal %4, SQLite %5."))
                       .arg(locale.toString(report.schedules, 'f', 0), QString::number(race.workers), locale.toString(report.runs),
                            journalWord(race.file.journal), sqliteVersion());
    if (report.outOfRuns)
        sheet.notes << report.advice();
    if (search.merge) {
        sheet.notes << CommandLineText::tr("Interleavings that reach the same state are merged, which gives the same result in "
                                           "fewer runs (distinct states: %1). Use --all to run each one separately.")
                           .arg(locale.toString(report.states));
    }
    sheet.notes << CommandLineText::tr("Schedule notation: %1").arg(scheduleSigns());
    if (const ScheduleClass *worst = report.breaking()) {
        Experiment story = race;
        story.schedule = worst->shortest;
        const auto told = runOnce(story, (*folder)->path(), pool);
        if (!told)
            return runError(told.error());
        sheet.notes << CommandLineText::tr("Shortest failing schedule: %1").arg(scheduleText(worst->shortest)) + u'\n'
                           + storyOf(*told).join(u'\n') + u'\n' + endingOf(endOf(*told));
    } else if (report.complete) {
        sheet.notes << CommandLineText::tr("No interleaving breaks the design.");
    }
    options.print(sheet, true);
    QList<Recording> runs;
    for (const ScheduleClass &one : std::as_const(report.classes))
        runs.append(one.story.recording);
    return saveRequestedRuns(options, runs) && report.complete ? ExitOk : ExitCouldNotRun;
}

/// Runs one schedule.
int runRace(const Experiment &race, const Options &options)
{
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    pool.startAhead(std::min(race.workers, race.clients));
    const auto folder = WorkFolder::make(options.keep);
    if (!folder)
        return runError(folder.error());
    const auto told = runOnce(race, (*folder)->path(), pool);
    if (!told)
        return runError(told.error());
    const Moment end = endOf(*told);
    Sheet sheet;
    sheet.name = QStringLiteral("race ") + race.design.id;
    sheet.columns = {{QStringLiteral("client"), CommandLineText::tr("client"), Sheet::For::All},
                     {QStringLiteral("tries"), CommandLineText::tr("attempts"), Sheet::For::All},
                     {QStringLiteral("reply"), CommandLineText::tr("reply"), Sheet::For::All},
                     {QStringLiteral("result"), CommandLineText::tr("result"), Sheet::For::All}};
    for (qsizetype i = 0; i < end.clients().size(); ++i) {
        const Moment::Client &client = end.clients()[i];
        sheet.rows.append({int(i) + 1, client.tryNo, client.reply ? replyWord(client.reply->kind) : CommandLineText::tr("no reply"),
                           client.reply && client.reply->result ? QVariant(*client.reply->result) : QVariant()});
    }
    sheet.facts = factsOf(race);
    sheet.facts[QStringLiteral("jobs")] = end.counts().jobs;
    sheet.facts[QStringLiteral("records")] = end.counts().records;
    if (end.wantsMail())
        sheet.facts[countedId(Counted::Mails)] = end.mails().size();
    if (end.wantsCharge())
        sheet.facts[countedId(Counted::Charges)] = end.chargeCount();
    sheet.facts[QStringLiteral("verdict")] = verdictId(end.verdict());
    sheet.facts[QStringLiteral("qualifier")] = qualifierCell(judgementOf(end));
    sheet.facts[QStringLiteral("harms")] = harmsCell(judgementOf(end));
    QVariantMap ended, causes;
    for (const Verdict verdict : kAllVerdicts) {
        if (verdict == Verdict::ReusedId) // The clients of a race send the same payload.
            continue;
        ended[verdictId(verdict)] = ended.value(verdictId(verdict)).toInt() + end.assessment().count(verdict);
        for (const CauseCount &one : end.assessment().causeCounts(verdict))
            causes[causeId(one.kind)] = causes.value(causeId(one.kind)).toInt() + one.count;
    }
    sheet.facts[QStringLiteral("ended")] = ended;
    sheet.facts[QStringLiteral("once_no_record")] = end.assessment().count(Verdict::OnceNoRecord);
    sheet.facts[QStringLiteral("causes")] = causes;
    if (told->events.size() <= kLongestStory)
        sheet.notes << storyOf(*told).join(u'\n');
    sheet.notes << endingOf(end);
    options.print(sheet);
    if (!saveRequestedRuns(options, {*told}))
        return ExitCouldNotRun;
    return options.meetsExpectation(QStringLiteral("race"), end.counts()) ? ExitOk : ExitUnexpected;
}

} // namespace

int schedulesCommand(const Invocation &call, const Options &options)
{
    ScheduleOptions search;
    search.maxRuns = call.integer(u"max-runs");
    search.kills = call.has(u"kills");
    search.merge = !call.has(u"all");
    if (call.has(u"messages") && call.has(u"workers"))
        return usageError(CommandLineText::tr("--messages tests a single client and cannot be used with --workers"));
    return runSchedules(call.has(u"messages") ? lossyOf(options.base) : raceOf(options.base, options.base.workers), search, options);
}

int raceCommand(const Invocation &call, const Options &options)
{
    const auto schedule = scheduleFromText(call.value(u"schedule").simplified()); // It may be copied from wrapped lines.
    if (!schedule)
        return usageError(CommandLineText::tr("--schedule: “%1” is not a valid schedule; example: 1 2 2 1").arg(call.value(u"schedule")));
    Experiment race = raceOf(options.base, options.base.workers);
    race.schedule = *schedule;
    if (call.has(u"clients"))
        race.clients = options.base.clients;
    race.requestsEach = options.base.requestsEach;
    race.sharedRequest = !call.has(u"own-scopes");
    race.messages = call.has(u"messages") || takesMessages(*schedule);
    return runRace(race, options);
}

} // namespace retrylab
