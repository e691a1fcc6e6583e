#include "classroom/grading/feedbackfolder.h"
#include "classroom/grading/gradesheet.h"
#include "classroom/grading/gradetext.h"
#include "classroom/grading/submissionreader.h"
#include "cli/handlers.h"
#include "cli/progressline.h"
#include "handlers/assignments/assignments.h"
#include "model/design/request.h"
#include "support/files/typedpath.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"
#include "support/platform/termination.h"

#include <QDir>
#include <QTextStream>

#include <algorithm>
#include <cstdio>
#include <mutex>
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

void printGrades(const QList<Grade> &grades, const Invocation &call, const Options &options)
{
    if (call.has(u"bom"))
        QTextStream(stdout) << QChar(QChar::ByteOrderMark);
    const Sheet sheet = gradeSheet(grades, true, assignmentWithId(call.value(u"assignment")));
    options.print(options.format == Format::Csv ? forSpreadsheet(sheet) : sheet);
}

/// Grades a class, and reports the finished rows even if a signal ends the process.
class GradingRun
{
public:
    GradingRun(const Invocation &call, const Options &options, const QList<Submission> &submissions, const QString &pageFolder)
        : m_call(call), m_options(options), m_submissions(submissions), m_pageFolder(pageFolder), m_pages(pageFolder)
    {
        setInterruptReport([this] { report(); });
    }
    ~GradingRun() { setInterruptReport({}); }
    Q_DISABLE_COPY_MOVE(GradingRun)

    /// Returns the exit code.
    int run(GradingOptions grading)
    {
        const QList<ProgramCheck> all = grading.assignment->checks();
        for (const Submission &submission : m_submissions) {
            qsizetype checks = 0;
            grading.checked = [&](const CheckResult &result) {
                checks = result.check == all.constFirst() ? 1 : std::min(checks + 1, all.size());
                showProgress(submission, checks, all.size());
            };
            showProgress(submission, 0, all.size());
            add(gradeSubmission(submission, grading));
        }
        return report();
    }

private:
    void showProgress(const Submission &submission, qsizetype checks, qsizetype allChecks)
    {
        constexpr qsizetype kShownName = 20; // The line must not wrap.
        const std::lock_guard lock(m_mutex);
        if (m_isReported)
            return;
        m_progress.write(CommandLineText::tr("grading %1 of %2: %3")
                             .arg(QString::number(m_grades.size() + 1), QString::number(m_submissions.size()),
                                  inOneLine(submission.student, kShownName)) +
                         QStringLiteral(" (%1/%2)").arg(checks).arg(allChecks));
    }

    void add(const Grade &grade)
    {
        const std::lock_guard lock(m_mutex);
        if (m_isReported) // The signal's clean-up may have broken this test.
            return;
        m_grades << grade;
        if (const auto written = m_pages.write(grade); !written && !m_writeError)
            m_writeError = written.error();
    }

    int report()
    {
        const std::lock_guard lock(m_mutex);
        if (std::exchange(m_isReported, true))
            return ExitCouldNotRun;
        m_progress.write({});
        printGrades(m_grades, m_call, m_options);
        std::fflush(stdout);
        complain(gradingTotalsText(m_grades, m_submissions.size()));
        if (m_grades.size() < m_submissions.size()) {
            QStringList names;
            for (const Submission &submission : m_submissions.sliced(m_grades.size()))
                names << submission.student;
            complain(
                CommandLineText::tr("To finish, grade a folder with these students: %1").arg(names.join(QStringLiteral(", "))));
        }
        const auto zip = m_pages.writeMoodleZip();
        if (m_writeError || !zip)
            return runError(m_writeError ? *m_writeError : zip.error());
        const auto errors = std::ranges::count(m_grades, Grade::Status::Error, &Grade::status);
        if (errors < m_grades.size())
            complain(savedFeedbackText(m_pageFolder, m_grades.size() < m_submissions.size() ? QString() : *zip));
        return errors > 0 ? ExitCouldNotRun : ExitOk;
    }

    const Invocation &m_call;
    const Options &m_options;
    const QList<Submission> &m_submissions;
    const QString m_pageFolder;
    std::mutex m_mutex;
    FeedbackFolder m_pages;
    ProgressLine m_progress;
    QList<Grade> m_grades;
    std::optional<Error> m_writeError; ///< The first one.
    bool m_isReported = false;
};

} // namespace

int gradeCommand(const Invocation &call, const Options &options)
{
    if (call.has(u"bom") && options.format != Format::Csv)
        return usageError(CommandLineText::tr("--bom requires --format csv"));
    if (const QString output = call.value(u"output"); output.isEmpty() || output == u"-")
        return usageError(CommandLineText::tr("--%1: “%2” is not a folder").arg(u"output", output));
    const Assignment &assignment = assignmentWithId(call.value(u"assignment"));
    if (assignment.service && (call.has(u"command") || call.has(u"build")))
        return usageError(
            CommandLineText::tr("the assignment %1 is Python only, so --command and --build do not apply").arg(assignment.id));
    const GradingOptions grading{.command = call.value(u"command"),
                                 .build = call.value(u"build"),
                                 .mainName = call.value(u"main"),
                                 .request = options.base.request,
                                 .journal = options.base.file.journal,
                                 .seed = quint32(call.integer(u"seed")),
                                 .requiresStrictDurability = call.has(u"strict-durability"),
                                 .assignment = &assignment};
    if (const auto checked = checkGradingOptions(grading); !checked)
        return usageError(checked.error().text());
    const QString path = pathFromText(call.value(u"path")), pageFolder = pathFromText(call.value(u"output"));
    const auto found = readSubmissions(path, {}, assignment);
    if (!found)
        return runError(found.error());
    const auto programs = std::ranges::count_if(
        found->submissions, [&grading](const Submission &submission) { return hasProgramToRun(submission, grading); });
    if (programs == 0) {
        QList<Grade> grades;
        for (const Submission &submission : found->submissions)
            grades << gradeSubmission(submission, grading);
        printGrades(grades, call, options);
        complain(CommandLineText::tr("no program was found in %1; for another assignment, use --assignment, and for languages "
                                     "other than Python, use --command")
                     .arg(QDir::toNativeSeparators(path)));
        return found->damage ? runError(*found->damage) : ExitUnexpected;
    }
    if (!confirmGrading(call, programs)) {
        complain(CommandLineText::tr("cancelled; no program was run"));
        return ExitCouldNotRun;
    }
    if (const auto created = createFolder(pageFolder); !created)
        return runError(created.error());
    const int code = GradingRun(call, options, found->submissions, pageFolder).run(grading);
    return found->damage ? runError(*found->damage) : code;
}

} // namespace retrylab
