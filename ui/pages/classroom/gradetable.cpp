#include "pages/classroom/gradetable.h"

#include "classroom/grading/gradesheet.h"
#include "handlers/report/programtext.h"
#include "widgets/theme.h"

#include <QHeaderView>

#include <algorithm>
#include <numeric>

namespace retrylab {

GradeTable::GradeTable(const ClassGrades &grades) : m_grades(grades)
{
    setObjectName(QStringLiteral("gradeTable"));
    setRootIsDecorated(false);
    setAlternatingRowColors(true);
    setUniformRowHeights(true);
    setAllColumnsShowFocus(true);
}

void GradeTable::setNamesHidden(bool areHidden)
{
    m_areNamesHidden = areHidden;
    refresh();
}

qsizetype GradeTable::currentRow() const
{
    return m_order.value(indexOfTopLevelItem(currentItem()), -1);
}

void GradeTable::setCurrentRow(qsizetype row)
{
    setCurrentItem(topLevelItem(int(m_order.indexOf(row))));
}

QString GradeTable::shownName(qsizetype row) const
{
    return m_areNamesHidden ? tr("student %1").arg(m_order.indexOf(row) + 1) : m_grades.rows.at(row).submission.student;
}

Sheet GradeTable::sheet() const
{
    if (!m_areNamesHidden)
        return gradeSheet(m_grades.records(), *m_grades.assignment);
    QList<GradeRecord> anonymous;
    for (const qsizetype row : m_order) {
        if (auto record = m_grades.rows.at(row).record()) {
            record->student = shownName(row);
            record->id = record->note = record->edit.comment = QString();
            record->hasOutdatedEdit = false;
            anonymous << *record;
        }
    }
    return gradeSheet(anonymous, *m_grades.assignment);
}

void GradeTable::refresh()
{
    const QSignalBlocker blocker(this);
    m_order.resize(m_grades.rows.size());
    std::iota(m_order.begin(), m_order.end(), 0);
    if (m_areNamesHidden)
        std::ranges::stable_sort(m_order, {}, [this](qsizetype row) { return qHash(m_grades.rows.at(row).submission.student); });
    QStringList titles;
    for (const Sheet::Column &column : gradeSheet({}, *m_grades.assignment).columns) {
        if (column.audience != Sheet::For::Machines)
            titles << column.title;
    }
    setColumnCount(int(titles.size()));
    setHeaderLabels(titles);
    setAccessibleName(tr("Grades"));
    while (topLevelItemCount() > m_order.size())
        delete takeTopLevelItem(topLevelItemCount() - 1);
    while (topLevelItemCount() < m_order.size())
        addTopLevelItem(new QTreeWidgetItem);
    for (const qsizetype row : std::as_const(m_order))
        refreshRow(row);
    if (!currentItem())
        setCurrentItem(topLevelItem(0));
    setColumnWidths();
}

void GradeTable::refreshRow(qsizetype row)
{
    using Status = CheckResult::Status;
    QTreeWidgetItem &item = *topLevelItem(int(m_order.indexOf(row)));
    const auto record = m_grades.rows.at(row).record();
    const Colors &colors = colorsOf(palette());
    int column = 0;
    item.setText(column++, shownName(row));
    if (!record) {
        while (column < columnCount())
            item.setText(column++, {});
        item.setToolTip(column - 1, {});
        return;
    }
    for (const ProgramStage stage : m_grades.assignment->stages()) {
        const Status status = record->statusOf(stage);
        item.setText(column, stageResultText(*record, stage));
        const bool isPartlyMet = record->givesPartialCredit && status == Status::Failed && record->testScore() > 0;
        item.setForeground(column++, record->isAtRiskIn(stage) || record->warningsIn(stage) > 0 || isPartlyMet ? colors.warn
                                     : status == Status::Passed                                                ? colors.good
                                     : status == Status::Failed                                                ? colors.bad
                                                                                                               : colors.dim);
    }
    const Grade::Status status = record->status();
    item.setData(column, Qt::ForegroundRole, {});
    item.setText(column++, status == Grade::Status::Error ? QString() : QString::number(record->score()));
    item.setText(column, gradeStatusText(*record));
    item.setForeground(column++, status == Grade::Status::Graded   ? colors.dim
                                 : status == Grade::Status::Review ? colors.warn
                                                                   : colors.bad);
    const QString note = m_areNamesHidden ? QString() : noteText(*record);
    item.setData(column, Qt::ForegroundRole, {}); // Another assignment may have had a stage here.
    item.setText(column, note);
    item.setToolTip(column, note);
}

/// The widths do not depend on the results, so the columns stay in place while grading.
void GradeTable::setColumnWidths()
{
    const int em = fontMetrics().height();
    int statusWidth = 0;
    for (const auto status : {CheckResult::Status::Passed, CheckResult::Status::Failed, CheckResult::Status::NotRun})
        statusWidth = std::max(statusWidth, fontMetrics().horizontalAdvance(checkStatusText(status)) + em);
    if (const qsizetype rules = m_grades.assignment->rules.size(); rules > 0)
        statusWidth = std::max(statusWidth, fontMetrics().horizontalAdvance(rulesMetText(rules, rules)) + em);
    resizeColumnToContents(0);
    setColumnWidth(0, std::min(columnWidth(0) + em, 14 * em));
    for (int column = 1; column + 1 < columnCount(); ++column) {
        const bool isScore = column == m_grades.assignment->stageList.size() + 1;
        setColumnWidth(column, std::max(header()->sectionSizeHint(column) + em / 2, isScore ? 3 * em : statusWidth));
    }
}

} // namespace retrylab
