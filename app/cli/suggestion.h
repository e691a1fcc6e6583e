#pragma once

#include <QStringList>

namespace retrylab {

/// The candidate that a mistyped or shortened word most likely means; empty if none is close.
QString closestWord(const QString &word, const QStringList &candidates);

/// "PROBLEM; did you mean “MEANT”?", or "PROBLEM; OTHERWISE" if meant is empty.
QString withSuggestion(const QString &problem, const QString &meant, const QString &otherwise);

} // namespace retrylab
