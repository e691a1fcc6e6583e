#pragma once

#include <QSharedDataPointer>

#include <optional>
#include <utility>

namespace retrylab {

/// An optional value that lies apart: where there is none it costs a pointer, and copies share it until one is changed.
/// Where there is none, an empty one can be read.
template<typename T>
class Boxed
{
public:
    Boxed() = default;
    Boxed(T value) : m_data(new Data(std::move(value))) {}
    Boxed(const std::optional<T> &value) : m_data(value ? new Data(*value) : nullptr) {}
    operator std::optional<T>() const { return m_data ? std::optional<T>(m_data->value) : std::nullopt; }

    explicit operator bool() const { return m_data; }
    bool has_value() const { return m_data; }
    const T &operator*() const
    {
        static const T none{};
        return m_data ? m_data->value : none;
    }
    const T *operator->() const { return &**this; }
    T &operator*() { return m_data->value; }
    T *operator->() { return &m_data->value; }
    T value_or(T other) const { return m_data ? m_data->value : std::move(other); }

private:
    struct Data : QSharedData
    {
        explicit Data(T v) : value(std::move(v)) {}
        T value;
    };
    QSharedDataPointer<Data> m_data;
};

} // namespace retrylab
