#include "program/programcommand.h"

#include "files/typedpath.h"
#include "i18n/contexts.h"

#include <QFile>
#include <QFileInfo>
#include <QHash>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>

namespace retrylab {

namespace {

/// Where a terminal would find it.
Result<QString> programCalled(const QString &name)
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

/// What runs a source that does not say so itself.
QString interpreterOf(const QString &suffix)
{
    static const QHash<QString, QString> all{
        {QStringLiteral("py"), QStringLiteral("python3")}, {QStringLiteral("js"), QStringLiteral("node")},
        {QStringLiteral("mjs"), QStringLiteral("node")},   {QStringLiteral("sh"), QStringLiteral("sh")},
        {QStringLiteral("rb"), QStringLiteral("ruby")},    {QStringLiteral("pl"), QStringLiteral("perl")},
        {QStringLiteral("php"), QStringLiteral("php")}};
    return all.value(suffix.toLower());
}

} // namespace

Result<ProgramCommand> ProgramCommand::fromText(const QString &text)
{
    if (const QString path = pathFromText(text.trimmed()); path.contains(u' ') && QFileInfo(path).isFile())
        return fromFile(path);
    QStringList words = QProcess::splitCommand(text);
    if (words.isEmpty())
        return Error{ErrorCode::BadArgument, ProgramText::tr("No program was specified. Enter the command that starts it."), {}};
    const auto program = programCalled(words.constFirst());
    if (!program)
        return program.error();
    words.first() = *program;
    return ProgramCommand{words};
}

Result<ProgramCommand> ProgramCommand::fromFile(const QString &path)
{
    const QFileInfo info(path);
    const QString whole = info.absoluteFilePath();
    if (info.isFile() && info.isExecutable())
        return ProgramCommand{{whole}};
    const QString interpreter = interpreterOf(info.suffix());
    const auto program = programCalled(info.isFile() && !interpreter.isEmpty() ? interpreter : whole);
    if (!program)
        return program.error();
    return ProgramCommand{{*program, whole}};
}

ProgramCommand ProgramCommand::withoutShim() const
{
    static const QRegularExpression python(QStringLiteral("/python[\\d.]*$")), node(QStringLiteral("/node$"));
    const QString program = words.value(0);
    const QStringList question = program.contains(python)
                                     ? QStringList{QStringLiteral("-c"), QStringLiteral("import sys; print(sys.executable)")}
                                 : program.contains(node) ? QStringList{QStringLiteral("-p"), QStringLiteral("process.execPath")}
                                                          : QStringList();
    QFile file(program);
    if (question.isEmpty() || !file.open(QIODevice::ReadOnly) || file.read(2) != "#!")
        return *this;
    QProcess interpreter;
    interpreter.start(program, question);
    const bool isTold = interpreter.waitForFinished() && interpreter.exitStatus() == QProcess::NormalExit;
    const QString told = QFile::decodeName(interpreter.readAllStandardOutput().trimmed());
    ProgramCommand direct = *this;
    if (isTold && QFileInfo(told).isAbsolute() && QFileInfo(told).isExecutable())
        direct.words.first() = told;
    return direct;
}

QList<QByteArray> ProgramCommand::with(const QString &file, const Request &request) const
{
    QList<QByteArray> all;
    for (const QString &word : words + QStringList{file})
        all << QFile::encodeName(word);
    return all << request.scope.toUtf8() << request.rid.toUtf8() << request.payload.toUtf8();
}

QString ProgramCommand::text() const
{
    QStringList typed;
    for (QString word : words) {
        if (word.isEmpty() || word.contains(QRegularExpression(QStringLiteral("[\\s\"]"))))
            word = u'"' + word.replace(u'"', QStringLiteral("\"\"\"")) + u'"'; // As QProcess::splitCommand() reads it.
        typed << word;
    }
    return typed.join(u' ');
}

std::optional<ProgramAnswer> ProgramAnswer::in(const QByteArray &said)
{
    // Bytes stand for letters, so that places are those in the output.
    static const QRegularExpression line(QStringLiteral("^[^\\w\\n]*(?:[^\\n]*:[^\\w\\n]*)?(NEW|REPLAY|PAYLOAD_CONFLICT)(?:[^"
                                                        "\\w\\n]+(\\d{1,18}|None|null|undefined))?[^\\w\\n]*$"),
                                         QRegularExpression::MultilineOption);
    std::optional<ProgramAnswer> answer;
    for (auto all = line.globalMatch(QString::fromLatin1(said)); all.hasNext();) {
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
