#pragma once

#include "support/base/error.h"

#include <QList>

namespace retrylab {

/// A CSV file that is written back as it was read, except for the cells that were set.
class CsvTable
{
public:
    /// How far down a header is looked for, since a teacher may have added a title.
    static constexpr qsizetype maxRowsAboveHeader = 10;

    /// Accepts the separators with which spreadsheets save. An error gives only the reason.
    static Result<CsvTable> parse(const QByteArray &bytes);

    qsizetype rowCount() const { return m_rows.size(); }
    qsizetype columnCount(qsizetype row) const { return m_rows.value(row).cells.size(); }
    qsizetype filledCellCount(qsizetype row) const;
    bool isBlank(qsizetype row) const { return filledCellCount(row) == 0; }
    /// Without surrounding spaces. Empty outside the table.
    QString cell(qsizetype row, qsizetype column) const;
    void setCell(qsizetype row, qsizetype column, const QString &text);
    /// In this order. Empty lines stay empty.
    void keepColumns(const QList<qsizetype> &columns);
    void removeRows(const QList<qsizetype> &rows);

    QChar separator() const { return m_separator; }
    /// Always UTF-8. It has a byte-order mark if the original had one, so that Excel can open it.
    QByteArray toBytes(QChar separator) const;

private:
    struct Cell
    {
        QString text = {};
        bool isQuoted = false;
    };
    struct Row
    {
        QList<Cell> cells = {};
        QString ending = {};
    };

    Result<> split(QString content);

    QList<Row> m_rows;
    QChar m_separator = u',';
    bool m_hasByteOrderMark = false;
};

} // namespace retrylab
