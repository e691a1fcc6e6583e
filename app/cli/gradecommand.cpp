#include "classroom/gradebook/gradebookfill.h"
#include "classroom/gradebook/gradebookmatch.h"
#include "classroom/gradebook/gradebookreader.h"
#include "classroom/gradebook/uploadsteps.h"
#include "classroom/grading/classgrader.h"
#include "classroom/grading/classgrades.h"
#include "classroom/grading/feedbackfolder.h"
#include "classroom/grading/gradesheet.h"
#include "classroom/grading/gradestore.h"
#include "classroom/grading/submissionreader.h"
#include "cli/handlers.h"
#include "cli/nameencodingoption.h"
#include "cli/progressline.h"
#include "handlers/assignments/assignments.h"
#include "handlers/sandbox/confinement.h"
#include "model/design/request.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"
#include "support/platform/termination.h"

#include <QDir>
#include <QTextStream>

#include <algorithm>
#include <cstdio>
#include <mutex>
#include <optional>
#include <utility>

namespace retrylab {

namespace {

void printGrades(const QList<GradeRecord> &grades, const Assignment &assignment, const Invocation &call, const Options &options)
{
    if (call.has(u"bom"))
        QTextStream(stdout) << QChar(QChar::ByteOrderMark);
    const Sheet sheet = gradeSheet(grades, assignment);
    options.print(options.format == Format::Csv ? forSpreadsheet(sheet) : sheet);
}

/// The options change the settings that the class already has.
GradingSettings withOptions(GradingSettings settings, const Invocation &call)
{
    if (call.has(u"command"))
        settings.command = call.value(u"command").trimmed();
    if (call.has(u"build"))
        settings.build = call.value(u"build").trimmed();
    if (call.has(u"main"))
        settings.mainName = call.value(u"main");
    if (call.has(u"strict-durability") || call.has(u"lenient-durability"))
        settings.isStrict = call.has(u"strict-durability");
    if (call.has(u"partial-credit") || call.has(u"no-partial-credit"))
        settings.givesPartialCredit = call.has(u"partial-credit");
    return settings;
}

/// Names the settings that were neither typed nor are the defaults.
void reportKeptSettings(const GradingSettings &settings, const Invocation &call, const Assignment &assignment)
{
    const GradingSettings typed = withOptions({}, call);
    QStringList kept;
    if (settings.command != typed.command)
        kept << QStringLiteral("--command \"%1\"").arg(settings.command);
    if (settings.build != typed.build)
        kept << QStringLiteral("--build \"%1\"").arg(settings.build);
    if (settings.mainName != typed.mainName)
        kept << QStringLiteral("--main \"%1\"").arg(settings.mainName);
    if (settings.isStrict != typed.isStrict && testsDurability(assignment))
        kept << QStringLiteral("--lenient-durability");
    if (settings.givesPartialCredit != typed.givesPartialCredit && !assignment.rules.isEmpty())
        kept << QStringLiteral("--no-partial-credit");
    if (!kept.isEmpty())
        complain(CommandLineText::tr("This class keeps the settings of its saved results: %1").arg(kept.join(u' ')));
}

/// With a gradebook, the teacher is likely to review in the window, which then need not grade again. It has no other options.
bool sharesResults(const Invocation &call, const GradingOptions &grading)
{
    const GradingOptions usual{.request = Experiment().request};
    return call.has(u"gradebook") && grading.request == usual.request && grading.journal == usual.journal &&
           grading.seed == usual.seed;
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
};

/// Finds every problem with --gradebook and --column before any program runs.
Result<GradebookTarget> gradebookTarget(const Invocation &call, const QList<Submission> &submissions, const QString &path)
{
    const QString source = pathFromText(call.value(u"gradebook"));
    const auto book = readGradebook(source);
    if (!book)
        return book.error();
    for (const Result<> &checked : {checkGradebookMatches(*book, submissions), checkGradebookTarget(source, path)}) {
        if (!checked)
            return checked.error();
    }
    const QList<Gradebook::Column> chosen = call.has(u"column") ? book->columnsNamed(call.value(u"column")) : book->columns;
    if (chosen.size() == 1 && (call.has(u"column") || !book->needsColumnChoice()))
        return GradebookTarget{*book, chosen.constFirst()};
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

/// The class's assignment is recognised as in the window. Only the handler can be written in another language.
const Assignment &assignmentToGrade(const Invocation &call, const QString &path)
{
    if (call.has(u"assignment") || call.has(u"command") || call.has(u"build"))
        return assignmentWithId(call.value(u"assignment"));
    const auto found = readSubmissions(path, {}, handlerAssignment(), nameEncodingOf(call));
    const Assignment &likely = found ? likelyAssignmentOf(found->submissions) : handlerAssignment();
    if (&likely != &handlerAssignment())
        complain(CommandLineText::tr("testing with --assignment %1").arg(likely.id));
    return likely;
}

/// Grades a class, and reports the finished rows even if a signal ends the process.
class GradingRun
{
public:
    GradingRun(const Invocation &call, const Options &options, const Assignment &assignment, const QList<Submission> &submissions,
               FeedbackFolder pages, std::optional<GradebookTarget> gradebook)
        : m_call(call), m_options(options), m_assignment(assignment), m_submissions(submissions),
          m_gradebook(std::move(gradebook)), m_pages(std::move(pages))
    {
        setInterruptReport([this] { report(); });
    }
    ~GradingRun() { setInterruptReport({}); }
    Q_DISABLE_COPY_MOVE(GradingRun)

    /// Returns the exit code.
    int run(const GradingOptions &grading)
    {
        const auto progress = [&](qsizetype index, int checks) {
            showProgress(m_submissions[index], checks, grading.assignment->checks().size());
        };
        const auto graded = [&](qsizetype index, const Grade &grade) {
            add(m_submissions[index], recordOf(m_submissions[index], grade, grading.requiresStrictDurability), grading);
        };
        gradeClass(m_submissions, grading, {progress, graded});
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
            const GradingSettings settings{grading.command, grading.build, grading.mainName, grade.isStrict,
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
        for (const GradeRecord &grade : std::as_const(m_grades))
            writePage(grade);
    }

    Result<> writeGradebook()
    {
        if (!m_gradebook || m_grades.isEmpty())
            return Done{};
        const FilledGradebook filled = fillGradebook(m_gradebook->book, m_gradebook->column, m_submissions, m_grades);
        if (const auto written = m_pages.writeGradebook(filled.file); !written)
            return written.error();
        for (const QString &line : gradebookReport(filled, m_gradebook->book, m_gradebook->column, m_pages.gradebookPath()))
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
        printGrades(m_grades, m_assignment, m_call, m_options);
        std::fflush(stdout);
        complain(gradingTotalsText(m_grades, m_submissions.size()));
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
            complain(m_pages.savedText(m_grades.size() < m_submissions.size() ? QString() : *zip));
        return errors > 0 ? ExitCouldNotRun : ExitOk;
    }

    const Invocation &m_call;
    const Options &m_options;
    const Assignment &m_assignment;
    const QList<Submission> &m_submissions;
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
    if (call.has(u"partial-credit") && call.has(u"no-partial-credit"))
        return usageError(CommandLineText::tr("use either --partial-credit or --no-partial-credit"));
    if (call.has(u"column") && !call.has(u"gradebook"))
        return usageError(CommandLineText::tr("--column requires --gradebook"));
    const QString path = pathFromText(call.value(u"path"));
    const Assignment &assignment = assignmentToGrade(call, path);
    if (assignment.service && (call.has(u"command") || call.has(u"build")))
        return usageError(
            CommandLineText::tr("the assignment %1 is Python only, so --command and --build do not apply").arg(assignment.id));
    const auto found = readSubmissions(path, {}, assignment, nameEncodingOf(call));
    if (!found)
        return runError(found.error());
    if (const auto checked = checkNameEncoding(call, found->undecodedNames); !checked)
        return usageError(checked.error().text());
    const GradingSettings settings = withOptions(settingsOfClass(found->submissions, assignment), call);
    reportKeptSettings(settings, call, assignment);
    const GradingOptions grading{.command = settings.command,
                                 .build = settings.build,
                                 .mainName = settings.mainName,
                                 .request = options.base.request,
                                 .journal = options.base.file.journal,
                                 .seed = quint32(call.integer(u"seed")),
                                 .requiresStrictDurability = settings.isStrict,
                                 .givesPartialCredit = settings.givesPartialCredit,
                                 .isUnconfined = call.has(u"unconfined"),
                                 .assignment = &assignment};
    if (const auto checked = checkGradingOptions(grading); !checked)
        return usageError(checked.error().text());
    const FeedbackFolder pages(pathFromText(call.value(u"output")), {path, &assignment, found->submissions},
                               call.has(u"force") ? FeedbackFolder::OtherWork::Replace : FeedbackFolder::OtherWork::Keep);
    std::optional<GradebookTarget> gradebook;
    if (call.has(u"gradebook")) {
        const auto target = gradebookTarget(call, found->submissions, pages.gradebookPath());
        if (!target)
            return usageError(target.error().text());
        gradebook = *target;
    }
    if (const auto readable = GradeStore(assignment).checkReadable(); !readable)
        complain(CommandLineText::tr("warning: %1").arg(readable.error().text()));
    const bool hasPrograms = std::ranges::any_of(
        found->submissions, [&grading](const Submission &submission) { return hasProgramToRun(submission, grading); });
    if (!hasPrograms) {
        QList<GradeRecord> grades;
        for (const Submission &submission : found->submissions) {
            grades << recordOf(submission, gradeSubmission(submission, grading), grading.requiresStrictDurability);
            addReview(grades.last(), GradeStore(assignment).readReview(submission));
        }
        printGrades(grades, assignment, call, options);
        complain(noProgramAdvice(call, path));
        return ExitUnexpected;
    }
    if (const auto checked = pages.check(gradebook.has_value()); !checked)
        return usageError(checked.error().text() + u' ' +
                          CommandLineText::tr("Choose another folder with --output, or add --force to replace files there."));
    if (!grading.isUnconfined && !canConfine())
        return usageError(
            unconfinedGradingText() + u' ' +
            CommandLineText::tr("Nothing was run. If you trust them, or this is a virtual machine, add --unconfined."));
    if (const auto claimed = pages.claim(); !claimed)
        return runError(claimed.error());
    return GradingRun(call, options, assignment, found->submissions, pages, gradebook).run(grading);
}

} // namespace retrylab
