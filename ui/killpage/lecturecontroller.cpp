#include "killpage/lecturecontroller.h"

#include "history/runfacts.h"
#include "killpage/experimentmodel.h"
#include "killpage/lablayout.h"
#include "killpage/labnarrator.h"
#include "killpage/playbackmodel.h"
#include "killpage/predictioncontroller.h"
#include "killpage/runlist.h"
#include "killpage/sidebyside.h"
#include "run/labsession.h"
#include "widgets/elidedlabel.h"
#include "widgets/scaledfont.h"

#include <utility>

namespace retrylab {

LectureController::LectureController(const LabSession &session, ExperimentModel &experiment, PlaybackModel &playback,
                                     PredictionController &predictions, const LabNarrator &narrator, LabLayout &layout)
    : m_session(session), m_experiment(experiment), m_playback(playback), m_predictions(predictions), m_narrator(narrator),
      m_layout(layout)
{
    connect(&predictions, &PredictionController::continueSaved, this, &LectureController::advance);
}

void LectureController::createList()
{
    m_list = new RunList;
    m_caption = new ElidedLabel;
    m_caption->setObjectName(QStringLiteral("keptWords"));
    m_layout.addRunList(m_list, m_caption);

    connect(m_list, &RunList::picked, this, &LectureController::showRun);
    connect(m_list, &RunList::captionChanged, this, &LectureController::showCaption);
    connect(m_list, &RunList::cleared, this, &LectureController::close);
    connect(m_list, &RunList::comparisonWanted, this, &LectureController::compare);
    connect(m_list, &RunList::addWanted, this, [this] {
        if (m_playback.hasRun())
            m_list->add({{m_playback.recording(m_session.file())}}, false);
    });
    connect(&m_playback, &PlaybackModel::aboutToShowLive, this, [this] {
        endComparison();
        m_caption->hide();
        m_list->deselect();
    });
}

RunList &LectureController::open(const QList<SavedRun> &runs)
{
    if (!m_list)
        createList();
    endComparison();
    const bool isFirstFile = !std::exchange(m_isOpen, true);
    m_layout.setRunListOpen(true);
    m_list->add(runs, isFirstFile);
    updatePresenting();
    return *m_list;
}

void LectureController::close()
{
    m_isOpen = false;
    m_caption->hide();
    m_layout.setRunListOpen(false);
    m_experiment.giveBack();
    m_playback.showLive();
}

void LectureController::updatePresenting()
{
    if (m_comparison)
        m_comparison->setPresenting(m_playback.isPresenting());
    if (m_playback.isPresenting() && m_playback.source() == PlaybackModel::Source::Saved && m_list->current())
        showRun(*m_list->current(), true);
}

void LectureController::showRun(const SavedRun &run, bool fromStart)
{
    m_experiment.borrow(experimentToRepeat(run.recording), [] { return RunList::tr("Saved runs"); });
    m_playback.showSaved(run.recording, fromStart);
    showCaption(run.words);
}

void LectureController::showCaption(const QString &text)
{
    m_caption->setText(text);
    m_caption->setToolTip(text);
    QFont large = scaledFont(m_caption->parentWidget()->font(), 1.3);
    large.setBold(true);
    m_caption->setFont(large);
    m_caption->setVisible(!text.isEmpty() && !comparison());
}

void LectureController::advance()
{
    if (!m_playback.hasUnrevealed()) {
        m_list->go(1);
        return;
    }
    const auto headline = [this] { return m_narrator.headlineFor(m_playback.timeline().latest()).text; };
    m_playback.reveal([&, before = headline()] { return m_predictions.askAboutSavedRun() || headline() != before; });
}

bool LectureController::showPreviousRun()
{
    return m_list->go(-1);
}

bool LectureController::canReturn() const
{
    return m_list && m_list->canReturn();
}

void LectureController::returnToLecture()
{
    if (m_list)
        m_list->returnToLastRun();
}

SideBySide *LectureController::comparison() const
{
    return m_comparison && !m_comparison->isHidden() ? m_comparison : nullptr;
}

/// A single run is compared with the live run.
void LectureController::compare(QList<SavedRun> runs)
{
    if (runs.size() == 1) {
        const Timeline &live = m_playback.live();
        if (live.latest().clients().isEmpty())
            return Q_EMIT failed(
                {ErrorCode::BadArgument, tr("There is no recent run to compare with. Select two runs in the list."), {}});
        runs.append(SavedRun{{live.experiment(), m_session.file(), live.events()}});
    }
    if (!m_comparison) {
        m_comparison = new SideBySide;
        m_layout.addFullPageView(m_comparison);
        connect(m_comparison, &SideBySide::closed, this, [this] {
            endComparison();
            m_list->focusList();
        });
    }
    m_comparison->show();
    m_caption->hide(); // The comparison shows a caption for each run.
    m_layout.updateVisibility();
    m_comparison->setPresenting(m_playback.isPresenting());
    m_comparison->setRuns(runs[0], runs[1]);
}

void LectureController::endComparison()
{
    if (!comparison())
        return;
    m_comparison->hide();
    m_layout.updateVisibility();
    m_caption->setVisible(m_playback.source() == PlaybackModel::Source::Saved && !m_caption->text().isEmpty());
}

} // namespace retrylab
