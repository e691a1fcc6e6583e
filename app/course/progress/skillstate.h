#pragma once

#include "course/progress/progress.h"

#include <array>

namespace retrylab {

/// A learner's progress in one skill.
struct SkillState
{
    int mastered = 0; ///< Questions answered correctly, at first or in practice, plus tasks solved.
    int of = 0;       ///< All graded questions and tasks.
    QString next;     ///< The ID of the first lesson with one not yet mastered; empty if there is none.
};

/// Indexed by Skill. Lessons without a skill are ignored.
std::array<SkillState, kSkills> skillsOf(const QList<Lesson> &lessons, const Progress &progress);

} // namespace retrylab
