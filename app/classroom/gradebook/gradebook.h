#pragma once

#include "classroom/gradebook/csvtable.h"
#include "classroom/results/submitter.h"

namespace retrylab {

/// Moodle's grading worksheet or Canvas's gradebook export, in any language.
struct Gradebook
{
    struct Student
    {
        qsizetype row;
        QString id; ///< As in the names of the downloaded files.
        QString name;
    };
    /// A column that can take scores.
    struct Column
    {
        qsizetype index;
        QString title;
        double maximum;
    };

    CsvTable table;
    LearningPlatform platform;
    QList<Student> students;
    QList<Column> columns; ///< Never empty.

    /// The columns with this title, or else those with it as their title without Canvas's ID, or as that ID.
    QList<Column> columnsNamed(const QString &name) const;
};

/// An error gives only the reason.
Result<Gradebook> parseGradebook(const QByteArray &bytes);
/// Blocks.
Result<Gradebook> readGradebook(const QString &path);

/// Reads a number with a decimal point or a decimal comma. As in Canvas's importer, the last separator is the decimal one.
std::optional<double> gradebookNumber(const QString &text);

} // namespace retrylab
