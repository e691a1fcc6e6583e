#include "classroom/gradebook/gradebookfill.h"
#include "classroom/gradebook/gradebookmatch.h"
#include "classroom/gradebook/gradebookreader.h"
#include "classroom/gradebook/uploadsteps.h"
#include "classroom/grading/feedbackfolder.h"
#include "classroom/grading/gradesheet.h"
#include "classroom/grading/gradestore.h"
#include "classroom/grading/submissionreader.h"
#include "cli/handlers.h"
#include "cli/progressline.h"
#include "handlers/assignments/assignments.h"
#include "model/design/request.h"
#include "support/files/atomicwrite.h"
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

void printGrades(const QList<GradeRecord> &grades, const Invocation &call, const Options &options)
{
    if (call.has(u"bom"))
        QTextStream(stdout) << QChar(QChar::ByteOrderMark);
    const Sheet sheet = gradeSheet(grades, assignmentWithId(call.value(u"assignment")));
    options.print(options.format == Format::Csv ? forSpreadsheet(sheet) : sheet);
}

/// Released command lines keep the lenient rule.
bool usesStrictRule(const Invocation &call)
{
    return call.has(u"strict-durability") ||
           ((call.has(u"gradebook") || call.has(u"assignment")) && !call.has(u"lenient-durability"));
}

/// With a gradebook, the teacher is likely to review in the window, which then need not grade again. It has no other options.
bool sharesResults(const Invocation &call, const GradingOptions &grading)
{
    const GradingOptions usual{.request = Experiment().request};
    return call.has(u"gradebook") && grading.request == usual.request && grading.journal == usual.journal &&
           grading.seed == usual.seed;
}

GradeRecord testedRecord(const Submission &submission, const GradingOptions &grading)
{
    return recordOf(submission, gradeSubmission(submission, grading), grading.requiresStrictDurability);
}

/// Adds what the teacher has entered in the window.
void addReview(GradeRecord &record, const Review &review)
{
    record.setReview(review);
    if (review.damage)
        complain(review.damage->text());
}

struct GradebookTarget
{
    Gradebook book;
    Gradebook::Column column;
    QString path;
};

/// Finds every problem with --gradebook and --column before any program runs.
Result<GradebookTarget> gradebookTarget(const Invocation &call, const QList<Submission> &submissions, const QString &pageFolder)
{
    const QString source = pathFromText(call.value(u"gradebook")),
                  path = QDir(pageFolder).filePath(QStringLiteral("gradebook.csv"));
    const auto book = readGradebook(source);
    if (!book)
        return book.error();
    for (const Result<> &checked : {checkGradebookMatches(*book, submissions), checkGradebookTarget(source, path)}) {
        if (!checked)
            return checked.error();
    }
    const QList<Gradebook::Column> chosen = call.has(u"column") ? book->columnsNamed(call.value(u"column")) : book->columns;
    if (chosen.size() == 1 && (call.has(u"column") || !book->needsColumnChoice()))
        return GradebookTarget{*book, chosen.constFirst(), path};
    QString text = chosen.isEmpty() ? CommandLineText::tr("the gradebook has no column “%1” for scores; use one of these:")
                                          .arg(call.value(u"column"))
                                    : CommandLineText::tr("which column of the gradebook gets the scores? Add one of these:");
    for (const Gradebook::Column &column : chosen.isEmpty() ? book->columns : chosen)
        text += QStringLiteral("\n  --column \"%1\"").arg(printableText(column.title).simplified());
    if (!book->columnsWithoutPoints.isEmpty())
        text += u'\n' + columnsWithoutPointsText(*book);
    return Error{ErrorCode::BadArgument, text, {}};
}

QString noProgramAdvice(const Invocation &call, const QString &path)
{
    QStringList parts{CommandLineText::tr("no program was found in %1").arg(QDir::toNativeSeparators(path))};
    if (!call.has(u"assignment") && !call.has(u"command"))
        parts << CommandLineText::tr("for another assignment, use --assignment");
    if (!call.has(u"command") && !assignmentWithId(call.value(u"assignment")).service)
        parts << CommandLineText::tr("for languages other than Python, use --command");
    return parts.join(QStringLiteral("; "));
}

