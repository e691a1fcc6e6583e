#include "export/parttext.h"

#include "export/sheet/sheet.h"
#include "export/shownpart.h"
#include "views/durability/levelgridview.h"
#include "views/durability/settingsgrid.h"
#include "pages/classroom/sharelist.h"
#include "views/tables/tablepanel.h"

#include <QHeaderView>
#include <QTableView>
#include <QTreeView>

#include <numeric>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

/// On one line, and never a formula in a spreadsheet. A single character is the mark of a row.
QString pastedCell(const QString &text)
{
    Sheet sheet;
    sheet.rows.append(QVariantList{text.simplified()});
    return text.size() == 1 ? printableText(text.simplified()) : forSpreadsheet(sheet).rows.at(0).at(0).toString();
}

QByteArray rtfEscaped(const QString &text)
{
    QByteArray escaped;
    for (const QChar c : text) {
        if (c.unicode() < 0x80 && !QStringView(u"\\{}").contains(c))
            escaped += c.toLatin1();
        else
            escaped += "\\u" + QByteArray::number(qint16(c.unicode())) + "\\'3f";
    }
    return escaped;
}

PartText textOfItemView(const QAbstractItemView &view)
{
    const auto *table = qobject_cast<const QTableView *>(&view);
    const auto *tree = qobject_cast<const QTreeView *>(&view);
    const QHeaderView *header = table ? table->horizontalHeader() : tree ? tree->header() : nullptr;
    const QAbstractItemModel &model = *view.model();
    PartText text{.hasHeader = header && !header->isHidden(), .note = view.property("copyNote").toString()};
    const auto addRow = [&](const QVariant &title, const auto &cellAt) {
        QStringList &cells = text.rows.emplaceBack();
        if (table && !table->verticalHeader()->isHidden())
            cells << title.toString();
        for (int place = 0; place < model.columnCount(); ++place) {
            const int column = header ? header->logicalIndex(place) : place;
            if (!header || !header->isSectionHidden(column))
                cells << cellAt(column).toString();
        }
    };
    if (text.hasHeader)
        addRow({}, [&model](int column) { return model.headerData(column, Qt::Horizontal); });
    // The delegate of such a list paints texts that only screen readers get from the model.
    const int role = qobject_cast<const ShareList *>(&view) ? Qt::AccessibleTextRole : Qt::DisplayRole;
    for (QModelIndex row = model.index(0, 0); row.isValid();
         row = tree ? tree->indexBelow(row) : row.siblingAtRow(row.row() + 1)) {
        if (!table || !table->isRowHidden(row.row()))
            addRow(model.headerData(row.row(), Qt::Vertical), [&](int column) { return row.siblingAtColumn(column).data(role); });
    }
    return text;
}

} // namespace

PartText PartText::of(QWidget &part)
{
    PartText text;
    if (const auto *grid = qobject_cast<const LevelGridView *>(&part))
        text = {grid->cellTexts(), true, grid->footnote()};
    else if (const auto *settings = qobject_cast<const SettingsGrid *>(&part))
        text = {settings->cellTexts(), true, SettingsGrid::footnote()};
    else if (const QAbstractItemView *view = itemViewOf(part))
        text = textOfItemView(*view);
    if (const auto *panel = qobject_cast<const TablePanel *>(&part))
        text.note = panel->incompleteText();
    for (QStringList &row : text.rows)
        std::ranges::transform(row, row.begin(), pastedCell);
    return text;
}

QString PartText::tabSeparated() const
{
    QString text;
    for (const QStringList &row : rows)
        text += row.join(u'\t') + u'\n';
    return text + note;
}

QByteArray PartText::rtf() const
{
    constexpr int tableTwips = 9000, padding = 3, maxCharacters = 30;
    QList<int> edges(rows.value(0).size());
    for (const QStringList &row : rows) {
        for (qsizetype column = 0; column < edges.size(); ++column)
            edges[column] = std::clamp(displayWidth(row.value(column)) + padding, edges[column], maxCharacters);
    }
    std::partial_sum(edges.begin(), edges.end(), edges.begin());
    QByteArray rowFormat = R"(\trowd\trgaph80)";
    for (const int edge : std::as_const(edges))
        rowFormat += R"(\clbrdrb\brdrs\brdrw10\cellx)" + QByteArray::number(edge * tableTwips / edges.constLast());

    QByteArray text = R"({\rtf1\ansi\uc1)";
    for (qsizetype row = 0; row < rows.size(); ++row) {
        text += rowFormat;
        for (const QString &cell : rows[row])
            text += (row == 0 && hasHeader ? R"(\pard\intbl{\fs22\b )" : R"(\pard\intbl{\fs22 )") + rtfEscaped(cell) + "}\\cell";
        text += "\\row\n";
    }
    return text + "\\pard " + rtfEscaped(note) + "\\par}";
}

QString PartText::html() const
{
    QString text = uR"(<html><head><meta charset="utf-8"></head><body><table width="100%" border="1" cellspacing="0">)"_s;
    for (qsizetype row = 0; row < rows.size(); ++row) {
        text += u"<tr>"_s;
        for (const QString &cell : rows[row])
            text += (row == 0 && hasHeader ? u"<th>%1</th>"_s : u"<td>%1</td>"_s).arg(cell.toHtmlEscaped());
        text += u"</tr>"_s;
    }
    return text + u"</table>"_s + note.toHtmlEscaped() + u"</body></html>"_s;
}

} // namespace retrylab
