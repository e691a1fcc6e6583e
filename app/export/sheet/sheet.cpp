#include "export/sheet/sheet.h"

#include "export/sheet/latextable.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <utility>

namespace retrylab {

namespace {

constexpr std::array kFormats{std::pair(Format::Table, u"table"), std::pair(Format::Json, u"json"), std::pair(Format::Csv, u"csv"),
                              std::pair(Format::Markdown, u"markdown"), std::pair(Format::Latex, u"latex")};

QList<int> columnsFor(const Sheet &sheet, Sheet::For audience)
{
    QList<int> chosen;
    for (int i = 0; i < sheet.columns.size(); ++i) {
        const auto own = sheet.columns[i].audience;
        if (own == Sheet::For::All || own == audience)
            chosen.append(i);
    }
    return chosen;
}

/// Control characters in a payload must not reach the terminal as commands, nor break a row.
QString cellText(const QVariant &value)
{
    QString text = value.toString();
    for (QChar &c : text) {
        if (c.category() == QChar::Other_Control)
            c = QChar(0xfffd);
    }
    return text;
}

/// Replaces unpaired surrogates. A regular expression matches nothing in text that contains one.
QString wellFormed(const QString &text)
{
    return text.isValidUtf16() ? text : QString::fromUtf8(text.toUtf8());
}

void printTable(const Sheet &sheet, QTextStream &out)
{
    const QList<int> columns = columnsFor(sheet, Sheet::For::People);
    QList<int> widths(sheet.columns.size());
    for (int column : columns) {
        widths[column] = displayWidth(sheet.columns[column].title);
        for (const QVariantList &row : sheet.rows)
            widths[column] = std::max(widths[column], displayWidth(cellText(row[column])));
    }
    const auto line = [&](auto textOf) {
        QString text;
        for (int column : columns) {
            const QString cell = textOf(column);
            text += cell + QString(widths[column] - displayWidth(cell) + 2, u' ');
        }
        while (text.endsWith(u' '))
            text.chop(1);
        out << text << '\n';
    };
    if (!sheet.rows.isEmpty())
        line([&](int column) { return sheet.columns[column].title; });
    for (const QVariantList &row : sheet.rows)
        line([&](int column) { return cellText(row[column]); });
    bool isFirst = sheet.rows.isEmpty();
    for (const QString &note : sheet.notes)
        out << (std::exchange(isFirst, false) ? "" : "\n") << printableText(note) << '\n';
}

void printMarkdown(const Sheet &sheet, QTextStream &out)
{
    const QList<int> columns = columnsFor(sheet, Sheet::For::People);
    const auto line = [&](auto textOf) {
        out << '|';
        for (int column : columns)
            out << ' ' << markdownText(textOf(column)) << " |";
        out << '\n';
    };
    line([&](int column) { return sheet.columns[column].title; });
    line([](int) { return QStringLiteral("---"); });
    for (const QVariantList &row : sheet.rows)
        line([&](int column) { return cellText(row[column]); });
    for (const QString &note : sheet.notes)
        out << '\n' << markdownText(printableText(note)) << '\n';
}

void printLatex(const Sheet &sheet, QTextStream &out)
{
    QList<LatexColumn> columns;
    for (const int column : columnsFor(sheet, Sheet::For::People)) {
        LatexColumn &own = columns.emplace_back(LatexColumn{{sheet.columns[column].title}, !sheet.rows.isEmpty()});
        for (const QVariantList &row : sheet.rows) {
            own.cells << cellText(row[column]);
            own.hasNumbers = own.hasNumbers && (row[column].typeId() == QMetaType::Int || row[column].typeId() == QMetaType::LongLong);
        }
    }
    QStringList notes;
    for (const QString &note : sheet.notes)
        notes << cellText(QString(note).replace(u'\n', u' '));
    out << latexTable(columns, notes);
}

void printCsv(const Sheet &sheet, QTextStream &out)
{
    const QList<int> columns = columnsFor(sheet, Sheet::For::Machines);
    // As RFC 4180 has it, but for the ends of records: LF, as everywhere here.
    const auto quoted = [](QString text) {
        if (text.contains(u',') || text.contains(u'"') || text.contains(u'\n') || text.contains(u'\r'))
            text = u'"' + text.replace(u'"', QStringLiteral("\"\"")) + u'"';
        return text;
    };
    const auto line = [&](auto textOf) {
        QStringList cells;
        for (int column : columns)
            cells << quoted(textOf(column));
        out << cells.join(u',') << '\n';
    };
    line([&](int column) { return sheet.columns[column].key; });
    for (const QVariantList &row : sheet.rows)
        line([&](int column) { return row[column].toString(); });
}

void printJson(const Sheet &sheet, QTextStream &out)
{
    QJsonArray rows;
    for (const QVariantList &row : sheet.rows) {
        QJsonObject object;
        for (int column : columnsFor(sheet, Sheet::For::Machines))
            object[sheet.columns[column].key] = QJsonValue::fromVariant(row[column]);
        rows.append(object);
    }
    QJsonObject document = QJsonObject::fromVariantMap(sheet.facts);
    document[u"run"] = sheet.name;
    document[u"rows"] = rows;
    out << QJsonDocument(document).toJson();
}

} // namespace

QString markdownText(const QString &plain)
{
    static const QRegularExpression markup(QStringLiteral(R"(([\\`*<\[\]|~]|&(?=#?\w+;)|(?<![^\W_])_|_(?![^\W_])))"),
                                           QRegularExpression::UseUnicodePropertiesOption);
    return wellFormed(plain).replace(markup, QStringLiteral("\\\\1"));
}

QString printableText(QString text)
{
    for (QChar &c : text) {
        if (c.category() == QChar::Other_Control && c != u'\n' && c != u'\t')
            c = QChar::ReplacementCharacter;
    }
    return text;
}

Sheet forSpreadsheet(Sheet sheet)
{
    // Depending on its locale, a spreadsheet also starts a new cell after a semicolon, tab or line break.
    static const QRegularExpression formula(QStringLiteral(R"(^(?=\t|\s*[=+@-])|(?<=[;\t])(?=[=+@-])|(?<=[;\t\n])(?=[ "]*=))"));
    for (QVariantList &row : sheet.rows) {
        for (QVariant &cell : row) {
            if (cell.typeId() != QMetaType::QString)
                continue;
            const QString text = wellFormed(cell.toString()).replace(QStringLiteral("\r\n"), QStringLiteral("\n"));
            cell = printableText(text).replace(formula, QStringLiteral("'"));
        }
    }
    return sheet;
}

