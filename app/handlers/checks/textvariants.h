#pragma once

#include "model/design/request.h"

#include <QJsonValue>
#include <QString>

namespace retrylab {

/// Any JSON value, including a number or string by itself. Undefined if the text is not JSON.
QJsonValue parseJsonValue(const QString &text);

/// Derives scopes, request IDs or payloads from an example. They keep its type, so that a program that parses JSON, a number or
/// a UUID accepts them.
class TextVariants
{
public:
    explicit TextVariants(QString example);

    /// Variant 0 is the example. Different numbers give different values.
    QString numbered(int number) const;
    /// Whether any text is valid, and not only a number, a UUID or JSON.
    bool isFreeText() const;
    /// A value that contains `text`: the text itself, or the example with one JSON string replaced. Failing that, `fallback`
    /// selects a numbered variant.
    QString containing(const QString &text, int fallback) const;

private:
    QString m_example;
    QJsonValue m_json;
    bool m_isUuid;
};

/// Groups of texts that become equal if their non-ASCII characters are dropped or normalised, or that have the same CRC-32,
/// Adler-32 or sum of bytes. The checksums stay equal with any common prefix and suffix.
QList<QStringList> textsWithEqualDigests();

/// Whether the scope or request ID is longer than the 255 characters that many services allow.
bool hasVeryLongKey(const Request &request);
bool hasEmptyKey(const Request &request);

} // namespace retrylab
