#pragma once

#include <QByteArray>
#include <QHash>
#include <QList>
#include <QtEndian>

#include <zlib.h>

#include <utility>

namespace retrylab {

using ZipMembers = QList<std::pair<QByteArray, QByteArray>>; ///< Names and contents.

/// The ways in which programs that write zip files differ.
struct ZipStyle
{
    enum Zip64Field { Size = 1, CompressedSize = 2, Offset = 4, EndRecord = 8, LocalSizes = 16, AllZip64Fields = 31 };
    enum class Descriptor { None, Signed, Unsigned };

    bool isStored = false;
    int zip64 = 0; ///< A set of Zip64Field.
    Descriptor descriptor = Descriptor::None;
    bool declaresUtf8 = false;
    QHash<QByteArray, QByteArray> unicodePaths = {}; ///< The content of field 0x7075, by name.
    QByteArray comment = {};
};

namespace zipwriter {

template<typename... Fields>
QByteArray pack(Fields... fields)
{
    QByteArray bytes;
    const auto append = [&bytes](auto field) { bytes.append(reinterpret_cast<const char *>(&field), sizeof field); };
    (append(qToLittleEndian(fields)), ...);
    return bytes;
}

inline quint32 checksum(const QByteArray &bytes)
{
    return quint32(crc32(0, reinterpret_cast<const Bytef *>(bytes.constData()), uInt(bytes.size())));
}

inline QByteArray extraField(quint16 id, const QByteArray &data)
{
    return data.isEmpty() ? QByteArray() : QByteArray(pack(id, quint16(data.size())) + data);
}

/// Appends one member to `zip`, and its header to `directory`.
inline void addMember(QByteArray &zip, QByteArray &directory, const QByteArray &name, const QByteArray &content,
                      const ZipStyle &style)
{
    const bool isStored = style.isStored || content.isEmpty(), isStreamed = style.descriptor != ZipStyle::Descriptor::None;
    const bool hasWideSizes = (style.zip64 & ZipStyle::LocalSizes) != 0;
    // qCompress() adds a length, a zlib header and a checksum to the deflated data.
    const QByteArray data = isStored ? content : qCompress(content, 1).mid(6).chopped(4);
    const quint32 crc = checksum(content), size = content.size(), compressed = data.size(), offset = zip.size();
    const QByteArray common = pack<quint16, quint16, quint16, quint16, quint16>(
        45, (isStreamed ? 8 : 0) | (style.declaresUtf8 ? 0x800 : 0), isStored ? 0 : 8, 0, 0x21);
    const QByteArray unicode = style.unicodePaths.contains(name)
                                   ? extraField(0x7075, '\1' + pack(checksum(name)) + style.unicodePaths.value(name))
                                   : QByteArray();

    const auto early = [isStreamed](quint32 value) { return isStreamed ? 0 : value; };
    QByteArray extra = hasWideSizes ? extraField(1, pack<quint64, quint64>(early(size), early(compressed))) : QByteArray();
    extra += unicode;
    zip += "PK\3\4" + common + pack(early(crc), hasWideSizes ? ~0U : early(compressed), hasWideSizes ? ~0U : early(size)) +
           pack(quint16(name.size()), quint16(extra.size())) + name + extra + data;
    if (style.descriptor == ZipStyle::Descriptor::Signed)
        zip += "PK\7\10";
    if (isStreamed)
        zip += hasWideSizes ? pack(crc, quint64(compressed), quint64(size)) : pack(crc, compressed, size);

    QByteArray wide;
    const auto narrow = [&](ZipStyle::Zip64Field field, quint32 value) {
        if ((style.zip64 & field) == 0)
            return pack(value);
        wide += pack(quint64(value));
        return pack(~0U);
    };
    const QByteArray sizeField = narrow(ZipStyle::Size, size), compressedField = narrow(ZipStyle::CompressedSize, compressed),
                     offsetField = narrow(ZipStyle::Offset, offset);
    extra = extraField(1, wide) + unicode;
    directory += "PK\1\2" + pack(quint16(45)) + common + pack(crc) + compressedField + sizeField +
                 pack(quint16(name.size()), quint16(extra.size())) + QByteArray(10, '\0') + offsetField + name + extra;
}

} // namespace zipwriter

/// The bytes of a zip file with these members.
inline QByteArray zipOf(const ZipMembers &members, const ZipStyle &style = {})
{
    using zipwriter::pack;
    QByteArray zip, directory;
    for (const auto &[name, content] : members)
        zipwriter::addMember(zip, directory, name, content, style);
    const quint64 count = members.size(), size = directory.size(), offset = zip.size();
    zip += directory;
    if ((style.zip64 & ZipStyle::EndRecord) != 0) {
        zip += "PK\6\6" + pack(quint64(44), quint16(45), quint16(45), quint64(0), count, count, size, offset) + "PK\6\7" +
               pack(0U, offset + size, 1U) + "PK\5\6" + QByteArray(16, '\xff');
    } else {
        zip += "PK\5\6" + pack(0U, quint16(count), quint16(count), quint32(size), quint32(offset));
    }
    return zip + pack(quint16(style.comment.size())) + style.comment;
}

} // namespace retrylab
