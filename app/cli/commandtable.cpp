#include "cli/commandtable.h"

#include "classroom/results/nameencoding.h"
#include "cli/handlers.h"
#include "export/codegen/codelanguage.h"
#include "export/runfile/runfile.h"
#include "handlers/assignments/assignments.h"
#include "handlers/stages/newprogram.h"
#include "model/experiment/clientmode.h"
#include "model/experiment/experimentfields.h"
#include "simulation/search/chaos.h"
#include "simulation/search/schedules.h"
#include "storage/durability/leveltable.h"
#include "storage/durability/modeltext.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

using Type = Option::Type;
using Syntax = Option::Syntax;
using Listing = Option::Listing;
using OptionList = QList<Option>;

constexpr int kLargestInteger = std::numeric_limits<int>::max();

Option flagOption(const QString &name, const QString &help)
{
    return {.name = name, .help = help};
}

Option integerOption(const QString &name, const QString &help, limits::Range range, std::optional<qint64> byDefault = {})
{
    return {name, Type::Integer, u"N"_s, help, byDefault ? QString::number(*byDefault) : QString(), {}, range};
}

Option choiceOption(const QString &name, const QString &valueName, const QString &help, const QStringList &choices,
                    const QString &byDefault = {})
{
    return {name, Type::Choice, valueName, help, byDefault, choices};
}

/// The type, range, choices and default come from the table of experiment fields.
Option fieldOption(const QString &name, const QString &valueName, const QString &help, Listing listing = Listing::Shared)
{
    const ExperimentField *field = experimentFieldForOption(name);
    Option option{.name = name, .valueName = valueName, .help = help, .listing = listing, .field = field};
    if (field->isFlag())
        return option;
    option.defaultValue = field->text(Experiment());
    option.choices = field->choices();
    option.range = field->range;
    option.type = field->isNumber() ? Type::Integer : option.choices.isEmpty() ? Type::Text : Type::Choice;
    return option;
}

Option pathArgument(const QString &name, const QString &valueName, const QString &help, bool isRequired)
{
    return {.name = name,
            .type = Type::Path,
            .valueName = valueName,
            .help = help,
            .syntax = Syntax::Positional,
            .isRequired = isRequired};
}

Option wordsArgument(const QString &valueName, const QString &help = {})
{
    return {.name = u"words"_s,
            .type = Type::Text,
            .valueName = valueName,
            .help = help,
            .syntax = Syntax::Positional,
            .takesRest = true};
}

/// Required unless it has a default.
Option designArgument(const QString &byDefault = {})
{
    return {.name = u"design"_s,
            .type = Type::Design,
            .valueName = u"DESIGN"_s,
            .help = CommandLineText::tr("A built-in design (see retrylab designs), a design file, or - for standard input."),
            .defaultValue = byDefault,
            .syntax = Syntax::Either,
            .isRequired = byDefault.isEmpty()};
}

Option outputOption(const QString &help)
{
    return {.name = u"output"_s,
            .type = Type::Path,
            .valueName = u"FILE"_s,
            .help = help + u' ' + CommandLineText::tr("Use - for standard output."),
            .aliases = {u"o"_s},
            .isRequired = true};
}

Option killOption()
{
    return {u"kill"_s, Type::KillPoint, u"POINT"_s,
            CommandLineText::tr("Use only this kill point: before-STEP, after-STEP or an index starting at 0.")};
}

/// For a command that makes one run, which need not have a kill.
Option optionalKill(const QString &help, const QString &byDefault = {})
{
    Option option{u"kill"_s, Type::KillPoint, u"POINT"_s, help, byDefault};
    option.acceptsNone = true;
    return option;
}

Option lostReplyOption()
{
    return fieldOption(u"lost-reply"_s, {}, CommandLineText::tr("Lose the reply instead of killing the worker."), Listing::Own);
}

Option listedAs(Listing listing, Option option)
{
    option.listing = listing;
    return option;
}

OptionList without(const QStringList &names, OptionList options)
{
    options.removeIf([&](const Option &option) { return names.contains(option.name); });
    return options;
}

Option forceOption()
{
    return listedAs(
        Listing::Shared,
        flagOption(
            u"force"_s,
            CommandLineText::tr(
                "Replace existing programs, lecture files, Office and Markdown files, and files whose names you did not type.")));
}

