#include "window/recovery/unsavedcode.h"

#include "course/lessons/jsonfields.h"
#include "handlers/stages/sourcefile.h"
#include "handlers/stages/sourcetext.h"
#include "support/files/atomicwrite.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct UnsavedCodeText
{
    Q_DECLARE_TR_FUNCTIONS(UnsavedCode)
};

constexpr int kCodeOriginVersion = 1;
constexpr qint64 kMaxCodeOriginBytes = 100'000;
constexpr qsizetype kCodeIdLength = 8, kLongestCodeName = 60;
constexpr QLatin1StringView kCourseCodePart("code-submit.py");

QString codeOriginPath(const QFileInfo &part)
{
    return part.dir().filePath(u"origin-%1.json"_s.arg(part.fileName().section(u'-', 1, 1)));
}

} // namespace

QStringList codePartPatterns()
{
    return {kCourseCodePart, u"code-%1-*"_s.arg(u"[0-9a-f]"_s.repeated(kCodeIdLength))};
}

QString codePartName(const UnsavedCode &code)
{
    if (code.path == SourceFile::ofCourse().path)
        return kCourseCodePart;
    const QByteArray id = QCryptographicHash::hash(code.path.toUtf8(), QCryptographicHash::Sha256).toHex().first(kCodeIdLength);
    return u"code-%1-%2"_s.arg(QString::fromLatin1(id), QFileInfo(code.path).fileName().right(kLongestCodeName));
}

Result<> writeCodePart(const UnsavedCode &code, const QString &folder)
{
    const QFileInfo part(QDir(folder), codePartName(code));
    if (auto written = writeWhole(part.filePath(), code.text.toUtf8()); !written || part.fileName() == kCourseCodePart)
        return written;
    const QJsonObject origin{{u"version"_s, kCodeOriginVersion},
                             {u"path"_s, code.path},
                             {u"modified"_s, QFileInfo(code.path).lastModified().toUTC().toString(Qt::ISODateWithMs)}};
    return writeWhole(codeOriginPath(part), QJsonDocument(origin).toJson());
}

Result<UnsavedCode> readCodePart(const QString &path)
{
    const auto bytes = readSourceBytes(path);
    if (!bytes)
        return bytes.error();
    const QFileInfo part(path);
    UnsavedCode code{SourceFile::ofCourse().path, QString::fromUtf8(*bytes), path};
    if (part.fileName() == kCourseCodePart)
        return code;
    if (const auto origin = readJson(codeOriginPath(part), kMaxCodeOriginBytes);
        origin && origin->value(u"version") == kCodeOriginVersion) {
        code.path = origin->value(u"path").toString();
        code.modified = QDateTime::fromString(origin->value(u"modified").toString(), Qt::ISODateWithMs);
    }
    if (codePartName(code) != part.fileName()) {
        const QString text = UnsavedCodeText::tr("%1 contains unsaved code, but its original file is unknown.");
        return Error{ErrorCode::BadArgument, text.arg(QDir::toNativeSeparators(path)), {}};
    }
    return code;
}

Result<> restoreCode(const UnsavedCode &code)
{
    const auto failure = [&code](const QString &cause) {
        const QString text = UnsavedCodeText::tr("Your code was not restored. %1 The code is still in %2");
        return Error{ErrorCode::BadArgument, text.arg(cause, QDir::toNativeSeparators(code.copyPath)), {}};
    };
    if (const auto stored = readSourceBytes(code.path); stored && *stored == encodeSource(code.text, *stored))
        return Done{};
    const bool isUnchanged = code.modified.isValid() && QFileInfo(code.path).lastModified() == code.modified;
    if (!isUnchanged && !SourceFile::at(code.path).isRecreated)
        return failure(UnsavedCodeText::tr("%1 has been changed or removed.").arg(QDir::toNativeSeparators(code.path)));
    if (const auto replaced = SourceFile::at(code.path).replace(code.text); !replaced)
        return failure(replaced.error().text());
    return Done{};
}

} // namespace retrylab
