#include "views/explanation/headlinebar.h"

#include "views/explanation/answerbutton.h"
#include "widgets/audiencesize.h"
#include "widgets/fittedlabel.h"
#include "widgets/screenreader.h"
#include "widgets/textwidgets.h"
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

namespace {

void setFontPixels(QWidget &widget, int pixels)
{
    QFont sized = widget.font();
    sized.setPixelSize(pixels);
    widget.setFont(sized);
}

/// A button takes an ampersand for a mnemonic.
QString literalLabel(QString text)
{
    return text.replace(u'&', QStringLiteral("&&"));
}

/// Breaks the line at the first space after its middle.
QString inTwoLines(QString text)
{
    const qsizetype space = text.indexOf(u' ', text.size() / 2);
    return space < 0 ? text : text.replace(space, 1, u'\n');
}

} // namespace

HeadlineBar::HeadlineBar(QWidget *parent)
    : QWidget(parent), m_sign(new QLabel), m_text(new FittedLabel), m_detail(new FittedLabel), m_feedback(new FittedLabel),
      m_class(new QCheckBox), m_continue(new QPushButton), m_next(new QPushButton), m_link(new LinkButton("lessonLink")),
      m_titleRow(new QHBoxLayout), m_words(new QVBoxLayout), m_pollControls(new QVBoxLayout), m_adviceRow(new QWidget),
      m_advice(new QBoxLayout(QBoxLayout::LeftToRight, m_adviceRow)), m_choicesBeside(new QHBoxLayout),
      m_choicesBelow(new QHBoxLayout)
{
    setObjectName(QStringLiteral("headline"));
    QFont bold = font();
    bold.setBold(true);
    m_sign->setFont(bold);
    m_sign->setObjectName(QStringLiteral("headlineSign"));
    m_feedback->setObjectName(QStringLiteral("headlineFeedback"));
    m_detail->setForegroundRole(QPalette::PlaceholderText);
    m_text->setFont(bold);
    m_text->setObjectName(QStringLiteral("headlineText"));
    m_detail->setObjectName(QStringLiteral("headlineDetail"));
    m_words->setSpacing(0);
    m_titleRow->setSpacing(10);
    m_titleRow->addWidget(m_sign);
    m_titleRow->addWidget(m_text, 5);
    m_words->addLayout(m_titleRow);
    m_words->addWidget(m_detail);

    auto *rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 3, 0, 3);
    rows->setSpacing(0);
    auto *layout = new QHBoxLayout;
    rows->addLayout(layout, 2);
    rows->addLayout(m_choicesBelow);
    for (QHBoxLayout *row : {layout, m_choicesBeside, m_choicesBelow})
        row->setSpacing(10);
    layout->addLayout(m_words, 5);
    layout->addLayout(m_choicesBeside);
    for (int place = 0; place < int(m_choices.size()); ++place) {
        auto *button = new AnswerButton;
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
    m_next->setAutoDefault(true);
    m_pollControls->setSpacing(2);
    m_pollControls->addWidget(m_continue);
    m_pollControls->addWidget(m_class);
    layout->addLayout(m_pollControls);
    auto *asides = new QVBoxLayout;
    asides->setSpacing(0);
    asides->addWidget(m_feedback, 1);
    asides->addWidget(m_link, 0, Qt::AlignLeft);
    m_advice->setContentsMargins({});
    m_advice->addWidget(m_next, 0, Qt::AlignLeft | Qt::AlignVCenter);
    m_advice->addLayout(asides, 1);
    m_adviceRow->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored); // A long label must not widen the column.
    m_choicesBeside->addWidget(m_adviceRow, 1);
    connect(m_link, &QToolButton::clicked, this, &HeadlineBar::linkActivated);
    connect(m_next, &QPushButton::clicked, this, &HeadlineBar::nextStepWanted);
    connect(m_class, &QCheckBox::toggled, this, &HeadlineBar::showVotes);
    connect(m_continue, &QPushButton::clicked, this, &HeadlineBar::submit);
    update();
}

