#pragma once

#include "model/experiment/experiment.h"
#include "support/base/error.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QSet>

#include <optional>

namespace retrylab {

/// Collects the first thing wrong with a file, with its place in it.
class JsonProblems
{
public:
    explicit JsonProblems(QString file) : m_file(std::move(file)) {}

    void refuse(const QString &place, const QString &reason);
    const std::optional<Error> &first() const { return m_first; }

private:
    QString m_file;
    std::optional<Error> m_first;
};

/// The fields of one object of a file that may come from anywhere. Each one is asked for by name, with its limits; what
/// is wrong is noted and replaced by a harmless value, so that reading can go on.
class JsonFields
{
public:
    JsonFields(const QJsonValue &value, QString place, JsonProblems &problems);

    bool has(const char16_t *key) const { return m_object.contains(QStringView(key)); }
    /// Names have letters, digits, '-' and '_' only. Must be there.
    QString name(const char16_t *key);
    /// Empty if it is not there.
    QString text(const char16_t *key, qsizetype longest = 200);
    qint64 number(const char16_t *key, qint64 low, qint64 high, qint64 otherwise);
    int number(const char16_t *key, limits::Range range, int otherwise) { return int(number(key, range.low, range.high, otherwise)); }
    bool flag(const char16_t *key);
    QJsonValue value(const char16_t *key);
    /// Its elements, each with its place.
    QList<std::pair<QJsonValue, QString>> list(const char16_t *key, qsizetype longest);
    /// Refuses every field that nobody has asked for: most are mistyped.
    void refuseOthers();

    void refuse(const char16_t *key, const QString &reason);
    const QString &place() const { return m_place; }
    JsonProblems &problems() { return m_problems; }

private:
    QString placeOf(const char16_t *key) const;

    QJsonObject m_object;
    QString m_place;
    JsonProblems &m_problems;
    QSet<QString> m_asked;
};

/// The whole of a file up to so many bytes; more is refused, and so is what is no file.
Result<QByteArray> readWhole(const QString &path, qint64 most);
/// The object in it, or the line and the column where it is no JSON.
Result<QJsonObject> readJson(const QString &path, qint64 most);
Result<QJsonObject> parseJson(const QByteArray &bytes, const QString &path);

} // namespace retrylab
