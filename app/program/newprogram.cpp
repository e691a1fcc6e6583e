#include "program/newprogram.h"

#include "files/atomicwrite.h"

#include <QFile>
#include <QFileInfo>
#include <QMap>

namespace retrylab {

namespace {

const QMap<QString, QString> &endings()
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
    return endings().keys();
}

QString programSuffix(const QString &language)
{
    return endings().value(language);
}

Result<> makeProgram(const QString &language, const QString &path)
{
    const QFileInfo there(path);
    if (there.exists() || there.isSymLink())
        return Error{ErrorCode::FileExists, path, {}};
    QFile original(QStringLiteral(":/program-template/submit.") + programSuffix(language));
    if (!original.open(QIODevice::ReadOnly))
        return Error{ErrorCode::FileMissing, original.fileName(), {}};
    return writeWhole(path, original.readAll());
}

} // namespace retrylab
