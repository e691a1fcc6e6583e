#pragma once

#include <QHash>
#include <QJsonArray>

namespace retrylab {

/// Interns values: stores each distinct one once, so that JSON can refer to it by its index.
template<typename T>
class JsonPool
{
public:
    int operator()(const T &value)
    {
        const auto known = m_indices.constFind(value);
        if (known != m_indices.cend())
            return *known;
        m_all.append(value);
        return *m_indices.insert(value, int(m_all.size()) - 1);
    }
    QJsonArray operator()(const QList<T> &values)
    {
        QJsonArray indices;
        for (const T &value : values)
            indices.append((*this)(value));
        return indices;
    }
    const QJsonArray &all() const { return m_all; }

private:
    QHash<T, int> m_indices;
    QJsonArray m_all;
};

} // namespace retrylab
