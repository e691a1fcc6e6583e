// retrylab: the lab on the command line. Without a verb it opens the window, which is a program of its own so that
// this one starts without loading widgets.
#include "cli/attackverb.h"
#include "cli/casesverb.h"
#include "cli/chaosverb.h"
#include "cli/codeverb.h"
#include "cli/lessonsverb.h"
#include "cli/pageverb.h"
#include "cli/powercut.h"
#include "cli/reconcileverb.h"
#include "cli/retentionverb.h"
#include "cli/saverun.h"
#include "cli/schedulesverb.h"
#include "cli/subcommand.h"
#include "cli/submitverb.h"
#include "i18n/contexts.h"
#include "i18n/language.h"
#include "labfile/labfile.h"
#include "labfile/scratchfolder.h"
#include "platform/console.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QProcess>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <tuple>

#ifdef Q_OS_UNIX
#include <poll.h>
#include <unistd.h>
#endif

using namespace retrylab;

namespace {

/// What can be asked for; a verb more is a line more.
QString overview()
{
    const std::pair<const char *, QString> lines[]{
        {"[window] [FILE]", CommandLineText::tr("open the window (with a lab file or saved runs)")},
        {"run kill-points", CommandLineText::tr("kill before COMMIT, after COMMIT, and after the effect only")},
        {"run submit", CommandLineText::tr("NEW, REPLAY, PAYLOAD_CONFLICT, then NEW after deleting records")},
        {"check DESIGN", CommandLineText::tr("try every kill point of a design and show each verdict")},
        {"run race", CommandLineText::tr("send the same request from several clients concurrently")},
        {"schedules DESIGN", CommandLineText::tr("try every interleaving of two workers, optionally with kills")},
        {"attack DESIGN", CommandLineText::tr("try every kill and interleaving; show the shortest counterexample")},
        {"attack --program CMD", CommandLineText::tr("test your own program by killing it before each file change")},
        {"chaos", CommandLineText::tr("kill at random thousands of times; show counterexamples")},
        {"run retention", CommandLineText::tr("retry after the record may have expired")},
        {"run reconcile", CommandLineText::tr("reconcile payments with records after a kill")},
        {"code DESIGN -o FILE", CommandLineText::tr("export a design as a standalone kill-and-retry program")},
        {"designs", CommandLineText::tr("list the designs and their steps")},
        {"powercut", CommandLineText::tr("simulate a power cut under a documented disk model")},
        {"lessons list", CommandLineText::tr("list the lessons and exercises")},
        {"lessons check [DIR]", CommandLineText::tr("run lessons and report any errors in them")},
        {"lessons collect DIR", CommandLineText::tr("summarise the hand-ins of a class in one table")},
        {"lessons new DIR", CommandLineText::tr("create your own lesson from a template, with a guide")},
        {"figure WHAT -o FILE", CommandLineText::tr("export a figure of a run for lecture notes")},
        {"page RUNS -o FILE", CommandLineText::tr("export runs as a web page to step through on any device")},
        {"COMMAND --help", CommandLineText::tr("show the options of a command")},
        {"--version", CommandLineText::tr("show the Retry Lab and SQLite versions")},
    };
    QString text = CommandLineText::tr("Retry Lab: when is it safe to retry?") + QStringLiteral("\n\n");
    for (const auto &[usage, about] : lines)
        text += QStringLiteral("  retrylab %1%2\n").arg(QString::fromLatin1(usage), -22).arg(about);
    return text + u'\n' + CommandLineText::tr("Designs: %1; or a design file saved from the window").arg(designIds()) + QStringLiteral("\n\n")
        + CommandLineText::tr("Exit codes: 0 success, 1 result differs from --expect, 2 invalid arguments, 3 could not run.") + u'\n';
}

/// --lang is taken first, since it decides the language of every later complaint.
/// The window keeps a choice of its own, so that it is passed on only where it was given here.
bool takeLanguage(QStringList &arguments, QStringList &given, QString &problem)
{
    QString language = Language::fromLocale();
    const QList<QStringView> takeAnyText{u"--scope", u"--rid", u"--payload", u"--title", u"--caption"};
    for (qsizetype i = 1; i < arguments.size(); ++i) {
        if (takeAnyText.contains(arguments[i])) {
            ++i; // The value may be "--lang".
            continue;
        }
        const bool joined = arguments[i].startsWith(u"--lang=");
        if (!joined && arguments[i] != u"--lang")
            continue;
        language = joined ? arguments[i].mid(7) : arguments.value(i + 1);
        arguments.remove(i, joined ? 1 : qMin<qsizetype>(2, arguments.size() - i));
        if (!Language::all().contains(language)) {
            problem = CommandLineText::tr("--lang: invalid value “%1”; expected en or ko").arg(language);
            return false;
        }
        given = {QStringLiteral("--lang"), language};
        --i;
    }
    Language::use(language);
    return true;
}

int openWindow(const QStringList &passed)
{
    const QString program = QDir(QCoreApplication::applicationDirPath()).filePath(QStringLiteral("retrylab-window"));
#ifdef Q_OS_UNIX
    QList<QByteArray> bytes{QFile::encodeName(program)};
    for (const QString &argument : passed)
        bytes << argument.toLocal8Bit();
    std::vector<char *> argv;
    for (QByteArray &one : bytes)
        argv.push_back(one.data());
    argv.push_back(nullptr);
    execv(argv[0], argv.data());
#else
    if (passed.isEmpty()) {
        if (QProcess::startDetached(program, passed))
            return ExitOk;
    } else { // It may have something to say, but has no console of its own.
        QProcess window;
        window.start(program, passed);
        if (window.waitForStarted(-1)) {
            window.waitForFinished(-1);
            QTextStream(stdout) << QString::fromUtf8(window.readAllStandardOutput());
            QTextStream(stderr) << QString::fromUtf8(window.readAllStandardError());
            return window.exitStatus() == QProcess::NormalExit ? window.exitCode() : int(ExitCouldNotRun);
        }
    }
#endif
    complain(CommandLineText::tr("could not start the window program %1").arg(program));
    return ExitCouldNotRun;
}

int listDesigns(const QStringList &arguments)
{
    QCommandLineParser parser;
    parser.addOption({QStringLiteral("format"), CommandLineText::tr("Output format: %1.").arg(formatWords()),
                      QStringLiteral("FORMAT"), QStringLiteral("table")});
    const auto help = parser.addHelpOption();
    if (!parser.parse(arguments))
        return wrong(parser.errorText());
    if (parser.isSet(help)) {
        QTextStream(stdout) << helpOf(parser, QStringLiteral("designs"));
        return ExitOk;
    }
    const auto format = formatFromWord(parser.value(QStringLiteral("format")));
    if (!format || !parser.positionalArguments().isEmpty())
        return wrong(CommandLineText::tr("designs accepts only --format with a valid output format"));
    Sheet sheet;
    sheet.name = QStringLiteral("designs");
    sheet.columns = {{QStringLiteral("id"), CommandLineText::tr("design"), Sheet::For::All},
                     {QStringLiteral("steps"), CommandLineText::tr("steps"), Sheet::For::All},
                     {QStringLiteral("title"), CommandLineText::tr("description"), Sheet::For::People}};
    for (const Design &design : builtInDesigns()) {
        QStringList steps;
        for (Step step : design.steps)
            steps << stepId(step);
        sheet.rows.append({design.id, steps.join(u' '), design.title()});
    }
    for (const DesignGroup &group : designGroups())
        sheet.notes << QStringLiteral("%1. %2 %3").arg(group.title, group.use, group.ids.join(QStringLiteral(", ")));
    QTextStream out(stdout);
    print(sheet, *format, out);
    return ExitOk;
}

/// run and check: the options are the same but for what names the experiment.
int runVerb(const QStringList &arguments, bool checks)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(checks ? CommandLineText::tr("Kills a worker at every kill point of a design and reports "
                                                                  "what remains in the database.")
                                            : CommandLineText::tr("Runs one experiment."));
    Options::declare(parser);
    const auto help = parser.addHelpOption();
    const QCommandLineOption kill(QStringLiteral("kill"),
                                  CommandLineText::tr("Use only this kill point: before-STEP, after-STEP or an index starting at 0."),
                                  QStringLiteral("POINT"));
    const QCommandLineOption inside(QStringLiteral("inside"),
                                    CommandLineText::tr("Kill before every file operation of this step, such as commit."),
                                    QStringLiteral("STEP"));
    const QCommandLineOption retryDesign(QStringLiteral("retry-design"),
                                         CommandLineText::tr("Handle the retry with a different design."), QStringLiteral("DESIGN"));
    const QCommandLineOption only(QStringLiteral("case"),
                                  CommandLineText::tr("Run only this case of kill-points: before-commit, after-commit or effect-only."),
                                  QStringLiteral("CASE"));
    if (checks) {
        parser.addPositionalArgument(QStringLiteral("design"), designArgumentText(),
                                     QStringLiteral("DESIGN"));
        parser.addOption(kill);
        parser.addOption(inside);
        parser.addOption(retryDesign);
    } else {
        parser.addPositionalArgument(QStringLiteral("experiment"), CommandLineText::tr("kill-points, submit, race, retention or reconcile"),
                                     QStringLiteral("EXPERIMENT"));
        parser.addOption(only);
    }
    // Only for the help text: it was taken before.
    parser.addOption({QStringLiteral("lang"), CommandLineText::tr("Language: en or ko."), QStringLiteral("LANGUAGE")});
    const QCommandLineOption saveRun = saveRunOption();
    parser.addOption(saveRun);
    if (!parser.parse(arguments))
        return wrong(parser.errorText());
    if (parser.isSet(help)) {
        QTextStream(stdout) << helpOf(parser, checks ? QStringLiteral("check") : QStringLiteral("run"));
        return ExitOk;
    }
    auto options = Options::read(parser);
    if (!options)
        return wrong(options.error().text());
    options->saveRun = parser.value(saveRun);
    if (const QString problem = problemOfSaveRun(options->saveRun); !problem.isEmpty())
        return wrong(problem);
    const QStringList names = parser.positionalArguments();
    if (names.size() != 1)
        return wrong(checks ? CommandLineText::tr("check takes one design: %1").arg(designIds())
                            : CommandLineText::tr("run takes one experiment: kill-points, submit, race, retention or reconcile"));
    const QString name = names.constFirst();
    if (!checks) {
        if (name == u"submit" && !parser.isSet(only) && !parser.isSet(saveRun))
            return runSubmit(*options);
        if (name != u"kill-points")
            return wrong(name == u"submit" ? CommandLineText::tr("submit does not support --case or --save-run")
                                           : CommandLineText::tr("unknown experiment “%1”; expected kill-points, submit, race, "
                                                                 "retention or reconcile").arg(name));
        QList<Case> cases = chapterCases(options->base);
        if (parser.isSet(only)) {
            const QString wanted = parser.value(only);
            cases.removeIf([&](const Case &one) { return one.id != wanted; });
            if (cases.isEmpty())
                return wrong(CommandLineText::tr("--case: invalid value “%1”; expected before-commit, after-commit or effect-only").arg(wanted));
        }
        return runCases(name, cases, *options);
    }
    Experiment base = options->base;
    const auto design = designOfArgument(name);
    if (!design)
        return wrong(design.error().text());
    base.design = *design;
    if (parser.isSet(retryDesign)) {
        const auto other = designOfArgument(parser.value(retryDesign));
        if (!other)
            return wrong(other.error().text());
        base.retryDesign = *other;
    }
    QList<Case> cases = killPointCases(base);
    if (parser.isSet(inside)) {
        const auto step = stepFromId(parser.value(inside));
        const int at = step ? int(base.design.steps.indexOf(*step)) : -1;
        if (at < 0)
            return wrong(noStepText(parser.value(inside), name, base.design));
        if (parser.isSet(kill))
            return wrong(CommandLineText::tr("--inside and --kill cannot be used together"));
        const auto ops = recordStep(base, at);
        if (!ops) {
            complain(ops.error().text());
            return ExitCouldNotRun;
        }
        cases = fileOpCases(base, at, *ops);
        if (cases.isEmpty())
            return wrong(CommandLineText::tr("--inside: step %1 of %2 does not modify any file").arg(parser.value(inside), name));
    }
    if (parser.isSet(kill)) {
        const QString point = parser.value(kill);
        const auto killed = killedAt(base, point);
        if (!killed)
            return wrong(noKillPointText(point, name, base.design));
        cases.removeIf([&](const Case &one) {
            return std::tie(one.experiment.killGap, one.experiment.relayKillGap) != std::tie(killed->killGap, killed->relayKillGap);
        });
        if (point.contains(u'-')) // No number.
            cases.first().id = point;
    }
    return runCases(QStringLiteral("check ") + name, cases, *options);
}

