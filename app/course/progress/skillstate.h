#pragma once

#include "course/progress/progress.h"

#include <array>

namespace retrylab {

/// A learner's progress in one skill.
struct SkillState
{
    int done = 0; ///< Finished lessons and passed coding stages.
    int of = 0;
    QString next; ///< The ID of the first unfinished one; empty if there is none.
};

/// Indexed by Skill. Counts the core path and a teacher's lessons, but neither optional practice nor lessons without a skill.
std::array<SkillState, kSkills> skillsOf(const QList<Lesson> &lessons, const Progress &progress);

} // namespace retrylab
