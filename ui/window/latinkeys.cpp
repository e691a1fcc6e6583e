#include "window/latinkeys.h"

#include <QAbstractButton>
#include <QAction>
#include <QApplication>
#include <QKeyEvent>
#include <QShortcut>
#include <QWindow>

#include <array>
#include <optional>
#include <string_view>

namespace retrylab {

namespace {

/// The letter, digit or full stop that a US keyboard has in the place of this key.
std::optional<Qt::Key> usKeyAt([[maybe_unused]] quint32 nativeScanCode)
{
#ifndef Q_OS_MACOS // It reports no scan codes.
#ifdef Q_OS_WIN
    const quint32 code = nativeScanCode;
#else
    const quint32 code = nativeScanCode - 8; // X11 and Wayland add 8 to the PC scan code.
#endif
    constexpr std::array<std::pair<quint32, std::string_view>, 5> rows{
        {{0x02, "1234567890"}, {0x10, "QWERTYUIOP"}, {0x1e, "ASDFGHJKL"}, {0x2c, "ZXCVBNM"}, {0x34, "."}}};
    for (const auto &[first, keys] : rows) {
        if (code >= first && code - first < keys.size())
            return Qt::Key(keys[code - first]);
    }
#endif
    return std::nullopt;
}

bool isDigitKey(int key)
{
    return key >= Qt::Key_0 && key <= Qt::Key_9;
}

/// Nothing if the key keeps its own meaning.
std::optional<Qt::Key> latinKeyFor(const QKeyEvent &event)
{
    const int typed = event.key();
    const std::optional<Qt::Key> place = usKeyAt(event.nativeScanCode());
    const bool isAltGr = event.modifiers().testFlags(Qt::ControlModifier | Qt::AltModifier);
    if (!place || typed > int(QChar::LastValidCodePoint) || isDigitKey(typed) || isAltGr)
        return std::nullopt;
    if (isDigitKey(*place))
        return event.modifiers().testFlag(Qt::ShiftModifier) ? std::nullopt : place;
    const QChar::Script script = QChar::script(char32_t(typed));
    const bool isHebrewPunctuation = (place == Qt::Key_W && typed == Qt::Key_Apostrophe) ||
                                     (place == Qt::Key_Q && typed == Qt::Key_Slash);
    return isHebrewPunctuation || (script != QChar::Script_Latin && script != QChar::Script_Common) ? place : std::nullopt;
}

/// Qt has no public way to match a synthetic key against a window's shortcuts. Returns false if none has these keys.
bool triggerShortcut(QWidget &window, const QKeySequence &keys, bool isAutoRepeat)
{
    for (QWidget *widget : window.findChildren<QWidget *>() + QWidgetList{&window}) {
        if (!widget->isVisible() || !widget->isEnabled() || widget->window() != &window)
            continue;
        if (auto *button = qobject_cast<QAbstractButton *>(widget); button && button->shortcut() == keys) {
            if (!isAutoRepeat)
                button->click();
            return true;
        }
        for (QAction *action : widget->actions()) {
            if (!action->isEnabled() || action->shortcutContext() != Qt::WindowShortcut || !action->shortcuts().contains(keys))
                continue;
            if (!isAutoRepeat || action->autoRepeat())
                action->trigger();
            return true;
        }
        for (QShortcut *shortcut : widget->findChildren<QShortcut *>(Qt::FindDirectChildrenOnly)) {
            if (!shortcut->isEnabled() || shortcut->context() != Qt::WindowShortcut || !shortcut->keys().contains(keys))
                continue;
            if (!isAutoRepeat || shortcut->autoRepeat())
                Q_EMIT shortcut->activated();
            return true;
        }
    }
    return false;
}

} // namespace

LatinKeys::LatinKeys(QWidget &window) : QObject(&window), m_window(window)
{
    window.installEventFilter(this);
}

/// The native window gets a key press only if no shortcut has matched it, and before any widget does.
bool LatinKeys::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == &m_window && event->type() == QEvent::Show)
        m_window.windowHandle()->installEventFilter(this);
    return event->type() == QEvent::KeyPress && watched->isWindowType() && redirect(*static_cast<QKeyEvent *>(event));
}

bool LatinKeys::redirect(const QKeyEvent &event) const
{
    const std::optional<Qt::Key> key = latinKeyFor(event);
    if (!key || QApplication::activePopupWidget() || QApplication::activeModalWidget())
        return false;
    QWidget *focus = m_window.focusWidget() ? m_window.focusWidget() : &m_window;
    QKeyEvent claim(QEvent::ShortcutOverride, *key, event.modifiers(), event.text(), event.isAutoRepeat());
    claim.ignore();
    QCoreApplication::sendEvent(focus, &claim);
    if (claim.isAccepted()) // A text field wants the key as it was typed.
        return false;
    if (triggerShortcut(m_window, QKeyCombination(event.modifiers(), *key), event.isAutoRepeat()))
        return true;
    QKeyEvent press(QEvent::KeyPress, *key, event.modifiers(), event.text(), event.isAutoRepeat());
    QCoreApplication::sendEvent(focus, &press);
    return true;
}

} // namespace retrylab
