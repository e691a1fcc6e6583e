#include "cli/programverb.h"

#include "cli/casesverb.h"
#include "cli/progressline.h"
#include "files/typedpath.h"
#include "i18n/contexts.h"
#include "program/newprogram.h"
#include "program/programtext.h"

namespace retrylab {

int attackProgramVerb(const QString &program, bool cutsPower, const Options &options)
{
    const auto command = ProgramCommand::fromText(program);
    if (!command)
        return wrong(command.error().text());
    const auto folder = WorkFolder::make({});
    if (!folder) {
        complain(folder.error().text());
        return ExitCouldNotRun;
    }
    ProgramReport report;
    {
        ProgressLine progress;
        report = attackProgram(
            {.command = *command,
             .request = options.base.request,
             .journal = options.base.file.journal,
             .folder = (*folder)->path(),
             .cutsPower = cutsPower,
             .progressed = [&progress](int runs) { progress.write(ProgramText::tr("Program runs: %1").arg(runs)); }});
    }
    if (report.error) {
        complain(report.error->text());
        return ExitCouldNotRun;
    }
    Sheet sheet = programSheet(report, *command);
    for (const ProgramFailure &one : std::as_const(report.weaknesses))
        sheet.notes << programFaultWord(one.fault) + u'\n' + storyOf(one).join(u'\n');
    sheet.notes << programSummary(report);
    QTextStream out(stdout);
    print(sheet, options.format, out);
    out.flush();
    if (report.trouble) {
        complain(programErrorText(*report.trouble));
        return ExitCouldNotRun;
    }
    return report.weaknesses.isEmpty() ? ExitOk : ExitUnexpected;
}

int newProgramVerb(const QString &language, const QStringList &files)
{
    if (!programLanguages().contains(language))
        return wrong(CommandLineText::tr("--new-program: invalid value “%1”; expected one of: %2")
                         .arg(language, programLanguages().join(QStringLiteral(", "))));
    if (files.size() != 1)
        return wrong(CommandLineText::tr("--new-program takes a language and an output file"));
    const auto made = makeProgram(language, pathFromText(files.constFirst()));
    if (!made)
        complain(made.error().text());
    return made ? ExitOk : ExitCouldNotRun;
}

} // namespace retrylab
