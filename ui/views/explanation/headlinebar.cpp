#include "views/explanation/headlinebar.h"

#include "widgets/fittedlabel.h"
#include "widgets/screenreader.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QCheckBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace retrylab {

HeadlineBar::HeadlineBar(QWidget *parent)
    : QWidget(parent), m_sign(new QLabel), m_text(new FittedLabel), m_detail(new FittedLabel), m_class(new QCheckBox),
      m_continue(new QPushButton), m_next(new QPushButton), m_words(new QVBoxLayout), m_pollControls(new QVBoxLayout),
      m_choicesBeside(new QHBoxLayout), m_choicesBelow(new QHBoxLayout)
{
    setObjectName(QStringLiteral("headline"));
    QFont bold = font();
    bold.setBold(true);
    m_sign->setFont(bold);
    m_sign->setContentsMargins(0, 0, 12, 0);
    m_text->setFont(bold);
    m_text->setObjectName(QStringLiteral("headlineText"));
    m_detail->setObjectName(QStringLiteral("headlineDetail"));
    m_words->setSpacing(0);
    m_words->addWidget(m_text);
    m_words->addWidget(m_detail);

    auto *rows = new QVBoxLayout(this);
    rows->setContentsMargins(14, 3, 10, 3);
    rows->setSpacing(0);
    auto *layout = new QHBoxLayout;
    rows->addLayout(layout, 2);
    rows->addLayout(m_choicesBelow);
    for (QHBoxLayout *row : {layout, m_choicesBeside, m_choicesBelow})
        row->setSpacing(10);
    layout->addWidget(m_sign);
    layout->addLayout(m_words, 1);
    layout->addLayout(m_choicesBeside);
    for (int place = 0; place < int(m_choices.size()); ++place) {
        auto *button = new QPushButton;
        button->setObjectName(QStringLiteral("predict%1").arg(place));
        button->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Expanding);
        button->setFont(bold);
        button->setAutoDefault(true); // Enter presses it while it has the focus.
        connect(button, &QPushButton::clicked, this, [this, place] { choose(place); });
        m_choicesBeside->addWidget(button);
        m_choices[std::size_t(place)] = button;
    }
    m_class->setObjectName(QStringLiteral("countHands"));
    m_continue->setObjectName(QStringLiteral("goOnUnasked"));
    m_next->setObjectName(QStringLiteral("nextStep"));
    m_next->setFont(bold);
    m_next->setAutoDefault(true);
    m_pollControls->setSpacing(2);
    m_pollControls->addWidget(m_continue);
    m_pollControls->addWidget(m_class);
    layout->addLayout(m_pollControls);
    layout->addWidget(m_next);
    connect(m_next, &QPushButton::clicked, this, &HeadlineBar::nextStepWanted);
    connect(m_class, &QCheckBox::toggled, this, &HeadlineBar::showVotes);
    connect(m_continue, &QPushButton::clicked, this, &HeadlineBar::submit);
    update();
}

void HeadlineBar::showHeadline(const Headline &headline, const QString &votes)
{
    if (!m_question && headline == m_headline && votes == m_votes)
        return speakText(); // A repeated run has the same result, and it must be heard again.
    m_question.reset();
    m_headline = headline;
    m_votes = votes;
    update();
}

std::pair<QString, QString> HeadlineBar::lines() const
{
    return {m_text->text(), m_detail->text()};
}

void HeadlineBar::ask(const CrashQuestion &question)
{
    if (m_question == question)
        return;
    m_question = question;
    m_hands = {};
    // The bar takes the focus, not an answer, which Space would then choose.
    if (QWidget *before = window()->focusWidget(); before != this && !isAncestorOf(before)) {
        m_focusBeforeQuestion = before;
        if (isVisible() && before != window()) // A presentation keeps the focus on the window, for the remote control.
            setFocus();
    }
    update();
}

void HeadlineBar::setNextStep(const QString &text, const QString &toolTip)
{
    if (text == m_next->text())
        return;
    m_next->setText(text);
    m_next->setToolTip(toolTip);
    update();
}

