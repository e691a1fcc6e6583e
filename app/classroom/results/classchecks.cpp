#include "classroom/results/classchecks.h"

#include "support/i18n/contexts.h"

#include <QHash>

#include <map>

namespace retrylab {

namespace {

/// The answers with the two earliest timestamps. One is too few: a class often runs its first lesson together.
QStringList earliestAnswers(const Progress &progress)
{
    std::map<qint64, QStringList> bySecond;
    for (auto lesson = progress.lessons.cbegin(); lesson != progress.lessons.cend(); ++lesson) {
        for (auto record = lesson->cbegin(); record != lesson->cend(); ++record) {
            bySecond[record->at.toSecsSinceEpoch()] << lesson.key() << record.key() << record->answer;
            if (bySecond.size() > 2)
                bySecond.erase(std::prev(bySecond.end()));
        }
    }
    QStringList earliest;
    for (const auto &[second, answers] : bySecond)
        earliest << QString::number(second) << answers;
    return earliest;
}

QString matchingAnswersText(const Progress &progress, const Classroom::Learner &other)
{
    int matching = 0, total = 0;
    for (auto lesson = progress.lessons.cbegin(); lesson != progress.lessons.cend(); ++lesson) {
        const auto others = other.handIn.progress.lessons.value(lesson.key());
        for (auto record = lesson->cbegin(); record != lesson->cend(); ++record) {
            const AnswerRecord theirs = others.value(record.key());
            matching += theirs.answer == record->answer && theirs.at == record->at;
            ++total;
        }
    }
    return LessonText::tr("%1 of %2 answers match %3, including their timestamps. Both files count.")
        .arg(matching)
        .arg(total)
        .arg(other.file);
}

} // namespace

QList<Classroom::Note> matchingAnswerNotes(const QList<Classroom::Learner> &learners)
{
    QList<Classroom::Note> notes;
    QHash<QStringList, const Classroom::Learner *> seen;
    for (const Classroom::Learner &learner : learners) {
        const QStringList earliest = earliestAnswers(learner.handIn.progress);
        if (const Classroom::Learner *other = seen.value(earliest))
            notes.append({learner.file, matchingAnswersText(learner.handIn.progress, *other)});
        else if (!earliest.isEmpty())
            seen.insert(earliest, &learner);
    }
    return notes;
}

QList<Classroom::Note> lessonVersionNotes(const QList<Classroom::Learner> &learners, const QList<Lesson> &lessons)
{
    struct Version
    {
        QString checksum;
        QString file; ///< Empty for a lesson on this computer.
    };
    QHash<QString, Version> expected;
    for (auto lesson = lessons.crbegin(); lesson != lessons.crend(); ++lesson) // The first lesson with an ID wins.
        expected.insert(lesson->id, {lesson->sum, {}});
    QList<Classroom::Note> notes;
    for (const Classroom::Learner &learner : learners) {
        QMap<QString, QStringList> differing; // Lesson IDs, by the file they were compared with.
        for (auto sum = learner.handIn.sums.cbegin(); sum != learner.handIn.sums.cend(); ++sum) {
            Version &version = expected[sum.key()];
            if (version.checksum.isEmpty())
                version = {*sum, learner.file};
            else if (!sum->isEmpty() && *sum != version.checksum)
                differing[version.file] << sum.key();
        }
        for (auto it = differing.cbegin(); it != differing.cend(); ++it) {
            const QString ids = it->join(QStringLiteral(", "));
            notes.append(
                {learner.file, it.key().isEmpty()
                                   ? LessonText::tr("All answers and solved puzzles count. This hand-in and this computer have "
                                                    "different versions of these lessons, which is normal after an update: %1.")
                                         .arg(ids)
                                   : LessonText::tr("All answers and solved puzzles count. This hand-in and %1 have different "
                                                    "versions of these lessons, which is normal after an update: %2.")
                                         .arg(it.key(), ids)});
        }
    }
    return notes;
}

} // namespace retrylab
