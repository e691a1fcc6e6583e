#include "classroom/grading/gradestore.h"

#include "classroom/results/platformnames.h"
#include "support/files/atomicwrite.h"
#include "support/files/damagedfile.h"
#include "support/files/filelock.h"
#include "support/files/jsonserializer.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"
#include "support/platform/datafolder.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLockFile>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

template<>
inline constexpr auto
    enumNames<CheckResult::Status> = nameTable<CheckResult::Status>({{CheckResult::Status::Passed, u"passed"},
                                                                     {CheckResult::Status::Failed, u"failed"},
                                                                     {CheckResult::Status::NotRun, u"not-run"}});

template<typename Archive>
void fields(Archive &archive, GradeSection &section)
{
    archive(u"heading", section.heading);
    archive(u"text", section.text);
}

/// Each version has only added fields, so the defaults are all that an older file needs.
template<typename Archive>
void fields(Archive &archive, GradeStore::TestResult &result)
{
    archive(u"stages", result.record.stages);
    archive(u"rules", result.record.rules);
    archive(u"warningCounts", result.record.warningCounts);
    archive(u"checker", result.record.checkerRevision);
    archive(u"note", result.record.note);
    archive(u"sections", result.record.sections);
    archive(u"mainFile", result.record.mainFile);
    archive(u"failureLines", result.record.failureLines);
    archive(u"command", result.settings.command);
    archive(u"build", result.settings.build);
    archive(u"mainName", result.settings.mainName);
    archive(u"strict", result.settings.isStrict);
    archive(u"partialCredit", result.settings.givesPartialCredit);
}

namespace {

struct GradeJson : FileJson
{
    static constexpr bool allowsUnknownFields = true;
};

constexpr int kGradesVersion = 3;
constexpr int kMostWarnings = 100;
constexpr QLatin1StringView kResultSuffix("-result.json"), kEditSuffix("-edit.json"), kConflictInfix("-conflict-");

QString digestOf(const QByteArrayList &parts)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QByteArray &part : parts) {
        hash.addData(QByteArray(QByteArray::number(part.size()) + ':'));
        hash.addData(part);
    }
    return QString::fromLatin1(hash.result().toHex().left(32));
}

/// Does not depend on the order of the files, or on the language.
QString fingerprintOf(const Submission &submission)
{
    QByteArrayList files;
    for (const SubmittedFile &file : submission.files)
        files << file.path.toUtf8() + '\0' + file.data;
    for (const Submission::UnreadableFile &file : submission.unreadable)
        files << file.name.toUtf8() + '\0' + file.checksum;
    std::ranges::sort(files);
    return digestOf(files);
}

/// A later download can add a newer hand-in with the same name. That changes the status, although the files are the same.
bool isSupersededHandIn(const Submission &submission)
{
    return submission.ambiguous && !submission.ambiguous->isLatest;
}

/// Empty if the file is missing, damaged or of a newer version.
QJsonObject readGradeFile(const QString &path)
{
    constexpr qint64 kMaxBytes = 10'000'000;
    QFile file(path);
    const bool isOpen = QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly);
    const QJsonObject json = isOpen ? QJsonDocument::fromJson(file.read(kMaxBytes)).object() : QJsonObject();
    const int version = json[u"version"].toInt();
    return version >= 1 && version <= kGradesVersion ? json : QJsonObject();
}

Result<> writeGradeFile(const QString &path, QJsonObject json, const Submission &submission)
{
    json[u"version"] = kGradesVersion;
    json[u"student"] = submission.student;
    if (const auto created = createDurableFolder(QFileInfo(path).path()); !created)
        return created.error();
    return writeWhole(path, QJsonDocument(json).toJson());
}

std::optional<TeacherEdit> readEdit(const QString &path, const Assignment &assignment)
{
    const QJsonObject json = readGradeFile(path);
    const QJsonValue score = json[u"score"];
    const bool isScore = score.isDouble() && score.toDouble() >= 0 && score.toDouble() <= double(assignment.stageList.size());
    if (!json[u"comment"].isString() || (!isScore && !score.isNull()))
        return std::nullopt;
    return TeacherEdit{isScore ? std::optional(score.toDouble()) : std::nullopt, json[u"comment"].toString()};
}

QJsonObject editJson(const TeacherEdit &edit)
{
    return {{u"score"_s, edit.score ? QJsonValue(*edit.score) : QJsonValue()}, {u"comment"_s, edit.comment}};
}

