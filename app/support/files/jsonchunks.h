#pragma once

#include <QByteArray>
#include <QJsonArray>
#include <QList>

#include <optional>

namespace retrylab {

/// JSON text whose long arrays are parsed piece by piece. A whole QJsonDocument needs several times the size of its text.
class JsonChunks
{
public:
    /// Cuts up the arrays with this key at this depth; the document is depth 1. `json` must outlive the object.
    JsonChunks(QByteArrayView json, QByteArrayView key, int depth);

    /// The text with placeholders in those arrays, each for a run of entries.
    const QByteArray &outline() const { return m_outline; }
    /// The entries that a placeholder stands for, once; any other value stands for itself. Nothing if they are malformed.
    std::optional<QJsonArray> take(const QJsonValue &entry);

private:
    QByteArray m_outline;
    QList<QByteArrayView> m_chunks;
};

} // namespace retrylab
