#include "pages/puzzles/puzzleboard.h"

#include "support/i18n/duration.h"
#include "support/i18n/ordinal.h"
#include "views/questions/questionbox.h"
#include "widgets/card.h"
#include "widgets/theme.h"

#include <QGridLayout>
#include <QLabel>

#include <algorithm>
#include <array>
#include <utility>

namespace retrylab {

namespace {

constexpr int kBoardColumns = 3;

PuzzleMove transitionMove(Choice::Kind kind, int index)
{
    return {PuzzleMove::Kind::Transition, {kind, index}};
}

/// The live workers, and the latest dead ones while there is room. -1 stands for the design before any worker has started.
QList<int> workersToShow(const Moment &moment)
{
    QList<int> shown;
    qsizetype surplus = moment.workers().size() - kBoardColumns;
    for (int i = 0; i < moment.workers().size(); ++i) {
        if (moment.workers()[i].phase != WorkerStatus::Phase::Dead || surplus-- <= 0)
            shown << i;
    }
    return shown.isEmpty() ? QList{-1} : shown;
}

} // namespace

MoveButton::MoveButton()
{
    setFocusPolicy(Qt::TabFocus); // After a click, the puzzle's own keys keep working.
}

void MoveButton::setMove(const PuzzleMove &move)
{
    m_move = move;
    setObjectName(QStringLiteral("move-") + puzzleMovesText({move}));
}

class PuzzleBoard::ActorPanel : public Card
{
public:
    ActorPanel(PuzzleBoard &board, bool isColumn) : Card({}), m_text(proseLabel())
    {
        m_text->setObjectName(QStringLiteral("puzzleActor"));
        m_text->setContentsMargins(1, 0, 1, 0);
        m_text->setTextInteractionFlags(Qt::NoTextInteraction);
        m_text->setWordWrap(!isColumn);
        m_text->setAlignment(isColumn ? Qt::AlignTop : Qt::AlignVCenter);
        contents().setDirection(isColumn ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
        contents().addWidget(m_text, 1);
        for (MoveButton *&button : m_buttons) {
            button = new MoveButton;
            contents().addWidget(button);
            connect(button, &QPushButton::clicked, &board, [&board, button] { Q_EMIT board.moveChosen(button->puzzleMove()); });
        }
    }

    void setActor(const Actor &actor, const PuzzleState &state)
    {
        m_text->setText(actor.html);
        m_text->setAccessibleName(actor.spoken.isEmpty() ? plainProse(actor.html) : actor.spoken);
        m_text->setFocusPolicy(actor.html.isEmpty() ? Qt::NoFocus : Qt::TabFocus); // For screen readers.
        m_text->setMinimumHeight(m_buttons[0]->sizeHint().height());               // A row keeps its height without buttons.
        for (qsizetype i = 0; i < std::ssize(m_buttons); ++i) {
            MoveButton *button = m_buttons[std::size_t(i)];
            const Action action = actor.actions.value(i);
            const bool isOffered = i < actor.actions.size() && state.offerOf(action.move);
            button->setMove(action.move);
            button->setText(action.text);
            button->setAccessibleName(actor.name + QStringLiteral(": ") + action.text);
            button->setEnabled(isOffered);
            button->setVisible(isOffered || action.staysVisible);
        }
    }

private:
    QLabel *m_text;
    std::array<MoveButton *, 4> m_buttons{};
};

PuzzleBoard::PuzzleBoard() : m_columnLayout(new QGridLayout), m_rowLayout(new QVBoxLayout)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addLayout(m_columnLayout);
    layout->addLayout(m_rowLayout);
    for (int column = 0; column < kBoardColumns; ++column)
        m_columnLayout->setColumnStretch(column, 1);
}

void PuzzleBoard::setState(const Puzzle &puzzle, const PuzzleState &state)
{
    QList<Actor> workers, others;
    for (const int index : workersToShow(state.moment))
        workers << workerOf(puzzle, state, index);
    if (const Actor environment = environmentOf(puzzle, state); !environment.actions.isEmpty() || !environment.html.isEmpty())
        others << environment;
    for (int index = 0; index < state.moment.clients().size(); ++index)
        others << clientOf(state, index);
    QList<Choice> messages;
    for (const PuzzleOffer &offer : state.offers) {
        if (offer.move.is(Choice::Kind::Arrival))
            messages << offer.move.choice;
    }
    for (const Choice &arrival : std::as_const(messages))
        others << messageOf(state, arrival);
    fill(m_columns, workers, state);
    fill(m_rows, others, state);
}

void PuzzleBoard::fill(QList<ActorPanel *> &panels, const QList<Actor> &actors, const PuzzleState &state)
{
    const bool areColumns = &panels == &m_columns;
    for (int i = int(panels.size()); i < actors.size(); ++i) {
        panels << new ActorPanel(*this, areColumns);
        if (areColumns)
            m_columnLayout->addWidget(panels.constLast(), i / kBoardColumns, i % kBoardColumns);
        else
            m_rowLayout->addWidget(panels.constLast());
    }
    for (qsizetype i = 0; i < panels.size(); ++i) {
        panels[i]->setActor(actors.value(i), state);
        panels[i]->setVisible(i < actors.size());
    }
}

int PuzzleBoard::numberOf(const Moment &moment, int index)
{
    if (!moment.workers().value(index).relay)
        return index + 1;
    return int(std::ranges::count_if(moment.workers().first(index + 1), &WorkerStatus::relay));
}

QString PuzzleBoard::statusOf(const WorkerStatus &worker)
{
    switch (worker.phase) {
    case WorkerStatus::Phase::Dead: return tr("killed");
    case WorkerStatus::Phase::Blocked: return tr("waiting for the lock");
    case WorkerStatus::Phase::Idle: return tr("idle");
    case WorkerStatus::Phase::AtStep: break;
    }
    return worker.relay ? tr("running") : tr("client %1, attempt %2").arg(worker.client + 1).arg(ordinal(worker.tryNo));
}

PuzzleBoard::Actor PuzzleBoard::workerOf(const Puzzle &puzzle, const PuzzleState &state, int index) const
{
    const Colors &c = colorsOf(palette());
    const WorkerStatus worker = state.moment.workers().value(index);
    const bool isDead = worker.phase == WorkerStatus::Phase::Dead, isBlocked = worker.phase == WorkerStatus::Phase::Blocked;
    const QString name = index < 0 ? tr("Server")
                                   : (worker.relay ? tr("Relay %1") : tr("Worker %1")).arg(numberOf(state.moment, index));
    QString html = QStringLiteral("<b>%1</b><br><span style=\"color:%2\">%3</span><table width=\"100%\" cellspacing=\"0\" "
                                  "cellpadding=\"2\">")
                       .arg(name,
                            (isDead      ? c.bad
                             : isBlocked ? c.warn
                                         : c.dim)
                                .name(),
                            statusOf(worker));
    const QList<Step> &steps = state.moment.stepsOf(worker);
    QString next;
    QStringList spoken{name + QStringLiteral(", ") + statusOf(worker)};
    for (int i = 0; i < steps.size(); ++i) {
        const bool isCurrent = i == worker.step && worker.phase != WorkerStatus::Phase::Idle;
        const bool hasFailed = i == worker.failed;
        const QChar mark = isCurrent              ? (isDead ? u'×' : u'▶')
                           : hasFailed            ? u'✗'
                           : worker.done.value(i) ? u'✓'
                                                  : QChar(QChar::Nbsp);
        const QColor fill = !isCurrent ? c.base : isDead ? c.badFill : isBlocked ? c.warnFill : c.transactionFill;
        const QColor ink = hasFailed ? c.bad : !isCurrent && (isDead || i < worker.step) ? c.dim : c.text;
        html += QStringLiteral("<tr bgcolor=\"%1\" style=\"color:%2\"><td width=\"%3\">%4</td><td>%5</td></tr>")
                    .arg(fill.name(), ink.name(), QString::number(fontMetrics().height()), mark,
                         stepLine(state.moment.experiment().design, steps[i]).toHtmlEscaped());
        const QString step = stepLine(state.moment.experiment().design, steps[i]);
        spoken << (isCurrent              ? tr("%1, next")
                   : hasFailed            ? tr("%1, failed")
                   : worker.done.value(i) ? tr("%1, done")
                                          : QStringLiteral("%1"))
                      .arg(step);
        if (isCurrent)
            next = QStringLiteral(", ") + step;
    }
    Actor actor{name + next, html + QStringLiteral("</table>"), {}, spoken.join(QStringLiteral(". "))};
    if (index < 0)
        return actor;
    const PuzzleMove giveUp = transitionMove(Choice::Kind::Lock, index), step = transitionMove(Choice::Kind::Step, index);
    const bool onlyWaits = state.offerOf(giveUp) && !state.offerOf(step);
    actor.actions.append({step, index < 9 ? tr("Step (%1)").arg(index + 1) : tr("Step"), !onlyWaits});
    actor.actions.append({giveUp, tr("Time out")});
    const bool cutsPower = puzzle.given.fault.cutsPower() && !state.moment.cut();
    actor.actions.append({transitionMove(Choice::Kind::Kill, index), cutsPower ? tr("Cut the power") : tr("Kill"),
                          puzzle.task.means.contains(FaultKind::Kill)});
    return actor;
}

/// A timeout does not mean that the attempt failed: it may have been committed.
QString PuzzleBoard::failureOf(const Moment::Client &client, int tries)
{
    const bool wasRefused = client.reply && client.by.tryNo == client.tryNo && client.reply->kind != ReplyKind::New &&
                            client.reply->kind != ReplyKind::Replay;
    return wasRefused ? tr("attempt %1 of %2 received %3").arg(client.tryNo).arg(tries).arg(replyWord(client.reply->kind))
                      : tr("attempt %1 of %2 timed out; outcome unknown").arg(client.tryNo).arg(tries);
}

PuzzleBoard::Actor PuzzleBoard::clientOf(const PuzzleState &state, int index)
{
    using State = Moment::Client::State;
    const Moment::Client &client = state.moment.clients()[index];
    const int tries = state.moment.experiment().policy.tries;
    QString status;
    switch (client.state) {
    case State::Idle: break;
    case State::Waiting: status = tr("waiting for a reply (attempt %1 of %2)").arg(client.tryNo).arg(tries); break;
    case State::BackingOff: status = failureOf(client, tries); break;
    case State::Answered: status = tr("received %1").arg(client.reply.value_or(Reply()).text()); break;
    case State::GaveUp: status = tr("gave up"); break;
    }
    const QString name = tr("Client %1").arg(index + 1);
    Actor actor{name + QStringLiteral(", ") + status, QStringLiteral("<b>%1</b> %2").arg(name, status.toHtmlEscaped()), {}};
    const PuzzleMove timer = transitionMove(Choice::Kind::Client, index);
    const PuzzleOffer *offer = state.offerOf(timer);
    if (!offer || offer->decision != FaultKind::Messages) // Otherwise it is the message's "Delay".
        actor.actions.append({timer, client.state == State::Waiting ? tr("Time out") : tr("Retry")});
    return actor;
}

PuzzleBoard::Actor PuzzleBoard::messageOf(const PuzzleState &state, const Choice &arrival)
{
    QList<Moment::OnItsWay> alike = state.moment.onTheWay();
    alike.removeIf([&](const Moment::OnItsWay &one) { return one.client != arrival.index || one.isReply != arrival.ofReply; });
    // Requests that wait for a worker are listed too, before those in flight.
    const auto inFlight = std::ranges::count_if(state.offers, [&](const PuzzleOffer &offer) {
        const Choice &other = offer.move.choice;
        return offer.move.is(Choice::Kind::Arrival) && other.index == arrival.index && other.ofReply == arrival.ofReply;
    });
    const Moment::OnItsWay message = alike.value(alike.size() - inFlight + arrival.which);
    const QString name = (arrival.ofReply ? tr("Reply to attempt %1") : tr("Request, attempt %1")).arg(ordinal(message.tryNo));
    const QString subject = state.moment.clients().size() > 1 ? tr("Client %1").arg(arrival.index + 1) : message.request.payload;
    const auto moveOf = [&arrival](Choice::Kind kind) {
        PuzzleMove move{PuzzleMove::Kind::Transition, arrival};
        move.choice.kind = kind;
        return move;
    };
    Actor actor{name + QStringLiteral(", ") + subject,
                QStringLiteral("<b>%1</b> %2").arg(name, subject.toHtmlEscaped()),
                {{moveOf(Choice::Kind::Arrival), tr("Deliver")},
                 {moveOf(Choice::Kind::Loss), tr("Drop")},
                 {moveOf(Choice::Kind::Copy), tr("Duplicate")}}};
    const PuzzleOffer *timeout = state.offerOf(transitionMove(Choice::Kind::Client, arrival.index));
    const Moment::Client client = state.moment.clients().value(arrival.index);
    if (timeout && timeout->decision == FaultKind::Messages && message.tryNo == client.tryNo && message.request == client.request)
        actor.actions.append({timeout->move, tr("Delay")});
    return actor;
}

QString PuzzleBoard::leaseText(const Puzzle &puzzle, const PuzzleState &state)
{
    const qint64 lease = puzzle.given.design.leaseSeconds;
    for (const Moment::Record &record : state.moment.records()) {
        if (record.row.result)
            continue;
        const qint64 expiryMs = (record.row.storedAt - puzzle.given.labSeconds + lease) * 1000;
        return (state.clockMs < expiryMs ? tr("the lease expires at %1") : tr("the lease expired at %1"))
            .arg(durationText(expiryMs));
    }
    return tr("a lease lasts %1").arg(durationText(lease * 1000));
}

PuzzleBoard::Actor PuzzleBoard::environmentOf(const Puzzle &puzzle, const PuzzleState &state)
{
    using Kind = PuzzleMove::Kind;
    const Task &task = puzzle.task;
    Actor actor{tr("Lab"), {}, {}};
    if (puzzle.given.keepSeconds && task.means.contains(FaultKind::Clock)) {
        actor.html = QStringLiteral("<b>%1</b> %2").arg(tr("Clock"), durationText(state.clockMs));
        actor.actions.append(
            {{Kind::AdvanceClock}, tr("Advance by %1").arg(durationText(*puzzle.given.keepSeconds * 1000)), true});
    }
    if (puzzle.given.design.leaseSeconds > 0)
        actor.html = QStringLiteral("<b>%1</b> %2 · %3").arg(tr("Clock"), durationText(state.clockMs), leaseText(puzzle, state));
    if (task.means.contains(FaultKind::Deletion))
        actor.actions.append({{Kind::DeleteRecords}, tr("Delete the records"), true});
    if (task.resends && !actor.actions.isEmpty())
        actor.actions.append({{Kind::Resend}, tr("Send again"), true});
    if (task.means.contains(FaultKind::Clients)) {
        actor.actions.append({{Kind::AddClient}, tr("Add a client"), true});
        if (actor.html.isEmpty())
            actor.html = tr("You can add a client before your first move.");
    }
    return actor;
}

} // namespace retrylab
