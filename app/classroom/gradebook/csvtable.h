#pragma once

#include "support/base/error.h"

#include <QList>

namespace retrylab {

/// A CSV file that is written back as it was read, except for the cells that were set.
class CsvTable
{
public:
    /// Accepts the encodings and separators with which spreadsheets save. An error gives only the reason.
    static Result<CsvTable> parse(const QByteArray &bytes);

    qsizetype rowCount() const { return m_rows.size(); }
    qsizetype columnCount() const { return m_rows.constFirst().cells.size(); } ///< Of the first row, which always exists.
    /// Without surrounding spaces. Empty outside the table.
    QString cell(qsizetype row, qsizetype column) const;
    void setCell(qsizetype row, qsizetype column, const QString &text);

    QChar separator() const { return m_separator; }
    /// Always UTF-8. It has a byte-order mark if the original had one or another encoding, so that Excel can open it.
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

    Result<> split(QStringView text);

    QList<Row> m_rows;
    QChar m_separator = u',';
    bool m_hasByteOrderMark = false;
};

} // namespace retrylab
