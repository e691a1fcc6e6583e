// The JSON of progress files and hand-ins. Each version only added optional fields, so older files need no upgrade.
#include "course/lessons/course.h"
#include "course/lessons/jsonfields.h"
#include "course/progress/handin.h"
#include "support/files/jsonserializer.h"
#include "support/i18n/contexts.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace retrylab {

template<>
inline constexpr auto enumNames<ProgramWarning> = NameFunctions<ProgramWarning>{warningId, warningWithId};

namespace {

constexpr int kHandInVersion = 8;
constexpr int kMaxStoredIdLength = 600, kMaxStoredWarnings = 100, kMaxHandInLabelLength = 200;
constexpr FieldRule kStoredTextRule = optionalField.within(0, kMaxAnswerLength);
constexpr FieldRule kStoredHintsRule = requiredField.within(0, kMaxStoredHints);

/// A fast path for the form that the app writes: a class's hand-ins contain tens of thousands. Invalid for any other form.
QDateTime canonicalUtcTime(QStringView text)
{
    constexpr QStringView form = u"0000-00-00T00:00:00Z";
    const auto fits = [](QChar c, QChar expected) { return expected == u'0' ? c >= u'0' && c <= u'9' : c == expected; };
    if (!std::equal(text.begin(), text.end(), form.begin(), form.end(), fits))
        return {};
    const auto digits = [text](int at) { return 10 * text[at].digitValue() + text[at + 1].digitValue(); };
    const QDate date(100 * digits(0) + digits(2), digits(5), digits(8));
    const QTime time(digits(11), digits(14), digits(17));
    if (!date.isValid() || !time.isValid())
        return {};
    static const QDateTime epoch = QDateTime::fromSecsSinceEpoch(0).toUTC();
    return epoch.addMSecs(epoch.date().daysTo(date) * 86'400'000 + time.msecsSinceStartOfDay());
}

/// Unknown fields are rejected, because damage to a key leaves valid JSON.
struct ProgressJson
{
    static constexpr bool appliesRules = true;
    static constexpr bool allowsUnknownFields = false;

    static QJsonValue write(const QDateTime &time) { return time.toString(Qt::ISODate); }
    /// In UTC and to the second, as it would be written.
    static bool read(const QJsonValue &json, QDateTime &time)
    {
        time = canonicalUtcTime(json.toString());
        if (!time.isValid())
            time = canonicalUtcTime(QDateTime::fromString(json.toString(), Qt::ISODate).toUTC().toString(Qt::ISODate));
        return time.isValid();
    }

