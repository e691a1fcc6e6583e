#include "cli/attackverb.h"

#include "cli/casesverb.h"
#include "cli/programverb.h"
#include "cli/progressline.h"
#include "cli/saverun.h"
#include "files/typedpath.h"
#include "i18n/contexts.h"
#include "lab/attack.h"
#include "program/newprogram.h"
#include "program/programcommand.h"
#include "sheet/searchsheets.h"
#include "sheet/story.h"

#include <QEventLoop>
#include <QFileInfo>

namespace retrylab {

namespace {

AttackReport attack(const Experiment &base, const AttackOptions &options, const QString &folder, WorkerPool &pool)
{
    AttackReport report;
    Attack all(base, options, folder, pool);
    QEventLoop loop;
    ProgressLine progress;
    QObject::connect(&all, &Attack::progressed, &loop, [&progress, &options](AttackKind kind, int runs, int open) {
        progress.show(runs, open, int(kind) + 1, int(options.messages ? AttackKind::Messages : AttackKind::RaceAndKill) + 1);
    });
    QObject::connect(&all, &Attack::finished, &loop, [&](const AttackReport &found) {
        report = found;
        QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
    });
    all.start();
    loop.exec();
    return report;
}

/// The first option that says something about designs only; empty if there is none.
QString designOption(const QCommandLineParser &parser)
{
    static const QStringList others{QStringLiteral("program"), QStringLiteral("power-cut"), QStringLiteral("format"), QStringLiteral("journal"), QStringLiteral("scope"),
                                    QStringLiteral("rid"), QStringLiteral("payload"), QStringLiteral("lang")};
    for (const QString &name : parser.optionNames()) {
        if (!others.contains(name))
            return name;
    }
    return {};
}

} // namespace

int attackVerb(const QStringList &arguments)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(CommandLineText::tr("Kills a design at every point, and tries every order of two workers' steps, with every kill too."));
    Options::declare(parser);
    const auto help = parser.addHelpOption();
    const QCommandLineOption program(QStringLiteral("program"),
                                     CommandLineText::tr("Instead of a design: a program of your own, as “python3 submit.py”. It is called as "
                                                         "COMMAND FILE SCOPE RID PAYLOAD and prints NEW n, REPLAY n or PAYLOAD_CONFLICT. "
                                                         "Exit code 1 if it has a weakness."),
                                     QStringLiteral("COMMAND"));
    const QCommandLineOption newProgram(QStringLiteral("new-program"),
                                        CommandLineText::tr("Write a right program to begin with into the file named instead of a design. LANGUAGE: %1.")
                                            .arg(programLanguages().join(QStringLiteral(", "))),
                                        QStringLiteral("LANGUAGE"));
    const QCommandLineOption powerCut(QStringLiteral("power-cut"),
                                      CommandLineText::tr("With --program: cut the power, too. Simulated: what the program had written, but not had "
                                                          "synced, may be missing from the disk."));
    const QCommandLineOption saveRun = saveRunOption(), messages = messagesOption();
    parser.addOptions({program, powerCut, newProgram, saveRun, messages});
    parser.addPositionalArgument(QStringLiteral("design"), designArgumentText(), QStringLiteral("DESIGN"));
    // Only for the help text: it was taken before.
    parser.addOption({QStringLiteral("lang"), CommandLineText::tr("Language: en or ko."), QStringLiteral("LANGUAGE")});
    if (!parser.parse(arguments))
        return wrong(parser.errorText());
    if (parser.isSet(help)) {
        QTextStream(stdout) << helpOf(parser, QStringLiteral("attack"));
        return ExitOk;
    }
    const auto options = Options::read(parser);
    if (!options)
        return wrong(options.error().text());
    if (parser.isSet(newProgram))
        return newProgramVerb(parser.value(newProgram), parser.positionalArguments());
    if (parser.isSet(program)) {
        if (const QString other = designOption(parser); !other.isEmpty())
            return wrong(CommandLineText::tr("--%1 is for designs, not for --program").arg(other));
        if (!parser.positionalArguments().isEmpty())
            return wrong(CommandLineText::tr("attack takes a design or --program, not both; a command of several words needs quotation marks"));
        return attackProgramVerb(parser.value(program), parser.isSet(powerCut), *options);
    }
    if (parser.isSet(powerCut))
        return wrong(CommandLineText::tr("--power-cut goes with --program; for SQLite's own settings there is: retrylab powercut"));
    if (parser.positionalArguments().size() != 1)
        return wrong(CommandLineText::tr("attack takes one design: %1").arg(designIds()));
    if (const QString problem = problemOfSaveRun(parser.value(saveRun)); !problem.isEmpty())
        return wrong(problem);
    if (options->expect)
        return wrong(CommandLineText::tr("attack has many ways to end: --expect is for run and check"));
    const QString name = parser.positionalArguments().constFirst();
    const auto design = designOfArgument(name);
    if (!design) {
        const auto own = ProgramCommand::fromFile(pathFromText(name));
        const bool isProgram = own && QFileInfo(pathFromText(name)).isFile() && !name.endsWith(u".json", Qt::CaseInsensitive);
        return wrong(isProgram ? CommandLineText::tr("%1 is no design. To attack a program: retrylab attack --program %2")
                                     .arg(name, shellWord(own->text()))
                               : design.error().text());
    }
    Experiment base = options->base;
    base.design = *design;

    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    pool.startAhead(2);
    const auto folder = WorkFolder::make(options->keep);
    if (!folder) {
        complain(folder.error().text());
        return ExitCouldNotRun;
    }
    const AttackReport report = attack(base, {.messages = parser.isSet(messages)}, (*folder)->path(), pool);
    pool.clear(); // Before the folder goes, in which they may still be closing files.
    if (report.error) {
        complain(report.error->text());
        return ExitCouldNotRun;
    }
    Sheet sheet = attackSheet(report, base);
    sheet.notes << CommandLineText::tr("Real processes on real files; SQLite %1.").arg(sqliteVersion());
    if (!report.weaknesses.isEmpty()) {
        const Weakness &shortest = report.weaknesses.constFirst();
        sheet.notes << CommandLineText::tr("The shortest way to break it: %1").arg(attackLabel(shortest)) + u'\n'
                           + storyOf(shortest.shortest.recording).join(u'\n') + u'\n' + endingOf(endOf(shortest.shortest.recording));
    }
    QTextStream out(stdout);
    if (!report.isComplete() && options->format == Format::Csv) // CSV has no notes.
        complain(incompleteSearchText());
    printSearch(sheet, options->format, out);
    out.flush();
    QList<Recording> runs;
    for (const Weakness &one : report.weaknesses)
        runs.append(one.shortest.recording);
    return saveRuns(parser.value(saveRun), runs) ? ExitOk : ExitCouldNotRun;
}

} // namespace retrylab