void HeadlineBar::showHeadline(const Headline &headline, const QString &feedback)
{
    if (!m_question && headline == m_headline && feedback == m_feedbackText)
        return speakText(); // A repeated run has the same result, and it must be heard again.
    m_question.reset();
    m_headline = headline;
    m_feedbackText = feedback;
    update();
}

std::pair<QString, QString> HeadlineBar::lines() const
{
    return {m_text->text(), m_detail->text()};
}

void HeadlineBar::ask(const CrashQuestion &question, bool maySkip, const QString &note)
{
    const bool hasOtherOptions = maySkip != m_maySkip || note != m_questionNote;
    m_maySkip = maySkip;
    m_questionNote = note;
    if (m_question == question) // The votes stay.
        return hasOtherOptions ? update() : void();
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
    m_next->setToolTip(toolTip);
    if (std::exchange(m_nextText, text) == text)
        return;
    m_next->setText(literalLabel(text));
    update();
}

void HeadlineBar::setLink(const QString &text)
{
    if (text == m_link->text())
        return;
    m_link->setText(text);
    update();
}

void HeadlineBar::fitToWindow()
{
    if (m_isInColumn)
        return fitColumn();
    const int row = std::clamp(window()->height() * 2 / 19, 56, 220);
    if (m_isCompact) // Above a run on a slide, nothing may move.
        setFixedHeight(m_isSpacious && m_question ? row * (m_detail->isHidden() ? 8 : 10) / 5 : row * 19 / 15);
    else
        setFixedHeight(m_hasChoicesBelow ? (row * 3 + 1) / 2 : row);
}

int HeadlineBar::rowHeight() const
{
    if (m_hasChoicesBelow)
        return height() * 2 / 3;
    return m_isCompact ? height() * 15 / 19 : height();
}

void HeadlineBar::setInColumn(bool inColumn)
{
    if (std::exchange(m_isInColumn, inColumn) == inColumn)
        return;
    m_detail->setAlignment(Qt::AlignLeft | (inColumn ? Qt::AlignTop : Qt::AlignVCenter));
    update();
    fitToWindow();
}

void HeadlineBar::setReservesRoom(bool reserves)
{
    if (std::exchange(m_reservesRoom, reserves) != reserves)
        fitToWindow();
}

/// The height depends on the text only if that would not fit in the window's font, so the trace below rarely moves.
void HeadlineBar::fitColumn()
{
    constexpr int wideColumn = 40; // In line heights.
    const int em = fontMetrics().height(), pixels = fontInfo().pixelSize();
    const int room = std::max(width() - (m_question ? m_class->sizeHint().width() + 10 : 0), 16 * em);
    const int leastTitle = pixels * 7 / 6; // The second line is never larger.
    const auto heightOf = [&](const QLabel &label, int width) {
        QFont least = label.font();
        least.setPixelSize(&label == m_text ? leastTitle : pixels);
        return QFontMetrics(least).boundingRect(0, 0, width, 0, Qt::TextWordWrap, label.text()).height();
    };
    const int title = std::max(em * 3, heightOf(*m_text, room - 3 * em));
    const int detail = std::max(m_reservesRoom ? em * (width() < wideColumn * em ? 13 : 10) / 4 : 0, heightOf(*m_detail, room));
    const bool hasLastRow = m_reservesRoom || m_question || !m_next->isHidden() || !m_feedbackText.isEmpty();
    const int buttons = hasLastRow ? std::max(em * 5 / 2, m_question ? 0 : fitAdvice(room)) : 0;
    m_words->setStretch(0, title);
    m_words->setStretch(1, detail);
    auto *rows = static_cast<QVBoxLayout *>(layout());
    rows->setStretch(0, title + detail);
    rows->setStretch(1, buttons);
    setFixedHeight(title + detail + buttons + 6);
    m_text->setPixelRange(leastTitle, pixels * 7 / 3);
    for (FittedLabel *label : {m_detail, m_feedback})
        label->setPixelRange(pixels, leastTitle);
}