    /// A map by question ID is a list of objects, each of which names its question.
    template<typename Entry>
    static QJsonValue write(const QMap<QString, Entry> &entries)
    {
        QJsonArray list;
        for (const auto &[question, entry] : entries.asKeyValueRange()) {
            QJsonObject object = jsonOf<ProgressJson>(entry).toObject();
            object[u"question"] = question;
            list.append(object);
        }
        return list;
    }
    template<typename Entry>
    static bool read(const QJsonValue &json, QMap<QString, Entry> &entries)
    {
        static const QRegularExpression validId(QStringLiteral("^[A-Za-z0-9_-]{1,60}$"));
        for (const QJsonValue element : json.toArray()) {
            QJsonObject object = element.toObject();
            const QString question = object.take(u"question").toString();
            if (!validId.match(question).hasMatch() || !readJson<ProgressJson>(object, entries[question]))
                return false;
        }
        return json.isArray() && json.toArray().size() <= kMaxAnswersPerLesson;
    }
};

struct StoredWarning
{
    QString stage;
    ProgramWarning warning = {};
    bool operator==(const StoredWarning &) const = default;
};

struct StoredLesson
{
    QString id;
    QMap<QString, AnswerRecord> answers, first;
    QMap<QString, AnswerDraft> drafts, written;
    QMap<QString, TaskActivity> activity;
    QString sum;             ///< Only in a hand-in.
    bool isPromoted = false; ///< Only in a hand-in.
};

template<typename Archive>
void fields(Archive &archive, StoredWarning &one)
{
    archive(u"stage", one.stage, requiredField);
    archive(u"warning", one.warning, requiredField);
}

template<typename Archive>
void fields(Archive &archive, StoredLesson &lesson)
{
    archive(u"lesson", lesson.id, requiredField.within(1, kMaxStoredIdLength));
    archive(u"answers", lesson.answers, requiredField);
    archive(u"first", lesson.first);
    archive(u"drafts", lesson.drafts);
    archive(u"written", lesson.written);
    archive(u"activity", lesson.activity);
    archive(u"sum", lesson.sum);
    archive(u"core", lesson.isPromoted);
}

template<typename Archive>
void lessonFields(Archive &archive, HandIn &handIn)
{
    Progress &all = handIn.progress;
    QList<StoredLesson> lessons;
    for (const QString &id : all.lessons.keys()) {
        lessons.append({id, all.lessons.value(id), all.first.value(id), all.drafts.value(id), all.written.value(id),
                        all.activity.value(id), handIn.sums.value(id), handIn.promotedLessons.contains(id)});
    }
    archive(u"lessons", lessons, requiredField.within(0, kMaxProgressLessons));
    for (const StoredLesson &lesson : std::as_const(lessons)) {
        const auto addUnlessEmpty = [&lesson](auto &byLesson, const auto &entries) {
            if (!entries.isEmpty())
                byLesson.insert(lesson.id, entries);
        };
        all.lessons.insert(lesson.id, lesson.answers);
        addUnlessEmpty(all.first, lesson.first);
        addUnlessEmpty(all.drafts, lesson.drafts);
        addUnlessEmpty(all.written, lesson.written);
        addUnlessEmpty(all.activity, lesson.activity);
        handIn.sums.insert(lesson.id, lesson.sum);
        if (lesson.isPromoted)
            handIn.promotedLessons.insert(lesson.id);
    }
}

/// Each assignment has a field: "handler", "handler-outbox" and so on.
template<typename Archive>
void handlerFields(Archive &archive, SavedHandlers &handlers)
{
    for (const QString &assignment : builtInCourse().assignments()) {
        const QString name = assignment == kHandlerAssignmentId ? assignment : QStringLiteral("handler-") + assignment;
        const std::u16string key = name.toStdU16String();
        auto handler = handlers.contains(assignment) ? std::optional(handlers[assignment]) : std::nullopt;
        archive(key.c_str(), handler);
        if (!handler)
            continue;
        const QStringList listed = std::exchange(handler->stages, {});
        for (const CourseStage &stage : builtInCourse().stagesOf(assignment)) {
            if (listed.contains(stage.id))
                handler->stages << stage.id;
        }
        archive.check(key.c_str(), handler->stages.size() == listed.size());
        handlers.insert(assignment, *handler);
    }
}

QString handInChecksum(const QJsonObject &object)
{
    const QByteArray json = QJsonDocument(object).toJson(QJsonDocument::Compact);
    return QString::fromLatin1(QCryptographicHash::hash(json, QCryptographicHash::Sha256).toHex());
}

Error invalidProgressField(const QString &path)
{
    const QString text = LessonText::tr("%1 has a missing or invalid field, or exceeds a limit: %2 lessons, %3 answers per "
                                        "lesson, %4 characters per answer, or %5 characters of code.");
    return {ErrorCode::BadArgument,
            text.arg(path, QString::number(kMaxProgressLessons), QString::number(kMaxAnswersPerLesson),
                     QString::number(kMaxAnswerLength), QString::number(kMaxHandlerLength)),
            {}};
}

} // namespace

template<typename Archive>
void fields(Archive &archive, AnswerRecord &record)
{
    archive(u"answer", record.answer, kStoredTextRule);
    archive(u"found", record.found, kStoredTextRule);
    archive(u"right", record.right, requiredField);
    archive(u"hints", record.hints, kStoredHintsRule);
    archive(u"at", record.at, requiredField);
}

template<typename Archive>
void fields(Archive &archive, AnswerDraft &draft)
{
    archive(u"text", draft.text, kStoredTextRule);
    archive(u"hints", draft.hints, kStoredHintsRule);
    archive(u"at", draft.at, requiredField);
}

