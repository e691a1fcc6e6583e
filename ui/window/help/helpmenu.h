#pragma once

#include "widgets/actions.h"
#include "window/help/helpwindow.h"

#include <QMenu>

namespace retrylab {

/// The Help menu: the manual, "What is this?", diagnostics and the About box.
class HelpMenu : public QMenu
{
    Q_OBJECT
public:
    /// Its actions belong to the window, so that their shortcuts work while the menus are hidden.
    explicit HelpMenu(QWidget *window);

    void showPage(const QString &link);

Q_SIGNALS:
    void hintWanted(const QString &text);

protected:
    void changeEvent(QEvent *event) override;

private:
    void copyDiagnostics();
    void about();

    Actions m_texts;
    HelpWindow *m_help = nullptr;
};

} // namespace retrylab
