#pragma once

#include "support/base/boxed.h"
#include "support/base/enumnames.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QString>

#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

// Serializes a type to JSON and back from one list of its fields:
//
//   template<typename Archive> void fields(Archive &archive, Thing &thing)
//   {
//       archive(u"name", thing.name);
//       archive(u"worker", thing.worker, -1); // -1 is the default
//   }
//
// Default values are omitted. Reading rejects unknown fields, wrong types and numbers that overflow.
namespace retrylab {

template<typename T>
QJsonValue jsonOf(const T &value);
template<typename T>
bool readJson(const QJsonValue &json, T &value);

class JsonWriter
{
public:
    template<typename T>
    void operator()(const char16_t *key, const T &value, const std::type_identity_t<T> &defaultValue = {})
    {
        if constexpr (requires { value == defaultValue; }) {
            if (value == defaultValue)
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
    void operator()(const char16_t *key, T &value, const std::type_identity_t<T> &defaultValue = {})
    {
        value = defaultValue;
        const auto at = m_json.constFind(QStringView(key));
        if (at == m_json.constEnd())
            return;
        ++m_fieldsRead;
        m_isValid = readJson(*at, value) && m_isValid;
    }
    template<typename T>
    void operator()(const char16_t *key, Boxed<T> &value)
    {
        std::optional<T> read;
        (*this)(key, read);
        value = read;
    }
    /// True if all fields were valid and none was unknown.
    bool succeeded() const { return m_isValid && m_fieldsRead == m_json.size(); }

private:
    const QJsonObject &m_json;
    qsizetype m_fieldsRead = 0;
    bool m_isValid = true;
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
        return enumNames<T>.of(value);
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
        const std::optional<T> known = enumNames<T>.from(json.toString());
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
        return json.isObject() && reader.succeeded();
    }
}

} // namespace retrylab
