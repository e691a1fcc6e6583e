#include "classroom/results/platformnames.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

QStringList wordsOfName(const QString &name)
{
    static const QRegularExpression separator(uR"([^\p{L}\p{M}\p{N}]+)"_s);
    return moodleNameKey(name).toCaseFolded().split(separator, Qt::SkipEmptyParts);
}

/// Whether `other` has the same words, starting at any of them, or has all of them and more.
bool isVariantOfName(QStringList words, const QStringList &other)
{
    const QString joined = other.join(QString());
    for (qsizetype start = 0; start < words.size(); ++start) {
        if (words.join(QString()) == joined)
            return true;
        words.append(words.takeFirst());
    }
    return words.size() > 1 &&
           std::ranges::all_of(words, [&](const QString &word) { return words.count(word) <= other.count(word); });
}

} // namespace

QString moodleNameKey(const QString &name)
{
    // Moodle escapes a group's name as HTML before it removes characters, so "R&D" becomes "Ramp;D".
    static const QRegularExpression removed(uR"(</?[a-z][^<>]*>|amp;|[lg]t;|quot;|#0?39;|[&<>"`|':\\/\p{Cc}\p{Cf}])"_s);
    static const QRegularExpression replaced(uR"([_*?])"_s);
    return name.normalized(QString::NormalizationForm_C).remove(removed).replace(replaced, u" "_s).simplified();
}

bool isSamePersonName(const QString &first, const QString &second)
{
    const QStringList firstWords = wordsOfName(first), secondWords = wordsOfName(second);
    if (firstWords.isEmpty() || secondWords.isEmpty())
        return !first.isEmpty() && first == second;
    return isVariantOfName(firstWords, secondWords) || isVariantOfName(secondWords, firstWords);
}

bool isBlindMarkingName(const QString &name)
{
    return name == u"Participant" || name == u"참가자" || name == u"참여자";
}

} // namespace retrylab
