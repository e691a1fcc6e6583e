#include "pages/crash/paneltoggles.h"

#include <QAction>
#include <QActionGroup>

#include <utility>

namespace retrylab {

namespace {
bool storageMattersIn(const Experiment &experiment)
{
    return experiment.fault.cutsPower() || experiment.file.synchronous != FileSettings().synchronous;
}
} // namespace

PanelToggles::PanelToggles(QObject *parent) : QObject(parent)
{
    auto *sharedPlace = new QActionGroup(this);
    sharedPlace->setExclusionPolicy(QActionGroup::ExclusionPolicy::ExclusiveOptional);
    const std::array names{"showExplanation", "showCode", "outcomeTable", "showStorage", "details"};
    for (std::size_t panel = 0; panel < m_actions.size(); ++panel) {
        auto *toggle = m_actions[panel] = new QAction(this);
        toggle->setObjectName(QString::fromLatin1(names[panel]));
        toggle->setCheckable(true);
        if (panel < Storage)
            sharedPlace->addAction(toggle);
        connect(toggle, &QAction::toggled, this, &PanelToggles::changed);
    }
    connect(action(Storage), &QAction::triggered, this, [this] { m_isStorageAutomatic = false; });
}

bool PanelToggles::isOpen(Panel panel) const
{
    return action(panel)->isChecked();
}

void PanelToggles::setOpen(Panel panel, bool open)
{
    action(panel)->setChecked(open);
}

void PanelToggles::follow(const Experiment &settings, const Experiment *shownRun)
{
    const StorageSettings now{
        settings.file.synchronous, settings.fault.cutsPower(),
        m_isStorageWanted.value_or(storageMattersIn(settings) || (shownRun && storageMattersIn(*shownRun)))};
    if (std::exchange(m_followed, now) == now)
        return;
    if (now.matters && !isOpen(Storage)) {
        m_isStorageAutomatic = true;
        setOpen(Storage, true);
    } else if (!now.matters && std::exchange(m_isStorageAutomatic, false)) {
        setOpen(Storage, false);
    }
}

void PanelToggles::setStorageWanted(std::optional<bool> wanted)
{
    m_isStorageWanted = wanted;
    if (!wanted)
        return;
    m_isStorageAutomatic = true; // Even if the user had opened them.
    forgetSettings();
}

void PanelToggles::openStorage()
{
    m_isStorageAutomatic = false;
    setOpen(Storage, true);
}

void PanelToggles::retranslate()
{
    const auto name = [this](Panel panel, const QString &inMenu, const QString &onButton, const QString &tip) {
        action(panel)->setText(inMenu);
        action(panel)->setIconText(onButton);
        action(panel)->setToolTip(tip);
    };
    name(Explanation, tr("Explanation"), tr("Why?"), tr("Explain the result and its cause"));
    name(Code, tr("Code"), tr("Code"),
         tr("Show the design as server code, marking the current line and where the server was killed"));
    name(Outcomes, tr("Outcome table"), tr("Table"),
         tr("Show a table of outcomes for every kill point and for the three basic cases"));
    name(Storage, tr("Storage layers"), tr("Storage"),
         tr("Show where each row is: in memory, in the operating system’s cache or on disk"));
    name(Details, tr("Details"), tr("Details"),
         tr("Show process IDs, the files on disk and SQLite’s file operations within each step"));
}

} // namespace retrylab
