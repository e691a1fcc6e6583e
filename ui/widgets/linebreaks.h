#pragma once

#include <QRegularExpression>

namespace retrylab {

/// The text as it is wrapped for an audience: no line starts with the number that ends a clause, or ends with a verdict's sign.
inline QString withNoBreakSpaces(QString text)
{
    static const QRegularExpression space(QStringLiteral(R"( (?=\d+([.,:;!?]+(\s|$)|$))|(?<=[✓✕∅≠]|×\d) )"));
    return text.replace(space, QStringLiteral("\u00a0"));
}

} // namespace retrylab
