#include "pages/lab/presentation/captionbar.h"

#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "widgets/audiencesize.h"
#include "widgets/fittedlabel.h"
#include "widgets/linebreaks.h"
#include "widgets/scaledfont.h"
#include "widgets/screenreader.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QScreen>
#include <QToolButton>
#include <QWindow>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr qreal kCaptionButtonScale = 0.75; ///< Only the lecturer has to read them.

void prepareCaptionButton(QToolButton &button)
{
    button.setFocusPolicy(Qt::TabFocus); // After a click, the presenter's keys must still reach the window.
    button.setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
}

} // namespace

CaptionBar::CaptionBar(QWidget *parent)
    : QWidget(parent), m_title(new FittedLabel), m_text(new FittedLabel), m_settings(new FittedLabel), m_buttons(new QWidget),
      m_toggles(new QWidget), m_grid(new QToolButton), m_previous(new QToolButton), m_place(new QToolButton),
      m_next(new QToolButton), m_exit(new QToolButton), m_menu(new QMenu(this)), m_skip(new QAction(this))
{
    QFont bold;
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setObjectName(QStringLiteral("slideTitle"));
    m_settings->setObjectName(QStringLiteral("slideSettings"));
    m_settings->hide();
    m_skip->setObjectName(QStringLiteral("skipOptional"));
    m_skip->setCheckable(true);
    m_text->setObjectName(QStringLiteral("caption"));
    m_grid->setObjectName(QStringLiteral("compareLevelsInLecture"));
    m_grid->setCheckable(true);
    m_place->setObjectName(QStringLiteral("lecturePlace"));
    m_place->setMenu(m_menu);
    m_place->setPopupMode(QToolButton::InstantPopup);
    m_exit->setObjectName(QStringLiteral("exitLecture"));
    m_previous->setArrowType(Qt::LeftArrow);
    m_next->setArrowType(Qt::RightArrow);
    auto *rows = new QVBoxLayout(this);
    rows->setContentsMargins({});
    rows->setSpacing(0);
    auto *layout = new QHBoxLayout;
    layout->setSpacing(6);
    rows->addLayout(layout);
    rows->addWidget(m_text);
    rows->addWidget(m_settings);
    rows->addWidget(m_answer);
    m_answer->hide();
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    layout->addWidget(m_title, 1);
    layout->addWidget(m_buttons);
    for (QWidget *group : {m_buttons, m_toggles}) {
        auto *row = new QHBoxLayout(group);
        row->setContentsMargins({});
        row->setSpacing(3);
    }
    for (QWidget *part : std::initializer_list<QWidget *>{m_grid, m_toggles, m_previous, m_place, m_next, m_exit})
        m_buttons->layout()->addWidget(part);
    for (QToolButton *button : m_buttons->findChildren<QToolButton *>())
        prepareCaptionButton(*button);
    m_grid->hide();
    connect(m_grid, &QToolButton::clicked, this, &CaptionBar::gridToggled);
    connect(m_exit, &QToolButton::clicked, this, &CaptionBar::exitWanted);
    connect(m_previous, &QToolButton::clicked, this, [this] { Q_EMIT moveWanted(-1); });
    connect(m_next, &QToolButton::clicked, this, [this] { Q_EMIT moveWanted(1); });
    connect(m_skip, &QAction::toggled, this, &CaptionBar::refresh);
    connect(m_menu, &QMenu::aboutToShow, this, [this] { fillMenu(m_titles()); });
    refresh();
}

/// Counts the steps that are shown. An optional one is among them while the presenter has jumped to it.
int CaptionBar::countBefore(int index) const
{
    const auto isSkipped = [this, index](int step) { return skipsOptionalSteps() && step < index && step != m_index; };
    return index - int(std::ranges::count_if(m_optionalSteps, isSkipped));
}

void CaptionBar::fillMenu(const QStringList &titles)
{
    m_menu->clear();
    int index = 0;
    for (const QString &title : titles) {
        QString text = title.left(120).replace(u'&', QStringLiteral("&&"));
        if (const int number = countBefore(index + 1); number > countBefore(index))
            text.prepend(QStringLiteral("%1. ").arg(number));
        QAction *action = m_menu->addAction(text, this, [this, index] { Q_EMIT jumpWanted(index); });
        action->setCheckable(index == m_index);
        action->setChecked(index++ == m_index);
    }
    m_menu->addSeparator();
    m_menu->addAction(m_skip);
    constexpr int leastPixels = 12;
    m_menu->setFont({});
    QFont smaller; // A long menu gets more columns, and those beyond the screen cannot be clicked.
    for (int pixels = m_menu->fontInfo().pixelSize() - 1;
         pixels >= leastPixels && m_menu->sizeHint().width() > screen()->size().width(); --pixels) {
        smaller.setPixelSize(pixels);
        m_menu->setFont(smaller);
    }
}

