#include "cli/suggestion.h"

#include "support/i18n/contexts.h"

#include <algorithm>
#include <numeric>

namespace retrylab {

namespace {

/// Optimal string alignment distance: the Levenshtein distance, with a swap of adjacent characters counted as one edit.
qsizetype editDistance(const QString &a, const QString &b)
{
    QList<qsizetype> beforePrevious, previous, row(b.size() + 1);
    std::iota(row.begin(), row.end(), 0);
    for (qsizetype i = 1; i <= a.size(); ++i) {
        beforePrevious = previous;
        previous = row;
        row[0] = i;
        for (qsizetype j = 1; j <= b.size(); ++j) {
            row[j] = std::min({previous.at(j) + 1, row.at(j - 1) + 1, previous.at(j - 1) + (a[i - 1] == b[j - 1] ? 0 : 1)});
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                row[j] = std::min(row.at(j), beforePrevious.at(j - 2) + 1);
        }
    }
    return row.constLast();
}

} // namespace

QString closestWord(const QString &word, const QStringList &candidates)
{
    const qsizetype letters = word.size() - word.count(u'-');
    qsizetype best = std::min<qsizetype>(letters / 3, 3) + 1;
    QString closest;
    for (const QString &candidate : candidates) {
        if (word.size() > candidate.size() + best)
            continue;
        const qsizetype distance = candidate.startsWith(word) ? 1 : editDistance(word.toLower(), candidate.toLower());
        if (distance < best) {
            best = distance;
            closest = candidate;
        }
    }
    return closest;
}

QString withSuggestion(const QString &problem, const QString &meant, const QString &otherwise)
{
    return problem + QStringLiteral("; ") + (meant.isEmpty() ? otherwise : CommandLineText::tr("did you mean “%1”?").arg(meant));
}

} // namespace retrylab
