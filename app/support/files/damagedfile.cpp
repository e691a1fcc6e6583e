#include "support/files/damagedfile.h"

#include "support/files/writeerror.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace retrylab {

namespace {

QString labelledPath(const QString &path, const QString &label)
{
    const QFileInfo info(path);
    return info.dir().filePath(QStringLiteral("%1-%2.%3").arg(info.completeBaseName(), label, info.suffix()));
}

} // namespace

QString backupPathOf(const QString &path)
{
    return labelledPath(path, QStringLiteral("backup"));
}

QString unusedPathBeside(const QString &path, QStringView label)
{
    QString unused;
    for (int number = 1; unused.isEmpty() || QFileInfo::exists(unused); ++number)
        unused = labelledPath(path, label.toString() + u'-' + QString::number(number));
    return unused;
}

Result<QString> keepOriginal(const QString &path, QStringView label)
{
    const QString kept = unusedPathBeside(path, label);
    QFile file(path);
    if (QFileInfo(path).isFile() ? file.copy(kept) : file.rename(kept))
        return kept;
    const QString cause = causeOfWriteFailure(kept, std::min<qint64>(file.size(), 1 << 20));
    return Error{ErrorCode::CannotCreate, kept, cause.isEmpty() ? file.errorString() : cause};
}

} // namespace retrylab
