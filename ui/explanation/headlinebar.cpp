#include "explanation/headlinebar.h"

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
      m_continue(new QPushButton), m_replay(new QPushButton), m_tour(new QPushButton), m_race(new QPushButton),
      m_safer(new QPushButton), m_words(new QVBoxLayout)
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

    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(14, 4, 10, 4);
    layout->setSpacing(10);
    layout->addWidget(m_sign);
    layout->addLayout(m_words, 1);
    for (int place = 0; place < int(m_choices.size()); ++place) {
        auto *button = new QPushButton;
        button->setObjectName(QStringLiteral("predict%1").arg(place));
        button->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Expanding);
        button->setFont(bold);
        connect(button, &QPushButton::clicked, this, [this, place] { choose(place); });
        layout->addWidget(button);
        m_choices[std::size_t(place)] = button;
    }
    m_class->setObjectName(QStringLiteral("countHands"));
    m_continue->setObjectName(QStringLiteral("goOnUnasked"));
    m_replay->setObjectName(QStringLiteral("watchDeath"));
    m_tour->setObjectName(QStringLiteral("showMe"));
    m_race->setObjectName(QStringLiteral("tryRace"));
    m_tour->setFont(bold);
    auto *others = new QVBoxLayout;
    others->setSpacing(2);
    others->addWidget(m_continue);
    others->addWidget(m_class);
    layout->addLayout(others);
    auto *afterCrash = new QVBoxLayout;
    afterCrash->setSpacing(2);
    afterCrash->addWidget(m_safer);
    afterCrash->addWidget(m_replay);
    layout->addLayout(afterCrash);
    m_safer->setObjectName(QStringLiteral("saferLevel"));
    m_safer->setFont(bold);
    connect(m_safer, &QPushButton::clicked, this, &HeadlineBar::saferLevelWanted);
    layout->addWidget(m_race);
    layout->addWidget(m_tour);
    connect(m_race, &QPushButton::clicked, this, &HeadlineBar::raceWanted);
    connect(m_class, &QCheckBox::toggled, this, &HeadlineBar::showVotes);
    connect(m_continue, &QPushButton::clicked, this, &HeadlineBar::submit);
    connect(m_replay, &QPushButton::clicked, this, &HeadlineBar::crashReplayRequested);
    connect(m_tour, &QPushButton::clicked, this, [this] {
        setOffersTour(false);
        Q_EMIT tourWanted();
    });
    update();
}

void HeadlineBar::showHeadline(const Headline &headline, const QString &votes)
{
    m_wasAsking = m_question.has_value();
    if (!m_wasAsking && headline == m_headline && votes == m_votes)
        return speakText(); // A repeated run has the same result, and it must be heard again.
    m_question.reset();
    m_headline = headline;
    m_votes = votes;
    update();
}

void HeadlineBar::ask(const CrashQuestion &question)
{
    if (m_question == question)
        return;
    m_question = question;
    m_hands = {};
    update();
}

void HeadlineBar::setHasCrash(bool has, bool isPowerCut)
{
    const bool isChanged = m_hasCrash != has || m_isPowerCut != isPowerCut;
    m_hasCrash = has;
    m_isPowerCut = isPowerCut;
    if (isChanged)
        update();
}

void HeadlineBar::setSaferLevel(std::optional<Synchronous> level)
{
    if (std::exchange(m_saferLevel, level) != level)
        update();
}

void HeadlineBar::fitToWindow()
{
    setFixedHeight(std::clamp(window()->height() / (m_isCompact ? 13 : 9), 56, 220));
}

void HeadlineBar::setCompact(bool compact)
{
    if (std::exchange(m_isCompact, compact) != compact)
        fitToWindow();
}

void HeadlineBar::setOffersTour(bool offers)
{
    if (std::exchange(m_offersTour, offers) != offers)
        update();
}

