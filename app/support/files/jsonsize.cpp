#include "support/files/jsonsize.h"

#include <cstddef>

namespace retrylab {

JsonSize JsonSize::of(QByteArrayView json, qsizetype maxValues, const std::array<QByteArrayView, 8> &keyAtDepth)
{
    JsonSize size;
    std::array<bool, std::tuple_size_v<decltype(entriesAtDepth)>> isSelected{};
    std::size_t depth = 0;
    bool inString = false, isEscaped = false;
    QByteArrayView lastString;
    for (const char &c : json) {
        if (inString) {
            lastString = QByteArrayView(lastString.data(), &c);
            inString = isEscaped || c != '"';
            isEscaped = !isEscaped && c == '\\';
        } else if (c == '"') {
            inString = true;
            lastString = QByteArrayView(&c + 1, qsizetype(0));
        } else if ((c == ']' || c == '}') && depth > 0) {
            --depth;
        } else if (c == '[' || c == '{' || c == ',') {
            if (c != ',' && ++depth < isSelected.size())
                isSelected[depth] = c == '[' && lastString == keyAtDepth[depth];
            if (depth < isSelected.size() && isSelected[depth])
                ++size.entriesAtDepth[depth];
            if (++size.values > maxValues)
                break;
        }
    }
    return size;
}

} // namespace retrylab
