#include "classroom/grading/mainfile.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

struct SourceLanguage
{
    QStringView extensions; ///< Separated by "|", as are the tools.
    QStringView tools;
};

constexpr std::array<SourceLanguage, 12> kSourceLanguages{{
    {u"py", u"python[\\d.]*|py|pypy3?|uv"},
    {u"js|mjs|cjs|ts", u"node|deno|bun|tsx"},
    {u"c|cc|cpp|cxx", u"cc|gcc|clang|[cg]\\+\\+|clang\\+\\+"},
    {u"java", u"javac?"},
    {u"kt", u"kotlinc?"},
    {u"go", u"go"},
    {u"rs", u"rustc|cargo"},
    {u"cs", u"dotnet"},
    {u"rb", u"ruby"},
    {u"php", u"php"},
    {u"pl", u"perl"},
    {u"sh|bash", u"sh|bash"},
}};

/// Notepad appends it to "homework.py".
QString withoutTextExtension(const QString &path)
{
    return path.endsWith(u".txt", Qt::CaseInsensitive) ? path.chopped(4) : path;
}

bool isInLanguage(const QString &path, const SourceLanguage &language)
{
    return language.extensions.split(u'|').contains(QFileInfo(withoutTextExtension(path)).suffix().toLower());
}

/// Whether a file without a telling extension can be a program: with a command, any can; without, it must look like Python.
bool isUnnamedProgram(const SubmittedFile &file, bool hasCommand)
{
    static const QRegularExpression otherName(uR"((?:^|/)(?:makefile|readme|licen[cs]e|dockerfile)$)"_s,
                                              QRegularExpression::CaseInsensitiveOption),
        python(uR"(^(?:import|from)[ \t].*\b(?:sqlite3|services|sys)\b)"_s, QRegularExpression::MultilineOption);
    const bool hasExtension = !QFileInfo(file.path).suffix().isEmpty();
    if (file.path.contains(otherName) || (hasExtension && (hasCommand || withoutTextExtension(file.path) == file.path)))
        return false;
    return hasCommand || QString::fromUtf8(file.data).contains(python);
}

QString moduleNameOf(const QString &path)
{
    return QFileInfo(withoutTextExtension(path)).completeBaseName();
}

/// Lower is better. Returns kUnusualName for any other name.
constexpr qsizetype kUnusualName = 100;
qsizetype usualNameRank(const QString &path)
{
    static const QStringList names = u"submit handler main __main__ homework solution app index"_s.split(u' ');
    const qsizetype rank = names.indexOf(moduleNameOf(path).toLower());
    return rank < 0 ? kUnusualName : rank;
}

/// The module names that the files import from each other. Imports by tests do not count, because they import the main file.
QSet<QString> importedModules(const QList<SubmittedFile> &files)
{
    static const QRegularExpression statement(
        uR"(^[ \t]*(?:from[ \t]|import[ \t])[^#\n]*|\brequire(?:_relative)?[ (]+['"]\.?[^'"\n]*)"_s,
        QRegularExpression::MultilineOption);
    static const QRegularExpression separator(uR"([^\w-]+)"_s, QRegularExpression::UseUnicodePropertiesOption);
    static const QRegularExpression importedNames(uR"(^(\s*from\s+\w\S*)\s+import\b.*)"_s);
    QSet<QString> modules;
    for (const SubmittedFile &file : files) {
        if (!isSourceFile(file.path) || isSupportFile(file.path))
            continue;
        const QString ownName = moduleNameOf(file.path), text = QString::fromUtf8(file.data);
        for (auto statements = statement.globalMatch(text); statements.hasNext();) {
            // In "from db import submit", submit is probably a function.
            const QStringList words = statements.next().captured().replace(importedNames, u"\\1"_s).split(separator);
            for (const QString &word : words) {
                if (word != ownName)
                    modules << word;
            }
        }
    }
    return modules;
}

bool readsArguments(const SubmittedFile &file)
{
    return std::ranges::any_of(std::array{"argv", "argparse", "__main__", " main("},
                               [&file](const char *word) { return file.data.contains(word); });
}

