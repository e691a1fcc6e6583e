#include "classroom/results/classroom.h"

#include "classroom/results/classchecks.h"
#include "classroom/results/classfiles.h"
#include "classroom/results/classroster.h"
#include "course/lessons/grading.h"
#include "course/lessons/markdown.h"
#include "course/progress/handinfile.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QDir>
#include <QFileInfo>
#include <QHash>

#include <algorithm>

namespace retrylab {

namespace {

const Lesson *lessonOf(const QList<Lesson> &lessons, const QString &id)
{
    const auto found = std::find_if(lessons.cbegin(), lessons.cend(), [&id](const Lesson &one) { return one.id == id; });
    return found == lessons.cend() ? nullptr : &*found;
}

const Question *questionOf(const Lesson *lesson, const QString &id)
{
    if (!lesson)
        return nullptr;
    const auto found = std::find_if(lesson->questions.cbegin(), lesson->questions.cend(),
                                    [&id](const Question &one) { return one.id == id; });
    return found == lesson->questions.cend() ? nullptr : &*found;
}

template<typename Visitor>
void forEachAnswer(const Classroom &classroom, Visitor visit)
{
    for (const Classroom::Learner &learner : classroom.learners) {
        const auto &lessons = learner.handIn.progress.lessons;
        for (auto lesson = lessons.cbegin(); lesson != lessons.cend(); ++lesson) {
            for (auto question = lesson->cbegin(); question != lesson->cend(); ++question)
                visit(learner, lesson.key(), question.key(), *question);
        }
    }
}

} // namespace

Classroom Classroom::withoutNames() const
{
    Classroom anonymous = *this;
    // Sort by hash, so that the order reveals neither the names nor who submitted first.
    std::ranges::stable_sort(anonymous.learners,
                             [](const Learner &a, const Learner &b) { return qHash(a.file) < qHash(b.file); });
    int number = 0;
    for (Learner &learner : anonymous.learners) {
        learner.name = LessonText::tr("learner %1").arg(++number);
        learner.file.clear();
        learner.submitter = {};
        learner.handIn.name.clear();
    }
    anonymous.notes.clear();
    return anonymous;
}

Result<Classroom> readClassroom(const QString &path, const QList<Lesson> &lessons, const std::stop_token &stop,
                                NameEncoding encoding)
{
    if (QFileInfo(path).isReadable() && !isFolderOrZip(path)) {
        return Error{ErrorCode::BadArgument,
                     LessonText::tr("%1 is not a folder or a zip file. Choose the folder or zip file that contains the hand-ins.")
                         .arg(QDir::toNativeSeparators(path)),
                     {}};
    }
    const auto download = readClassFiles(path, handInData, stop, encoding);
    if (!download)
        return download.error();
    Classroom classroom;
    classroom.undecodedNames = download->undecodedNames;
    for (const auto &[file, data, problem, submitter, checksum, position] : download->files) {
        if (stop.stop_requested())
            break;
        ++classroom.files;
        const auto handIn = problem.isEmpty() ? HandIn::fromJson(data, file) : Error{ErrorCode::BadArgument, problem, {}};
        if (!handIn) {
            ++classroom.skipped;
            classroom.notes.append({file, LessonText::tr("Skipped. %1").arg(handIn.error().text())});
            continue;
        }
        if (!handIn->isAsWritten)
            classroom.notes.append({file, LessonText::tr("answers were modified after hand-in; they are still counted")});
        classroom.learners.append({{}, file, *handIn, submitter});
    }
    identifyLearners(classroom, lessons);
    classroom.notes << matchingAnswerNotes(classroom.learners) << lessonVersionNotes(classroom.learners, lessons);
    return classroom;
}

QList<WrittenAnswers> writtenAnswersOf(const Classroom &classroom)
{
    QMap<std::pair<QString, QString>, WrittenAnswers> byQuestion;
    forEachAnswer(classroom, [&](const Classroom::Learner &learner, const QString &lesson, const QString &question,
                                 const AnswerRecord &record) {
        if (record.isScored())
            return;
        const QString last = learner.handIn.progress.lastText(lesson, question);
        if (record.answer.isEmpty() && last.isEmpty())
            return;
        WrittenAnswers &written = byQuestion[{lesson, question}];
        written.lesson = lesson;
        written.question = question;
        written.texts.append({learner.name, record.answer, last});
    });
    return byQuestion.values();
}

const ClassAnswers::Given *ClassAnswers::commonestMistake() const
{
    const auto mistake = std::find_if(given.cbegin(), given.cend(),
                                      [](const Given &one) { return !one.right && !one.answer.isEmpty(); });
    return mistake == given.cend() ? nullptr : &*mistake;
}

QList<ClassAnswers> answersOf(const Classroom &classroom, const QList<Lesson> &lessons)
{
    struct Tally
    {
        QHash<QString, int> found;
        QMap<std::pair<QString, bool>, int> given; ///< By the answer and whether it was right.
    };
    QMap<std::pair<QString, QString>, Tally> byQuestion;
    forEachAnswer(classroom,
                  [&](const Classroom::Learner &, const QString &lesson, const QString &question, const AnswerRecord &record) {
                      if (!record.isScored())
                          return;
                      Tally &tally = byQuestion[{lesson, question}];
                      ++tally.found[record.found];
                      ++tally.given[{record.answer, record.right}];
                  });
    for (const Classroom::Learner &learner : classroom.learners) { // A task that was tried but not solved is a blank answer.
        const Progress &progress = learner.handIn.progress;
        for (auto lesson = progress.activity.cbegin(); lesson != progress.activity.cend(); ++lesson) {
            for (auto task = lesson->keyBegin(); task != lesson->keyEnd(); ++task) {
                if (!progress.lessons.value(lesson.key()).contains(*task))
                    ++byQuestion[{lesson.key(), *task}].given[{QString(), false}];
            }
        }
    }
    QList<ClassAnswers> ordered;
    const auto append = [&](const std::pair<QString, QString> &ids, const Tally &tally) {
        ClassAnswers all;
        all.lesson = ids.first;
        all.question = ids.second;
        for (auto it = tally.given.cbegin(); it != tally.given.cend(); ++it) {
            const auto &[answer, isRight] = it.key();
            all.given.append({answer, *it, isRight});
            all.learners += *it;
            all.right += isRight ? *it : 0;
        }
        const auto &found = tally.found;
        int most = 0;
        for (auto it = found.cbegin(); it != found.cend(); ++it) {
            if (it.value() > most || (it.value() == most && it.key() < all.found)) {
                most = it.value();
                all.found = it.key();
            }
        }
        std::ranges::stable_sort(all.given, [](const ClassAnswers::Given &a, const ClassAnswers::Given &b) {
            return a.learners != b.learners ? a.learners > b.learners : a.answer < b.answer;
        });
        ordered.append(all);
    };
    for (const Lesson &lesson : lessons) {
        for (const Question &question : lesson.questions) {
            if (const auto found = byQuestion.constFind({lesson.id, question.id}); found != byQuestion.cend()) {
                append(found.key(), *found);
                byQuestion.remove({lesson.id, question.id});
            }
        }
    }
    for (auto other = byQuestion.cbegin(); other != byQuestion.cend(); ++other)
        append(other.key(), *other);
    return ordered;
}

QString lessonTitle(const ClassQuestion &answers, const QList<Lesson> &lessons)
{
    const Lesson *lesson = lessonOf(lessons, answers.lesson);
    return lesson ? lesson->proseIn(Language::current()).title : answers.lesson;
}

QString questionText(const ClassQuestion &answers, const QList<Lesson> &lessons)
{
    const Lesson *lesson = lessonOf(lessons, answers.lesson);
    if (!questionOf(lesson, answers.question))
        return answers.question;
    return toPlainText(lesson->proseIn(Language::current()).questions.value(answers.question).text).simplified();
}

QString rightText(const ClassAnswers &answers, const QList<Lesson> &lessons)
{
    const Lesson *lesson = lessonOf(lessons, answers.lesson);
    const Question *question = questionOf(lesson, answers.question);
    const auto right = std::find_if(answers.given.cbegin(), answers.given.cend(),
                                    [](const ClassAnswers::Given &one) { return one.right; });
    if (right != answers.given.cend())
        return givenText(answers, right->answer, lessons);
    if (!question || question->kind == Question::Kind::KillPoint || question->isTask()) // Their outcomes are not an answer.
        return question ? QString() : answers.found;
    return foundText(*lesson, *question, answers.found);
}

QString givenText(const ClassAnswers &answers, const QString &answer, const QList<Lesson> &lessons)
{
    const Lesson *lesson = lessonOf(lessons, answers.lesson);
    const Question *question = questionOf(lesson, answers.question);
    if (question && question->isTask() && answer.isEmpty())
        return LessonText::tr("not solved");
    return question ? answerText(*lesson, *question, answer) : answer.isEmpty() ? LessonText::tr("no prediction") : answer;
}

QString answerToMistake(const ClassAnswers &answers, const QString &answer, const QList<Lesson> &lessons)
{
    const Lesson *lesson = lessonOf(lessons, answers.lesson);
    const Question *question = questionOf(lesson, answers.question);
    if (!question || answer.isEmpty())
        return {};
    for (const Mistake &mistake : question->mistakes) {
        if (isMistake(*question, mistake, answer, answers.found))
            return lesson->proseIn(Language::current()).questions.value(question->id).mistakes.value(mistake.answer).text;
    }
    return {};
}

} // namespace retrylab
