#include "pages/puzzles/puzzlecolumn.h"

#include "course/lessons/markdown.h"
#include "course/puzzles/puzzleactors.h"
#include "course/puzzles/puzzlestatus.h"
#include "pages/puzzles/puzzleboard.h"
#include "pages/puzzles/scrollpane.h"
#include "support/i18n/language.h"
#include "views/questions/questionbox.h"
#include "views/steps/designsteps.h"
#include "views/steps/steplistview.h"
#include "widgets/card.h"
#include "widgets/scaledfont.h"
#include "widgets/taborder.h"
#include "widgets/textwidgets.h"
#include "widgets/theme.h"

#include <QLabel>
#include <QPainter>
#include <QScrollBar>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr int kPuzzleColumnWidth = 290; ///< In pixels, with a font of 12 pixels.

/// Names the processes whose next step this is. It is never empty, so that the list keeps the room for its notes.
StepList::Note processesAt(const Moment &moment, int step, bool isRelay)
{
    QStringList names, numbers;
    for (int index = 0; index < moment.workers().size(); ++index) {
        const WorkerStatus &worker = moment.workers()[index];
        if (worker.isWorking() && worker.relay == isRelay && worker.step == step) {
            names << puzzleProcessName(moment, index);
            numbers << QString::number(puzzleProcessNumber(moment, index));
        }
    }
    if (names.isEmpty())
        return {u" "_s};
    const bool fitsName = names.size() == 1 && !isRelay && !moment.experiment().design.isQueue();
    return {u"◀ "_s + (fitsName ? names : numbers).join(u", "), StepList::Note::Style::Link};
}

StepList stepsWithProcesses(const Moment &moment)
{
    StepList list = stepListOf(moment.experiment().design);
    for (int section = 0; section < list.sections.size(); ++section) {
        QList<StepList::Step> &steps = list.sections[section].steps;
        for (int step = 0; step < steps.size(); ++step)
            steps[step].note = processesAt(moment, step, section > 0);
    }
    return list;
}

/// The position in the list of the next step of the process that moved last. Nothing before and after a play.
std::optional<int> stepToFollow(const PuzzleState &state)
{
    if (state.moves.isEmpty() || state.isOver())
        return std::nullopt;
    const WorkerStatus worker = state.moment.workers().value(state.runningWorker);
    if (!worker.isWorking())
        return 0;
    return worker.step + (worker.relay ? int(state.moment.experiment().design.steps.size()) : 0);
}

/// Of the facts in the lesson's text, only the result of this run is known.
QString conceptHtml(const Lesson &lesson, const Question &question, const Moment &end)
{
    const auto fill = [&](const QString &name) {
        const FactName fact = FactName::fromText(name).value_or(FactName());
        return fact.run == question.wanted.fact.run && fact.moment == u"end" ? valueText(fact, end) : u"…"_s;
    };
    const Prose &prose = lesson.proseIn(Language::current());
    return toHtml(prose.questions.value(question.id).answer + u'\n' + (lesson.questions.size() == 1 ? prose.after : QString()),
                  fill);
}

} // namespace

PuzzleColumn::PuzzleColumn(QLayout *controls)
    : m_goal(proseLabel()), m_progress(proseLabel()), m_stepsTitle(new SectionTitle), m_movesTitle(new SectionTitle),
      m_concept(proseLabel()), m_steps(new StepListView), m_board(new PuzzleBoard),
      m_rules(new ScrollPane(this, 100, {m_goal, m_progress, m_stepsTitle, m_steps})),
      m_moves(new ScrollPane(this, 45, {m_board, m_concept}))
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    for (const auto &[label, name] :
         {std::pair(m_goal, u"puzzleGoal"_s), {m_progress, u"puzzleProgress"_s}, {m_concept, u"puzzleConcept"_s}}) {
        label->setObjectName(name);
        label->setTextFormat(label == m_concept ? Qt::RichText : Qt::PlainText);
        label->setTextInteractionFlags(Qt::NoTextInteraction); // A click must not take the focus from the puzzle.
        label->setFocusPolicy(Qt::TabFocus);                   // For screen readers.
    }
    for (QLabel *title : {m_stepsTitle, m_movesTitle})
        title->setContentsMargins(0, kPageSpacing, 0, 0);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(kPageMargin - 2, kPageSpacing, kPageMargin - 2, 2);
    column->setSpacing(3);
    column->addWidget(m_rules, 1);
    column->addWidget(m_movesTitle);
    column->addWidget(m_moves);
    column->addStretch();
    column->addSpacing(kPageSpacing);
    column->addLayout(controls);
    connect(m_rules->verticalScrollBar(), &QScrollBar::rangeChanged, this, &PuzzleColumn::scrollRules);
}

void PuzzleColumn::setState(const Lesson &lesson, const Question &question, const PuzzleState &state, const QList<Event> &events)
{
    const Puzzle puzzle = Puzzle::of(lesson, question);
    const QString goal = lesson.proseIn(Language::current()).questions.value(question.id).text;
    QFont large = scaledFont(font(), 1.1);
    large.setBold(true);
    m_goal->setFont(large);
    m_goal->setText(tr("Goal: %1").arg(toPlainText(goal).simplified()));
    m_progress->setText(puzzleProgress(question, state).join(u'\n'));

    m_stepsTitle->setText(tr("Steps"));
    m_steps->setList(stepsWithProcesses(state.moment));
    m_steps->setFixedHeight(m_steps->minimumSizeHint().height());
    m_steps->setAccessibleName(m_stepsTitle->text());
    m_steps->setFocusPolicy(Qt::TabFocus);

    m_movesTitle->setText(state.isWon ? tr("What happened") : tr("Moves"));
    m_board->setActors(puzzleActors(puzzle, state, events), state);
    m_board->setVisible(!state.isWon);
    m_concept->setText(state.isWon ? conceptHtml(lesson, question, state.moment) : QString());
    m_concept->setAccessibleName(plainProse(m_concept->text()));
    m_concept->setVisible(state.isWon);
    m_followedStep = stepToFollow(state);
    scrollRules();
}

/// If the goal and the steps do not both fit, a play scrolls as far down as it can without hiding the step that it has reached.
void PuzzleColumn::scrollRules()
{
    m_rules->verticalScrollBar()->setValue(m_followedStep ? m_steps->y() + *m_followedStep * fontMetrics().height() : 0);
}

QWidget *PuzzleColumn::setTabOrderAfter(QWidget *previous)
{
    for (const ScrollPane *pane : {m_rules, m_moves})
        previous = tabThrough(*pane->widget()->layout(), previous);
    return tabThrough(*layout(), previous);
}

QSize PuzzleColumn::sizeHint() const
{
    return {kPuzzleColumnWidth * fontInfo().pixelSize() / 12, 0};
}

void PuzzleColumn::paintEvent(QPaintEvent *)
{
    QPainter(this).fillRect(width() - 1, 0, 1, height(), colorsOf(palette()).line);
}

} // namespace retrylab