QList<SubmittedFile> sourceFilesFor(const QList<SubmittedFile> &files, const QString &commands)
{
    const auto filtered = [&files](const auto &isWanted) {
        QList<SubmittedFile> wanted = files;
        wanted.removeIf([&isWanted](const SubmittedFile &file) { return !isWanted(file.path); });
        return wanted;
    };
    for (const SourceLanguage &language : kSourceLanguages) {
        const QRegularExpression tool(uR"((?:^|[\s/\\"'])(?:%1)(?:\.exe)?(?:[\s"']|$))"_s.arg(language.tools));
        if (commands.isEmpty() || commands.contains(tool)) // Python is first.
            return filtered([&language](const QString &path) { return isInLanguage(path, language); });
    }
    return filtered(isSourceFile);
}

} // namespace

bool isSourceFile(const QString &path)
{
    return std::ranges::any_of(kSourceLanguages,
                               [&path](const SourceLanguage &language) { return isInLanguage(path, language); });
}

bool hasSourceFile(const Submission &submission)
{
    return std::ranges::any_of(
        submission.files, [](const SubmittedFile &file) { return isSourceFile(file.path) || isUnnamedProgram(file, false); });
}

QString runnablePath(const QString &path, bool isPython)
{
    const QString plain = isSourceFile(path) || isPython ? withoutTextExtension(path) : path;
    return isPython && !isSourceFile(plain) ? plain + u".py"_s : plain;
}

QStringList mainFileCandidates(const QList<SubmittedFile> &files, const QString &commands)
{
    QList<SubmittedFile> sources = sourceFilesFor(files, commands.trimmed());
    if (sources.isEmpty()) {
        sources = files;
        sources.removeIf(
            [&commands](const SubmittedFile &file) { return !isUnnamedProgram(file, !commands.trimmed().isEmpty()); });
    }
    const QSet<QString> imported = importedModules(sources);
    using Rank = std::tuple<bool, bool, int, bool, qsizetype, qsizetype, qsizetype>;
    QList<std::pair<Rank, QString>> ranked;
    for (const SubmittedFile &file : sources) {
        ranked.append({{isSupportFile(file.path), imported.contains(moduleNameOf(file.path)), -file.attempt,
                        !readsArguments(file), usualNameRank(file.path), file.path.count(u'/'), -ranked.size()},
                       file.path});
    }
    std::sort(ranked.begin(), ranked.end());
    QStringList paths;
    for (const auto &candidate : std::as_const(ranked))
        paths << candidate.second;
    return paths;
}

QString findFileNamed(const QList<SubmittedFile> &files, const QString &name)
{
    for (const Qt::CaseSensitivity sensitivity : {Qt::CaseSensitive, Qt::CaseInsensitive}) {
        QString found;
        for (const SubmittedFile &file : files) {
            const bool matches = QString(u'/' + file.path).endsWith(u'/' + name, sensitivity);
            if (matches && (found.isEmpty() || file.path.size() < found.size()))
                found = file.path;
        }
        if (!found.isEmpty())
            return found;
    }
    return {};
}

bool isSingleProgram(const QList<SubmittedFile> &files)
{
    const QSet<QString> imported = importedModules(files);
    QStringList entryPoints;
    bool hasModules = false;
    for (const SubmittedFile &file : files) {
        if (!isSourceFile(file.path) || isSupportFile(file.path))
            continue;
        if (imported.contains(moduleNameOf(file.path)))
            hasModules = true;
        else
            entryPoints << file.path;
    }
    return entryPoints.size() == 1 && !entryPoints.constFirst().contains(u'/') &&
           (hasModules || usualNameRank(entryPoints.constFirst()) != kUnusualName);
}

bool isSupportFile(const QString &path)
{
    static const QRegularExpression pattern(uR"((?:^|/)(?:tests?[/_.]|(?:conftest|setup|__init__)\.py$)|[_.]tests?\.\w+$)"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    return path.contains(pattern);
}

QStringList filesUsedBy(const QString &mainFile, const QList<SubmittedFile> &files)
{
    QStringList used{mainFile};
    for (qsizetype i = 0; i < used.size(); ++i) {
        const auto importer = std::ranges::find(files, used[i], &SubmittedFile::path);
        const QSet<QString> modules = importer == files.end() ? QSet<QString>() : importedModules({*importer});
        for (const SubmittedFile &file : files) {
            if (modules.contains(moduleNameOf(file.path)) && !used.contains(file.path))
                used << file.path;
        }
    }
    return used;
}

} // namespace retrylab
