#include "course/progress/handin.h"

#include "course/lessons/course.h"
#include "course/lessons/jsonfields.h"
#include "storage/labfile/labfile.h"
#include "support/i18n/contexts.h"

#include <QCryptographicHash>
#include <QJsonDocument>

namespace retrylab {

namespace {

/// 2 added "written", 3 added "activity", 4 added "handler", 5 added the other assignments, 6 added warnings and "core",
/// and 7 added the warning "wall-clock-deadline".
constexpr int kVersion = 7;

/// The oldest version that can hold the content, so that older releases can collect it.
int handInVersionFor(const HandIn &handIn)
{
    const Progress &progress = handIn.progress;
    if (hasWarning(progress.handlers, ProgramWarning::WallClockDeadline))
        return kVersion;
    if (hasWarnings(progress.handlers) || !handIn.promotedLessons.isEmpty())
        return 6;
    if (!progress.handlers.isEmpty())
        return hasLaterAssignment(progress.handlers) ? 5 : 4;
    return !progress.activity.isEmpty() ? 3 : !progress.written.isEmpty() ? 2 : 1;
}

QString handInChecksum(QJsonObject object)
{
    object.remove(u"sum");
    const QByteArray json = QJsonDocument(object).toJson(QJsonDocument::Compact);
    return QString::fromLatin1(QCryptographicHash::hash(json, QCryptographicHash::Sha256).toHex());
}

} // namespace

Result<HandIn> HandIn::fromJson(const QByteArray &json, const QString &path)
{
    const auto object = parseJson(json, path);
    if (!object)
        return object.error();
    JsonProblems problems(path);
    JsonFields fields(*object, {}, problems);
    if (fields.number(u"version", 1, 1'000'000, 0) > kVersion)
        return Error{ErrorCode::BadArgument, LessonText::tr("%1 requires a newer Retry Lab.").arg(path), {}};
    HandIn handIn;
    handIn.name = fields.text(u"name");
    handIn.at = fields.time(u"at");
    handIn.program = fields.text(u"program");
    handIn.sqlite = fields.text(u"sqlite");
    handIn.progress = Progress::fromLessonsOf(fields);
    handIn.progress.handlers = readHandlers(fields);
    for (const QJsonValue lesson : fields.value(u"lessons").toArray()) {
        handIn.sums.insert(lesson[u"lesson"].toString(), lesson[u"sum"].toString());
        if (lesson[u"core"].toBool())
            handIn.promotedLessons.insert(lesson[u"lesson"].toString());
    }
    handIn.isAsWritten = fields.text(u"sum") == handInChecksum(*object);
    if (problems.first())
        return *problems.first();
    return handIn;
}

QByteArray HandIn::toJson() const
{
    QJsonArray lessons = progress.toArray();
    for (QJsonValueRef value : lessons) {
        QJsonObject lesson = value.toObject();
        lesson[u"sum"] = sums.value(lesson[u"lesson"].toString());
        if (promotedLessons.contains(lesson[u"lesson"].toString()))
            lesson[u"core"] = true;
        value = lesson;
    }
    QJsonObject object{{QStringLiteral("format"), QStringLiteral("retrylab-hand-in")},
                       {QStringLiteral("version"), handInVersionFor(*this)},
                       {QStringLiteral("at"), at.toString(Qt::ISODate)},
                       {QStringLiteral("lessons"), lessons}};
    for (const auto &[key, text] : {std::pair(u"name", &name), std::pair(u"program", &program), std::pair(u"sqlite", &sqlite)}) {
        if (!text->isEmpty())
            object[QStringView(key)] = *text;
    }
    writeHandlers(progress.handlers, object);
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

HandIn handInOf(const QList<Lesson> &lessons, const Progress &progress, const QString &name, const QDateTime &when)
{
    HandIn handIn{name, when.toUTC(), QStringLiteral(RETRYLAB_VERSION), sqliteVersion(), {}, {}};
    handIn.progress.handlers = progress.handlers;
    for (const Lesson &lesson : lessons) {
        auto answers = progress.firstAnswers(lesson.id);
        for (const Question &question : lesson.questions) {
            if (question.kind != Question::Kind::Explain)
                continue;
            const AnswerDraft last = progress.entered(lesson.id, question);
            if (!answers.contains(question.id) && !last.text.isEmpty()) // No run has recorded a first text.
                answers.insert(question.id, {last.text, {}, false, last.hints, last.at});
            else if (last.text != answers.value(question.id).answer)
                handIn.progress.written[lesson.id].insert(question.id, last);
        }
        if (progress.activity.contains(lesson.id))
            handIn.progress.activity.insert(lesson.id, progress.activity[lesson.id]);
        else if (answers.isEmpty())
            continue;
        handIn.progress.lessons.insert(lesson.id, answers);
        handIn.sums.insert(lesson.id, lesson.sum);
    }
    for (const CourseItem &item : builtInCourse().coreItems()) {
        if (item.wasOptional && handIn.sums.contains(item.id))
            handIn.promotedLessons.insert(item.id);
    }
    return handIn;
}

} // namespace retrylab
