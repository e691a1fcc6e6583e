#include "cli/options.h"

#include "cli/invocation.h"
#include "cli/output.h"
#include "cli/progressline.h"
#include "cli/replacing.h"
#include "cli/saverun.h"
#include "cli/suggestion.h"
#include "cli/textlayout.h"
#include "export/sheet/labsheets.h"
#include "export/sheet/searchsheets.h"
#include "handlers/tracing/programcommand.h"
#include "model/design/designfile.h"
#include "model/experiment/experimentfields.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <cstdio>

namespace retrylab {

namespace {

std::optional<Counts> countsFromText(const QString &text)
{
    const QStringList parts = text.split(u',');
    bool jobsOk = false, recordsOk = false;
    const Counts counts{parts.value(0).toLongLong(&jobsOk), parts.value(1).toLongLong(&recordsOk)};
    const bool isValid = parts.size() == 2 && jobsOk && recordsOk && counts.jobs >= 0 && counts.records >= 0;
    return isValid ? std::optional(counts) : std::nullopt;
}

/// Blocks until the writer closes the pipe, which is why loadDesign() refuses pipes.
Result<Design> readDesignFromPipe(const QString &argument)
{
    QFile file(argument);
    if (!(argument == u"-" ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly)))
        return Error{ErrorCode::FileNotReadable, argument, file.errorString()};
    auto design = readDesign(file.read(maxDesignFileBytes + 1));
    if (!design)
        return badArgument(argument + QStringLiteral(": ") + design.error().text());
    if (const auto problem = problemOf(*design))
        return badArgument(argument + QStringLiteral(": ") + problem->text());
    return design;
}

} // namespace

Error badArgument(const QString &why)
{
    return {ErrorCode::BadArgument, why, {}};
}

Result<Design> readDesignArgument(const QString &argument)
{
    if (const Design *builtIn = findDesign(argument))
        return *builtIn;
    const QFileInfo file(pathFromText(argument));
    const bool exists = !argument.isEmpty() && file.exists();
    if (argument == u"-" || (exists && !file.isFile() && !file.isDir()))
        return readDesignFromPipe(argument);
    auto design = designOfArgument(argument);
    if (design || argument.endsWith(u".json", Qt::CaseInsensitive))
        return design;
    if (!exists)
        return badArgument(withSuggestion(CommandLineText::tr("unknown design “%1”").arg(argument),
                                          closestWord(argument, designIds().split(QStringLiteral(", "))),
                                          CommandLineText::tr("see retrylab %1").arg(u"designs")));
    if (const auto program = ProgramCommand::fromFile(file.filePath()); program && file.isFile())
        return badArgument(CommandLineText::tr("%1 is not a design. To test a program, use: retrylab attack --program %2")
                               .arg(argument, shellWord(program->text())));
    return design;
}

Result<Experiment> withKillOption(const Experiment &experiment, const Invocation &call)
{
    const bool acceptsNone = std::ranges::any_of(call.command().options, &Option::acceptsNone);
    if (!call.has(u"kill") || (acceptsNone && call.value(u"kill") == u"none"))
        return experiment;
    if (call.value(u"kill") == u"anywhere" && std::ranges::any_of(call.command().options, &Option::acceptsAnywhere)) {
        Experiment traffic = experiment;
        traffic.fault.place = FaultPlace::anywhere();
        return traffic;
    }
    if (const auto killed = killedAt(experiment, call.value(u"kill")))
        return *killed;
    const QString name = call.has(u"design") ? call.value(u"design") : experiment.design.id;
    return badArgument(noKillPointText(call.value(u"kill"), name, experiment.design));
}

Result<Options> Options::read(const Invocation &call)
{
    Options options;
    options.format = formatFromWord(call.value(u"format")).value_or(Format::Table);
    for (const Option &option : call.command().options) {
        if (option.field && (call.has(option.name) || !option.defaultValue.isEmpty()))
            option.field->setText(options.base, option.takesValue() ? call.value(option.name) : QStringLiteral("true"));
    }
    for (const QString &crash : {QStringLiteral("kill"), QStringLiteral("power-cut"), QStringLiteral("inside")}) {
        if (options.base.fault.losesReply && call.has(crash))
            return badArgument(CommandLineText::tr("--lost-reply and --%1 cannot be used together").arg(crash));
    }
    if (const QString problem = options.base.problem(); !problem.isEmpty())
        return badArgument(problem);

    const bool hasDesign = call.has(u"design") || !call.value(u"design").isEmpty();
    const auto design = readDesignArgument(hasDesign ? call.value(u"design") : QStringLiteral("one-commit"));
    if (!design)
        return design.error();
    options.base.design = *design;

    if (call.has(u"expect")) {
        options.expect = countsFromText(call.value(u"expect"));
        if (!options.expect)
            return badArgument(CommandLineText::tr("--expect: invalid value “%1”; expected JOBS,RECORDS, such as 1,1")
                                   .arg(call.value(u"expect")));
    }
    if (call.has(u"keep-files")) {
        const QString typed = call.value(u"keep-files");
        options.keep = pathFromText(typed);
        if (const QFileInfo folder(options.keep); typed.isEmpty() || (folder.exists() && !folder.isDir()))
            return badArgument(CommandLineText::tr("--%1: “%2” is not a folder").arg(u"keep-files", typed));
    }
    options.force = call.has(u"force");
    options.saveRun = call.value(u"save-run");
    if (call.command().words().value(0) == u"page") {
        options.page = call.value(u"output");
        options.masksPage = !call.has(u"unmasked");
        if (options.page != u"-" && !isPageName(options.page))
            return badArgument(CommandLineText::tr("page requires -o FILE, with the extension .html"));
        if (options.page == u"-" && options.saveRun == u"-")
            return badArgument(CommandLineText::tr("only one file can go to standard output"));
    }
    const OutputKind kind = call.command().name == u"page" ? OutputKind::Lecture : OutputKind::Runs;
    for (const QString &path : {options.saveRun, options.page}) {
        if (const auto allowed = checkRunsOutput(path, kind, options.force); !allowed)
            return allowed.error();
    }
    return options;
}

void Options::print(Sheet sheet, bool isSearch) const
{
    if (format == Format::Table) {
        // In a pipe, each row stays on one line for grep and awk.
        const std::optional<int> width = terminalWidth();
        sheet = withWrappedNotes(width ? withWrappedCells(sheet, *width) : sheet, width.value_or(defaultTextWidth));
    }
    const auto hidden = hideProgressLine();
    QTextStream out(saveRun == u"-" || page == u"-" ? stderr : stdout);
    if (isSearch)
        printSearch(sheet, format, out);
    else
        retrylab::print(sheet, format, out);
}

bool Options::meetsExpectation(const QString &name, const std::optional<Counts> &counts) const
{
    if (!expect || counts == expect)
        return true;
    complain(CommandLineText::tr("%1: expected %2, got %3").arg(name, countsText(expect), countsText(counts)));
    return false;
}

} // namespace retrylab