void CaptionBar::setText(const QString &text, bool isConclusion)
{
    const QString line = shortenedForSlide(text).simplified();
    if (line == m_text->text() && isConclusion == m_isConclusion)
        return;
    m_isConclusion = isConclusion;
    m_text->setText(line);
    refresh();
    m_text->setToolTip(line);
    speak(*m_text, line, Speak::Debounced);
}

void CaptionBar::setTitle(const QString &title)
{
    m_title->setText(shortenedForSlide(title));
}

void CaptionBar::setSettings(const std::optional<Experiment> &experiment, const QStringList &interventions)
{
    if (m_experiment == experiment && m_interventions == interventions)
        return;
    m_experiment = experiment;
    m_interventions = interventions;
    refresh();
}

void CaptionBar::setOptionalSteps(const QList<int> &indexes)
{
    if (std::exchange(m_optionalSteps, indexes) != indexes)
        refresh();
}

void CaptionBar::setSkipsOptionalSteps(bool skips)
{
    m_skip->setChecked(skips);
}

bool CaptionBar::skipsOptionalSteps() const
{
    return m_skip->isChecked();
}

void CaptionBar::setPlace(int index, int count)
{
    if (index == m_index && count == m_count)
        return;
    m_index = index;
    m_count = count;
    refresh();
    if (index >= 0 && count > 0)
        Q_EMIT stepEntered();
}

void CaptionBar::setPresenting(bool presenting)
{
    if (QWindow *handle = window()->windowHandle(); handle && presenting) // It gets mouse moves that no widget tracks.
        handle->installEventFilter(this);
    m_areControlsWanted = m_areControlsWanted && presenting == m_isPresenting;
    m_isPresenting = presenting;
    refresh();
}

void CaptionBar::setGridButton(ButtonState state)
{
    m_grid->setVisible(state.isVisible);
    m_grid->setEnabled(state.isEnabled);
    m_grid->setChecked(state.isChecked);
}

void CaptionBar::addToggle(QAction *action)
{
    auto *button = new QToolButton;
    button->setDefaultAction(action);
    button->setObjectName(action->objectName() + QStringLiteral("Button"));
    prepareCaptionButton(*button);
    m_toggles->layout()->addWidget(button);
}

void CaptionBar::setTogglesShown(bool shown)
{
    m_toggles->setVisible(shown);
}

void CaptionBar::setPresentedHeight(int height)
{
    if (std::exchange(m_presentedHeight, height) != height)
        fitText();
}

void CaptionBar::setSpacious(bool spacious)
{
    m_isSpacious = spacious;
    fitText();
}

void CaptionBar::setSentenceHeight(std::optional<int> height)
{
    if (std::exchange(m_sentenceHeight, height) != height)
        refresh();
}

void CaptionBar::setAnswer(const AnswerRow::Content &answer)
{
    if (m_answer->content() == answer)
        return;
    m_answer->setContent(answer);
    refresh();
}

void CaptionBar::setControlsPinned(bool isPinned)
{
    if (std::exchange(m_areControlsPinned, isPinned) != isPinned)
        refresh();
}

/// The buttons stay until the presenter turns the page with a key.
bool CaptionBar::eventFilter(QObject *watched, QEvent *event)
{
    const int key = event->type() == QEvent::KeyRelease ? static_cast<QKeyEvent *>(event)->key() : 0;
    const bool isRequest = event->type() == QEvent::MouseMove || key == Qt::Key_Tab || key == Qt::Key_Backtab;
    const bool turnsPage = key >= Qt::Key_Left && key <= Qt::Key_PageDown && !m_buttons->isAncestorOf(window()->focusWidget());
    if (m_isPresenting && (m_areControlsWanted ? turnsPage : isRequest)) {
        m_areControlsWanted = isRequest;
        refresh();
    }
    return QWidget::eventFilter(watched, event);
}

