#include "course/progress/progress.h"

#include "course/lessons/jsonfields.h"
#include "support/files/atomicwrite.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonDocument>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kFormatWithoutHandler = 4; ///< Older releases can still read it.
constexpr int kMaxStoredHints = 100, kMaxStoredAttempts = 1'000'000;

using Answers = QMap<QString, AnswerRecord>;
using Drafts = QMap<QString, AnswerDraft>;

QString storedText(const QString &text)
{
    const bool splitsPair = text.size() > kMaxAnswerLength && text[kMaxAnswerLength].isLowSurrogate();
    return text.left(kMaxAnswerLength - (splitsPair ? 1 : 0));
}

/// The file has whole seconds.
QDateTime storedTime(const QDateTime &time)
{
    return time.addMSecs(-time.time().msec()).toUTC();
}

int rightOf(const Lesson &lesson, const Answers &answers)
{
    return int(std::count_if(lesson.questions.begin(), lesson.questions.end(), [&answers](const Question &question) {
        return question.isGraded() && answers.value(question.id).right;
    }));
}

QJsonArray arrayOf(const Answers &answers)
{
    QJsonArray all;
    for (auto it = answers.cbegin(); it != answers.cend(); ++it) {
        QJsonObject answer{{QStringLiteral("question"), it.key()}, {QStringLiteral("right"), it->right},
                           {QStringLiteral("hints"), it->hints}, {QStringLiteral("at"), it->at.toString(Qt::ISODate)}};
        if (!it->answer.isEmpty())
            answer[u"answer"] = it->answer;
        if (!it->found.isEmpty())
            answer[u"found"] = it->found;
        all.append(answer);
    }
    return all;
}

Answers answersIn(JsonFields &lesson, const char16_t *key, JsonProblems &problems)
{
    Answers answers;
    for (const auto &[element, at] : lesson.list(key, kMaxAnswersPerLesson)) {
        JsonFields one(element, at, problems);
        AnswerRecord record;
        const QString question = one.name(u"question");
        record.answer = one.text(u"answer", kMaxAnswerLength);
        record.found = one.text(u"found", kMaxAnswerLength);
        record.right = one.flag(u"right");
        record.hints = one.number(u"hints", {0, kMaxStoredHints}, 0);
        record.at = one.time(u"at");
        answers.insert(question, record);
    }
    return answers;
}

QJsonArray arrayOf(const Drafts &drafts)
{
    QJsonArray all;
    for (auto it = drafts.cbegin(); it != drafts.cend(); ++it) {
        QJsonObject draft{{QStringLiteral("question"), it.key()},
                          {QStringLiteral("hints"), it->hints},
                          {QStringLiteral("at"), it->at.toString(Qt::ISODate)}};
        if (!it->text.isEmpty())
            draft[u"text"] = it->text;
        all.append(draft);
    }
    return all;
}

Drafts draftsIn(JsonFields &lesson, const char16_t *key)
{
    Drafts drafts;
    for (const auto &[element, at] : lesson.list(key, kMaxAnswersPerLesson)) {
        JsonFields one(element, at, lesson.problems());
        const QString question = one.name(u"question");
        drafts.insert(question, {one.text(u"text", kMaxAnswerLength), one.number(u"hints", {0, kMaxStoredHints}, 0),
                                 one.time(u"at")});
    }
    return drafts;
}

QJsonArray arrayOf(const QMap<QString, TaskActivity> &tasks)
{
    QJsonArray all;
    for (auto it = tasks.cbegin(); it != tasks.cend(); ++it) {
        all.append(QJsonObject{{QStringLiteral("question"), it.key()},
                               {QStringLiteral("attempts"), it->attempts},
                               {QStringLiteral("hints"), it->hints},
                               {QStringLiteral("viewedSolution"), it->viewedSolution}});
    }
    return all;
}

QMap<QString, TaskActivity> activityIn(JsonFields &lesson)
{
    QMap<QString, TaskActivity> tasks;
    for (const auto &[element, at] : lesson.list(u"activity", kMaxAnswersPerLesson)) {
        JsonFields one(element, at, lesson.problems());
        const QString question = one.name(u"question");
        tasks.insert(question, {one.number(u"attempts", {0, kMaxStoredAttempts}, 0), one.number(u"hints", {0, kMaxStoredHints}, 0),
                                one.flag(u"viewedSolution")});
    }
    return tasks;
}

} // namespace

