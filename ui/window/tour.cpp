#include "window/tour.h"

#include "widgets/screenreader.h"

#include <QAction>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <array>
#include <utility>

namespace retrylab {

namespace {

/// One step of the tour.
struct Stop
{
    const char *text;
    LabLayout::Parts parts;
    const char *design = nullptr; ///< The design to run; the tour advances when the run ends. If null, the user clicks Next.
    const char *kill = nullptr;   ///< The kill point ID.
};

constexpr std::array kStops{
    Stop{QT_TRANSLATE_NOOP("retrylab::Tour", "A client asks a server to create a report. Press Run."), LabLayout::Parts::Timeline,
         "one-commit"},
    Stop{QT_TRANSLATE_NOOP("retrylab::Tour", "The server stored the job and its completion record atomically, in one COMMIT."),
         LabLayout::Parts::Timeline},
    Stop{QT_TRANSLATE_NOOP(
             "retrylab::Tour",
             "These are the server’s steps. This time it will be killed at the flag, just before COMMIT. Press Run."),
         LabLayout::Parts::Rail, "one-commit", "before-commit"},
    Stop{QT_TRANSLATE_NOOP("retrylab::Tour", "The crash discarded the uncommitted changes. The retry then created the job "
                                             "exactly once, so retrying was safe."),
         LabLayout::Parts::Rail},
    Stop{QT_TRANSLATE_NOOP("retrylab::Tour", "Now the same server will be killed after COMMIT, before it replies. Press Run."),
         LabLayout::Parts::Rail, "one-commit", "after-commit"},
    Stop{QT_TRANSLATE_NOOP(
             "retrylab::Tour",
             "The retry found the record and returned the stored result: REPLAY. The record makes the request idempotent."),
         LabLayout::Parts::Rail},
    Stop{QT_TRANSLATE_NOOP("retrylab::Tour",
                           "This server commits the job first and the record later. It will be killed in between. Press Run."),
         LabLayout::Parts::Choices, "effect-first", "before-insert-record"},
    Stop{QT_TRANSLATE_NOOP("retrylab::Tour", "One request created two jobs, because the first attempt left no record. Retrying "
                                             "is safe when the job and its record commit atomically."),
         LabLayout::Parts::Choices},
    Stop{QT_TRANSLATE_NOOP("retrylab::Tour", "Your turn: move the flag, choose another design or continue with the lessons."),
         LabLayout::Parts::All},
};

} // namespace

Tour::Tour(LabSession &session, std::function<LabView &()> lab, QWidget *parent)
    : Banner(parent), m_session(session), m_lab(std::move(lab)), m_text(new QLabel), m_next(new QPushButton),
      m_lessons(new QPushButton), m_end(new QPushButton)
{
    setObjectName(QStringLiteral("tour"));
    m_next->setObjectName(QStringLiteral("tourNext"));
    m_lessons->setObjectName(QStringLiteral("tourLessons"));
    m_end->setObjectName(QStringLiteral("tourEnd"));
    m_text->setTextFormat(Qt::PlainText);
    m_text->setWordWrap(true);
    QFont large = font();
    large.setPointSizeF(large.pointSizeF() * 1.2);
    m_text->setFont(large);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(12, 6, 8, 6);
    layout->addWidget(m_text, 1);
    for (QPushButton *button : {m_next, m_lessons, m_end})
        layout->addWidget(button);
    hide();
    connect(m_next, &QPushButton::clicked, this, [this] { go(m_at + 1); });
    connect(m_end, &QPushButton::clicked, this, &Tour::end);
    connect(m_lessons, &QPushButton::clicked, this, [this] {
        end();
        Q_EMIT lessonsWanted();
    });
    connect(&m_session, &LabSession::stateChanged, this, &Tour::follow);
    connect(&m_session, &LabSession::timelineGrew, this, &Tour::follow);
    retranslate();
}

void Tour::begin(const QList<QAction *> &later)
{
    m_later = later;
    for (QAction *action : std::as_const(m_later))
        action->setVisible(false);
    show();
    go(0);
}

void Tour::end()
{
    if (std::exchange(m_at, -1) < 0)
        return;
    hide();
    for (QAction *action : std::as_const(m_later))
        action->setVisible(true);
    m_lab().setParts(LabLayout::Parts::All);
    m_lab().settings().giveBack();
}

void Tour::go(int at)
{
    m_at = at;
    const Stop &stop = kStops[std::size_t(at)];
    LabView &lab = m_lab();
    m_before = m_session.timeline().latest().fold();
    m_hasCrashed = false;
    lab.setParts(stop.parts);
    if (stop.design) {
        Experiment experiment = ExperimentModel::defaults();
        experiment.design = *findDesign(QString::fromLatin1(stop.design));
        experiment.fault.place = FaultPlace::beforeStep(
            stop.kill ? killPointFromId(experiment.design, QString::fromLatin1(stop.kill)) : std::nullopt);
        lab.borrow(experiment, [] { return tr("3-minute tour"); });
        m_session.reset(experiment); // Clears the previous run.
    }
    if (stop.parts == LabLayout::Parts::All) {
        for (QAction *action : std::as_const(m_later))
            action->setVisible(true);
    }
    retranslate();
    speak(*m_text, m_text->text());
}

/// Advances the tour when the requested run has ended.
void Tour::follow()
{
    const Moment &now = m_session.timeline().latest();
    if (isOn() && now.fold() != m_before && !now.hasEnded() && now.kill() && !std::exchange(m_hasCrashed, true))
        retranslate();
    if (isOn() && kStops[std::size_t(m_at)].design && now.fold() != m_before && now.hasEnded() && !now.clients().isEmpty() &&
        m_session.state() == LabSession::State::Idle)
        go(m_at + 1);
}

void Tour::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    Banner::changeEvent(event);
}

void Tour::retranslate()
{
    m_next->setText(tr("Next"));
    m_lessons->setText(tr("Go to lessons"));
    const bool isLast = m_at + 1 == int(kStops.size());
    m_end->setText(isLast ? tr("Close") : tr("End tour"));
    if (!isOn())
        return;
    const Stop &stop = kStops[std::size_t(m_at)];
    m_text->setText(m_hasCrashed ? tr("The server was killed and the client got no reply. What do you predict?") : tr(stop.text));
    m_next->setVisible(!stop.design && !isLast);
    m_lessons->setVisible(isLast);
}

} // namespace retrylab
