#include "course/progress/skillstate.h"

#include "course/lessons/course.h"
#include "course/progress/coursestatus.h"

namespace retrylab {

std::array<SkillState, kSkills> skillsOf(const QList<Lesson> &lessons, const Progress &progress)
{
    std::array<SkillState, kSkills> states;
    const auto count = [&states](Skill skill, const QString &id, bool isDone) {
        SkillState &state = states[std::size_t(skill)];
        ++state.of;
        if (isDone)
            ++state.done;
        else if (state.next.isEmpty())
            state.next = id;
    };
    const Course &course = builtInCourse();
    const QStringList practice = course.order().mid(course.coreItems().size());
    for (const Lesson &lesson : lessons) {
        if (lesson.skill && !practice.contains(lesson.id))
            count(*lesson.skill, lesson.id, isLessonFinished(lesson, progress));
    }
    for (const CourseStage &stage : course.stages) {
        const Skill skill = stage.id == u"client"      ? Skill::Retention
                            : stage.number == 0        ? Skill::Outside
                            : stage.id == u"crash"     ? Skill::Commit
                            : stage.number == 4        ? Skill::Race
                            : stage.id == u"power_cut" ? Skill::Power
                                                       : Skill::Record;
        count(skill, stage.id, progress.passedStages().contains(stage.id));
    }
    return states;
}

} // namespace retrylab
