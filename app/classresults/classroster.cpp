#include "classresults/classroster.h"

#include "i18n/contexts.h"
#include "lessons/tasks.h"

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
};

RosterEntry rosterEntryOf(const Classroom::Learner &learner)
{
    RosterEntry entry{learner, learner.file.normalized(QString::NormalizationForm_C).split(u'/'), {}, {}, 0};
    entry.stem = QFileInfo(entry.folders.takeLast()).completeBaseName();
    entry.learner.name = learner.handIn.name.simplified().normalized(QString::NormalizationForm_C);
    for (const auto &answers : learner.handIn.progress.lessons)
        entry.answers += std::count_if(answers.cbegin(), answers.cend(), [](const AnswerRecord &one) { return one.isScored(); });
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

/// First predictions never change and tasks only improve. Hand-ins with no answer in common are unrelated.
bool continuesWork(const RosterEntry &earlier, const RosterEntry &later, const QList<Lesson> &lessons)
{
    const QString &name = earlier.learner.name, &laterName = later.learner.name;
    if (!name.isEmpty() && !laterName.isEmpty() && name.compare(laterName, Qt::CaseInsensitive) != 0)
        return false;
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
                return false;
        }
    }
    return overlaps;
}

qsizetype sharedFolderCount(const RosterEntry &a, const RosterEntry &b)
{
    return std::mismatch(a.folders.cbegin(), a.folders.cend(), b.folders.cbegin(), b.folders.cend()).first - a.folders.cbegin();
}

bool isZipName(const QString &name)
{
    return name.endsWith(u".zip", Qt::CaseInsensitive);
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
    if (!entry.ownFolder.isEmpty())
        return {QStringLiteral("folder"), QString(entry.ownFolder).replace(dated, QStringLiteral("\\1"))};
    if (!entry.learner.name.isEmpty())
        return {QStringLiteral("name"), entry.learner.name.toCaseFolded()};
    return QStringList{QStringLiteral("file"), withoutCopyNumber(entry.stem)} + entry.folders;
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
        // "late/ada.pdf" can continue "ada.pdf" in a shared folder, provided that it is not just a copy.
        for (const qsizetype i : std::as_const(sameName)) {
            if (entry.answers > 0 && kept[i].ownFolder.isEmpty() != entry.ownFolder.isEmpty() &&
                kept[i].learner.handIn.at != entry.learner.handIn.at)
                candidates << i;
        }
        const auto later = std::find_if(candidates.cbegin(), candidates.cend(),
                                        [&](qsizetype i) { return continuesWork(entry, kept[i], lessons); });
        if (later != candidates.cend()) {
            Classroom::Learner &learner = kept[*later].learner;
            notes.append({entry.learner.file, LessonText::tr("handed in more than once; using %1").arg(learner.file)});
            if (learner.name.isEmpty())
                learner.name = name;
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
    if (!entry.ownFolder.isEmpty())
        return entry.ownFolder;
    if (hasDefaultName && !entry.folders.isEmpty())
        return entry.folders.join(u'/');
    return entry.stem.isEmpty() ? entry.learner.file : entry.stem;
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
        if (uses.value(name.toCaseFolded()) == 1)
            continue;
        const bool folderHelps = !entry.ownFolder.isEmpty() && entry.ownFolder != name;
        const QString located = QStringLiteral("%1 (%2)").arg(name, folderHelps ? entry.ownFolder : entry.learner.file);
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
    std::stable_sort(entries.begin(), entries.end(), [](const RosterEntry &a, const RosterEntry &b) {
        return a.answers != b.answers ? a.answers > b.answers : a.learner.handIn.at > b.learner.handIn.at;
    });
    findOwnFolders(entries, lessons);
    entries = withoutResubmissions(entries, lessons, classroom.notes);
    assignUniqueNames(entries);

    classroom.learners.clear();
    for (const RosterEntry &entry : std::as_const(entries))
        classroom.learners << entry.learner;
    QCollator order;
    order.setNumericMode(true);
    std::stable_sort(
        classroom.learners.begin(), classroom.learners.end(),
        [&order](const Classroom::Learner &a, const Classroom::Learner &b) { return order.compare(a.name, b.name) < 0; });
}

} // namespace retrylab
