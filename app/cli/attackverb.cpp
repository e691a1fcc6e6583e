#include "cli/attackverb.h"

#include "checker/attack.h"
#include "cli/casesverb.h"
#include "cli/programverb.h"
#include "cli/progressline.h"
#include "cli/saverun.h"
#include "files/typedpath.h"
#include "i18n/contexts.h"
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
    parser.setApplicationDescription(CommandLineText::tr("Tests a design at every kill point and in every interleaving of two "
                                                         "workers, with and without a kill."));
    Options::declare(parser);
    const auto help = parser.addHelpOption();
    const QCommandLineOption program(QStringLiteral("program"),
                                     CommandLineText::tr("Test your own program instead of a design, for example “python3 "
                                                         "submit.py”. It is called as COMMAND FILE SCOPE RID PAYLOAD and must "
                                                         "print NEW n, REPLAY n or PAYLOAD_CONFLICT. The exit code is 1 if a "
                                                         "failure is found."),
                                     QStringLiteral("COMMAND"));
    const QCommandLineOption newProgram(QStringLiteral("new-program"),
                                        CommandLineText::tr("Write a correct starter program to the file given in place of "
                                                            "DESIGN. LANGUAGE: %1.")
                                            .arg(programLanguages().join(QStringLiteral(", "))),
                                        QStringLiteral("LANGUAGE"));
    const QCommandLineOption powerCut(QStringLiteral("power-cut"),
                                      CommandLineText::tr("With --program: also simulate power cuts. Data that the program "
                                                          "wrote but did not fsync may be lost."));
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
            return wrong(CommandLineText::tr("--%1 applies only to designs and cannot be used with --program").arg(other));
        if (!parser.positionalArguments().isEmpty())
            return wrong(CommandLineText::tr("attack takes a design or --program, not both; put quotes around a command that "
                                             "contains spaces"));
        return attackProgramVerb(parser.value(program), parser.isSet(powerCut), *options);
    }
    if (parser.isSet(powerCut))
        return wrong(CommandLineText::tr("--power-cut requires --program; to test SQLite's own settings, use: retrylab powercut"));
    if (parser.positionalArguments().size() != 1)
        return wrong(CommandLineText::tr("attack takes one design: %1").arg(designIds()));
    if (const QString problem = problemOfSaveRun(parser.value(saveRun)); !problem.isEmpty())
        return wrong(problem);
    if (options->expect)
        return wrong(CommandLineText::tr("attack has multiple outcomes; use --expect with run or check"));
    const QString name = parser.positionalArguments().constFirst();
    const auto design = designOfArgument(name);
    if (!design) {
        const auto own = ProgramCommand::fromFile(pathFromText(name));
        const bool isProgram = own && QFileInfo(pathFromText(name)).isFile() && !name.endsWith(u".json", Qt::CaseInsensitive);
        return wrong(isProgram ? CommandLineText::tr("%1 is not a design. To test a program, use: retrylab attack --program %2")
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
    sheet.notes << CommandLineText::tr("Run with real processes and real files; SQLite %1.").arg(sqliteVersion());
    if (!report.weaknesses.isEmpty()) {
        const Weakness &shortest = report.weaknesses.constFirst();
        sheet.notes << CommandLineText::tr("Shortest counterexample: %1").arg(attackLabel(shortest)) + u'\n'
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
