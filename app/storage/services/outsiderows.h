#pragma once

#include <QList>
#include <QString>

namespace retrylab {

/// A row of mails(id INTEGER PRIMARY KEY, number UNIQUE, recipient, text): a mail that was sent.
struct MailRow
{
    qint64 id = 0;
    QString number; ///< The message's, if its sender gave one and the service keeps them; else empty (NULL).
    QString recipient;
    QString text;
    bool operator==(const MailRow &) const = default;
};

/// A row of charges(id INTEGER PRIMARY KEY, key UNIQUE, reference, refunded, payload): a payment that was made.
/// Only the service reads the payload.
struct ChargeRow
{
    qint64 id = 0;
    QString key;       ///< The idempotency key, if one was passed on; else empty (NULL).
    QString reference; ///< What it was for, as its sender wrote it: the service only keeps it.
    bool refunded = false;
    bool operator==(const ChargeRow &) const = default;
};

/// A row of numbers(id INTEGER PRIMARY KEY, key UNIQUE, result): a request's number that a cache keeps, with its job.
struct NumberRow
{
    qint64 id = 0;
    QString key;
    qint64 result = 0;
    bool operator==(const NumberRow &) const = default;
};

/// All that the services have done, in the order of it.
struct OutsideTables
{
    QList<MailRow> mails;
    QList<ChargeRow> charges;
    QList<NumberRow> numbers = {};
    bool operator==(const OutsideTables &) const = default;
};

} // namespace retrylab
