#pragma once

#include "handlers/checks/programstage.h"

#include <QWidget>

#include <functional>
#include <memory>
#include <optional>

class QPushButton;
class QStackedWidget;

namespace retrylab {

class ChipButton;
class CodeEditor;
class CodingBanner;
class CommandBar;
class CoursePane;
class ElidedLabel;
class ReportTabs;
class SourcePane;
class StageBar;
class TestRunner;
struct CodingHeadline;
struct HandlerTest;

/// The page on which a student writes an assignment and tests it. It touches no file until a show function is called.
class CodingPage : public QWidget
{
    Q_OBJECT
public:
    explicit CodingPage(QWidget *parent = nullptr);
    ~CodingPage() override;

    /// Shows a stage of the course, with the student's file for its assignment.
    void showStage(ProgramStage stage);
    /// Shows a program in any language, outside the course.
    void showOwnProgram();
    /// The stored progress, and the version of the code that achieved it.
    void setPassedStages(const QList<ProgramStage> &passed, const QString &code,
                         const Assignment &assignment = handlerAssignment(), const StageWarnings &warnings = {});
    /// Code from stored or imported progress. It is used if the student has no file yet.
    void offerCode(const QString &code, const Assignment &assignment = handlerAssignment());
    /// Starts a test, or cancels the running one. An edit also cancels it.
    void test();
    bool isTesting() const;
    /// Steps a paused process of Try it.
    void step();

Q_SIGNALS:
    void courseRequested();
    void stageRequested(retrylab::ProgramStage stage);
    /// Also emitted to skip a stage that cannot be tested without Python, so only tested() says what has passed.
    void nextRequested(retrylab::ProgramStage passed);
    /// Emitted after each finished test of a course file. Stages after the current one were not tested.
    void tested(const QString &code, const QList<retrylab::ProgramStage> &passed, const QString &assignment,
                const retrylab::StageWarnings &warnings);
    void testingChanged(bool isTesting);

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    struct State;

    void layOut();
    void connectParts();
    void switchTo(std::optional<ProgramStage> stage);
    void clearResult();
    void loadFailures();
    const Assignment &assignment() const;
    CoursePane &courseSource() const;
    SourcePane *source() const;
    bool isTrying() const;
    void takeEdit();
    QList<ProgramCheck> checks() const;
    void lookForPython(const std::function<void()> &done = {});
    void resolveCommand(const std::function<void()> &done = {});
    void testCourseFile(ProgramStage stage);
    void testOwnProgram();
    void abandonTest(const Error &error);
    void finishTest(const HandlerTest &outcome);
    void showMarks();
    void showHint();
    CodingHeadline headline() const;
    static QString trustWarning();
    void refresh();
    void refreshBanner();
    void refreshSource();
    void refreshStages();
    void refreshStatus();

    std::unique_ptr<State> m_state;
    TestRunner *m_runner;
    CodingBanner *m_banner;
    QPushButton *m_cancel, *m_lookAgain, *m_hint, *m_solution, *m_next;
    ChipButton *m_course;
    StageBar *m_stages;
    CommandBar *m_command;
    QStackedWidget *m_sources;
    QHash<const Assignment *, CoursePane *> m_courseSources;
    SourcePane *m_ownSource;
    ReportTabs *m_report;
    ElidedLabel *m_status;
};

} // namespace retrylab
