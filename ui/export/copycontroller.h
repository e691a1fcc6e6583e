#pragma once

#include "widgets/actions.h"

#include <QObject>

class QContextMenuEvent;
class QImage;

namespace retrylab {

struct PartText;

/// Gives a window Ctrl+C, and a context menu on each diagram and table. The menu also has the actions of the table's view.
class CopyController : public QObject
{
    Q_OBJECT
public:
    explicit CopyController(QWidget *window);

    /// Copies the selected text, or else the table that has the focus, or else everything that the page shows.
    QAction *action() const { return m_copy; }

    /// Copies everything that the page shows.
    QAction *pageAction() const { return m_copyPage; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void copy();
    bool showMenu(const QContextMenuEvent &event);
    void putOnClipboard(const QImage &image, const PartText &text);
    void report(const QString &message);

    QWidget *m_window;
    Actions m_actions;
    QAction *m_copy, *m_copyPage;
};

} // namespace retrylab
