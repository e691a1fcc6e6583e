#include "pages/lab/settings/scenariomenu.h"

#include "course/lessons/course.h"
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
    addAction(tr("Present the supplied lecture"), this, &ScenarioMenu::lectureWanted)
        ->setObjectName(QStringLiteral("scenarioLecture"));
    addSeparator();
    int number = 0;
    for (const CoursePart &part : builtInCourse().core) {
        QMenu *examples = addMenu(QStringLiteral("%1. %2").arg(++number).arg(part.text.title()));
        examples->setToolTipsVisible(true);
        for (const Scenario &scenario : scenarios()) {
            if (scenario.coursePart() == number)
                addScenario(*examples, scenario);
        }
        if (examples->isEmpty())
            delete examples;
    }
    if (!m_current)
        return;
    addSeparator(); // At the end, so that the other entries keep their places.
    addAction(tr("Restore my settings"), this, &ScenarioMenu::ownSettingsWanted)->setObjectName(QStringLiteral("leaveScenario"));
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
