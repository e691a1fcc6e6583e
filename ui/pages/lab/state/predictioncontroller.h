#pragma once

#include "narration/prediction.h"

#include <QObject>

#include <functional>
#include <optional>

namespace retrylab {

class PlaybackModel;

/// Asks after a crash how the run will end, and remembers the answer. Has no widgets.
///
/// The live run and a saved run each have their own question: the live run stays paused while the user views something else.
class PredictionController : public QObject
{
    Q_OBJECT
public:
    explicit PredictionController(PlaybackModel &playback, QObject *parent = nullptr);

    /// Disabling it withdraws the open questions.
    void setEnabled(bool enabled);
    bool isEnabled() const { return m_isEnabled; }
    /// Hides each outcome until it has been predicted. A presentation has its own questions, so it does not apply there.
    void setRequired(bool required);
    bool isRequired() const;
    /// Whether the live run must not start until its question has been answered.
    bool blocksRun() const { return isRequired() && m_liveQuestion && m_liveQuestion->isBeforeRun; }

    /// Call when the live run has paused after a crash. Opens a question, or emits continueLive() if there is nothing to ask.
    void askAboutLiveRun();
    /// Opens a question about the run that is shown, until that run moves on. Returns false if predictions are disabled.
    bool ask(const CrashQuestion &question);
    /// Call when the live run has resumed or been replaced.
    void closeLiveQuestion();
    /// An empty prediction skips the question. A presentation still shows the right choice, because a remote cannot answer.
    void answer(const Prediction &prediction);

    /// The run is no longer the one that was asked about.
    void forgetAnswer() { m_answer.reset(); }

    bool hasLiveQuestion() const { return m_liveQuestion.has_value(); }
    bool isAsking() const { return m_liveQuestion || m_savedQuestion; }
    /// The question for the run that is shown; none while the user views an earlier point.
    std::optional<CrashQuestion> visibleQuestion() const;
    /// The prediction to compare with `moment`, or nullptr.
    const Prediction *predictionFor(const Moment &moment) const;

Q_SIGNALS:
    /// isEnabled() or isRequired() may have changed.
    void modeChanged();
    void liveQuestionChanged(bool isOpen);
    void answered(const retrylab::Prediction &prediction);
    void continueLive();
    void continueSaved();

private:
    struct Answer
    {
        Prediction prediction;
        quint64 run = 0;        ///< Moment::fold() of the run.
        qsizetype position = 0; ///< The number of events when it was given.
    };

    PlaybackModel &m_playback;
    bool m_isEnabled = false, m_isRequired = false;
    std::optional<CrashQuestion> m_liveQuestion, m_savedQuestion;
    qsizetype m_askedAt = 0, m_savedAskedAt = 0; ///< The number of events when each was opened.
    std::optional<Answer> m_answer;
};

} // namespace retrylab