QStringList Progress::passedStages() const
{
    QStringList stages;
    for (const SavedHandler &handler : handlers)
        stages += handler.stages;
    return stages;
}

QString Progress::lastText(const QString &lesson, const QString &question) const
{
    if (const auto texts = written.value(lesson); texts.contains(question))
        return texts[question].text;
    return lessons.value(lesson).value(question, first.value(lesson).value(question)).answer;
}

int Progress::right(const Lesson &lesson) const
{
    return rightOf(lesson, lessons.value(lesson.id));
}

int Progress::answered(const Lesson &lesson) const
{
    int count = 0;
    const auto answers = lessons.value(lesson.id);
    for (const Question &question : lesson.questions)
        count += answers.contains(question.id);
    return count;
}

void Progress::startOver(const QString &lesson)
{
    drafts.remove(lesson);
    const Answers answers = std::exchange(lessons[lesson], {});
    if (!answers.isEmpty() && !first.contains(lesson))
        first.insert(lesson, answers);
    for (auto it = answers.cbegin(); it != answers.cend(); ++it) { // Before format 3, the latest text was only here.
        if (!it->isScored() && !written.value(lesson).contains(it.key()))
            written[lesson].insert(it.key(), {it->answer, it->hints, it->at});
    }
}

void Progress::note(const QString &lesson, const QString &question, const AnswerRecord &record)
{
    if (!lessons.value(lesson).contains(question))
        improve(lesson, question, record);
}

void Progress::improve(const QString &lesson, const QString &question, const AnswerRecord &record)
{
    lessons[lesson][question] = {storedText(record.answer), record.found, record.right, std::min(record.hints, kMaxStoredHints),
                                 storedTime(record.at)};
    drafts[lesson].remove(question);
    if (drafts[lesson].isEmpty())
        drafts.remove(lesson);
}

void Progress::addActivity(const QString &lesson, const QString &question, const TaskActivity &more)
{
    if (lessons[lesson].value(question).right) // Creates the entry: toArray() writes only the lessons listed there.
        return;
    TaskActivity &total = activity[lesson][question];
    total.attempts = std::min(total.attempts + more.attempts, kMaxStoredAttempts);
    total.hints = std::min(std::max(total.hints, more.hints), kMaxStoredHints);
    total.viewedSolution = total.viewedSolution || more.viewedSolution;
}

void Progress::enter(const QString &lesson, const Question &question, const AnswerDraft &draft)
{
    const Answers &answers = lessons[lesson]; // Creates the entry: toArray() writes only the lessons listed there.
    if (question.isGraded() && answers.contains(question.id))
        return;
    auto &fields = question.kind == Question::Kind::Explain ? written : drafts;
    fields[lesson][question.id] = {storedText(draft.text), std::min(draft.hints, kMaxStoredHints), storedTime(draft.at)};
}

AnswerDraft Progress::entered(const QString &lesson, const Question &question) const
{
    if (question.kind == Question::Kind::Explain) {
        const AnswerRecord latest = lessons.value(lesson).value(question.id, first.value(lesson).value(question.id));
        return written.value(lesson).value(question.id, {latest.answer, latest.hints, latest.at});
    }
    const AnswerRecord record = lessons.value(lesson).value(question.id);
    const AnswerDraft draft = drafts.value(lesson).value(question.id);
    return draft.text.isEmpty() ? AnswerDraft{record.answer, std::max(record.hints, draft.hints), record.at} : draft;
}

Progress Progress::ofLesson(const QString &lesson) const
{
    return {{{lesson, lessons.value(lesson)}},
            {{lesson, firstAnswers(lesson)}},
            {{lesson, drafts.value(lesson)}},
            {{lesson, written.value(lesson)}},
            {{lesson, activity.value(lesson)}}};
}

