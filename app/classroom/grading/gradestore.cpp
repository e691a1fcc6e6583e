#include "classroom/grading/gradestore.h"

#include "classroom/results/platformnames.h"
#include "handlers/report/programtext.h"
#include "support/files/atomicwrite.h"
#include "support/files/damagedfile.h"
#include "support/files/filelock.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"
#include "support/platform/datafolder.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLockFile>

#include <algorithm>
#include <array>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr int kResultVersion = 3, kEditVersion = 2;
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
    return version >= 1 && version <= kResultVersion ? json : QJsonObject();
}

Result<> writeGradeFile(const QString &path, QJsonObject json, const Submission &submission)
{
    json[u"version"] = path.endsWith(kResultSuffix) ? kResultVersion : kEditVersion;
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

QList<CheckResult::Status> statusesIn(const QJsonArray &ids)
{
    using Status = CheckResult::Status;
    QList<Status> statuses;
    for (const auto &id : ids) {
        for (const Status status : std::array{Status::Passed, Status::Failed, Status::NotRun}) {
            if (id.toString() == checkStatusId(status))
                statuses << status;
        }
    }
    return statuses;
}

QJsonArray statusesJson(const QList<CheckResult::Status> &statuses)
{
    QJsonArray ids;
    for (const CheckResult::Status status : statuses)
        ids << checkStatusId(status);
    return ids;
}

std::optional<GradeStore::TestResult> readResultFile(const QString &path, const Submission &submission,
                                                     const Assignment &assignment)
{
    const QJsonObject json = readGradeFile(path);
    const bool isPartialCreditChosen = json[u"partialCredit"].toBool();
    GradeRecord record = emptyRecord(submission, assignment);
    record.stages = statusesIn(json[u"stages"].toArray());
    record.rules = statusesIn(json[u"rules"].toArray());
    record.givesPartialCredit = isPartialCreditChosen && !assignment.rules.isEmpty();
    const bool needsRules = record.givesPartialCredit || !record.rules.isEmpty();
    if (record.stages.size() != record.maxScore() || (needsRules && record.rules.size() != assignment.rules.size()) ||
        json[u"superseded"].toBool() != isSupersededHandIn(submission))
        return std::nullopt;
    record.testStatus = json[u"status"].toString() == gradeStatusId(Grade::Status::Graded) ? Grade::Status::Graded
                                                                                           : Grade::Status::Review;
    record.isStrict = json[u"strict"].toBool();
    record.isAtRisk = json[u"atRisk"].toBool();
    record.isRiskUndecided = json[u"atRisk"].isNull();
    record.checkerRevision = json[u"checker"].toInt();
    record.note = json[u"note"].toString();
    for (const auto &section : json[u"sections"].toArray())
        record.sections.append({section.toObject().value(u"heading").toString(), section.toObject().value(u"text").toString()});
    record.mainFile = json[u"mainFile"].toString();
    if (const auto file = std::ranges::find(submission.files, record.mainFile, &SubmittedFile::path);
        file != submission.files.end())
        record.code = file->data;
    for (const auto &line : json[u"failureLines"].toArray())
        record.failureLines << line.toInt();
    for (const auto &count : json[u"warningCounts"].toArray())
        record.warningCounts << std::clamp(count.toInt(), 0, kMostWarnings);
    return GradeStore::TestResult{record,
                                  {json[u"command"].toString(), json[u"build"].toString(), json[u"mainName"].toString(),
                                   record.isStrict, isPartialCreditChosen},
                                  QDateTime::fromString(json[u"time"].toString(), Qt::ISODateWithMs)};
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

QString GradeStore::keyOf(const Submission &submission) const
{
    return folderByIdOf(submission) + u'/' + fingerprintOf(submission) + u'/' + submission.platformName;
}

std::optional<GradeStore::TestResult> GradeStore::readResult(const Submission &submission) const
{
    auto result = readResultFile(stemOf(submission) + kResultSuffix, submission, *m_assignment);
    if (!result && submission.former) {
        result = readResult(*submission.former);
        if (result) {
            result->record.student = submission.student;
            result->record.id = submission.id;
            result->record.platform = submission.platform;
        }
    }
    return result;
}

Review GradeStore::readReview(const Submission &submission) const
{
    const QString stem = stemOf(submission);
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
    } else if (const auto others = file.dir().entryInfoList({u'*' + kEditSuffix}, QDir::Files, QDir::Time); !others.isEmpty()) {
        review.outdatedEdit = readEdit(others.constFirst().filePath(), *m_assignment).value_or(TeacherEdit());
    } else if (submission.former) {
        return readReview(*submission.former);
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
    QJsonArray sections, lines, warningCounts;
    for (const int count : record.warningCounts)
        warningCounts << count;
    for (const GradeSection &section : record.sections)
        sections << QJsonObject{{u"heading"_s, section.heading}, {u"text"_s, section.text}};
    for (const int line : record.failureLines)
        lines << line;
    return writeGradeFile(stemOf(submission) + kResultSuffix,
                          {{u"status"_s, gradeStatusId(record.testStatus)},
                           {u"stages"_s, statusesJson(record.stages)},
                           {u"rules"_s, statusesJson(record.rules)},
                           {u"warningCounts"_s, warningCounts},
                           {u"partialCredit"_s, settings.givesPartialCredit},
                           {u"strict"_s, settings.isStrict},
                           {u"atRisk"_s, record.isRiskUndecided ? QJsonValue() : QJsonValue(record.isAtRisk)},
                           {u"superseded"_s, isSupersededHandIn(submission)},
                           {u"checker"_s, record.checkerRevision},
                           {u"note"_s, record.note},
                           {u"sections"_s, sections},
                           {u"mainFile"_s, record.mainFile},
                           {u"failureLines"_s, lines},
                           {u"command"_s, settings.command},
                           {u"build"_s, settings.build},
                           {u"mainName"_s, settings.mainName},
                           {u"time"_s, QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs)}},
                          submission);
}

Result<> GradeStore::changeReview(const Submission &submission, const ReviewChange &change) const
{
    constexpr int kStaleLockMs = 2'000, kLockWaitMs = 5'000; // A lock that a running process holds is never stale.
    const QString stem = stemOf(submission), path = stem + kEditSuffix;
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
        if (const auto written = QFileInfo::exists(name) ? Done{} : writeGradeFile(name, editJson(conflict), submission);
            !written)
            return written.error();
    }
    if (const auto written = writeGradeFile(path, editJson(merged.edit), submission); !written)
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
