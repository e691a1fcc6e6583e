#pragma once

#include <QMenu>

class QActionGroup;

namespace retrylab {

/// The speed of a run, from step by step to unlimited.
class SpeedMenu : public QMenu
{
    Q_OBJECT
public:
    /// The numbers are stored in the settings.
    static constexpr int slowMotion = 1, usual = 4, unlimited = 7;

    explicit SpeedMenu(QWidget *parent);

    int speed() const;
    void setSpeed(int speed);
    /// Milliseconds between two events, or Run::Paused or Run::Unlimited.
    static int paceOf(int speed);
    static QString nameOf(int speed);
    void retranslate();

Q_SIGNALS:
    void speedChanged();

private:
    QActionGroup *m_speeds;
};

} // namespace retrylab
