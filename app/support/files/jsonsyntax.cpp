#include "support/files/jsonsyntax.h"

#include <QCoreApplication>
#include <QList>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

class JsonScanner
{
    Q_DECLARE_TR_FUNCTIONS(JsonSyntax)
public:
    explicit JsonScanner(QStringView text) : m_text(text) {}

    std::optional<JsonSyntaxError> scan()
    {
        if (m_text.startsWith(u"```") || m_text.contains(u"\n```"))
            return JsonSyntaxError{m_text.indexOf(u"```"),
                                   tr("the file contains a Markdown code fence (```); keep only the JSON inside it")};
        while (readToken()) {
            if (auto error = lexicalError())
                return error;
            if (auto error = acceptToken())
                return error;
        }
        if (m_open.isEmpty())
            return std::nullopt;
        return JsonSyntaxError{m_open.constLast(), tr("this %1 is never closed; add %2").arg(opener()).arg(closer())};
    }

private:
    enum class Expect { Value, Name, Colon, Comma, End };

    static bool isSpace(QChar c) { return QStringView(u" \t\r\n").contains(c); }
    static bool isPunctuation(QChar c) { return QStringView(u"{}[],:;=").contains(c); }
    QChar opener() const { return m_text[m_open.constLast()]; }
    QChar closer() const { return opener() == u'{' ? u'}' : u']'; }
    qsizetype openerLine() const { return m_text.first(m_open.constLast()).count(u'\n') + 1; }
    QStringView token() const { return m_text.sliced(m_start, m_end - m_start); }
    JsonSyntaxError here(const QString &cause) const { return {m_start, cause}; }
    JsonSyntaxError afterPrevious(const QString &cause) const { return {m_previousEnd, cause}; }

    /// A token is a punctuation mark, a string up to the end of its line, or a word. Returns false at the end of the text.
    bool readToken()
    {
        m_previousEnd = m_start = m_end;
        while (m_start < m_text.size() && isSpace(m_text[m_start]))
            ++m_start;
        if (m_start == m_text.size())
            return false;
        m_end = m_start + 1;
        m_isUnclosed = m_text[m_start] == u'"';
        if (m_isUnclosed) {
            readString();
        } else if (!isPunctuation(m_text[m_start])) {
            while (m_end < m_text.size() && !isSpace(m_text[m_end]) && !isPunctuation(m_text[m_end]) && m_text[m_end] != u'"')
                ++m_end;
        }
        return true;
    }

    void readString()
    {
        for (bool isEscaped = false; m_isUnclosed && m_end < m_text.size() && m_text[m_end] != u'\n'; ++m_end) {
            m_isUnclosed = isEscaped || m_text[m_end] != u'"';
            isEscaped = !isEscaped && m_text[m_end] == u'\\';
        }
    }

    std::optional<JsonSyntaxError> lexicalError() const
    {
        static const QRegularExpression curly(u"[\u2018-\u201f]"_s), comment(uR"(//|/\*|#)"_s), space(uR"([\p{Z}\p{Cf}])"_s);
        const bool isString = token().startsWith(u'"');
        if (isString && !m_isUnclosed)
            return followedByWord();
        const QString word = token().toString();
        if (word.contains(curly))
            return here(curlyQuotesCause());
        if (isString)
            return here(tr("this string has no closing quote (\") on its line"));
        if (word.contains(comment))
            return here(tr("JSON does not allow comments; remove the comment"));
        if (word.startsWith(u'\''))
            return here(tr("use double quotes (\") instead of single quotes (')"));
        if (word.contains(space))
            return here(tr("the line has an invisible character, such as a non-breaking space; retype its spaces"));
        return std::nullopt;
    }

    static QString curlyQuotesCause() { return tr("use straight quotes (\") instead of curly quotes (“ ”)"); }

    /// A string that runs into a word has swallowed the start of the next one, or has a quote inside it.
    std::optional<JsonSyntaxError> followedByWord() const
    {
        if (m_end == m_text.size() || !m_text[m_end].isLetterOrNumber())
            return std::nullopt;
        if (token().contains(u'”'))
            return here(curlyQuotesCause());
        if (m_expect == Expect::Name && !token().contains(u':'))
            return std::nullopt;
        return here(tr("this string lacks its closing quote, or has a quote inside it that must be written as \\\""));
    }

