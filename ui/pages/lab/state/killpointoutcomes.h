#pragma once

#include "narration/innerkillpoints.h"
#include "narration/killpointresults.h"
#include "session/failedwork.h"
#include "session/labsession.h"

#include <QObject>

namespace retrylab {

class ExperimentModel;
class PlaybackModel;
class PredictionController;

/// The outcome that Run would give at each kill point with the current settings, and which of them the user may see.
///
/// They come from runs of their own on temporary files, so nothing that happens in the live run can change one.
class KillPointOutcomes : public QObject
{
    Q_OBJECT

public:
    enum class Visibility {
        Shown,
        Off,
        BeforePrediction, ///< No crash of this design has been predicted and watched yet.
        Covered,          ///< A question is open, or a lecture has yet to show its result.
        InRace,           ///< One interleaving says little about the others.
        TooManyRequests,  ///< The runs would take too long.
        NotRepeatable,    ///< The outcome depends on existing rows, or on a recorded schedule.
    };

    /// All arguments must outlive it.
    KillPointOutcomes(LabSession &session, const ExperimentModel &settings, const PlaybackModel &playback,
                      const PredictionController &predictions);

    void setEnabled(bool enabled);
    void setPageVisible(bool isVisible) { m_failure.setPageVisible(isVisible); }
    /// Runs the cases even while their outcomes are hidden, for fileOperations().
    void setFileOperationsWanted(bool wanted);

    Visibility visibility() const { return m_visibility; }
    /// Every case, with the outcomes that may be shown.
    KillPointResults shown() const;
    /// Whether a run has the settings of the cases, apart from its kill point.
    bool appliesTo(const Experiment &run) const;
    /// Whether the outcome at the kill point of this run can be read in the list.
    bool showsOutcomeOf(const Experiment &run) const;
    /// The runs behind those outcomes.
    QList<Recording> recordings() const;
    /// The kill points inside the steps. Empty until a run has recorded them.
    QList<InnerKillPoint> fileOperations() const;
    bool isRunning() const { return m_batch != 0; }

    /// Whether the outcome of this case stays hidden until predict() is called.
    bool awaitsPrediction(int row) const;
    bool awaitsAnyPrediction() const;
    /// Whether a run of the current settings must begin with a question.
    bool requiresQuestion() const;
    /// The verdicts that a crash with these settings can lead to.
    QList<Verdict> predictableVerdicts() const;
    void predict(int row, Verdict verdict);
    std::optional<Verdict> predictionAt(int row) const { return m_predictions.value(row); }

Q_SIGNALS:
    void changed();

private:
    void takeSettings();
    void restart();
    bool noteWatchedRun();
    Visibility findVisibility() const;
    void update(bool hasChanged = false);

    LabSession &m_session;
    const ExperimentModel &m_settings;
    const PlaybackModel &m_playback;
    const PredictionController &m_questions;
    Experiment m_base;
    KillPointResults m_results;
    QHash<int, Recording> m_recordings;
    QHash<int, std::optional<Verdict>> m_predictions; ///< A row without a verdict was predicted by answering a run's question.
    QList<Design> m_watchedDesigns;
    Visibility m_visibility = Visibility::Off;
    int m_batch = 0; ///< The session's number for the cases that are running.
    FailedWork m_failure{[this] { restart(); }};
    bool m_hasStarted = false;
    bool m_isEnabled = false, m_wantsFileOperations = false;
};

/// The index in killPointCases() of the experiment's kill point, or -1 if it has none between two steps.
int rowOfKillPoint(const Experiment &experiment);

} // namespace retrylab
