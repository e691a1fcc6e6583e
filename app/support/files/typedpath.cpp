#include "support/files/typedpath.h"

#include <QDir>
#include <QRegularExpression>

namespace retrylab {

QString pathFromText(const QString &typed)
{
    const bool startsWithTilde = typed == u"~" || QDir::fromNativeSeparators(typed).startsWith(u"~/");
    return QDir::cleanPath(QDir(startsWithTilde ? QDir::homePath() + typed.mid(1) : typed).absolutePath());
}

QString shellWord(const QString &word)
{
    static const QRegularExpression plain(QStringLiteral(R"(^[\w@%+=:,./-]+$)"), QRegularExpression::UseUnicodePropertiesOption);
    if (plain.match(word).hasMatch())
        return word;
#ifdef Q_OS_WIN
    return u'"' + word + u'"'; // Windows file names cannot contain double quotes.
#else
    return u'\'' + QString(word).replace(u'\'', QStringLiteral("'\\''")) + u'\'';
#endif
}

} // namespace retrylab