    std::optional<JsonSyntaxError> acceptToken()
    {
        const QChar first = token().front();
        if (m_expect == Expect::End)
            return here(tr("there is more text after the end of the JSON; check for an extra closing bracket"));
        if (m_expect == Expect::Colon) {
            m_expect = Expect::Value;
            return first == u':' ? std::nullopt : std::optional(afterPrevious(tr("a colon (:) must follow the field’s name")));
        }
        if ((first == u'}' || first == u']') && !m_open.isEmpty())
            return acceptCloser(first);
        if (m_expect == Expect::Comma)
            return acceptComma(first);
        if (first == u',' && !followsColon())
            return here(tr("there is an extra comma"));
        return m_expect == Expect::Name ? acceptName(first) : acceptValue(first);
    }

    bool followsColon() const { return m_text.first(m_previousEnd).endsWith(u':'); }

    JsonSyntaxError unclosedBracket() const
    {
        return here(tr("the %1 on line %2 must be closed with %3 first").arg(opener()).arg(openerLine()).arg(closer()));
    }

    std::optional<JsonSyntaxError> acceptCloser(QChar bracket)
    {
        if (followsColon())
            return afterPrevious(tr("a value is missing"));
        if (bracket != closer())
            return unclosedBracket();
        if (m_text.first(m_previousEnd).endsWith(u','))
            return JsonSyntaxError{m_previousEnd - 1,
                                   tr("JSON does not allow a comma before a closing bracket; remove the comma")};
        m_open.removeLast();
        endValue();
        return std::nullopt;
    }

    std::optional<JsonSyntaxError> acceptComma(QChar first)
    {
        if (first == u':' && opener() == u'[')
            return here(tr("a list cannot have named fields; check the brackets of the list on line %1").arg(openerLine()));
        if (first == u':' || first == u';' || first == u'=')
            return here(tr("expected a comma instead of “%1”").arg(first));
        if (first != u',')
            return afterPrevious(tr("a comma is missing"));
        m_expect = opener() == u'{' ? Expect::Name : Expect::Value;
        return std::nullopt;
    }

    std::optional<JsonSyntaxError> acceptName(QChar first)
    {
        if (first == u'{' && m_open.size() > 1)
            return unclosedBracket();
        if (first != u'"')
            return here(tr("expected a field’s name in double quotes"));
        m_expect = Expect::Colon;
        return std::nullopt;
    }

    std::optional<JsonSyntaxError> acceptValue(QChar first)
    {
        static const QRegularExpression literal(uR"(\A(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?)\z)"_s),
            misspelled(uR"(\A(?:true|false|null|none)\z)"_s, QRegularExpression::CaseInsensitiveOption);
        if (first == u'{' || first == u'[') {
            m_open << m_start;
            m_expect = first == u'{' ? Expect::Name : Expect::Value;
            return std::nullopt;
        }
        if (isPunctuation(first))
            return here(tr("a value is missing"));
        const QString word = first == u'"' ? QString() : token().toString();
        if (word.isEmpty() || word.contains(literal)) {
            endValue();
            return std::nullopt;
        }
        if (word.contains(misspelled))
            return here(tr("JSON spells these values true, false and null"));
        if (first.isDigit() || QStringView(u"+-.").contains(first))
            return here(tr("write a number without a unit, a separator or a leading zero, such as 3600 or 0.5"));
        return here(tr("a text value needs double quotes on both sides"));
    }

    void endValue() { m_expect = m_open.isEmpty() ? Expect::End : Expect::Comma; }

    QStringView m_text;
    qsizetype m_start = 0, m_end = 0, m_previousEnd = 0; ///< Of the current token, and of the one before it.
    bool m_isUnclosed = false;                           ///< The current token is a string without its closing quote.
    QList<qsizetype> m_open;                             ///< The offsets of the brackets that are still open.
    Expect m_expect = Expect::Value;
};

} // namespace

std::optional<JsonSyntaxError> findJsonSyntaxError(QStringView text)
{
    return JsonScanner(text).scan();
}

} // namespace retrylab
