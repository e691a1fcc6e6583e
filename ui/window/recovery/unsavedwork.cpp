#include "window/recovery/unsavedwork.h"

#include "course/lessons/jsonfields.h"
#include "model/design/designfile.h"
#include "support/files/atomicwrite.h"
#include "support/files/ownfolder.h"
#include "support/upgrades/settingsupgrade.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr int kLectureOriginVersion = 1;
constexpr qint64 kMaxLectureOriginBytes = 100'000;
constexpr QLatin1StringView kLecturePart("lecture.retrylab"), kOriginPart("lecture.json"), kAnswersPart("progress.json"),
    kSettingsPart("settings.conf");

/// The files that hold work.
QFileInfoList recoveryPartsIn(const QString &path)
{
    const QStringList patterns{kLecturePart, kAnswersPart, kSettingsPart, u"design-*.json"_s};
    return QDir(path).entryInfoList(patterns + codePartPatterns(), QDir::Files, QDir::Name);
}

Result<> writeLecturePart(const UnsavedWork &work, const QDir &folder)
{
    const QString originPath = folder.filePath(kOriginPart);
    const QJsonObject origin{{u"version"_s, kLectureOriginVersion},
                             {u"path"_s, work.lecturePath},
                             {u"modified"_s, work.lectureModified.toUTC().toString(Qt::ISODateWithMs)}};
    const auto stored = readJson(originPath, kMaxLectureOriginBytes);
    const bool isSameOrigin = stored && *stored == origin;
    if (!isSameOrigin) // A crash must not leave one lecture with the path of another.
        QFile::remove(originPath);
    if (auto saved = saveRuns(work.lecture, folder.filePath(kLecturePart)); !saved || isSameOrigin || work.lecturePath.isEmpty())
        return saved;
    return writeWhole(originPath, QJsonDocument(origin).toJson());
}

/// Without a readable origin, the lecture is restored as a new one.
void readLectureOrigin(RecoveryFolder &folder)
{
    const auto origin = readJson(QDir(folder.path).filePath(kOriginPart), kMaxLectureOriginBytes);
    if (!origin || origin->value(u"version") != kLectureOriginVersion)
        return;
    folder.work.lecturePath = origin->value(u"path").toString();
    const QDateTime modified = QDateTime::fromString(origin->value(u"modified").toString(), Qt::ISODateWithMs);
    folder.hasOriginalChanged = modified.isValid() && QFileInfo(folder.work.lecturePath).lastModified() != modified;
    if (!folder.hasOriginalChanged)
        folder.work.lectureModified = modified;
}

Result<> readRecoveryPart(const QFileInfo &part, RecoveryFolder &folder)
{
    const QString path = part.filePath();
    if (part.fileName() == kLecturePart) {
        const auto runs = loadRuns(path);
        if (!runs)
            return runs.error();
        folder.work.lecture = *runs;
        readLectureOrigin(folder);
    } else if (part.fileName() == kAnswersPart) {
        const auto answers = Progress::load(path);
        if (!answers)
            return answers.error();
        folder.work.answers = *answers;
    } else if (part.fileName() == kSettingsPart) {
        const auto settings = readOldPreferences(path);
        if (!settings)
            return settings.error();
        folder.work.settings = *settings;
    } else if (QDir::match(codePartPatterns(), part.fileName())) {
        const auto code = readCodePart(path);
        if (!code)
            return code.error();
        folder.work.code << *code;
    } else {
        const auto design = loadDesign(path);
        if (!design)
            return design.error();
        folder.work.designs << *design;
    }
    return Done{};
}

} // namespace

QList<Error> writeRecoveryFolder(const UnsavedWork &work, const QString &path)
{
    const QDir folder(path);
    if (const auto created = createDurableFolder(path); !created)
        return {created.error()};
    QList<Error> errors;
    QStringList written;
    const auto note = [&](const QString &name, const Result<> &result) {
        written << name;
        if (!result)
            errors << result.error();
    };
    for (const UnsavedCode &code : work.code)
        note(codePartName(code), writeCodePart(code, path));
    if (!work.answers.isEmpty())
        note(kAnswersPart, work.answers.save(folder.filePath(kAnswersPart)));
    for (qsizetype i = 0; i < work.designs.size(); ++i) {
        const QString name = u"design-%1.json"_s.arg(i + 1);
        note(name, saveDesign(work.designs[i], folder.filePath(name)));
    }
    if (!work.lecture.isEmpty())
        note(kLecturePart, writeLecturePart(work, folder));
    for (const QFileInfo &part : recoveryPartsIn(path)) {
        if (!written.contains(part.fileName()))
            QFile::remove(part.filePath());
    }
    syncFolderOf(folder.filePath(kLecturePart)); // For the removed parts.
    return errors;
}

RecoveryFolder readRecoveryFolder(const QString &path)
{
    RecoveryFolder folder;
    folder.path = path;
    for (const QFileInfo &part : recoveryPartsIn(path)) {
        folder.savedAt = folder.savedAt.isValid() ? std::max(folder.savedAt, part.lastModified()) : part.lastModified();
        if (const auto read = readRecoveryPart(part, folder))
            folder.readFiles << part.filePath();
        else
            folder.errors << read.error();
    }
    return folder;
}

void removeReadFiles(const RecoveryFolder &folder)
{
    for (const QString &file : folder.readFiles)
        QFile::remove(file);
    if (recoveryPartsIn(folder.path).isEmpty())
        removeOwnFolder(folder.path);
}

} // namespace retrylab
