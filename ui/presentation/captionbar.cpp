#include "presentation/captionbar.h"

#include "widgets/fittedlabel.h"
#include "widgets/screenreader.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QMenu>
#include <QToolButton>

#include <utility>

namespace retrylab {

CaptionBar::CaptionBar(std::function<QStringList()> titles, QWidget *parent)
    : QWidget(parent), m_text(new FittedLabel), m_grid(new QToolButton), m_previous(new QToolButton), m_place(new QToolButton),
      m_next(new QToolButton), m_menu(new QMenu(this))
{
    m_text->setObjectName(QStringLiteral("caption"));
    m_grid->setObjectName(QStringLiteral("compareLevelsInLecture"));
    m_grid->setCheckable(true);
    m_place->setObjectName(QStringLiteral("lecturePlace"));
    m_place->setMenu(m_menu);
    m_place->setPopupMode(QToolButton::InstantPopup);
    m_previous->setArrowType(Qt::LeftArrow);
    m_next->setArrowType(Qt::RightArrow);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(14, 0, 0, 0);
    layout->addWidget(m_text, 1);
    for (QToolButton *button : {m_grid, m_previous, m_place, m_next}) {
        button->setFocusPolicy(Qt::TabFocus); // After a click, the presenter's keys must still reach the window.
        layout->addWidget(button);
    }
    m_grid->hide();
    connect(m_grid, &QToolButton::clicked, this, &CaptionBar::gridToggled);
    connect(m_previous, &QToolButton::clicked, this, [this] { Q_EMIT moveWanted(-1); });
    connect(m_next, &QToolButton::clicked, this, [this] { Q_EMIT moveWanted(1); });
    connect(m_menu, &QMenu::aboutToShow, this, [this, titles = std::move(titles)] {
        m_menu->clear();
        int index = 0;
        for (QString title : titles()) {
            const QString text = QStringLiteral("%1. %2").arg(index + 1).arg(title.replace(u'&', QStringLiteral("&&")));
            QAction *action = m_menu->addAction(text, this, [this, index] { Q_EMIT jumpWanted(index); });
            action->setCheckable(index == m_index);
            action->setChecked(index++ == m_index);
        }
    });
    refresh();
}

void CaptionBar::setText(const QString &text, bool isConclusion)
{
    const QString line = text.left(1000).simplified();
    if (line == m_text->text() && isConclusion == m_isConclusion)
        return;
    m_isConclusion = isConclusion;
    refresh();
    m_text->setText(line);
    m_text->setToolTip(line.isEmpty() ? line : QStringLiteral("<p>%1</p>").arg(line.toHtmlEscaped()));
    speak(*m_text, line, Speak::Debounced);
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
    const int line = fontMetrics().height();
    setFixedHeight(m_isPresenting ? line * 11 / 4 : line * 2);
    QFont weight = m_text->font();
    weight.setBold(m_isConclusion);
    m_text->setFont(weight);
    m_text->setPixelRange(fontInfo().pixelSize() * (m_isPresenting ? 2 : 3) / 3, line * 6 / 5);
    for (QToolButton *button : {m_previous, m_place, m_next})
        button->setVisible(m_count > 0);
    m_grid->setText(tr("Compare levels"));
    m_grid->setToolTip(tr("Show the verdict at every kill point, for a kill and for a power cut at each synchronous level"));
    m_place->setText(m_index < 0 ? tr("Go to…") : tr("%1 of %2").arg(m_index + 1).arg(m_count));
    m_place->setToolTip(tr("Jump to another run of the lecture"));
    m_previous->setAccessibleName(tr("Back"));
    m_previous->setToolTip(tr("Go back to the previous key moment (Page Up)"));
    m_next->setAccessibleName(tr("Next"));
    m_next->setToolTip(tr("Continue to the next key moment (Page Down)"));
}

void CaptionBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        refresh();
    QWidget::changeEvent(event);
}

} // namespace retrylab
