#pragma once

#include "handlers/checks/abridgedchecks.h"
#include "handlers/checks/programattack.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/failurereport.h"
#include "handlers/report/failurestory.h"
#include "handlers/report/programtext.h"
#include "handlers/report/runtext.h"
#include "storage/labfile/scratchfolder.h"
#include "support/sample.h"
#include "support/tools.h"
#include "support/waitlimit.h"

#include <QProcess>
#include <QTemporaryDir>

namespace retrylab {

inline const QString kTestPrograms = QStringLiteral(RETRYLAB_SOURCE_DIR "/tests/programs/");
inline const QString kProgramTemplates = QStringLiteral(RETRYLAB_SOURCE_DIR "/resources/program-template/");

/// Runs a test function in two forms: abridged as its sample, and complete with --full or when it is started directly.
/// The function must be tagged EXHAUSTIVE, and cannot use another Sample. Other processes, such as the command line, are not
/// affected.
class HistorySample
{
public:
    /// The listed checks run all their histories in both forms.
    explicit HistorySample(const QList<ProgramCheck> &complete = {})
    {
        Sample forms = Sample::of({QStringLiteral("abridged")});
        forms.selects(QStringLiteral("abridged"));
        if (!forms.selects(QStringLiteral("complete")))
            m_abridged.emplace(complete);
    }

    bool isAbridged() const { return m_abridged.has_value(); }

private:
    std::optional<AbridgedChecks> m_abridged;
};

/// Fills in the command and the folder. The default request is used unless `options` has one.
inline ProgramReport testProgram(const QString &commandText, ProgramAttackOptions options = {})
{
    const auto command = ProgramCommand::fromText(commandText);
    if (!command)
        qFatal("%s", qPrintable(command.error().text()));
    const ScratchFolder folder;
    options.command.argv = command->argv;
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

/// The checks with these IDs, which are separated by spaces.
inline QList<ProgramCheck> checksNamed(const QString &ids, const Assignment &assignment = handlerAssignment())
{
    const QStringList names = ids.split(u' ', Qt::SkipEmptyParts);
    QList<ProgramCheck> checks = assignment.checks();
    checks.removeIf([&names](ProgramCheck check) { return !names.contains(programCheckId(check)); });
    if (checks.size() != names.size())
        qFatal("unknown check in \"%s\"", qPrintable(ids));
    return checks;
}

/// Runs only these checks, and one history of each of their prerequisites.
inline ProgramReport testOnly(const QString &commandText, const QList<ProgramCheck> &checks, ProgramAttackOptions options = {})
{
    options.checks = checks;
    options.cutsPower = checks.contains(ProgramCheck::PowerCut);
    if (options.cutsPower) // A power cut cannot pass without it.
        options.checks << ProgramCheck::Kill;
    for (qsizetype i = 0; i < options.checks.size(); ++i)
        options.checks += prerequisitesOf(options.checks[i]);
    const AbridgedChecks abridged(checks);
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
