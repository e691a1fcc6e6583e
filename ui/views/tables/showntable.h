#pragma once

#include "model/history/moment.h"

#include <memory>
#include <variant>

namespace retrylab {

/// Describes one table in the window: its columns, its rows at a given moment, and their display text.
class ShownTable
{
public:
    enum class Which { Jobs, Requests, Outbox, Mails, Charges, Numbers, Custom };
    /// Only a custom table needs `columns`. Its rows come from TableData.
    static std::unique_ptr<const ShownTable> make(Which which, const QStringList &columns = {});
    /// The tables other than jobs and requests that the run's designs use.
    static QList<Which> outsideOf(const Moment &moment);
    /// For a question about emails or charges, that table and the one that should match it. Otherwise all tables.
    static QList<Which> askedAbout(Counted counted, const Moment &moment);
    virtual ~ShownTable() = default;

    /// Holds data, not text, so it does not depend on the language.
    struct Row
    {
        std::variant<JobRow, RecordRow, OutboxRow, MailRow, ChargeRow, NumberRow, QStringList> facts;
        qint64 key = 0;
        int ghostOf = -1; ///< The worker whose open transaction contains the row; -1 if it is committed.
        Origin origin;
        int seenAt = 0;
        int copies = 1;      ///< The number of rows for the same request.
        qint64 original = 0; ///< With several copies: the key of the first, if it is known.
        bool fresh = false;
        bool orphan = false;      ///< A record whose job does not exist.
        bool stuck = false;       ///< A record that is in progress, although no worker is handling its request.
        bool isUndecided = false; ///< In traffic: a job without its record, or the reverse, which has done no harm yet.
        bool damaged = false;     ///< SQLite read it from a corrupt file, and no worker had inserted it.
        enum class Gone { No, RolledBack, Lost };
        Gone gone = Gone::No;     ///< The row is no longer there. ghostOf is then its worker.
        bool namesClient = false; ///< The run has several clients.
        bool isQueue = false;     ///< See Design::isQueue().
        bool operator==(const Row &) const = default;
        bool isOriginal() const { return copies > 1 && original == key; }
        auto order() const { return std::tuple(ghostOf >= 0, gone == Gone::No, ghostOf, key); }
    };
    struct Column
    {
        QString name;
        QString tip;
    };
    struct Note
    {
        QString status;
        QString words;
    };

    virtual QList<Column> columns() const = 0;
    /// The rows starting at `from`. Rows that are gone or uncommitted come last.
    virtual QList<Row> rowsAt(const Moment &moment, qsizetype from) const = 0;
    virtual QString value(const Row &row, int column) const = 0;
    /// A note on anything unusual in the row.
    virtual Note noteOn(const Row &row) const;
    /// `copies` is at least 2.
    virtual QString copiesText(int copies) const = 0;
};

/// A table with any schema. The facts of a row are the texts of its cells, and its key is its position.
struct TableData
{
    QString name;
    QStringList columns;
    QList<ShownTable::Row> rows = {};
    qint64 rowCount = 0; ///< `rows` may hold only the first ones.
    bool isCorrupt = false;
    QString problem = {};    ///< Harm that no row can show, such as a missing row.
    bool isExternal = false; ///< Its rows belong to a service, not to the database.
};

} // namespace retrylab
