#pragma once

#include <QStringList>

namespace retrylab {

struct LatexColumn
{
    QStringList cells; ///< Plain text. The first is the title.
    bool hasNumbers = false;
};

/// A table that fits the text of a default article, after a comment that names its packages. A wide or long table is set in 8 pt
/// and wraps. If that is not enough, its further columns continue below, each time after those that name a row.
/// The notes are paragraphs below it.
QString latexTable(const QList<LatexColumn> &columns, const QStringList &notes);

} // namespace retrylab
