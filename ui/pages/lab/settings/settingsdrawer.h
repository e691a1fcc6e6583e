#pragma once

#include <QWidget>

namespace retrylab {

class ExperimentModel;
class ExperimentPanel;
class KillPointOutcomes;

/// The fields under “More settings”. They are created when it is first opened, because creating them would add
/// almost 10% to the start-up time.
class SettingsDrawer : public QWidget
{
public:
    SettingsDrawer(ExperimentModel &experiment, KillPointOutcomes &outcomes);

    void setOpen(bool open);
    /// Why the experiment cannot be run, including invalid text in a field. Empty if it can.
    QString problem() const;

private:
    void createFields();

    ExperimentModel &m_experiment;
    KillPointOutcomes &m_outcomes;
    ExperimentPanel *m_fields = nullptr;
    bool m_isEditing = false; ///< The model is applying a change that came from m_fields.
};

} // namespace retrylab
