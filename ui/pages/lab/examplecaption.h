#pragma once

#include <QObject>

namespace retrylab {

class ComparisonController;
class ExperimentModel;
class LabLayout;
class PlaybackModel;
class ScenarioController;

/// Shows the caption or the conclusion of the chosen example, and in a presentation the steps before a run starts. It leaves both
/// to the Lab's driver, if there is one.
class ExampleCaption : public QObject
{
    Q_OBJECT
public:
    ExampleCaption(const ExperimentModel &settings, const PlaybackModel &playback, const ScenarioController &scenarios,
                   const ComparisonController &comparisons, LabLayout &layout);

private:
    void update();

    const ExperimentModel &m_settings;
    const PlaybackModel &m_playback;
    const ScenarioController &m_scenarios;
    const ComparisonController &m_comparisons;
    LabLayout &m_layout;
};

} // namespace retrylab
