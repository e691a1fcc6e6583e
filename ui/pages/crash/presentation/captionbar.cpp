#include "pages/crash/presentation/captionbar.h"

#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "widgets/fittedlabel.h"
#include "widgets/screenreader.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QMenu>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace retrylab {

CaptionBar::CaptionBar(std::function<QStringList()> titles, QWidget *parent)
    : QWidget(parent), m_title(new FittedLabel), m_text(new FittedLabel), m_settings(new FittedLabel), m_grid(new QToolButton),
      m_previous(new QToolButton), m_place(new QToolButton), m_next(new QToolButton), m_menu(new QMenu(this)),
      m_skip(new QAction(this))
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
    m_previous->setArrowType(Qt::LeftArrow);
    m_next->setArrowType(Qt::RightArrow);
    auto *rows = new QVBoxLayout(this);
    rows->setContentsMargins(14, 0, 0, 0);
    rows->setSpacing(0);
    auto *layout = new QHBoxLayout;
    layout->setSpacing(6);
    rows->addLayout(layout);
    rows->addWidget(m_text);
    rows->addWidget(m_settings);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    layout->addWidget(m_title, 1);
    for (QToolButton *button : {m_grid, m_previous, m_place, m_next}) {
        button->setFocusPolicy(Qt::TabFocus); // After a click, the presenter's keys must still reach the window.
        layout->addWidget(button);
    }
    m_grid->hide();
    connect(m_grid, &QToolButton::clicked, this, &CaptionBar::gridToggled);
    connect(m_previous, &QToolButton::clicked, this, [this] { Q_EMIT moveWanted(-1); });
    connect(m_next, &QToolButton::clicked, this, [this] { Q_EMIT moveWanted(1); });
    connect(m_menu, &QMenu::aboutToShow, this, [this, titles = std::move(titles)] { fillMenu(titles()); });
    refresh();
}

void CaptionBar::fillMenu(const QStringList &titles)
{
    m_menu->clear();
    int index = 0;
    for (const QString &title : titles) {
        const QString text = QStringLiteral("%1. %2").arg(index + 1).arg(title.left(120).replace(u'&', QStringLiteral("&&")));
        QAction *action = m_menu->addAction(text, this, [this, index] { Q_EMIT jumpWanted(index); });
        action->setCheckable(index == m_index);
        action->setChecked(index++ == m_index);
    }
    m_menu->addSeparator();
    m_menu->addAction(m_skip);
}

void CaptionBar::setText(const QString &text, bool isConclusion)
{
    const QString line = shortenedForSlide(text).simplified();
    if (line == m_text->text() && isConclusion == m_isConclusion)
        return;
    m_isConclusion = isConclusion;
    m_text->setText(line);
    refresh();
    m_text->setToolTip(line.isEmpty() ? line : QStringLiteral("<p>%1</p>").arg(line.toHtmlEscaped()));
    speak(*m_text, line, Speak::Debounced);
}

void CaptionBar::setTitle(const QString &title)
{
    m_title->setText(shortenedForSlide(title));
}

void CaptionBar::setSettings(const std::optional<Experiment> &experiment)
{
    if (std::exchange(m_experiment, experiment) != experiment)
        fitSettings();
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
}

void CaptionBar::setPresenting(bool presenting)
{
    m_isPresenting = presenting;
    refresh();
}

void CaptionBar::setGridButton(bool visible, bool checked)
{
    m_grid->setVisible(visible);
    m_grid->setChecked(checked);
}

bool CaptionBar::isEmpty() const
{
    return m_text->text().isEmpty() && m_count == 0;
}

void CaptionBar::refresh()
{
    QFont weight = m_text->font();
    weight.setBold(m_isConclusion);
    m_text->setFont(weight);
    fitText();
    m_title->setVisible(m_count > 0);
    for (QToolButton *button : {m_previous, m_place, m_next})
        button->setVisible(m_count > 0);
    m_skip->setText(tr("Skip the optional steps"));
    m_grid->setText(tr("Compare levels"));
    m_grid->setToolTip(tr("Show the verdict at every kill point, for a kill and for a power cut at each synchronous level"));
    m_place->setText(m_index < 0 ? tr("Go to…") : tr("%1 of %2").arg(m_index + 1).arg(m_count));
    m_place->setToolTip(tr("Jump to another step of the lecture"));
    m_previous->setAccessibleName(tr("Back"));
    m_previous->setToolTip(tr("Go back to the previous key moment (Page Up)"));
    m_next->setAccessibleName(tr("Next"));
    m_next->setToolTip(tr("Continue to the next key moment (Page Down)"));
}

/// The bar keeps its height, so that the panels below do not move, unless the text would not fit in the smallest font.
void CaptionBar::fitText()
{
    const int line = fontMetrics().height(), smallest = fontInfo().pixelSize() * (m_isPresenting ? 2 : 3) / 3;
    QFont small = m_text->font();
    small.setPixelSize(smallest);
    const int needed = QFontMetrics(small)
                           .boundingRect(0, 0, std::max(width(), 20 * line) - 14, 0, Qt::TextWordWrap, m_text->text())
                           .height();
    m_text->setFixedHeight(std::clamp(needed, m_isPresenting ? line * 9 / 4 : line * 2, line * 8));
    m_text->setPixelRange(smallest, m_isPresenting ? line : line * 6 / 5);
    m_text->setVisible(!m_text->text().isEmpty());
    m_title->setPixelRange(smallest, line);
    fitSettings();
}

/// On a narrow screen, the page's controls lose their titles and shorten their values, so those settings are listed too.
void CaptionBar::fitSettings()
{
    constexpr int kWidthForControls = 54; // In line heights.
    const int line = fontMetrics().height(), pixels = fontInfo().pixelSize();
    const QStringList settings = !m_experiment                        ? QStringList()
                                 : width() < kWidthForControls * line ? decidingSettings(*m_experiment)
                                                                      : settingsWithoutControls(*m_experiment);
    const QString text = settingsLine(settings);
    const int needed = fontMetrics().boundingRect(0, 0, std::max(width(), 20 * line) - 14, 0, Qt::TextWordWrap, text).height();
    m_settings->setFixedHeight(std::min(needed, line * 3));
    m_settings->setPixelRange(pixels / 2, pixels);
    m_settings->setText(text);
    m_settings->setVisible(!text.isEmpty());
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
