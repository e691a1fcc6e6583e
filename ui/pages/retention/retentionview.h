#pragma once

#include "narration/retentionresult.h"
#include "session/pageview.h"
#include "session/scratchrunner.h"
#include "views/run/runviewer.h"

#include <optional>

class QLabel;
class QScrollArea;
class QToolButton;

namespace retrylab {

class HeadlineBar;
class RetentionBand;
class RetentionColumn;

/// The page "Retention": whether records are kept long enough for every allowed retry. It runs whenever a setting changes.
class RetentionView : public PageView
{
    Q_OBJECT
public:
    explicit RetentionView(const QString &workerProgram);

    /// Everything on the page is drawn from it.
    const RetentionResult &result() const { return m_result; }
    bool isRunning() const { return m_isRunning; }

    /// The settings of the last run that was started, as a JSON object.
    QByteArray saveSettings() const;
    /// A value that is missing or invalid stays as it is.
    void restoreSettings(const QByteArray &saved);

    void start() override;
    StartAction startAction() const override { return StartAction::OnPage; }
    std::optional<SavedRun> presentedSlide() const override;
    QWidget *makeSlideSettings() override;
    QWidget *tools() const override;
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

protected:
    bool event(QEvent *event) override;

private:
    void createLayout();
    void request(const RetentionSettings &settings);
    void run();
    void finish(const Result<RetentionResult> &result);
    void showResult();
    bool hasVerdict() const;
    void showHeadline();
    void fitColumns();
    void retranslate();

    RetentionSettings m_wanted; ///< During a drag, it is ahead of the result and the fields.
    RetentionResult m_result;
    std::optional<Error> m_error;
    bool m_isRunning = false;
    RunViewer m_viewer{"retentionRewind", RunTables::Arrangement::Column};
    RetentionColumn *m_column;
    HeadlineBar *m_headline;
    RetentionBand *m_band;
    QScrollArea *m_left, *m_right;
    QLabel *m_testedTitle, *m_tested, *m_testedNote;
    QToolButton *m_replay, *m_lesson, *m_addToLecture;
    ScratchRunner m_runner;
};

} // namespace retrylab
