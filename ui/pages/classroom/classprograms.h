#pragma once

#include "export/sheet/sheet.h"
#include "export/sheet/sheetreload.h"
#include "pages/classroom/gradingsession.h"

#include <QWidget>

class QLabel;
class QProgressBar;
class QPushButton;

namespace retrylab {

class GradeSettingsBar;
class GradeTable;
class ReviewPane;

/// Leads from a class's download to its gradebook: grading, reviewing and exporting. Nothing runs until the teacher has pressed
/// the button and confirmed the warning.
class ClassProgramsView : public QWidget
{
    Q_OBJECT
public:
    /// `download` is the class's folder or zip file.
    ClassProgramsView(const QString &download, const ClassGrades &grades, QWidget *parent = nullptr);

    /// Numbers the students, and hides everything that can identify one.
    void setNamesHidden(bool areHidden);
    GradingSession &session() { return m_session; }

Q_SIGNALS:
    void tableWanted(const retrylab::Sheet &sheet, const retrylab::SheetReload &reload);

protected:
    void changeEvent(QEvent *event) override;

private:
    void createLayout();
    void connectSession();
    void gradeClass();
    void confirmGrading(const GradingSettings &settings, const QList<qsizetype> &rows);
    /// The next row to review after the current one, wrapping around. -1 if there is no other.
    qsizetype nextToReview() const;
    void choosePageFolder();
    void savePages(const QString &folder);
    void markExportsOutdated();
    void showRows();
    void showCurrentRow();
    void updateControls();
    QString statusText() const;
    void retranslate();

    GradingSession m_session;
    bool m_areNamesHidden = false, m_isEditing = false;
    enum class Export { None, Current, Outdated };
    Export m_pages = Export::None, m_gradebook = Export::None;
    QString m_pagesMessage; ///< The result of saving the pages, until a grade changes.
    QLabel *m_status;
    QPushButton *m_grade, *m_testAgain, *m_exportTable, *m_savePages, *m_fillGradebook;
    QProgressBar *m_progress;
    GradeSettingsBar *m_settings;
    GradeTable *m_table;
    ReviewPane *m_review;
};

} // namespace retrylab
