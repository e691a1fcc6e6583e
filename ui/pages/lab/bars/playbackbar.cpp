#include "pages/lab/bars/playbackbar.h"

#include "pages/lab/state/playbackmodel.h"
#include "widgets/card.h"
#include "widgets/reservedplace.h"

#include <QAction>
#include <QEvent>
#include <QPushButton>
#include <QSlider>

using namespace Qt::StringLiterals;

namespace retrylab {

PlaybackBar::PlaybackBar(PlaybackModel &playback, QSlider *slider)
    : m_playback(playback), m_backToLive(new QPushButton), m_toResult(new QPushButton), m_resume(new QPushButton),
      m_slider(slider), m_controls(new QWidget), m_forward(new QAction(this)), m_replay(new QAction(this))
{
    m_backToLive->setObjectName(u"backToLive"_s);
    m_toResult->setObjectName(u"backToResult"_s);
    m_resume->setObjectName(u"resume"_s);
    m_forward->setObjectName(u"stepForward"_s);
    m_replay->setObjectName(u"watchDeath"_s);
    reservePlace(*slider);
    constexpr int leastSliderWidth = 80; // In a narrow window, the buttons lose their texts instead.
    slider->setMinimumWidth(leastSliderWidth);

    auto *offers = new QHBoxLayout;
    offers->setAlignment(Qt::AlignLeft);
    for (QAbstractButton *button : {m_toResult, m_resume, m_backToLive}) {
        offers->addWidget(button);
        button->hide();
    }
    auto *controls = new QHBoxLayout(m_controls);
    controls->setContentsMargins({});
    controls->addWidget(slider, 1);
    QVBoxLayout *rows = makeColumnLayout(*this);
    rows->setSpacing(3);
    rows->addLayout(offers);
    rows->addWidget(m_controls);

    connect(m_forward, &QAction::triggered, this, [this] { m_playback.step(1); });
    connect(m_replay, &QAction::triggered, &playback, &PlaybackModel::replayCrash);
    connect(m_backToLive, &QPushButton::clicked, &playback, &PlaybackModel::showLive);
    connect(m_toResult, &QPushButton::clicked, this, [this] {
        window()->setFocus(); // The button disappears, and Space would press the next one.
        m_playback.seek(m_playback.timeline().events().size());
    });
    connect(m_resume, &QPushButton::clicked, this, [this] {
        window()->setFocus(); // The button disappears, and Space would press the next one.
        Q_EMIT resumeRequested();
    });
    connect(&playback, &PlaybackModel::momentChanged, this, &PlaybackBar::showPosition);
    retranslate();
}

QBoxLayout &PlaybackBar::runControlsPlace() const
{
    return *static_cast<QBoxLayout *>(m_controls->layout());
}

void PlaybackBar::showPosition()
{
    const Timeline &timeline = m_playback.timeline();
    const qsizetype position = m_playback.position(), count = timeline.events().size();
    const bool showsRun = m_playback.subject() != PageSubject::Grid;
    const bool offersLiveRun = !m_playback.isLive() && !m_playback.isPresenting();
    m_forward->setEnabled(position < count);
    m_replay->setEnabled(showsRun && timeline.latest().hasEnded() && m_playback.crashPosition() > 0);
    m_slider->setVisible(showsRun && m_playback.hasHistory());
    m_resume->setVisible(showsRun && !m_controls->isHidden() && position > 0 && (position < count || offersLiveRun));
    m_backToLive->setVisible(offersLiveRun);
    m_toResult->setVisible(showsRun && m_playback.isOfRun() && timeline.latest().hasEnded() && position < count &&
                           !m_playback.isPresenting());
}

void PlaybackBar::setControlsShown(bool shown)
{
    m_controls->setVisible(shown);
    showPosition();
}

void PlaybackBar::retranslate()
{
    m_backToLive->setText(tr("Back to the live run"));
    m_backToLive->setToolTip(tr("Return to the latest point of the most recent run"));
    m_toResult->setText(tr("Back to the result"));
    m_toResult->setToolTip(tr("Go to the end of the run"));
    m_resume->setText(tr("Resume from here"));
    m_resume->setToolTip(tr(
        "Re-execute the run up to this point with real workers. You can then step, kill a worker or send a different request."));
    m_forward->setText(tr("Step forward"));
    m_forward->setToolTip(tr("After rewinding, go to the next row"));
    m_replay->setText(tr("Replay the crash"));
    m_replay->setToolTip(tr("Rewind every panel to the moment of the crash"));
}

void PlaybackBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
