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
        QString id;
        QString name; ///< For display. In a sheet without names, it is Moodle's identifier.
    };
    /// A column that can take scores.
    struct Column
    {
        qsizetype index;
        QString title;
        double maximum;
    };

    CsvTable table;
    LearningPlatform platform = LearningPlatform::None;
    qsizetype headerRow = 0;
    qsizetype idColumn = 0;
    QList<Student> students = {};
    QList<Column> columns = {};      ///< Never empty.
    QList<qsizetype> addedRows = {}; ///< Not written by the platform, whose importer would take them for students.

    /// The titles of Canvas assignments that cannot take scaled scores.
    QStringList columnsWithoutPoints = {};

    /// Even a single column is in doubt if the teacher may mean one without points.
    bool needsColumnChoice() const { return columns.size() + columnsWithoutPoints.size() > 1; }
    QString title(qsizetype column) const { return table.cell(headerRow, column); }
    qsizetype columnCount() const { return table.columnCount(headerRow); }
    /// The first column whose whole title matches the regular expression, or -1.
    qsizetype columnTitled(const QString &pattern) const;
    /// The columns with this title, or else those with it as their title without Canvas's ID, or as that ID.
    QList<Column> columnsNamed(const QString &name) const;
};

/// Says why they are not offered. Empty if there are none.
QString columnsWithoutPointsText(const Gradebook &book);

/// For example "Ada L (7)", in one line.
QString nameWithId(const QString &name, const QString &id);

/// "Moodle", "Canvas" or "Blackboard".
QString platformTitle(LearningPlatform platform);

/// Reads a number with a decimal point or a decimal comma. As in Canvas's importer, the last separator is the decimal one.
std::optional<double> gradebookNumber(const QString &text);

} // namespace retrylab
