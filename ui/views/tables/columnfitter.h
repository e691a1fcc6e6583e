#pragma once

#include <QList>
#include <QObject>

#include <optional>

class QTableView;

namespace retrylab {

/// Sizes the columns of a table so that no cell is shortened while there is room. If there is not, an optional last
/// column is hidden, and then the widest ones give way.
///
/// Column 0 has the status of a row. It is shown last, and is never shortened.
///
/// A column only grows until the table is emptied, so it does not jump during a run.
class ColumnFitter : public QObject
{
public:
    /// The view must have its model.
    explicit ColumnFitter(QTableView &view);

    /// Measures the headers and the newest rows again, for a new font or language.
    void reset();
    /// Measures these rows, and applies the widths if they have changed.
    void measure(int firstRow, int lastRow);
    /// Makes room for a text that the column may get later.
    void reserve(int column, const QString &text);
    /// The same for texts, by column, for which reset() keeps the room.
    void setExpectedTexts(const QList<std::pair<int, QString>> &texts);
    /// Makes the last column optional: it is shown if it is wanted and there is room.
    void setLastColumnWanted(bool wanted);
    /// The column of the request ID. It gives way last, unless it needs over a third of the table.
    void setKeyColumn(int column) { m_keyColumn = column; }
    /// Once a run has ended, a large table no longer keeps room for a status that no row has.
    void setFinal(bool isFinal);
    void apply();
    /// Keeps the texts that the columns make room for, and measures them in the view's new font.
    void remeasure();
    /// The width of all but an optional column, if the rows' font were the header's times `scale`.
    int requiredWidth(qreal scale) const;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Column
    {
        int width = 0;
        qsizetype longest = 0; ///< In characters.
        QString widest;
        int unscaledWidth = 0; ///< Of `widest`, in the header's font.
    };
    bool widen(int column, const QString &text);
    int widthOfPresentStatus() const;

    QTableView &m_view;
    QList<Column> m_columns;
    QList<std::pair<int, QString>> m_expectedTexts;
    int m_keyColumn = -1;
    bool m_isFinal = false;
    std::optional<bool> m_isLastWanted; ///< Unset if the last column is always shown.
};

} // namespace retrylab
