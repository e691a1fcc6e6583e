#include "program/newprogram.h"

#include "files/atomicwrite.h"

#include <QFile>
#include <QFileInfo>
#include <QMap>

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

Result<> makeProgram(const QString &language, const QString &path)
{
    const QFileInfo existing(path);
    if (existing.exists() || existing.isSymLink())
        return Error{ErrorCode::FileExists, path, {}};
    QFile source(QStringLiteral(":/program-template/submit.") + programSuffix(language));
    if (!source.open(QIODevice::ReadOnly))
        return Error{ErrorCode::FileMissing, source.fileName(), {}};
    return writeWhole(path, source.readAll());
}

} // namespace retrylab