void HeadlineBar::fitToWindow()
{
    const int row = std::clamp(window()->height() * 2 / 19, 56, 220);
    setFixedHeight(m_isCompact ? row * 6 / 5 : m_hasChoicesBelow ? (row * 3 + 1) / 2 : row); // On a slide, nothing may move.
}

void HeadlineBar::setCompact(bool compact)
{
    if (std::exchange(m_isCompact, compact) == compact)
        return;
    placeChoices();
    fitToWindow();
}

/// Three short choices fit beside the question. More get a row of their own, except for four in a wide, compact bar.
void HeadlineBar::placeChoices()
{
    constexpr int widthForFour = 56, charactersBeside = 24; // The width is in line heights.
    const QStringList choices = m_question ? choicesOf(*m_question) : QStringList();
    const qsizetype count = choices.size();
    const bool fitsFour = m_isCompact && window()->width() >= widthForFour * fontMetrics().height() &&
                          choices.join(QString()).size() <= charactersBeside;
    if (const bool below = count > (fitsFour ? 4 : 3); std::exchange(m_hasChoicesBelow, below) != below) {
        for (QPushButton *button : m_choices) {
            (below ? m_choicesBeside : m_choicesBelow)->removeWidget(button);
            (below ? m_choicesBelow : m_choicesBeside)->addWidget(button);
        }
        m_choicesBelow->setContentsMargins(0, 0, 0, below ? 3 : 0);
        static_cast<QVBoxLayout *>(layout())->setStretchFactor(m_choicesBelow, below ? 1 : 0);
        fitToWindow();
    }
    m_pollControls->setDirection(m_isCompact && m_hasChoicesBelow ? QBoxLayout::RightToLeft : QBoxLayout::TopToBottom);
    for (int place = 0; place < maxChoices; ++place)
        m_choices[std::size_t(place)]->setVisible(place < count);
}

bool HeadlineBar::isWhole() const
{
    return m_text->isWhole() && m_detail->isWhole();
}

void HeadlineBar::choose(int place)
{
    if (m_class->isChecked()) {
        ++m_hands[std::size_t(place)];
        return showVotes();
    }
    Prediction prediction{*m_question};
    prediction.said = place;
    Q_EMIT answered(prediction);
}

void HeadlineBar::submit()
{
    Prediction prediction{*m_question};
    prediction.hands = m_hands;
    Q_EMIT answered(prediction);
}

void HeadlineBar::showVotes()
{
    const bool isClass = m_class->isChecked();
    const QStringList choices = choicesOf(m_question.value_or(CrashQuestion()));
    const QString withVotes = m_hasChoicesBelow ? QStringLiteral("%1 ↑ %2") : QStringLiteral("%1\n↑ %2");
    for (int place = 0; place < choices.size(); ++place) {
        const QString &choice = choices[place];
        m_choices[std::size_t(place)]->setText(isClass ? withVotes.arg(choice).arg(m_hands[std::size_t(place)]) : choice);
        m_choices[std::size_t(place)]->setShortcut(Qt::Key(Qt::Key_0 + place)); // After setText(), which resets the shortcut.
        m_choices[std::size_t(place)]->setToolTip(isClass ? tr("Add one vote for this answer")
                                                          : tr("Make this prediction and see the result"));
    }
    m_continue->setText(isClass ? tr("See what happens") : tr("Skip"));
}

