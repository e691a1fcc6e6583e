#include "course/progress/progressmerge.h"

#include <algorithm>

namespace retrylab {

namespace {

template<typename Entries, typename Replaces>
void mergeEntries(Entries &into, const Entries &other, const QString &lesson, Replaces replaces)
{
    const auto entries = other.value(lesson);
    for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
        if (!into[lesson].contains(entry.key()) || replaces(entry.key(), *entry, into[lesson][entry.key()]))
            into[lesson].insert(entry.key(), *entry);
    }
}

} // namespace

void mergeProgress(Progress &into, const Progress &other)
{
    keepBestHandlers(into.handlers, other.handlers);
    const auto isLater = [](const QString &, const AnswerDraft &added, const AnswerDraft &kept) { return added.at >= kept.at; };
    for (const QString &lesson : other.lessons.keys()) {
        const auto counts = [&](const QString &question, const AnswerRecord &added, const AnswerRecord &kept) {
            const bool isTask = other.activity.value(lesson).contains(question);
            return isTask ? added.right && added.at > kept.at : added.at < kept.at;
        };
        into.lessons[lesson];
        if (other.first.contains(lesson) && !into.first.contains(lesson))
            into.startOver(lesson);
        const bool wasRestartedSince = into.first.contains(lesson) && !other.first.contains(lesson);
        mergeEntries(wasRestartedSince ? into.first : into.lessons, other.lessons, lesson, counts);
        mergeEntries(into.first, other.first, lesson, counts);
        mergeEntries(into.drafts, other.drafts, lesson, isLater);
        mergeEntries(into.written, other.written, lesson, isLater);
        mergeEntries(into.activity, other.activity, lesson, [](const QString &, const TaskActivity &added, TaskActivity &kept) {
            kept = {std::max(kept.attempts, added.attempts), std::max(kept.hints, added.hints),
                    kept.viewedSolution || added.viewedSolution};
            return false;
        });
        // An answer supersedes the draft that led to it.
        const auto answers = into.lessons[lesson];
        for (auto answer = answers.begin(); answer != answers.end() && into.drafts.contains(lesson); ++answer) {
            if (into.drafts[lesson].value(answer.key()).at < answer->at)
                into.drafts[lesson].remove(answer.key());
        }
        if (into.drafts.value(lesson).isEmpty())
            into.drafts.remove(lesson);
    }
}

Progress changedLessons(const Progress &current, const Progress &saved)
{
    Progress changed = current;
    changed.handlers.removeIf([&saved](SavedHandlers::iterator one) { return saved.handlers.value(one.key()) == *one; });
    for (const QString &lesson : current.lessons.keys()) {
        if (current.ofLesson(lesson) != saved.ofLesson(lesson))
            continue;
        changed.lessons.remove(lesson);
        changed.first.remove(lesson);
        changed.drafts.remove(lesson);
        changed.written.remove(lesson);
        changed.activity.remove(lesson);
    }
    return changed;
}

} // namespace retrylab