/// Grades a class, and reports the finished rows even if a signal ends the process.
class GradingRun
{
public:
    GradingRun(const Invocation &call, const Options &options, const QList<Submission> &submissions, const QString &pageFolder,
               std::optional<GradebookTarget> gradebook)
        : m_call(call), m_options(options), m_submissions(submissions), m_pageFolder(pageFolder),
          m_gradebook(std::move(gradebook)), m_pages(pageFolder)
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
            add(submission, testedRecord(submission, grading), grading);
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

    void add(const Submission &submission, const GradeRecord &grade, const GradingOptions &grading)
    {
        const std::lock_guard lock(m_mutex);
        if (m_isReported) // The signal's clean-up may have broken this test.
            return;
        const GradeStore store(*grading.assignment);
        m_grades << grade;
        m_reviews << store.readReview(submission);
        m_grades.last().setReview(m_reviews.constLast());
        if (sharesResults(m_call, grading) && grade.testStatus != Grade::Status::Error) {
            const GradingSettings settings{grading.command.trimmed(), grading.build.trimmed(), grading.mainName, grade.isStrict,
                                           grading.givesPartialCredit};
            if (const auto stored = store.writeResult(submission, grade, settings); !stored && !m_storeError)
                m_storeError = stored.error();
        }
        writePage(m_grades.constLast());
    }

    void writePage(const GradeRecord &grade)
    {
        if (const auto written = m_pages.write(grade); !written && !m_writeError)
            m_writeError = written.error();
    }

    /// Grading takes minutes, during which the teacher may have changed a review in the window.
    void reloadReviews()
    {
        QList<Review> current;
        for (qsizetype index = 0; index < m_grades.size(); ++index) {
            current << GradeStore(*m_grades[index].assignment).readReview(m_submissions[index]);
            addReview(m_grades[index], current.constLast());
        }
        if (std::exchange(m_reviews, current) == current)
            return;
        m_pages = FeedbackFolder(m_pageFolder);
        for (const GradeRecord &grade : std::as_const(m_grades))
            writePage(grade);
    }

    Result<> writeGradebook() const
    {
        if (!m_gradebook || m_grades.isEmpty())
            return Done{};
        const FilledGradebook filled = fillGradebook(m_gradebook->book, m_gradebook->column, m_submissions, m_grades);
        if (const auto written = writeWhole(m_gradebook->path, filled.file); !written)
            return written.error();
        for (const QString &line : gradebookReport(filled, m_gradebook->book, m_gradebook->column, m_gradebook->path))
            complain(line);
        if (!filled.toReview.isEmpty())
            complain(
                CommandLineText::tr("To review them, open this class in the window (Course › Class results, or Class results "
                                    "from a zip file). Then fill in the gradebook there, and use that copy instead."));
        if (filled.filled > 0)
            complain(CommandLineText::tr("To upload the copy to %1:").arg(platformTitle(m_gradebook->book.platform)) +
                     QStringLiteral("\n  ") + uploadSteps(m_gradebook->book.platform).join(QStringLiteral("\n  ")));
        return Done{};
    }

