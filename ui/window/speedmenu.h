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
    QString nameOf(int speed) const;
    /// See Run::paceDivisor(). Returns whether the names have changed.
    bool setDivisor(int divisor);
    void retranslate();

Q_SIGNALS:
    void speedChanged();
    /// Whether each of SQLite’s file operations counts as a step.
    void fileOperationsToggled(bool areSteps);

private:
    QActionGroup *m_speeds;
    QAction *m_fileOperations;
    int m_divisor = 1;
};

} // namespace retrylab
