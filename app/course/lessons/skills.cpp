#include "course/lessons/skills.h"

#include "support/i18n/contexts.h"

#include <algorithm>
#include <array>

namespace retrylab {

namespace {
constexpr std::array<QStringView, kSkills> kSkillIds{u"commit",  u"record",    u"race",
                                                     u"outside", u"retention", u"power"}; ///< Indexed by Skill.
}

std::optional<Skill> skillFromId(QStringView id)
{
    const auto found = std::find(kSkillIds.begin(), kSkillIds.end(), id);
    return found == kSkillIds.end() ? std::nullopt : std::optional(Skill(found - kSkillIds.begin()));
}

QString skillText(Skill skill)
{
    switch (skill) {
    case Skill::Commit: return LessonText::tr("Atomic commits");
    case Skill::Record: return LessonText::tr("Detecting duplicates");
    case Skill::Race: return LessonText::tr("Race conditions");
    case Skill::Outside: return LessonText::tr("Emails and payments");
    case Skill::Retention: return LessonText::tr("Record retention");
    case Skill::Power: return LessonText::tr("Durability");
    }
    return {};
}

} // namespace retrylab