int obey(QStringList arguments)
{
    QStringList language;
    QString problem;
    if (!takeLanguage(arguments, language, problem))
        return wrong(problem);
    // What is not UTF-8 came through as something else, and would be taken for it without a word.
    for (qsizetype i = 1; i < arguments.size(); ++i) {
        if (arguments[i].contains(QChar::ReplacementCharacter))
            return wrong(CommandLineText::tr("“%1” is not valid UTF-8").arg(arguments[i]));
    }
    QString verb = arguments.value(1);
    if (verb == u"page") {
        arguments.removeAt(1);
        if (const auto code = pageVerb(arguments))
            return *code;
        verb = arguments.value(1);
    }
    if (verb == u"--help" || verb == u"-h" || verb == u"help") {
        QTextStream(stdout) << overview();
        return ExitOk;
    }
    if (verb == u"--version" || verb == u"-v") {
        QTextStream(stdout) << "retrylab " RETRYLAB_VERSION ", SQLite " << sqliteVersion() << '\n';
        return ExitOk;
    }
    if (verb.isEmpty())
        return openWindow(language);
    arguments.removeAt(1);
    if (verb == u"window")
        return openWindow(language + arguments.mid(1));
    if (verb == u"figure") // It paints with the window's own painters.
        return openWindow(QStringList{verb, QStringLiteral("--lang"), Language::current()} + arguments.mid(1));
    ScratchFolder::goWithSignals(); // Not before: the window program would inherit nothing of it but the pipe.
    if (verb == u"attack")
        return attackVerb(arguments);
    if (verb == u"code")
        return codeVerb(arguments);
    if (verb == u"chaos")
        return chaosVerb(arguments);
    if (verb == u"schedules")
        return schedulesVerb(arguments);
    if (verb == u"run") {
        const struct { QStringView name; int (*run)(const QStringList &); } own[]{
            {u"race", raceVerb}, {u"retention", retentionVerb}, {u"reconcile", reconcileVerb}};
        const Subcommand command = Subcommand::split(arguments);
        for (const auto &one : own) {
            if (command.name == one.name)
                return one.run(command.rest);
        }
    }
    if (verb == u"run" || verb == u"check")
        return runVerb(arguments, verb == u"check");
    if (verb == u"lessons")
        return lessonsVerb(arguments);
    if (verb == u"designs")
        return listDesigns(arguments);
    if (verb == u"powercut") {
        QTextStream out(stdout);
        QTextStream err(stderr);
        return powercut(arguments, out, err);
    }
    if (QFileInfo::exists(verb)) // A lab file or kept runs, as an argument or by a double-click.
        return openWindow(language + QStringList{verb});
    return wrong(CommandLineText::tr("unknown command “%1”; see retrylab --help").arg(verb));
}

/// As `head` goes when it has what it wanted: that is no failure of ours.
bool isReaderGone()
{
#ifdef Q_OS_UNIX
    pollfd out{STDOUT_FILENO, POLLOUT, 0};
    return poll(&out, 1, 0) == 1 && (out.revents & POLLERR);
#else
    return false;
#endif
}

} // namespace

int main(int argc, char *argv[])
{
    QCoreApplication app(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("retrylab"));
    QCoreApplication::setApplicationVersion(QStringLiteral(RETRYLAB_VERSION));
#ifdef Q_OS_UNIX
    std::signal(SIGXFSZ, SIG_IGN); // A file grown too large is an error to tell, not a reason to die.
#endif
    useUtf8Console();
    const int code = obey(QCoreApplication::arguments());
    // Whatever was printed: on a full disk it is only here that it fails.
    errno = 0;
    if (std::fflush(stdout) == 0 && !std::ferror(stdout))
        return code;
    if (isReaderGone())
        return code;
    const QString why = errno != 0 ? qt_error_string(errno) : QString();
    complain(Error{ErrorCode::CannotPrint, {}, why}.text());
    return code == ExitOk ? int(ExitCouldNotRun) : code;
}
