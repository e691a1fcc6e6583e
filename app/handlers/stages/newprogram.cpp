#include "handlers/stages/newprogram.h"

#include "support/files/atomicwrite.h"

#include <QFile>
#include <QFileInfo>
#include <QMap>
#include <QRegularExpression>

namespace retrylab {

namespace {

const QMap<QString, QString> &templateExtensions()
{
    static const QMap<QString, QString> all{{QStringLiteral("c"), QStringLiteral("c")},
                                            {QStringLiteral("javascript"), QStringLiteral("js")},
                                            {QStringLiteral("python"), QStringLiteral("py")},
                                            {QStringLiteral("shell"), QStringLiteral("sh")}};
    return all;
}

} // namespace

QStringList programLanguages()
{
    return templateExtensions().keys();
}

QString programSuffix(const QString &language)
{
    return templateExtensions().value(language);
}

Result<> makeProgram(const QString &language, const QString &path, ProgramTemplate kind)
{
    const QString correct = QStringLiteral("submit.") + programSuffix(language);
    const QString starter = QStringLiteral("starter.") + programSuffix(language);
    return copyProgramTemplate(kind == ProgramTemplate::Starter ? starter : correct, correct, path);
}

Result<> copyProgramTemplate(const QString &templateName, const QString &usualName, const QString &path)
{
    const QFileInfo existing(path);
    if (existing.exists() || existing.isSymLink())
        return Error{ErrorCode::FileExists, path, {}};
    QFile source(QStringLiteral(":/program-template/") + templateName);
    if (!source.open(QIODevice::ReadOnly))
        return Error{ErrorCode::FileMissing, source.fileName(), {}};
    QByteArray text = source.readAll();
    static const QRegularExpression plainName(QStringLiteral("\\A[\\w.-]+\\z"));
    if (existing.fileName().contains(plainName)) // The comments show how to run it.
        text.replace(usualName.toUtf8(), existing.fileName().toUtf8());
    return writeWhole(path, text);
}

} // namespace retrylab
