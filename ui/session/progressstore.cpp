#include "session/progressstore.h"

#include "course/lessons/tasks.h"
#include "course/progress/progressmerge.h"

#include <utility>

namespace retrylab {

ProgressStore::ProgressStore(const QString &path, QObject *parent) : QObject(parent), m_file(path)
{
    refresh();
}

ProgressStore::~ProgressStore()
{
    m_task.queueAlways([this](const BackgroundTask::Context &) { m_file.sync(m_pending); });
}

void ProgressStore::edit(const ProgressEdit &change)
{
    change.apply(m_progress);
    appendEdit(m_pending, change);
    if (change.field.isEmpty())
        m_reported.reset();
    startSync();
    Q_EMIT unsavedChanged();
}

Progress ProgressStore::unsavedLessons() const
{
    return hasUnsavedEdits() ? changedLessons(m_progress, m_saved) : Progress();
}

void ProgressStore::enter(const QString &lesson, const Question &question, const AnswerDraft &draft)
{
    edit({[=](Progress &saved) { saved.enter(lesson, question, draft); }, lesson + u'/' + question.id, false});
}

void ProgressStore::note(const QString &lesson, const QString &question, const AnswerRecord &record)
{
    edit({[=](Progress &saved) { saved.note(lesson, question, record); }, {}, false});
}

void ProgressStore::addActivity(const QString &lesson, const QString &question, const TaskActivity &more)
{
    edit({[=](Progress &saved) { saved.addActivity(lesson, question, more); }, {}, false});
}

void ProgressStore::keepBest(const Lesson &lesson, const Question &question, const AnswerRecord &record)
{
    const auto keep = [lesson, question, record](Progress &saved) {
        if (isBetter(lesson, question, record, saved.lessons.value(lesson.id).value(question.id)))
            saved.improve(lesson.id, question.id, record);
    };
    edit({keep, {}, false});
}

void ProgressStore::refresh(const std::function<void()> &done)
{
    m_waiting.append(done);
    startSync();
}

void ProgressStore::startSync()
{
    if (m_isSyncing || (m_pending.isEmpty() && m_waiting.isEmpty()))
        return;
    m_isSyncing = true;
    m_isSavingEdits = !m_pending.isEmpty();
    m_task.queueAlways([this, edits = std::exchange(m_pending, {}),
                        waiting = std::exchange(m_waiting, {})](const BackgroundTask::Context &context) {
        context.post([this, waiting, state = m_file.sync(edits)] {
            finishSync(state);
            for (const auto &done : waiting)
                done();
        });
    });
}

void ProgressStore::finishSync(const ProgressFile::State &state)
{
    const Progress before = std::exchange(m_progress, state.progress);
    for (const ProgressEdit &change : std::as_const(m_pending))
        change.apply(m_progress);
    m_saved = state.saved;
    m_saveError = state.hasUnsavedEdits ? state.error : std::nullopt;
    m_isSyncing = m_isSavingEdits = false;
    startSync();
    Q_EMIT unsavedChanged();
    if (std::exchange(m_reportedDamage, state.damage) != state.damage && state.damage)
        Q_EMIT damaged(*state.damage);
    if (m_progress != before)
        Q_EMIT changedOnDisk(before);
    if (std::exchange(m_reported, state.error) != state.error && state.error)
        Q_EMIT failed(*state.error);
}

} // namespace retrylab
