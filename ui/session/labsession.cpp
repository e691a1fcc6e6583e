#include "session/labsession.h"

namespace retrylab {

LabSession::LabSession(const QString &workerProgram, QObject *parent)
    : QObject(parent), m_lab(new Lab(workerProgram)), m_task(QStringLiteral("lab"), m_lab), m_workerProgram(workerProgram)
{
    connect(m_lab, &Lab::opened, this, [this](const QString &path) {
        m_file = path;
        Q_EMIT opened(path);
    });
    connect(m_lab, &Lab::copyChanged, this, [this](const QString &path) { m_copy = path; });
    connect(m_lab, &Lab::failed, this, [this](const Error &error) {
        if (std::exchange(m_resumedAt, 0) > m_timeline.events().size())
            Q_EMIT stateChanged(m_state); // It has stopped catching up.
        Q_EMIT failed(error);
    });
    connect(m_lab, &Lab::othersRows, this, &LabSession::othersRows);
    connect(m_lab, &Lab::runStarted, this, [this](const Experiment &experiment) {
        setChoices({});
        Q_EMIT aboutToResetTimeline();
        m_timeline.start(experiment);
        Q_EMIT timelineReset();
    });
    connect(m_lab, &Lab::happened, this, [this](const QList<Event> &events) {
        std::optional<Event> last;
        if (!m_timeline.events().isEmpty())
            last = m_timeline.events().constLast();
        for (const Event &event : events)
            m_timeline.append(event);
        Q_EMIT timelineGrew();
        // If it was replaced by one that tells of more, the lab's thread lets go of its thousands of rows.
        m_task.queue([lab = m_lab, last = std::move(last)](const BackgroundTask::Context &) { lab->takenIn(); });
    });
    connect(m_lab, &Lab::settled, this, [this](int mark) {
        if (mark == m_mark) // Else something was begun since.
            setState(State::Idle);
    });
    connect(m_lab, &Lab::choicesChanged, this, &LabSession::setChoices);
    connect(m_lab, &Lab::questionRaised, this, [this] {
        setState(State::Paused);
        Q_EMIT asked();
    });
    connect(m_lab, &Lab::paused, this, [this] { setState(State::Paused); });
    connect(m_lab, &Lab::caseEnded, this, &LabSession::caseEnded);
    connect(m_lab, &Lab::caseFailed, this, &LabSession::caseFailed);
    connect(m_lab, &Lab::casesEnded, this, &LabSession::casesEnded);
}

LabSession::~LabSession()
{
    m_lab->disconnect(this);
}

template<typename... Parameters, typename... Arguments>
void LabSession::tell(void (Lab::*method)(Parameters...), Arguments... arguments)
{
    m_task.queue([lab = m_lab, method, arguments...](const BackgroundTask::Context &) { (lab->*method)(arguments...); });
}

void LabSession::open(const QString &path, bool mayMake)
{
    tell(&Lab::mark, ++m_mark);
    tell(&Lab::open, path, mayMake);
}

void LabSession::start(const Experiment &experiment, int pace, bool mayDelete)
{
    m_resumedAt = 0;
    m_pace = pace;
    setState(pace == Run::Paused ? State::Paused : State::Running);
    tell(&Lab::mark, ++m_mark);
    tell(&Lab::start, experiment, pace, mayDelete);
    ++m_pendingStarts;
    m_task.queue([this](const BackgroundTask::Context &) { QMetaObject::invokeMethod(this, [this] { --m_pendingStarts; }); });
}

void LabSession::resume(const Recording &earlier, qsizetype after, const std::function<void(Run &)> &then)
{
    setState(State::Paused);
    m_resumedAt = std::min(after, earlier.events.size());
    tell(&Lab::mark, ++m_mark);
    tell(&Lab::resume, earlier, after, then);
}

void LabSession::setPace(int ms)
{
    m_pace = ms;
    if (m_state != State::Idle)
        setState(ms == Run::Paused ? State::Paused : State::Running);
    onRun([ms](Run &run) { run.setPace(ms); });
}

void LabSession::playUntil(int pace, const Run::PausePredicate &isThere)
{
    m_pace = pace;
    if (m_state != State::Idle)
        setState(State::Running);
    onRun([pace, isThere](Run &run) { run.playUntil(pace, isThere); });
}

void LabSession::onRun(const std::function<void(Run &)> &what)
{
    tell(&Lab::onRun, what);
}

void LabSession::onPausedRun(const std::function<void(Run &)> &what)
{
    setState(State::Paused);
    tell(&Lab::mark, ++m_mark);
    tell(&Lab::onPausedRun, what);
}

void LabSession::setStepsInto(bool into)
{
    tell(&Lab::setStepsInto, into);
}

void LabSession::setAsks(bool asks)
{
    tell(&Lab::setAsks, asks);
}

void LabSession::askAgain(const Request &request, int pace)
{
    m_pace = pace;
    setState(pace == Run::Paused ? State::Paused : State::Running);
    tell(&Lab::mark, ++m_mark);
    onRun([request, pace](Run &run) {
        run.setPace(pace);
        run.askAgain(request);
    });
}

void LabSession::stopTraffic()
{
    if (m_state == State::Idle)
        return;
    setState(State::Running);
    onRun([](Run &run) {
        run.stopTraffic();
        run.setPace(Run::Unlimited);
    });
}

void LabSession::cutPower()
{
    const bool hadStopped = m_state == State::Idle;
    if (hadStopped)
        setState(State::Running);
    tell(&Lab::mark, ++m_mark);
    tell(&Lab::continueRun, [hadStopped](Run &run) {
        run.cutPower();
        if (hadStopped)
            run.setPace(Run::Unlimited);
    });
}

void LabSession::reconcile()
{
    setState(State::Running);
    tell(&Lab::mark, ++m_mark);
    tell(&Lab::reconcile);
}

void LabSession::reset(const Experiment &experiment)
{
    tell(&Lab::mark, ++m_mark);
    tell(&Lab::reset, experiment);
}

int LabSession::runCases(const QList<Case> &cases)
{
    tell(&Lab::runCases, ++m_set, cases);
    return m_set;
}

void LabSession::cancelCases()
{
    ++m_set;
    tell(&Lab::cancelCases);
}

void LabSession::setChoices(const QList<Choice> &choices)
{
    if (m_choices == choices)
        return;
    m_choices = choices;
    Q_EMIT choicesChanged();
}

void LabSession::setState(State state)
{
    if (m_state == state)
        return;
    m_state = state;
    m_resumedAt = state == State::Idle ? 0 : m_resumedAt;
    Q_EMIT stateChanged(state);
}

} // namespace retrylab
