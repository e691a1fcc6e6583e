#include "course/progress/progress.h"

#include "course/lessons/jsonfields.h"
#include "support/files/atomicwrite.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

using Answers = QMap<QString, AnswerRecord>;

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
    for (auto it = answers.cbegin(); it != answers.cend(); ++it) { // Without an entry in `written`, this is the latest text.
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
    if (lessons[lesson].value(question).right) // Creates the entry: toJson() writes only the lessons listed there.
        return;
    TaskActivity &total = activity[lesson][question];
    total.attempts = std::min(total.attempts + more.attempts, kMaxStoredAttempts);
    total.hints = std::min(std::max(total.hints, more.hints), kMaxStoredHints);
    total.viewedSolution = total.viewedSolution || more.viewedSolution;
}

void Progress::enter(const QString &lesson, const Question &question, const AnswerDraft &draft)
{
    const Answers &answers = lessons[lesson]; // Creates the entry: toJson() writes only the lessons listed there.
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

Result<Progress> Progress::load(const QString &path)
{
    if (!QFileInfo::exists(path))
        return Progress();
    const auto bytes = readWhole(path, kMaxProgressBytes);
    if (!bytes)
        return bytes.error();
    if (bytes->contains('\0')) // A crash can leave zeros, which Qt's parser accepts inside a string.
        return Error{ErrorCode::BadArgument, LessonText::tr("%1 contains null bytes.").arg(path), {}};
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
