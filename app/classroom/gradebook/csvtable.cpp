#include "classroom/gradebook/csvtable.h"

#include "support/files/textfile.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <array>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr char kUtf8Mark[] = "\xEF\xBB\xBF";

/// A title above the header may have no separators.
QChar separatorOfHeader(const QString &text)
{
    static const QRegularExpression quoted(uR"("[^"]*")"_s), lineEnd(uR"([\r\n]+)"_s);
    for (const QString &line : text.left(100'000).remove(quoted).split(lineEnd).mid(0, CsvTable::maxRowsAboveHeader)) {
        const auto count = [&line](char16_t one) { return line.count(QChar(one)); };
        if (const char16_t separator = std::ranges::max(std::array{u',', u';', u'\t'}, {}, count); count(separator) > 1)
            return separator;
    }
    return u',';
}

} // namespace

Result<CsvTable> CsvTable::parse(const QByteArray &bytes)
{
    const auto text = decodedText(bytes);
    if (!text)
        return Error{ErrorCode::BadArgument,
                     ProgramText::tr("It is not valid UTF-8. Download it again, or save it in Excel as “CSV UTF-8”."),
                     {}};
    CsvTable table;
    if (const auto split = table.split(*text); !split)
        return split.error();
    table.m_hasByteOrderMark = text->toUtf8() != bytes;
    return table;
}

Result<> CsvTable::split(QString content)
{
    static const QRegularExpression separatorLine(uR"(\A"?sep=."?\r?\n)"_s); // A hint for Excel, which no importer accepts.
    const QStringView text = content.remove(separatorLine);
    m_separator = separatorOfHeader(content);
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

qsizetype CsvTable::filledCellCount(qsizetype row) const
{
    return std::ranges::count_if(m_rows.value(row).cells, [](const Cell &cell) { return !cell.text.trimmed().isEmpty(); });
}

void CsvTable::keepColumns(const QList<qsizetype> &columns)
{
    for (Row &row : m_rows) {
        if (row.cells.size() == 1 && row.cells.constFirst().text.isEmpty())
            continue;
        QList<Cell> kept;
        for (const qsizetype column : columns)
            kept << row.cells.value(column);
        row.cells = kept;
    }
}

void CsvTable::removeRows(const QList<qsizetype> &rows)
{
    const QSet<qsizetype> removed(rows.cbegin(), rows.cend());
    QList<Row> kept;
    for (qsizetype row = 0; row < m_rows.size(); ++row) {
        if (!removed.contains(row))
            kept << m_rows.at(row);
    }
    m_rows = kept;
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
