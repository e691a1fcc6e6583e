#include "classroom/grading/feedbackfolder.h"
#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/gradesheet.h"
#include "classroom/grading/gradetext.h"
#include "classroom/grading/submissionreader.h"
#include "cli/handlers.h"
#include "cli/progressline.h"
#include "model/design/request.h"
#include "support/files/typedpath.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QTextStream>

#include <algorithm>
#include <cstdio>
#include <optional>

#ifdef Q_OS_WIN
#include <io.h>
#else
#include <unistd.h>
#endif

namespace retrylab {

namespace {

bool canAskUser()
{
#ifdef Q_OS_WIN
    return _isatty(_fileno(stdin)) && _isatty(_fileno(stderr));
#else
    return isatty(STDIN_FILENO) && isatty(STDERR_FILENO);
#endif
}

/// Always warns. Asks only in a terminal, so that scripts need no extra option.
bool confirmGrading(const Invocation &call, qsizetype programs)
{
    complain(CommandLineText::tr("warning: %1").arg(gradingWarning()));
    if (call.has(u"yes") || !canAskUser())
        return true;
    QTextStream(stderr) << CommandLineText::tr("Programs to run: %1. Continue? [y/N]").arg(programs) << ' ';
    const QString answer = QTextStream(stdin).readLine().trimmed().toLower();
    return answer == u"y" || answer == u"yes";
}

struct GradedClass
{
    QList<Grade> grades;
    std::optional<Error> writeError; ///< The first one.
};

/// Writes each page at once, so that an interrupted run keeps the finished ones.
GradedClass gradeWithProgress(const QList<Submission> &submissions, GradingOptions options, const QString &pageFolder)
{
    constexpr qsizetype kShownName = 20; // The line must not wrap.
    GradedClass graded;
    FeedbackFolder pages(pageFolder);
    ProgressLine progress;
    for (const Submission &submission : submissions) {
        const QString position = CommandLineText::tr("grading %1 of %2: %3")
                                     .arg(QString::number(graded.grades.size() + 1), QString::number(submissions.size()),
                                          inOneLine(submission.student, kShownName));
        int checks = 0;
        options.checked = [&](const CheckResult &) {
            progress.write(position + QStringLiteral(" (%1/%2)").arg(++checks).arg(programChecks().size()));
        };
        progress.write(position);
        graded.grades << gradeSubmission(submission, options);
        const auto written = pages.write(submission.student, feedbackPage(graded.grades.constLast()));
        if (!written && !graded.writeError)
            graded.writeError = written.error();
    }
    return graded;
}

void printGrades(const QList<Grade> &grades, const Invocation &call, const Options &options)
{
    if (call.has(u"bom"))
        QTextStream(stdout) << QChar(QChar::ByteOrderMark);
    options.print(options.format == Format::Csv ? forSpreadsheet(gradeSheet(grades)) : gradeSheet(grades));
}

} // namespace

int gradeCommand(const Invocation &call, const Options &options)
{
    if (call.has(u"bom") && options.format != Format::Csv)
        return usageError(CommandLineText::tr("--bom requires --format csv"));
    if (const QString output = call.value(u"output"); output.isEmpty() || output == u"-")
        return usageError(CommandLineText::tr("--%1: “%2” is not a folder").arg(u"output", output));
    const GradingOptions grading{.command = call.value(u"command"),
                                 .build = call.value(u"build"),
                                 .mainName = call.value(u"main"),
                                 .request = options.base.request,
                                 .journal = options.base.file.journal,
                                 .seed = quint32(call.integer(u"seed"))};
    if (const auto checked = checkGradingOptions(grading); !checked)
        return usageError(checked.error().text());
    const QString path = pathFromText(call.value(u"path")), pageFolder = pathFromText(call.value(u"output"));
    const auto found = readSubmissions(path);
    if (!found)
        return runError(found.error());
    const auto programs = std::ranges::count_if(
        found->submissions, [&grading](const Submission &submission) { return hasProgramToRun(submission, grading); });
    if (programs == 0) {
        QList<Grade> grades;
        for (const Submission &submission : found->submissions)
            grades << gradeSubmission(submission, grading);
        printGrades(grades, call, options);
        complain(CommandLineText::tr("no program was found in %1; for languages other than Python, use --command")
                     .arg(QDir::toNativeSeparators(path)));
        return found->damage ? runError(*found->damage) : ExitUnexpected;
    }
    if (!confirmGrading(call, programs)) {
        complain(CommandLineText::tr("cancelled; no program was run"));
        return ExitCouldNotRun;
    }
    if (const auto created = createFolder(pageFolder); !created)
        return runError(created.error());
    const GradedClass graded = gradeWithProgress(found->submissions, grading, pageFolder);
    printGrades(graded.grades, call, options);
    if (graded.writeError)
        return runError(*graded.writeError);
    complain(CommandLineText::tr("feedback pages were saved in %1").arg(QDir::toNativeSeparators(pageFolder)));
    return found->damage ? runError(*found->damage) : ExitOk;
}

} // namespace retrylab
