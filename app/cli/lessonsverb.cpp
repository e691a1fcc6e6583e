#include "cli/lessonsverb.h"

#include "cli/casesverb.h"
#include "i18n/contexts.h"
#include "i18n/language.h"
#include "lessons/classsheets.h"
#include "lessons/lessoncheck.h"
#include "lessons/lessonreader.h"
#include "lessons/lessonrunner.h"
#include "lessons/tasksearch.h"

#include <QDir>
#include <QEventLoop>

namespace retrylab {

namespace {

int listLessons(const LessonShelf &shelf, Format format)
{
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
    sheet.notes << CommandLineText::tr("Level 0 is a lesson; levels 1 to 3 are exercises, from easy to hard.");
    QTextStream out(stdout);
    print(sheet, format, out);
    return shelf.errors.isEmpty() ? ExitOk : ExitUnexpected;
}

/// What a search says against the lesson's tasks. What it finds goes to out, to be written into the lesson.
QStringList searchTasks(const Lesson &lesson, WorkerPool &pool, QTextStream &out)
{
    QStringList problems;
    for (const Question &question : lesson.questions) {
        if (!question.isTask())
            continue;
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

/// Runs every lesson as a learner would, with every kill point that can be picked, and solves its tasks.
int checkLessons(const LessonShelf &shelf)
{
    QTextStream out(stdout);
    int exit = shelf.errors.isEmpty() ? ExitOk : ExitUnexpected;
    LessonRunner runner(WorkerPool::defaultProgram());
    WorkerPool pool(WorkerPool::defaultProgram(), 1, true);
    pool.forkWorkers();
    for (const Lesson &lesson : shelf.lessons) {
        QEventLoop loop;
        Findings findings;
        std::optional<Error> error;
        QObject::connect(&runner, &LessonRunner::finished, &loop, [&](const Findings &found, const std::optional<Error> &why) {
            findings = found;
            error = why;
            loop.quit();
        }, Qt::QueuedConnection);
        runner.start(runsToCheck(lesson));
        loop.exec();
        if (error) {
            complain(QStringLiteral("%1: %2").arg(lesson.id, error->text()));
            return ExitCouldNotRun;
        }
        const QStringList problems = problemsFound(lesson, findings) + searchTasks(lesson, pool, out);
        for (const QString &problem : problems)
            complain(QStringLiteral("%1: %2").arg(lesson.id, problem));
        if (problems.isEmpty())
            out << printableText(CommandLineText::tr("%1: OK").arg(lesson.id)) << Qt::endl;
        else
            exit = ExitUnexpected;
    }
    return exit;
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

/// What a class handed in. Files that a teacher should look at are told on standard error, whatever is printed.
int collectLessons(const QString &folder, const QString &what, bool hidesNames, const QList<Lesson> &lessons, Format format,
                   bool writesBom)
{
    const auto read = readClassroom(folder, lessons);
    if (!read) {
        complain(read.error().text());
        return ExitCouldNotRun;
    }
    const Classroom classroom = hidesNames ? read->withoutNames() : *read;
    for (const Classroom::Note &note : classroom.notes)
        complain(printableText(QStringLiteral("%1: %2").arg(note.file, note.text)).replace(u'\n', QChar::ReplacementCharacter));
    if (hidesNames && !read->notes.isEmpty())
        complain(CommandLineText::tr("Files to review (omit --hide-names to list them): %1").arg(read->notes.size()));
    QTextStream out(stdout);
    const Sheet sheet = what == u"learners" ? learnersSheet(classroom, lessons)
                      : what == u"answers"  ? answersSheet(classroom, lessons)
                                            : questionsSheet(classroom, lessons);
    out.setGenerateByteOrderMark(writesBom);
    print(format == Format::Table ? withShortTexts(sheet) : format == Format::Csv ? forSpreadsheet(sheet) : sheet, format, out);
    return classroom.learners.isEmpty() ? ExitUnexpected : ExitOk;
}

} // namespace

int lessonsVerb(const QStringList &arguments)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(CommandLineText::tr("Lists the lessons, validates your own lessons by running them, or "
                                                         "collects the hand-ins of a class."));
    parser.addPositionalArgument(QStringLiteral("what"), CommandLineText::tr("list, check, new or collect"), QStringLiteral("list|check|new|collect"));
    parser.addPositionalArgument(QStringLiteral("dir"), CommandLineText::tr("A lesson folder or a folder of lessons (default: the built-in lessons). For collect, a folder or zip file of hand-ins."),
                                 QStringLiteral("[DIR]"));
    parser.addOption({QStringLiteral("format"), CommandLineText::tr("Output format: table, json, csv or markdown."),
                      QStringLiteral("FORMAT"), QStringLiteral("table")});
    parser.addOption({QStringLiteral("what"), CommandLineText::tr("What collect prints: questions, learners or answers."),
                      QStringLiteral("WHAT"), QStringLiteral("questions")});
    parser.addOption({QStringLiteral("hide-names"), CommandLineText::tr("Replace names with numbers.")});
    parser.addOption({QStringLiteral("lessons"), CommandLineText::tr("Folder from which collect reads the text of your own lessons."), QStringLiteral("DIR")});
    parser.addOption({QStringLiteral("bom"), CommandLineText::tr("Starts the CSV output of collect with a UTF-8 byte-order mark, for Excel.")});
    const auto help = parser.addHelpOption();
    if (!parser.parse(arguments))
        return wrong(parser.errorText());
    if (parser.isSet(help)) {
        QTextStream(stdout) << helpOf(parser, QStringLiteral("lessons"));
        return ExitOk;
    }
    const auto format = formatFromWord(parser.value(QStringLiteral("format")));
    if (!format)
        return wrong(CommandLineText::tr("--format: invalid value “%1”; expected table, json, csv or markdown").arg(parser.value(QStringLiteral("format"))));
    const QStringList words = parser.positionalArguments();
    const QString what = words.value(0);
    const QStringList known{QStringLiteral("list"), QStringLiteral("check"), QStringLiteral("new"), QStringLiteral("collect")};
    if (words.size() > 2 || !known.contains(what) || (words.size() < 2 && (what == u"new" || what == u"collect")))
        return wrong(CommandLineText::tr("lessons takes list, check, new or collect, followed by a folder"));
    const QString tells = parser.value(QStringLiteral("what"));
    if (tells != u"questions" && tells != u"learners" && tells != u"answers")
        return wrong(CommandLineText::tr("--what: invalid value “%1”; expected questions, learners or answers").arg(tells));
    const bool writesBom = parser.isSet(QStringLiteral("bom"));
    if (writesBom && (what != u"collect" || *format != Format::Csv))
        return wrong(CommandLineText::tr("--bom requires collect with --format csv"));
    if (what == u"new") {
        const auto made = makeLesson(QDir(words[1]).absolutePath());
        if (!made)
            complain(made.error().text());
        return made ? ExitOk : ExitCouldNotRun;
    }
    if (what == u"collect") {
        QList<Lesson> lessons = readLessons(builtInLessons()).lessons;
        if (parser.isSet(QStringLiteral("lessons")))
            lessons = readLessons(QDir(parser.value(QStringLiteral("lessons"))).absolutePath()).lessons + lessons;
        return collectLessons(QDir(words[1]).absolutePath(), tells, parser.isSet(QStringLiteral("hide-names")), lessons, *format,
                              writesBom);
    }
    const LessonShelf shelf = readLessons(words.size() > 1 ? QDir(words[1]).absolutePath() : builtInLessons());
    for (const Error &error : shelf.errors)
        complain(error.text());
    return what == u"list" ? listLessons(shelf, *format) : checkLessons(shelf);
}

} // namespace retrylab
