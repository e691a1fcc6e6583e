#include "pages/puzzles/puzzleview.h"

#include "course/lessons/markdown.h"
#include "course/lessons/tasks.h"
#include "pages/puzzles/puzzlebanner.h"
#include "pages/puzzles/puzzleboard.h"
#include "pages/puzzles/puzzlesidepanel.h"
#include "support/i18n/language.h"
#include "trace/runtracebuilder.h"
#include "views/questions/questionbox.h"
#include "views/questions/stepguide.h"
#include "widgets/fieldcolumn.h"
#include "widgets/screenreader.h"
#include "widgets/style.h"
#include "widgets/taborder.h"
#include "widgets/theme.h"

#include <QApplication>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>

#include <utility>

namespace retrylab {

namespace {

constexpr int kFocusRingWidth = 2;

/// The first worker if none has been stepped.
int lastSteppedWorker(const PuzzleState &state)
{
    int worker = 0;
    for (const PuzzleMove &move : state.moves) {
        if (move.is(Choice::Kind::Step))
            worker = move.choice.index;
    }
    return worker;
}

/// The first allowed move that a letter stands for. It concerns the first message in flight, the first client that can act, or
/// the clock.
std::optional<PuzzleMove> moveForLetter(const PuzzleState &state, int key)
{
    for (const PuzzleOffer &offer : state.offers) {
        const PuzzleMove &move = offer.move;
        if ((key == Qt::Key_A && move.is(Choice::Kind::Arrival)) || (key == Qt::Key_D && move.is(Choice::Kind::Loss)) ||
            (key == Qt::Key_U && move.is(Choice::Kind::Copy)) ||
            (key == Qt::Key_L && move.is(Choice::Kind::Client) && offer.decision == FaultKind::Messages) ||
            (key == Qt::Key_T && move.is(Choice::Kind::Client) && offer.decision != FaultKind::Messages) ||
            (key == Qt::Key_C && move.kind == PuzzleMove::Kind::AdvanceClock))
            return move;
    }
    return std::nullopt;
}

} // namespace

PuzzleView::PuzzleView(const QString &workerProgram)
    : m_title(new QLabel), m_intro(proseLabel()), m_hint(proseLabel()), m_lastMove(new QLabel), m_keys(new QLabel),
      m_banner(new PuzzleBanner), m_continue(new QPushButton), m_undo(new QPushButton), m_restart(new QPushButton),
      m_nextHint(new QPushButton), m_solution(new QPushButton), m_board(new PuzzleBoard), m_side(new PuzzleSidePanel),
      m_session(workerProgram)
{
    setFocusPolicy(Qt::StrongFocus);
    auto *buttons = new QHBoxLayout;
    for (const auto &[button, name] : {std::pair(m_continue, "puzzleContinue"),
                                       {m_undo, "puzzleUndo"},
                                       {m_restart, "puzzleRestart"},
                                       {m_nextHint, "puzzleHint"},
                                       {m_solution, "puzzleSolution"}}) {
        button->setObjectName(QString::fromLatin1(name));
        button->setFocusPolicy(Qt::TabFocus);
        buttons->addWidget(button);
    }
    buttons->insertStretch(3);
    buttons->insertWidget(4, m_side->timelineButton());
    buttons->insertWidget(5, m_side->sqlButton());
    for (QLabel *label : {m_title, m_lastMove, m_keys}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    m_keys->setObjectName(QStringLiteral("puzzleKeys"));
    m_hint->setObjectName(QStringLiteral("puzzleHints"));
    m_lastMove->setObjectName(QStringLiteral("puzzleLastMove"));
    auto *left = new QVBoxLayout;
    for (QWidget *part : std::initializer_list<QWidget *>{m_board, m_lastMove, m_hint})
        left->addWidget(part);
    left->addStretch();
    m_play = new QGridLayout;
    m_play->addLayout(left, 0, 0);
    m_play->addWidget(m_side, 0, 1, 2, 1);
    m_play->addWidget(m_side->diagramArea(), 1, 0);
    m_play->setColumnStretch(0, 3);
    m_play->setColumnStretch(1, 2);
    m_play->setRowStretch(1, 1);
    auto *content = new QWidget;
    auto *layout = new QVBoxLayout(content);
    layout->setContentsMargins(4, 0, 4, 1);
    layout->addWidget(m_title);
    layout->addWidget(m_intro);
    layout->addWidget(m_banner);
    layout->addLayout(buttons);
    layout->addLayout(m_play, 1);
    layout->addWidget(m_keys);
    m_column = new FieldColumn(content);
    auto *outer = new QVBoxLayout(this);
    outer->setContentsMargins(kFocusRingWidth, kFocusRingWidth, kFocusRingWidth, kFocusRingWidth);
    outer->addWidget(m_column);

    connect(&m_session, &PuzzleSession::changed, this, &PuzzleView::takeState);
    connect(m_board, &PuzzleBoard::moveChosen, &m_session, &PuzzleSession::play);
    connect(m_continue, &QPushButton::clicked, this, [this] {
        if (const auto move = nextMove())
            m_session.play(*move);
    });
    connect(m_undo, &QPushButton::clicked, &m_session, &PuzzleSession::undo);
    connect(m_restart, &QPushButton::clicked, this, [this] { restart(false); });
    connect(m_nextHint, &QPushButton::clicked, this, &PuzzleView::showHint);
    connect(m_solution, &QPushButton::clicked, this, &PuzzleView::showSolution);
    connect(m_banner->nextButton(), &QPushButton::clicked, this, &PuzzleView::nextRequested);
}

void PuzzleView::open(std::shared_ptr<const Lesson> lesson, const Question &question, const Progress &progress)
{
    m_lesson = std::move(lesson);
    m_question = &question;
    m_puzzle = Puzzle::of(*m_lesson, question);
    m_savedMoves = progress.drafts.value(m_lesson->id).value(question.id).text;
    m_hints = progress.activity.value(m_lesson->id).value(question.id).hints;
    m_followsSolution = false;
    m_isAttemptCounted = !m_savedMoves.isEmpty();
    m_state = {Moment(m_puzzle.given)};
    m_side->setRecording({m_puzzle.given, {}, {}});
    m_side->reset();
    m_session.open(m_puzzle, puzzleMovesFromText(m_savedMoves).value_or(QList<PuzzleMove>()));
    m_column->verticalScrollBar()->setValue(0);
    refresh();
}

void PuzzleView::leave()
{
    if (std::exchange(m_lesson, nullptr))
        m_session.close();
}

void PuzzleView::restart(bool followsSolution)
{
    m_followsSolution = followsSolution;
    m_isAttemptCounted = false;
    m_session.open(m_puzzle);
}

void PuzzleView::showHint()
{
    ++m_hints;
    Q_EMIT worked(*m_question, {.hints = m_hints});
    refresh();
    announce(*m_hint, plainProse(m_hint->text()));
}

void PuzzleView::showSolution()
{
    Q_EMIT worked(*m_question, {.viewedSolution = true});
    if (m_puzzle.task.isLegacy)
        Q_EMIT replayRequested(m_puzzle.task.solution.experiment);
    else
        restart(true);
}

void PuzzleView::takeState(const PuzzleState &state, const Recording &recording)
{
    m_state = state;
    m_recording = recording;
    m_side->setRecording(recording);
    if (!m_followsSolution && !state.moves.isEmpty() && !std::exchange(m_isAttemptCounted, true))
        Q_EMIT worked(*m_question, {.attempts = 1});
    saveDraft();
    if (state.isWon && !m_followsSolution) {
        Q_EMIT solved(*m_question, {faultKindIds(state.decisions), QString::number(state.decisions.size()), true, m_hints,
                                    QDateTime::currentDateTimeUtc()});
    }
    refresh();
    speak(*m_lastMove, m_lastMove->text(), Speak::Debounced);
    Q_EMIT stateShown();
}

/// A finished play is not resumed, and the solution is not the player's own.
void PuzzleView::saveDraft()
{
    const QString moves = m_followsSolution || m_state.isOver() ? QString() : puzzleMovesText(m_state.moves);
    if (std::exchange(m_savedMoves, moves) != moves)
        Q_EMIT entered(*m_question, {moves, m_hints, QDateTime::currentDateTimeUtc()});
}

std::optional<PuzzleMove> PuzzleView::nextMove() const
{
    if (!m_followsSolution)
        return m_state.defaultMove();
    const QList<PuzzleMove> &play = m_puzzle.task.play;
    const qsizetype done = m_state.moves.size();
    return done < play.size() && play.first(done) == m_state.moves ? std::optional(play[done]) : std::nullopt;
}

QString PuzzleView::lastMoveText() const
{
    if (m_state.moves.isEmpty())
        return PuzzleBanner::decisionsText();
    if (m_state.moves.constLast().kind != PuzzleMove::Kind::Transition)
        return {};
    QStringList rows;
    for (const TraceRow &row : rowsSince(m_recording, m_recording.events.size() - m_state.lastEvents.size()))
        rows << row.text(0);
    return rows.isEmpty() ? QString() : tr("Last move: %1").arg(rows.join(QStringLiteral(" · ")));
}

/// Lists only the faults that this puzzle allows.
QString PuzzleView::keysText() const
{
    const auto &allowed = m_puzzle.task.means;
    QStringList keys{tr("1–9 step a worker")};
    if (allowed.contains(FaultKind::Kill))
        keys << (m_puzzle.given.fault.cutsPower() ? tr("K cuts the power") : tr("K kills the last one stepped"));
    if (allowed.contains(FaultKind::Messages))
        keys << (m_puzzle.task.duplicates ? tr("A delivers, D drops, U duplicates and L delays the first message")
                                          : tr("A delivers, D drops and L delays the first message"));
    if (allowed.contains(FaultKind::Clock) && m_puzzle.given.keepSeconds)
        keys << tr("C advances the clock");
    keys << tr("T times out or retries") << tr("Space continues · Backspace undoes · R restarts");
    return tr("Keys (in the list, press Enter first): %1").arg(keys.join(QStringLiteral(" · ")));
}

/// The history is below the board, and also below the tables unless they need the full height. After a win, it replaces the
/// board.
void PuzzleView::placeHistory()
{
    m_board->setVisible(!m_state.isWon);
    const auto compact = m_state.isWon ? std::nullopt : m_side->compactHeight();
    m_play->setRowMinimumHeight(0, compact.value_or(0));
    if (std::exchange(m_isHistoryWide, compact.has_value()) == compact.has_value())
        return;
    m_play->removeWidget(m_side);
    m_play->removeWidget(m_side->diagramArea());
    m_play->addWidget(m_side, 0, 1, compact ? 1 : 2, 1);
    m_play->addWidget(m_side->diagramArea(), 1, 0, 1, compact ? 2 : 1);
}

void PuzzleView::refresh()
{
    if (!m_lesson)
        return;
    // Qt passes the focus of a disabled button to the next one, where a repeated key press could kill a worker.
    QWidget *focused = isAncestorOf(QApplication::focusWidget()) ? QApplication::focusWidget() : nullptr;
    const QString focusedName = focused ? focused->objectName() : QString();
    const Prose &prose = m_lesson->proseIn(Language::current());
    const auto asked = prose.questions.value(m_question->id);
    QFont large = font();
    large.setPointSizeF(large.pointSizeF() * 1.5);
    large.setBold(true);
    m_title->setFont(large);
    m_title->setText(prose.title);
    m_intro->setText(toHtml(prose.before) + StepGuide::missingKeyNote(m_puzzle.given.design, palette()));
    setAccessibleName(prose.title);
    setAccessibleDescription(plainProse(m_intro->text()) + u' ' + toPlainText(asked.text));
    m_banner->setState(*m_lesson, *m_question, m_state, m_followsSolution);
    m_board->setState(m_puzzle, m_state);
    m_side->retranslate();
    placeHistory();
    m_lastMove->setText(lastMoveText());
    QString hints;
    for (const QString &hint : asked.hints.mid(0, m_hints))
        hints += toHtml(QStringLiteral("**%1** ").arg(tr("Hint:")) + hint);
    m_hint->setText(hints);
    m_hint->setVisible(!hints.isEmpty() && !m_state.isWon);

    m_continue->setText(m_followsSolution ? tr("Next solution step") : tr("Continue"));
    m_continue->setToolTip(tr("Play the next move without a fault. Faults and switches between workers count as decisions."));
    m_continue->setEnabled(nextMove().has_value());
    m_undo->setText(tr("Undo"));
    m_undo->setEnabled(!m_state.moves.isEmpty());
    m_restart->setText(tr("Restart"));
    m_restart->setEnabled(!m_state.moves.isEmpty() || m_followsSolution || m_state.error);
    const bool isLost = m_state.isOver() && !m_state.isWon; // After a win, the banner has the primary action.
    for (QPushButton *button : {m_continue, m_restart}) {
        button->setProperty(kPrimaryProperty, button == (isLost ? m_restart : m_continue));
        button->update();
    }
    m_nextHint->setText(m_hints == 0 ? tr("Hint") : tr("Another hint"));
    m_nextHint->setEnabled(m_hints < asked.hints.size() && !m_state.isWon);
    m_solution->setText(tr("Show solution"));
    m_solution->setToolTip(tr("If you have not solved the task yet, your hand-in notes that you viewed the solution."));
    const Task &task = m_puzzle.task;
    m_solution->setVisible(!task.play.isEmpty() || (!task.solution.id.isEmpty() && task.solution.then.isEmpty()));
    m_keys->setText(keysText());
    QPalette dim = palette();
    dim.setColor(QPalette::WindowText, colorsOf(palette()).dim);
    m_keys->setPalette(dim);
    tabThrough(*m_column->widget()->layout(), this);
    if (focused && (!focused->isEnabled() || !focused->isVisible() || focused->objectName() != focusedName))
        setFocus();
}

void PuzzleView::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    const auto play = [this](Choice::Kind kind, int worker) { m_session.play({PuzzleMove::Kind::Transition, {kind, worker}}); };
    if (event->matches(QKeySequence::Undo))
        return m_undo->click();
    if (event->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier))
        return QWidget::keyPressEvent(event);
    if (key >= Qt::Key_1 && key <= Qt::Key_9)
        play(Choice::Kind::Step, key - Qt::Key_1);
    else if (key == Qt::Key_K)
        play(Choice::Kind::Kill, lastSteppedWorker(m_state));
    else if (const auto move = moveForLetter(m_state, key))
        m_session.play(*move);
    else if (key == Qt::Key_Space)
        m_continue->click();
    else if (key == Qt::Key_Backspace)
        m_undo->click();
    else if (key == Qt::Key_R)
        m_restart->click();
    else if ((key == Qt::Key_Return || key == Qt::Key_Enter) && m_state.isWon)
        Q_EMIT nextRequested();
    else
        QWidget::keyPressEvent(event);
}

/// The ring shows that the puzzle receives the keys.
void PuzzleView::paintEvent(QPaintEvent *)
{
    if (!hasFocus())
        return;
    QPainter painter(this);
    painter.setPen(QPen(palette().color(QPalette::Highlight), 2 * kFocusRingWidth)); // The outer half is clipped.
    painter.drawRect(rect());
}

void PuzzleView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        QMetaObject::invokeMethod(this, &PuzzleView::refresh, Qt::QueuedConnection); // The children get the change later.
    QWidget::changeEvent(event);
}

} // namespace retrylab
