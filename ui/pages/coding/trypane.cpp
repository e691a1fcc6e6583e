#include "pages/coding/trypane.h"

#include "handlers/assignments/assignments.h"
#include "handlers/stages/stagetext.h"
#include "handlers/stages/starter.h"
#include "pages/coding/editor/codeeditor.h"
#include "pages/coding/processbar.h"
#include "pages/coding/editor/pythonlines.h"
#include "pages/coding/requestbar.h"
#include "pages/coding/editor/sourcesync.h"
#include "pages/coding/servicebar.h"
#include "pages/coding/tryheadline.h"
#include "pages/coding/trymarks.h"
#include "pages/coding/tryrunview.h"

#include <QApplication>
#include <QFileInfo>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

TryPane::TryPane()
    : m_request(new RequestBar), m_service(new ServiceBar), m_processes{new ProcessBar(0), new ProcessBar(1)},
      m_view(new TryRunView)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(4, 0, 4, 4);
    layout->setSpacing(4);
    layout->addWidget(m_request);
    layout->addWidget(m_service);
    for (int process = 0; process < InteractiveRun::maxProcesses; ++process) {
        layout->addWidget(m_processes[process]);
        connect(m_processes[process], &ProcessBar::actionRequested, this,
                [this, process](StepAction action) { m_session->control(process, action); });
    }
    layout->addWidget(m_view, 1);
    connect(m_request, &RequestBar::sendRequested, this,
            [this](bool startsStepping) { send(m_request->request(), startsStepping); });
    connect(m_service, &ServiceBar::relayRequested, this, [this](bool startsStepping) { send({}, startsStepping); });
    connect(m_service, &ServiceBar::modeChosen, this, [this](ServiceMode mode) { m_session->setServiceMode(mode); });
    connect(m_request, &RequestBar::emptyingRequested, this, [this] {
        m_announcesKillPoint = true;
        m_session->emptyTables();
    });
    connect(m_view, &TryRunView::positionChanged, this, &TryPane::changed);
    setTarget({});
}

void TryPane::setTarget(const Target &target)
{
    const Assignment &assignment = target.stage ? assignmentOf(*target.stage) : handlerAssignment();
    TrySession &session = m_sessions
                              .try_emplace({target.editor, target.command ? target.command->text() : QString(), target.stage},
                                           assignment)
                              .first->second;
    if (&session == m_session)
        return;
    if (m_target.editor) {
        m_session->killAll();
        m_session->disconnect(this);
        m_target.editor->disconnect(this);
    }
    m_target = target;
    m_session = &session;
    m_request->setAssignment(assignment);
    m_service->setAssignment(assignment);
    m_killLine = m_sentKillLine = 0;
    if (target.editor) {
        connect(m_session, &TrySession::changed, this, &TryPane::showRun);
        connect(target.editor, &CodeEditor::linePicked, this, &TryPane::toggleKillPoint);
        connect(target.editor, &CodeEditor::codeChanged, this, [this] {
            m_killLine = m_sentKillLine = 0;
            endProcesses();
            Q_EMIT changed();
        });
    }
    prepare();
    const QSignalBlocker blocker(this);
    showRun();
}

void TryPane::endProcesses()
{
    m_session->killAll();
}

void TryPane::controlLatest(StepAction action)
{
    const InteractiveRun &run = m_session->run();
    if (run.liveProcesses() == 0)
        return;
    const InteractiveRun::Attempt &latest = run.attempts[run.active];
    const bool isWaiting = latest.status.state == SteppedProcess::State::Sleeping;
    m_session->control(latest.hasEnded() || (isWaiting && action != StepAction::Kill) ? 1 - latest.process : latest.process,
                       action);
}

InteractiveProgram TryPane::program() const
{
    return {m_target.editor ? m_target.editor->code() : QString(), m_target.command};
}

void TryPane::prepare()
{
    if (m_target.editor && isVisible())
        m_session->prepare(program());
}

void TryPane::toggleKillPoint(int line)
{
    const int start = statementLineAt(program().code, line);
    m_killLine = start == m_killLine ? 0 : start;
    m_sentKillLine = 0;
    m_announcesKillPoint = true;
    Q_EMIT requested();
    m_request->focusSend();
    showRun();
}

void TryPane::send(const std::optional<Request> &request, bool startsStepping)
{
    const auto start = [this, startsStepping, request] {
        m_announcesKillPoint = false;
        m_sentKillLine = m_killLine > 0 ? m_killLine : m_sentKillLine;
        m_session->send(program(), request, startsStepping, std::exchange(m_killLine, 0));
    };
    if (!m_target.command)
        return start();
    ++m_saving;
    m_target.file->sync([this, start, session = m_session] {
        --m_saving;
        if (session == m_session && isVisible() && !m_target.file->error())
            start();
        else
            Q_EMIT changed();
    });
}

/// Otherwise the next request would pass the line unharmed, and make it look safe.
void TryPane::keepUnreachedKillPoint()
{
    if (m_sentKillLine == 0 || m_session->isBusy())
        return;
    const QList<InteractiveRun::Attempt> &attempts = m_session->run().attempts;
    const auto sent = std::find_if(attempts.crbegin(), attempts.crend(),
                                   [](const InteractiveRun::Attempt &one) { return one.killLine > 0; });
    if (sent == attempts.crend() || (sent->hasEnded() && !sent->wasKilled()))
        m_killLine = std::exchange(m_sentKillLine, 0);
    else if (sent->hasEnded())
        m_sentKillLine = 0;
}

