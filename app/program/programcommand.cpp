#include "program/programcommand.h"

#include "files/typedpath.h"
#include "i18n/contexts.h"

#include <QFile>
#include <QFileInfo>
#include <QHash>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>

namespace retrylab {

namespace {

/// Resolves a name as a shell does: as a path if it contains a slash, otherwise through PATH.
Result<QString> resolveProgram(const QString &name)
{
    const QFileInfo info(name.contains(u'/') ? pathFromText(name) : QStandardPaths::findExecutable(name));
    if (info.isFile() && info.isExecutable())
        return info.absoluteFilePath();
    return Error{
        ErrorCode::BadArgument,
        QFileInfo(pathFromText(name)).isFile()
            ? ProgramText::tr("“%1” is not executable. Add its interpreter to the command, for example “python3 %1”.").arg(name)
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

Result<ProgramCommand> ProgramCommand::fromText(const QString &text)
{
    if (const QString path = pathFromText(text.trimmed()); path.contains(u' ') && QFileInfo(path).isFile())
        return fromFile(path);
    QStringList argv = splitWords(text);
    if (argv.isEmpty())
        return Error{ErrorCode::BadArgument, ProgramText::tr("No program was specified. Enter the command that starts it."), {}};
    const auto program = resolveProgram(argv.constFirst());
    if (!program)
        return program.error();
    argv.first() = *program;
    return ProgramCommand{argv};
}

Result<ProgramCommand> ProgramCommand::fromFile(const QString &path)
{
    const QFileInfo info(path);
    const QString absolutePath = info.absoluteFilePath();
    if (info.isFile() && info.isExecutable())
        return ProgramCommand{{absolutePath}};
    const QString interpreter = interpreterOf(info.suffix());
    const auto program = resolveProgram(info.isFile() && !interpreter.isEmpty() ? interpreter : absolutePath);
    if (!program)
        return program.error();
    return ProgramCommand{{*program, absolutePath}};
}

ProgramCommand ProgramCommand::withoutShim() const
{
    static const QRegularExpression python(QStringLiteral("/python[\\d.]*$")), node(QStringLiteral("/node$"));
    const QString program = argv.value(0);
    const QStringList query = program.contains(python)
                                  ? QStringList{QStringLiteral("-c"), QStringLiteral("import sys; print(sys.executable)")}
                              : program.contains(node) ? QStringList{QStringLiteral("-p"), QStringLiteral("process.execPath")}
                                                       : QStringList();
    QFile file(program);
    if (query.isEmpty() || !file.open(QIODevice::ReadOnly) || file.read(2) != "#!")
        return *this;
    QProcess interpreter;
    interpreter.start(program, query);
    const bool hasFinished = interpreter.waitForFinished() && interpreter.exitStatus() == QProcess::NormalExit;
    const QString realPath = QFile::decodeName(interpreter.readAllStandardOutput().trimmed());
    ProgramCommand direct = *this;
    if (hasFinished && QFileInfo(realPath).isAbsolute() && QFileInfo(realPath).isExecutable())
        direct.argv.first() = realPath;
    return direct;
}

QList<QByteArray> ProgramCommand::argumentsFor(const QString &file, const Request &request) const
{
    QList<QByteArray> all;
    for (const QString &word : argv + QStringList{file})
        all << QFile::encodeName(word);
    return all << request.scope.toUtf8() << request.rid.toUtf8() << request.payload.toUtf8();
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

std::optional<ProgramAnswer> ProgramAnswer::parse(const QByteArray &output)
{
    // The output is decoded as Latin-1, so match positions are byte offsets.
    static const QRegularExpression line(QStringLiteral("^[^\\w\\n]*(?:[^\\n]*:[^\\w\\n]*)?(NEW|REPLAY|PAYLOAD_CONFLICT)(?:[^"
                                                        "\\w\\n]+(\\d{1,18}|None|null|undefined))?[^\\w\\n]*$"),
                                         QRegularExpression::MultilineOption);
    static const QRegularExpression colour(QStringLiteral("\x1b\\[[0-9;]*m"));
    QString text = QString::fromLatin1(output);
    for (auto codes = colour.globalMatch(text); codes.hasNext();) {
        const auto one = codes.next();
        std::fill_n(text.begin() + one.capturedStart(), one.capturedLength(), u' ');
    }
    std::optional<ProgramAnswer> answer;
    for (auto all = line.globalMatch(text); all.hasNext();) {
        const auto one = all.next();
        Reply reply;
        reply.kind = *replyFromWord(one.captured(1));
        bool isNumber = false;
        if (const qint64 number = one.captured(2).toLongLong(&isNumber); isNumber)
            reply.result = number;
        if (reply.result.has_value() == reply.acknowledges())
            answer = ProgramAnswer{reply, std::max(one.capturedEnd(1), one.capturedEnd(2))};
    }
    return answer;
}

} // namespace retrylab
