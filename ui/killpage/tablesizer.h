#pragma once

#include <QByteArray>
#include <QObject>

class QSplitter;

namespace retrylab {

class StoragePanel;

/// Enlarges the tables below the timeline for a run with many requests, and restores their size afterwards.
class TableSizer : public QObject
{
public:
    /// The splitter has two widgets, of which `tables` is the second.
    TableSizer(QSplitter &splitter, const StoragePanel &tables);

    void setEnlarged(bool enlarged);
    /// The splitter's state without the enlargement.
    QByteArray normalState() const;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void enlarge();

    QSplitter &m_splitter;
    const StoragePanel &m_tables;
    QByteArray m_normalState; ///< Empty unless the tables are enlarged.
    bool m_hasUserResized = false;
};

} // namespace retrylab
