#pragma once

#include <QObject>

class QKeyEvent;
class QWidget;

namespace retrylab {

/// Makes a window's letter and digit keys work with every keyboard layout. A key that types a non-Latin character acts as the key
/// in the same place on a US keyboard, and the number row gives digits without Shift. Latin letters keep their meaning, as on
/// AZERTY or Dvorak, and typing in a text field is not affected.
class LatinKeys : public QObject
{
public:
    explicit LatinKeys(QWidget &window);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// Returns whether the key was delivered as a Latin one.
    bool redirect(const QKeyEvent &event) const;

    QWidget &m_window;
};

} // namespace retrylab
