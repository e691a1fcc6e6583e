#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

#include <array>

namespace retrylab {

/// How to read file names that are not UTF-8. The zip format's default is CP437.
enum class NameEncoding { Cp949, Cp437, Latin1 };
inline constexpr std::array kNameEncodings{NameEncoding::Cp949, NameEncoding::Cp437, NameEncoding::Latin1};

QString nameEncodingId(NameEncoding encoding); ///< Not translated.
QString nameEncodingTitle(NameEncoding encoding);

/// A file or folder name that is not valid in the encoding is percent-encoded, so different names stay different.
QString decodePath(const QByteArray &path, NameEncoding encoding);

/// A download's file names that are not UTF-8.
struct UndecodedNames
{
    QList<QByteArray> samples = {}; ///< The first few.
    /// The teacher must choose the encoding. False if they are all in nested zip files, which students make themselves.
    bool needEncoding = false;

    void add(const QByteArray &path, bool isNested);
    /// The samples, one per line.
    QString preview(NameEncoding encoding) const;
};

} // namespace retrylab