void HeadlineBar::update()
{
    const bool asks = m_question.has_value();
    const bool offersNext = !asks && !m_next->text().isEmpty();
    // Otherwise the focus would move from a button that is hidden to the following one, and Space would press it.
    if (const QWidget *focus = focusWidget(); focus && focus->hasFocus() && !(focus == m_next ? offersNext : asks)) {
        QWidget *before = std::exchange(m_focusBeforeQuestion, nullptr);
        (before && before->isVisible() ? before : window())->setFocus();
    }
    placeChoices();
    m_class->setVisible(asks);
    m_continue->setVisible(asks);
    m_next->setVisible(offersNext);
    m_class->setText(tr("Count hands"));
    m_class->setToolTip(tr("Poll the class: click an answer once for each raised hand"));
    showVotes();

    Headline shown = m_headline;
    if (!m_votes.isEmpty() && shown.verdict && isBad(shown.verdict->verdict))
        shown.detail = m_votes; // The first line has every harm, and the votes must be large.
    else if (!m_votes.isEmpty())
        shown.addNote(m_votes + (shown.verdict && !shown.detail.isEmpty() ? QStringLiteral("  · ") : QString()));
    const auto [text, detail] = asks ? wordsOf(*m_question) : std::pair(shown.text, shown.detail);
    m_sign->setVisible(!asks && m_headline.verdict);
    if (m_headline.verdict)
        m_sign->setText(verdictSign(*m_headline.verdict));
    const auto [ink, paper] = colours();
    for (QLabel *label : std::initializer_list<QLabel *>{m_sign, m_text, m_detail}) {
        QPalette colours = palette();
        colours.setColor(QPalette::WindowText, ink);
        if (label->palette().color(QPalette::WindowText) != ink)
            label->setPalette(colours);
    }
    fitFont();
    m_text->setText(text);
    m_detail->setText(detail);
    m_detail->setVisible(!detail.isEmpty());
    speakText();
    QWidget::update();
}

void HeadlineBar::speakText()
{
    const QString text = m_text->text(), detail = m_detail->text();
    const bool isTurningPoint = m_question || m_headline.kind == Headline::Kind::Verdict ||
                                m_headline.kind == Headline::Kind::KillPointResults;
    QStringList parts{m_question ? QString() : m_spokenContext, text, detail};
    const QStringList choices = m_question ? choicesOf(*m_question) : QStringList();
    const bool listsChoices = choices.size() > 3;
    if (m_question && !listsChoices)
        parts << tr("Press 0, 1 or 2 to answer.");
    for (int place = 0; listsChoices && place < choices.size(); ++place)
        parts << tr("Press %1 for %2.").arg(place).arg(choices[place]);
    parts.removeAll(QString());
    speak(*this, parts.join(u' '), isTurningPoint ? Speak::AtOnce : Speak::Debounced);
}

/// The foreground and background colours for the kind of headline.
std::pair<QColor, QColor> HeadlineBar::colours() const
{
    const Colors &c = colorsOf(palette());
    if (m_question || m_headline.kind == Headline::Kind::Ask)
        return {c.warn, c.warnFill};
    if (m_headline.verdict)
        return verdictColors(*m_headline.verdict, c);
    return {c.text, c.base};
}

void HeadlineBar::paintEvent(QPaintEvent *)
{
    const auto [ink, paper] = colours();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(ink, 1.6));
    painter.setBrush(paper);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
    if (!m_sign->isHidden()) // Otherwise "×2" and "1 request" would read as one number.
        painter.drawLine(m_sign->geometry().right(), 2, m_sign->geometry().right(), height() - 2);
}

/// Class votes use a larger font, to be readable from the back of a room.
void HeadlineBar::fitFont()
{
    const bool isVote = !m_question && !m_votes.isEmpty();
    const int least = std::min(fontInfo().pixelSize(), std::max(8, rowHeight() * 4 / 25)); // Smaller only with very large text.
    const bool mayWrap = m_question && !(m_isCompact && m_hasChoicesBelow);
    m_words->setStretch(0, isVote ? 6 : mayWrap ? 10 : 7);
    m_words->setStretch(1, 5);
    m_text->setPixelRange(least, rowHeight() * 2 / 5);
    m_detail->setPixelRange(least, isVote || (m_question && !mayWrap) ? rowHeight() / 3 : rowHeight() * 2 / 9);
}

void HeadlineBar::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fitFont();
    QFont sign = m_sign->font();
    sign.setPixelSize(std::max(10, rowHeight() * 9 / 20));
    m_sign->setFont(sign);
    for (QPushButton *choice : m_choices) {
        QFont letters = choice->font();
        letters.setPixelSize(std::max(10, m_isCompact && m_hasChoicesBelow ? height() / 5 : rowHeight() / 4));
        choice->setFont(letters);
    }
}

bool HeadlineBar::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest) // The line beside the sign moves with it.
        QWidget::update();
    return QWidget::event(event);
}

void HeadlineBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        update();
    QWidget::changeEvent(event);
}

} // namespace retrylab
