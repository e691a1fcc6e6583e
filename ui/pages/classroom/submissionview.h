#pragma once

#include "classroom/grading/classgrades.h"

#include <QWidget>

#include <memory>

class QStackedWidget;

namespace retrylab {

class ChipButton;
class ClassTextList;
class CodeEditor;
class CodingBanner;
class ElidedLabel;
class ResultPane;

/// One student's code beside its failing run, as on the coding page, or beside the whole report as text.
class SubmissionView : public QWidget
{
    Q_OBJECT
public:
    SubmissionView();

    /// `grade` is null for a stored result, which has only texts. The same grade again keeps its position in the run.
    void setRow(const std::optional<ClassGrades::Row> &row, const std::shared_ptr<const Grade> &grade);
    void showScore(const GradeRecord &record);
    void setCanGrade(bool canGrade);

Q_SIGNALS:
    void gradingRequested();

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void showCode();
    void showMarks();
    void fitBanner();
    void showReport(QWidget *report);
    void retranslate();

    GradeRecord m_record;
    std::shared_ptr<const Grade> m_grade;
    bool m_hasHeadline = false;
    ElidedLabel *m_heading;
    QWidget *m_source;
    CodingBanner *m_banner;
    CodeEditor *m_code;
    ChipButton *m_showRun, *m_showDetails, *m_gradeAgain;
    QStackedWidget *m_reports;
    ResultPane *m_run;
    ClassTextList *m_details;
};

} // namespace retrylab
