#pragma once

#include <QMenu>

namespace retrylab {

class Scenario;

/// Lists the examples by the parts of the course. It is filled when it opens.
class ScenarioMenu : public QMenu
{
    Q_OBJECT
public:
    explicit ScenarioMenu(QWidget *parent = nullptr);

    /// Marks this scenario, and offers to leave it. May be null.
    void setCurrent(const Scenario *scenario) { m_current = scenario; }

Q_SIGNALS:
    void picked(const retrylab::Scenario &scenario);
    void lectureWanted();
    void ownSettingsWanted();

private:
    void fill();
    void addScenario(QMenu &menu, const Scenario &scenario);

    const Scenario *m_current = nullptr;
};

} // namespace retrylab
