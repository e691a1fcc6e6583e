#pragma once

#include "support/base/boxed.h"
#include "support/base/enumnames.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QString>

#include <limits>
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
// Default values are omitted. Reading rejects wrong types and numbers that overflow. Integers are exact to 64 bits.
namespace retrylab {

/// The default format. Another one can also replace the mapping of a type, with static write(value) and read(json, value).
struct FileJson
{
    static constexpr bool appliesRules = false; ///< A file's values are validated together, after reading.
    static constexpr bool allowsUnknownFields = false;
};

/// What a format that applies rules demands of a field. It goes before the field's default value.
struct FieldRule
{
    bool isRequired = false; ///< It is written even if it has its default value.
    int low = std::numeric_limits<int>::min();
    int high = std::numeric_limits<int>::max();

    /// Limits an int, or the size of a string or list.
    constexpr FieldRule within(int from, int to) const { return {isRequired, from, to}; }
    template<typename T>
    bool allows(const T &value) const
    {
        if constexpr (std::is_same_v<T, int> || std::is_same_v<T, std::optional<int>>)
            return value >= low && value <= high;
        else if constexpr (requires { value.size(); })
            return value.size() >= low && value.size() <= high;
        return true;
    }
};
inline constexpr FieldRule requiredField{true}, optionalField{false};

template<typename Format = FileJson, typename T>
QJsonValue jsonOf(const T &value);
template<typename Format = FileJson, typename T>
bool readJson(const QJsonValue &json, T &value);

template<typename Format>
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
        m_json.insert(QStringView(key), jsonOf<Format>(value));
    }
    template<typename T>
    void operator()(const char16_t *key, const T &value, FieldRule rule, const std::type_identity_t<T> &defaultValue = {})
    {
        if (Format::appliesRules && rule.isRequired)
            m_json.insert(QStringView(key), jsonOf<Format>(value));
        else
            (*this)(key, value, defaultValue);
    }
    template<typename T>
    void operator()(const char16_t *key, const Boxed<T> &value)
    {
        if (value)
            m_json.insert(QStringView(key), jsonOf<Format>(*value));
    }
    void check(const char16_t *, bool) {}
    const QJsonObject &json() const { return m_json; }

private:
    QJsonObject m_json;
};

template<typename Format>
class JsonReader
{
public:
    explicit JsonReader(const QJsonObject &json) : m_json(json) {}

    template<typename T>
    void operator()(const char16_t *key, T &value, const std::type_identity_t<T> &defaultValue = {})
    {
        (*this)(key, value, optionalField, defaultValue);
    }
    template<typename T>
    void operator()(const char16_t *key, T &value, FieldRule rule, const std::type_identity_t<T> &defaultValue = {})
    {
        value = defaultValue;
        const auto at = m_json.constFind(QStringView(key));
        if (at == m_json.constEnd())
            return check(key, !Format::appliesRules || !rule.isRequired);
        ++m_fieldsRead;
        check(key, readJson<Format>(*at, value) && (!Format::appliesRules || rule.allows(value)));
    }
    template<typename T>
    void operator()(const char16_t *key, Boxed<T> &value)
    {
        std::optional<T> read;
        (*this)(key, read);
        value = read;
    }
    /// For a condition that involves other fields.
    void check(const char16_t *key, bool isValid)
    {
        if (!isValid && m_invalidField.isEmpty())
            m_invalidField = QString::fromUtf16(key);
    }
    bool succeeded() const { return m_invalidField.isEmpty() && (Format::allowsUnknownFields || m_fieldsRead == m_json.size()); }
    /// The first field that was missing or invalid.
    QStringView invalidField() const { return m_invalidField; }

private:
    const QJsonObject &m_json;
    qsizetype m_fieldsRead = 0;
    QString m_invalidField;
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

template<typename Format, typename T>
concept MapsType = requires(const QJsonValue &json, T &value)
{
    Format::read(json, value);
};

} // namespace jsonfields

template<typename Format, typename T>
QJsonValue jsonOf(const T &value)
{
    using namespace jsonfields;
    if constexpr (MapsType<Format, T>) {
        return Format::write(value);
    } else if constexpr (std::is_same_v<T, bool> || std::is_same_v<T, QString>) {
        return value;
    } else if constexpr (std::is_integral_v<T>) {
        return qint64(value);
    } else if constexpr (std::is_enum_v<T>) {
        return enumNames<T>.of(value);
    } else if constexpr (isOptional<T> || isShared<T>) {
        return jsonOf<Format>(*value);
    } else if constexpr (isList<T>) {
        QJsonArray array;
        for (const auto &one : value)
            array.append(jsonOf<Format>(one));
        return array;
    } else {
        JsonWriter<Format> writer;
        T copy = value; // One function both reads and writes.
        fields(writer, copy);
        return writer.json();
    }
}

template<typename Format, typename T>
bool readJson(const QJsonValue &json, T &value)
{
    using namespace jsonfields;
    if constexpr (MapsType<Format, T>) {
        return Format::read(json, value);
    } else if constexpr (std::is_same_v<T, bool>) {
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
        return readJson<Format>(json, *value);
    } else if constexpr (isShared<T>) {
        auto read = std::make_shared<std::remove_const_t<typename T::element_type>>();
        const bool isRead = readJson<Format>(json, *read);
        value = std::move(read);
        return isRead;
    } else if constexpr (isList<T>) {
        const QJsonArray array = json.toArray();
        value.clear();
        for (const auto &entry : array) {
            if (!readJson<Format>(entry, value.emplaceBack()))
                return false;
        }
        return json.isArray();
    } else {
        const QJsonObject object = json.toObject();
        JsonReader<Format> reader(object);
        fields(reader, value);
        return json.isObject() && reader.succeeded();
    }
}

} // namespace retrylab
