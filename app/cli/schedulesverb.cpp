#include "cli/schedulesverb.h"

#include "checker/schedules.h"
#include "cli/casesverb.h"
#include "cli/progressline.h"
#include "cli/saverun.h"
#include "engine/batch.h"
#include "i18n/contexts.h"
#include "sheet/searchsheets.h"
#include "sheet/story.h"

#include <QDir>
#include <QEventLoop>

namespace retrylab {

namespace {

using For = Sheet::For;

constexpr qsizetype kLongestStory = 1000; ///< Events. Nobody reads more.

/// Runs to the end on a new file of this name.
Result<Recording> runOnce(const Experiment &experiment, const QString &folder, WorkerPool &pool)
{
    Batch batch({Case{QStringLiteral("race"), experiment}}, folder, pool, 1);
    std::optional<Recording> recording;
    std::optional<Error> error;
    QEventLoop loop;
    QObject::connect(&batch, &Batch::caseEnded, &loop, [&](int, const Recording &r) { recording = r; });
    QObject::connect(&batch, &Batch::caseFailed, &loop, [&](int, const Error &why) { error = why; });
    QObject::connect(&batch, &Batch::finished, &loop, &QEventLoop::quit, Qt::QueuedConnection);
    batch.start();
    loop.exec();
    if (error)
        return *error;
    if (const auto failed = endOf(*recording).error())
        return *failed;
    return *recording;
}

int couldNotRun(const Error &error)
{
    complain(error.text());
    return ExitCouldNotRun;
}

/// Runs all of them.
int runSchedules(const Experiment &race, ScheduleOptions search, const Options &options)
{
    search.tellsShortest = !options.saveRun.isEmpty();
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    pool.startAhead(race.workers);
    const auto folder = WorkFolder::make(options.keep);
    if (!folder)
        return couldNotRun(folder.error());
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
        return couldNotRun(*report.error);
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
            return couldNotRun(told.error());
        sheet.notes << CommandLineText::tr("Shortest failing schedule: %1").arg(scheduleText(worst->shortest)) + u'\n'
                           + storyOf(*told).join(u'\n') + u'\n' + endingOf(endOf(*told));
    } else if (report.complete) {
        sheet.notes << CommandLineText::tr("No interleaving breaks the design.");
    }
    QTextStream out(stdout);
    printSearch(sheet, options.format, out);
    out.flush();
    QList<Recording> runs;
    for (const ScheduleClass &one : std::as_const(report.classes))
        runs.append(one.story.recording);
    return saveRuns(options.saveRun, runs) && report.complete ? ExitOk : ExitCouldNotRun;
}

/// Runs one schedule.
int runRace(const Experiment &race, const Options &options)
{
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    pool.startAhead(std::min(race.workers, race.clients));
    const auto folder = WorkFolder::make(options.keep);
    if (!folder)
        return couldNotRun(folder.error());
    const auto told = runOnce(race, (*folder)->path(), pool);
    if (!told)
        return couldNotRun(told.error());
    const Moment end = endOf(*told);
    Sheet sheet;
    sheet.name = QStringLiteral("race ") + race.design.id;
    sheet.columns = {{QStringLiteral("client"), CommandLineText::tr("client"), For::All},
                     {QStringLiteral("tries"), CommandLineText::tr("attempts"), For::All},
                     {QStringLiteral("reply"), CommandLineText::tr("reply"), For::All},
                     {QStringLiteral("result"), CommandLineText::tr("result"), For::All}};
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
    QVariantMap ended;
    for (int i = 0; i < kVerdicts; ++i)
        ended[verdictId(Verdict(i))] = end.endings()[std::size_t(i)];
    sheet.facts[QStringLiteral("ended")] = ended;
    if (told->events.size() <= kLongestStory)
        sheet.notes << storyOf(*told).join(u'\n');
    sheet.notes << endingOf(end);
    QTextStream out(stdout);
    print(sheet, options.format, out);
    out.flush();
    if (!saveRuns(options.saveRun, {*told}))
        return ExitCouldNotRun;
    if (options.expect && *options.expect != end.counts()) {
        complain(CommandLineText::tr("expected %1, got %2").arg(countsText(options.expect), countsText(end.counts())));
        return ExitUnexpected;
    }
    return ExitOk;
}

constexpr NumberOption kClients{u"clients", limits::clients, &Experiment::clients, nullptr, nullptr};
constexpr NumberOption kEach{u"requests-each", limits::requestsEach, &Experiment::requestsEach, nullptr, nullptr};

NumberOption workersUpTo(limits::Range range)
{
    return {u"workers", range, &Experiment::workers, nullptr, nullptr};
}

/// The options that both verbs understand, and what is wrong with them.
struct RaceArguments
{
    QString verb;
    QCommandLineParser parser;
    QCommandLineOption help, kills, all, design, schedule, saveRun = saveRunOption(), messages = messagesOption();
    NumberOption workers;
    Options options;
    Experiment race;

