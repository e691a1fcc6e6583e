#pragma once

#include <QList>
#include <QObject>

#include <array>

class QAction;

namespace retrylab {

/// Which of the lab page's optional panels are open. The code and the storage layers replace the trace, and the explanation
/// needs it, so opening one closes the others. Only a slide has room for the storage layers beside them.
class PanelToggles : public QObject
{
    Q_OBJECT

public:
    enum Panel {
        Explanation, ///< Only in a presentation. Otherwise it is shown whenever it is offered.
        Cover,       ///< Hides the server, with its trace and tables.
        Code,
        Storage,
        Guarantees, ///< Together with the outcomes at each kill point.
        WhatIf,     ///< The set-up during a presentation.
    };

    explicit PanelToggles(QObject *parent);

    QAction *action(Panel panel) const { return m_actions[panel]; }
    /// What a lecturer can open on request.
    QList<QAction *> lectureActions() const;
    bool isOpen(Panel panel) const;
    void setOpen(Panel panel, bool open);
    void setOnSlide(bool isOnSlide) { m_isOnSlide = isOnSlide; }

    /// A presentation starts with every panel closed, and gives them single keys. The user's panels return after it.
    /// The cover stays as it is.
    void setPresenting(bool presenting);
    /// While it is not offered, the explanation is closed and cannot be opened.
    void setExplanationOffered(bool offered);
    /// Closes what a lecturer has opened. The storage layers belong to the slide.
    void closeLecturePanels();
    void retranslate();

Q_SIGNALS:
    void changed();
    /// A panel that replaces the trace was opened.
    void opened();

private:
    bool replacesTrace(Panel panel) const { return panel < Storage || (panel == Storage && !m_isOnSlide); }
    void noteToggled(Panel panel, bool isOpen);

    std::array<QAction *, WhatIf + 1> m_actions{};
    QList<QAction *> m_openBeforePresenting;
    bool m_isPresenting = false, m_isOnSlide = false;
};

} // namespace retrylab
