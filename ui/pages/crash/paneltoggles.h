#pragma once

#include "model/experiment/experiment.h"

#include <QObject>

#include <array>

class QAction;

namespace retrylab {

/// Which of the lab page's optional panels are open. The explanation, the code and the outcome table share one place, so opening
/// one closes the others. The storage layers also open by themselves, when they matter.
class PanelToggles : public QObject
{
    Q_OBJECT
public:
    enum Panel { Explanation, Code, Outcomes, Storage, Details, Guarantees };

    explicit PanelToggles(QObject *parent);

    QAction *action(Panel panel) const { return m_actions[panel]; }
    QList<QAction *> actions() const { return {m_actions.begin(), m_actions.end()}; }
    bool isOpen(Panel panel) const;
    void setOpen(Panel panel, bool open);
    /// Whether it would stay open if the storage did not matter.
    bool isStorageOpenByChoice() const { return isOpen(Storage) && !m_isStorageAutomatic; }

    /// Opens the storage layers when the settings or the run on the page get a power cut or an unusual level. Closes them again
    /// when neither has one, unless the user has opened them. `shownRun` may be null.
    void follow(const Experiment &settings, const Experiment *shownRun);
    /// A lecture's step decides instead of its settings, until this is called with nothing.
    void setStorageWanted(std::optional<bool> wanted);
    /// Opens them until the user closes them.
    void openStorage();
    /// Makes the next follow() decide again, even if the user has closed the storage layers.
    void forgetSettings() { m_followed.reset(); }

    /// A presentation starts with the explanation, the code and the guarantees closed, and gives them single keys.
    void setPresenting(bool presenting);
    /// While it is not offered, the explanation is closed and cannot be opened.
    void setExplanationOffered(bool offered);
    /// Whether a presented lecture shows the settings and the toolbar.
    bool isWhatIfOpen() const;
    /// What a lecturer can open on request.
    QList<QAction *> lectureActions() const;
    /// Closes the what-if controls, the code and the explanation, and in a presentation the guarantees.
    void closeLecturePanels();
    void retranslate();

Q_SIGNALS:
    void changed();

private:
    struct StorageSettings
    {
        Synchronous level = Synchronous::Full;
        bool cutsPower = false;
        bool matters = false;
        bool operator==(const StorageSettings &) const = default;
    };

    std::array<QAction *, 6> m_actions{};
    QAction *m_whatIf;
    QAction *m_openBeforePresenting = nullptr;
    std::optional<bool> m_hadGuarantees; ///< Set during a presentation.
    std::optional<StorageSettings> m_followed;
    std::optional<bool> m_isStorageWanted;
    bool m_isStorageAutomatic = false;
};

} // namespace retrylab
