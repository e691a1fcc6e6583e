#pragma once

#include "fuzz/chance.h"

#include <QHash>
#include <QJsonObject>

namespace retrylab {

/// Valid documents of one JSON format, from which nearly valid ones are made.
class Corpus
{
public:
    explicit Corpus(const QList<QByteArray> &documents);

    /// Usually changes the decoded structure: deletes, repeats or reorders entries, or gives a field an extreme value or one
    /// that it has elsewhere in the corpus. Sometimes damages the bytes instead.
    QByteArray variantOf(qsizetype document, Chance &chance) const;
    QByteArray variant(Chance &chance) const { return variantOf(chance.below(m_documents.size()), chance); }

private:
    void learn(const QJsonValue &value, const QString &path);
    QJsonValue changedInside(const QJsonValue &value, const QString &path, Chance &chance) const;
    QJsonValue changed(const QJsonValue &value, const QString &path, Chance &chance) const;

    QList<QJsonObject> m_documents;
    QHash<QString, QList<QJsonValue>> m_values; ///< By path, without array indexes.
};

} // namespace retrylab
