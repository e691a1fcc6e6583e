#include "course/progress/progressrecovery.h"

#include "course/lessons/course.h"
#include "course/lessons/jsonfields.h"
#include "course/lessons/lessonreader.h"
#include "course/progress/progressscanner.h"
#include "model/design/request.h"
#include "support/files/damagedfile.h"
#include "support/files/textfile.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

using LessonEntries = QMap<QString, QMap<QString, QJsonObject>>; ///< By list and question.
using StoredEntries = QMap<QString, LessonEntries>;

bool hasQuestion(const LessonEntries &lists, const QString &question)
{
    return std::any_of(lists.begin(), lists.end(), [&question](const auto &list) { return list.contains(question); });
}

ScannedProgress scanProgressFile(const QString &path)
{
    QFile file(path);
    const bool isOpen = QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly);
    return scanProgress(isOpen ? textOfDamagedFile(file.read(kMaxProgressBytes)) : QString());
}

/// Damage to a key leaves valid JSON, in which the field would be silently ignored.
std::optional<QString> unknownProgressKey(const QJsonValue &value)
{
    for (const QJsonValue element : value.toArray()) {
        if (auto key = unknownProgressKey(element))
            return key;
    }
    const QJsonObject object = value.toObject();
    for (auto field = object.begin(); field != object.end(); ++field) {
        if (auto key = isProgressKey(field.key()) ? unknownProgressKey(field.value()) : field.key())
            return key;
    }
    return std::nullopt;
}

bool hasControlCharacters(const QString &text)
{
    return std::any_of(text.begin(), text.end(), [](QChar c) { return c < u' ' && c != u'\n' && c != u'\t'; });
}

Result<Progress> loadIntactProgress(const QString &path)
{
    const auto bytes = readWhole(path, kMaxProgressBytes);
    if (!bytes)
        return bytes.error();
    if (!textOf(*bytes)) // The parser would advise saving the file with another encoding.
        return Error{ErrorCode::BadArgument, LessonText::tr("The file contains bytes that are not text."), {}};
    auto progress = Progress::fromJson(*bytes, path);
    if (!progress)
        return progress;
    JsonProblems problems(path);
    if (hasControlCharacters(textOfDamagedFile(*bytes))) // Qt's parser accepts them inside strings.
        problems.refuse({}, LessonText::tr("the file contains control characters"));
    else if (const auto key = unknownProgressKey(*parseJson(*bytes, path)))
        problems.refuse({}, LessonText::tr("unexpected field “%1”").arg(key->left(80)));
    if (const auto &problem = problems.first())
        return *problem;
    return progress;
}

std::optional<Progress> progressOfLessons(const QJsonArray &lessons)
{
    JsonProblems problems({});
    JsonFields fields(QJsonObject{{u"lessons"_s, lessons}}, {}, problems);
    const Progress progress = Progress::fromLessonsOf(fields);
    return problems.first() ? std::nullopt : std::optional(progress);
}

bool isValidEntry(const QString &list, const QJsonObject &fields)
{
    return progressOfLessons({QJsonObject{{u"lesson"_s, u"x"_s}, {list, QJsonArray{fields}}}}).has_value();
}

/// Nothing if the question, the answer or its result is in doubt. Times and counters are reset instead.
std::optional<QJsonObject> usableFields(const ScannedEntry &entry)
{
    const QJsonObject defaults{{u"question"_s, u"x"_s}, {u"at"_s, u"1970-01-01T00:00:00Z"_s}};
    const bool isAnswer = entry.list == u"answers" || entry.list == u"first", isActivity = entry.list == u"activity";
    QJsonObject fields = entry.fields;
    for (const QString &detail : {u"at"_s, u"hints"_s, u"attempts"_s, u"viewedSolution"_s}) {
        QJsonObject alone = defaults;
        alone.insert(detail, fields.value(detail)); // Inserting a missing value removes the key.
        if (!isValidEntry(entry.list, alone))
            fields.insert(detail, defaults[detail]);
    }
    const bool hasContent = isAnswer ? fields.contains(u"answer") && fields.contains(u"found") && fields.contains(u"right")
                                     : isActivity || fields.contains(u"text");
    const bool isForeign = !isAnswer && fields.contains(u"right");
    if ((entry.mayLackFields && !hasContent) || isForeign || !isValidEntry(entry.list, fields))
        return std::nullopt;
    return fields;
}

StoredEntries entriesOf(const Progress &progress)
{
    StoredEntries entries;
    for (const QJsonValue value : progress.toArray()) {
        const QJsonObject lesson = value.toObject();
        auto &lists = entries[lesson[u"lesson"].toString()];
        for (auto list = lesson.begin(); list != lesson.end(); ++list) {
            for (const QJsonValue entry : list.value().toArray())
                lists[list.key()].insert(entry[u"question"].toString(), entry.toObject());
        }
    }
    return entries;
}

