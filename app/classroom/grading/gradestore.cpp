#include "classroom/grading/gradestore.h"

#include "handlers/report/programtext.h"
#include "support/files/atomicwrite.h"
#include "support/files/damagedfile.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"
#include "support/platform/datafolder.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr int kGradeFileVersion = 1;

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

/// Empty if the file is missing, damaged or of another version.
QJsonObject readGradeFile(const QString &path)
{
    constexpr qint64 kMaxBytes = 10'000'000;
    QFile file(path);
    const bool isOpen = QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly);
    const QJsonObject json = isOpen ? QJsonDocument::fromJson(file.read(kMaxBytes)).object() : QJsonObject();
    return json[u"version"].toInt() == kGradeFileVersion ? json : QJsonObject();
}

Result<> writeGradeFile(const QString &path, QJsonObject json, const Submission &submission)
{
    json[u"version"] = kGradeFileVersion;
    json[u"student"] = submission.student; // Only for someone who looks at the file.
    if (const auto created = createFolder(QFileInfo(path).path()); !created)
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

std::optional<GradeStore::TestResult> readResult(const QString &path, const Submission &submission, const Assignment &assignment)
{
    using Status = CheckResult::Status;
    const QJsonObject json = readGradeFile(path);
    GradeRecord record = emptyRecord(submission, assignment);
    for (const auto &stage : json[u"stages"].toArray()) {
        for (const Status status : std::array{Status::Passed, Status::Failed, Status::NotRun}) {
            if (stage.toString() == checkStatusId(status))
                record.stages << status;
        }
    }
    if (record.stages.size() != record.maxScore() || json[u"superseded"].toBool() != isSupersededHandIn(submission))
        return std::nullopt;
    record.testStatus = json[u"status"].toString() == gradeStatusId(Grade::Status::Graded) ? Grade::Status::Graded
                                                                                           : Grade::Status::Review;
    record.isStrict = json[u"strict"].toBool();
    record.isAtRisk = json[u"atRisk"].toBool();
    record.isRiskUndecided = json[u"atRisk"].isNull();
    record.note = json[u"note"].toString();
    for (const auto &section : json[u"sections"].toArray())
        record.sections.append({section.toObject().value(u"heading").toString(), section.toObject().value(u"text").toString()});
    record.mainFile = json[u"mainFile"].toString();
    if (const auto file = std::ranges::find(submission.files, record.mainFile, &SubmittedFile::path);
        file != submission.files.end())
        record.code = file->data;
    for (const auto &line : json[u"failureLines"].toArray())
        record.failureLines << line.toInt();
    return GradeStore::TestResult{
        record,
        {json[u"command"].toString(), json[u"build"].toString(), json[u"mainName"].toString(), record.isStrict},
        QDateTime::fromString(json[u"time"].toString(), Qt::ISODateWithMs)};
}

} // namespace

GradeStore::GradeStore(const Assignment &assignment, const QString &folder)
    : m_assignment(&assignment), m_folder(folder.isEmpty() ? QDir(dataFolder()).filePath(u"grades"_s) : folder)
{
}

QString GradeStore::pathOf(const Submission &submission, QStringView kind) const
{
    const QString student = submission.id.isEmpty() ? submission.student : submission.id;
    const QString owner = digestOf({QByteArray::number(int(submission.platform)), student.toUtf8()});
    return u"%1/%2/%3/%4-%5.json"_s.arg(m_folder, m_assignment->id, owner, fingerprintOf(submission), kind);
}

GradeStore::Entry GradeStore::read(const Submission &submission) const
{
    Entry entry{.result = readResult(pathOf(submission, u"result"), submission, *m_assignment)};
    const QFileInfo file(pathOf(submission, u"edit"));
    if (const auto edit = readEdit(file.filePath(), *m_assignment)) {
        entry.edit = *edit;
    } else if (file.exists()) {
        entry.damage = Error{
            ErrorCode::BadArgument,
            ProgramText::tr("Your score and comment for %1 cannot be read. The file %2 is damaged, or from a newer Retry Lab.")
                .arg(submission.student, QDir::toNativeSeparators(file.filePath())),
            {}};
    } else if (const auto others = file.dir().entryInfoList({u"*-edit.json"_s}, QDir::Files, QDir::Time); !others.isEmpty()) {
        entry.outdatedEdit = readEdit(others.constFirst().filePath(), *m_assignment).value_or(TeacherEdit());
    }
    return entry;
}

Result<> GradeStore::writeResult(const Submission &submission, const GradeRecord &record, const GradingSettings &settings) const
{
    QJsonArray stages, sections, lines;
    for (const CheckResult::Status status : record.stages)
        stages << checkStatusId(status);
    for (const GradeSection &section : record.sections)
        sections << QJsonObject{{u"heading"_s, section.heading}, {u"text"_s, section.text}};
    for (const int line : record.failureLines)
        lines << line;
    return writeGradeFile(pathOf(submission, u"result"),
                          {{u"status"_s, gradeStatusId(record.testStatus)},
                           {u"stages"_s, stages},
                           {u"strict"_s, settings.isStrict},
                           {u"atRisk"_s, record.isRiskUndecided ? QJsonValue() : QJsonValue(record.isAtRisk)},
                           {u"superseded"_s, isSupersededHandIn(submission)},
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

Result<> GradeStore::writeEdit(const Submission &submission, const TeacherEdit &edit) const
{
    const QString path = pathOf(submission, u"edit");
    if (QFileInfo::exists(path) && !readEdit(path, *m_assignment)) {
        if (const auto kept = keepOriginal(path, u"damaged"); !kept)
            return kept.error();
    }
    return writeGradeFile(path, {{u"score"_s, edit.score ? QJsonValue(*edit.score) : QJsonValue()}, {u"comment"_s, edit.comment}},
                          submission);
}

} // namespace retrylab
