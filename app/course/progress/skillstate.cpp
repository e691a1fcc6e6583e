#include "course/progress/skillstate.h"

#include "course/lessons/tasks.h"

namespace retrylab {

std::array<SkillState, kSkills> skillsOf(const QList<Lesson> &lessons, const Progress &progress)
{
    std::array<SkillState, kSkills> states;
    for (const Lesson &lesson : lessons) {
        if (!lesson.skill)
            continue;
        SkillState &state = states[std::size_t(*lesson.skill)];
        for (const Question &question : lesson.questions) {
            if (!question.isGraded() && !question.isTask())
                continue;
            const AnswerRecord record = progress.lessons.value(lesson.id).value(question.id);
            ++state.of;
            if (question.isTask() ? effortOf(lesson, question, record).has_value() : record.right)
                ++state.mastered;
            else if (state.next.isEmpty())
                state.next = lesson.id;
        }
    }
    return states;
}

} // namespace retrylab
