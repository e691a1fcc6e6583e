#include "window/help/contexthelp.h"

#include <QApplication>
#include <QHelpEvent>
#include <QLabel>
#include <QTabBar>
#include <QToolTip>
#include <QWhatsThis>
#include <QWidget>

#include <algorithm>

namespace retrylab {

ContextHelp::ContextHelp(QObject *parent) : QObject(parent)
{
    QCoreApplication::instance()->installEventFilter(this);
    m_focusDelay.setSingleShot(true);
    m_focusDelay.setInterval(600); // Tabbing through several controls shows nothing.
    m_focusDelay.callOnTimeout(&ContextHelp::showFocusHint);
}

void ContextHelp::showFocusHint()
{
    QWidget *widget = QApplication::focusWidget();
    if (!widget)
        return;
    QString text = widget->whatsThis().isEmpty() ? widget->toolTip() : widget->whatsThis();
    if (const auto *tabs = qobject_cast<QTabBar *>(widget); tabs && text.isEmpty())
        text = tabs->tabToolTip(tabs->currentIndex());
    const int below = std::min(widget->height(), 7 * widget->fontMetrics().height()); // A large panel shows it inside.
    QToolTip::showText(widget->mapToGlobal(QPoint(0, below - widget->fontMetrics().height())), text, widget);
}

bool ContextHelp::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::FocusIn && watched->isWidgetType()) {
        m_isTabDown ? m_focusDelay.start() : m_focusDelay.stop();
    } else if (event->type() == QEvent::KeyPress && watched->isWindowType()) {
        const int key = static_cast<QKeyEvent *>(event)->key();
        m_isTabDown = key == Qt::Key_Tab || key == Qt::Key_Backtab;
        m_focusDelay.stop();
        QToolTip::hideText();
    } else if (event->type() == QEvent::KeyRelease || event->type() == QEvent::ApplicationDeactivate) {
        m_isTabDown = false;
    }
    if (event->type() == QEvent::Polish && watched->inherits("QTipLabel"))
        static_cast<QLabel *>(watched)->setTextFormat(Qt::PlainText);
    if (event->type() != QEvent::QueryWhatsThis && event->type() != QEvent::WhatsThis)
        return false;
    auto *widget = qobject_cast<QWidget *>(watched);
    if (!widget || !widget->whatsThis().isEmpty())
        return false;
    const auto *asked = static_cast<QHelpEvent *>(event);
    QString name = widget->accessibleName();
    QString tip = widget->toolTip();
    if (const auto *tabs = qobject_cast<QTabBar *>(widget)) {
        name = tabs->tabText(tabs->tabAt(asked->pos()));
        tip = tabs->tabToolTip(tabs->tabAt(asked->pos()));
    }
    if (tip.isEmpty())
        return false; // What it is in may have an answer.
    event->accept();
    if (event->type() == QEvent::WhatsThis) {
        QString text = tip.toHtmlEscaped().replace(u'\n', QStringLiteral("<br>"));
        if (!name.isEmpty() && name != tip)
            text.prepend(QStringLiteral("<b>%1</b><br>").arg(name.toHtmlEscaped()));
        QWhatsThis::showText(asked->globalPos(), text, widget);
    }
    return true;
}

} // namespace retrylab
