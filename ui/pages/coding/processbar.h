#pragma once

#include "handlers/interactive/interactiverun.h"

#include <QWidget>

class QPushButton;

namespace retrylab {

class ElidedLabel;

/// One process of Try it: where it is and the buttons that control it, or how it ended.
class ProcessBar : public QWidget
{
    Q_OBJECT

public:
    explicit ProcessBar(int process);

    /// Null hides the bar.
    void showAttempt(const InteractiveRun::Attempt *attempt);
    /// Returns false if the process cannot be stepped.
    bool focusStep();

Q_SIGNALS:
    void actionRequested(retrylab::StepAction action);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    static QString stateText(const InteractiveRun::Attempt &attempt);

    int m_process;
    bool m_hasEnded = false;
    ElidedLabel *m_text;
    QList<QPushButton *> m_buttons; ///< Indexed by StepAction.
};

} // namespace retrylab