/// The options that several commands use.
struct CommonOptions
{
    Option format = listedAs(
        Listing::Shared,
        choiceOption(u"format"_s, u"FORMAT"_s,
                     CommandLineText::tr("Output format. JSON and CSV field names are stable; prose may change."),
                     formatWords().split(u", "_s), u"table"_s));
    Option expect{
        .name = u"expect"_s,
        .type = Type::Text,
        .valueName = u"JOBS,RECORDS"_s,
        .help = CommandLineText::tr("Expected final job and record counts, such as 1,1. The exit code is 1 if any run differs."),
        .listing = Listing::Shared};
    Option saveRun{
        .name = u"save-run"_s,
        .type = Type::Path,
        .valueName = u"FILE"_s,
        .help = CommandLineText::tr("Save the runs in the table to this file, for step-by-step replay in the window. Use the "
                                    "extension .html to save a web page.") +
                u' ' + CommandLineText::tr("Use - for standard output."),
        .listing = Listing::Shared};
    Option keepFiles{.name = u"keep-files"_s,
                     .type = Type::Path,
                     .valueName = u"DIR"_s,
                     .help = CommandLineText::tr("Keep the lab files in this folder for inspection with sqlite3."),
                     .aliases = {u"keep"_s},
                     .listing = Listing::Shared};
    Option messages = flagOption(u"messages"_s, CommandLineText::tr("Also drop, duplicate and delay requests and replies."));
    Option unmasked = flagOption(u"unmasked"_s,
                                 CommandLineText::tr("Include process IDs and measured times, which vary between runs."));
    Option journal = fieldOption(u"journal"_s, u"MODE"_s, CommandLineText::tr("SQLite's journal mode."));
    Option synchronous = fieldOption(u"synchronous"_s, u"LEVEL"_s, CommandLineText::tr("SQLite's synchronous level."));
    Option receiver = fieldOption(u"receiver-recognises"_s, {},
                                  CommandLineText::tr("Make the email service deduplicate messages by ID."));
    OptionList request{
        fieldOption(u"scope"_s, u"TEXT"_s, CommandLineText::tr("Scope of the request ID; identifies the caller.")),
        fieldOption(u"rid"_s, u"TEXT"_s, CommandLineText::tr("Request ID (idempotency key).")),
        fieldOption(u"payload"_s, u"TEXT"_s, CommandLineText::tr("Request payload.")),
    };
    OptionList timingAndServices{
        fieldOption(u"tries"_s, u"N"_s, CommandLineText::tr("Maximum number of attempts per request.")),
        fieldOption(u"timeout"_s, u"MS"_s, CommandLineText::tr("Client timeout, in milliseconds on the lab clock.")),
        fieldOption(u"backoff"_s, u"MS"_s, CommandLineText::tr("Backoff before the second attempt; doubles with each retry.")),
        fieldOption(u"jitter"_s, u"N"_s, CommandLineText::tr("Jitter: maximum random reduction of the backoff, in percent.")),
        fieldOption(u"seed"_s, u"N"_s, CommandLineText::tr("Random seed; the same seed gives the same result.")),
        fieldOption(u"retry-as"_s, u"HOW"_s,
                    CommandLineText::tr("How the client sends a retry: unchanged, with a new request ID, with an upper-case ID, "
                                        "or with reordered JSON fields.")),
        fieldOption(u"first-try-delay"_s, u"MS"_s, CommandLineText::tr("Network delay of each client's very first attempt.")),
        fieldOption(u"lock-wait"_s, u"MS"_s, CommandLineText::tr("How long a worker waits for a lock before it returns BUSY.")),
        fieldOption(u"service"_s, u"FAULT"_s,
                    CommandLineText::tr("How the external service fails: down for the whole run, or a crash on its first call.")),
        fieldOption(u"relays"_s, u"N"_s, CommandLineText::tr("Number of relays that process the outbox concurrently.")),
        receiver,
    };
    /// For a search, which has no single outcome to expect.
    OptionList search = OptionList{format, saveRun, keepFiles, forceOption(), journal, synchronous} + request + timingAndServices;
    OptionList experiment = OptionList{expect} + search;
    /// For experiments whose designs call no external service.
    OptionList localExperiment = without({u"service"_s, u"relays"_s, u"receiver-recognises"_s}, experiment);
};

CommandSpec windowRow(const CommonOptions &common)
{
    Option design = designArgument();
    design.help = CommandLineText::tr("Initial design: a built-in design or a design file.");
    design.syntax = Syntax::Named;
    design.isRequired = false;
    return {
        .name = u"window"_s,
        .summary = CommandLineText::tr("open the window (with a lab file or saved runs)"),
        .description = CommandLineText::tr(
            "Opens the window. Any option that sets up the experiment replaces the saved settings; "
            "the design is then one-commit, with no kill, unless you specify otherwise."),
        .example = u"--design effect-first --kill before-insert-record"_s,
        .options = {pathArgument(
                        u"file"_s, u"FILE"_s,
                        CommandLineText::tr("A lab file, saved runs or a class download. A missing lab file is created."), false),
                    design,
                    optionalKill(CommandLineText::tr("Initial kill point, or none.")),
                    fieldOption(u"clients"_s, u"N"_s, CommandLineText::tr("Number of clients, each with its own request."),
                                Listing::Own),
                    fieldOption(u"power-cut"_s, {}, CommandLineText::tr("Simulate a power cut instead of a kill."), Listing::Own),
                    lostReplyOption(),
                    listedAs(Listing::Own, common.journal),
                    listedAs(Listing::Own, common.synchronous),
                    choiceOption(u"theme"_s, u"THEME"_s, CommandLineText::tr("Colour theme."), {u"light"_s, u"dark"_s}),
                    {u"lessons"_s, Type::Path, u"DIR"_s, CommandLineText::tr("A folder containing your own lessons.")},
                    {u"picture"_s, Type::Path, u"PNG"_s,
                     CommandLineText::tr("Run the experiment, save a screenshot of the window and exit.")},
                    {u"size"_s, Type::Text, u"WIDTHxHEIGHT"_s, CommandLineText::tr("Size of the screenshot."), u"1366x768"_s},
                    forceOption(),
                    {.name = u"version"_s, .help = CommandLineText::tr("Show the version."), .aliases = {u"v"_s}},
                    flagOption(u"first-paint"_s,
                               CommandLineText::tr("Exit once the window is drawn, to measure its start-up time."))},
        .runsInWindow = true};
}

CommandSpec killPointsRow(const CommonOptions &common)
{
    QStringList cases;
    for (const Case &one : chapterCases({}))
        cases << one.id;
    return {.name = u"run kill-points"_s,
            .summary = CommandLineText::tr("kill before COMMIT, after COMMIT, and after committing only the effect"),
            .example = u"--case effect-only"_s,
            .options = OptionList{choiceOption(u"case"_s, u"CASE"_s, CommandLineText::tr("Run only this case."), cases)} +
                       common.localExperiment,
            .run = killPointsCommand};
}

