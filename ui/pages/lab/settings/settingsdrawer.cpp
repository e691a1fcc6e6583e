#include "pages/lab/settings/settingsdrawer.h"

#include "pages/lab/settings/experimentpanel.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/killpointoutcomes.h"

#include <QScopedValueRollback>
#include <QVBoxLayout>

namespace retrylab {

SettingsDrawer::SettingsDrawer(ExperimentModel &experiment, KillPointOutcomes &outcomes)
    : m_experiment(experiment), m_outcomes(outcomes)
{
}

void SettingsDrawer::setOpen(bool open)
{
    if (open && !m_fields)
        createFields();
    setVisible(open);
    m_outcomes.setFileOperationsWanted(open);
}

QString SettingsDrawer::problem() const
{
    return m_fields ? m_fields->problem() : m_experiment.current().problem();
}

void SettingsDrawer::createFields()
{
    m_fields = new ExperimentPanel;
    m_fields->setOwnDesigns(m_experiment.ownDesigns());
    m_fields->setExperiment(m_experiment.current());
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_fields);

    connect(m_fields, &ExperimentPanel::changed, this, [this](const Experiment &entered) {
        const QScopedValueRollback editing(m_isEditing, true);
        m_experiment.edit([&entered](Experiment &experiment) { experiment = entered; });
    });
    connect(&m_experiment, &ExperimentModel::changed, this, [this](const Experiment &experiment) {
        if (!m_isEditing || experiment != m_fields->experiment()) // Do not overwrite what the user is typing.
            m_fields->setExperiment(experiment);
    });
    const auto offerFileOperations = [this] { m_fields->setFileOperations(m_outcomes.fileOperations()); };
    connect(&m_outcomes, &KillPointOutcomes::changed, this, offerFileOperations);
    offerFileOperations();
    connect(&m_experiment, &ExperimentModel::ownDesignsChanged, m_fields, &ExperimentPanel::setOwnDesigns);
}

} // namespace retrylab
