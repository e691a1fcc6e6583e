#pragma once

#include <QWidget>

namespace retrylab {

enum class Speak {
    AtOnce,
    Debounced, ///< For short-lived text, such as the steps of a fast run, which would interrupt each other.
};
/// Sets the widget's accessible name and makes screen readers announce it, for changes away from the keyboard focus. The same
/// text is not announced twice in a row. A hidden widget announces its text when it is shown. An empty text announces nothing,
/// and allows the previous text to be announced again.
void speak(QWidget &widget, const QString &text, Speak when = Speak::AtOnce);

/// Announces the text even if it is a repeat, without changing the accessible name.
void announce(QWidget &widget, const QString &text);

} // namespace retrylab
