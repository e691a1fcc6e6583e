#include "pages/puzzles/puzzleboard.h"

#include "support/i18n/contexts.h"
#include "views/questions/questionbox.h"
#include "widgets/card.h"
#include "widgets/theme.h"

#include <QBoxLayout>
#include <QLabel>

#include <array>

using namespace Qt::StringLiterals;

namespace retrylab {

QSize NarrowButton::sizeHint() const
{
    return {fontMetrics().horizontalAdvance(text()) + fontMetrics().height(), QPushButton::sizeHint().height()};
}

void MoveButton::setMove(const PuzzleMove &move)
{
    m_move = move;
    setObjectName(u"move-"_s + puzzleMovesText({move}));
}

/// The buttons are beside the text, or below it if they are too wide.
class PuzzleBoard::ActorRow : public QWidget
{
public:
    explicit ActorRow(PuzzleBoard &board) : m_text(proseLabel()), m_layout(new QHBoxLayout(this)), m_buttonRow(new QHBoxLayout)
    {
        m_text->setObjectName(u"puzzleActor"_s);
        m_text->setTextInteractionFlags(Qt::NoTextInteraction);
        m_text->setFocusPolicy(Qt::TabFocus); // For screen readers.
        m_layout->setContentsMargins({});
        m_layout->setSpacing(3);
        m_layout->addWidget(m_text, 1);
        m_layout->addLayout(m_buttonRow);
        for (MoveButton *&button : m_buttons) {
            button = new MoveButton;
            m_buttonRow->addWidget(button, 0, Qt::AlignTop);
            connect(button, &QPushButton::clicked, &board, [&board, button] { Q_EMIT board.moveChosen(button->puzzleMove()); });
        }
    }

    void setActor(const PuzzleActor &actor, const PuzzleState &state)
    {
        constexpr int maxLinesBeside = 11; // The width of the buttons, in line heights.
        int buttonsWidth = 0;
        for (qsizetype i = 0; i < std::ssize(m_buttons); ++i) {
            MoveButton *button = m_buttons[std::size_t(i)];
            const PuzzleActor::Action action = actor.actions.value(i);
            const PuzzleOffer *offer = i < actor.actions.size() ? state.offerOf(action.move) : nullptr;
            const bool isOffered = offer != nullptr;
            button->setToolTip(isOffered && offer->decision ? LessonText::tr("Counts as a decision") : QString());
            button->setMove(action.move);
            button->setText(action.text);
            button->setAccessibleName(u"%1, %2: %3"_s.arg(actor.name, actor.status, action.text));
            button->setEnabled(isOffered);
            button->setVisible(isOffered || (action.isPermanent && !state.isOver()));
            buttonsWidth += button->isHidden() ? 0 : button->sizeHint().width();
        }
        const bool isBeside = buttonsWidth <= maxLinesBeside * fontMetrics().height();
        m_layout->setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
        const Colors &colors = colorsOf(palette());
        m_text->setText(u"<b>%1</b> <span style=\"color:%2\">%3</span>"_s.arg(
            actor.name.toHtmlEscaped(), (actor.isBlocked ? colors.warn : colors.dim).name(),
            actor.status.toHtmlEscaped().replace(u" · "_s, u"<br>"_s)));
        m_text->setAccessibleName(u"%1, %2"_s.arg(actor.name, actor.status));
    }

private:
    QLabel *m_text;
    QBoxLayout *m_layout, *m_buttonRow;
    std::array<MoveButton *, 4> m_buttons{};
};

PuzzleBoard::PuzzleBoard()
{
    makeColumnLayout(*this);
}

void PuzzleBoard::setActors(const QList<PuzzleActor> &actors, const PuzzleState &state)
{
    while (m_rows.size() < actors.size()) {
        m_rows << new ActorRow(*this);
        layout()->addWidget(m_rows.constLast());
    }
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        m_rows[i]->setActor(actors.value(i), state);
        m_rows[i]->setVisible(i < actors.size());
    }
}

} // namespace retrylab
