#include "cli/chaosverb.h"

#include "checker/chaos.h"
#include "cli/casesverb.h"
#include "cli/progressline.h"
#include "files/typedpath.h"
#include "i18n/contexts.h"
#include "sheet/searchsheets.h"
#include "sheet/story.h"

#include <QEventLoop>

namespace retrylab {

namespace {

constexpr NumberOption kChaosClients{u"clients", Chaos::clientRange, &Experiment::clients, nullptr, nullptr};

ChaosReport chaosOf(const Experiment &base, int kills, const QString &folder, WorkerPool &pool)
{
    ChaosReport report;
    Chaos chaos(base, kills, folder, pool);
    QEventLoop loop;
    ProgressLine progress;
    QObject::connect(&chaos, &Chaos::progressed, &loop, [&](const ChaosTotals &totals) {
        progress.write(CommandLineText::tr("kills: %1 of %2, retries: %3, requests: %4, failures: %5")
                           .arg(totals.kills).arg(kills).arg(totals.retries).arg(totals.requests).arg(totals.bad()));
    });
    QObject::connect(&chaos, &Chaos::finished, &loop, [&](const ChaosReport &found) {
        report = found;
        QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
    });
    chaos.start();
    loop.exec();
    return report;
}

} // namespace

int chaosVerb(const QStringList &arguments)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(CommandLineText::tr("Kills workers, the relay and services at random while clients retry, "
                                                         "and counts the outcomes of the requests."));
    const QStringList refused{option(u"expect"), option(u"keep"), option(u"tries"), option(u"first-try-delay"), option(u"service")};
    Options::declare(parser, option(u"keep"), refused);
    const auto help = parser.addHelpOption();
    const QCommandLineOption design(QStringLiteral("design"), designArgumentText(), QStringLiteral("DESIGN"), QStringLiteral("one-commit"));
    const QCommandLineOption kills(QStringLiteral("kills"), CommandLineText::tr("Stop after the round that reaches this number of worker kills."),
                                   QStringLiteral("N"), QStringLiteral("1000"));
    const QCommandLineOption messages = messagesOption();
    parser.addOptions({design, kills, messages});
    parser.addOption({QStringLiteral("clients"), CommandLineText::tr("Number of concurrent clients."), QStringLiteral("N"),
                      QString::number(Chaos::usualClients)});
    // Only for the help text: it was taken before.
    parser.addOption({QStringLiteral("lang"), CommandLineText::tr("Language: en or ko."), QStringLiteral("LANGUAGE")});
    if (!parser.parse(arguments))
        return wrong(parser.errorText());
    if (parser.isSet(help)) {
        QTextStream(stdout) << helpOf(parser, QStringLiteral("chaos"));
        return ExitOk;
    }
    auto options = Options::read(parser);
    if (!options)
        return wrong(options.error().text());
    Experiment &base = options->base;
    base.clients = Chaos::usualClients;
    if (const auto read = readNumber(parser, kChaosClients, base); !read)
        return wrong(read.error().text());
    bool ok = false;
    const int most = parser.value(kills).toInt(&ok);
    if (!ok || most < Chaos::killRange.low || most > Chaos::killRange.high) {
        return wrong(CommandLineText::tr("--%1: expected an integer from %3 to %4, got “%2”")
                         .arg(QStringLiteral("kills"), parser.value(kills)).arg(Chaos::killRange.low).arg(Chaos::killRange.high));
    }
    if (!parser.positionalArguments().isEmpty())
        return wrong(CommandLineText::tr("chaos takes only options; select the design with --design"));
    for (const QString &other : refused) { // What it decides itself.
        if (parser.isSet(other))
            return wrong(CommandLineText::tr("chaos does not support --%1").arg(other));
    }
    const auto chosen = designOfArgument(parser.value(design));
    if (!chosen)
        return wrong(chosen.error().text());
    base.design = *chosen;
    base.messages = parser.isSet(messages);

    WorkerPool pool(WorkerPool::defaultProgram(), 3, true);
    pool.forkWorkers();
    const auto folder = WorkFolder::make(options->keep);
    if (!folder) {
        complain(folder.error().text());
        return ExitCouldNotRun;
    }
    const ChaosReport report = chaosOf(base, most, (*folder)->path(), pool);
    pool.clear(); // Before the folder goes, in which they may still be closing files.
    if (report.error) {
        complain(report.error->text());
        return ExitCouldNotRun;
    }
    Sheet sheet = chaosSheet(report, base);
    const QLocale locale;
    const ChaosTotals &totals = report.totals;
    sheet.notes << CommandLineText::tr("Kills: %1 (%2 between the file operations of a step); service crashes: %3; requests: "
                                       "%4; retries: %5; rounds with real processes and files: %6.")
                       .arg(locale.toString(totals.kills), locale.toString(totals.killsInside), locale.toString(totals.serviceDeaths),
                            locale.toString(totals.requests), locale.toString(totals.retries), locale.toString(totals.rounds));
    for (const ChaosFinding &one : report.findings) {
        QString again = QStringLiteral("retrylab chaos --design %1 --clients %2 --journal %3 --seed %4 --kills 1")
                                  .arg(shellWord(parser.value(design))).arg(base.clients).arg(journalWord(base.file.journal)).arg(one.seed);
        for (const char16_t *other : {u"retry-as", u"relays", u"receiver-recognises", u"messages"}) {
            const QString name = QString::fromUtf16(other);
            if (parser.isSet(name))
                again += u' ' + (QStringLiteral("--") + name + u' ' + parser.value(name)).trimmed();
        }
        sheet.notes << CommandLineText::tr("%1, shortest counterexample (to reproduce: %2):")
                               .arg(verdictSign(one.verdict) + u' ' + verdictWord(one.verdict), again)
                           + u'\n' + storyOf(one.story.recording).join(u'\n') + u'\n' + endingOf(endOf(one.story.recording));
    }
    sheet.notes << (report.findings.isEmpty() ? CommandLineText::tr("No failures found.")
                                              : CommandLineText::tr("Schedule notation: %1").arg(scheduleSigns()));
    if (report.findings.isEmpty())
        sheet.notes << CommandLineText::tr("Random testing samples the possible runs, so it can miss a failure.");
    QTextStream out(stdout);
    print(sheet, options->format, out);
    return ExitOk;
}

} // namespace retrylab
