#include "classroom/gradebook/csvtable.h"

#include "support/files/textfile.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>
#include <QStringDecoder>

#include <algorithm>
#include <array>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr char kUtf8Mark[] = "\xEF\xBB\xBF";

/// A Western Excel saves in Windows-1252. Its accented letters stand alone, unlike the letters of other scripts.
Result<QString> spreadsheetText(const QByteArray &bytes)
{
    static const QRegularExpression otherScript(uR"([\x80-\xff]{3})"_s), beyondLatin1(uR"([\x80-\x9f])"_s);
    auto text = decodedText(bytes);
    const QString latin = text ? QString() : QString::fromLatin1(bytes);
    if (text || latin.contains(otherScript))
        return text;
    if (!latin.contains(beyondLatin1))
        return latin;
    QStringDecoder western("windows-1252"); // Available only if Qt was built with ICU.
    if (!western.isValid())
        return text;
    return QString(western(bytes));
}

QChar separatorOfHeader(const QString &text)
{
    static const QRegularExpression quoted(uR"("[^"]*")"_s), lineEnd(uR"([\r\n])"_s);
    const QString header = text.left(100'000).remove(quoted).section(lineEnd, 0, 0);
    return std::ranges::max(std::array{u',', u';', u'\t'}, {}, [&header](char16_t one) { return header.count(QChar(one)); });
}

} // namespace

Result<CsvTable> CsvTable::parse(const QByteArray &bytes)
{
    if (bytes.startsWith("PK\3\4") || bytes.startsWith("\xD0\xCF\x11\xE0"))
        return Error{
            ErrorCode::BadArgument, ProgramText::tr("It is not a CSV file. In your spreadsheet, save it as CSV UTF-8."), {}};
    auto text = spreadsheetText(bytes);
    if (!text)
        return text.error();
    CsvTable table;
    table.m_hasByteOrderMark = text->toUtf8() != bytes;
    static const QRegularExpression separatorLine(uR"(\A"?sep=."?\r?\n)"_s); // A hint for Excel, which no importer accepts.
    text->remove(separatorLine);
    table.m_separator = separatorOfHeader(*text);
    if (const auto split = table.split(*text); !split)
        return split.error();
    return table;
}

Result<> CsvTable::split(QStringView text)
{
    qsizetype at = 0;
    const auto skip = [&](QStringView expected) {
        const bool matches = text.sliced(at).startsWith(expected);
        at += matches ? expected.size() : 0;
        return matches;
    };
    m_rows.emplaceBack();
    for (;;) {
        Cell cell{.isQuoted = skip(u"\"")};
        for (bool isOpen = cell.isQuoted; isOpen;) {
            const qsizetype quote = text.indexOf(u'"', at);
            if (quote < 0)
                return Error{
                    ErrorCode::BadArgument, ProgramText::tr("Row %1 has an unclosed quotation mark.").arg(m_rows.size()), {}};
            cell.text += text.sliced(at, quote - at);
            at = quote + 1;
            isOpen = skip(u"\"");
            cell.text += isOpen ? u"\""_s : QString();
        }
        while (at < text.size() && text[at] != m_separator && text[at] != u'\r' && text[at] != u'\n')
            cell.text += text[at++];
        m_rows.last().cells << cell;
        if (skip(QStringView(&m_separator, 1)))
            continue;
        const qsizetype end = at;
        skip(u"\r");
        skip(u"\n");
        m_rows.last().ending = text.sliced(end, at - end).toString();
        if (at == text.size())
            return Done{};
        m_rows.emplaceBack();
    }
}

QString CsvTable::cell(qsizetype row, qsizetype column) const
{
    return m_rows.value(row).cells.value(column).text.trimmed();
}

void CsvTable::setCell(qsizetype row, qsizetype column, const QString &text)
{
    QList<Cell> &cells = m_rows[row].cells;
    cells.resize(std::max(cells.size(), column + 1));
    cells[column].text = text;
}

QByteArray CsvTable::toBytes(QChar separator) const
{
    QString text;
    for (const Row &row : m_rows) {
        QStringList cells;
        for (const Cell &cell : row.cells) {
            const bool isQuoted = cell.isQuoted || cell.text.contains(separator);
            cells << (isQuoted ? u'"' + QString(cell.text).replace(u'"', u"\"\""_s) + u'"' : cell.text);
        }
        text += cells.join(separator) + row.ending;
    }
    return (m_hasByteOrderMark ? kUtf8Mark : "") + text.toUtf8();
}

} // namespace retrylab