void HeadlineBar::setOffersRace(bool offers)
{
    if (std::exchange(m_offersRace, offers) != offers)
        update();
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
    for (int place = 0; place < int(m_choices.size()); ++place) {
        const QString choice = Prediction::choice(place);
        m_choices[std::size_t(place)]->setText(isClass ? QStringLiteral("%1\n↑ %2").arg(choice).arg(m_hands[std::size_t(place)])
                                                       : choice);
        m_choices[std::size_t(place)]->setShortcut(Qt::Key(Qt::Key_0 + place)); // After setText(), which resets the shortcut.
        m_choices[std::size_t(place)]->setToolTip(isClass ? tr("Add one vote for this answer")
                                                          : tr("Make this prediction and see the result"));
    }
    m_continue->setText(isClass ? tr("See what happens") : tr("Skip"));
}

void HeadlineBar::update()
{
    const bool asks = m_question.has_value();
    // Otherwise the focus would move from the answer to the next button, and Space would press it.
    const bool offersReplay = m_hasCrash && !asks;
    const bool offersLevel = m_saferLevel && !asks && m_headline.kind == Headline::Kind::Verdict;
    if (const QWidget *focus = focusWidget(); focus && focus->hasFocus() &&
                                              !(focus == m_replay  ? offersReplay
                                                : focus == m_safer ? offersLevel
                                                                   : asks))
        window()->setFocus();
    for (QWidget *part : std::initializer_list<QWidget *>{m_choices[0], m_choices[1], m_choices[2], m_class, m_continue})
        part->setVisible(asks);
    m_replay->setVisible(offersReplay);
    m_safer->setVisible(offersLevel);
    m_safer->setText(tr("Run again with %1").arg(synchronousWord(m_saferLevel.value_or(Synchronous::Extra))));
    m_safer->setToolTip(tr("The lowest synchronous level at which a test run did not have this outcome"));
    m_race->setVisible(m_offersRace && !asks);
    m_race->setText(tr("Try a race"));
    m_race->setToolTip(tr("Two clients send the same request at the same time"));
    m_tour->setVisible(m_offersTour && !asks);
    m_tour->setText(tr("3-minute tour"));
    m_tour->setToolTip(tr("A hands-on introduction to safe retries"));
    m_replay->setText(m_isPowerCut ? tr("Replay the cut") : tr("Replay the kill"));
    m_replay->setToolTip(tr("Rewind every panel to the moment of the crash"));
    m_class->setText(tr("Count hands"));
    m_class->setToolTip(tr("Poll the class: click an answer once for each raised hand"));
    showVotes();

    const auto [text, detail] = asks ? wordsOf(*m_question)
                                     : std::pair(m_prefix + m_headline.said(), m_votes.isEmpty() ? m_headline.detail : m_votes);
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
                                m_headline.kind == Headline::Kind::KillPointResults || (m_headline.isDeath() && !m_wasAsking);
    speak(*this, detail.isEmpty() ? text : text + u' ' + detail, isTurningPoint ? Speak::AtOnce : Speak::Debounced);
}

/// The foreground and background colours for the kind of headline.
std::pair<QColor, QColor> HeadlineBar::colours() const
{
    const Colors &c = colorsOf(palette());
    if (m_question || m_headline.kind == Headline::Kind::Ask)
        return {c.warn, c.warnFill};
    if (m_headline.verdict)
        return verdictColors(*m_headline.verdict, c);
    return {m_headline.isDeath() ? c.bad : c.text, c.base};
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
    m_words->setStretch(0, isVote ? 6 : m_isCompact ? 7 : 8);
    m_words->setStretch(1, isVote ? 5 : m_isCompact ? 5 : 3);
    m_text->setMaxPixelSize(height() * 9 / 20);
    m_detail->setMaxPixelSize(height() / (isVote ? 3 : m_isCompact ? 4 : 5));
}

void HeadlineBar::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fitFont();
    QFont sign = m_sign->font();
    sign.setPixelSize(std::max(10, height() * 9 / 20));
    m_sign->setFont(sign);
    for (QPushButton *choice : m_choices) {
        QFont letters = choice->font();
        letters.setPixelSize(std::max(10, height() / 4));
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
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        update();
    QWidget::changeEvent(event);
}

} // namespace retrylab
