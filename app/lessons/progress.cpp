#include "lessons/progress.h"

#include "files/wholefile.h"
#include "i18n/contexts.h"
#include "lessons/jsonfields.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kFormat = 2; ///< 1: no lesson had "first" answers beside those of now.
constexpr qint64 kMostProgressBytes = 10'000'000;
constexpr qsizetype kMostRecords = 2'000, kMostAnswers = 100, kLongestText = 10'000;

using Answers = QMap<QString, AnswerRecord>;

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
    for (const auto &[element, at] : lesson.list(key, kMostAnswers)) {
        JsonFields one(element, at, problems);
        AnswerRecord record;
        const QString question = one.name(u"question");
        record.answer = one.text(u"answer", kLongestText);
        record.found = one.text(u"found", kLongestText);
        record.right = one.flag(u"right");
        record.hints = one.number(u"hints", {0, 100}, 0);
        record.at = one.time(u"at");
        answers.insert(question, record);
    }
    return answers;
}

} // namespace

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

int Progress::rightAtFirst(const Lesson &lesson) const
{
    return rightOf(lesson, firstAnswers(lesson.id));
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
    if (auto &answers = lessons[lesson]; !answers.isEmpty()) {
        if (!first.contains(lesson))
            first.insert(lesson, answers);
        answers.clear();
    }
}

void Progress::note(const QString &lesson, const QString &question, const AnswerRecord &record)
{
    auto &answers = lessons[lesson];
    if (answers.contains(question))
        return;
    answers.insert(question, record);
    answers[question].answer.truncate(kLongestText);
}

QJsonArray Progress::toArray() const
{
    QJsonArray all;
    for (auto lesson = lessons.cbegin(); lesson != lessons.cend(); ++lesson) {
        QJsonObject one{{QStringLiteral("lesson"), lesson.key()}, {QStringLiteral("answers"), arrayOf(*lesson)}};
        if (first.contains(lesson.key()))
            one[u"first"] = arrayOf(first[lesson.key()]);
        all.append(one);
    }
    return all;
}

QByteArray Progress::toJson() const
{
    return QJsonDocument(QJsonObject{{QStringLiteral("format"), kFormat}, {QStringLiteral("lessons"), toArray()}}).toJson();
}

Progress Progress::fromLessonsOf(JsonFields &fields)
{
    Progress progress;
    JsonProblems &problems = fields.problems();
    for (const auto &[value, place] : fields.list(u"lessons", kMostRecords)) {
        JsonFields lesson(value, place, problems);
        const QString id = lesson.text(u"lesson", 600);
        if (id.isEmpty())
            lesson.refuse(u"lesson", LessonText::tr("a text is wanted here"));
        progress.lessons[id] = answersIn(lesson, u"answers", problems);
        if (const Answers first = answersIn(lesson, u"first", problems); !first.isEmpty())
            progress.first.insert(id, first);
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
    if (format > kFormat)
        return Error{ErrorCode::NewerLabFile, path, {}};
    if (format == 0)
        fields.refuse(u"format", LessonText::tr("the number of the format is wanted here: %1").arg(kFormat));
    const Progress progress = fromLessonsOf(fields);
    if (problems.first())
        return *problems.first();
    return progress;
}

Result<Progress> Progress::load(const QString &path)
{
    if (!QFileInfo::exists(path))
        return Progress();
    const auto bytes = readWhole(path, kMostProgressBytes);
    if (!bytes)
        return bytes.error();
    return fromJson(*bytes, path);
}

Result<Progress> Progress::loadOrPutAside(const QString &path, std::optional<Error> &damage)
{
    auto progress = load(path);
    if (progress || progress.error().code != ErrorCode::BadArgument)
        return progress;
    const QFileInfo info(path);
    QString aside;
    for (int n = 1; aside.isEmpty() || QFileInfo::exists(aside); ++n)
        aside = info.dir().filePath(QStringLiteral("%1-damaged-%2.%3").arg(info.completeBaseName()).arg(n).arg(info.suffix()));
    if (!QFile::rename(path, aside))
        return progress;
    damage = Error{ErrorCode::BadArgument,
                   LessonText::tr("Your earlier answers cannot be read, and are now in %1. New ones are kept as usual.").arg(QDir::toNativeSeparators(aside)),
                   progress.error().text()};
    return Progress();
}

Result<> Progress::save(const QString &path) const
{
    const QFileInfo info(path);
    QDir().mkpath(info.absolutePath());
    return writeWhole(path, toJson());
}

} // namespace retrylab