void TryPane::showRun()
{
    keepUnreachedKillPoint();
    const InteractiveRun &run = m_session->run();
    const QWidget *focused = QApplication::focusWidget();
    const bool hadFocus = focused && isAncestorOf(focused);
    m_view->showRun(run);
    for (int process = 0; process < InteractiveRun::maxProcesses; ++process)
        m_processes[process]->showAttempt(run.attemptOf(process));
    const bool canStart = m_target.editor && run.liveProcesses() < InteractiveRun::maxProcesses;
    m_request->setCanSend(canStart);
    m_service->setCanStart(canStart);
    m_service->showMode(m_session->serviceMode());
    // A disabled button would pass the focus to Kill or Empty tables, which the next key would then press.
    if (hadFocus && !focused->hasFocus() && !m_processes[0]->focusStep() && !m_processes[1]->focusStep())
        m_view->focusSlider();
    Q_EMIT changed();
}

CodingHeadline TryPane::headline() const
{
    const InteractiveRun &run = m_session->run();
    if (const std::optional<Error> unsaved = m_target.command ? m_target.file->error() : std::nullopt)
        return {tr("The file cannot run until it is saved."), unsaved->text(), CodingHeadline::Tone::Warning};
    if (const QString event = m_view->rewoundEvent(); !event.isNull())
        return {tr("You are viewing an earlier moment."), event};
    if (m_killLine > 0 && m_announcesKillPoint) {
        const bool hasRows = run.tables.size() > 1;
        return {tr("The next process will be killed before line %1.").arg(m_killLine),
                run.assignment->hasRelay ? tr("Press Send or Run relay, whichever reaches that line.")
                : hasRows
                    ? tr("The tables have rows from earlier requests. To crash a first attempt, press Empty tables before Send.")
                    : tr("Press Send, then Send again to retry. The retry is not killed.")};
    }
    const QString code = program().code;
    const bool isRaceExercise = m_target.stage && stageText(*m_target.stage).opensWithRace &&
                                isStarterCode(code, *run.assignment);
    CodingHeadline headline = isRaceExercise ? raceExerciseHeadline(run, code) : tryHeadline(run, code);
    if (const InteractiveRun::Attempt last = run.attempts.value(run.active);
        m_session->wasKilledImplicitly() && last.wasKilled() && last.code == code)
        headline.detail.prepend(tr("Editing, testing or leaving this stage kills paused processes.") + u' ');
    headline.spoken = spokenStep();
    return headline;
}

/// The statement before which the process is paused, and what its last step did.
QString TryPane::spokenStep() const
{
    const InteractiveRun &run = m_session->run();
    const InteractiveRun::Attempt attempt = run.attempts.value(run.active);
    if (attempt.status.state != SteppedProcess::State::Paused)
        return {};
    const QStringList lines = attempt.code.split(u'\n');
    QStringList parts{lines.value(attempt.line() - 1)};
    for (int line = attempt.line() + 1; line <= lines.size() && statementLineAt(attempt.code, line) == attempt.line(); ++line)
        parts << lines[line - 1];
    for (const LineMark &mark : marks()) {
        if (mark.kind == LineMark::Kind::Note && mark.line > 0 && statementLineAt(attempt.code, mark.line) == attempt.steppedLine)
            parts << tr("Line %1: %2.").arg(QString::number(mark.line), mark.label);
    }
    return parts.join(u' ');
}

QList<LineMark> TryPane::marks() const
{
    using Kind = LineMark::Kind;
    const QString code = program().code;
    const QString fileName = m_target.command ? QFileInfo(m_target.file->path()).fileName()
                                              : m_session->run().assignment->fileName;
    QList<LineMark> marks;
    if (const int line = std::max(m_killLine, m_sentKillLine); line > 0)
        marks.append({line, Kind::KillPoint, QStringLiteral("✕ ") + tr("kill before line %1").arg(line), true});
    if (m_view->rewoundEvent().isNull()) {
        const QList<LineMark> ofRun = tryMarks(m_session->run(), code, fileName);
        return m_announcesKillPoint ? marks + ofRun : ofRun + marks; // The editor scrolls to the first.
    }
    if (const Playback::Event *event = m_view->rewoundEventOf(code);
        event && event->source && QFileInfo(event->source->file).fileName() == fileName) {
        const Kind kind = event->kind == Playback::Event::Kind::Kill ? Kind::Fault
                          : event->process == 0                      ? Kind::Current
                                                                     : Kind::OtherProcess;
        const int line = event->source->line;
        const QString label = event->precedesLine      ? tr("killed before line %1").arg(line)
                              : event->found.isEmpty() ? event->label
                                                       : event->found;
        marks.prepend({line, kind, label, true, event->precedesLine});
    }
    return marks;
}

void TryPane::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    prepare();
}

void TryPane::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        showRun();
    QWidget::changeEvent(event);
}

} // namespace retrylab
