#include "fuzz/corpus.h"

#include "fuzz/mutation.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <climits>

namespace retrylab {

namespace {

/// Large parts are picked more often, so that changes reach the events of a run and not only its header.
qsizetype weightOf(const QJsonValue &value)
{
    return 1 + value.toObject().size() + 4 * value.toArray().size();
}

} // namespace

Corpus::Corpus(const QList<QByteArray> &documents)
{
    for (const QByteArray &text : documents)
        learn(m_documents.emplaceBack(QJsonDocument::fromJson(text).object()), {});
}

void Corpus::learn(const QJsonValue &value, const QString &path)
{
    m_values[path] << value;
    const QJsonObject object = value.toObject();
    for (auto it = object.begin(); it != object.end(); ++it)
        learn(it.value(), path + u'.' + it.key());
    for (const auto &entry : value.toArray())
        learn(entry, path + u'/');
}

QByteArray Corpus::variantOf(qsizetype document, Chance &chance) const
{
    QJsonObject json = m_documents[document];
    if (chance.below(4) == 0)
        return mutated(QJsonDocument(json).toJson(), chance);
    do
        json = changedInside(json, {}, chance).toObject();
    while (chance.below(2) == 0);
    return QJsonDocument(json).toJson(QJsonDocument::Compact);
}

QJsonValue Corpus::changedInside(const QJsonValue &value, const QString &path, Chance &chance) const
{
    if (weightOf(value) == 1 || chance.below(12) == 0)
        return changed(value, path, chance);
    if (value.isArray()) {
        QJsonArray array = value.toArray();
        const qsizetype at = chance.below(array.size());
        array[at] = changedInside(array.at(at), path + u'/', chance);
        return array;
    }
    QJsonObject object = value.toObject();
    QStringList keys;
    for (const QString &key : object.keys())
        keys.insert(keys.size(), weightOf(object.value(key)), key);
    const QString &key = chance.oneOf(keys);
    if (chance.below(6 * weightOf(object.value(key))) == 0)
        object.remove(key);
    else
        object[key] = changedInside(object.value(key), path + u'.' + key, chance);
    return object;
}

QJsonValue Corpus::changed(const QJsonValue &value, const QString &path, Chance &chance) const
{
    if (chance.below(3) == 0 || !m_values.contains(path))
        return mutated(QJsonObject{{"value", value}}, chance).value("value");
    if (value.isDouble() && chance.below(2) == 0)
        return chance.oneOf(QList<qint64>{-2, -1, 0, 1, 64, 9999, INT_MAX, INT_MIN, LLONG_MAX, LLONG_MIN});
    if (QJsonArray array = value.toArray(); array.size() > 1) {
        const QJsonValue moved = array.takeAt(chance.below(array.size()));
        for (qsizetype copies = chance.below(3); copies > 0; --copies)
            array.insert(chance.below(array.size() + 1), moved);
        return array;
    }
    QJsonValue donor = chance.oneOf(m_values.value(path));
    if (donor.toObject().isEmpty())
        return donor;
    QJsonObject object = value.toObject();
    const QString key = chance.oneOf(donor.toObject().keys());
    object[key] = donor[key];
    return object;
}

} // namespace retrylab
