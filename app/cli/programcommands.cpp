#include "cli/handlers.h"
#include "cli/progressline.h"
#include "cli/workfolder.h"
#include "handlers/checks/programattack.h"
#include "handlers/report/junitreport.h"
#include "handlers/report/programsheet.h"
#include "handlers/report/programtext.h"
#include "handlers/stages/newprogram.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

QList<TracerKind> tracersNamed(const QString &choice)
{
    using enum TracerKind;
    return choice == u"seccomp" ? QList{Seccomp} : choice == u"portable" ? QList{Python, None} : ProgramAttackOptions().tracers;
}

} // namespace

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
        const auto showProgress = [&progress](const CheckResult &result) {
            progress.write(checkStatusText(result.status) + u' ' + programCheckId(result.check));
        };
        report = attackProgram({.command = *command,
                                .request = options.base.request,
                                .journal = options.base.file.journal,
                                .folder = (*folder)->path(),
                                .cutsPower = call.has(u"power-cut") || call.has(u"strict-durability"),
                                .requiresStrictDurability = call.has(u"strict-durability"),
                                .seed = quint32(call.integer(u"seed")),
                                .tracers = tracersNamed(call.value(u"tracer")),
                                .checked = showProgress});
    }
    if (call.value(u"format") == u"junit") {
        if (const auto written = writeOutput(QStringLiteral("-"), junitReport(report, command->text())); !written)
            return runError(written.error());
    } else if (!report.error && (options.format == Format::Json || options.format == Format::Csv)) {
        const Sheet failures = failureSheet(report, *command);
        options.print(options.format == Format::Csv ? withUndecidedChecks(failures, report) : failures);
    } else if (!report.error && !report.trouble) {
        options.print(checkSheet(report));
    }
    if (report.error)
        return report.error->code == ErrorCode::BadArgument ? usageError(report.error->text()) : runError(*report.error);
    if (report.trouble) {
        complain(programErrorText(*report.trouble));
        return ExitCouldNotRun;
    }
    if (!report.failures().isEmpty())
        return ExitUnexpected;
    const auto undecided = std::ranges::find_if(report.checks, &CheckResult::isUndecided);
    if (undecided != report.checks.end())
        complain(ProgramText::tr("Some checks could not be decided. %1").arg(checkDetails(*undecided).join(u' ')));
    return report.complete ? ExitOk : ExitCouldNotRun;
}

int newProgramCommand(const Invocation &call, const Options &)
{
    const auto made = makeProgram(call.value(u"new-program"), pathFromText(call.value(u"file")),
                                  call.has(u"starter") ? ProgramTemplate::Starter : ProgramTemplate::Correct);
    return made ? ExitOk : runError(made.error());
}

} // namespace retrylab
