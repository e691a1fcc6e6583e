#pragma once

#include <QWidget>

namespace retrylab {

enum class Speak {
    AtOnce,
    Debounced, ///< What is gone in a moment, as each step of a fast run, would be cut off by the next.
};
/// Makes a screen reader say by itself what is new in a widget: for what happens elsewhere than where the keyboard is. It is
/// the widget's accessible name, too.
/// Once: nothing if it is what the widget has said last. What is not on screen is said when it comes there. Without a text
/// there is nothing to say, and the next is said even if it is the last once more.
void speak(QWidget &widget, const QString &text, Speak when = Speak::AtOnce);

/// Says it whatever was said before, and leaves the widget its name.
void announce(QWidget &widget, const QString &text);

} // namespace retrylab
