#pragma once

#include "handlers/checks/programattack.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/failuretext.h"
#include "handlers/report/programtext.h"
#include "support/tools.h"
#include "support/waitlimit.h"

#include <QProcess>
#include <QTemporaryDir>

namespace retrylab {

inline const QString kTestPrograms = QStringLiteral(RETRYLAB_SOURCE_DIR "/tests/programs/");
inline const QString kProgramTemplates = QStringLiteral(RETRYLAB_SOURCE_DIR "/resources/program-template/");

/// Fills in the command and the folder. The default request is used unless `options` has one.
inline ProgramReport testProgram(const QString &commandText, ProgramAttackOptions options = {})
{
    const auto command = ProgramCommand::fromText(commandText);
    if (!command)
        qFatal("%s", qPrintable(command.error().text()));
    const QTemporaryDir folder;
    options.command = *command;
    options.folder = folder.path();
    if (options.request.rid.isEmpty())
        options.request = {QStringLiteral("reader-1"), QStringLiteral("request-7"), QStringLiteral("report")};
    return attackProgram(options);
}

/// Skips the checks after the first that fails.
inline ProgramReport testUntilFailure(const QString &commandText, ProgramAttackOptions options = {})
{
    const auto stop = std::make_unique<std::stop_source>(); // On the stack, GCC 12 warns falsely.
    options.stop = stop->get_token();
    options.checked = [&stop](const CheckResult &result) {
        if (result.status == CheckResult::Status::Failed)
            stop->request_stop();
    };
    return testProgram(commandText, options);
}

/// For example "kill duplicate, race duplicate".
inline QString failureIds(const ProgramReport &report)
{
    QStringList all;
    for (const ProgramFailure &one : report.failures())
        all << programCheckId(one.check) + u' ' + programFaultId(one.violation.fault);
    return all.join(QStringLiteral(", "));
}

/// For example "PPF--".
inline QString stageLetters(const ProgramReport &report)
{
    QString letters;
    for (const ProgramStage stage : handlerAssignment().stages())
        letters += QLatin1Char("PF-"[int(stageStatus(report, stage))]);
    return letters;
}

/// Everything that went wrong, for a failure message.
inline QString problemsOf(const ProgramReport &report)
{
    QStringList lines{report.error ? report.error->text() : QString(),
                      report.trouble ? programErrorText(*report.trouble) : QString()};
    for (const ProgramFailure &one : report.failures())
        lines += storyOf(one);
    return lines.join(u'\n').trimmed();
}

inline void compileWithSqlite(const QString &source, const QString &executable, const QStringList &options = {})
{
    QProcess compiler;
    compiler.start(QStringLiteral("cc"), QStringList{QStringLiteral("-o"), executable, source} + options +
                                             QStringList{QStringLiteral("-lsqlite3"), QStringLiteral("-lm")});
    if (!compiler.waitForFinished(waitLimitMs()) || compiler.exitCode() != 0)
        qFatal("%s", compiler.readAllStandardError().constData());
}

} // namespace retrylab