/// Leaves out what exceeds the limits, and lists it as lost.
Progress progressOfEntries(const StoredEntries &entries, ProgressDamage &damage)
{
    QJsonArray lessons;
    for (auto lesson = entries.begin(); lesson != entries.end(); ++lesson) {
        const bool fits = lessons.size() < kMaxProgressLessons && progressOfLessons({QJsonObject{{u"lesson"_s, lesson.key()}}});
        QJsonObject object{{u"lesson"_s, lesson.key()}};
        for (auto list = lesson->begin(); list != lesson->end(); ++list) {
            QJsonArray array;
            for (auto entry = list->begin(); entry != list->end(); ++entry) {
                if (fits && array.size() < kMaxAnswersPerLesson)
                    array.append(*entry);
                else
                    damage.lost[lesson.key()] << entry.key();
            }
            object[list.key()] = array;
        }
        if (fits)
            lessons.append(object);
    }
    return progressOfLessons(lessons).value_or(Progress());
}

std::optional<SavedHandler> intactHandlerIn(const QString &json, const QString &assignment)
{
    const auto object = parseJson(json.toUtf8(), {});
    if (!object || hasControlCharacters(json))
        return std::nullopt;
    JsonProblems problems({});
    JsonFields fields(*object, {}, problems);
    const auto handler = SavedHandler::fromFieldOf(fields, assignment);
    return problems.first() ? std::nullopt : handler;
}

/// A damaged handler is never repaired, because altered code may no longer pass its stages.
SavedHandlers recoverHandlers(const ScannedProgress &scanned, const Progress &lastGood, ProgressDamage &damage)
{
    SavedHandlers handlers;
    for (const QString &assignment : builtInCourse().assignments()) {
        const QString json = scanned.handlerJson.value(handlerFieldName(assignment));
        const int firstFormat = assignment == kHandlerAssignmentId ? kProgressFormatWithHandler : kProgressFormatWithAssignments;
        const bool mayHaveExisted = !json.isEmpty() || scanned.format == 0 || scanned.format >= firstFormat;
        if (const auto handler = intactHandlerIn(json, assignment)) {
            handlers.insert(assignment, *handler);
        } else if (mayHaveExisted && lastGood.handlers.contains(assignment)) {
            handlers.insert(assignment, lastGood.handlers[assignment]);
            damage.usedBackup = true;
        } else {
            damage.lostHandler |= !json.isEmpty();
        }
    }
    damage.lostHandler |= (scanned.format == kProgressFormatWithHandler && handlers.isEmpty()) ||
                          (scanned.format == kProgressFormatWithAssignments && !hasLaterAssignment(handlers)) ||
                          (scanned.format >= kProgressFormatWithWarnings && handlers.isEmpty());
    return handlers;
}

/// Intact entries take precedence over `lastGood`, and damaged ones do not.
Progress combine(const ScannedProgress &scanned, const Progress &lastGood, bool isLastGoodComplete, ProgressDamage &damage)
{
    const StoredEntries backup = entriesOf(lastGood);
    const auto isInAnyLesson = [&backup](const QString &question) {
        return std::any_of(backup.begin(), backup.end(),
                           [&](const LessonEntries &lists) { return hasQuestion(lists, question); });
    };
    StoredEntries entries;
    QString lastLesson;
    bool isAnythingUnidentified = false;
    for (const ScannedLesson &lesson : scanned.lessons) {
        bool hasHole = lesson.hasHole;
        if (!lesson.id.isEmpty())
            entries[lastLesson = lesson.id];
        for (const ScannedEntry &entry : lesson.entries) {
            const QString question = entry.fields[u"question"].toString();
            const auto fields = usableFields(entry);
            const bool isIntact = fields == entry.fields && !entry.isDamaged;
            const QJsonObject backedUp = backup.value(lesson.id).value(entry.list).value(question);
            isAnythingUnidentified |= lesson.id.isEmpty() || entry.isDamaged;
            if (question.isEmpty()) {
                hasHole = true;
            } else if (lesson.id.isEmpty()) {
                if (!isInAnyLesson(question))
                    damage.lost[{}] << question;
            } else if (entry.isListGuessed && hasQuestion(backup.value(lesson.id), question)) {
                isAnythingUnidentified = true;
            } else if (!isIntact && !backedUp.isEmpty()) {
                entries[lesson.id][entry.list].insert(question, backedUp);
                damage.usedBackup = true;
            } else if (!fields) {
                damage.lost[lesson.id] << question;
            } else {
                // After a restart, a question has a second answer. The app writes the first one later in the file.
                const bool isFirst = entry.isListGuessed && entry.list == u"answers" &&
                                     entries[lesson.id][entry.list].contains(question);
                entries[lesson.id][isFirst ? u"first"_s : entry.list].insert(question, *fields);
                if (fields != entry.fields || (entry.mayLackFields && (!fields->contains(u"hints") || entry.list == u"activity")))
                    damage.lostDetails[lesson.id] << question;
            }
        }
        isAnythingUnidentified |= hasHole || lesson.id.isEmpty();
        if (hasHole && !isLastGoodComplete && !damage.holeAfter)
            damage.holeAfter = lastLesson;
    }
    // If every entry is accounted for, those that only the backup has were deleted on purpose.
    for (auto lesson = backup.begin(); lesson != backup.end(); ++lesson) {
        if (!isAnythingUnidentified && !scanned.hasSkippedText)
            break;
        auto &lists = entries[lesson.key()];
        for (auto list = lesson->begin(); list != lesson->end(); ++list) {
            auto merged = *list;
            merged.insert(lists[list.key()]);
            damage.usedBackup |= merged.size() > lists[list.key()].size();
            lists[list.key()] = merged;
        }
    }
    Progress progress = progressOfEntries(entries, damage);
    progress.handlers = recoverHandlers(scanned, lastGood, damage);
    return progress;
}

