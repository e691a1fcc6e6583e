#include "classroom/grading/safenames.h"

#include <QRegularExpression>
#include <QStringList>

namespace retrylab {

using namespace Qt::StringLiterals;

QString safeFileName(const QString &name)
{
    constexpr qsizetype kMaxBytes = 200, kKeptEnd = 12; // The end has the extension.
    static const QRegularExpression forbidden(uR"([<>:"/\\|?*\p{Cc}\p{Cf}]|[. ]\z)"_s);
    static const QRegularExpression device(uR"(^(?:con|prn|aux|nul|conin\$|conout\$|(?:com|lpt)[\d¹²³]) *(?:\.|\z))"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    QString safe = name;
    while (safe.toUtf8().size() > kMaxBytes)
        safe.remove(safe.size() - kKeptEnd - 1, 1);
    safe = QString::fromUtf8(safe.toUtf8()).replace(forbidden, u"_"_s); // The round trip replaces unpaired surrogates.
    return safe.isEmpty() || safe.contains(device) ? u'_' + safe : safe;
}

QString safeRelativePath(const QString &path)
{
    QStringList components;
    for (const QString &component : path.split(u'/'))
        components << safeFileName(component);
    return components.join(u'/');
}

} // namespace retrylab