template<typename Archive>
void fields(Archive &archive, TaskActivity &activity)
{
    archive(u"attempts", activity.attempts, requiredField.within(0, kMaxStoredAttempts));
    archive(u"hints", activity.hints, kStoredHintsRule);
    archive(u"viewedSolution", activity.viewedSolution, requiredField);
}

template<typename Archive>
void fields(Archive &archive, SavedHandler &handler)
{
    archive(u"code", handler.code, requiredField.within(1, kMaxHandlerLength));
    archive(u"stages", handler.stages, requiredField);
    archive(u"tested", handler.tested, requiredField);
    QList<StoredWarning> warnings;
    for (const QString &stage : handler.warnings.keys()) {
        for (const ProgramWarning warning : handler.warnings.take(stage))
            warnings.append({stage, warning});
    }
    archive(u"warnings", warnings, optionalField.within(0, kMaxStoredWarnings));
    for (const auto &[stage, warning] : std::as_const(warnings)) {
        archive.check(u"warnings", handler.stages.contains(stage) && !handler.warnings[stage].contains(warning));
        handler.warnings[stage] << warning;
    }
}

template<typename Archive>
void fields(Archive &archive, Progress &progress)
{
    HandIn whole;
    whole.progress = progress;
    lessonFields(archive, whole);
    progress = whole.progress;
    handlerFields(archive, progress.handlers);
}

template<typename Archive>
void fields(Archive &archive, HandIn &handIn)
{
    constexpr FieldRule label = optionalField.within(0, kMaxHandInLabelLength);
    archive(u"name", handIn.name, label);
    archive(u"at", handIn.at, requiredField);
    archive(u"program", handIn.program, label);
    archive(u"sqlite", handIn.sqlite, label);
    lessonFields(archive, handIn);
    handlerFields(archive, handIn.progress.handlers);
}

QByteArray Progress::toJson() const
{
    QJsonObject object = jsonOf<ProgressJson>(*this).toObject();
    object[u"format"] = kProgressFormat;
    // Qt's parser drops an unescaped byte-order mark at the start of a string. Pasted text can contain one.
    return QJsonDocument(object).toJson().replace("\xef\xbb\xbf", "\\ufeff");
}

Result<Progress> Progress::fromJson(const QByteArray &json, const QString &path)
{
    auto object = parseJson(json, path);
    if (!object)
        return object.error();
    const qint64 format = object->take(u"format").toInteger();
    if (format > kProgressFormat)
        return Error{ErrorCode::NewerLabFile, path, {}};
    Progress progress;
    if (format < 1 || !readJson<ProgressJson>(*object, progress))
        return invalidProgressField(path);
    return progress;
}

QByteArray HandIn::toJson() const
{
    QJsonObject object = jsonOf<ProgressJson>(*this).toObject();
    object[u"format"] = QStringLiteral("retrylab-hand-in");
    object[u"version"] = kHandInVersion;
    object[u"sum"] = handInChecksum(object);
    QByteArray safe;
    for (const QChar c : QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact))) {
        if (c.unicode() < 0x7f && c != u'<' && c != u'>')
            safe += char(c.unicode());
        else
            safe += "\\u" + QByteArray::number(c.unicode(), 16).rightJustified(4, '0');
    }
    return safe;
}

Result<HandIn> HandIn::fromJson(const QByteArray &json, const QString &path)
{
    auto object = parseJson(json, path);
    if (!object)
        return object.error();
    HandIn handIn;
    const QString sum = object->take(u"sum").toString();
    handIn.isAsWritten = sum == handInChecksum(*object);
    if (object->take(u"version").toInteger() > kHandInVersion)
        return Error{ErrorCode::BadArgument, LessonText::tr("%1 requires a newer Retry Lab.").arg(path), {}};
    object->remove(u"format");
    if (!readJson<ProgressJson>(*object, handIn))
        return invalidProgressField(path);
    return handIn;
}

} // namespace retrylab