CommandSpec trafficRow(const CommonOptions &common)
{
    const auto number = [](const QString &name, const QString &help, std::optional<int> byDefault) {
        Option option = fieldOption(name, u"N"_s, help, Listing::Own);
        option.defaultValue = byDefault ? QString::number(*byDefault) : QString();
        option.range.low = 1;
        return option;
    };
    Option kill = optionalKill(CommandLineText::tr("The kill point, or anywhere for a seeded random one in each attempt and "
                                                   "relay pass. By default it hits every first attempt."));
    kill.acceptsAnywhere = true;
    return {
        .name = u"run traffic"_s,
        .summary = CommandLineText::tr("send requests continuously, with kills or a power cut"),
        .description = CommandLineText::tr(
            "Each client sends its next request when it has finished the last one. Prints how many requests took effect "
            "once, were duplicated or were lost. The same options and seed give the same counts."),
        .example = u"effect-first --requests 50 --kill anywhere --kill-rate 0.3"_s,
        .options = OptionList{designArgument(u"one-commit"_s),
                              number(u"clients"_s, CommandLineText::tr("Number of concurrent clients."), 5),
                              number(u"requests"_s, CommandLineText::tr("Total number of requests."), 100),
                              number(u"workers"_s, CommandLineText::tr("Number of requests handled concurrently."),
                                     trafficWorkers),
                              kill,
                              lostReplyOption(),
                              {u"kill-rate"_s, Type::Text, u"SHARE"_s,
                               CommandLineText::tr(
                                   "Hit this share of the attempts instead, from 0 to 1. The seed decides which.")},
                              integerOption(u"kill-request"_s, CommandLineText::tr("Hit only the first attempt of this request."),
                                            limits::trafficRequests),
                              number(u"power-cut-after"_s,
                                     CommandLineText::tr("Simulate a power cut after this many acknowledged requests. The "
                                                         "clients then finish their retries, and the run ends."),
                                     {})} +
                   without({u"scope"_s, u"rid"_s, u"payload"_s}, common.experiment),
        .run = trafficCommand};
}

QList<CommandSpec> runRows(const CommonOptions &common)
{
    Option clients = fieldOption(u"clients"_s, u"N"_s, CommandLineText::tr("Number of clients (default: the number of workers)."),
                                 Listing::Own);
    clients.defaultValue.clear();
    Option keepFiles = common.keepFiles; // In run retention, --keep is the retention period.
    keepFiles.aliases.clear();
    keepFiles.listing = Listing::Own;
    Option payment = designArgument(u"payment-no-key"_s);
    payment.type = Type::Choice;
    payment.help = CommandLineText::tr("A payment design.");
    for (const Design &design : builtInDesigns()) {
        if (design.charges())
            payment.choices << design.id;
    }
    return {
        {.name = u"run"_s, .summary = CommandLineText::tr("run one experiment")},
        killPointsRow(common),
        {.name = u"run submit"_s,
         .summary = CommandLineText::tr("NEW, REPLAY, PAYLOAD_CONFLICT, then NEW after deleting records"),
         .example = u"--payload invoice"_s,
         .options = common.localExperiment,
         .run = submitCommand},
        {.name = u"run race"_s,
         .summary = CommandLineText::tr("send the same request from several clients concurrently"),
         .example = u"lookup-outside-no-key --schedule \"1 2\""_s,
         .options = OptionList{designArgument(u"one-commit"_s),
                               fieldOption(u"workers"_s, u"N"_s, CommandLineText::tr("Number of requests handled concurrently."),
                                           Listing::Own),
                               clients,
                               fieldOption(u"requests-each"_s, u"N"_s,
                                           CommandLineText::tr("Number of requests that each client sends in sequence."),
                                           Listing::Own),
                               flagOption(
                                   u"own-scopes"_s,
                                   CommandLineText::tr("Give each client its own scope, so that their requests are distinct.")),
                               {u"schedule"_s, Type::Text, u"SCHEDULE"_s,
                                CommandLineText::tr(
                                    "Order in which workers run, such as “1 2 2 1”. After that, the one that has waited "
                                    "longest runs next. Notation: %1")
                                    .arg(scheduleSigns())},
                               common.messages} +
                    common.experiment,
         .run = raceCommand},
        trafficRow(common),
        {.name = u"run retention"_s,
         .summary = CommandLineText::tr("retry after the record may have expired"),
         .description = CommandLineText::tr(
             "A request is processed but its reply is lost, and the client retries after the given "
             "delay. Time passes only on the lab clock, so there is no real wait."),
         .example = u"--keep-records 1h --at 30m --at 2h"_s,
         .options = OptionList{{.name = u"keep-records"_s,
                                .type = Type::Text,
                                .valueName = u"TIME"_s,
                                .help = CommandLineText::tr("Retention period for records, such as 90s, 15m, 1h or 7d."),
                                .defaultValue = u"1h"_s,
                                .aliases = {u"keep"_s}},
                               {u"retry-window"_s, Type::Text, u"TIME"_s, CommandLineText::tr("How long clients may retry."),
                                u"24h"_s},
                               {u"at"_s, Type::Text, u"TIME"_s,
                                CommandLineText::tr(
                                    "When the client retries; can be repeated. Default: just before the record expires, "
                                    "when it expires, and at the end of the retry window.")},
                               choiceOption(u"policy"_s, u"POLICY"_s,
                                            CommandLineText::tr("How to handle a request whose record has expired."),
                                            {u"new"_s, u"refuse"_s}, u"new"_s),
                               keepFiles} +
                    without({keepFiles.name}, common.localExperiment),
         .run = retentionCommand},
        {.name = u"run reconcile"_s,
         .summary = CommandLineText::tr("reconcile payments with records after a kill"),
         .description = CommandLineText::tr("Kills a worker that is processing a payment, compares the payment service's charges "
                                            "with the records, and fixes the differences."),
         .example = u"payment-after-commit --kill after-commit"_s,
         .options = OptionList{payment,
                               optionalKill(CommandLineText::tr(
                                                "The kill point: before-STEP, after-STEP, an index starting at 0, or none."),
                                            u"before-commit"_s)} +
                    without({u"relays"_s, u"receiver-recognises"_s}, common.experiment),
         .run = reconcileCommand},
    };
}

