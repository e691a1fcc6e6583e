#include "lessonspage/taskbar.h"

#include "i18n/language.h"
#include "lessons/markdown.h"
#include "lessons/tasks.h"
#include "widgets/screenreader.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

TaskBar::TaskBar(LabSession &session, QWidget *parent)
    : Banner(parent), m_session(session), m_goal(new QLabel), m_rules(new QLabel), m_state(new QLabel), m_again(new QPushButton),
      m_way(new QPushButton), m_back(new QPushButton)
{
    setObjectName(QStringLiteral("taskBar"));
    m_state->setObjectName(QStringLiteral("taskState"));
    m_again->setObjectName(QStringLiteral("taskAgain"));
    m_way->setObjectName(QStringLiteral("taskWay"));
    m_back->setObjectName(QStringLiteral("taskBack"));
    for (QLabel *label : {m_goal, m_rules, m_state}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    QFont bold = font();
    bold.setBold(true);
    m_goal->setFont(bold);
    m_state->setFont(bold);
    auto *first = new QHBoxLayout;
    first->addWidget(m_goal, 1);
    for (QPushButton *button : {m_again, m_way, m_back})
        first->addWidget(button, 0, Qt::AlignTop);
    auto *second = new QHBoxLayout;
    second->addWidget(m_rules, 1);
    second->addWidget(m_state, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(10, 4, 6, 4);
    layout->setSpacing(2);
    layout->addLayout(first);
    layout->addLayout(second);
    hide();
    connect(m_again, &QPushButton::clicked, this, &TaskBar::beginAgain);
    connect(m_way, &QPushButton::clicked, this, &TaskBar::showWay);
    connect(m_back, &QPushButton::clicked, this, &TaskBar::left);
    connect(&m_session, &LabSession::timelineGrew, this, &TaskBar::follow);
    connect(&m_session, &LabSession::timelineReset, this, &TaskBar::follow);
    connect(&m_session, &LabSession::stateChanged, this, &TaskBar::follow);
    retranslate();
}

/// For example "kill a process (click between two steps)".
QString TaskBar::howTo(FaultKind means)
{
    const auto how = [means] {
        switch (means) {
        case FaultKind::Kill: return tr("click between two steps");
        case FaultKind::Clients: return tr("set Clients to 2");
        case FaultKind::Turns: return tr("use Step and choose a worker");
        case FaultKind::Messages: return tr("click its arrow");
        case FaultKind::Clock: return tr("while stepping, or from the Run menu");
        case FaultKind::Deletion: return tr("above the requests table");
        }
        return QString();
    };
    return QStringLiteral("%1 (%2)").arg(faultKindText(means), how());
}

const Question &TaskBar::question() const
{
    return *std::find_if(m_lesson->questions.cbegin(), m_lesson->questions.cend(),
                         [this](const Question &one) { return one.id == m_question; });
}

void TaskBar::begin(std::shared_ptr<const Lesson> lesson, const QString &question)
{
    m_lesson = std::move(lesson);
    m_question = question;
    show();
    beginAgain();
}

void TaskBar::end()
{
    m_lesson.reset();
    hide();
}

void TaskBar::beginAgain()
{
    m_showsSolution = false;
    m_before = m_session.timeline().latest().fold();
    Q_EMIT experimentWanted(givenFor(*m_lesson, question()));
    retranslate();
}

void TaskBar::showWay()
{
    m_showsSolution = true;
    Experiment way = question().task.solution.experiment;
    way.design = givenFor(*m_lesson, question()).design; // Includes the design's title.
    Q_EMIT experimentWanted(way);
    retranslate();
}

/// Counts the user's actions, and grades the run once it has ended.
void TaskBar::follow()
{
    if (!isActive())
        return;
    const Timeline &timeline = m_session.timeline();
    const Moment &now = timeline.latest();
    const Question &asked = question();
    const Colors &c = colorsOf(palette());
    const auto tell = [this](const QString &text, const QColor &ink) {
        QPalette own = palette();
        own.setColor(QPalette::WindowText, ink);
        m_state->setPalette(own);
        m_state->setText(text);
    };
    const bool isNew = now.fold() != m_before && !now.clients().isEmpty();
    const Recording run{timeline.experiment(), m_session.file(), timeline.events()};
    const auto acts = int(isNew ? faultsOf(run, givenFor(*m_lesson, asked)).size() : 0);
    if (m_showsSolution)
        return tell(tr("This is one solution. Start over to try it yourself."), c.transaction);
    if (!isNew || !now.hasEnded() || m_session.state() != LabSession::State::Idle)
        return tell(effortText(asked, acts), c.dim);
    const QString why = whyNotBroken(*m_lesson, asked, run, now);
    if (why.isEmpty())
        tell(QStringLiteral("✓ ") + tr("You broke it!") + u' ' + effortText(asked, acts), c.good);
    else
        tell(why + u' ' + effortText(asked, acts), c.bad);
    if (std::exchange(m_lastGraded, now.fold()) == now.fold() && why.isEmpty() == m_wasSolved)
        return;
    m_wasSolved = why.isEmpty();
    speak(*m_state, m_state->text());
    if (m_wasSolved)
        Q_EMIT solved(m_lesson->id, m_question, recordOfBreak(*m_lesson, asked, run));
}

void TaskBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        retranslate();
    Banner::changeEvent(event);
}

void TaskBar::retranslate()
{
    m_again->setText(tr("Start over"));
    m_again->setToolTip(tr("Undo all your actions and reset the server"));
    m_way->setText(tr("Show solution"));
    m_way->setToolTip(tr("Run the shortest known solution step by step"));
    m_back->setText(tr("Back to the lesson"));
    if (!isActive())
        return;
    const Question &asked = question();
    QStringList means;
    for (FaultKind one : asked.task.means)
        means << howTo(one);
    m_goal->setText(toPlainText(m_lesson->proseIn(Language::current()).questions.value(m_question).text).simplified());
    m_rules->setText(tr("Allowed actions: %1.").arg(means.join(QStringLiteral(" · "))));
    m_way->setVisible(!asked.task.solution.id.isEmpty() && asked.task.solution.then.isEmpty());
    follow();
}

} // namespace retrylab
