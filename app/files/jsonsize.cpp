#include "files/jsonsize.h"

#include <cstddef>

namespace retrylab {

JsonSize JsonSize::of(QByteArrayView json, qsizetype maxValues)
{
    JsonSize size;
    std::array<bool, std::tuple_size_v<decltype(entriesAtDepth)>> isArray{};
    std::size_t depth = 0;
    bool inString = false, isEscaped = false;
    for (const char c : json) {
        if (inString) {
            inString = isEscaped || c != '"';
            isEscaped = !isEscaped && c == '\\';
        } else if (c == '"') {
            inString = true;
        } else if ((c == ']' || c == '}') && depth > 0) {
            --depth;
        } else if (c == '[' || c == '{' || c == ',') {
            if (c != ',' && ++depth < isArray.size())
                isArray[depth] = c == '[';
            if (depth < isArray.size() && isArray[depth])
                ++size.entriesAtDepth[depth];
            if (++size.values > maxValues)
                break;
        }
    }
    return size;
}

} // namespace retrylab
