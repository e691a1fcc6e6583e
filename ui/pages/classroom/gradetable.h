#pragma once

#include "classroom/grading/classgrades.h"
#include "export/sheet/sheet.h"
#include "widgets/quietview.h"

#include <QTreeWidget>

namespace retrylab {

/// One line per student, with each stage, the score, the status and the note.
class GradeTable : public QuietView<QTreeWidget>
{
    Q_OBJECT
public:
    /// `grades` must outlive the table.
    explicit GradeTable(const ClassGrades &grades);

    /// Numbers and shuffles the students, and hides the notes, because file names and output can identify a student.
    void setNamesHidden(bool areHidden);
    void refresh();
    void refreshRow(qsizetype row);
    /// An index into ClassGrades::rows, or -1.
    qsizetype currentRow() const;
    void setCurrentRow(qsizetype row);
    /// The rows that have a result, as they are shown.
    Sheet sheet() const;

private:
    QString shownName(qsizetype row) const;
    void setColumnWidths();

    const ClassGrades &m_grades;
    QList<qsizetype> m_order; ///< The row of each line.
    bool m_areNamesHidden = false;
};

} // namespace retrylab
