#include "classroom/results/classsheets.h"
#include "cli/handlers.h"
#include "cli/nameencodingoption.h"
#include "course/lessons/course.h"
#include "course/lessons/lessoncheck.h"
#include "course/lessons/lessonreader.h"
#include "course/lessons/lessonrunner.h"
#include "course/puzzles/puzzlecheck.h"
#include "course/puzzles/tasksearch.h"
#include "support/base/parallel.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QDir>
#include <QEventLoop>

#include <atomic>
#include <functional>

namespace retrylab {

namespace {

LessonShelf shelfOf(const Invocation &call)
{
    LessonShelf shelf = readLessons(call.has(u"path") ? QDir(call.value(u"path")).absolutePath() : builtInLessons());
    for (const Error &error : std::as_const(shelf.errors))
        complain(error.text());
    return shelf;
}

QStringList checkBreakTask(const Lesson &lesson, const Question &question, WorkerPool &pool, QTextStream &out)
{
    const PuzzleCheckOptions options;
    const PuzzleReport report = checkPuzzle(lesson, question, pool, options);
    if (report.shortest) {
        const QString fields = QStringLiteral("\"acts\": %1, \"play\": \"%2\"").arg(report.lowerBound).arg(puzzleMovesText(report.shortest->moves));
        out << CommandLineText::tr("%1: shortest solution to “%2”: %3").arg(printableText(lesson.id), question.id, fields) << Qt::endl;
    }
    if (report.problems.isEmpty()) {
        out << CommandLineText::tr("%1: decisions needed: at least %2; random plays won: %3 of %4")
                   .arg(printableText(lesson.id), QString::number(report.lowerBound), QString::number(report.randomWins),
                        QString::number(options.randomPlays))
            << Qt::endl;
    }
    return report.problems;
}

/// What a search says against the lesson's tasks. What it finds goes to out, to be written into the lesson.
QStringList searchTasks(const Lesson &lesson, WorkerPool &pool, QTextStream &out)
{
    QStringList problems;
    for (const Question &question : lesson.questions) {
        if (!question.isTask())
            continue;
        if (question.kind == Question::Kind::Break) {
            problems += checkBreakTask(lesson, question, pool, out);
            continue;
        }
        TaskSearch search(lesson, question, pool);
        QEventLoop loop;
        QObject::connect(&search, &TaskSearch::finished, &loop, [&](const QString &problem, const QString &shortest) {
            if (!problem.isEmpty())
                problems << problem;
            if (!shortest.isEmpty())
                out << CommandLineText::tr("%1: shortest solution to “%2”: %3").arg(printableText(lesson.id), question.id, shortest) << Qt::endl;
            loop.quit();
        }, Qt::QueuedConnection);
        search.start();
        loop.exec();
    }
    return problems;
}

struct LessonCheck
{
    QStringList problems;
    QString output;
};

Result<LessonCheck> checkLesson(const Lesson &lesson)
{
    QEventLoop loop; // It gives a new thread the event dispatcher that the workers need.
    LessonRunner runner(WorkerPool::defaultProgram());
    Result<Findings> findings = Findings();
    const auto finish = [&](const Findings &found, const std::optional<Error> &error) {
        findings = error ? Result<Findings>(*error) : found;
        loop.quit();
    };
    QObject::connect(&runner, &LessonRunner::finished, &loop, finish, Qt::QueuedConnection);
    runner.start(runsToCheck(lesson));
    loop.exec();
    if (!findings)
        return findings.error();
    WorkerPool pool(WorkerPool::defaultProgram(), 1, true);
    pool.forkWorkers();
    LessonCheck check;
    QTextStream out(&check.output);
    check.problems = problemsFound(lesson, *findings) + searchTasks(lesson, pool, out);
    if (check.problems.isEmpty())
        out << printableText(CommandLineText::tr("%1: OK").arg(lesson.id)) << Qt::endl;
    return check;
}

/// In a terminal, a question is known by its beginning.
Sheet withShortTexts(Sheet sheet)
{
    constexpr qsizetype kMost = 48;
    for (QVariantList &row : sheet.rows) {
        for (qsizetype column = 0; column < row.size(); ++column) {
            if (const QString &key = sheet.columns[column].key; key == u"learner" || key == u"file")
                continue; // These may differ only at the end.
            QVariant &cell = row[column];
            if (const QString text = cell.toString(); text.size() > kMost)
                cell = text.left(kMost - 1).trimmed() + u'…';
        }
    }
    return sheet;
}

} // namespace

int lessonsListCommand(const Invocation &call, const Options &options)
{
    const LessonShelf shelf = shelfOf(call);
    using For = Sheet::For;
    Sheet sheet;
    sheet.name = QStringLiteral("lessons");
    sheet.columns = {{QStringLiteral("id"), CommandLineText::tr("lesson"), For::All},
                     {QStringLiteral("title"), CommandLineText::tr("description"), For::All},
                     {QStringLiteral("level"), CommandLineText::tr("level"), For::All},
                     {QStringLiteral("questions"), CommandLineText::tr("questions"), For::All}};
    for (const Lesson &lesson : shelf.lessons) {
        sheet.rows.append({lesson.id, lesson.proseIn(Language::current()).title, lesson.level, int(lesson.questions.size())});
    }
    sheet.notes << CommandLineText::tr("Levels 1 to 3 are exercises, from easy to hard. Lessons and tasks have level 0.");
    options.print(sheet);
    return shelf.errors.isEmpty() ? ExitOk : ExitUnexpected;
}

/// Runs every lesson as a learner would, with every kill point that can be picked, and solves its tasks.
int lessonsCheckCommand(const Invocation &call, const Options &)
{
    const LessonShelf shelf = shelfOf(call);
    std::atomic<int> exit = shelf.errors.isEmpty() ? ExitOk : ExitUnexpected;
    const auto report = [&exit](const QString &id, const Result<LessonCheck> &check) {
        if (exit == ExitCouldNotRun)
            return;
        if (check)
            printText(check->output);
        for (const QString &problem : check ? check->problems : QStringList{check.error().text()})
            complain(QStringLiteral("%1: %2").arg(id, problem));
        if (!check || !check->problems.isEmpty())
            exit = check ? ExitUnexpected : ExitCouldNotRun;
    };
    runAndReportInOrder(shelf.lessons.size(), [&](qsizetype index) {
        const Lesson &lesson = shelf.lessons.at(index);
        return std::bind_front(report, lesson.id, exit == ExitCouldNotRun ? LessonCheck() : checkLesson(lesson));
    });
    return exit;
}

int lessonsNewCommand(const Invocation &call, const Options &)
{
    const auto made = makeLesson(QDir(call.value(u"path")).absolutePath());
    return made ? ExitOk : runError(made.error());
}

/// Files that a teacher should review are listed on standard error, whatever the output format.
int lessonsCollectCommand(const Invocation &call, const Options &options)
{
    if (call.has(u"bom") && options.format != Format::Csv)
        return usageError(CommandLineText::tr("--bom requires collect with --format csv"));
    const bool hidesNames = call.has(u"hide-names");
    QList<Lesson> lessons = courseLessons();
    if (call.has(u"lessons")) {
        const LessonShelf own = readLessons(QDir(call.value(u"lessons")).absolutePath());
        for (const Error &error : own.errors)
            complain(error.text());
        lessons = own.lessons + lessons;
    }
    const auto read = readClassroom(QDir(call.value(u"path")).absolutePath(), lessons, {}, nameEncodingOf(call));
    if (!read)
        return runError(read.error());
    if (const auto checked = checkNameEncoding(call, read->undecodedNames); !checked)
        return usageError(checked.error().text());
    const Classroom classroom = hidesNames ? read->withoutNames() : *read;
    for (const Classroom::Note &note : classroom.notes)
        complain(printableText(QStringLiteral("%1: %2").arg(note.file, note.text)).replace(u'\n', QChar::ReplacementCharacter));
    if (hidesNames && !read->notes.isEmpty())
        complain(CommandLineText::tr("Files to review (omit --hide-names to list them): %1").arg(read->notes.size()));
    const QString what = call.value(u"what");
    const Sheet sheet = what == u"learners" ? learnersSheet(classroom, lessons)
                      : what == u"answers"  ? answersSheet(classroom, lessons)
                                            : questionsSheet(classroom, lessons);
    if (call.has(u"bom"))
        QTextStream(stdout) << QChar(QChar::ByteOrderMark);
    options.print(options.format == Format::Table ? withShortTexts(sheet) : options.format == Format::Csv ? forSpreadsheet(sheet) : sheet);
    return classroom.learners.isEmpty() ? ExitUnexpected : ExitOk;
}

} // namespace retrylab
