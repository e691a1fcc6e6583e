#include "cli/pageverb.h"

#include "cli/casesverb.h"
#include "cli/saverun.h"
#include "cli/subcommand.h"
#include "design/design.h"
#include "files/typedpath.h"
#include "i18n/contexts.h"
#include "runfile/runfile.h"

#include <QFileInfo>

namespace retrylab {

std::optional<int> pageVerb(QStringList &arguments)
{
    QCommandLineParser parser;
    const auto help = parser.addHelpOption();
    const QCommandLineOption output({QStringLiteral("o"), QStringLiteral("output")},
                                    CommandLineText::tr("Output file, with the extension .html."), QStringLiteral("FILE"));
    parser.addOption(output);
    parser.addPositionalArgument(
        QStringLiteral("runs"),
        CommandLineText::tr(
            "check DESIGN, kill-points or schedules DESIGN, with that command's options; or a file of saved runs"),
        QStringLiteral("RUNS"));
    parser.setApplicationDescription(CommandLineText::tr(
        "Exports runs as a self-contained web page in English and Korean. Step through them as in the window, even on a phone."));
    const Subcommand command = Subcommand::split(arguments);
    if (!parser.parse(command.pageOptions))
        return wrong(parser.errorText());
    const QString what = command.name, file = parser.value(output);
    const bool isOfVerb = what == u"check" || what == u"schedules" || what == u"kill-points";
    if (parser.isSet(help) && !isOfVerb) {
        QTextStream(stdout) << helpOf(parser, QStringLiteral("page"));
        return ExitOk;
    }
    if (what.isEmpty())
        return wrong(CommandLineText::tr("page takes check DESIGN, kill-points, schedules DESIGN or a file of saved runs"));
    if (findDesign(what))
        return wrong(CommandLineText::tr("to export the runs of a design, use: page check %1 -o FILE").arg(what));
    if (!isPageName(file) && !parser.isSet(help))
        return wrong(CommandLineText::tr("page requires -o FILE, with the extension .html"));
    if (!isOfVerb) {
        if (command.forwarded.size() > command.forwarded.count(QStringLiteral("--")))
            return wrong(CommandLineText::tr("page takes only one file of saved runs and -o"));
        if (const QString problem = problemOfSaveRun(file); !problem.isEmpty())
            return wrong(problem);
        // The only command whose input and output can be the same kind of file, which writeWhole() allows.
        if (const QFileInfo input(pathFromText(what)); input.exists() && input == QFileInfo(pathFromText(file)))
            return wrong(CommandLineText::tr("%1 is the input file and was not overwritten. Choose another name.").arg(file));
        const auto runs = loadRuns(pathFromText(what));
        if (!runs)
            return wrong(runs.error().text());
        return saveRuns(file, *runs) ? ExitOk : ExitCouldNotRun;
    }
    const QString request = parser.isSet(help) ? QStringLiteral("--help") : QStringLiteral("--save-run=") + file;
    arguments = QStringList{arguments.constFirst(), what, request} + command.forwarded;
    if (what == u"kill-points")
        arguments.insert(1, QStringLiteral("run"));
    return std::nullopt;
}

} // namespace retrylab
