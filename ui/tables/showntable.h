#pragma once

#include "history/moment.h"

#include <memory>
#include <variant>

namespace retrylab {

/// One of the tables that the window shows: its columns, the rows that it has at a moment, and their values in words.
class ShownTable
{
public:
    enum class Which { Jobs, Requests, Outbox, Mails, Charges, Numbers };
    static std::unique_ptr<const ShownTable> make(Which which);
    /// Those beside jobs and requests that the designs of a run reach.
    static QList<Which> outsideOf(const Moment &moment);
    virtual ~ShownTable() = default;

    /// Facts and no words, which another language would change.
    struct Row
    {
        std::variant<JobRow, RecordRow, OutboxRow, MailRow, ChargeRow, NumberRow> facts;
        qint64 key = 0;
        int ghostOf = -1; ///< The worker whose open transaction has it; -1: committed.
        Origin origin;
        int seenAt = 0;
        int copies = 1; ///< Of the same request.
        bool fresh = false;
        bool orphan = false; ///< A record whose job does not exist.
        bool operator==(const Row &) const = default;
        auto order() const { return std::tuple(ghostOf >= 0, ghostOf, key); }
    };
    struct Column
    {
        QString name;
        QString tip;
    };
    struct Note
    {
        QString sign;
        QString words;
    };

    virtual QList<Column> columns() const = 0;
    /// From this one on; those that are not committed come last.
    virtual QList<Row> rowsAt(const Moment &moment, qsizetype from) const = 0;
    virtual QString value(const Row &row, int column) const = 0;
    /// What is odd about the values of a row.
    virtual Note noteOn(const Row &row) const;
    /// copies: more than one.
    virtual QString copiesText(int copies) const = 0;
};

} // namespace retrylab
