#include "window/help/helpmenu.h"

#include "storage/labfile/sqlitefile.h"
#include "support/platform/death.h"
#include "window/help/diagnostics.h"

#include <QAction>
#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QMessageBox>
#include <QWhatsThis>

namespace retrylab {

HelpMenu::HelpMenu(QWidget *window) : QMenu(window), m_texts(window, &HelpMenu::tr)
{
    const auto page = [this](const QKeySequence &key, const char *name, const char *tip, const QString &shown) {
        addAction(m_texts.add(key, name, tip, [this, shown] { showPage(shown); }));
    };
    addAction(m_texts.add(Qt::SHIFT | Qt::Key_F1, QT_TR_NOOP("What is this?"), QT_TR_NOOP("Click a control to see what it does"),
                          &QWhatsThis::enterWhatsThisMode));
    page({}, QT_TR_NOOP("Manual"), QT_TR_NOOP("Read and search the manual"), QStringLiteral("first-experiments.md"));
    page(Qt::Key_F1, QT_TR_NOOP("Glossary"), QT_TR_NOOP("Definitions of the terms on screen"), QStringLiteral("glossary.md"));
    page(Qt::CTRL | Qt::Key_F1, QT_TR_NOOP("Keyboard shortcuts"), nullptr, HelpWindow::kShortcuts.toString());
    QAction *diagnostics = m_texts.add({}, QT_TR_NOOP("Copy diagnostics"),
                                       QT_TR_NOOP("Copy versions, folders and recent errors for a bug report"),
                                       [this] { copyDiagnostics(); });
    diagnostics->setObjectName(QStringLiteral("copyDiagnostics"));
    addSeparator();
    addAction(diagnostics);
    addAction(m_texts.add({}, QT_TR_NOOP("About Retry Lab"), nullptr, [this] { about(); }));
    setTitle(tr("&Help"));
}

void HelpMenu::showPage(const QString &link)
{
    if (!m_help) {
        m_help = new HelpWindow(parentWidget());
        m_help->setActions(parentWidget()->findChildren<QAction *>(Qt::FindDirectChildrenOnly));
    }
    m_help->showPage(link);
}

void HelpMenu::copyDiagnostics()
{
    collectDiagnostics(*this, [this](const QString &text) {
        QGuiApplication::clipboard()->setText(text);
        Q_EMIT hintWanted(tr("Diagnostics copied. Paste them into your bug report. They contain none of your answers or code."));
    });
}

void HelpMenu::about()
{
    QMessageBox::about(
        parentWidget(), tr("About Retry Lab"),
        tr("Retry Lab %1\nWhen is it safe to retry?\n\nReal worker processes, killed with %4; a "
           "real SQLite file (SQLite %2); Qt %3.\n\nReleased under the MIT licence. Qt is used under the GNU LGPL, "
           "version 3.")
            .arg(QStringLiteral(RETRYLAB_VERSION), sqliteVersion(), QString::fromLatin1(qVersion()), killWord()));
}

void HelpMenu::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange) {
        m_texts.retranslate();
        setTitle(tr("&Help"));
    }
    QMenu::changeEvent(event);
}

} // namespace retrylab
