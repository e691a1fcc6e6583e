#pragma once

#include "handlers/interactive/interactiverun.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;

namespace retrylab {

/// The controls of Try it for an assignment with a service: how the service behaves, and the relay if there is one.
class ServiceBar : public QWidget
{
    Q_OBJECT

public:
    ServiceBar();

    /// It is hidden for an assignment without a service.
    void setAssignment(const Assignment &assignment);
    void showMode(ServiceMode mode);
    void setCanStart(bool canStart);

Q_SIGNALS:
    void modeChosen(retrylab::ServiceMode mode);
    void relayRequested(bool startsStepping);

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();

    const Assignment *m_assignment = &handlerAssignment();
    QPushButton *m_run, *m_step;
    QLabel *m_label;
    QComboBox *m_mode;
};

} // namespace retrylab
