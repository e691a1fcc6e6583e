#pragma once

#include <QWidget>

namespace retrylab {

class ExperimentModel;
class ExperimentPanel;

/// The column with all the fields of the experiment. They are created when it is first opened, because creating them would add
/// almost 10% to the start-up time.
class SettingsDrawer : public QWidget
{
public:
    explicit SettingsDrawer(ExperimentModel &experiment, QWidget *parent = nullptr);

    void setOpen(bool open);
    /// Why the experiment cannot be run, including invalid text in a field. Empty if it can.
    QString problem() const;

private:
    void createFields();

    ExperimentModel &m_experiment;
    ExperimentPanel *m_fields = nullptr;
    bool m_isEditing = false; ///< The model is applying a change that came from m_fields.
};

} // namespace retrylab
