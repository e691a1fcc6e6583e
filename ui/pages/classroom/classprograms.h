#pragma once

#include "classroom/grading/grader.h"
#include "export/sheet/sheet.h"
#include "session/backgroundtask.h"

#include <QWidget>

#include <optional>

class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QTreeWidget;
class QTreeWidgetItem;

namespace retrylab {

class ClassTextList;

/// Grades the programs in a class's download, and shows each student's stages and details. Nothing runs until the teacher has
/// pressed the button and confirmed the warning.
class ClassProgramsView : public QWidget
{
    Q_OBJECT
public:
    /// `download` is the class's folder or zip file.
    ClassProgramsView(QString download, QList<Submission> submissions, QWidget *parent = nullptr);

    /// Numbers the students, and hides the notes and details, because file names and output can identify a student.
    void setNamesHidden(bool areHidden);
    bool isGrading() const { return m_isGrading; }
    /// Whether there are grades that have been neither exported nor saved as feedback pages.
    bool hasUnsavedGrades() const { return m_hasUnsavedGrades; }
    void markExported() { m_hasUnsavedGrades = false; }
    /// Keeps the grades that are finished.
    void cancel();

Q_SIGNALS:
    void tableWanted(const retrylab::Sheet &sheet);

protected:
    void changeEvent(QEvent *event) override;

private:
    void createLayout();
    void confirmGrading();
    void startGrading();
    QStringList settings() const;
    /// The submissions that lack a grade for the current settings. If none does, all of them.
    QList<qsizetype> submissionsToGrade() const;
    void addGrade(qsizetype index, const Grade &grade);
    void finishGrading(const std::optional<Error> &error);
    void choosePageFolder();
    void savePages(const QString &folder);
    Sheet shownSheet() const;
    QString shownName(qsizetype index) const;
    void fillRow(QTreeWidgetItem &item) const;
    void fillTable();
    void showDetails();
    void updateControls();
    QString statusText() const;
    void retranslate();

    QString m_download;
    QList<Submission> m_submissions;
    QList<Grade> m_grades;             ///< Of the first submissions, in the same order.
    QList<qsizetype> m_anonymousOrder; ///< Indexes of the submissions, in an order that does not reveal the names.
    bool m_isGrading = false, m_areNamesHidden = false, m_hasUnsavedGrades = false;
    std::optional<Error> m_error;
    QString m_savedFolder; ///< Where the current grades' pages were saved.
    QString m_savedZip;
    QStringList m_gradedSettings;
    QLabel *m_commandLabel, *m_buildLabel, *m_mainLabel, *m_status;
    QLineEdit *m_command, *m_build, *m_mainName;
    QPushButton *m_grade, *m_exportTable, *m_savePages;
    QProgressBar *m_progress;
    QTreeWidget *m_table;
    ClassTextList *m_details;
    BackgroundTask m_task{QStringLiteral("grading")};
};

} // namespace retrylab
