#include "pages/coding/editor/pythonlines.h"

#include <QStringList>

#include <algorithm>

namespace retrylab {

namespace {

class PythonLineScanner
{
public:
    /// Pass the lines in order.
    LineStart scan(const QString &line)
    {
        const QString text = line.trimmed();
        const LineStart start = !m_quote.isEmpty()                        ? LineStart::String
                                : m_depth > 0 || m_isJoined               ? LineStart::Continuation
                                : text.isEmpty() || text.startsWith(u'#') ? LineStart::Nothing
                                                                          : LineStart::Statement;
        qsizetype position = 0;
        while (position < line.size())
            position += consume(QStringView(line).sliced(position));
        m_isJoined = position > line.size();
        if (m_quote.size() == 1 && !m_isJoined)
            m_quote.clear();
        return start;
    }

private:
    /// Returns the length of the token at the start.
    qsizetype consume(QStringView rest)
    {
        const QChar first = rest.front();
        if (first == u'\\')
            return 2;
        if (!m_quote.isEmpty())
            return rest.startsWith(m_quote) ? std::exchange(m_quote, {}).size() : 1;
        if (first == u'"' || first == u'\'') {
            m_quote = QString(rest.startsWith(QString(3, first)) ? 3 : 1, first);
            return m_quote.size();
        }
        m_depth = std::max(0, m_depth + int(QStringView(u"([{").contains(first)) - int(QStringView(u")]}").contains(first)));
        return first == u'#' ? rest.size() : 1;
    }

    QString m_quote;
    int m_depth = 0;
    bool m_isJoined = false;
};

} // namespace

QList<LineStart> pythonLineStarts(const QString &code)
{
    PythonLineScanner scanner;
    QList<LineStart> starts;
    for (const QString &line : code.split(u'\n'))
        starts << scanner.scan(line);
    return starts;
}

int statementLineAt(const QString &code, int line)
{
    const QList<LineStart> starts = pythonLineStarts(code);
    const bool isBetween = starts.value(line - 1, LineStart::Nothing) == LineStart::Nothing;
    return 1 +
           int(isBetween ? starts.indexOf(LineStart::Statement, line - 1) : starts.lastIndexOf(LineStart::Statement, line - 1));
}

} // namespace retrylab
