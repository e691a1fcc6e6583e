#pragma once

#include "classroom/gradebook/gradebook.h"

namespace retrylab {

/// Nothing if the table is of another kind.
std::optional<Result<Gradebook>> asCanvasExport(const CsvTable &table);

/// Canvas skips a column whose title contains one of its own, such as "Final Score". This changes the case of those words,
/// which is harmless because Canvas finds the assignment by the ID in the title.
QString importableCanvasTitle(const QString &title);

/// Reduces `table`, which has the shape of the book's, to the students and one assignment. Canvas imports every column that
/// it is given, so the others would restore the grades, notes and overrides from the time of the export.
void keepOneCanvasAssignment(CsvTable &table, const Gradebook &book, const Gradebook::Column &assignment);

} // namespace retrylab
