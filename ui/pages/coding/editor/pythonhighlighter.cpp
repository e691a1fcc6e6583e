#include "pages/coding/editor/pythonhighlighter.h"

#include "widgets/theme.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

namespace {

/// The state of a block that ends inside a string is the index of that string's quote.
const QStringList &tripleQuotes()
{
    static const QStringList quotes{QStringLiteral("\"\"\""), QStringLiteral("'''")};
    return quotes;
}

} // namespace

void PythonHighlighter::setPalette(const QPalette &palette)
{
    const Colors &colors = colorsOf(palette);
    m_keyword.setForeground(colors.transaction);
    m_keyword.setFontWeight(QFont::Bold);
    m_string.setForeground(colors.good);
    m_sql = m_string;
    m_sql.setFontWeight(QFont::Bold);
    m_number.setForeground(colors.warn);
    m_comment.setForeground(colors.dim);
    rehighlight();
}

void PythonHighlighter::highlightBlock(const QString &text)
{
    static const QRegularExpression token(
        QStringLiteral(
            R"re((#.*)|(?:\b[rRbBfFuU]{1,2})?("""|'''|"|')|\b(\d[\w.]*)|\b(?:False|None|True|and|as|assert|async|await|)re"
            R"re(break|class|continue|def|del|elif|else|except|finally|for|from|global|if|import|in|is|lambda|)re"
            R"re(nonlocal|not|or|pass|raise|return|try|while|with|yield)\b)re"),
        QRegularExpression::UseUnicodePropertiesOption);
    setCurrentBlockState(-1);
    int position = previousBlockState() < 0 ? 0 : highlightString(text, 0, 0, tripleQuotes().at(previousBlockState()));
    for (auto found = token.match(text, position); found.hasMatch(); found = token.match(text, position)) {
        const int start = int(found.capturedStart());
        position = int(found.capturedEnd());
        if (found.hasCaptured(2))
            position = highlightString(text, start, position, found.captured(2));
        else
            setFormat(start, position - start, found.hasCaptured(1) ? m_comment : found.hasCaptured(3) ? m_number : m_keyword);
    }
}

/// `contents` is the position after the opening quote. Returns the position after the closing one, or the end of the line.
int PythonHighlighter::highlightString(const QString &text, int start, int contents, const QString &quote)
{
    static const QRegularExpression sql(QStringLiteral(
        R"(\b(?:AND|BEGIN|COMMIT|CONFLICT|CREATE|DEFERRED|DELETE|DO|EXCLUSIVE|EXISTS|FROM|IGNORE|IMMEDIATE|INSERT|INTO|KEY|NOT|)"
        R"(NOTHING|NULL|ON|OR|PRAGMA|PRIMARY|REPLACE|RETURNING|ROLLBACK|SELECT|SET|TABLE|UNIQUE|UPDATE|VALUES|WHERE)\b)"));
    const int length = int(text.size());
    int end = contents;
    while (end < length && !QStringView(text).sliced(end).startsWith(quote))
        end += text[end] == u'\\' ? 2 : 1;
    if (end >= length)
        setCurrentBlockState(int(tripleQuotes().indexOf(quote)));
    end = std::min(end + int(quote.size()), length);
    setFormat(start, end - start, m_string);
    for (auto words = sql.globalMatch(text.mid(start, end - start)); words.hasNext();) {
        const auto word = words.next();
        setFormat(start + int(word.capturedStart()), int(word.capturedLength()), m_sql);
    }
    return end;
}

} // namespace retrylab
