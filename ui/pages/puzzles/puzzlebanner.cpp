#include "pages/puzzles/puzzlebanner.h"

#include "course/lessons/grading.h"
#include "course/lessons/markdown.h"
#include "course/lessons/tasks.h"
#include "support/base/errorhistory.h"
#include "support/i18n/language.h"
#include "views/questions/questionbox.h"
#include "widgets/screenreader.h"
#include "widgets/style.h"
#include "widgets/theme.h"

#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

namespace retrylab {

PuzzleBanner::PuzzleBanner() : m_goal(proseLabel()), m_status(proseLabel()), m_concept(proseLabel()), m_next(new QPushButton)
{
    setObjectName(QStringLiteral("puzzleBanner"));
    m_goal->setObjectName(QStringLiteral("puzzleGoal"));
    m_status->setObjectName(QStringLiteral("puzzleStatus"));
    m_concept->setObjectName(QStringLiteral("puzzleConcept"));
    m_next->setObjectName(QStringLiteral("puzzleNext"));
    m_next->setProperty(kPrimaryProperty, true);
    for (QLabel *label : {m_goal, m_status}) {
        label->setTextFormat(Qt::PlainText);
        label->setTextInteractionFlags(Qt::NoTextInteraction); // A click must not take the focus from the puzzle.
    }
    for (QLabel *label : {m_goal, m_status, m_concept})
        label->setFocusPolicy(Qt::TabFocus); // For screen readers.
    auto *layout = new QGridLayout(this);
    layout->setContentsMargins(0, 6, 0, 6);
    layout->setVerticalSpacing(2);
    layout->addWidget(m_goal, 0, 0);
    layout->addWidget(m_status, 1, 0);
    layout->addWidget(m_next, 0, 1, 2, 1);
    layout->addWidget(m_concept, 2, 0, 1, 2);
    layout->setColumnStretch(0, 1);
}

QString PuzzleBanner::decisionsText()
{
    return tr("Each fault is a decision, and so is interrupting a worker. The fewest decisions earn a star.");
}

QString PuzzleBanner::progressText(const Question &question, const PuzzleState &state)
{
    const FactName &fact = question.wanted.fact;
    QStringList parts;
    if (factKind(fact.fact) == FactKind::Number || state.isOver()) {
        parts << tr("%1: %2 (goal: %3)")
                     .arg(factText(fact), valueText(fact, state.moment), valueText(fact, question.wanted.value, nullptr));
        if (!state.isOver() && !state.isWon && isReached(question.wanted, state.moment))
            parts << tr("Now play the run to its end");
    } else {
        parts << tr("The result is judged when the run has ended");
    }
    parts << effortText(question, int(state.decisions.size()));
    const Task &task = question.task;
    for (auto limit = task.limits.cbegin(); limit != task.limits.cend(); ++limit) {
        const QString text = limit.key() == FaultKind::Kill       ? tr("kills left: %1")
                             : limit.key() == FaultKind::Messages ? tr("message faults left: %1")
                             : limit.key() == FaultKind::Clock    ? tr("timeouts and clock jumps left: %1")
                                                                  : faultKindText(limit.key()) + QStringLiteral(": %1");
        parts << text.arg(*limit - state.decisions.count(limit.key()));
    }
    return parts.join(QStringLiteral(" · "));
}

void PuzzleBanner::setState(const Lesson &lesson, const Question &question, const PuzzleState &state, bool followsSolution)
{
    const Colors &c = colorsOf(palette());
    const Prose &prose = lesson.proseIn(Language::current());
    const bool isSolved = state.isWon && !followsSolution, isLost = state.isOver() && !state.isWon && !state.moves.isEmpty();
    const int effort = int(state.decisions.size());
    const QString goal = toPlainText(prose.questions.value(question.id).text).simplified();
    QFont large = font();
    large.setBold(true);
    large.setPointSizeF(large.pointSizeF() * (isSolved ? 1.5 : 1.1));
    m_goal->setFont(large);
    m_goal->setText(!isSolved                            ? tr("Goal: %1").arg(goal)
                    : matchesBestKnown(question, effort) ? QStringLiteral("★ ") + tr("Solved with the fewest decisions!")
                                                         : QStringLiteral("✓ ") + tr("Solved!"));
    const QString progress = progressText(question, state);
    m_status->setText(state.error       ? recordError(*state.error)
                      : isSolved        ? progress
                      : state.isWon     ? tr("That was one solution. Restart to solve it yourself.")
                      : isLost          ? tr("The run ended without reaching the goal. Undo or restart.") + u' ' + progress
                      : followsSolution ? tr("Press “Next solution step” to follow the solution.") + u' ' + progress
                                        : progress);
    const auto fill = [&](const QString &name) { // Only this run's result is known.
        const FactName fact = FactName::fromText(name).value_or(FactName());
        const bool isKnown = fact.run == question.wanted.fact.run && fact.moment == u"end";
        return isKnown ? valueText(fact, state.moment) : QStringLiteral("…");
    };
    const QString after = lesson.questions.size() == 1 ? prose.after : QString();
    m_concept->setText(state.isWon ? toHtml(prose.questions.value(question.id).answer + u'\n' + after, fill) : QString());
    m_concept->setAccessibleName(plainProse(m_concept->text()));
    m_concept->setVisible(state.isWon);
    m_status->setToolTip(decisionsText());
    m_next->setText(tr("Next"));
    m_next->setToolTip(tr("Continue (Enter)"));
    m_next->setVisible(state.isWon);
    speak(*m_status, isSolved         ? m_goal->text() + u' ' + plainProse(m_concept->text())
                     : state.isOver() ? m_status->text()
                                      : QString());
    QPalette ink;
    ink.setColor(QPalette::WindowText, isSolved ? c.good : c.text);
    m_goal->setPalette(ink);
    ink.setColor(QPalette::WindowText, isLost ? c.warn : c.text);
    m_status->setPalette(ink);
}

void PuzzleBanner::paintEvent(QPaintEvent *)
{
    QPainter(this).fillRect(0, height() - 1, width(), 1, colorsOf(palette()).line);
}

} // namespace retrylab