QString lessonNameForUser(const QString &id)
{
    if (id.isEmpty())
        return LessonText::tr("a lesson whose name is unreadable");
    const auto lesson = readLesson(builtInLessons() + u'/' + id);
    return lesson ? u"“%1” [%2]"_s.arg(lesson->proseIn(Language::current()).title, id) : inOneLine(id, 80);
}

QString questionList(const QMap<QString, QStringList> &questions)
{
    constexpr qsizetype maxListed = 50;
    QStringList parts;
    for (auto lesson = questions.begin(); lesson != questions.end() && parts.size() < maxListed; ++lesson) {
        QStringList names = *lesson;
        names.removeDuplicates();
        parts << LessonText::tr("%1 (questions: %2)").arg(lessonNameForUser(lesson.key()), inOneLine(names.join(u", ")));
    }
    return parts.join(u"; ") + (questions.size() > maxListed ? u"; …"_s : QString());
}

} // namespace

QString ProgressDamage::text() const
{
    QStringList parts;
    if (usedBackup)
        parts << LessonText::tr("Damaged answers were restored from the last good copy.");
    if (!lost.isEmpty())
        parts << LessonText::tr("Lost answers: %1.").arg(questionList(lost));
    if (!lostDetails.isEmpty())
        parts
            << LessonText::tr("Recovered without the time or the count of hints or attempts: %1.").arg(questionList(lostDetails));
    if (lostHandler)
        parts << LessonText::tr("The record of your coding stages was lost. Test your code again to restore it.");
    if (holeAfter && holeAfter->isEmpty())
        parts << LessonText::tr("Any answers in the unreadable part are lost.");
    else if (holeAfter)
        parts << LessonText::tr("Any answers in the unreadable part are lost. Check the lessons from %1 onwards.")
                     .arg(lessonNameForUser(*holeAfter));
    else if (lost.isEmpty() && !lostHandler)
        parts << LessonText::tr("No answers were lost.");
    return parts.join(u' ');
}

Result<RecoveredProgress> recoverProgress(const QString &path, const Progress &remembered)
{
    const auto loaded = loadIntactProgress(path);
    if (loaded)
        return RecoveredProgress{*loaded, std::nullopt};
    if (loaded.error().code != ErrorCode::BadArgument)
        return loaded.error();
    const ScannedProgress scanned = scanProgressFile(path);
    if (scanned.format > kProgressFormat || (scanned.format == 0 && isNewerProgressFile(backupPathOf(path))))
        return Error{ErrorCode::NewerLabFile, path, {}};

    ProgressDamage damage{loaded.error()};
    const auto backup = loadIntactProgress(backupPathOf(path));
    Progress lastGood = backup ? *backup : remembered;
    if (ProgressDamage ignored; !backup && !isNewerProgressFile(backupPathOf(path)))
        lastGood = combine(scanProgressFile(backupPathOf(path)), remembered, false, ignored);
    const Progress progress = combine(scanned, lastGood, bool(backup), damage);
    return RecoveredProgress{progress, damage};
}

bool isNewerProgressFile(const QString &path)
{
    QFile file(path);
    const bool isOpen = QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly);
    // The app writes the version first.
    return isOpen && scanProgress(textOfDamagedFile(file.read(200))).format > kProgressFormat;
}

} // namespace retrylab
