#include "course/lessons/jsonfields.h"

#include "model/design/request.h"
#include "support/files/textfile.h"
#include "support/i18n/contexts.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>

namespace retrylab {

void JsonProblems::refuse(const QString &place, const QString &why)
{
    const QString reason = inOneLine(why, 1000); // What the file says may be in it.
    if (!m_first) {
        m_first = Error{ErrorCode::BadArgument, place.isEmpty() ? QStringLiteral("%1: %2").arg(m_file, reason)
                                                                : QStringLiteral("%1, %2: %3").arg(m_file, place, reason), {}};
    }
}

JsonFields::JsonFields(const QJsonValue &value, QString place, JsonProblems &problems)
    : m_object(value.toObject()), m_place(std::move(place)), m_problems(problems)
{
    if (!value.isObject())
        problems.refuse(m_place, LessonText::tr("expected an object in braces"));
}

QString JsonFields::placeOf(const char16_t *key) const
{
    return m_place.isEmpty() ? QString::fromUtf16(key) : m_place + u'.' + QString::fromUtf16(key);
}

void JsonFields::refuse(const char16_t *key, const QString &reason)
{
    m_problems.refuse(placeOf(key), reason);
}

QJsonValue JsonFields::value(const char16_t *key)
{
    m_asked.insert(QString::fromUtf16(key));
    return m_object.value(QStringView(key));
}

QString JsonFields::text(const char16_t *key, qsizetype longest)
{
    const QJsonValue found = value(key);
    if (found.isUndefined())
        return {};
    const QString text = found.toString();
    if (!found.isString() || text.isEmpty())
        refuse(key, LessonText::tr("expected a non-empty string"));
    else if (text.size() > longest)
        refuse(key, LessonText::tr("the string is longer than %1 characters").arg(longest));
    else
        return text;
    return {};
}

QString JsonFields::name(const char16_t *key)
{
    static const QRegularExpression usual(QStringLiteral("^[A-Za-z0-9_-]+$"));
    constexpr qsizetype maxLength = 60;
    QString name = text(key, maxLength);
    if (!usual.match(name).hasMatch())
        refuse(key, LessonText::tr("expected a name made of letters, digits, “-” and “_”"));
    return name;
}

qint64 JsonFields::number(const char16_t *key, qint64 low, qint64 high, qint64 otherwise)
{
    const QJsonValue found = value(key);
    if (found.isUndefined())
        return otherwise;
    const double number = found.toDouble(std::nan(""));
    if (number >= double(low) && number <= double(high) && number == std::floor(number))
        return qint64(number);
    refuse(key, LessonText::tr("expected an integer from %1 to %2").arg(low).arg(high));
    return otherwise;
}

bool JsonFields::flag(const char16_t *key)
{
    const QJsonValue found = value(key);
    if (!found.isUndefined() && !found.isBool())
        refuse(key, LessonText::tr("expected true or false"));
    return found.toBool();
}

QList<std::pair<QJsonValue, QString>> JsonFields::list(const char16_t *key, qsizetype longest)
{
    const QJsonValue found = value(key);
    if (found.isUndefined())
        return {};
    const QJsonArray array = found.toArray();
    if (!found.isArray())
        refuse(key, LessonText::tr("expected a list in brackets"));
    else if (array.size() > longest)
        refuse(key, LessonText::tr("the list has more than %1 entries").arg(longest));
    QList<std::pair<QJsonValue, QString>> elements;
    for (qsizetype i = 0; i < std::min(array.size(), longest); ++i)
        elements.append({array[i], QStringLiteral("%1[%2]").arg(placeOf(key)).arg(i + 1)});
    return elements;
}

void JsonFields::refuseOthers()
{
    for (const QString &key : m_object.keys()) {
        if (!m_asked.contains(key))
            m_problems.refuse(m_place, LessonText::tr("unexpected field “%1”").arg(key.left(80)));
    }
}

Result<QByteArray> readWhole(const QString &path, qint64 most)
{
    const QFileInfo info(path);
    if (!info.exists())
        return Error{ErrorCode::FileMissing, path, {}};
    // A pipe or a device might never end.
    if (!info.isFile())
        return Error{ErrorCode::BadArgument, LessonText::tr("%1 is not a regular file.").arg(path), {}};
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::FileNotReadable, path, {}};
    const QByteArray bytes = file.read(most + 1);
    if (bytes.size() > most)
        return Error{ErrorCode::BadArgument, LessonText::tr("%1 is too large (limit: %2 kB).").arg(path).arg(most / 1000), {}};
    return bytes;
}

Result<QJsonObject> parseJson(const QByteArray &bytes, const QString &path)
{
    const JsonText text(bytes);
    const auto inFile = [&path](const QString &why) { return Error{ErrorCode::BadArgument, QStringLiteral("%1: %2").arg(path, why), {}}; };
    if (const auto &trouble = text.trouble; trouble && trouble->line == 0)
        return inFile(trouble->why);
    else if (trouble)
        return Error{ErrorCode::BadArgument, LessonText::tr("%1, line %2, column %3: invalid JSON").arg(path).arg(trouble->line).arg(trouble->column),
                     trouble->why};
    if (!text.document.isObject())
        return inFile(LessonText::tr("expected an object in braces"));
    return text.document.object();
}

Result<QJsonObject> readJson(const QString &path, qint64 most)
{
    const auto bytes = readWhole(path, most);
    if (!bytes)
        return bytes.error();
    return parseJson(*bytes, path);
}

} // namespace retrylab