CommandSpec checkRow(const CommonOptions &common)
{
    return {.name = u"check"_s,
            .summary = CommandLineText::tr("try every kill point of a design and show each verdict"),
            .description = CommandLineText::tr(
                "Kills a worker at every kill point of a design and reports what remains in the database."),
            .example = u"effect-first --journal WAL"_s,
            .options = OptionList{designArgument(),
                                  killOption(),
                                  fieldOption(u"power-cut"_s, {},
                                              CommandLineText::tr("Simulate a power cut instead of a kill, and show each "
                                                                  "distinct outcome, worst first."),
                                              Listing::Own),
                                  lostReplyOption(),
                                  {u"inside"_s, Type::Step, u"STEP"_s,
                                   CommandLineText::tr("Kill before every file operation of this step, such as commit.")},
                                  {u"retry-design"_s, Type::Design, u"DESIGN"_s,
                                   CommandLineText::tr("Handle the retry with a different design.")}} +
                       common.experiment,
            .run = checkCommand};
}

CommandSpec schedulesRow(const CommonOptions &common)
{
    Option workers = fieldOption(
        u"workers"_s, u"N"_s,
        CommandLineText::tr("Number of clients that send the same request concurrently, each to its own worker."), Listing::Own);
    workers.range = limits::searchedWorkers;
    return {.name = u"schedules"_s,
            .summary = CommandLineText::tr("try every interleaving of two workers, optionally with kills"),
            .description = CommandLineText::tr("Tries every interleaving of workers that handle the same request."),
            .example = u"lookup-outside-no-key --kills"_s,
            .options = OptionList{designArgument(), workers,
                                  flagOption(u"kills"_s,
                                             CommandLineText::tr("Also kill one worker at every point of every interleaving.")),
                                  common.messages,
                                  flagOption(u"all"_s,
                                             CommandLineText::tr(
                                                 "Run each interleaving separately, even if it reaches a state already seen.")),
                                  integerOption(u"max-runs"_s,
                                                CommandLineText::tr("Stop after this many runs and show the results so far."),
                                                {1, kLargestInteger}, ScheduleOptions().maxRuns)} +
                       common.search,
            .run = schedulesCommand};
}

OptionList durabilityOptions()
{
    return {flagOption(u"strict-durability"_s,
                       CommandLineText::tr("Require every acknowledged job to survive a power cut. This is the default.")),
            flagOption(u"lenient-durability"_s,
                       CommandLineText::tr("Accept SQLite’s defaults, with which a power cut can undo the last commit."))};
}

QList<CommandSpec> attackRows(const CommonOptions &common)
{
    const Option program{
        u"program"_s, Type::Text, u"CMD"_s,
        CommandLineText::tr("Test your own program instead of a design, for example “python3 submit.py”. It is called as "
                            "COMMAND FILE SCOPE RID PAYLOAD and must print NEW n, REPLAY n or PAYLOAD_CONFLICT. The exit "
                            "code is 1 if a failure is found.")};
    const Option powerCut = flagOption(
        u"power-cut"_s, CommandLineText::tr("Also simulate power cuts. Data that was written but not synced may be lost."));
    const Option starter = flagOption(u"starter"_s, CommandLineText::tr("Write a program without deduplication, for homework."));
    const Option seed = integerOption(u"seed"_s, CommandLineText::tr("Seed for the random histories."), {0, kLargestInteger}, 1);
    const Option tracer = choiceOption(u"tracer"_s, u"TRACER"_s,
                                       CommandLineText::tr("How the program is followed. “portable” never uses seccomp, as on "
                                                           "Windows; “seccomp” uses it for Python too."),
                                       {u"auto"_s, u"portable"_s, u"seccomp"_s}, u"auto"_s);
    Option reportFormat = listedAs(Listing::Own, common.format);
    reportFormat.choices << u"junit"_s;
    return {
        {.name = u"attack"_s,
         .summary = CommandLineText::tr("try every kill and interleaving; show a short counterexample"),
         .description = CommandLineText::tr(
             "Tests a design at every kill point and in every interleaving of two workers, with and without a kill."),
         .example = u"effect-first --save-run lecture.retrylab"_s,
         .options = OptionList{designArgument(), common.messages, powerCut} + common.search,
         .run = attackCommand},
        {.name = u"attack --new-program"_s,
         .summary = CommandLineText::tr("write a correct program, or a starter for homework"),
         .example = u"python submit.py"_s,
         .options = {choiceOption(u"new-program"_s, u"LANGUAGE"_s, CommandLineText::tr("Programming language."),
                                  programLanguages()),
                     pathArgument(u"file"_s, u"FILE"_s, CommandLineText::tr("The file to create."), true), starter},
         .run = newProgramCommand},
        {.name = u"attack --program"_s,
         .summary = CommandLineText::tr("test your own program with retries, crashes and races"),
         .example = u"\"python3 submit.py\""_s,
         .options = OptionList{program,
                               flagOption(u"power-cut"_s, CommandLineText::tr("Simulate power cuts. This is the default.")),
                               flagOption(u"unconfined"_s, CommandLineText::tr("Let the program change any of your files."))} +
                    durabilityOptions() + OptionList{seed, tracer, reportFormat, common.journal} + common.request,
         .run = attackProgramCommand},
    };
}