QStringList conflictFilesOf(const QString &stem)
{
    const QFileInfo info(stem);
    QStringList paths;
    for (const QFileInfo &file : info.dir().entryInfoList({info.fileName() + kConflictInfix + u"*.json"_s}, QDir::Files))
        paths << file.filePath();
    return paths;
}

/// Blind marking hides the names, and then they all get their ID as a suffix.
bool belongsToAnotherName(const QString &folder, const Submission &submission)
{
    const auto mayBeHidden = [suffix = u" (%1)"_s.arg(submission.id)](const QString &name) {
        return name.isEmpty() || name.endsWith(suffix) || isBlindMarkingName(name);
    };
    const QFileInfoList files = QDir(folder).entryInfoList({u"*.json"_s}, QDir::Files);
    return !files.isEmpty() && !mayBeHidden(submission.student) && std::ranges::none_of(files, [&](const QFileInfo &file) {
        const QString name = readGradeFile(file.filePath()).value(u"student").toString();
        return mayBeHidden(name) || isSamePersonName(name, submission.student);
    });
}

} // namespace

GradeStore::GradeStore(const Assignment &assignment, const QString &folder)
    : m_assignment(&assignment), m_folder(folder.isEmpty() ? QDir(dataFolder()).filePath(u"grades"_s) : folder)
{
}

QString GradeStore::folderOf(const QByteArrayList &owner) const
{
    return u"%1/%2/%3"_s.arg(m_folder, m_assignment->id, digestOf(owner));
}

QString GradeStore::folderByIdOf(const Submission &submission) const
{
    const QString student = submission.id.isEmpty() ? submission.student : submission.id;
    return folderOf({QByteArray::number(int(submission.platform)), student.toUtf8()});
}

QString GradeStore::stemOf(const Submission &submission) const
{
    QString folder = folderByIdOf(submission);
    if (submission.platform == LearningPlatform::Moodle) { // A group and a participant can have the same number.
        const QString byName = folderOf(
            {QByteArray::number(int(submission.platform)), submission.id.toUtf8(), submission.platformName.toUtf8()});
        if (QFileInfo::exists(byName) || belongsToAnotherName(folder, submission))
            folder = byName;
    }
    return folder + u'/' + fingerprintOf(submission);
}

Result<> GradeStore::checkReadable() const
{
    for (const QFileInfo &folder : {QFileInfo(m_folder), QFileInfo(QDir(m_folder), m_assignment->id)}) {
        if (folder.exists() && (!folder.isDir() || !folder.isReadable()))
            return Error{ErrorCode::BadArgument,
                         ProgramText::tr("Saved scores and comments may be missing, because the folder %1 cannot be read.")
                             .arg(QDir::toNativeSeparators(folder.filePath())),
                         {}};
    }
    return Done{};
}

const Submission &GradeStore::storedAs(const Submission &submission, QLatin1StringView suffix) const
{
    const auto isStored = [&](const Submission &one) { return QFileInfo::exists(stemOf(one) + suffix); };
    if (submission.aliases.empty() || isStored(submission))
        return submission;
    const auto alias = std::ranges::find_if(submission.aliases, isStored);
    return alias == submission.aliases.end() ? submission : *alias;
}

TeacherEdit GradeStore::latestEdit(const Submission &submission) const
{
    const QFileInfoList files = QFileInfo(stemOf(submission)).dir().entryInfoList({u'*' + kEditSuffix}, QDir::Files, QDir::Time);
    if (!files.isEmpty())
        return readEdit(files.constFirst().filePath(), *m_assignment).value_or(TeacherEdit());
    for (const Submission &alias : submission.aliases) {
        if (TeacherEdit edit = latestEdit(alias); !edit.isEmpty())
            return edit;
    }
    return {};
}

QString GradeStore::keyOf(const Submission &submission) const
{
    return folderByIdOf(submission) + u'/' + fingerprintOf(submission) + u'/' + submission.platformName;
}

