#pragma once

#include "classroom/gradebook/gradebook.h"

namespace retrylab {

/// Nothing if the table is of another kind.
std::optional<Result<Gradebook>> asMoodleWorksheet(const CsvTable &table);

/// The column of the students' names. With blind marking, it can be another column, or -1.
qsizetype moodleNameColumn(const Gradebook &book);

/// Whether the worksheet says that this grade cannot be changed. Only common languages are recognised.
bool isLockedInMoodle(const Gradebook &book, const Gradebook::Student &student, const Gradebook::Column &grade);

/// Whether the worksheet lacks the column "Last modified (grade)", without which the importer rejects it.
bool lacksMoodleGradingTime(const Gradebook &book, const Gradebook::Column &grade);

/// Removes the comments and marks from `table`, which has the columns of the book's. Moodle imports them with the grade,
/// and so would restore those from the time of the download.
void removeMoodleFeedback(CsvTable &table, const Gradebook &book, const Gradebook::Column &grade);

} // namespace retrylab
