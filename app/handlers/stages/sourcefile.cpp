#include "handlers/stages/sourcefile.h"

#include "handlers/assignments/assignments.h"
#include "handlers/stages/sourcetext.h"
#include "support/files/atomicwrite.h"
#include "support/files/textfile.h"
#include "support/platform/datafolder.h"

#include <QCryptographicHash>
#include <QFileInfo>

namespace retrylab {

SourceFile SourceFile::ofCourse(const Assignment &assignment)
{
    // The handler's versions are where version 1.0 put them.
    const QString versions = &assignment == &handlerAssignment() ? QStringLiteral("course") : assignment.id;
    return {dataFolder() + u'/' + assignment.fileName, VersionStore(dataFolder() + QStringLiteral("/versions/") + versions),
            true};
}

SourceFile SourceFile::at(const QString &file)
{
    for (const Assignment *assignment : assignments()) {
        if (file == ofCourse(*assignment).path)
            return ofCourse(*assignment);
    }
    const QByteArray hash = QCryptographicHash::hash(file.toUtf8(), QCryptographicHash::Sha256).toHex().first(16);
    return {file, VersionStore(dataFolder() + QStringLiteral("/versions/") + QString::fromLatin1(hash))};
}

Result<SourceFile::Synced> SourceFile::sync(const QString &base, const QString &text) const
{
    const auto write = [&](const QByteArray &previous, Change change) -> Result<Synced> {
        if (const auto written = writeWhole(path, encodeSource(text, previous)); !written)
            return written.error();
        return Synced{change, text};
    };
    const auto keepText = [&](SourceVersion::Kind kind) { // The editor still has it, so a failure loses nothing.
        if (!text.isEmpty())
            static_cast<void>(versions.add({kind, text.toUtf8()}));
    };

    if (!QFileInfo::exists(path)) {
        if (text == base && (text.isEmpty() || !isRecreated)) {
            keepText(SourceVersion::Kind::Replaced);
            return Synced{Change::Missing, text};
        }
        static_cast<void>(createDurableFolder(QFileInfo(path).absolutePath())); // The write reports a failure.
        return write({}, Change::Created);
    }
    const auto bytes = readSourceBytes(path);
    if (!bytes)
        return bytes.error();
    const auto stored = textOf(*bytes);
    // Pasted text can have characters that decoding changes or rejects, so compare the bytes too.
    const auto holds = [&](const QString &one) { return (stored && *stored == one) || *bytes == encodeSource(one, *bytes); };
    if (holds(text))
        return Synced{Change::None, text};
    if (holds(base))
        return write(*bytes, Change::Saved);
    if (!stored)
        return stored.error();
    if (text == base) {
        keepText(SourceVersion::Kind::Reloaded);
        return Synced{Change::Loaded, *stored};
    }
    if (const auto kept = versions.add({SourceVersion::Kind::Conflict, *bytes}); !kept)
        return kept.error();
    return write(*bytes, Change::Conflict);
}

Result<> SourceFile::replace(const QString &text) const
{
    const auto previous = QFileInfo::exists(path) ? readSourceBytes(path) : Result<QByteArray>(QByteArray());
    if (!previous)
        return previous.error();
    if (const auto decoded = textOf(*previous); !decoded)
        return decoded.error();
    if (!previous->isEmpty()) {
        if (auto kept = versions.add({SourceVersion::Kind::Replaced, *previous}); !kept)
            return kept;
    }
    static_cast<void>(createDurableFolder(QFileInfo(path).absolutePath())); // The write reports a failure.
    return writeWhole(path, encodeSource(text, *previous));
}

} // namespace retrylab
