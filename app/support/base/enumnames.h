#pragma once

#include <QString>

#include <array>
#include <optional>

// The names of enumerators in files and on the command line: enumNames<E>.of(value) and enumNames<E>.from(name).
// Stored files contain these names, so a released name never changes.
namespace retrylab {

/// Specialize this as a NameTable or as NameFunctions.
template<typename E>
inline constexpr auto enumNames = nullptr;

template<typename E>
struct NamedValue
{
    E value;
    QStringView name;
};

/// Looks names up in an array whose rows have the members value and name.
template<typename Row, std::size_t Size>
struct NameTable
{
    using Enum = decltype(Row::value);

    constexpr explicit NameTable(const std::array<Row, Size> &table) : rows(table) {}

    QString of(Enum value) const
    {
        for (const Row &row : rows) {
            if (row.value == value)
                return row.name.toString();
        }
        return {};
    }
    std::optional<Enum> from(QStringView name) const
    {
        for (const Row &row : rows) {
            if (row.name == name)
                return row.value;
        }
        return std::nullopt;
    }

    std::array<Row, Size> rows;
};

template<typename E, std::size_t Size>
constexpr auto nameTable(const NamedValue<E> (&rows)[Size])
{
    return NameTable(std::to_array(rows));
}

/// For an enumeration that already has conversion functions.
template<typename E>
struct NameFunctions
{
    QString (*of)(E);
    std::optional<E> (*from)(QStringView);
};

} // namespace retrylab
