#include "window/speedmenu.h"

#include "simulation/engine/run.h"

#include <QActionGroup>

#include <array>

namespace retrylab {

SpeedMenu::SpeedMenu(QWidget *parent) : QMenu(parent), m_speeds(new QActionGroup(this)), m_fileOperations(new QAction(this))
{
    setObjectName(QStringLiteral("speed"));
    for (int number = 0; number <= unlimited; ++number) {
        QAction *action = m_speeds->addAction(addAction(QString()));
        action->setCheckable(true);
        action->setChecked(number == usual);
    }
    addSeparator();
    addAction(m_fileOperations);
    m_fileOperations->setObjectName(QStringLiteral("stepIntoFileOperations"));
    m_fileOperations->setCheckable(true);
    connect(m_fileOperations, &QAction::toggled, this, &SpeedMenu::fileOperationsToggled);
    connect(m_speeds, &QActionGroup::triggered, this, &SpeedMenu::speedChanged);
}

int SpeedMenu::speed() const
{
    return int(m_speeds->actions().indexOf(m_speeds->checkedAction()));
}

void SpeedMenu::setSpeed(int speed)
{
    m_speeds->actions().at(speed)->trigger();
}

int SpeedMenu::paceOf(int speed)
{
    constexpr std::array<int, unlimited + 1> paces{Run::Paused, 2000, 1000, 500, 250, 100, 40, Run::Unlimited};
    return paces.at(std::size_t(speed));
}

QString SpeedMenu::nameOf(int speed) const
{
    constexpr int shortestStepMs = 10; // The disk may not keep up with more.
    const int pace = paceOf(speed) / m_divisor;
    return paceOf(speed) == Run::Paused            ? tr("step by step")
           : pace == Run::Unlimited                ? tr("unlimited")
           : speed == slowMotion && m_divisor == 1 ? tr("slow motion")
           : pace > 500                            ? tr("%1 s/step").arg(pace / 1000.0, 0, 'g', 1)
           : pace < shortestStepMs                 ? tr("≤ %1/s").arg(1000 / pace)
                                                   : tr("%1 steps/s").arg(1000 / pace);
}

bool SpeedMenu::setDivisor(int divisor)
{
    if (std::exchange(m_divisor, divisor) == divisor)
        return false;
    retranslate();
    return true;
}

void SpeedMenu::retranslate()
{
    setTitle(tr("Speed"));
    m_fileOperations->setText(tr("Count file operations as steps"));
    setToolTip(tr("Run speed, from step by step to unlimited. Traffic and runs with many clients have faster choices."));
    for (int number = 0; number <= unlimited; ++number)
        m_speeds->actions().at(number)->setText(nameOf(number));
}

} // namespace retrylab