QJsonArray Progress::toArray() const
{
    QJsonArray all;
    for (auto lesson = lessons.cbegin(); lesson != lessons.cend(); ++lesson) {
        QJsonObject one{{QStringLiteral("lesson"), lesson.key()}, {QStringLiteral("answers"), arrayOf(*lesson)}};
        if (first.contains(lesson.key()))
            one[u"first"] = arrayOf(first[lesson.key()]);
        if (drafts.contains(lesson.key()))
            one[u"drafts"] = arrayOf(drafts[lesson.key()]);
        if (written.contains(lesson.key()))
            one[u"written"] = arrayOf(written[lesson.key()]);
        if (activity.contains(lesson.key()))
            one[u"activity"] = arrayOf(activity[lesson.key()]);
        all.append(one);
    }
    return all;
}

/// The oldest version that can hold the content, so that older releases can read it.
static int progressFormatFor(const SavedHandlers &handlers)
{
    if (hasWarning(handlers, ProgramWarning::WallClockDeadline))
        return kProgressFormat;
    if (hasWarnings(handlers))
        return kProgressFormatWithWarnings;
    if (hasLaterAssignment(handlers))
        return kProgressFormatWithAssignments;
    return handlers.isEmpty() ? kFormatWithoutHandler : kProgressFormatWithHandler;
}

QByteArray Progress::toJson() const
{
    QJsonObject object{{QStringLiteral("format"), progressFormatFor(handlers)},
                       {QStringLiteral("lessons"), toArray()}};
    writeHandlers(handlers, object);
    // Qt's parser drops an unescaped byte-order mark at the start of a string. Pasted text can contain one.
    return QJsonDocument(object).toJson().replace("\xef\xbb\xbf", "\\ufeff");
}

Progress Progress::fromLessonsOf(JsonFields &fields)
{
    Progress progress;
    JsonProblems &problems = fields.problems();
    for (const auto &[value, place] : fields.list(u"lessons", kMaxProgressLessons)) {
        JsonFields lesson(value, place, problems);
        const QString id = lesson.text(u"lesson", 600);
        if (id.isEmpty())
            lesson.refuse(u"lesson", LessonText::tr("expected a non-empty string"));
        progress.lessons[id] = answersIn(lesson, u"answers", problems);
        if (const Answers first = answersIn(lesson, u"first", problems); !first.isEmpty())
            progress.first.insert(id, first);
        if (const Drafts unfinished = draftsIn(lesson, u"drafts"); !unfinished.isEmpty())
            progress.drafts.insert(id, unfinished);
        if (const Drafts texts = draftsIn(lesson, u"written"); !texts.isEmpty())
            progress.written.insert(id, texts);
        if (const auto tasks = activityIn(lesson); !tasks.isEmpty())
            progress.activity.insert(id, tasks);
        if (problems.first())
            break;
    }
    return progress;
}

Result<Progress> Progress::fromJson(const QByteArray &json, const QString &path)
{
    const auto object = parseJson(json, path);
    if (!object)
        return object.error();
    JsonProblems problems(path);
    JsonFields fields(*object, {}, problems);
    const qint64 format = fields.number(u"format", 1, 1'000'000, 0);
    if (format > kProgressFormat)
        return Error{ErrorCode::NewerLabFile, path, {}};
    if (format == 0)
        fields.refuse(u"format", LessonText::tr("expected format version %1").arg(kProgressFormat));
    Progress progress = fromLessonsOf(fields);
    progress.handlers = readHandlers(fields);
    if (problems.first())
        return *problems.first();
    return progress;
}

Result<Progress> Progress::load(const QString &path)
{
    if (!QFileInfo::exists(path))
        return Progress();
    const auto bytes = readWhole(path, kMaxProgressBytes);
    if (!bytes)
        return bytes.error();
    return fromJson(*bytes, path);
}

Result<> Progress::save(const QString &path) const
{
    const QByteArray json = toJson();
    if (json.size() > kMaxProgressBytes) {
        return Error{ErrorCode::BadArgument,
                     LessonText::tr("%1 was not saved because it would exceed %2 MB. Shorten your written answers.")
                         .arg(QDir::toNativeSeparators(path), QString::number(kMaxProgressBytes / 1'000'000)),
                     {}};
    }
    if (const auto readBack = fromJson(json, path); !readBack)
        return Error{ErrorCode::CannotCreate, path, readBack.error().text()};
    static_cast<void>(createDurableFolder(QFileInfo(path).absolutePath())); // The write reports a failure.
    return writeWhole(path, json);
}

} // namespace retrylab
