#pragma once

#include "handlers/stages/handlertest.h"
#include "pages/coding/editor/linemark.h"
#include "session/backgroundtask.h"
#include "views/run/runviewer.h"

#include <QWidget>

#include <memory>
#include <optional>

class QLabel;
class QPlainTextEdit;

namespace retrylab {

struct Playback;
class WarningList;

/// The result of a test as a run to step through: the first failure, or a history that the program survived. Without a run, it
/// says why the program could not be tested.
class ResultPane : public QWidget
{
    Q_OBJECT
public:
    ResultPane();

    /// An empty test clears it. `survived` is shown if nothing failed.
    void showTest(const std::optional<HandlerTest> &test, const QList<ExecutedStep> &survived = {});
    bool showsRun() const { return !m_steps.isEmpty(); }
    /// The marks for the slider's position in the file with this name.
    QList<LineMark> marksIn(const QString &fileName) const;

Q_SIGNALS:
    void marksChanged();

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void load(qsizetype position);
    void showPosition(qsizetype position);

    WarningList *m_warnings;
    QPlainTextEdit *m_text;
    QWidget *m_run;
    RunViewer m_viewer{"playbackPosition"};
    QLabel *m_caption;
    std::optional<HandlerTest> m_test;
    std::optional<SourceLine> m_cause;
    QList<ExecutedStep> m_steps;
    std::shared_ptr<const Playback> m_playback; ///< Null until the tables have been read.
    BackgroundTask m_task{QStringLiteral("playback")};
};

} // namespace retrylab
