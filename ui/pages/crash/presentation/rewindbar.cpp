#include "pages/crash/presentation/rewindbar.h"

#include "widgets/wordslider.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QSignalBlocker>
#include <QToolButton>

namespace retrylab {

RewindBar::RewindBar(std::function<QString(int)> words, QWidget *parent)
    : QWidget(parent), m_earlier(new QToolButton), m_slider(new WordSlider(std::move(words))), m_later(new QToolButton)
{
    m_earlier->setArrowType(Qt::LeftArrow);
    m_later->setArrowType(Qt::RightArrow);
    m_slider->setRange(0, 0);
    m_slider->setPageStep(5);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_earlier);
    layout->addWidget(m_slider, 1);
    layout->addWidget(m_later);
    connect(m_slider, &QSlider::valueChanged, this, &RewindBar::picked);
    connect(m_earlier, &QToolButton::clicked, this, [this] { Q_EMIT picked(m_slider->value() - 1); });
    connect(m_later, &QToolButton::clicked, this, [this] { Q_EMIT picked(m_slider->value() + 1); });
    retranslate();
}

void RewindBar::setCount(int count)
{
    const QSignalBlocker quiet(m_slider);
    m_slider->setRange(0, count);
    updateEnds();
}

void RewindBar::setPosition(int position)
{
    const QSignalBlocker quiet(m_slider);
    m_slider->setValue(position);
    updateEnds();
}

void RewindBar::updateEnds()
{
    m_earlier->setEnabled(m_slider->value() > 0);
    m_later->setEnabled(m_slider->value() < m_slider->maximum());
}

void RewindBar::retranslate()
{
    m_earlier->setToolTip(tr("Previous event"));
    m_earlier->setAccessibleName(m_earlier->toolTip());
    m_later->setToolTip(tr("Next event"));
    m_later->setAccessibleName(m_later->toolTip());
    m_slider->setToolTip(tr("Rewind all panels to any point in the run"));
    m_slider->setAccessibleName(tr("Rewind"));
}

void RewindBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
