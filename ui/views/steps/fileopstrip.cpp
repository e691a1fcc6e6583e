#include "views/steps/fileopstrip.h"

#include "views/steps/fileoptrack.h"
#include "widgets/elidedlabel.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QJsonDocument>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

namespace {

QString keyOf(const Experiment &e)
{
    return QString::fromUtf8(QJsonDocument(e.design.toJson()).toJson(QJsonDocument::Compact)) + journalWord(e.file.journal) +
           synchronousWord(e.file.synchronous);
}

} // namespace

FileOpStrip::FileOpStrip(QWidget *parent)
    : QWidget(parent), m_toggle(new QToolButton), m_sentence(new ElidedLabel), m_track(new FileOpTrack)
{
    m_toggle->setObjectName(QStringLiteral("insideCommit"));
    m_toggle->setCheckable(true);
    m_toggle->setAutoRaise(true);
    m_toggle->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_toggle->setArrowType(Qt::RightArrow);
    m_sentence->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_track->hide();
    auto *head = new QHBoxLayout;
    head->setContentsMargins(0, 0, 0, 0);
    head->addWidget(m_toggle);
    head->addWidget(m_sentence, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(head);
    layout->addWidget(m_track);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(m_toggle, &QToolButton::toggled, this, [this](bool on) {
        m_toggle->setArrowType(on ? Qt::DownArrow : Qt::RightArrow);
        m_track->setVisible(on);
        showSentence();
        Q_EMIT unfolded(on);
    });
    connect(m_track, &FileOpTrack::picked, this, [this](std::optional<FileOpTrack::Place> place) {
        if (place)
            Q_EMIT killOpPicked(place->step, place->op);
        else if (m_experiment.fault.place.step())
            Q_EMIT killOpPicked(*m_experiment.fault.place.step(), std::nullopt);
    });
    connect(m_track, &FileOpTrack::hoveredChanged, this, &FileOpStrip::showSentence);
    retranslate();
}

bool FileOpStrip::isUnfolded() const
{
    return m_toggle->isChecked();
}

void FileOpStrip::setExperiment(const Experiment &experiment)
{
    m_experiment = experiment;
    m_track->show(experiment.design, m_known.value(keyOf(experiment)));
    const FaultPlace &place = experiment.fault.place;
    m_track->setKill(place.fileOp() ? std::optional(FileOpTrack::Place{*place.step(), *place.fileOp()}) : std::nullopt);
    showSentence();
}

void FileOpStrip::setMoment(const Moment &moment, int activeWorker)
{
    const auto &ops = moment.stepOps();
    const QString ran = keyOf(moment.experiment());
    if (std::any_of(ops.begin(), ops.end(), [](const auto &step) { return !step.isEmpty(); })) {
        QList<QList<FileOp>> &known = m_known[ran];
        known.resize(std::max(known.size(), ops.size()));
        bool isNew = false;
        for (qsizetype i = 0; i < ops.size(); ++i) {
            if (ops[i].isEmpty() || ops[i] == known[i])
                continue;
            known[i] = ops[i];
            isNew = true;
        }
        if (isNew && ran == keyOf(m_experiment))
            m_track->show(m_experiment.design, known);
    }
    std::optional<FileOpTrack::Place> at;
    std::optional<FileOp> next;
    bool dead = false;
    const auto &workers = moment.workers();
    const int inside = activeWorker >= 0 && activeWorker < workers.size() && workers[activeWorker].op >= 0
                           ? activeWorker
                           : int(std::find_if(workers.begin(), workers.end(), [](const auto &w) { return w.op >= 0; }) -
                                 workers.begin());
    if (inside < workers.size() && ran == keyOf(m_experiment)) {
        at = FileOpTrack::Place{workers[inside].step, workers[inside].op};
        next = workers[inside].nextOp;
        dead = workers[inside].phase == WorkerStatus::Phase::Dead;
    }
    m_track->setWorker(at, next, dead);
    showSentence();
}

void FileOpStrip::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void FileOpStrip::retranslate()
{
    m_toggle->setText(tr("Inside the steps"));
    m_toggle->setToolTip(
        tr("The file operations recorded for each step. Each operation is a kill point, and Step pauses at each one."));
    m_track->setAccessibleName(tr("File operations"));
    m_track->update();
    showSentence();
}

/// Describes the operation under the mouse, or else the worker's current one, or else the kill point.
void FileOpStrip::showSentence()
{
    QString text;
    const auto say = [this](const FileOpTrack::Place &place) { return m_track->sentenceOf(place); };
    if (isUnfolded()) {
        const auto &worker = m_track->worker();
        if (m_track->hovered())
            text = say(*m_track->hovered());
        else if (worker && m_track->opAt(*worker))
            text = tr("before %1").arg(say(*worker));
        else if (m_track->kill())
            text = tr("✕ kill before %1").arg(say(*m_track->kill()));
        else
            text = tr("■ write   ◆ fsync   ◇ directory fsync   ⊕ create   ⊖ delete/truncate");
    } else if (m_experiment.fault.place.fileOp()) {
        text = QStringLiteral("✕ ") + killLabel(m_experiment);
    }
    m_sentence->setText(text);
    m_track->setAccessibleDescription(text);
}

} // namespace retrylab
