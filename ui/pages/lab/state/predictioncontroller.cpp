#include "pages/lab/state/predictioncontroller.h"

#include "model/history/timeline.h"
#include "pages/lab/state/playbackmodel.h"

#include <utility>

namespace retrylab {

PredictionController::PredictionController(PlaybackModel &playback, QObject *parent) : QObject(parent), m_playback(playback)
{
    connect(&playback, &PlaybackModel::timelineReplaced, this, [this] { m_savedQuestion.reset(); });
    connect(&playback, &PlaybackModel::eventsAdded, this, [this] {
        if (m_playback.live().events().size() > m_askedAt) // The user has stepped past the question.
            closeLiveQuestion();
        if (m_playback.timeline().events().size() > m_savedAskedAt)
            m_savedQuestion.reset();
    });
}

void PredictionController::setEnabled(bool enabled)
{
    m_isEnabled = enabled;
    Q_EMIT modeChanged();
    if (enabled)
        return;
    if (std::exchange(m_savedQuestion, std::nullopt))
        m_playback.refresh();
    if (m_liveQuestion && !blocksRun()) {
        closeLiveQuestion();
        Q_EMIT continueLive();
    }
}

void PredictionController::setRequired(bool required)
{
    m_isRequired = required;
    if (required) // An earlier answer must not reveal an outcome.
        m_answer.reset();
    Q_EMIT modeChanged();
    m_playback.refresh();
}

bool PredictionController::isRequired() const
{
    return m_isRequired && !m_playback.isPresenting();
}

void PredictionController::askAboutLiveRun()
{
    const Timeline &live = m_playback.live();
    if (live.events().isEmpty())
        return;
    m_liveQuestion = questionNow(live.latest(), live.events().constLast());
    if (!m_liveQuestion)
        return Q_EMIT continueLive();
    m_askedAt = live.events().size();
    Q_EMIT liveQuestionChanged(true);
    m_playback.showLive();
}

bool PredictionController::ask(const CrashQuestion &question)
{
    if (!m_isEnabled && !isRequired())
        return false;
    (m_playback.isLive() ? m_liveQuestion : m_savedQuestion) = question;
    (m_playback.isLive() ? m_askedAt : m_savedAskedAt) = m_playback.timeline().events().size();
    if (m_playback.isLive())
        Q_EMIT liveQuestionChanged(true);
    m_playback.refresh();
    return true;
}

void PredictionController::closeLiveQuestion()
{
    if (std::exchange(m_liveQuestion, std::nullopt))
        Q_EMIT liveQuestionChanged(false);
}

void PredictionController::answer(const Prediction &prediction)
{
    const Timeline &timeline = m_playback.timeline();
    Q_EMIT answered(prediction);
    if (prediction.isMade() || m_playback.isPresenting())
        m_answer = Answer{prediction, timeline.latest().fold(), timeline.events().size()};
    if (std::exchange(m_savedQuestion, std::nullopt)) {
        m_playback.refresh();
        return Q_EMIT continueSaved();
    }
    closeLiveQuestion();
    m_playback.refresh();
    Q_EMIT continueLive();
}

std::optional<CrashQuestion> PredictionController::visibleQuestion() const
{
    if (!m_playback.isAtEnd() || m_playback.subject() == PageSubject::Grid)
        return std::nullopt;
    return m_playback.isLive() ? m_liveQuestion : m_savedQuestion;
}

/// A prediction is about the next end of the run. It no longer applies if a later manual action changes the answer.
const Prediction *PredictionController::predictionFor(const Moment &moment) const
{
    if (!m_answer || m_answer->run != moment.fold())
        return nullptr;
    const Prediction &prediction = m_answer->prediction;
    if (!m_playback.isLive() && prediction.question.isBeforeRun) // A slide asks about the whole recording.
        return &prediction;
    const Timeline &timeline = m_playback.timeline();
    for (qsizetype i = m_answer->position; i < timeline.events().size(); ++i) {
        if (timeline.events()[i].kind == EventKind::RunEnded)
            return resultText(prediction.question, timeline.at(i + 1)) == resultText(prediction.question, moment) ? &prediction
                                                                                                                  : nullptr;
    }
    return &prediction;
}

} // namespace retrylab
