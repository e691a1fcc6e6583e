#include "cli/handlers.h"
#include "cli/progressline.h"
#include "cli/workfolder.h"
#include "handlers/assignments/assignments.h"
#include "handlers/report/junitreport.h"
#include "handlers/report/programsheet.h"
#include "handlers/report/programtext.h"
#include "handlers/stages/handlertest.h"
#include "handlers/stages/httpexample.h"
#include "handlers/stages/newprogram.h"
#include "handlers/stages/sourcetext.h"
#include "handlers/stages/starter.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"

#include <QDir>

#include <algorithm>

namespace retrylab {

namespace {

QList<TracerKind> tracersNamed(const QString &choice)
{
    using enum TracerKind;
    return choice == u"seccomp" ? QList{Seccomp} : choice == u"portable" ? QList{Python, None} : ProgramAttackOptions().tracers;
}

/// Runs the checks and prints their results. `facts` are added to JSON. Returns the exit code.
int testAndReport(ProgramAttackOptions attack, const Invocation &call, const Options &options, const QVariantMap &facts = {})
{
    const auto folder = WorkFolder::make({});
    if (!folder)
        return runError(folder.error());

    const ProgramCommand &command = attack.command;
    ProgramReport report;
    {
        ProgressLine progress;
        attack.folder = (*folder)->path();
        attack.checked = [&progress](const CheckResult &result) {
            progress.write(checkStatusText(result) + u' ' + programCheckId(result.check));
        };
        report = attackProgram(attack);
    }
    if (call.value(u"format") == u"junit") {
        if (const auto written = writeOutput(QStringLiteral("-"), junitReport(report, command.text())); !written)
            return runError(written.error());
    } else if (!report.error && (options.format == Format::Json || options.format == Format::Csv)) {
        Sheet failures = failureSheet(report, command);
        failures.facts.insert(facts);
        options.print(options.format == Format::Csv ? withUndecidedChecks(failures, report) : failures);
    } else if (!report.error && !report.trouble) {
        options.print(checkSheet(report));
    }
    if (!report.skipped.isEmpty() && (report.trouble || options.format == Format::Csv))
        complain(skippedStatementsText(report));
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

Result<QStringList> writeNewFiles(const QString &name, const QString &path)
{
    if (name != u"http")
        return writeStarter(assignmentWithId(name), path);
    if (const auto written = writeHttpExample(path); !written)
        return written.error();
    return QStringList{path};
}

} // namespace

int attackProgramCommand(const Invocation &call, const Options &options)
{
    if (call.has(u"strict-durability") && call.has(u"lenient-durability"))
        return usageError(CommandLineText::tr("use either --strict-durability or --lenient-durability"));
    auto command = ProgramCommand::fromText(call.value(u"program"));
    if (!command)
        return usageError(command.error().text());
    if (call.has(u"unconfined"))
        command->sandbox.trust = ProgramSandbox::Trust::Full;
    return testAndReport({.command = *command,
                          .request = options.base.request,
                          .journal = options.base.file.journal,
                          .folder = {},
                          .cutsPower = true,
                          .requiresStrictDurability = !call.has(u"lenient-durability"),
                          .seed = quint32(call.integer(u"seed")),
                          .tracers = tracersNamed(call.value(u"tracer"))},
                         call, options);
}

int testFileCommand(const Invocation &call, const Options &options)
{
    const QString path = pathFromText(call.value(u"file"));
    const auto code = readSourceBytes(path);
    if (!code)
        return usageError(code.error().text());
    const QString source = QString::fromUtf8(*code);
    const Assignment &assignment = call.has(u"assignment") ? assignmentWithId(call.value(u"assignment"))
                                                           : likelyAssignmentOf(path, source);
    if (!call.has(u"assignment"))
        complain(CommandLineText::tr("testing with --assignment %1").arg(assignment.id));
    return testAndReport(courseOptions(assignment, path), call, options, {{QStringLiteral("assignment"), assignment.id}});
}

int newCommand(const Invocation &call, const Options &)
{
    const auto written = writeNewFiles(call.value(u"assignment"), pathFromText(call.value(u"file")));
    if (!written)
        return written.error().code == ErrorCode::BadArgument ? usageError(written.error().text()) : runError(written.error());
    for (const QString &path : *written)
        complain(CommandLineText::tr("wrote %1").arg(QDir::toNativeSeparators(path)));
    return ExitOk;
}

int newProgramCommand(const Invocation &call, const Options &)
{
    const auto made = makeProgram(call.value(u"new-program"), pathFromText(call.value(u"file")),
                                  call.has(u"starter") ? ProgramTemplate::Starter : ProgramTemplate::Correct);
    return made ? ExitOk : runError(made.error());
}

} // namespace retrylab
