#pragma once

#include <QByteArray>
#include <QString>

namespace retrylab {

inline constexpr QByteArrayView runFileMark{"retrylab-runs "};
inline constexpr QByteArrayView pageRunsMark{"<script type=\"application/json\" id=\"retrylab-runs-"};
/// The largest web page that is read. A browser or editor may have saved it in a longer form.
inline constexpr qsizetype maxOpenedPageBytes = qsizetype(16) << 20;
inline constexpr QStringView designFormatName = u"retrylab-design";

/// The kinds of file that commands take as input, recognised by content.
enum class FileKind { Other, Database, Design, Runs, Page };

/// Whether the first character after any byte-order mark and white space is '<', in any supported encoding.
bool mayBePage(const QByteArray &start);
FileKind kindOfContent(const QByteArray &bytes);
/// Follows links. A database's journal, WAL and shared-memory files count as Database, even if they do not exist yet.
/// Safe to call on a database that this process has open.
FileKind kindOfFile(const QString &path);

} // namespace retrylab