CommandSpec guaranteesRow(const CommonOptions &common)
{
    Option designs = wordsArgument(u"DESIGN"_s, CommandLineText::tr("Built-in designs or design files. The default is every "
                                                                    "built-in design."));
    designs.name = u"designs"_s;
    designs.type = Type::Design;
    const Option searchAgain = flagOption(u"search-again"_s,
                                          CommandLineText::tr("Search again, and replace the cached results."));
    return {.name = u"guarantees"_s,
            .summary = CommandLineText::tr("show which faults each design survives"),
            .description = CommandLineText::tr(
                "Searches each design under a kill, a race, a reused ID, a power cut and expired keys. Each result is holds, "
                "fails or incomplete. For a single design, it also prints what each search covered."),
            .example = u"effect-first one-commit --synchronous EXTRA"_s,
            .options = {designs, searchAgain, common.format, common.journal, common.synchronous, common.receiver},
            .run = guaranteesCommand};
}

CommandSpec chaosRow(const CommonOptions &common)
{
    Option clients = fieldOption(u"clients"_s, u"N"_s, CommandLineText::tr("Number of concurrent clients."), Listing::Own);
    clients.range = Chaos::clientRange;
    clients.defaultValue = QString::number(Chaos::usualClients);
    return {
        .name = u"chaos"_s,
        .summary = CommandLineText::tr("kill at random thousands of times; show counterexamples"),
        .description = CommandLineText::tr("Kills workers, the relay and services at random while clients retry, and counts the "
                                           "outcomes of the requests."),
        .example = u"effect-first --kills 20"_s,
        .options = OptionList{designArgument(u"one-commit"_s),
                              integerOption(u"kills"_s,
                                            CommandLineText::tr("Stop after the round that reaches this number of worker kills."),
                                            Chaos::killRange, 1000),
                              clients, common.messages} +
                   without({u"keep-files"_s, u"tries"_s, u"first-try-delay"_s, u"service"_s}, common.search),
        .run = chaosCommand};
}

