#pragma once

#include "history/boxed.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QString>

#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

// Values as JSON and back, from one list of the fields that a type has:
//
//   template<typename Way> void fields(Way &way, Thing &thing)
//   {
//       way(u"name", thing.name);
//       way(u"worker", thing.worker, -1); // -1 is what it usually is
//   }
//
// What is as usual is not written. Reading refuses what it does not know: a misspelt field, another type, a number that does
// not fit.
namespace retrylab {

/// The words that stand for the values of an enumeration, in files that outlive the order in which it lists them.
template<typename E>
struct Words;

template<typename T>
QJsonValue jsonOf(const T &value);
template<typename T>
bool readJson(const QJsonValue &json, T &value);

class JsonWriter
{
public:
    template<typename T>
    void operator()(const char16_t *key, const T &value, const std::type_identity_t<T> &usual = {})
    {
        if constexpr (requires { value == usual; }) {
            if (value == usual)
                return;
        }
        m_json[QStringView(key)] = jsonOf(value);
    }
    template<typename T>
    void operator()(const char16_t *key, const Boxed<T> &value)
    {
        if (value)
            m_json[QStringView(key)] = jsonOf(*value);
    }
    const QJsonObject &json() const { return m_json; }

private:
    QJsonObject m_json;
};

class JsonReader
{
public:
    explicit JsonReader(const QJsonObject &json) : m_json(json) {}

    template<typename T>
    void operator()(const char16_t *key, T &value, const std::type_identity_t<T> &usual = {})
    {
        value = usual;
        const auto at = m_json.constFind(QStringView(key));
        if (at == m_json.constEnd())
            return;
        ++m_known;
        m_isGood = readJson(*at, value) && m_isGood;
    }
    template<typename T>
    void operator()(const char16_t *key, Boxed<T> &value)
    {
        std::optional<T> read;
        (*this)(key, read);
        value = read;
    }
    /// Every field could be read, and there are no others.
    bool isWhole() const { return m_isGood && m_known == m_json.size(); }

private:
    const QJsonObject &m_json;
    qsizetype m_known = 0;
    bool m_isGood = true;
};

namespace jsonfields {

template<typename T>
inline constexpr bool isOptional = false;
template<typename T>
inline constexpr bool isOptional<std::optional<T>> = true;
template<typename T>
inline constexpr bool isShared = false;
template<typename T>
inline constexpr bool isShared<std::shared_ptr<const T>> = true;
template<typename T>
inline constexpr bool isList = false;
template<typename T>
inline constexpr bool isList<QList<T>> = true;

} // namespace jsonfields

template<typename T>
QJsonValue jsonOf(const T &value)
{
    using namespace jsonfields;
    if constexpr (std::is_same_v<T, bool> || std::is_same_v<T, QString>) {
        return value;
    } else if constexpr (std::is_integral_v<T>) {
        return qint64(value);
    } else if constexpr (std::is_enum_v<T>) {
        return Words<T>::of(value);
    } else if constexpr (isOptional<T> || isShared<T>) {
        return jsonOf(*value);
    } else if constexpr (isList<T>) {
        QJsonArray array;
        for (const auto &one : value)
            array.append(jsonOf(one));
        return array;
    } else {
        JsonWriter writer;
        T copy = value; // One function both reads and writes.
        fields(writer, copy);
        return writer.json();
    }
}

template<typename T>
bool readJson(const QJsonValue &json, T &value)
{
    using namespace jsonfields;
    if constexpr (std::is_same_v<T, bool>) {
        value = json.toBool();
        return json.isBool();
    } else if constexpr (std::is_same_v<T, QString>) {
        value = json.toString();
        return json.isString();
    } else if constexpr (std::is_integral_v<T>) {
        const qint64 number = json.toInteger(0);
        value = T(number);
        return number == json.toInteger(1) && qint64(value) == number; // Anything but an integer gives the default.
    } else if constexpr (std::is_enum_v<T>) {
        const std::optional<T> known = Words<T>::from(json.toString());
        value = known.value_or(value);
        return known.has_value();
    } else if constexpr (isOptional<T>) {
        value.emplace();
        return readJson(json, *value);
    } else if constexpr (isShared<T>) {
        auto read = std::make_shared<std::remove_const_t<typename T::element_type>>();
        const bool isRead = readJson(json, *read);
        value = std::move(read);
        return isRead;
    } else if constexpr (isList<T>) {
        const QJsonArray array = json.toArray();
        value.clear();
        for (const auto &entry : array) {
            if (!readJson(entry, value.emplaceBack()))
                return false;
        }
        return json.isArray();
    } else {
        const QJsonObject object = json.toObject();
        JsonReader reader(object);
        fields(reader, value);
        return json.isObject() && reader.isWhole();
    }
}

} // namespace retrylab
