#pragma once

#include "course/lessons/lesson.h"

namespace retrylab {

/// Parses the ID used in lesson files: "commit", "record", …
std::optional<Skill> skillFromId(QStringView id);
/// The translated name.
QString skillText(Skill skill);

} // namespace retrylab
