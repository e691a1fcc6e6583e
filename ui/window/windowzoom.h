#pragma once

#include <QObject>

class QMainWindow;

namespace retrylab {

/// Enlarges everything below the menu bar in a large window, which would otherwise be mostly empty.
class WindowZoom : public QObject
{
public:
    explicit WindowZoom(QMainWindow &window);

    /// A presentation has its own text size.
    void setEnabled(bool enabled);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void apply();

    QMainWindow &m_window;
    bool m_isEnabled = true;
};

} // namespace retrylab
