#include "course/puzzles/puzzlerun.h"

#include "simulation/engine/runexecutor.h"

#include <QDataStream>
#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// The current time, and every time that was stored in a timer, a worker or a record.
QByteArray timesKeyOf(const QList<Event> &events)
{
    QByteArray key;
    QDataStream out(&key, QIODevice::WriteOnly);
    qint64 movedMs = 0;
    for (const Event &event : events) {
        switch (event.kind) {
        case EventKind::ClockMoved: movedMs += event.ms; break;
        case EventKind::RequestSent:
        case EventKind::RequestReceived:
        case EventKind::ClientBacksOff:
        case EventKind::StepBlocked: out << int(event.kind) << event.tryNo << event.labMs; break;
        default: break;
        }
        const bool isFirstAttempt = event.kind == EventKind::RequestSent && event.tryNo == 1;
        if (isFirstAttempt || (event.facts && event.facts->record))
            out << -1 << event.tryNo << movedMs;
    }
    out << movedMs << (events.isEmpty() ? 0 : events.constLast().labMs);
    return key;
}

} // namespace

PuzzleRun::PuzzleRun(Puzzle puzzle, QString folder, WorkerPool &pool)
    : m_puzzle(std::move(puzzle)), m_folder(std::move(folder)), m_pool(pool)
{
}

PuzzleRun::~PuzzleRun()
{
    endRun();
}

void PuzzleRun::restart(const QList<PuzzleMove> &moves)
{
    m_queue = moves;
    m_state = {Moment(m_puzzle.given)};
    startRun(m_puzzle.given);
}

void PuzzleRun::play(const PuzzleMove &move)
{
    m_queue.append(move);
    scheduleAdvance();
}

void PuzzleRun::undo()
{
    const QList<PuzzleMove> moves = m_state.moves + m_queue;
    restart(moves.first(std::max<qsizetype>(0, moves.size() - 1)));
}

Recording PuzzleRun::recording() const
{
    return m_run ? m_run->recording() : Recording{m_puzzle.given, {}, {}};
}

void PuzzleRun::startRun(const Experiment &experiment)
{
    endRun();
    scheduleAdvance();
    m_eventsBeforeMove = 0;
    m_file = unusedLabFile(m_folder);
    auto made = makeScratchRun(experiment, m_file, m_pool, {.skipsSyncs = true, .isUnattended = true});
    if (!made) {
        m_state.error = made.error();
        return;
    }
    m_run = std::move(*made);
    m_run->useScheduleNotation();
    if (m_keepsKeys)
        m_run->keepDecisions();
    m_run->setPace(Run::Paused);
    connect(m_run.get(), &Run::rested, this, &PuzzleRun::advance, Qt::QueuedConnection);
    connect(m_run.get(), &Run::settled, this, &PuzzleRun::advance, Qt::QueuedConnection);
    m_run->start();
}

void PuzzleRun::endRun()
{
    const QString afterCut = m_run ? m_run->file() : m_file;
    m_run.reset();
    removeLabFiles(m_file);
    if (afterCut != m_file)
        removeLabFiles(afterCut);
}

void PuzzleRun::scheduleAdvance()
{
    m_isReported = false;
    QMetaObject::invokeMethod(this, &PuzzleRun::advance, Qt::QueuedConnection);
}

void PuzzleRun::advance()
{
    if (m_isReported || (m_run && !m_run->isSettled() && m_run->isBusy()))
        return;
    if (m_run && !m_run->isSettled() && m_run->choices().isEmpty())
        return m_run->step(); // A forced transition.
    if (m_run)
        updateState();
    while (!m_queue.isEmpty()) {
        if (const PuzzleOffer *offer = m_state.offerOf(m_queue.takeFirst()))
            return execute(*offer);
    }
    m_isReported = true;
    Q_EMIT changed(PuzzleState(m_state)); // A copy, because a slot may restart the run.
}

void PuzzleRun::updateState()
{
    const QList<Event> &events = m_run->timeline().events();
    m_state.moment = m_run->timeline().latest();
    m_state.lastEvents = events.sliced(m_eventsBeforeMove);
    const qint64 jumps = m_state.moves.count(PuzzleMove{PuzzleMove::Kind::AdvanceClock});
    m_state.clockMs = (events.isEmpty() ? 0 : events.constLast().labMs) + jumps * m_puzzle.given.keepSeconds.value_or(0) * 1000;
    m_state.keyBeforeLastMove = keyBeforeLastMove();
    m_state.error = m_state.moment.error();
    m_state.isWon = !m_state.error && m_puzzle.isWon(m_state.moment);
    m_state.offers = m_state.isWon || m_state.error ? QList<PuzzleOffer>() : m_puzzle.offers(m_state, m_run->choices());
}

/// The run's own key, and the worker whose interruption would have been a decision. Empty if the move was not a transition.
QByteArray PuzzleRun::keyBeforeLastMove() const
{
    if (m_run->decisions().isEmpty() || m_state.moves.isEmpty() || m_state.moves.constLast().kind != PuzzleMove::Kind::Transition)
        return {};
    const Decision &last = m_run->decisions().constLast();
    const WorkerStatus running = m_state.beforeLastMove.workers().value(m_runningBeforeMove);
    const bool isActive = running.phase == WorkerStatus::Phase::AtStep || running.phase == WorkerStatus::Phase::Blocked;
    const qsizetype position = isActive && running.done.contains(true) ? last.permutation.workers.indexOf(m_runningBeforeMove)
                                                                       : -1;
    const QByteArray times = m_puzzle.dependsOnAge() ? timesKeyOf(m_run->timeline().events().first(m_eventsBeforeMove))
                                                     : QByteArray();
    return QByteArray::number(position) + ' ' + last.state + times;
}

void PuzzleRun::execute(PuzzleOffer offer)
{
    m_runningBeforeMove = m_state.runningWorker;
    m_state.moves.append(offer.move);
    m_state.wasLastMoveDecision = offer.decision.has_value();
    if (offer.decision)
        m_state.decisions.append(*offer.decision);
    if (offer.move.is(Choice::Kind::Step))
        m_state.runningWorker = offer.move.choice.index;
    else if (offer.decision == FaultKind::Turns)
        m_state.runningWorker = -1;
    m_state.beforeLastMove = m_state.moment;
    m_state.offers.clear();
    m_eventsBeforeMove = m_run->timeline().events().size();
    switch (offer.move.kind) {
    case PuzzleMove::Kind::Transition: m_run->step(offer.move.choice); break;
    case PuzzleMove::Kind::AdvanceClock: m_run->moveClock(m_puzzle.given.keepSeconds.value_or(0)); break;
    case PuzzleMove::Kind::DeleteRecords: m_run->deleteRecords(); break;
    case PuzzleMove::Kind::Resend: m_run->askAgain(m_puzzle.given.request); break;
    case PuzzleMove::Kind::AddClient: {
        Experiment race = m_puzzle.given;
        race.workers = std::max(race.workers, ++race.clients);
        startRun(race);
        break;
    }
    }
    scheduleAdvance();
}

} // namespace retrylab