void CaptionBar::refresh()
{
    QFont weight = m_text->font();
    weight.setBold(m_isConclusion && !m_sentenceHeight); // On a slide, it must not compete with the title.
    m_text->setFont(weight);
    const bool settingsReplaceText = m_sentenceHeight > 0 && m_text->text().isEmpty();
    const bool showsSettings = m_experiment && (!m_sentenceHeight || settingsReplaceText);
    m_settings->setText(showsSettings ? settingsLine(slideSettings(*m_experiment) + m_interventions) : QString());
    const bool hasRoom = m_sentenceHeight != 0;
    m_settings->setVisible(hasRoom && !m_settings->text().isEmpty());
    m_answer->setVisible(m_sentenceHeight > 0 && !m_answer->content().options.isEmpty());
    // A run without a caption may still get a conclusion.
    m_text->setVisible(hasRoom && !(showsSettings && settingsReplaceText) && (m_experiment || !m_text->text().isEmpty()));
    m_title->setVisible(m_count > 0);
    const bool showsControls = m_count == 0 || m_areControlsWanted || m_areControlsPinned;
    m_buttons->setVisible(m_count > 0 && showsControls);
    m_buttons->setFont(scaledFont(font(), kCaptionButtonScale));
    m_buttons->setFixedHeight(fontMetrics().height() * 3 / 2);
    m_title->setFixedHeight(fontMetrics().height() * 2);
    fitText();
    m_exit->setText(QKeySequence(Qt::Key_Escape).toString(QKeySequence::NativeText));
    m_exit->setToolTip(tr("Exit presentation"));
    m_exit->setAccessibleName(m_exit->toolTip());
    m_skip->setText(tr("Skip the optional steps"));
    m_grid->setText(tr("Compare the levels"));
    m_grid->setToolTip(tr("Show the verdict at every kill point, for a kill and for a power cut at each synchronous level"));
    m_place->setText(m_index < 0 ? tr("Go to…") : tr("%1 of %2").arg(countBefore(m_index + 1)).arg(countBefore(m_count)));
    m_place->setToolTip(tr("Jump to another step of the lecture"));
    m_previous->setAccessibleName(tr("Back"));
    m_previous->setToolTip(tr("Go back to the previous key moment (Page Up)"));
    m_next->setAccessibleName(tr("Next"));
    m_next->setToolTip(tr("Continue to the next key moment (Page Down)"));
    if (std::exchange(m_showsControls, showsControls) != showsControls)
        Q_EMIT controlsShownChanged(showsControls);
}

int CaptionBar::textHeight(const FittedLabel &label, int pixels) const
{
    QFont sized = label.font();
    sized.setPixelSize(pixels);
    const int room = std::max(width(), 20 * fontMetrics().height()) - layout()->contentsMargins().left();
    const QString text = withNoBreakSpaces(label.text());
    return text.isEmpty() ? 0 : QFontMetrics(sized).boundingRect(0, 0, room, 0, Qt::TextWordWrap, text).height();
}

/// The bar keeps its height, so that the panels below do not move, unless the text would not fit in the smallest font.
void CaptionBar::fitText()
{
    const int line = fontMetrics().height(), usual = fontInfo().pixelSize(), smallest = m_isPresenting ? usual * 2 / 3 : usual;
    m_title->setPixelRange(smallest, line * 8 / 5);
    if (m_isSpacious)
        return fitConditions();
    m_answer->setFixedHeight(std::min(line * 3 / 2, m_sentenceHeight.value_or(0) * 2 / 5));
    const int below = m_sentenceHeight.value_or(
        m_isPresenting && m_presentedHeight > 0 ? m_presentedHeight - (m_count > 0 ? m_title->height() : 0) : line * 2);
    const int room = below - (m_answer->isHidden() ? 0 : m_answer->maximumHeight());
    if (m_sentenceHeight && !m_settings->text().isEmpty()) {
        m_settings->setFixedHeight(room);
        return m_settings->setPixelRange(usual / 2, audiencePixels(*window()));
    }
    int pixels = std::max(smallest, usual * 9 / 10);
    while (pixels > smallest && textHeight(*m_text, pixels + 1) + textHeight(*m_settings, pixels) > room)
        --pixels;
    m_settings->setFixedHeight(std::min(textHeight(*m_settings, pixels), line * 3));
    m_settings->setPixelRange(usual / 2, pixels);
    m_text->setFixedHeight(std::max(room - m_settings->height(), std::min(textHeight(*m_text, smallest), line * 8)));
    m_text->setPixelRange(smallest, m_isPresenting ? usual * (m_sentenceHeight ? 12 : 10) / 9 : line * 6 / 5);
}

/// Only a text of many lines gets a smaller font.
void CaptionBar::fitConditions()
{
    constexpr int linesOfEach = 4;
    const int pixels = audiencePixels(*window()), most = pixels * 3 / 2 * linesOfEach;
    for (FittedLabel *label : {m_text, m_settings}) {
        const int needed = textHeight(*label, pixels);
        label->setFixedHeight(needed == 0 ? 0 : std::min(needed + pixels / 3, most));
        label->setPixelRange(pixels / 2, pixels);
    }
}

void CaptionBar::resizeEvent(QResizeEvent *event)
{
    fitText();
    QWidget::resizeEvent(event);
}

void CaptionBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        refresh();
    QWidget::changeEvent(event);
}

} // namespace retrylab