    int report()
    {
        const std::lock_guard lock(m_mutex);
        if (std::exchange(m_isReported, true))
            return ExitCouldNotRun;
        m_progress.write({});
        reloadReviews();
        printGrades(m_grades, m_call, m_options);
        std::fflush(stdout);
        complain(gradingTotalsText(m_grades, m_submissions.size()));
        if (!m_call.has(u"lenient-durability") && std::ranges::any_of(m_grades, &GradeRecord::isAtRisk))
            complain(
                CommandLineText::tr("Some programs pass only the lenient durability rule. Add --strict-durability to grade as "
                                    "the course and the window do."));
        if (const auto edited = std::ranges::count_if(m_grades, [](const GradeRecord &one) { return !one.edit.isEmpty(); }))
            complain(CommandLineText::tr("Submissions with a score or comment from the window: %1").arg(edited));
        if (m_storeError)
            complain(CommandLineText::tr("warning: %1")
                         .arg(CommandLineText::tr("Results could not be saved for the window, which will have to grade again. %1")
                                  .arg(m_storeError->text())));
        if (m_grades.size() < m_submissions.size()) {
            QStringList names;
            for (const Submission &submission : m_submissions.sliced(m_grades.size()))
                names << submission.student;
            complain(
                CommandLineText::tr("To finish, grade a folder with these students: %1").arg(names.join(QStringLiteral(", "))));
        }
        if (const auto written = writeGradebook(); !written && !m_writeError)
            m_writeError = written.error();
        const auto zip = m_pages.writeMoodleZip();
        if (m_writeError || !zip)
            return runError(m_writeError ? *m_writeError : zip.error());
        const auto errors = std::ranges::count(m_grades, Grade::Status::Error, &GradeRecord::status);
        if (errors < m_grades.size())
            complain(savedFeedbackText(m_pageFolder, m_grades.size() < m_submissions.size() ? QString() : *zip));
        return errors > 0 ? ExitCouldNotRun : ExitOk;
    }

    const Invocation &m_call;
    const Options &m_options;
    const QList<Submission> &m_submissions;
    const QString m_pageFolder;
    const std::optional<GradebookTarget> m_gradebook;
    std::mutex m_mutex;
    FeedbackFolder m_pages;
    ProgressLine m_progress;
    QList<GradeRecord> m_grades;
    QList<Review> m_reviews;           ///< One for each grade.
    std::optional<Error> m_writeError; ///< The first one.
    std::optional<Error> m_storeError; ///< The first one. The outputs are still complete, so it is only a warning.
    bool m_isReported = false;
};

} // namespace

int gradeCommand(const Invocation &call, const Options &options)
{
    if (call.has(u"bom") && options.format != Format::Csv)
        return usageError(CommandLineText::tr("--bom requires --format csv"));
    if (const QString output = call.value(u"output"); output.isEmpty() || output == u"-")
        return usageError(CommandLineText::tr("--%1: “%2” is not a folder").arg(u"output", output));
    if (call.has(u"strict-durability") && call.has(u"lenient-durability"))
        return usageError(CommandLineText::tr("use either --strict-durability or --lenient-durability"));
    if (call.has(u"column") && !call.has(u"gradebook"))
        return usageError(CommandLineText::tr("--column requires --gradebook"));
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
                                 .requiresStrictDurability = usesStrictRule(call),
                                 .givesPartialCredit = call.has(u"partial-credit"),
                                 .assignment = &assignment};
    if (const auto checked = checkGradingOptions(grading); !checked)
        return usageError(checked.error().text());
    const QString path = pathFromText(call.value(u"path")), pageFolder = pathFromText(call.value(u"output"));
    const auto found = readSubmissions(path, {}, assignment);
    if (!found)
        return runError(found.error());
    std::optional<GradebookTarget> gradebook;
    if (call.has(u"gradebook")) {
        const auto target = gradebookTarget(call, found->submissions, pageFolder);
        if (!target)
            return usageError(target.error().text());
        gradebook = *target;
    }
    if (const auto readable = GradeStore(assignment).checkReadable(); !readable)
        complain(CommandLineText::tr("warning: %1").arg(readable.error().text()));
    const auto programs = std::ranges::count_if(
        found->submissions, [&grading](const Submission &submission) { return hasProgramToRun(submission, grading); });
    if (programs == 0) {
        QList<GradeRecord> grades;
        for (const Submission &submission : found->submissions) {
            grades << testedRecord(submission, grading);
            addReview(grades.last(), GradeStore(assignment).readReview(submission));
        }
        printGrades(grades, call, options);
        complain(noProgramAdvice(call, path));
        return found->damage ? runError(*found->damage) : ExitUnexpected;
    }
    if (!confirmGrading(call, programs)) {
        complain(CommandLineText::tr("cancelled; no program was run"));
        return ExitCouldNotRun;
    }
    if (const auto created = createFolder(pageFolder); !created)
        return runError(created.error());
    const int code = GradingRun(call, options, found->submissions, pageFolder, gradebook).run(grading);
    return found->damage ? runError(*found->damage) : code;
}

} // namespace retrylab