std::optional<Format> formatFromWord(QStringView word)
{
    for (const auto &[format, own] : kFormats) {
        if (word == own)
            return format;
    }
    return std::nullopt;
}

QString formatWords()
{
    QStringList words;
    for (const auto &format : kFormats)
        words << QString::fromUtf16(format.second);
    return words.join(QStringLiteral(", "));
}

int displayWidth(const QString &text)
{
    int width = 0;
    for (const char32_t c : text.toUcs4()) {
        const bool joinsSyllable = c >= 0x1160 && c <= 0x11ff; // The vowel or final consonant of decomposed Hangul.
        if (joinsSyllable || QChar::category(c) == QChar::Mark_NonSpacing)
            continue;
        const bool wide = (c >= 0x1100 && c <= 0x115f) || (c >= 0x2e80 && c <= 0xa4cf) || (c >= 0xac00 && c <= 0xd7a3)
            || (c >= 0xf900 && c <= 0xfaff) || (c >= 0xfe30 && c <= 0xfe6f) || (c >= 0xff00 && c <= 0xff60)
            || (c >= 0xffe0 && c <= 0xffe6) || (c >= 0x1f300 && c <= 0x1faff) || (c >= 0x20000 && c <= 0x3fffd);
        width += wide ? 2 : 1;
    }
    return width;
}

void print(const Sheet &sheet, Format format, QTextStream &out)
{
    switch (format) {
    case Format::Table: return printTable(sheet, out);
    case Format::Json: return printJson(sheet, out);
    case Format::Csv: return printCsv(sheet, out);
    case Format::Markdown: return printMarkdown(sheet, out);
    case Format::Latex: return printLatex(sheet, out);
    }
}

void appendFactColumn(Sheet &sheet, const QString &key)
{
    sheet.columns.append({key, {}, Sheet::For::Machines});
    for (QVariantList &row : sheet.rows)
        row << sheet.facts.value(key);
}

} // namespace retrylab
