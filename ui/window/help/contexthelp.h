#pragma once

#include <QObject>
#include <QTimer>

namespace retrylab {

/// Answers "What is this?" for every widget of the application that has no text of its own for it: by its name and
/// what its tooltip says. And every tooltip is plain text: names, payloads and SQLite's words are not markup.
/// A widget that gets the keyboard focus shows the same text as a tooltip, after a moment.
class ContextHelp : public QObject
{
public:
    explicit ContextHelp(QObject *parent);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    static void showFocusHint();

    bool m_isTabDown = false; ///< Qt also reports a Tab when the focus leaves a widget that is being hidden.
    QTimer m_focusDelay;
};

} // namespace retrylab