/// Puts the feedback and the link below the button if they do not fit beside it, and returns the height that all three need.
int HeadlineBar::fitAdvice(int room)
{
    constexpr int buttonPadding = 24, gap = 10;
    const bool isTooLong = m_next->fontMetrics().horizontalAdvance(m_nextText) + buttonPadding > room;
    m_next->setMinimumWidth(std::min(m_next->fontMetrics().horizontalAdvance(m_nextText) + buttonPadding, room));
    m_next->setMinimumHeight(fontMetrics().height() * (isTooLong ? 3 : 2));
    m_next->setText(literalLabel(isTooLong ? inTwoLines(m_nextText) : m_nextText));
    const QSize button = m_next->isHidden() ? QSize(0, 0) : m_next->sizeHint().expandedTo(m_next->minimumSize());
    const QSize link = m_link->isHidden() ? QSize(0, 0) : m_link->sizeHint();
    const int beside = room - button.width() - gap;
    const bool isStacked = beside < std::max(link.width(), fontMetrics().horizontalAdvance(m_feedbackText) / 2 + gap);
    m_advice->setDirection(isStacked ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_advice->setSpacing(isStacked ? 0 : gap);
    const QRect feedback = fontMetrics().boundingRect(0, 0, isStacked ? room : beside, 0, Qt::TextWordWrap, m_feedbackText);
    const int asides = link.height() + (m_feedbackText.isEmpty() ? 0 : feedback.height());
    return isStacked ? button.height() + asides : std::max(button.height(), asides);
}

void HeadlineBar::setCompact(bool compact)
{
    if (std::exchange(m_isCompact, compact) == compact)
        return;
    placeChoices();
    fitToWindow();
    showVotes();
}

void HeadlineBar::setSpacious(bool spacious)
{
    if (std::exchange(m_isSpacious, spacious) == spacious)
        return;
    fitToWindow();
    fitFont();
}

void HeadlineBar::setControlsShown(bool shown)
{
    if (std::exchange(m_showsControls, shown) != shown)
        showVotes();
}

/// Three choices fit beside the question. More get a row of their own, and so do those on a slide.
void HeadlineBar::placeChoices()
{
    const qsizetype count = m_question ? choicesOf(*m_question).size() : 0;
    if (const bool below = m_isInColumn || count > (m_isCompact ? 0 : 3); std::exchange(m_hasChoicesBelow, below) != below) {
        for (QWidget *choice : m_choices) {
            (below ? m_choicesBeside : m_choicesBelow)->removeWidget(choice);
            (below ? m_choicesBelow : m_choicesBeside)->addWidget(choice);
        }
        fitToWindow();
    }
    placeAdvice();
    m_pollControls->setDirection(m_isCompact && m_hasChoicesBelow ? QBoxLayout::RightToLeft : QBoxLayout::TopToBottom);
    for (int place = 0; place < maxChoices; ++place)
        m_choices[std::size_t(place)]->setVisible(place < count);
}

/// On a slide, feedback without a button stands beside the title, because the sentence below needs the whole width.
void HeadlineBar::placeAdvice()
{
    QHBoxLayout *place = m_isCompact && m_nextText.isEmpty() ? m_titleRow : m_choicesBeside;
    if (m_hasChoicesBelow)
        place = m_choicesBelow;
    if (place->indexOf(m_adviceRow) == place->count() - 1 && place->count() > 0)
        return;
    for (QHBoxLayout *row : {m_titleRow, m_choicesBeside, m_choicesBelow})
        row->removeWidget(m_adviceRow);
    place->addWidget(m_adviceRow, place == m_titleRow ? 2 : 1);
}

bool HeadlineBar::isWhole() const
{
    return m_text->isWhole() && m_detail->isWhole() && (m_feedback->isHidden() || m_feedback->isWhole());
}

void HeadlineBar::choose(int place)
{
    if (m_class->isChecked()) {
        ++m_hands[std::size_t(place)];
        return showVotes();
    }
    Prediction prediction{*m_question};
    prediction.said = place;
    answer(prediction);
}

void HeadlineBar::submit()
{
    Prediction prediction{*m_question};
    prediction.hands = m_hands;
    if (m_maySkip || prediction.isMade())
        answer(prediction);
}

void HeadlineBar::answer(const Prediction &prediction)
{
    returnFocus(); // A slide may hide the bar next, and the focus would then move to the trace.
    Q_EMIT answered(prediction);
}

void HeadlineBar::returnFocus()
{
    if (const QWidget *focus = focusWidget(); !focus || !focus->hasFocus())
        return;
    QWidget *before = std::exchange(m_focusBeforeQuestion, nullptr);
    (before && before->isVisible() ? before : window())->setFocus();
}

void HeadlineBar::showVotes()
{
    const bool isClass = m_class->isChecked();
    const CrashQuestion question = m_question.value_or(CrashQuestion());
    const QStringList choices = choicesOf(question);
    const QString withVotes = m_hasChoicesBelow ? QStringLiteral("%1 ↑ %2") : QStringLiteral("%1\n↑ %2");
    const QString action = isClass ? tr("Add one vote for this answer") : tr("Make this prediction and see the result");
    for (int place = 0; place < choices.size(); ++place) {
        const QString &choice = choices[place];
        const QChar key = choiceKey(question, place);
        m_choices[std::size_t(place)]->setChoice(key, isClass ? withVotes.arg(choice).arg(m_hands[std::size_t(place)]) : choice);
        m_choices[std::size_t(place)]->setToolTip(QStringLiteral("%1 (%2)").arg(action).arg(key));
    }
    m_class->setVisible(m_question && (isClass || m_showsControls));
    m_continue->setVisible(m_question && (isClass || (m_maySkip && m_showsControls)));
    m_continue->setText(isClass ? tr("See what happens") : tr("Skip"));
}

void HeadlineBar::update()
{
    const bool asks = m_question.has_value();
    const bool offersNext = !asks && !m_next->text().isEmpty();
    const bool offersLink = !asks && !m_link->text().isEmpty();
    // Otherwise the focus would move from a button that is hidden to the following one, and Space would press it.
    if (!(focusWidget() == m_next ? offersNext : focusWidget() == m_link ? offersLink : asks))
        returnFocus();
    placeChoices();
    m_next->setVisible(offersNext);
    m_link->setVisible(offersLink);
    m_link->setToolTip(tr("Open it on the Course page"));
    m_class->setText(tr("Count hands"));
    m_class->setToolTip(tr("Poll the class: click an answer once for each raised hand"));
    showVotes();

    const auto [text, detail] = asks ? wordsOf(*m_question) : std::pair(m_headline.text, m_headline.detail);
    m_text->setText(text);
    m_detail->setText(asks ? QString(detail + u' ' + m_questionNote).trimmed() : detail);
    m_feedback->setText(asks ? QString() : m_feedbackText);
    m_detail->setVisible(m_isInColumn || !detail.isEmpty());
    m_feedback->setVisible(!asks && !m_feedbackText.isEmpty());
    m_adviceRow->setVisible(!asks && (m_isInColumn || offersNext || !m_feedbackText.isEmpty()));
    for (QLabel *label : {m_sign, static_cast<QLabel *>(m_text), static_cast<QLabel *>(m_detail)})
        label->setToolTip(asks ? QString() : m_headline.limits);
    showVerdict();
    if (m_isCompact)
        fitToWindow();
    fitFont();
    speakText();
}

void HeadlineBar::speakText()
{
    const QString text = m_text->text(), detail = m_detail->text();
    const bool isTurningPoint = m_question || m_headline.kind == Headline::Kind::Verdict ||
                                m_headline.kind == Headline::Kind::KillPointResults;
    QStringList parts{text, detail, m_feedback->text()};
    const QStringList choices = m_question ? choicesOf(*m_question) : QStringList();
    const bool listsChoices = choices.size() != 3;
    if (m_question && !listsChoices)
        parts << tr("Press 0, 1 or 2 to answer.");
    for (int place = 0; listsChoices && place < choices.size(); ++place)
        parts << tr("Press %1 for %2.").arg(choiceKey(*m_question, place)).arg(choices[place]);
    parts.removeAll(QString());
    speak(*this, parts.join(u' '), isTurningPoint ? Speak::AtOnce : Speak::Debounced);
}

/// The sign tells the result without colour.
void HeadlineBar::showVerdict()
{
    const Colors &colors = colorsOf(palette());
    const auto verdict = m_question ? std::nullopt : m_headline.verdict;
    const VerdictTone tone = verdict ? verdictTone(*verdict) : VerdictTone::Neutral;
    const QColor ink = verdict && tone != VerdictTone::Neutral ? verdictColors(*verdict, colors).first : colors.text;
    m_sign->setVisible(tone != VerdictTone::Neutral);
    m_sign->setText(tone == VerdictTone::Good  ? QStringLiteral("✓")
                    : tone == VerdictTone::Bad ? QStringLiteral("✕")
                                               : QStringLiteral("!"));
    for (const auto &[label, color] : {std::pair<QLabel *, QColor>(m_sign, ink),
                                       std::pair<QLabel *, QColor>(m_text, tone == VerdictTone::Good ? colors.text : ink)}) {
        QPalette own;
        own.setColor(QPalette::WindowText, color);
        own.setColor(QPalette::Text, color); // The role of a label on a Base background.
        if (label->palette().color(QPalette::WindowText) != color)
            label->setPalette(own);
    }
}

void HeadlineBar::setChoicePixels(int pixels)
{
    for (AnswerButton *choice : m_choices)
        setFontPixels(*choice, pixels);
}

void HeadlineBar::fitFont()
{
    const int pixels = fontInfo().pixelSize();
    setFontPixels(*m_sign, m_isInColumn ? pixels * 2 : std::max(10, rowHeight() * 2 / 5));
    const int feedbackStretch = m_next->isHidden() || m_feedback->isHidden() ? 2 : 4; // They share their room.
    const bool hasAdviceBeside = m_choicesBeside->indexOf(m_adviceRow) >= 0 && !m_adviceRow->isHidden();
    static_cast<QBoxLayout *>(layout()->itemAt(0)->layout())->setStretch(1, hasAdviceBeside ? feedbackStretch : 0);
    m_adviceRow->setMinimumWidth(m_isInColumn || m_next->isHidden() ? 0 : m_next->sizeHint().width());
    if (m_isInColumn) {
        setChoicePixels(pixels);
        fitColumn();
    } else if (m_isCompact && m_question) {
        fitCompactQuestion();
    } else {
        fitRow();
    }
}

void HeadlineBar::fitRow()
{
    m_advice->setDirection(QBoxLayout::LeftToRight);
    const int row = rowHeight();
    const int least = std::min(fontInfo().pixelSize(), std::max(8, row * 4 / 25)); // Smaller only with very large text.
    const int forAudience = std::min(row / 3, audiencePixels(*window()));
    auto *rows = static_cast<QVBoxLayout *>(layout());
    rows->setStretch(0, 2);
    rows->setStretch(1, m_hasChoicesBelow ? 1 : 0);
    QFont smallest = m_detail->font();
    smallest.setPixelSize(least);
    const bool wraps = QFontMetrics(smallest).horizontalAdvance(m_detail->text()) > width();
    m_words->setStretch(0, wraps ? 5 : 7);
    m_words->setStretch(1, wraps ? 7 : 5);
    setChoicePixels(std::max(10, forAudience));
    m_text->setPixelRange(least, row * 2 / 5);
    m_detail->setPixelRange(least, m_question || m_isCompact ? forAudience : row * 2 / 9);
    m_feedback->setPixelRange(least, row / 3); // A class reads its votes from the back of the room.
}

/// The question, its second line and the choices each get a row of the bar's full width.
void HeadlineBar::fitCompactQuestion()
{
    const int unit = std::min(audiencePixels(*window()), height() * 4 / 15);
    const int choices = m_isSpacious ? unit * 9 / 4 : unit * 7 / 5;
    auto *rows = static_cast<QVBoxLayout *>(layout());
    rows->setStretch(0, height() - choices);
    rows->setStretch(1, choices);
    m_words->setStretch(0, m_isSpacious ? 4 : 1);
    m_words->setStretch(1, m_isSpacious ? 3 : 1);
    setChoicePixels(m_isSpacious ? unit * 9 / 8 : unit);
    m_text->setPixelRange(unit / 2, unit * 4 / 3);
    m_detail->setPixelRange(unit / 2, unit);
}

void HeadlineBar::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fitFont();
}

void HeadlineBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        update();
    QWidget::changeEvent(event);
}

} // namespace retrylab
