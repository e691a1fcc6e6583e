#include "course/progress/pdfattachment.h"

#include <zlib.h>

#include <algorithm>
#include <string_view>
#include <utility>

namespace retrylab {

namespace {

/// The first `limit` bytes of a zlib stream, or as many as can be decoded. qUncompress() has no such limit.
QByteArray inflatePdfStream(std::string_view compressed, qsizetype limit)
{
    z_stream stream{};
    if (inflateInit(&stream) != Z_OK)
        return {};
    stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(compressed.data()));
    stream.avail_in = uInt(compressed.size());
    QByteArray bytes;
    int status = Z_OK;
    while (status == Z_OK && bytes.size() < limit) {
        const qsizetype done = bytes.size();
        bytes.resize(std::min(limit, 2 * done + 64));
        stream.next_out = reinterpret_cast<Bytef *>(bytes.data() + done);
        stream.avail_out = uInt(bytes.size() - done);
        status = inflate(&stream, Z_NO_FLUSH);
        bytes.chop(stream.avail_out);
    }
    inflateEnd(&stream);
    return bytes;
}

/// Removes and returns the bytes before the next line that ends in "stream" or "endstream".
std::string_view takePdfSegment(std::string_view &rest)
{
    constexpr std::string_view keyword = "stream";
    for (auto at = rest.find(keyword); at != std::string_view::npos; at = rest.find(keyword, at + 1)) {
        const std::string_view after = rest.substr(at + keyword.size());
        if (after.starts_with('\n') || after.starts_with('\r'))
            return std::exchange(rest, after.substr(after.starts_with("\r\n") ? 2 : 1)).substr(0, at);
    }
    return std::exchange(rest, {});
}

} // namespace

std::optional<QList<QByteArray>> pdfJsonAttachments(const QByteArray &pdf, qsizetype limit)
{
    QList<QByteArray> found;
    for (std::string_view rest(pdf.constData(), std::size_t(pdf.size())); !rest.empty();) {
        const std::string_view segment = takePdfSegment(rest);
        if (segment.starts_with("{\""))
            found << QByteArray(segment.data(), qsizetype(segment.size()));
        else if (inflatePdfStream(segment, 2) == "{\"")
            found << inflatePdfStream(segment, limit + 1);
        else
            continue;
        limit -= found.constLast().size();
        if (limit < 0)
            return std::nullopt;
    }
    return found;
}

} // namespace retrylab
