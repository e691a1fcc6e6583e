#include "classroom/results/classroster.h"

#include "classroom/results/ziparchive.h"
#include "course/lessons/tasks.h"
#include "support/i18n/contexts.h"

#include <QCollator>
#include <QFileInfo>
#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

namespace {

/// Bounds the comparisons per hand-in. Beyond it, a resubmission is listed as another learner.
constexpr qsizetype kComparedNamesakes = 100;

struct RosterEntry
{
    Classroom::Learner learner;
    QStringList folders; ///< Outermost first, including zip files.
    QString stem;        ///< The file name without its extension.
    QString ownFolder;   ///< The outermost folder that holds only this learner's work; may be empty.
    qsizetype answers = 0;
    bool hasSeveralNames = false; ///< Another file of this learner has a different typed name.
};

RosterEntry rosterEntryOf(const Classroom::Learner &learner)
{
    RosterEntry entry{learner, learner.file.normalized(QString::NormalizationForm_C).split(u'/'), {}, {}, 0};
    entry.stem = QFileInfo(entry.folders.takeLast()).completeBaseName();
    entry.learner.name = learner.handIn.name.simplified().normalized(QString::NormalizationForm_C);
    for (const auto &answers : learner.handIn.progress.lessons)
        entry.answers += std::count_if(answers.cbegin(), answers.cend(), [](const AnswerRecord &one) { return one.isScored(); });
    entry.answers += learner.handIn.progress.passedStages().size();
    return entry;
}

bool isImprovedTask(const QList<Lesson> &lessons, const QString &lessonId, const QString &questionId, const AnswerRecord &now,
                    const AnswerRecord &before)
{
    const auto lesson = std::find_if(lessons.cbegin(), lessons.cend(), [&](const Lesson &one) { return one.id == lessonId; });
    return lesson != lessons.cend() &&
           std::any_of(lesson->questions.cbegin(), lesson->questions.cend(), [&](const Question &one) {
               return one.id == questionId && one.isTask() && isBetter(*lesson, one, now, before);
           });
}

enum class SharedHistory { None, Same, Conflicting };

/// First predictions never change and tasks only improve.
SharedHistory sharedHistoryOf(const RosterEntry &earlier, const RosterEntry &later, const QList<Lesson> &lessons)
{
    const HandIn &old = earlier.learner.handIn;
    bool overlaps = old.progress.lessons.isEmpty();
    for (auto lesson = old.progress.lessons.cbegin(); lesson != old.progress.lessons.cend(); ++lesson) {
        const auto answers = later.learner.handIn.progress.lessons.value(lesson.key());
        for (auto before = lesson->cbegin(); before != lesson->cend(); ++before) {
            const auto now = answers.constFind(before.key());
            if (now == answers.cend())
                continue;
            if (*now == *before || (now->at >= old.at && isImprovedTask(lessons, lesson.key(), before.key(), *now, *before)))
                overlaps = true;
            else if (before->isScored())
                return SharedHistory::Conflicting;
        }
    }
    return overlaps ? SharedHistory::Same : SharedHistory::None;
}

/// Hand-ins with no answer in common are unrelated.
bool continuesWork(const RosterEntry &earlier, const RosterEntry &later, const QList<Lesson> &lessons)
{
    const QString &name = earlier.learner.name, &laterName = later.learner.name;
    return (name.isEmpty() || laterName.isEmpty() || name.compare(laterName, Qt::CaseInsensitive) == 0) &&
           sharedHistoryOf(earlier, later, lessons) == SharedHistory::Same;
}

qsizetype sharedFolderCount(const RosterEntry &a, const RosterEntry &b)
{
    return std::mismatch(a.folders.cbegin(), a.folders.cend(), b.folders.cbegin(), b.folders.cend()).first - a.folders.cbegin();
}

/// Sibling folders belong to different learners, unless they are successive uploads such as "Version 1" and "Version 2".
bool areInSeparateFolders(const RosterEntry &a, const RosterEntry &b)
{
    static const QRegularExpression upload(QStringLiteral(R"(^(?:v|version|attempt|submission|버전)[ _-]?\d+$)"),
                                           QRegularExpression::CaseInsensitiveOption);
    const qsizetype shared = sharedFolderCount(a, b);
    const auto isSeparate = [](const QString &name) {
        return !name.isEmpty() && !isZipName(name) && !upload.match(name).hasMatch();
    };
    return isSeparate(a.folders.value(shared)) && isSeparate(b.folders.value(shared));
}

/// `entries` share their first `depth` folders and are sorted with the most complete hand-in first.
void findOwnFolders(const QList<RosterEntry *> &entries, qsizetype depth, const QList<Lesson> &lessons)
{
    QHash<QString, QList<RosterEntry *>> byFolder;
    for (RosterEntry *entry : entries) {
        if (depth < entry->folders.size())
            byFolder[entry->folders[depth]] << entry;
    }
    for (const QList<RosterEntry *> &inside : std::as_const(byFolder)) {
        const RosterEntry &latest = *inside.first();
        const bool isOwn = std::all_of(inside.cbegin() + 1, inside.cend(), [&](const RosterEntry *entry) {
            return continuesWork(*entry, latest, lessons) && !areInSeparateFolders(*entry, latest);
        });
        if (!isOwn) {
            findOwnFolders(inside, depth + 1, lessons);
            continue;
        }
        for (RosterEntry *entry : inside)
            entry->ownFolder = entry->folders[depth];
    }
}

void findOwnFolders(QList<RosterEntry> &entries, const QList<Lesson> &lessons)
{
    QList<RosterEntry *> all;
    qsizetype shared = entries.isEmpty() ? 0 : entries.first().folders.size(); // These folders belong to the whole class.
    for (RosterEntry &entry : entries) {
        all << &entry;
        shared = std::min(shared, sharedFolderCount(entry, *all.first()));
    }
    findOwnFolders(all, shared, lessons);
}

/// A name that merely resembles Canvas's counts for less than the folders around it or inside it.
void dropCoincidentalSubmitters(QList<RosterEntry> &entries)
{
    for (RosterEntry &entry : entries) {
        Submitter &submitter = entry.learner.submitter;
        if (!submitter.isCertain && entry.folders.value(submitter.depth) != entry.ownFolder)
            submitter = {};
    }
}

/// "retry-lab (2)" is what browsers call a second "retry-lab".
QString withoutCopyNumber(QString stem)
{
    static const QRegularExpression number(QStringLiteral(R"( ?\(\d+\)$)"));
    return stem.remove(number);
}

/// Identifies where a hand-in came from.
QStringList rosterSourceOf(const RosterEntry &entry)
{
    // Some platforms make a folder per upload: "1234-56 - Name - Date".
    static const QRegularExpression dated(QStringLiteral(R"(^(\d+-\d+ - .+) - .*\d.*$)"));
    if (entry.learner.submitter.isKnown())
        return {QStringLiteral("platform"), entry.learner.submitter.key};
    if (!entry.ownFolder.isEmpty())
        return {QStringLiteral("folder"), QString(entry.ownFolder).replace(dated, QStringLiteral("\\1"))};
    if (!entry.learner.name.isEmpty())
        return {QStringLiteral("name"), entry.learner.name.toCaseFolded()};
    return QStringList{QStringLiteral("file"), withoutCopyNumber(entry.stem)} + entry.folders;
}

/// Whether two hand-ins with the same typed name but different sources can be one learner's. A mere copy cannot.
bool mayBeResubmittedElsewhere(const RosterEntry &a, const RosterEntry &b)
{
    if (a.answers == 0 || a.learner.handIn.at == b.learner.handIn.at)
        return false;
    const Submitter &first = a.learner.submitter, &second = b.learner.submitter;
    if (first.isKnown() && second.isKnown()) // Moodle's IDs change with each assignment.
        return first.folder != second.folder && first.name == second.name;
    // "late/ada.pdf" can continue "ada.pdf" in a shared folder, or a file from a platform.
    return first.isKnown() || second.isKnown() || a.ownFolder.isEmpty() != b.ownFolder.isEmpty();
}

/// Whether a platform shows that both hand-ins are one learner's, whatever their answers.
bool haveSameSubmitter(const RosterEntry &a, const RosterEntry &b)
{
    const Submitter &submitter = a.learner.submitter;
    return submitter.isKnown() && submitter.key == b.learner.submitter.key &&
           (submitter.isCertain || (!a.learner.name.isEmpty() && a.learner.name == b.learner.name));
}

/// A learner can hand in each lesson as a separate file. Returns the IDs of the added lessons.
QStringList addMissingLessons(HandIn &handIn, const HandIn &other)
{
    QStringList ids = other.progress.lessons.keys() + other.progress.activity.keys();
    ids.removeDuplicates();
    ids.removeIf([&handIn](const QString &id) {
        return !handIn.progress.lessons.value(id).isEmpty() || handIn.progress.activity.contains(id);
    });
    for (const QString &id : std::as_const(ids)) {
        const auto copy = [&id](auto &to, const auto &from) {
            if (from.contains(id))
                to.insert(id, from.value(id));
        };
        copy(handIn.progress.lessons, other.progress.lessons);
        copy(handIn.progress.written, other.progress.written);
        copy(handIn.progress.activity, other.progress.activity);
        copy(handIn.sums, other.sums);
        if (other.promotedLessons.contains(id))
            handIn.promotedLessons.insert(id);
    }
    return ids;
}

/// Lets `kept` stand for another hand-in of the same learner. Returns the note on that one.
QString absorbResubmission(RosterEntry &kept, const RosterEntry &entry, const QList<Lesson> &lessons)
{
    Classroom::Learner &learner = kept.learner;
    QString note = sharedHistoryOf(entry, kept, lessons) == SharedHistory::Conflicting
                       ? LessonText::tr("handed in more than once, with different answers; using %1").arg(learner.file)
                       : LessonText::tr("handed in more than once; using %1").arg(learner.file);
    if (haveSameSubmitter(entry, kept)) {
        if (const QStringList added = addMissingLessons(learner.handIn, entry.learner.handIn); !added.isEmpty())
            note = LessonText::tr("%1, and this file for the lessons that only it has: %2")
                       .arg(note, added.join(QStringLiteral(", ")));
        const auto keptHandler = learner.handIn.progress.handlers;
        keepBestHandlers(learner.handIn.progress.handlers, entry.learner.handIn.progress.handlers);
        if (learner.handIn.progress.handlers != keptHandler)
            note = LessonText::tr("%1; the code is taken from this file").arg(note);
    }
    const QString &otherName = entry.learner.name;
    if (learner.name.isEmpty())
        learner.name = otherName;
    if (!otherName.isEmpty() && otherName.compare(learner.name, Qt::CaseInsensitive) != 0) {
        kept.hasSeveralNames = true;
        note = LessonText::tr("%1. The names in the files differ: %2 and %3").arg(note, otherName, learner.name);
    }
    if (!learner.submitter.isKnown())
        learner.submitter = entry.learner.submitter;
    return note;
}

/// Keeps the most complete hand-in of each learner.
QList<RosterEntry> withoutResubmissions(const QList<RosterEntry> &entries, const QList<Lesson> &lessons,
                                        QList<Classroom::Note> &notes)
{
    QList<RosterEntry> kept;
    QHash<QStringList, QList<qsizetype>> bySource;
    QHash<QString, QList<qsizetype>> byName;
    for (const RosterEntry &entry : entries) {
        const QString &name = entry.learner.name;
        QList<qsizetype> &sameSource = bySource[rosterSourceOf(entry)], &sameName = byName[name.toCaseFolded()];
        QList<qsizetype> candidates = sameSource;
        for (const qsizetype i : std::as_const(sameName)) {
            if (mayBeResubmittedElsewhere(entry, kept[i]))
                candidates << i;
        }
        const auto later = std::find_if(candidates.cbegin(), candidates.cend(), [&](qsizetype i) {
            return (entry.learner.submitter.isKnown() && entry.learner.submitter.isCertain && sameSource.contains(i)) ||
                   haveSameSubmitter(entry, kept[i]) || continuesWork(entry, kept[i], lessons);
        });
        if (later != candidates.cend()) {
            notes.append({entry.learner.file, absorbResubmission(kept[*later], entry, lessons)});
            if (entry.learner.submitter.isKnown() && sameSource.isEmpty())
                sameSource << *later;
            continue;
        }
        if (sameSource.size() < kComparedNamesakes)
            sameSource << kept.size();
        if (sameName.size() < kComparedNamesakes && !name.isEmpty())
            sameName << kept.size();
        kept << entry;
    }
    return kept;
}

QString nameFromLocation(const RosterEntry &entry)
{
    const bool hasDefaultName = withoutCopyNumber(entry.stem).trimmed() == u"retry-lab";
    if (entry.learner.submitter.isKnown())
        return entry.learner.submitter.name;
    if (!entry.ownFolder.isEmpty())
        return entry.ownFolder;
    if (hasDefaultName && !entry.folders.isEmpty())
        return entry.folders.join(u'/');
    return entry.stem.isEmpty() ? entry.learner.file : entry.stem;
}

/// What tells a learner apart from others with the same name.
QString nameQualifierOf(const RosterEntry &entry)
{
    const QString &name = entry.learner.name;
    if (const Submitter &submitter = entry.learner.submitter; submitter.isKnown()) {
        const bool nameHelps = submitter.name != submitter.id && submitter.name.compare(name, Qt::CaseInsensitive) != 0;
        return nameHelps ? QStringLiteral("%1, %2").arg(submitter.name, submitter.id) : submitter.id;
    }
    return !entry.ownFolder.isEmpty() && entry.ownFolder != name ? entry.ownFolder : entry.learner.file;
}

void assignUniqueNames(QList<RosterEntry> &entries)
{
    QHash<QString, int> uses, suffixes;
    for (RosterEntry &entry : entries) {
        if (entry.learner.name.isEmpty())
            entry.learner.name = nameFromLocation(entry);
        ++uses[entry.learner.name.toCaseFolded()];
    }
    for (RosterEntry &entry : entries) {
        QString &name = entry.learner.name;
        if (uses.value(name.toCaseFolded()) == 1 && !entry.hasSeveralNames)
            continue;
        const QString located = QStringLiteral("%1 (%2)").arg(name, nameQualifierOf(entry));
        name = located;
        while (uses.contains(name.toCaseFolded())) // A zip file can contain the same path twice.
            name = located + u' ' + QString::number(++suffixes[located] + 1);
        uses.insert(name.toCaseFolded(), 1);
    }
}

} // namespace

void identifyLearners(Classroom &classroom, const QList<Lesson> &lessons)
{
    QList<RosterEntry> entries;
    for (const Classroom::Learner &learner : std::as_const(classroom.learners))
        entries << rosterEntryOf(learner);
    std::ranges::stable_sort(entries, [](const RosterEntry &a, const RosterEntry &b) {
        if (a.answers != b.answers)
            return a.answers > b.answers;
        if (a.learner.handIn.at != b.learner.handIn.at)
            return a.learner.handIn.at > b.learner.handIn.at;
        return a.learner.submitter.upload > b.learner.submitter.upload;
    });
    findOwnFolders(entries, lessons);
    dropCoincidentalSubmitters(entries);
    entries = withoutResubmissions(entries, lessons, classroom.notes);
    assignUniqueNames(entries);

    classroom.learners.clear();
    for (const RosterEntry &entry : std::as_const(entries))
        classroom.learners << entry.learner;
    QCollator order;
    order.setNumericMode(true);
    std::ranges::stable_sort(classroom.learners, [&order](const Classroom::Learner &a, const Classroom::Learner &b) {
        return order.compare(a.name, b.name) < 0;
    });
}

} // namespace retrylab