    RaceArguments(const QString &calledAs, limits::Range workerRange, const QString &workersText)
        : verb(calledAs), help(parser.addHelpOption()),
          kills(QStringLiteral("kills"), CommandLineText::tr("Also kill one worker at every point of every interleaving.")),
          all(QStringLiteral("all"), CommandLineText::tr("Run each interleaving separately, even if it reaches a state already seen.")),
          design(QStringLiteral("design"), designArgumentText(), QStringLiteral("DESIGN"), QStringLiteral("one-commit")),
          schedule(QStringLiteral("schedule"),
                   CommandLineText::tr("Order in which workers run, such as “1 2 2 1”. After that, the one that has waited "
                                       "longest runs next. Notation: %1").arg(scheduleSigns()),
                   QStringLiteral("SCHEDULE")),
          workers(workersUpTo(workerRange))
    {
        Options::declare(parser);
        parser.addOptions({saveRun, messages});
        declareNumber(parser, workers, workersText, QStringLiteral("N"));
        // Only for the help text: it was taken before.
        parser.addOption({QStringLiteral("lang"), CommandLineText::tr("Language: en or ko."), QStringLiteral("LANGUAGE")});
    }
    std::optional<int> read(const QStringList &arguments)
    {
        if (!parser.parse(arguments))
            return wrong(parser.errorText());
        if (parser.isSet(help)) {
            QTextStream(stdout) << helpOf(parser, verb);
            return ExitOk;
        }
        const auto given = Options::read(parser);
        if (!given)
            return wrong(given.error().text());
        options = *given;
        options.saveRun = parser.value(saveRun);
        if (const QString problem = problemOfSaveRun(options.saveRun); !problem.isEmpty())
            return wrong(problem);
        if (const auto count = readNumber(parser, workers, options.base); !count)
            return wrong(count.error().text());
        race = raceOf(options.base, options.base.workers);
        return std::nullopt;
    }
    std::optional<int> take(const QString &name)
    {
        const auto found = designOfArgument(name);
        if (!found)
            return wrong(found.error().text());
        race.design = *found;
        return std::nullopt;
    }
};

} // namespace

int schedulesVerb(const QStringList &arguments)
{
    RaceArguments asked(QStringLiteral("schedules"), limits::searchedWorkers, CommandLineText::tr("Number of clients that send the same request concurrently, "
                                                                                                  "each to its own worker: 2 or 3."));
    asked.parser.setApplicationDescription(CommandLineText::tr("Tries every interleaving of workers that handle the same request."));
    asked.parser.addPositionalArgument(QStringLiteral("design"), designArgumentText(), QStringLiteral("DESIGN"));
    ScheduleOptions search;
    const QCommandLineOption maxRuns(QStringLiteral("max-runs"), CommandLineText::tr("Stop after this many runs and show the results so far."),
                                     QStringLiteral("N"), QString::number(search.maxRuns));
    asked.parser.addOptions({asked.kills, asked.all, maxRuns});
    if (const auto code = asked.read(arguments))
        return *code;
    const QStringList names = asked.parser.positionalArguments();
    if (names.size() != 1)
        return wrong(CommandLineText::tr("schedules takes one design: %1").arg(designIds()));
    if (asked.options.expect)
        return wrong(CommandLineText::tr("schedules has multiple outcomes; use --expect with run or check"));
    if (const auto code = asked.take(names.constFirst()))
        return *code;
    const QString runs = asked.parser.value(maxRuns);
    bool isNumber = false;
    search.maxRuns = runs.toInt(&isNumber);
    if (!isNumber || search.maxRuns < 1)
        return wrong(CommandLineText::tr("--max-runs: expected a positive integer, got “%1”").arg(runs));
    search.kills = asked.parser.isSet(asked.kills);
    search.merge = !asked.parser.isSet(asked.all);
    if (asked.parser.isSet(asked.messages)) {
        if (asked.parser.isSet(QString::fromUtf16(asked.workers.name)))
            return wrong(CommandLineText::tr("--messages tests a single client and cannot be used with --workers"));
        asked.race = lossyOf(asked.race);
    }
    return runSchedules(asked.race, search, asked.options);
}

int raceVerb(const QStringList &arguments)
{
    RaceArguments asked(QStringLiteral("run race"), limits::workers, CommandLineText::tr("Number of requests handled concurrently."));
    const QCommandLineOption ownScopes(QStringLiteral("own-scopes"), CommandLineText::tr("Give each client its own scope, so that their requests are distinct."));
    asked.parser.addOption({QString::fromUtf16(kClients.name), CommandLineText::tr("Number of clients (default: the number of workers)."), QStringLiteral("N")});
    declareNumber(asked.parser, kEach, CommandLineText::tr("Number of requests that each client sends in sequence."), QStringLiteral("N"));
    asked.parser.addOption(ownScopes);
    asked.parser.setApplicationDescription(CommandLineText::tr("Sends the same request from several clients concurrently."));
    asked.parser.addOptions({asked.design, asked.schedule});
    if (const auto code = asked.read(arguments))
        return *code;
    if (!asked.parser.positionalArguments().isEmpty())
        return wrong(CommandLineText::tr("race takes only options"));
    if (const auto code = asked.take(asked.parser.value(asked.design)))
        return *code;
    const auto schedule = scheduleFromText(asked.parser.value(asked.schedule));
    if (!schedule)
        return wrong(CommandLineText::tr("--schedule: “%1” is not a valid schedule; example: 1 2 2 1").arg(asked.parser.value(asked.schedule)));
    asked.race.schedule = *schedule;
    for (const NumberOption &number : {kClients, kEach}) {
        if (const auto read = readNumber(asked.parser, number, asked.race); !read)
            return wrong(read.error().text());
    }
    asked.race.sharedRequest = !asked.parser.isSet(ownScopes);
    asked.race.messages = asked.parser.isSet(asked.messages) || takesMessages(*schedule);
    return runRace(asked.race, asked.options);
}

} // namespace retrylab
