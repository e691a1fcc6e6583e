#include "cli/handlers.h"
#include "cli/progressline.h"
#include "cli/workfolder.h"
#include "files/typedpath.h"
#include "i18n/contexts.h"
#include "program/newprogram.h"
#include "program/programtext.h"

namespace retrylab {

int attackProgramCommand(const Invocation &call, const Options &options)
{
    const auto command = ProgramCommand::fromText(call.value(u"program"));
    if (!command)
        return usageError(command.error().text());
    const auto folder = WorkFolder::make({});
    if (!folder)
        return runError(folder.error());
    ProgramReport report;
    {
        ProgressLine progress;
        report = attackProgram(
            {.command = *command,
             .request = options.base.request,
             .journal = options.base.file.journal,
             .folder = (*folder)->path(),
             .cutsPower = call.has(u"power-cut"),
             .progressed = [&progress](int runs) { progress.write(ProgramText::tr("Program runs: %1").arg(runs)); }});
    }
    if (report.error)
        return runError(*report.error);
    Sheet sheet = programSheet(report, *command);
    for (const ProgramFailure &one : std::as_const(report.weaknesses))
        sheet.notes << programFaultWord(one.fault) + u'\n' + storyOf(one).join(u'\n');
    sheet.notes << programSummary(report);
    options.print(sheet);
    if (report.trouble) {
        complain(programErrorText(*report.trouble));
        return ExitCouldNotRun;
    }
    return report.weaknesses.isEmpty() ? ExitOk : ExitUnexpected;
}

int newProgramCommand(const Invocation &call, const Options &)
{
    const auto made = makeProgram(call.value(u"new-program"), pathFromText(call.value(u"file")));
    return made ? ExitOk : runError(made.error());
}

} // namespace retrylab
