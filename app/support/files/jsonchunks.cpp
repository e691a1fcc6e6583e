#include "support/files/jsonchunks.h"

#include <QJsonDocument>

#include <utility>

namespace retrylab {

JsonChunks::JsonChunks(QByteArrayView json, QByteArrayView key, int depth)
{
    constexpr qsizetype chunkBytes = 65'536;
    qsizetype level = 0, start = 0; // The text before `start` has been copied or cut.
    bool isCutting = false;
    QByteArrayView lastString;
    for (qsizetype at = 0; at < json.size(); ++at) {
        const char c = json[at];
        if (c == '"') {
            const qsizetype first = ++at;
            while (at < json.size() && json[at] != '"')
                at += json[at] == '\\' ? 2 : 1;
            lastString = json.sliced(first, std::min(at, json.size()) - first);
        } else if (c == '[' || c == '{') {
            if (++level == depth && c == '[' && lastString == key && !json.sliced(at).startsWith("[]")) {
                m_outline += json.sliced(start, at + 1 - start);
                start = at + 1;
                isCutting = true;
            }
        } else if (c == ']' || c == '}' || c == ',') {
            if (isCutting && level == depth && (c != ',' || at - start >= chunkBytes)) {
                m_outline += QByteArray::number(m_chunks.size()) + c;
                m_chunks << json.sliced(start, at - start);
                start = at + 1;
                isCutting = c == ',';
            }
            level -= c == ',' ? 0 : 1;
        }
    }
    m_outline += json.sliced(start);
}

std::optional<QJsonArray> JsonChunks::take(const QJsonValue &entry)
{
    const qint64 index = entry.toInteger(-1);
    if (index < 0 || index >= m_chunks.size())
        return QJsonArray{entry};
    const QJsonArray entries = QJsonDocument::fromJson('[' + std::exchange(m_chunks[index], {}).toByteArray() + ']').array();
    return entries.isEmpty() ? std::nullopt : std::optional(entries);
}

} // namespace retrylab
