#pragma once

#include "pages/coding/codingheadline.h"
#include "pages/coding/editor/linemark.h"
#include "pages/coding/trysession.h"

#include <QWidget>

#include <array>
#include <map>
#include <tuple>

namespace retrylab {

class CodeEditor;
class ProcessBar;
class RequestBar;
class ServiceBar;
class SourceSync;
class TryRunView;

/// The Try it tab: sends requests to the Python handler in an editor, and kills or steps its processes. Each handler and stage
/// keeps its own tables.
class TryPane : public QWidget
{
    Q_OBJECT

public:
    struct Target
    {
        CodeEditor *editor = nullptr; ///< Null if there is no Python code to try.
        SourceSync *file = nullptr;
        std::optional<ProgramCommand> command = {}; ///< Starts the file itself. Without it, a copy runs.
        std::optional<ProgramStage> stage = {};
    };

    TryPane();

    /// Another handler ends the processes of the previous one.
    void setTarget(const Target &target);
    void endProcesses();
    /// Applies to the process that was last used, or else to the other.
    void controlLatest(StepAction action);

    CodingHeadline headline() const;
    QList<LineMark> marks() const;
    bool isBusy() const { return m_saving > 0 || m_session->isBusy(); }

Q_SIGNALS:
    /// The headline or the marks may have changed.
    void changed();
    /// The user has set a kill point, so the tab should be shown.
    void requested();

protected:
    void showEvent(QShowEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    InteractiveProgram program() const;
    void prepare();
    void toggleKillPoint(int line);
    QString spokenStep() const;
    void send(const std::optional<Request> &request, bool startsStepping);
    void keepUnreachedKillPoint();
    void showRun();

    RequestBar *m_request;
    ServiceBar *m_service;
    std::array<ProcessBar *, InteractiveRun::maxProcesses> m_processes;
    TryRunView *m_view;
    Target m_target;
    std::map<std::tuple<const CodeEditor *, QString, std::optional<ProgramStage>>, TrySession> m_sessions;
    TrySession *m_session = nullptr;
    int m_killLine = 0;                ///< For the next request.
    int m_sentKillLine = 0;            ///< It is set again if its process ends without reaching it.
    bool m_announcesKillPoint = false; ///< In place of the result of the last request.
    int m_saving = 0;                  ///< Requests that wait for the file to be saved.
};

} // namespace retrylab
