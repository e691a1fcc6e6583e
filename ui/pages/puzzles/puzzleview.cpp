#include "pages/puzzles/puzzleview.h"

#include "course/lessons/markdown.h"
#include "course/lessons/tasks.h"
#include "course/puzzles/puzzlelimits.h"
#include "course/puzzles/puzzlestatus.h"
#include "pages/puzzles/puzzleboard.h"
#include "pages/puzzles/puzzlecolumn.h"
#include "pages/puzzles/puzzlestage.h"
#include "support/i18n/language.h"
#include "views/explanation/headlinebar.h"
#include "views/questions/questionbox.h"
#include "views/questions/stepguide.h"
#include "widgets/screenreader.h"
#include "widgets/style.h"
#include "widgets/textwidgets.h"

#include <QApplication>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QPainter>

#include <utility>

using namespace Qt::StringLiterals;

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

QList<Choice> offeredChoices(const PuzzleState &state)
{
    QList<Choice> choices;
    for (const PuzzleOffer &offer : state.offers) {
        if (offer.move.kind == PuzzleMove::Kind::Transition)
            choices << offer.move.choice;
    }
    return choices;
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
    : m_continue(new NarrowButton), m_next(new NarrowButton), m_undo(new NarrowButton), m_restart(new NarrowButton),
      m_nextHint(new LinkButton("puzzleHint")), m_solution(new LinkButton("puzzleSolution")), m_stage(new PuzzleStage),
      m_session(workerProgram)
{
    setFocusPolicy(Qt::StrongFocus);
    auto *buttons = new QHBoxLayout;
    for (const auto &[button, name] : {std::pair(m_continue, u"puzzleContinue"_s),
                                       {m_next, u"puzzleNext"_s},
                                       {m_undo, u"puzzleUndo"_s},
                                       {m_restart, u"puzzleRestart"_s}}) {
        button->setObjectName(name);
        buttons->addWidget(button, button == m_continue || button == m_next ? 1 : 0);
    }
    auto *links = new QHBoxLayout;
    links->addWidget(m_nextHint);
    links->addStretch();
    links->addWidget(m_solution);
    auto *controls = new QVBoxLayout;
    controls->addLayout(buttons);
    controls->addLayout(links);
    m_column = new PuzzleColumn(controls);
    auto *columns = new QHBoxLayout(this);
    columns->setContentsMargins(kFocusRingWidth, kFocusRingWidth, kFocusRingWidth, kFocusRingWidth);
    columns->setSpacing(0);
    columns->addWidget(m_column);
    columns->addWidget(m_stage, 1);

    connect(&m_session, &PuzzleSession::changed, this, &PuzzleView::takeState);
    connect(m_column->board(), &PuzzleBoard::moveChosen, &m_session, &PuzzleSession::play);
    connect(m_stage, &PuzzleStage::chosen, this, [this](const Choice &choice) {
        m_session.play({PuzzleMove::Kind::Transition, choice});
    });
    connect(m_continue, &QPushButton::clicked, this, [this] {
        if (const auto move = nextMove())
            m_session.play(*move);
    });
    connect(m_undo, &QPushButton::clicked, &m_session, &PuzzleSession::undo);
    connect(m_restart, &QPushButton::clicked, this, [this] { restart(false); });
    connect(m_nextHint, &QAbstractButton::clicked, this, &PuzzleView::showHint);
    connect(m_solution, &QAbstractButton::clicked, this, &PuzzleView::showSolution);
    connect(m_next, &QPushButton::clicked, this, &PuzzleView::nextRequested);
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
    m_recording = {m_puzzle.given, {}, {}};
    m_stage->showTrace();
    m_session.open(m_puzzle, puzzleMovesFromText(m_savedMoves).value_or(QList<PuzzleMove>()));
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
    announce(*this, toPlainText(m_lesson->proseIn(Language::current()).questions.value(m_question->id).hints.value(m_hints - 1)));
}

void PuzzleView::showSolution()
{
    Q_EMIT worked(*m_question, {.viewedSolution = true});
    if (m_puzzle.task.play.isEmpty())
        Q_EMIT replayRequested(m_puzzle.task.solution.experiment);
    else
        restart(true);
}

void PuzzleView::takeState(const PuzzleState &state, const Recording &recording)
{
    m_state = state;
    m_recording = recording;
    if (!m_followsSolution && !state.moves.isEmpty() && !std::exchange(m_isAttemptCounted, true))
        Q_EMIT worked(*m_question, {.attempts = 1});
    saveDraft();
    if (state.isWon && !m_followsSolution) {
        Q_EMIT solved(*m_question, {faultKindIds(state.decisions), QString::number(state.decisions.size()), true, m_hints,
                                    QDateTime::currentDateTimeUtc()});
    }
    refresh();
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

void PuzzleView::showControls(qsizetype hintCount)
{
    m_continue->setText(m_followsSolution ? tr("Next solution step") : tr("Continue"));
    m_continue->setToolTip(tr("Play the next move without a fault.") + u'\n' + keysText().replace(u" · "_s, u"\n"_s));
    m_continue->setEnabled(nextMove().has_value());
    m_continue->setVisible(!m_state.isWon);
    m_next->setText(tr("Next"));
    m_next->setToolTip(tr("Continue (Enter)"));
    m_next->setVisible(m_state.isWon);
    m_undo->setText(tr("Undo"));
    m_undo->setEnabled(!m_state.moves.isEmpty());
    m_restart->setText(tr("Restart"));
    m_restart->setEnabled(!m_state.moves.isEmpty() || m_followsSolution || m_state.error);
    const QPushButton *primary = m_state.isWon ? m_next : m_continue;
    if (!m_state.isWon && m_state.isOver() && m_restart->isEnabled())
        primary = m_restart;
    for (QPushButton *button : {m_continue, m_next, m_restart}) {
        button->setProperty(kPrimaryProperty, button == primary);
        button->update();
    }
    m_nextHint->setText(m_hints == 0 ? tr("Hint") : tr("Another hint"));
    m_nextHint->setEnabled(m_hints < hintCount && !m_state.isWon);
    m_solution->setText(tr("Show solution"));
    m_solution->setToolTip(tr("If you have not solved the task yet, your hand-in notes that you viewed the solution."));
    const Task &task = m_puzzle.task;
    m_solution->setVisible(!task.play.isEmpty() || (!task.solution.id.isEmpty() && task.solution.then.isEmpty()));
}

void PuzzleView::refresh()
{
    if (!m_lesson)
        return;
    // Qt passes the focus of a disabled button to the next one, where a repeated key press could kill a worker.
    const QWidget *focused = isAncestorOf(QApplication::focusWidget()) ? QApplication::focusWidget() : nullptr;
    const QString focusedName = focused ? focused->objectName() : QString();
    const Prose &prose = m_lesson->proseIn(Language::current());
    const auto asked = prose.questions.value(m_question->id);
    const QString intro = toHtml(prose.before) + StepGuide::missingKeyNote(m_puzzle.given.design, palette());
    setAccessibleName(prose.title);
    setAccessibleDescription(plainProse(intro) + u' ' + toPlainText(asked.text));
    QStringList hints;
    for (const QString &hint : asked.hints.mid(0, m_state.isWon ? 0 : m_hints))
        hints << u"**%1** %2"_s.arg(tr("Hint:"), hint.trimmed());
    m_stage->setTexts(prose.title, intro, hints.isEmpty() ? QString() : toHtml(hints.join(u"  \n")), keysText());
    m_stage->setLimits(puzzleLimits(m_puzzle, m_state), !m_state.moves.isEmpty());
    m_stage->setRecording(m_recording, offeredChoices(m_state));
    m_stage->headline().showHeadline(puzzleHeadline(*m_question, m_state, m_recording, m_followsSolution));
    m_column->setState(*m_lesson, *m_question, m_state, m_recording.events);
    showControls(asked.hints.size());
    m_stage->setTabOrderAfter(m_column->setTabOrderAfter(this));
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