QList<CommandSpec> powerCutRows(const CommonOptions &common)
{
    const limits::Range transactions{1, 20};
    const auto sampling = [](quint64 states) -> OptionList {
        return {integerOption(u"states"_s,
                              CommandLineText::tr("If a cut has more disk states than this, test a sample of about this size."),
                              {1, 1'000'000'000}, qint64(states)),
                integerOption(u"seed"_s, CommandLineText::tr("Random seed for the sample."), {0, kLargestInteger}, 1)};
    };
    const OptionList workload{integerOption(u"transactions"_s, CommandLineText::tr("Number of transactions."), transactions, 2),
                              integerOption(u"checkpoint"_s,
                                            CommandLineText::tr("WAL only: run a checkpoint after this many transactions."),
                                            transactions),
                              common.format, common.journal, common.synchronous};
    const OptionList exploration =
        OptionList{{.name = u"cut"_s,
                    .type = Type::Text,
                    .valueName = u"K"_s,
                    .help = CommandLineText::tr(
                        "When to cut the power: all, ackN (just after the Nth acknowledgement), or a number of file operations."),
                    .defaultValue = u"all"_s,
                    .choices = {u"all"_s, u"ack1"_s, u"ack2"_s}},
                   integerOption(
                       u"keep-state"_s,
                       CommandLineText::tr("Save the example in row N as a lab file in the folder DIR, for further experiments."),
                       {1, 1'000'000}),
                   pathArgument(u"folder"_s, u"DIR"_s, CommandLineText::tr("Output folder for --keep-state."), false),
                   forceOption()} +
        sampling(ExploreOptions::defaultStatesPerCut);
    return {
        {.name = u"powercut"_s,
         .summary = CommandLineText::tr("simulate a power cut under a documented disk model"),
         .description = CommandLineText::tr("Shows the possible outcomes of a power cut during a few transactions. %1")
                            .arg(powerCutDisclaimer()),
         .example = u"--journal WAL --synchronous NORMAL --cut ack1"_s,
         .options = workload + exploration,
         .run = powerCutCommand},
        {.name = u"powercut --operations"_s,
         .summary = CommandLineText::tr("list the file operations of the transactions"),
         .example = u"--journal WAL"_s,
         .options = OptionList{flagOption(u"operations"_s,
                                          CommandLineText::tr("Only print a numbered list of the file operations."))} +
                    workload,
         .run = powerCutCommand},
        {.name = u"powercut --table"_s,
         .summary = CommandLineText::tr("compare all journal modes and synchronous levels"),
         .example = u"--format markdown"_s,
         .options = OptionList{flagOption(u"table"_s,
                                          CommandLineText::tr("Measure every journal mode and synchronous level instead.")),
                               common.format} +
                    sampling(LevelTableOptions().statesPerCut),
         .run = powerCutTableCommand},
    };
}

CommandSpec codeRow()
{
    QStringList languages;
    for (const CodeLanguage language : codeLanguages)
        languages << codeLanguageId(language);
    return {.name = u"code"_s,
            .summary = CommandLineText::tr("export a design as a standalone kill-and-retry program"),
            .description = CommandLineText::tr(
                "Exports a design as a standalone program that starts a server, kills it and retries. It needs "
                "only the language runtime and SQLite."),
            .example = u"effect-first --kill before-insert-record -o lab.py"_s,
            .options = {designArgument(), outputOption(CommandLineText::tr("Output file.")), forceOption(), killOption(),
                        choiceOption(u"language"_s, u"LANGUAGE"_s,
                                     CommandLineText::tr(
                                         "Programming language. Default: inferred from the extension of FILE, otherwise Python."),
                                     languages)},
            .run = codeCommand};
}

Option nameEncodingOption()
{
    QStringList ids;
    for (const NameEncoding encoding : kNameEncodings)
        ids << nameEncodingId(encoding);
    return choiceOption(u"name-encoding"_s, u"NAME"_s, CommandLineText::tr("The encoding of file names that are not UTF-8."),
                        ids);
}

QList<CommandSpec> lessonsRows(const CommonOptions &common)
{
    const Option folder = pathArgument(
        u"path"_s, u"DIR"_s, CommandLineText::tr("A lesson folder or a folder of lessons (default: the built-in lessons)."),
        false);
    const OptionList collecting{choiceOption(u"what"_s, u"WHAT"_s, CommandLineText::tr("What the rows of the table are."),
                                             {u"questions"_s, u"learners"_s, u"answers"_s}, u"questions"_s),
                                flagOption(u"hide-names"_s, CommandLineText::tr("Replace names with numbers.")),
                                nameEncodingOption(),
                                {u"lessons"_s, Type::Path, u"DIR"_s,
                                 CommandLineText::tr("Folder from which collect reads the text of your own lessons.")}};
    return {
        {.name = u"lessons"_s, .summary = CommandLineText::tr("list, create or check lessons, or collect hand-ins")},
        {.name = u"lessons list"_s,
         .summary = CommandLineText::tr("list the lessons and exercises"),
         .example = u"--format csv"_s,
         .options = {folder, common.format},
         .run = lessonsListCommand},
        {.name = u"lessons new"_s,
         .summary = CommandLineText::tr("create your own lesson from a template, with a guide"),
         .example = u"my-lesson"_s,
         .options = {pathArgument(u"path"_s, u"DIR"_s, CommandLineText::tr("The folder to create."), true)},
         .run = lessonsNewCommand},
        {.name = u"lessons check"_s,
         .summary = CommandLineText::tr("run lessons and report any errors in them"),
         .example = u"my-lesson"_s,
         .options = {folder},
         .run = lessonsCheckCommand},
        {.name = u"lessons collect"_s,
         .summary = CommandLineText::tr("summarise the hand-ins of a class in one table"),
         .example = u"hand-ins --what learners --format csv"_s,
         .options = collecting +
                    OptionList{
                        pathArgument(u"path"_s, u"PATH"_s, CommandLineText::tr("A folder or zip file of hand-ins."), true),
                        flagOption(u"bom"_s, CommandLineText::tr(
                                                 "Starts the CSV output of collect with a UTF-8 byte-order mark, for Excel.")),
                        common.format},
         .run = lessonsCollectCommand},
    };
}

QList<CommandSpec> assignmentRows(const CommonOptions &common)
{
    Option which = choiceOption(u"assignment"_s, u"NAME"_s, CommandLineText::tr("An assignment, or the HTTP example."),
                                assignmentIds() << u"http"_s);
    which.syntax = Syntax::Positional;
    which.isRequired = true;
    Option reportFormat = listedAs(Listing::Own, common.format);
    reportFormat.choices << u"junit"_s;
    return {
        {.name = u"new"_s,
         .summary = CommandLineText::tr("write an assignment’s starter, or the HTTP example"),
         .description = CommandLineText::tr(
             "Writes the Python starter of an assignment, with the task at the top. For outbox, payment and client, it also "
             "writes services.py next to it, for use in plain Python. For http, it writes an idempotent web service that "
             "uses Flask and PostgreSQL. No existing file is replaced."),
         .example = u"outbox outbox.py"_s,
         .options = {which, pathArgument(u"file"_s, u"FILE"_s, CommandLineText::tr("The file to create."), true)},
         .run = newCommand},
        {.name = u"test"_s,
         .summary = CommandLineText::tr("test a Python file as the course does"),
         .description = CommandLineText::tr(
             "Runs all checks of an assignment on a Python file, and supplies the module services. The formats and exit codes "
             "are those of attack --program: 1 if a failure is found, 2 if the file or Python is missing, and 3 if the test "
             "cannot run."),
         .example = u"outbox.py"_s,
         .options = {pathArgument(u"file"_s, u"FILE"_s, CommandLineText::tr("The file to test."), true),
                     choiceOption(u"assignment"_s, u"NAME"_s,
                                  CommandLineText::tr("The assignment. Default: the one whose service the file calls or whose "
                                                      "name it has, or else handler."),
                                  assignmentIds()),
                     reportFormat},
         .run = testFileCommand}};
}

CommandSpec gradeRow(const CommonOptions &common)
{
    const OptionList own{
        pathArgument(u"path"_s, u"PATH"_s,
                     CommandLineText::tr("A folder or zip file of students’ programs or hand-ins, or one student’s file."), true),
        {.name = u"output"_s,
         .type = Type::Path,
         .valueName = u"DIR"_s,
         .help = CommandLineText::tr("Folder for the feedback pages."),
         .defaultValue = u"feedback"_s,
         .aliases = {u"o"_s}},
        {u"command"_s, Type::Text, u"CMD"_s,
         CommandLineText::tr("The command for a language other than Python, such as “node {}”. It runs in a private copy of the "
                             "student’s folder, and {} stands for the main file.")},
        {u"build"_s, Type::Text, u"CMD"_s,
         CommandLineText::tr("A command that compiles each submission first, such as “cc -o submit {} -lsqlite3”.")},
        {u"main"_s, Type::Text, u"NAME"_s, CommandLineText::tr("The name of the main file, if a student submitted several.")},
        nameEncodingOption(),
        choiceOption(u"assignment"_s, u"NAME"_s,
                     CommandLineText::tr("The assignment. Default: the one that most programs are written for."),
                     assignmentIds()),
        {u"gradebook"_s, Type::Path, u"FILE"_s,
         CommandLineText::tr("Moodle’s grading worksheet or Canvas’s gradebook export. A copy with the scores is written to "
                             "gradebook.csv in the feedback folder.")},
        {u"column"_s, Type::Text, u"TITLE"_s, CommandLineText::tr("The column of the gradebook to fill in, if it has several.")},
        flagOption(u"partial-credit"_s,
                   CommandLineText::tr("Score the outbox, payment or client by the fraction of its task’s rules that it meets. "
                                       "This is the default for a new class.")),
        flagOption(u"no-partial-credit"_s, CommandLineText::tr("Score the outbox, payment or client as 0 or 1.")),
        flagOption(u"unconfined"_s,
                   CommandLineText::tr("Run the programs with your permissions and environment variables. They can then read, "
                                       "change and delete your files.")),
        flagOption(u"force"_s, CommandLineText::tr("Replace files in the feedback folder that belong to other work.")),
        flagOption(u"bom"_s, CommandLineText::tr("Start CSV output with a UTF-8 byte-order mark, for Excel.")),
        integerOption(u"seed"_s, CommandLineText::tr("Seed for the random histories."), {0, kLargestInteger}, 1)};
    return {.name = u"grade"_s,
            .summary = CommandLineText::tr("test the programs of a class and write feedback pages"),
            .description = CommandLineText::tr(
                "Tests each student’s program with all checks of the assignment. Prints one row per student and writes a "
                "feedback page for each. The exit code is 0 whatever the scores, 1 if no program is found, 2 for a usage error, "
                "and 3 if a problem on this computer prevented a grade."),
            .example = u"submissions.zip --format csv"_s,
            .options = own + durabilityOptions() + OptionList{common.format, common.journal} + common.request,
            .run = gradeCommand};
}

Option savedRunsArgument(const QString &valueName)
{
    return pathArgument(u"file"_s, valueName, CommandLineText::tr("A file of saved runs, or one of the subcommands."), true);
}

QList<CommandSpec> figureRows(const CommonOptions &common)
{
    const OptionList drawing{
        outputOption(CommandLineText::tr("Output file, with the extension .png, .pdf or .svg.")),
        forceOption(),
        choiceOption(u"format"_s, u"FORMAT"_s,
                     CommandLineText::tr("Image format. Default: the extension of FILE, or SVG for standard output."),
                     {u"png"_s, u"pdf"_s, u"svg"_s}),
        choiceOption(u"theme"_s, u"THEME"_s, CommandLineText::tr("Colour theme; print is greyscale."),
                     {u"light"_s, u"dark"_s, u"print"_s}, u"light"_s),
        choiceOption(u"preset"_s, u"PRESET"_s,
                     CommandLineText::tr("Size: a page (160 mm wide), a 16:9 slide or a printed column (85 mm wide)."),
                     {u"page"_s, u"slide"_s, u"column"_s}, u"page"_s),
        {u"width"_s,
         Type::Decimal,
         u"MM"_s,
         CommandLineText::tr("Width in millimetres. Default: that of the preset."),
         {},
         {},
         figureWidthRange},
        integerOption(u"scale"_s, CommandLineText::tr("PNG resolution as a multiple of 96 dpi."), figureScaleRange, 2),
        {u"parts"_s,
         Type::Text,
         u"PARTS"_s,
         CommandLineText::tr("Parts to include, separated by commas."),
         {},
         u"fates periods rail diagram timeline tables layers matrix why schedule endings grid levels commit"_s.split(u' ')},
        {u"title"_s, Type::Text, u"TEXT"_s, CommandLineText::tr("The title; may be empty.")},
        {u"caption"_s, Type::Text, u"TEXT"_s, CommandLineText::tr("The caption; may be empty.")},
        common.unmasked};
    const auto row = [&](const QString &name, const QString &summary, const QString &example, const OptionList &own = {}) {
        return CommandSpec{.name = name, .summary = summary, .example = example, .options = own + drawing, .runsInWindow = true};
    };
    Option other = designArgument();
    other.name = u"other-design"_s;
    other.syntax = Syntax::Positional;
    other.help = CommandLineText::tr("The design to compare it with.");
    return {
        row(u"figure"_s, CommandLineText::tr("export a figure of a run for lecture notes"), u"lecture.retrylab -o run.svg"_s,
            {savedRunsArgument(u"WHAT"_s),
             integerOption(u"run"_s, CommandLineText::tr("Which of the saved runs to draw."), {1, int(maxRunFileRuns)}, 1)}),
        row(u"figure kill-points"_s, CommandLineText::tr("draw the three cases of run kill-points"),
            u"--theme print -o cases.pdf"_s),
        row(u"figure check"_s, CommandLineText::tr("draw every kill point of a design"), u"effect-first -o check.png"_s,
            {designArgument(),
             {u"kill"_s, Type::KillPoint, u"POINT"_s, CommandLineText::tr("The kill point to illustrate.")},
             fieldOption(u"power-cut"_s, {}, CommandLineText::tr("Simulate a power cut instead of a kill."), Listing::Own),
             lostReplyOption(),
             common.journal,
             common.synchronous}),
        row(u"figure levels"_s, CommandLineText::tr("draw the verdict at each kill point and synchronous level"),
            u"one-commit --journal WAL -o grid.svg"_s, {designArgument(), common.journal}),
        row(u"figure compare"_s, CommandLineText::tr("draw the kill points of two designs"),
            u"effect-first one-commit -o compare.png"_s, {designArgument(), other}),
        row(u"figure schedules"_s, CommandLineText::tr("draw the shortest failing interleaving"),
            u"lookup-outside-no-key -o race.svg"_s, {designArgument()}),
        row(u"figure retention"_s, CommandLineText::tr("draw a retry after the record has expired"), u"-o retention.svg"_s),
        row(u"figure powercut-table"_s, CommandLineText::tr("draw the data at risk in a power cut"), u"-o levels.pdf"_s),
    };
}

QList<CommandSpec> pageRows(const CommonOptions &common)
{
    const Option output = outputOption(CommandLineText::tr("Output file, with the extension .html."));
    const auto pageOf = [&](CommandSpec command, const QString &example) {
        command.summary = CommandLineText::tr("export the runs of %1 as a web page").arg(command.name);
        command.description.clear();
        command.name = u"page "_s + command.words().constLast();
        command.example = example;
        command.options = OptionList{output, common.unmasked} + command.options;
        return command;
    };
    return {
        {.name = u"page"_s,
         .summary = CommandLineText::tr("export runs as a web page to step through on any device"),
         .description = CommandLineText::tr(
             "Exports runs as a self-contained web page in English and Korean. Step through them as in the "
             "window, even on a phone."),
         .example = u"lecture.retrylab -o lecture.html"_s,
         .options = {savedRunsArgument(u"RUNS"_s), output, forceOption()},
         .run = pageCommand},
        pageOf(killPointsRow(common), u"-o cases.html"_s),
        pageOf(checkRow(common), u"effect-first -o check.html"_s),
        pageOf(schedulesRow(common), u"lookup-outside-no-key -o race.html"_s),
    };
}

CommandSpec lectureRow()
{
    return {
        .name = u"lecture"_s,
        .summary = CommandLineText::tr("export a lecture as slides, a handout, a worksheet, figures or a web page"),
        .description = CommandLineText::tr("Exports a lecture. Slides are 16:9, with a question and an answer for each run. A "
                                           "worksheet NAME.pdf gets its answer key in NAME-answers.pdf. PowerPoint and Word "
                                           "files need Pandoc. Notes are a folder with notes.md for slides, handout.md for a "
                                           "document, and their figures."),
        .example = u"-o slides.pdf"_s,
        .options =
            {pathArgument(u"file"_s, u"FILE"_s, CommandLineText::tr("A file of saved runs. Default: the supplied lecture."),
                          false),
             outputOption(CommandLineText::tr("Output file, or a folder for figures or notes.")), forceOption(),
             choiceOption(
                 u"as"_s, u"KIND"_s,
                 CommandLineText::tr(
                     "What to export. Default: slides for .pdf, powerpoint for .pptx, word "
                     "for .docx, page for .html, runs for .retrylab, and figures for a name without an extension."),
                 {u"slides"_s, u"notes"_s, u"worksheet"_s, u"figures"_s, u"page"_s, u"runs"_s, u"powerpoint"_s, u"word"_s}),
             choiceOption(u"format"_s, u"FORMAT"_s, CommandLineText::tr("Image format of the figures."),
                          {u"png"_s, u"pdf"_s, u"svg"_s}, u"png"_s),
             choiceOption(u"preset"_s, u"PRESET"_s,
                          CommandLineText::tr("Size: a page (160 mm wide), a 16:9 slide or a printed column (85 mm wide)."),
                          {u"page"_s, u"slide"_s, u"column"_s}, u"page"_s),
             choiceOption(u"theme"_s, u"THEME"_s, CommandLineText::tr("Colour theme of slides and figures."),
                          {u"light"_s, u"dark"_s, u"print"_s}, u"light"_s)},
        .runsInWindow = true};
}

} // namespace

QList<CommandSpec> commandTable()
{
    const CommonOptions common;
    const CommandSpec window = windowRow(common);
    QList<CommandSpec> table;
    table << CommandSpec{.name = {}, .options = window.options, .runsInWindow = true} << window
          << CommandSpec{.name = u"designs"_s,
                         .summary = CommandLineText::tr("list the designs and their steps"),
                         .example = u"--format json"_s,
                         .options = {common.format},
                         .run = designsCommand}
          << guaranteesRow(common) << runRows(common) << checkRow(common) << schedulesRow(common) << attackRows(common)
          << chaosRow(common) << powerCutRows(common) << codeRow() << figureRows(common) << pageRows(common) << lectureRow()
          << lessonsRows(common) << assignmentRows(common) << gradeRow(common)
          << CommandSpec{.name = u"help"_s,
                         .summary = CommandLineText::tr("show the options of a command"),
                         .example = u"run race"_s,
                         .options = {wordsArgument(u"COMMAND"_s, CommandLineText::tr("The command to describe.")),
                                     {.name = u"all"_s, .help = CommandLineText::tr("List all commands and designs.")}},
                         .run = helpCommand} // For the scripts and build rules in resources/desktop.
          << CommandSpec{.name = u"__complete"_s, .options = {wordsArgument(u"WORD"_s)}, .run = completeCommand}
          << CommandSpec{.name = u"__man"_s, .run = manPageCommand};

    const OptionList everywhere{
        listedAs(Listing::Shared,
                 choiceOption(u"lang"_s, u"LANGUAGE"_s, CommandLineText::tr("Language of the output."), Language::all())),
        {.name = u"help"_s,
         .help = CommandLineText::tr("Show the help for the command."),
         .aliases = {u"h"_s},
         .listing = Listing::Shared}};
    for (CommandSpec &command : table)
        command.options += everywhere;
    return table;
}

QStringList Option::spellings() const
{
    QStringList all;
    for (const QString &one : names())
        all << (one.size() == 1 ? u"-"_s : u"--"_s) + one;
    return all;
}

QStringList CommandSpec::words() const
{
    return name.section(u" --"_s, 0, 0).split(u' ', Qt::SkipEmptyParts);
}

bool CommandSpec::contains(const CommandSpec &other) const
{
    return name.isEmpty() ? !other.name.isEmpty() : other.name.startsWith(name + u' ');
}

const Option *CommandSpec::findNamed(const QString &optionName) const
{
    const auto found = std::ranges::find_if(options, [&](const Option &option) {
        return option.isNamed() && (option.name == optionName || option.aliases.contains(optionName));
    });
    return found == options.end() ? nullptr : &*found;
}

} // namespace retrylab
