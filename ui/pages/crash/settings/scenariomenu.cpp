#include "pages/crash/settings/scenariomenu.h"

#include "export/lecture/scenario.h"

namespace retrylab {

ScenarioMenu::ScenarioMenu(QWidget *parent) : QMenu(parent)
{
    setToolTipsVisible(true);
    connect(this, &QMenu::aboutToShow, this, &ScenarioMenu::fill);
}

void ScenarioMenu::fill()
{
    clear();
    qDeleteAll(findChildren<QMenu *>(Qt::FindDirectChildrenOnly));
    addAction(tr("Present the chapter"), this, &ScenarioMenu::chapterWanted)->setObjectName(QStringLiteral("scenarioLecture"));
    if (m_current)
        addAction(tr("Restore my settings"), this, &ScenarioMenu::ownSettingsWanted)
            ->setObjectName(QStringLiteral("leaveScenario"));
    addSeparator();
    for (const Scenario &scenario : scenarios()) {
        if (scenario.isInChapter() && !scenario.experiment().isTraffic())
            addScenario(*this, scenario);
    }
    addSeparator();
    QMenu *traffic = addMenu(tr("Live traffic"));
    traffic->setToolTipsVisible(true);
    for (const Scenario &scenario : scenarios()) {
        if (scenario.experiment().isTraffic())
            addScenario(*traffic, scenario);
    }
    QMenu *others = addMenu(tr("Other designs"));
    others->setToolTipsVisible(true);
    for (const DesignGroup &group : designGroups()) {
        for (const Scenario &scenario : scenarios()) {
            if (!scenario.isInChapter() && !scenario.experiment().isTraffic() &&
                group.ids.contains(scenario.experiment().design.id))
                addScenario(*others, scenario);
        }
        others->addSeparator();
    }
}

void ScenarioMenu::addScenario(QMenu &menu, const Scenario &scenario)
{
    QAction *action = menu.addAction(scenario.title(), this, [this, &scenario] { Q_EMIT picked(scenario); });
    action->setObjectName(QStringLiteral("scenario-") + scenario.id());
    action->setToolTip(scenario.caption());
    action->setCheckable(&scenario == m_current);
    action->setChecked(&scenario == m_current);
}

} // namespace retrylab
