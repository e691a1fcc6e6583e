#pragma once

#include <QObject>
#include <QTimer>

class QScreen;
class QWidget;

namespace retrylab {

/// Brings a window wholly onto its screen after the resolution has changed or a screen was unplugged. If it is full-screen or
/// maximised at that time, this happens when it is restored.
class ScreenFitter : public QObject
{
    Q_OBJECT
public:
    explicit ScreenFitter(QWidget &window);

Q_SIGNALS:
    /// The window may now be on a screen of another size.
    void screenChanged();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void watch(const QScreen *screen);
    void noteChange();
    void fit();

    QWidget &m_window;
    QTimer m_settling{this}; ///< A window manager moves and resizes the window in several steps.
    bool m_isFitDue = false;
};

} // namespace retrylab
