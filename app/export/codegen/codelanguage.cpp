#include "export/codegen/codelanguage.h"

#include <QList>

namespace retrylab {

QString codeLanguageId(CodeLanguage language)
{
    return codeLanguageName(language).toLower();
}

std::optional<CodeLanguage> codeLanguageFromId(QStringView id)
{
    for (const CodeLanguage language : codeLanguages) {
        if (id == codeLanguageId(language))
            return language;
    }
    return std::nullopt;
}

QString codeLanguageName(CodeLanguage language)
{
    return language == CodeLanguage::Python ? QStringLiteral("Python") : QStringLiteral("JavaScript");
}

QString codeFileSuffix(CodeLanguage language)
{
    return language == CodeLanguage::Python ? QStringLiteral("py") : QStringLiteral("js");
}

std::optional<CodeLanguage> codeLanguageOfFile(const QString &path)
{
    if (path.endsWith(u".cjs", Qt::CaseInsensitive) || path.endsWith(u".mjs", Qt::CaseInsensitive))
        return CodeLanguage::JavaScript;
    for (const CodeLanguage language : codeLanguages) {
        if (path.endsWith(u'.' + codeFileSuffix(language), Qt::CaseInsensitive))
            return language;
    }
    return std::nullopt;
}

QString codeLiteral(const QString &text, CodeLanguage language)
{
    QString literal(u'"');
    for (const char32_t c : text.toUcs4()) {
        if (c == u'"' || c == u'\\')
            literal += u'\\' + QChar(char16_t(c));
        else if (QChar::isPrint(c))
            literal += QString::fromUcs4(&c, 1);
        else if (c <= 0xffff)
            literal += QStringLiteral("\\u%1").arg(uint(c), 4, 16, QChar(u'0'));
        else
            literal += QString(language == CodeLanguage::Python ? QStringLiteral("\\U%1") : QStringLiteral("\\u{%1}"))
                           .arg(uint(c), 8, 16, QChar(u'0'));
    }
    return literal + u'"';
}

} // namespace retrylab