std::optional<GradeStore::TestResult> GradeStore::readResult(const Submission &submission) const
{
    const Submission &stored = storedAs(submission, kResultSuffix);
    const QJsonObject json = readGradeFile(stemOf(stored) + kResultSuffix);
    TestResult result{
        emptyRecord(submission, *m_assignment), {}, QDateTime::fromString(json[u"time"].toString(), Qt::ISODateWithMs)};
    if (!readJson<GradeJson>(json, result) || json[u"superseded"].toBool() != isSupersededHandIn(submission))
        return std::nullopt;
    GradeRecord &record = result.record;
    record.givesPartialCredit = result.settings.givesPartialCredit && !m_assignment->rules.isEmpty();
    const bool needsRules = record.givesPartialCredit || !record.rules.isEmpty();
    if (record.stages.size() != record.maxScore() || (needsRules && record.rules.size() != m_assignment->rules.size()))
        return std::nullopt;
    if (json[u"status"].toString() == gradeStatusId(Grade::Status::Graded))
        record.testStatus = Grade::Status::Graded;
    record.isStrict = result.settings.isStrict;
    record.isAtRisk = json[u"atRisk"].toBool();
    record.isRiskUndecided = json[u"atRisk"].isNull();
    for (int &count : record.warningCounts)
        count = std::clamp(count, 0, kMostWarnings);
    if (const auto file = std::ranges::find(stored.files, record.mainFile, &SubmittedFile::path); file != stored.files.end())
        record.code = file->data;
    return result;
}

Review GradeStore::readReview(const Submission &submission) const
{
    const QString stem = stemOf(storedAs(submission, kEditSuffix));
    const QFileInfo file(stem + kEditSuffix);
    Review review;
    if (const auto edit = readEdit(file.filePath(), *m_assignment)) {
        review.edit = *edit;
        review.isSaved = true;
    } else if (file.exists()) {
        review.damage = Error{
            ErrorCode::BadArgument,
            ProgramText::tr("Your score and comment for %1 cannot be read. The file %2 is damaged, or from a newer Retry Lab.")
                .arg(submission.student, QDir::toNativeSeparators(file.filePath())),
            {}};
    } else {
        review.outdatedEdit = latestEdit(submission);
    }
    QStringList conflicts = conflictFilesOf(stem);
    if (!file.exists()) // The same number and files with another name: either somebody else, or a student or group was renamed.
        conflicts << folderByIdOf(submission) + u'/' + file.fileName();
    for (const QString &path : std::as_const(conflicts)) {
        if (const auto other = readEdit(path, *m_assignment);
            other && !other->isEmpty() && *other != review.edit && !review.conflicts.contains(*other))
            review.conflicts << *other;
    }
    return review;
}

Result<> GradeStore::writeResult(const Submission &submission, const GradeRecord &record, const GradingSettings &settings) const
{
    QJsonObject json = jsonOf<GradeJson>(TestResult{record, settings, {}}).toObject();
    json[u"status"] = gradeStatusId(record.testStatus);
    json[u"atRisk"] = record.isRiskUndecided ? QJsonValue() : QJsonValue(record.isAtRisk);
    json[u"superseded"] = isSupersededHandIn(submission);
    json[u"time"] = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs);
    return writeGradeFile(stemOf(submission) + kResultSuffix, json, submission);
}

Result<> GradeStore::changeReview(const Submission &submission, const ReviewChange &change) const
{
    constexpr int kStaleLockMs = 2'000, kLockWaitMs = 5'000;     // A lock that a running process holds is never stale.
    const Submission &owner = storedAs(submission, kEditSuffix); // A second file would hide later changes from the alias.
    const QString stem = stemOf(owner), path = stem + kEditSuffix;
    if (const auto created = createDurableFolder(QFileInfo(path).path()); !created)
        return created.error();
    QLockFile lock(path + u".lock"_s);
    lock.setStaleLockTime(kStaleLockMs);
    if (!tryLockFile(lock, kLockWaitMs)) {
        const QString cause = causeOfWriteFailure(path, 1'000);
        return writeError(path, cause.isEmpty() ? ProgramText::tr("another Retry Lab has locked it") : cause);
    }
    const Review stored = readReview(submission), merged = change.appliedTo(stored);
    if (stored.damage && QFileInfo::exists(path)) {
        if (const auto kept = keepOriginal(path, u"damaged"); !kept)
            return kept.error();
    }
    for (const TeacherEdit &conflict : merged.conflicts) { // First, so that a crash cannot lose one.
        const QString name = stem + kConflictInfix + digestOf({QJsonDocument(editJson(conflict)).toJson()}) + u".json"_s;
        if (const auto written = QFileInfo::exists(name) ? Done{} : writeGradeFile(name, editJson(conflict), owner); !written)
            return written.error();
    }
    if (const auto written = writeGradeFile(path, editJson(merged.edit), owner); !written)
        return written.error();
    for (const QString &name : conflictFilesOf(stem)) {
        if (const auto other = readEdit(name, *m_assignment); other && !merged.conflicts.contains(*other)) {
            if (QFile file(name); !file.remove())
                return writeError(name, file.errorString());
            syncFolderOf(name);
        }
    }
    return Done{};
}

} // namespace retrylab
