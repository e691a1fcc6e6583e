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

PanelToggles::PanelToggles(QObject *parent) : QObject(parent), m_whatIf(new QAction(this))
{
    m_whatIf->setObjectName(QStringLiteral("whatIf"));
    m_whatIf->setCheckable(true);
    connect(m_whatIf, &QAction::toggled, this, &PanelToggles::changed);
    auto *sharedPlace = new QActionGroup(this);
    sharedPlace->setExclusionPolicy(QActionGroup::ExclusionPolicy::ExclusiveOptional);
    const std::array names{"showExplanation", "showCode", "outcomeTable", "showStorage", "details", "showGuarantees"};
    for (std::size_t panel = 0; panel < m_actions.size(); ++panel) {
        auto *toggle = m_actions[panel] = new QAction(this);
        toggle->setObjectName(QString::fromLatin1(names[panel]));
        toggle->setCheckable(true);
        if (panel < Storage)
            sharedPlace->addAction(toggle);
        connect(toggle, &QAction::toggled, this, &PanelToggles::changed);
    }
    setOpen(Guarantees, true);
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

void PanelToggles::setPresenting(bool presenting)
{
    QAction *before = std::exchange(m_openBeforePresenting, presenting ? action(Code)->actionGroup()->checkedAction() : nullptr);
    const auto hadGuarantees = std::exchange(m_hadGuarantees, presenting ? std::optional(isOpen(Guarantees)) : std::nullopt);
    closeLecturePanels();
    setOpen(Guarantees, hadGuarantees.value_or(isOpen(Guarantees)));
    setExplanationOffered(true);
    if (before)
        before->setChecked(true);
    for (const auto &[toggle, key] : {std::pair(m_whatIf, Qt::Key_W), std::pair(action(Code), Qt::Key_C),
                                      std::pair(action(Explanation), Qt::Key_Y), std::pair(action(Guarantees), Qt::Key_G)}) {
        toggle->setShortcut(presenting ? QKeySequence(key) : QKeySequence());
        toggle->setAutoRepeat(false);
    }
    retranslate();
}

void PanelToggles::setExplanationOffered(bool offered)
{
    if (!offered)
        setOpen(Explanation, false);
    action(Explanation)->setEnabled(offered);
}

bool PanelToggles::isWhatIfOpen() const
{
    return m_whatIf->isChecked();
}

QList<QAction *> PanelToggles::lectureActions() const
{
    return {m_whatIf, action(Code), action(Explanation), action(Storage), action(Guarantees)};
}

void PanelToggles::closeLecturePanels()
{
    if (m_hadGuarantees)
        setOpen(Guarantees, false);
    for (QAction *toggle : {m_whatIf, action(Code), action(Explanation)})
        toggle->setChecked(false);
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
    name(Guarantees, tr("Guarantees"), tr("Guarantees"), tr("After a run, show which faults its design survives"));
    m_whatIf->setText(tr("What if?"));
    m_whatIf->setToolTip(tr("Show the settings and the run controls"));
    for (QAction *toggle : lectureActions()) {
        if (!toggle->shortcut().isEmpty())
            toggle->setToolTip(QStringLiteral("%1 (%2)").arg(toggle->toolTip(), toggle->shortcut().toString()));
    }
}

} // namespace retrylab
