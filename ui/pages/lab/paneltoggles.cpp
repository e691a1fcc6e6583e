#include "pages/lab/paneltoggles.h"

#include <QAction>

namespace retrylab {

PanelToggles::PanelToggles(QObject *parent) : QObject(parent)
{
    const std::array names{"showExplanation", "coverServer", "showCode", "showStorage", "showGuarantees", "whatIf"};
    for (std::size_t panel = 0; panel < m_actions.size(); ++panel) {
        auto *toggle = m_actions[panel] = new QAction(this);
        toggle->setObjectName(QString::fromLatin1(names[panel]));
        toggle->setCheckable(true);
        toggle->setAutoRepeat(false);
        connect(toggle, &QAction::toggled, this, [this, panel](bool isOpen) { noteToggled(Panel(panel), isOpen); });
    }
    setOpen(Guarantees, true);
    action(Cover)->setShortcut(Qt::CTRL | Qt::Key_H);
}

void PanelToggles::noteToggled(Panel panel, bool isOpen)
{
    if (isOpen && replacesTrace(panel)) {
        for (const Panel other : {Explanation, Cover, Code, Storage}) {
            if (other != panel && replacesTrace(other))
                setOpen(other, false);
        }
        Q_EMIT opened();
    }
    Q_EMIT changed();
}

bool PanelToggles::isOpen(Panel panel) const
{
    return action(panel)->isChecked();
}

void PanelToggles::setOpen(Panel panel, bool open)
{
    action(panel)->setChecked(open);
}

void PanelToggles::setPresenting(bool presenting)
{
    m_isPresenting = presenting;
    m_isOnSlide = false;
    setExplanationOffered(true);
    const QList<QAction *> before = std::exchange(m_openBeforePresenting, {});
    for (QAction *toggle : m_actions) {
        if (toggle == action(Cover)) // Lifting it would give the answer away.
            continue;
        if (presenting && toggle->isChecked())
            m_openBeforePresenting << toggle;
        toggle->setChecked(before.contains(toggle));
    }
    for (const auto &[panel, key] : {std::pair(WhatIf, Qt::Key_W), std::pair(Code, Qt::Key_C), std::pair(Explanation, Qt::Key_Y),
                                     std::pair(Guarantees, Qt::Key_G)})
        action(panel)->setShortcut(presenting ? QKeySequence(key) : QKeySequence());
    const QKeySequence cover(Qt::CTRL | Qt::Key_H);
    action(Cover)->setShortcuts(presenting ? QList{QKeySequence(Qt::Key_H), cover} : QList{cover});
    retranslate();
}

void PanelToggles::setExplanationOffered(bool offered)
{
    if (!offered)
        setOpen(Explanation, false);
    action(Explanation)->setEnabled(offered);
}

QList<QAction *> PanelToggles::lectureActions() const
{
    return {action(WhatIf), action(Code), action(Explanation), action(Storage), action(Guarantees)};
}

void PanelToggles::closeLecturePanels()
{
    for (const Panel panel : {WhatIf, Code, Explanation, Guarantees}) {
        if (m_isPresenting)
            setOpen(panel, false);
    }
}

void PanelToggles::retranslate()
{
    const auto name = [this](Panel panel, const QString &text, const QString &tip) {
        const QString key = action(panel)->shortcut().toString();
        action(panel)->setText(text);
        action(panel)->setToolTip(key.isEmpty() ? tip : QStringLiteral("%1 (%2)").arg(tip, key));
    };
    name(Explanation, tr("Why?"), tr("Explain the result, under its trace"));
    name(Cover, tr("Cover the server"), tr("Show only what the clients know"));
    name(Code, tr("Code"), tr("Show the design as server code, marking the current line and where the server was killed"));
    name(Storage, tr("Storage"), tr("Show where each row is: in memory, in the operating system’s cache or on disk"));
    name(Guarantees, tr("Outcomes and guarantees"),
         tr("Test the design in the background, and show its outcome at each kill point and the faults that it survives"));
    action(Guarantees)->setIconText(tr("Guarantees"));
    name(WhatIf, tr("What if?"), tr("Show the settings and the run controls"));
}

} // namespace retrylab
