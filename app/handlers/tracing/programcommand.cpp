#include "handlers/tracing/programcommand.h"

#include "handlers/tracing/pythonfinder.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFileInfo>
#include <QHash>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>

namespace retrylab {

namespace {

QString notExecutableText(const QString &name)
{
    const QFileInfo source(name);
    const QHash<QString, QString> compilers{{QStringLiteral("c"), QStringLiteral("cc")},
                                            {QStringLiteral("cpp"), QStringLiteral("c++")}};
    if (!compilers.contains(source.suffix())) {
        return ProgramText::tr("“%1” is not executable. Put its interpreter before it in the command, or run: %2")
            .arg(name, QStringLiteral("chmod +x ") + shellWord(name));
    }
    const QString built = source.path() + u'/' + source.completeBaseName();
    return ProgramText::tr("“%1” is not executable. Compile it, then test the result: %2")
        .arg(name, QStringLiteral("%1 %2 -lsqlite3 -o %3").arg(compilers[source.suffix()], shellWord(name), shellWord(built)));
}

/// The file that a word of a command names.
QFileInfo fileNamed(const QString &name, const QString &directory)
{
    return directory.isEmpty() || name.startsWith(u'~') ? QFileInfo(pathFromText(name)) : QFileInfo(QDir(directory), name);
}

/// Resolves a name as a shell does: as a path if it contains a slash, otherwise through PATH.
Result<QString> resolveProgram(const QString &name, const QString &directory = {})
{
    const QFileInfo file = fileNamed(name, directory);
    const bool isPath = QDir::fromNativeSeparators(name).contains(u'/');
    const QString found = QStandardPaths::findExecutable(isPath ? QDir::cleanPath(file.absoluteFilePath()) : name);
    if (QFileInfo(found).isFile())
        return QFileInfo(found).absoluteFilePath();
    if (isAnyPython(name))
        return name;
    return Error{ErrorCode::BadArgument,
                 file.isFile() ? notExecutableText(name)
                               : ProgramText::tr("Program “%1” was not found. Check the name and path.").arg(name),
                 {}};
}

/// The interpreter for a source file that is not itself executable; empty if unknown.
QString interpreterOf(const QString &suffix)
{
    static const QHash<QString, QString> all{
        {QStringLiteral("py"), QStringLiteral("python3")}, {QStringLiteral("js"), QStringLiteral("node")},
        {QStringLiteral("mjs"), QStringLiteral("node")},   {QStringLiteral("sh"), QStringLiteral("sh")},
        {QStringLiteral("rb"), QStringLiteral("ruby")},    {QStringLiteral("pl"), QStringLiteral("perl")},
        {QStringLiteral("php"), QStringLiteral("php")}};
    return all.value(suffix.toLower());
}

/// QProcess::splitCommand(), plus what people expect from a shell: a word in single quotes, and ~/ at the start of a word.
QStringList splitWords(const QString &text)
{
    static const QRegularExpression token(QStringLiteral(R"re('([^']*)'(?=\s|$)|(?:"""|"(?:"""|[^"])*"?|[^\s"])+)re"));
    QStringList words;
    for (auto tokens = token.globalMatch(text); tokens.hasNext();) {
        const auto one = tokens.next();
        const QStringList parts = one.hasCaptured(1) ? QStringList{one.captured(1)} : QProcess::splitCommand(one.captured());
        for (const QString &part : parts)
            words << (one.captured().startsWith(u"~/") ? pathFromText(part) : part);
    }
    return words;
}

} // namespace

bool isAnyPython(const QString &name)
{
    const QString stem = name.toLower().remove(QStringLiteral(".exe"));
    return stem == u"python3" || stem == u"python" || stem == u"py";
}

Result<ProgramCommand> ProgramCommand::fromText(const QString &text, const QString &directory)
{
    const QString whole = text.trimmed();
    QStringList argv = whole.contains(u' ') && fileNamed(whole, directory).isFile() ? QStringList{whole} : splitWords(text);
    if (argv.isEmpty())
        return Error{ErrorCode::BadArgument, ProgramText::tr("No program was specified. Enter the command that starts it."), {}};
    const QString name = argv.takeFirst();
    const auto program = resolveProgram(name, directory);
    if (program)
        return ProgramCommand{QStringList{*program} + argv, directory};
    const QFileInfo file = fileNamed(name, directory);
    if (!file.isFile() || (!file.isExecutable() && interpreterOf(file.suffix()).isEmpty()))
        return program.error();
    const auto script = fromFile(file.filePath());
    if (!script)
        return script.error();
    return ProgramCommand{script->argv + argv, directory};
}

Result<ProgramCommand> ProgramCommand::fromFile(const QString &path)
{
    const QFileInfo info(path);
    const QString absolutePath = info.absoluteFilePath();
    if (info.isFile() && info.isExecutable())
        return ProgramCommand{{absolutePath}};
    QString interpreter = interpreterOf(info.suffix());
    if (const QString own = virtualEnvironmentIn(info.absolutePath()); isAnyPython(interpreter) && !own.isEmpty())
        interpreter = own;
    const auto program = resolveProgram(info.isFile() && !interpreter.isEmpty() ? interpreter : absolutePath);
    if (!program)
        return program.error();
    return ProgramCommand{{*program, absolutePath}};
}

QString ProgramCommand::text() const
{
    QStringList typed;
    for (QString word : argv) {
        if (word.isEmpty() || word.contains(QRegularExpression(QStringLiteral("^[~']|[\\s\"]"))))
            word = u'"' + word.replace(u'"', QStringLiteral("\"\"\"")) + u'"'; // QProcess::splitCommand() syntax.
        typed << word;
    }
    return typed.join(u' ');
}

} // namespace retrylab
