#pragma once

#include "window/actions.h"
#include "window/helpwindow.h"

#include <QMenu>

namespace retrylab {

/// What explains: the help's pages, "What is this?", and what the program is.
class HelpMenu : public QMenu
{
    Q_OBJECT
public:
    /// Its actions belong to the window, so that their keys work while the menus are hidden.
    explicit HelpMenu(QWidget *window);

    void showPage(const QString &link);

Q_SIGNALS:
    /// Somebody wants to be led round.
    void tourWanted();
    /// Somebody does not know which design to use.
    void adviceWanted();

protected:
    void changeEvent(QEvent *event) override;

private:
    void about();

    Actions m_texts;
    HelpWindow *m_help = nullptr;
};

} // namespace retrylab
