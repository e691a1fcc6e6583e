#include "export/sheet/latextable.h"

#include "export/sheet/latextext.h"

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr double kArticleWidth = 345; ///< In points.
// In units of the font size.
constexpr double kUsualTableRoom = kArticleWidth / 10, kUsualColumnGap = 1.2;
constexpr double kSmallTableRoom = kArticleWidth / 8, kSmallColumnGap = 1;
constexpr double kMaxUnbrokenWord = 12;
constexpr double kProseShare = 0.12; ///< A column is at least this share of its longest text wide, or it would be a tall strip.
constexpr double kMaxLinesOnOnePage = 30;

struct SizedColumn : LatexColumn
{
    double natural = 0, least = 0, mean = 0;
    double width = 0;

    explicit SizedColumn(const LatexColumn &column) : LatexColumn(column)
    {
        for (const QString &cell : std::as_const(cells)) {
            natural = std::max(natural, latexWidth(cell));
            least = std::max(least, widestLatexWord(cell));
            mean += latexWidth(cell) / double(cells.size());
        }
        least = std::min(std::max(least, natural * kProseShare), kMaxUnbrokenWord);
        width = natural;
    }
    bool wraps() const { return width < natural; }
};
using SizedColumns = QList<SizedColumn>;

double totalWidth(const SizedColumns &columns, double SizedColumn::*width, double gap)
{
    double total = -gap;
    for (const SizedColumn &column : columns)
        total += gap + column.*width;
    return total;
}

QList<SizedColumns> fittingGroups(const SizedColumns &columns)
{
    QList<SizedColumns> groups;
    QStringList names = columns.isEmpty() ? QStringList() : columns.constFirst().cells;
    const SizedColumns repeated = columns.mid(0, names.removeDuplicates() > 0 ? 2 : 1);
    for (const SizedColumn &column : columns) {
        if (groups.isEmpty())
            groups.emplace_back();
        else if (totalWidth(groups.constLast() + SizedColumns{column}, &SizedColumn::least, kSmallColumnGap) > kSmallTableRoom)
            groups << repeated;
        groups.last() << column;
    }
    return groups;
}

/// Wrapped columns get widths in proportion to the amounts of their text.
void narrowToFit(SizedColumns &columns)
{
    constexpr double step = 0.98;
    const auto spare = [](const SizedColumn &column) { return column.width > column.least ? column.width / column.mean : 0; };
    while (totalWidth(columns, &SizedColumn::width, kSmallColumnGap) > kSmallTableRoom) {
        SizedColumn &widest = *std::ranges::max_element(columns, {}, spare);
        widest.width = std::max(widest.least, widest.width * step);
    }
}

bool needsPageBreaks(const SizedColumns &columns)
{
    double lines = 0;
    for (qsizetype row = 0; row < columns.constFirst().cells.size(); ++row) {
        double most = 1;
        for (const SizedColumn &column : columns)
            most = std::max(most, column.wraps() ? std::ceil(latexWidth(column.cells[row]) / column.width) : 1);
        lines += most;
    }
    return lines > kMaxLinesOnOnePage;
}

/// Without fixed widths, the columns of a long table would line up only after a second run of LaTeX.
QString columnSpecification(const SizedColumn &column, bool isLong)
{
    if (!column.wraps() && !isLong)
        return column.hasNumbers ? u"r"_s : u"l"_s;
    constexpr double precision = 1000;
    return uR"(>{\%1\arraybackslash}p{%2\linewidth})"_s.arg(column.hasNumbers ? u"raggedleft" : u"raggedright")
        .arg(std::floor(column.width / kSmallTableRoom * precision) / precision);
}

QString latexRow(const SizedColumns &columns, qsizetype row)
{
    QStringList cells;
    for (const SizedColumn &column : columns)
        cells << latexText(column.cells[row], column.width);
    return u"  "_s + cells.join(u" & "_s) + u" \\\\\n"_s;
}

QString latexEnvironment(const SizedColumns &columns)
{
    const bool isLong = needsPageBreaks(columns);
    QString text = isLong ? u"\\begin{longtable}[l]{@{}"_s : u"\\noindent\\begin{tabular}{@{}"_s;
    for (const SizedColumn &column : columns)
        text += columnSpecification(column, isLong);
    text += u"@{}}\n  \\toprule\n"_s + latexRow(columns, 0) + (isLong ? u"  \\midrule\\endhead\n"_s : u"  \\midrule\n"_s);
    for (qsizetype row = 1; row < columns.constFirst().cells.size(); ++row)
        text += latexRow(columns, row);
    return text + u"  \\bottomrule\n\\end{%1}\n"_s.arg(isLong ? u"longtable" : u"tabular");
}

QString packageComment(const QString &table)
{
    QStringList packages{u"booktabs"_s};
    if (table.contains(u"\\arraybackslash"))
        packages << u"array"_s;
    if (table.contains(u"\\begin{longtable}"))
        packages << u"longtable"_s;
    if (std::ranges::any_of(table, [](QChar character) { return character.script() == QChar::Script_Hangul; }))
        packages << u"kotex"_s;
    return u"% \\usepackage{"_s + packages.join(u", "_s) + u"}\n"_s;
}

} // namespace

QString latexTable(const QList<LatexColumn> &columns, const QStringList &notes)
{
    const SizedColumns sized(columns.cbegin(), columns.cend());
    QStringList environments;
    for (SizedColumns &group : fittingGroups(sized)) {
        narrowToFit(group);
        environments << latexEnvironment(group);
    }
    QString table = environments.join(u"\\par\\medskip\n"_s);
    if (totalWidth(sized, &SizedColumn::natural, kUsualColumnGap) > kUsualTableRoom || table.contains(u"\\linewidth"))
        table = u"{\\footnotesize\\setlength{\\tabcolsep}{4pt}\n"_s + table + u"\\par}\n"_s;
    for (const QString &note : notes)
        table += u"\\par\\smallskip{\\footnotesize\\raggedright "_s + latexText(note, kSmallTableRoom) + u"\\par}\n"_s;
    return packageComment(table) + table;
}

} // namespace retrylab
