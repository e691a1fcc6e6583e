#pragma once

#include "classroom/gradebook/gradebook.h"

namespace retrylab {

/// Nothing if the table is of another kind.
std::optional<Result<Gradebook>> asMoodleWorksheet(const CsvTable &table);

/// The column of the students' names. With blind marking, it can be another column, or -1.
qsizetype moodleNameColumn(const Gradebook &book);

} // namespace retrylab
