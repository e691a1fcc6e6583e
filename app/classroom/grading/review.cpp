#include "classroom/grading/review.h"

#include <algorithm>

namespace retrylab {

void ReviewChange::add(const TeacherEdit &shown, const TeacherEdit &edit)
{
    m_setsScore |= edit.score != shown.score;
    m_setsComment |= edit.comment != shown.comment;
    m_edit = edit;
    m_seen << shown;
}

Review ReviewChange::appliedTo(const Review &stored) const
{
    Review merged = stored;
    bool replacesUnseen = false;
    const auto set = [&]<typename Field>(Field TeacherEdit::*field) {
        const Field &before = stored.edit.*field;
        replacesUnseen |= before != Field() && before != m_edit.*field && std::ranges::count(m_seen, before, field) == 0;
        merged.edit.*field = m_edit.*field;
        merged.damage.reset();
    };
    if (m_setsScore)
        set(&TeacherEdit::score);
    if (m_setsComment)
        set(&TeacherEdit::comment);
    if (replacesUnseen)
        merged.edit = m_edit; // The teacher chooses between two whole reviews.
    if (replacesUnseen && !merged.conflicts.contains(stored.edit))
        merged.conflicts << stored.edit;
    merged.conflicts.removeIf([&](const TeacherEdit &other) { return other == merged.edit || m_dismissed.contains(other); });
    return merged;
}

} // namespace retrylab
